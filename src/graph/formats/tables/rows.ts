import { inputError } from '../../../base/errors/index.ts';
import type { Label } from '../../builder.ts';
import { growArray } from '../../edge-list.ts';
import { parseDecimal } from '../decimal.ts';
import { checkLabel } from '../label.ts';

/** A line split into cells. The same object is used for all lines, so that reading allocates nothing. */
export interface Row {
  readonly file: string;
  text: string;
  /** The character codes of `text`, clamped to 255. Reading this array is twice as fast as reading the string. */
  codes: Uint8Array;
  /** The 1-based line on which the row begins. */
  line: number;
  /** Number of line breaks inside the row's quoted cells. */
  breaks: number;
  /** Number of cells; 0 for a blank line. */
  count: number;
  /**
   * Three entries per cell. Cell i is text[cells[3 * i]..cells[3 * i + 1]). cells[3 * i + 2] is the cell's value if it
   * is a small integer, and otherwise `QUOTED` or `OTHER`.
   */
  cells: Int32Array;
  /** False if the row is known to contain neither # nor %. */
  mayHaveComment: boolean;
}

/** How the lines of a file are split. */
export interface Dialect {
  /** A single character. A space stands for any run of spaces and tabs. */
  readonly separator: string;
  /** Whether cells can be in quotes, as in RFC 4180. */
  readonly hasQuotes: boolean;
  /** Lines before this one are skipped. */
  readonly firstLine: number;
}

/** Matches networkx edge data at the end of a line, such as {'weight': 3}, which is treated as a single cell. */
export const EDGE_DATA = /(?<=^|[ \t,;])\{(?:['"(\d].*)?\}\s*$/;
/**
 * Matches a # or % that is followed by whitespace, another # or %, or nothing, as in "# 2019". Such text is almost
 * certainly a comment and not a label.
 */
export const SURE_COMMENT = /^[#%](?:[\s#%]|$)/;

/** The message for an unclosed quote, or for text directly after a closing quote. */
export const MISPLACED_QUOTE =
  'misplaced quote: within a quoted label, write each quote character twice, as in "say ""hi"""';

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
/**
 * A quoted cell can continue into the next block of text. This is the maximum length, in characters, of such an
 * unfinished row.
 */
const MAX_OPEN_ROW_LENGTH = 1 << 20;

/**
 * Creates a function that splits blocks of whole lines into rows, trimming whitespace around cells. It handles all
 * separators, with and without quotes. A CSV library is not used, because it takes ten times as long.
 *
 * @returns a function to call with each block, and with null at the end. It throws GossipError `input` for a misplaced
 * quote
 */
export function createScanner(
  file: string,
  { separator, hasQuotes, firstLine }: Dialect,
  onRow: (row: Row) => void,
): (block: string | null) => void {
  const separatorCode = separator.charCodeAt(0);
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
    if (open.length > (block === null ? 0 : MAX_OPEN_ROW_LENGTH)) throw quoteError(row);
    if (block === null) return;
    // Ensure that the text ends with a line break, so that no loop has to check for the end of the text.
    const text = open + block + (isLineEnd(block.charCodeAt(block.length - 1)) ? '' : '\n');
    const codes = toCharCodes(text, row.codes);
    Object.assign(row, { text, codes });
    row.mayHaveComment = text.includes('#') || text.includes('%');
    open = '';
    for (let at = 0; at < text.length; line++) {
      row.line = line;
      row.count = row.breaks = 0;
      const end =
        line < firstLine ? lineEnd(codes, at) : scanRow(row, at, separatorCode, hasQuotes);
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

/** Returns the character codes of a string followed by a 0. Reuses the array `used` if it is long enough. */
function toCharCodes(text: string, used: Uint8Array): Uint8Array {
  const codes = used.length > text.length ? used : new Uint8Array(text.length + 4096);
  // For ASCII text, the UTF-8 bytes are already the character codes. Other text needs the slower loop.
  if (new TextEncoder().encodeInto(text, codes.subarray(0, text.length)).read < text.length)
    for (let at = 0; at < text.length; at++) codes[at] = Math.min(255, text.charCodeAt(at));
  return codes.fill(0, text.length, text.length + 1);
}

/** Splits the row that begins at `at`. Returns its end position, or -1 if a quote is not closed in this block. */
function scanRow(row: Row, at: number, separatorCode: number, hasQuotes: boolean): number {
  const { codes } = row;
  for (; ; at++) {
    // Most cells are small integers, so parse them while scanning. This covers up to 9 digits, which fit in 32 bits. A
    // number with leading zeros, such as "007", is kept as a string.
    const start = at;
    let code = codes[at];
    let value = 0;
    for (; code >= ZERO && code <= ZERO + 9; code = codes[++at])
      value = (10 * value + code - ZERO) | 0;
    if (at - start > 9 || (at - start > 1 && codes[start] === ZERO)) value = OTHER;
    if (at > start || (code > PERCENT && code !== BRACE)) {
      for (; code > SPACE && code !== separatorCode; code = codes[++at]) value = OTHER;
    }
    const isEnd =
      code === separatorCode || isLineEnd(code) || (code === TAB && separatorCode === SPACE);
    if (at > start && isEnd) addCell(row, start, at, value);
    else at = scanCell(row, start, separatorCode, hasQuotes);
    if (at < 0 || isLineEnd(codes[at])) return at;
  }
}

/**
 * The slow path for a cell that is empty or contains whitespace, quotes or a comment. Returns the position of the
 * separator or line break after the cell, or -1 if a quote is not closed.
 */
function scanCell(row: Row, at: number, separatorCode: number, hasQuotes: boolean): number {
  const { text, codes } = row;
  const byBlanks = separatorCode === SPACE;
  const begin = at;
  while (isPadding(codes[at], separatorCode)) at++;
  if (isLineEnd(codes[at]) && (byBlanks || row.count === 0)) return at;
  // After its leading whitespace, the cell may qualify for the fast path, so let `scanRow` try again from there.
  if (at > begin) return at - 1;
  const start = at;
  if (codes[at] === QUOTE && hasQuotes) {
    at = text.indexOf('"', at + 1);
    while (at > 0 && codes[at + 1] === QUOTE) at = text.indexOf('"', at + 2);
    if (at < 0) return -1;
    addCell(row, start + 1, at, QUOTED);
    row.breaks += lineEndsIn(codes, start, at++);
    if (!byBlanks) while (isPadding(codes[at], separatorCode)) at++;
    if (codes[at] === separatorCode || isLineEnd(codes[at]) || isPadding(codes[at], separatorCode))
      return at;
    throw quoteError(row);
  }
  if (isRestOfLine(row, at, byBlanks)) at = lineEnd(codes, at);
  else
    while (
      codes[at] !== separatorCode &&
      !isLineEnd(codes[at]) &&
      !(byBlanks && isPadding(codes[at], SPACE))
    )
      at++;
  let end = at;
  while (end > start && isPadding(codes[end - 1], separatorCode)) end--;
  addCell(row, start, end, OTHER);
  return at;
}

/**
 * Checks whether the rest of the line is networkx edge data or a comment, in which quotes and separators have no
 * special meaning.
 */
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

function isPadding(code: number, separatorCode: number): boolean {
  return (
    code <= SPACE &&
    (code === SPACE || code === 11 || code === 12 || (code === TAB && separatorCode !== TAB))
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
  if (at === row.cells.length) row.cells = growArray(row.cells, 2 * at);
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

/** Returns the number of cells in a row, without the trailing empty cells that spreadsheets add as padding. */
export function filledCount(row: Row): number {
  let { count } = row;
  while (count > 0 && isEmpty(row, count - 1)) count--;
  return count;
}

/** Returns the text of a cell without its quotes, or an empty string if the cell is beyond the end of the row. */
export function textAt(row: Row, cell: number): string {
  if (cell >= row.count) return '';
  const text = row.text.slice(row.cells[3 * cell], row.cells[3 * cell + 1]);
  return isQuoted(row, cell) ? text.replaceAll('""', '"') : text;
}

/** Returns the text of each cell in a row. */
export function getCellTexts(row: Row): string[] {
  const texts: string[] = [];
  for (let cell = 0; cell < row.count; cell++) texts.push(textAt(row, cell));
  return texts;
}

/**
 * Returns the label in a non-empty cell. An integer in canonical form is returned as a number.
 *
 * @throws GossipError `input` if the cell is not a valid label
 */
export function labelAt(row: Row, cell: number): Label {
  const value = row.cells[3 * cell + 2];
  if (value >= 0) return value;
  const text = checkLabel(textAt(row, cell), { file: row.file, line: row.line });
  return text.length <= 15 && /^(0|[1-9]\d*)$/.test(text) ? Number(text) : text;
}

/**
 * Returns the finite number in a cell, or NaN. A comma is read as a decimal comma, except in a quoted cell, where
 * "1,234" is ambiguous.
 */
export function numberAt(row: Row, cell: number): number {
  if (isEmpty(row, cell)) return Number.NaN;
  const plain = parseDecimal(row.codes, row.cells[3 * cell], row.cells[3 * cell + 1]);
  if (!Number.isNaN(plain)) return plain;
  const text = textAt(row, cell);
  const value = Number(isQuoted(row, cell) ? text.trim() || 'NaN' : text.replace(',', '.'));
  return Number.isFinite(value) ? value : Number.NaN;
}
