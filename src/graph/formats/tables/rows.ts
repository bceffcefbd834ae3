import { inputError } from '../../../base/errors/index.ts';
import type { Label } from '../../builder.ts';
import { grown } from '../../edge-list.ts';
import { parseDecimal } from '../decimal.ts';
import { checkLabel } from '../label.ts';

/** A line split into cells. The same object is used for all lines, so that reading allocates nothing. */
export interface Row {
  readonly file: string;
  text: string;
  /** The characters of `text`, with 255 for those above. Reading them here is twice as fast. */
  codes: Uint8Array;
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
  const row: Row = {
    file,
    text: '',
    codes: new Uint8Array(0),
    line: 0,
    breaks: 0,
    count: 0,
    cells,
    mayHaveComment: true,
  };
  let line = 1;
  let open = '';
  return (block) => {
    if (open.length > (block === null ? 0 : LONGEST_OPEN)) throw quoteError(row);
    if (block === null) return;
    // With a line end after each row, no loop needs to look for the end of the text.
    const text = open + block + (isLineEnd(block.charCodeAt(block.length - 1)) ? '' : '\n');
    const codes = codesOf(text, row.codes);
    Object.assign(row, { text, codes });
    row.mayHaveComment = text.includes('#') || text.includes('%');
    open = '';
    for (let at = 0; at < text.length; line++) {
      row.line = line;
      row.count = row.breaks = 0;
      const end = line < firstLine ? lineEnd(codes, at) : scanRow(row, at, between, hasQuotes);
      if (end < 0) {
        open = text.slice(at);
        return;
      }
      if (line >= firstLine) onRow(row);
      line += row.breaks;
      at = end + (codes[end] === RETURN && codes[end + 1] === LINE_FEED ? 2 : 1);
    }
  };
}

/** Returns the codes of a text and a 0 after them, in the given array if that is long enough. */
function codesOf(text: string, used: Uint8Array): Uint8Array {
  const codes = used.length > text.length ? used : new Uint8Array(text.length + 4096);
  // ASCII is its own UTF-8.
  if (new TextEncoder().encodeInto(text, codes.subarray(0, text.length)).read < text.length)
    for (let at = 0; at < text.length; at++) codes[at] = Math.min(255, text.charCodeAt(at));
  return codes.fill(0, text.length, text.length + 1);
}

/** Splits the row that begins at `at`. Returns its end, or -1 if a quote is not closed in this block. */
function scanRow(row: Row, at: number, between: number, hasQuotes: boolean): number {
  const { codes } = row;
  for (; ; at++) {
    // Most cells are small integers, which are parsed on the way. 9 digits fit in 32 bits, and "007" is a text.
    const start = at;
    let code = codes[at];
    let value = 0;
    for (; code >= ZERO && code <= ZERO + 9; code = codes[++at])
      value = (10 * value + code - ZERO) | 0;
    if (at - start > 9 || (at - start > 1 && codes[start] === ZERO)) value = OTHER;
    if (at > start || (code > PERCENT && code !== BRACE)) {
      for (; code > SPACE && code !== between; code = codes[++at]) value = OTHER;
    }
    const isEnd = code === between || isLineEnd(code) || (code === TAB && between === SPACE);
    if (at > start && isEnd) addCell(row, start, at, value);
    else at = scanCell(row, start, between, hasQuotes);
    if (at < 0 || isLineEnd(codes[at])) return at;
  }
}

/** Adds a cell that is empty, or has blanks, quotes or a comment. Returns the separator or line end after it, or -1. */
function scanCell(row: Row, at: number, between: number, hasQuotes: boolean): number {
  const { text, codes } = row;
  const byBlanks = between === SPACE;
  const begin = at;
  while (isPadding(codes[at], between)) at++;
  if (isLineEnd(codes[at]) && (byBlanks || row.count === 0)) return at;
  // The cell may be plain after its padding, so scanRow tries again.
  if (at > begin) return at - 1;
  const start = at;
  if (codes[at] === QUOTE && hasQuotes) {
    at = text.indexOf('"', at + 1);
    while (at > 0 && codes[at + 1] === QUOTE) at = text.indexOf('"', at + 2);
    if (at < 0) return -1;
    addCell(row, start + 1, at, QUOTED);
    row.breaks += lineEndsIn(codes, start, at++);
    if (!byBlanks) while (isPadding(codes[at], between)) at++;
    if (codes[at] === between || isLineEnd(codes[at]) || isPadding(codes[at], between)) return at;
    throw quoteError(row);
  }
  if (isRestOfLine(row, at, byBlanks)) at = lineEnd(codes, at);
  else
    while (
      codes[at] !== between &&
      !isLineEnd(codes[at]) &&
      !(byBlanks && isPadding(codes[at], SPACE))
    )
      at++;
  let end = at;
  while (end > start && isPadding(codes[end - 1], between)) end--;
  addCell(row, start, end, OTHER);
  return at;
}

/** Checks for networkx's data, or a comment, whose quotes and separators mean nothing. */
function isRestOfLine({ text, codes, count }: Row, at: number, byBlanks: boolean): boolean {
  const code = codes[at];
  if (code === BRACE)
    return count > 1 && text.slice(at, lineEnd(codes, at)).search(EDGE_DATA) === 0;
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

function lineEnd(codes: Uint8Array, at: number): number {
  while (!isLineEnd(codes[at])) at++;
  return at;
}

function lineEndsIn(codes: Uint8Array, start: number, end: number): number {
  let count = 0;
  for (let at = start; at < end; at++) {
    if (codes[at] === LINE_FEED || (codes[at] === RETURN && codes[at + 1] !== LINE_FEED)) count++;
  }
  return count;
}

function addCell(row: Row, start: number, end: number, value: number): void {
  const at = 3 * row.count++;
  if (at === row.cells.length) row.cells = grown(row.cells, 2 * at);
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
  const texts: string[] = [];
  for (let cell = 0; cell < row.count; cell++) texts.push(textAt(row, cell));
  return texts;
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
  const plain = parseDecimal(row.codes, row.cells[3 * cell], row.cells[3 * cell + 1]);
  if (!Number.isNaN(plain)) return plain;
  const text = textAt(row, cell);
  const value = Number(isQuoted(row, cell) ? text.trim() || 'NaN' : text.replace(',', '.'));
  return Number.isFinite(value) ? value : Number.NaN;
}
