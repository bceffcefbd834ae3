import { inputError } from '../../../base/errors/index.ts';
import type { Label } from '../../builder.ts';
import { checkLabel } from '../label.ts';

/** A line split into cells. The same object is used for all lines, so that reading allocates nothing. */
export interface Row {
  readonly file: string;
  text: string;
  /** The line in which the row begins, from 1. */
  line: number;
  /** Number of line ends within its quotes. */
  breaks: number;
  /** Number of cells; 0 for a blank line. */
  count: number;
  /** Cell i is text[cells[3 * i]..cells[3 * i + 1]). cells[3 * i + 2] is its value if it is a small integer, or QUOTED or OTHER. */
  cells: Int32Array;
  /** False if the row certainly has no # and no %. */
  mayHaveComment: boolean;
}

/** How the lines of a file are split. */
export interface Dialect {
  /** One character. A blank stands for any number of spaces and tabs. */
  readonly separator: string;
  /** Whether cells can be in quotes, as in RFC 4180. */
  readonly hasQuotes: boolean;
  /** Lines before this one are skipped. */
  readonly firstLine: number;
}

/** networkx's data of an edge at the end of a line, such as {'weight': 3}. It is one cell. */
export const EDGE_DATA = /(?<=^|[ \t,;])\{(?:['"(\d].*)?\}\s*$/;
/** "# 2019" and "#" begin a comment and hardly ever a label. */
export const SURE_COMMENT = /^[#%](?:[\s#%]|$)/;

/** The message for a quote that is not closed, or that text follows. */
export const MISPLACED_QUOTE =
  'misplaced quote: write quotes within a label twice, as in "say ""hi"""';

const TAB = 9;
const LINE_FEED = 10;
const RETURN = 13;
const SPACE = 32;
const QUOTE = 34;
const HASH = 35;
const PERCENT = 37;
const COMMA = 44;
const POINT = 46;
const ZERO = 48;
const BRACE = 123;
const OTHER = -1;
const QUOTED = -2;
/** Characters in a row whose quote is still open at the end of a block. */
const LONGEST_OPEN = 1 << 20;

/**
 * Creates a function that splits blocks of whole lines into rows. Blanks around a cell are not part of it. It is one
 * scanner for all separators and for lines with and without quotes, since a CSV library takes ten times as long.
 *
 * @returns a function to call with each block, and with null at the end. It throws GossipError `input` for a bad quote
 */
export function createScanner(
  file: string,
  { separator, hasQuotes, firstLine }: Dialect,
  onRow: (row: Row) => void,
): (block: string | null) => void {
  const between = separator.charCodeAt(0);
  const cells = new Int32Array(96);
  const row: Row = { file, text: '', line: 0, breaks: 0, count: 0, cells, mayHaveComment: true };
  let line = 1;
  let open = '';
  return (block) => {
    if (open.length > (block === null ? 0 : LONGEST_OPEN)) throw quoteError(row);
    if (block === null) return;
    // With a line end after each row, no loop needs to look for the end of the text.
    const text = open + block + (isLineEnd(block.charCodeAt(block.length - 1)) ? '' : '\n');
    row.text = text;
    row.mayHaveComment = text.includes('#') || text.includes('%');
    open = '';
    for (let at = 0; at < text.length; line++) {
      row.line = line;
      row.count = row.breaks = 0;
      const end = line < firstLine ? lineEnd(text, at) : scanRow(row, at, between, hasQuotes);
      if (end < 0) {
        open = text.slice(at);
        return;
      }
      if (line >= firstLine) onRow(row);
      line += row.breaks;
      at = end + (text.charCodeAt(end) === RETURN && text.startsWith('\n', end + 1) ? 2 : 1);
    }
  };
}

/** Splits the row that begins at `at`. Returns its end, or -1 if a quote is not closed in this block. */
function scanRow(row: Row, at: number, between: number, hasQuotes: boolean): number {
  const { text } = row;
  const byBlanks = between === SPACE;
  for (; ; at++) {
    let code = text.charCodeAt(at);
    while (isPadding(code, between)) code = text.charCodeAt(++at);
    if (isLineEnd(code) && (byBlanks || row.count === 0)) return at;
    const start = at;
    // Most cells are small integers, which are parsed on the way. 9 digits fit in 32 bits, and "007" is a text.
    let value = 0;
    for (; code >= ZERO && code <= ZERO + 9; code = text.charCodeAt(++at))
      value = (10 * value + code - ZERO) | 0;
    const digits = at - start;
    if (digits > 0 && (code === between || isLineEnd(code) || (byBlanks && code === TAB))) {
      addCell(
        row,
        start,
        at,
        digits > 9 || (digits > 1 && text.charCodeAt(start) === ZERO) ? OTHER : value,
      );
    } else if (digits === 0 && code === QUOTE && hasQuotes) {
      at = text.indexOf('"', at + 1);
      while (at > 0 && text.charCodeAt(at + 1) === QUOTE) at = text.indexOf('"', at + 2);
      if (at < 0) return -1;
      addCell(row, start + 1, at, QUOTED);
      row.breaks += lineEndsIn(text, start, at);
      code = text.charCodeAt(++at);
      if (!byBlanks) while (isPadding(code, between)) code = text.charCodeAt(++at);
      if (code !== between && !isLineEnd(code) && !isPadding(code, between)) throw quoteError(row);
    } else {
      if (digits === 0 && isRestOfLine(row, at, byBlanks)) at = lineEnd(text, at);
      else if (byBlanks)
        while (!isLineEnd(code) && !isPadding(code, SPACE)) code = text.charCodeAt(++at);
      else while (code !== between && !isLineEnd(code)) code = text.charCodeAt(++at);
      let end = at;
      while (end > start && isPadding(text.charCodeAt(end - 1), between)) end--;
      addCell(row, start, end, OTHER);
      code = text.charCodeAt(at);
    }
    if (isLineEnd(code)) return at;
  }
}

/** Checks for networkx's data, or a comment, whose quotes and separators mean nothing. */
function isRestOfLine({ text, count }: Row, at: number, byBlanks: boolean): boolean {
  const code = text.charCodeAt(at);
  if (code === BRACE) return count > 1 && text.slice(at, lineEnd(text, at)).search(EDGE_DATA) === 0;
  return (
    (code === HASH || code === PERCENT) &&
    (byBlanks || count === 0) &&
    SURE_COMMENT.test(text.slice(at, at + 2))
  );
}

function quoteError({ file, line }: Row): Error {
  return inputError(MISPLACED_QUOTE, { place: { file, line } });
}

function isPadding(code: number, between: number): boolean {
  return (
    code <= SPACE &&
    (code === SPACE || code === 11 || code === 12 || (code === TAB && between !== TAB))
  );
}

function isLineEnd(code: number): boolean {
  return code === LINE_FEED || code === RETURN;
}

function lineEnd(text: string, at: number): number {
  while (!isLineEnd(text.charCodeAt(at))) at++;
  return at;
}

function lineEndsIn(text: string, start: number, end: number): number {
  let count = 0;
  for (let at = start; at < end; at++) {
    if (isLineEnd(text.charCodeAt(at)) && !text.startsWith('\r\n', at)) count++;
  }
  return count;
}

function addCell(row: Row, start: number, end: number, value: number): void {
  const at = 3 * row.count++;
  if (at === row.cells.length) {
    const larger = new Int32Array(2 * at);
    larger.set(row.cells);
    row.cells = larger;
  }
  row.cells[at] = start;
  row.cells[at + 1] = end;
  row.cells[at + 2] = value;
}

/** Checks whether a cell is in quotes. */
export function isQuoted({ cells }: Row, cell: number): boolean {
  return cells[3 * cell + 2] === QUOTED;
}

/** Checks whether a cell is empty or beyond the end of its row. */
export function isEmpty({ cells, count }: Row, cell: number): boolean {
  return cell >= count || cells[3 * cell] === cells[3 * cell + 1];
}

/** Returns the number of cells up to the last that is not empty. Spreadsheets pad rows with empty cells. */
export function filledCount(row: Row): number {
  let { count } = row;
  while (count > 0 && isEmpty(row, count - 1)) count--;
  return count;
}

/** Returns the text of a cell without its quotes; an empty text beyond the end of the row. */
export function textAt(row: Row, cell: number): string {
  if (cell >= row.count) return '';
  const text = row.text.slice(row.cells[3 * cell], row.cells[3 * cell + 1]);
  return isQuoted(row, cell) ? text.replaceAll('""', '"') : text;
}

/** Returns the texts of all cells. */
export function textsOf(row: Row): string[] {
  return Array.from({ length: row.count }, (_, cell) => textAt(row, cell));
}

/**
 * Returns the label in a cell that is not empty. An integer in its usual form is returned as a number.
 *
 * @throws GossipError `input` if it is no valid label
 */
export function labelAt(row: Row, cell: number): Label {
  const value = row.cells[3 * cell + 2];
  if (value >= 0) return value;
  const text = checkLabel(textAt(row, cell), { file: row.file, line: row.line });
  return text.length <= 15 && /^(0|[1-9]\d*)$/.test(text) ? Number(text) : text;
}

/** Returns the finite number in a cell, or NaN. A comma is a decimal comma, except in quotes: "1,234" is ambiguous. */
export function numberAt(row: Row, cell: number): number {
  if (isEmpty(row, cell)) return Number.NaN;
  const { text, cells } = row;
  const end = cells[3 * cell + 1];
  let digits = 0;
  let divisor = 0;
  let at = cells[3 * cell];
  for (; at < end; at++) {
    const code = text.charCodeAt(at);
    if (code >= ZERO && code <= ZERO + 9) {
      digits = 10 * digits + (code - ZERO);
      divisor *= 10;
    } else if (divisor === 0 && code === POINT) divisor = 1;
    else break;
  }
  // Both numbers are exact, so their quotient is rounded correctly.
  if (at === end && digits < 2 ** 53 && divisor <= 1e22 && divisor !== 1)
    return digits / (divisor || 1);
  const hasComma =
    !isQuoted(row, cell) && (text.charCodeAt(at) === COMMA || at === cells[3 * cell]);
  const value = Number(hasComma ? textAt(row, cell).replace(',', '.') : textAt(row, cell));
  return Number.isFinite(value) ? value : Number.NaN;
}
