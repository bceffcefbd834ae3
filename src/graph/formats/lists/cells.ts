/** The separator between cells. A blank matches any number of blanks. */
export type Separator = ' ' | '\t' | ',' | ';';

/** networkx's data of an edge at the end of a line, such as {'weight': 3}. */
const data = /(?<=^|[ \t,;])\{(?:['"(\d].*)?\}$/;
const blanks = /[ \t\v\f]+/;

/** Splits a line into cells without surrounding blanks. networkx's data of an edge is one cell. */
export function cellsOf(line: string, separator: Separator): string[] {
  const at = dataIndex(line);
  if (at < 0) return split(line, separator);
  const cells = split(line.slice(0, at), separator);
  // The separator before the data gives an empty cell.
  if (cells.at(-1) === '') cells.pop();
  return [...cells, line.slice(at).trimEnd()];
}

/** Splits a line that has no networkx data. */
export function split(line: string, separator: Separator): string[] {
  return separator === ' '
    ? line.split(blanks).filter((cell) => cell !== '')
    : line.split(separator).map(trimBlanks);
}

/** Checks whether a cell is networkx's data of an edge. */
export function isData(cell: string): boolean {
  return dataIndex(cell) === 0;
}

/** Returns the start of networkx's data in a line, or -1. */
export function dataIndex(line: string): number {
  const text = line.trimEnd();
  return text.endsWith('}') ? text.search(data) : -1;
}

/** Removes ASCII blanks around a text. Other blanks may be part of a label. */
export function trimBlanks(text: string): string {
  let start = 0;
  let end = text.length;
  while (start < end && isBlank(text.charCodeAt(start))) start++;
  while (end > start && isBlank(text.charCodeAt(end - 1))) end--;
  return text.slice(start, end);
}

/** Checks for space, tab, carriage return and similar characters. Excludes 0, which indicates a binary file. */
function isBlank(code: number): boolean {
  return code === 32 || (code >= 9 && code <= 13);
}

/** The positions of the cells in a line. */
interface CellBounds {
  count: number;
  /** Cell i is bytes[bounds[2 * i]..bounds[2 * i + 1]). */
  bounds: Uint32Array;
}

const space = 32;
const brace = 123;
const closingBrace = 125;
const firstOfData = new Uint8Array(256);
for (const character of '\'"(0123456789') firstOfData[character.charCodeAt(0)] = 1;

/** Creates bounds for a line without cells. They are reused for all lines of a file. */
export function createCellBounds(): CellBounds {
  return { count: 0, bounds: new Uint32Array(64) };
}

/**
 * Splits bytes[start..end) at each separator byte. The separator blank matches any number of blanks. Blanks around a
 * cell are not part of it. A line of blanks has no cells.
 */
export function splitCells(
  cells: CellBounds,
  bytes: Uint8Array,
  start: number,
  end: number,
  separator: number,
): void {
  cells.count = 0;
  let at = start;
  while (at < end && isBlank(bytes[at]) && (separator === space || bytes[at] !== separator)) at++;
  if (separator === space) {
    while (at < end) {
      const begin = at;
      while (at < end && !isBlank(bytes[at])) at++;
      addCell(cells, begin, at);
      while (at < end && isBlank(bytes[at])) at++;
    }
    return;
  }
  if (at === end) return;
  for (;;) {
    while (at < end && bytes[at] !== separator && isBlank(bytes[at])) at++;
    const begin = at;
    while (at < end && bytes[at] !== separator) at++;
    let last = at;
    while (last > begin && isBlank(bytes[last - 1])) last--;
    addCell(cells, begin, last);
    if (at++ === end) return;
  }
}

/** Checks whether a line has only separators. Excel writes such lines at the end of a table. */
export function isEmpty({ count, bounds }: CellBounds): boolean {
  let cell = 0;
  while (cell < count && bounds[2 * cell] === bounds[2 * cell + 1]) cell++;
  return cell === count;
}

/**
 * Returns the start of networkx's edge data, such as {'weight': 3}, if the line ends in it; otherwise the end of the
 * line.
 */
export function dataStart(
  bytes: Uint8Array,
  start: number,
  end: number,
  separator: number,
): number {
  let last = end;
  while (last > start && isBlank(bytes[last - 1])) last--;
  if (bytes[last - 1] !== closingBrace) return end;
  let at = bytes.indexOf(brace, start + 1);
  while (at > 0 && at < end) {
    const isFirst = bytes[at - 1] === separator || isBlank(bytes[at - 1]);
    if (isFirst && (firstOfData[bytes[at + 1]] === 1 || at + 2 === last)) return at;
    at = bytes.indexOf(brace, at + 1);
  }
  return end;
}

function addCell(cells: CellBounds, begin: number, end: number): void {
  const at = 2 * cells.count;
  if (at === cells.bounds.length) {
    const larger = new Uint32Array(2 * at);
    larger.set(cells.bounds);
    cells.bounds = larger;
  }
  cells.bounds[at] = begin;
  cells.bounds[at + 1] = end;
  cells.count++;
}
