import { msg, setting } from '../../../base/errors/index.ts';
import { SEPARATORS } from '../reading.ts';
import { isInteger, isNumber } from './cells.ts';
import { type Dialect, EDGE_DATA } from './rows.ts';
import type { Rows, Sample, SampleRow } from './sample.ts';

/** A file whose rows should all have the same number of cells. `firstLine` is the line of the table's first row. */
export interface Table extends Sample, Dialect {
  /** The sampled rows, including the header if there is one. Never empty. */
  readonly rows: readonly SampleRow[];
  /** The rows above the table: a title, or the node and edge counts. */
  readonly above: readonly SampleRow[];
  /** Another separator that would also split the rows consistently, if there is one. */
  readonly alternativeSeparator?: string;
  /** Returns a row's line in the file, if the rows were converted from JSON or YAML. `error` does this itself. */
  lineOf?(row: number): number;
}

/**
 * Checks whether the first of the given rows is clearly the header of the expected kind of table. Any rows above that
 * header are then treated as a title.
 */
export type HeaderTest = (rows: Rows) => boolean;

const MAX_ABOVE = 10;

/** Returns the name of a separator as accepted by --separator. */
export function separatorName(separator: string): string {
  return (
    Object.entries(SEPARATORS).find(([, character]) => character === separator)?.[0] ?? separator
  );
}

/**
 * Finds the separator and the first row of a table. Tries the separators in the order of `SEPARATORS`, and prefers a
 * separator that gives all rows the same number of cells. If there is no such separator, uses a separator that occurs
 * in the first row. A row with a different number of cells then causes an error when it is read.
 */
export function findTable(sample: Sample, isHeader: HeaderTest): Table {
  const { lines, reading } = sample;
  const beforeData = lines[0].slice(0, Math.max(0, lines[0].search(EDGE_DATA)));
  // networkx writes labels without quoting, so any quote characters are part of the label.
  const hasQuotes = !/[\s,;]./.test(beforeData);
  const buildTable = (separator: string): Table => {
    const all = sample.rowsBy(separator, hasQuotes);
    if (all.length === 0) all.push({ cells: [], quoted: [], line: sample.firstLine });
    const isEdge = reading.columns !== undefined && all[0].cells.every(isNumber);
    const isFixed = reading.skipLines !== undefined || reading.header === false || isEdge;
    const rows = all.splice(isFixed ? 0 : countAbove(all, isHeader, reading.header));
    const error: Sample['error'] = (words, line = rows[0].line) => sample.error(words, line);
    return { ...sample, separator, hasQuotes, above: all, rows, firstLine: rows[0].line, error };
  };
  if (sample.givenSeparator !== undefined) return buildTable(sample.givenSeparator);
  // networkx puts the separator between the labels and also before the edge data. In "a; b {}", the separator is
  // therefore the space, and the semicolon is part of a label.
  if (!hasQuotes) return buildTable(/([,;]).*\1 $/.exec(beforeData)?.[1] ?? beforeData.at(-1)!);
  // KONECT mixes tabs and spaces.
  if (sample.konect !== undefined && !lines[0].includes(',')) return buildTable(' ');

  const present = Object.values(SEPARATORS)
    .filter((separator) => lines.slice(0, MAX_ABOVE).some((line) => line.includes(separator)))
    .filter(
      (separator) =>
        separator !== '|' || !lines.every((line) => /^[^\s|]*\|\S+ +[^\s|]*\|/.test(line)),
    )
    .map(buildTable)
    // "Pier 39 2,5" may end in a decimal number or in a second label. A header with commas settles it.
    .filter(
      ({ separator, rows }) => separator !== ',' || !lines.some(hasDecimalComma) || isHeader(rows),
    )
    .filter(({ rows }) => rows[0].cells.length > 1);
  const even = present.filter(({ rows }) => hasRowNames(rows) || isEven(rows));
  const whole = even.filter(({ rows }) => !rows.some(cutsBrackets));
  const plain = whole.filter(({ above, rows }) => above.length === 0 || isHeader(rows));
  const [found, other] = preferConnected(
    [plain, whole, even].find(({ length }) => length > 0) ?? [present[0]],
    isHeader,
  );
  const alternativeSeparator = other?.separator ?? (found?.separator === '|' ? ' ' : undefined);
  return { ...(found ?? buildTable(' ')), alternativeSeparator };
}

/**
 * Puts blanks before commas if names such as "Leeds,+UK" contain the commas. The sign is that names then recur in both of
 * the first two columns, while the pieces between the commas do not.
 */
function preferConnected(tables: readonly Table[], isHeader: HeaderTest): readonly Table[] {
  const [byCommas, byBlanks] = tables;
  if (byCommas?.separator !== ',' || byBlanks?.separator !== ' ') return tables;
  const recurs = ({ rows }: Table) => {
    const firsts = new Set(rows.map(({ cells }) => cells[0]));
    return rows.some(({ cells }) => firsts.has(cells[1]));
  };
  const isByBlanks = recurs(byBlanks) && !recurs(byCommas) && !isHeader(byCommas.rows);
  return isByBlanks ? [byBlanks, byCommas] : tables;
}

/** Returns the comments and the rows above a table, one per line. */
export function extractTitle({ comments, above }: Table): string {
  return [
    ...comments.map(({ text }) => text),
    ...above.map(({ cells }) => cells.join(' ').trim()),
  ].join('\n');
}

function isEven(rows: readonly SampleRow[]): boolean {
  return rows.every(({ cells }) => cells.length === rows[0].cells.length);
}

/**
 * Counts the rows, such as a title, that come before the table itself. They are recognized by having empty cells, or a
 * different number of cells than the table.
 */
function countAbove(rows: readonly SampleRow[], isHeader: HeaderTest, hasHeader = false): number {
  const filled = ({ cells }: SampleRow) => cells.filter((cell) => cell !== '').length;
  const width = rows[rows.length >> 1].cells.length;
  const isShorter = (count: number, than: number) =>
    rows.slice(0, count).every((row) => filled(row) < than || row.cells.length !== width);
  const starts = [...rows.keys()].slice(0, MAX_ABOVE);
  const fits = (at: number) => rows[at].cells.length === width || hasRowNames(rows.slice(at));
  const header = starts.find((at) => fits(at) && isHeader(rows.slice(at)));
  if (header !== undefined) return isShorter(header, filled(rows[header])) ? header : 0;
  const count = starts.find((at) => fits(at) && filled(rows[at]) > 1) ?? 0;
  const below = rows.slice(count + 1);
  const areNumbers = below.every(({ cells }) => cells.slice(0, 2).every(isNumber));
  const areTitles = below.length >= count && rows.slice(0, count).every((row) => filled(row) === 1);
  return hasHeader || areTitles || (below.length > 0 && areNumbers && isEven(below)) ? count : 0;
}

/**
 * Checks whether every row except the header begins with a row name or number, as written by R's write.table and
 * pandas' to_string.
 */
export function hasRowNames([header, ...rows]: readonly SampleRow[]): boolean {
  const start = rows[0]?.cells[0] === '0' ? 0 : 1;
  const hasName = ({ cells, quoted }: SampleRow, index: number) =>
    cells.length === header.cells.length + 1 &&
    (cells[0] === String(start + index) || (quoted[0] && header.quoted[0]));
  return rows.length > 0 && !header.cells.some(isInteger) && rows.every(hasName);
}

/** Checks whether the separator has split a bracketed label, such as the Python tuple (0, 1), across several cells. */
function cutsBrackets({ cells, quoted }: SampleRow): boolean {
  const open = cells.findIndex((cell, at) => !quoted[at] && /^[([][^)\]]*$/.test(cell));
  return open >= 0 && cells.slice(open + 1).some((cell) => /^[^([]*[)\]]/.test(cell));
}

/** Checks whether a line ends in numbers with a decimal comma, such as 0,5, after at least two other cells. */
function hasDecimalComma(line: string): boolean {
  const comma = line.indexOf(',');
  if (comma < 0 || !/^\d+([;\t]-?\d*(,\d+)?)*$/.test(line.slice(comma + 1))) return false;
  const before = line.slice(0, comma).split(/[;\s]+/);
  return before.length > 2 && /^-?\d+$/.test(before.at(-1)!);
}

/** Rejects rows in which a guessed separator has split a label, or has left two labels in one cell. */
export function rejectBadSplit(
  sample: Sample,
  rows: readonly SampleRow[],
  separator: string,
): void {
  if (sample.givenSeparator !== undefined) return;
  const name = separatorName(separator);
  if (rows.some(cutsBrackets)) {
    throw sample.error(
      `${name}s appear within bracketed labels, such as the tuples of a networkx grid, so it is unclear where each label ends: separate the labels with tabs (in networkx, delimiter="\\t"), or number the nodes (convert_node_labels_to_integers)`,
    );
  }
  const cells = rows.flatMap((row) => row.cells.slice(0, 2).filter((_, at) => !row.quoted[at]));
  const isMixed =
    separator === ' '
      ? cells.some((cell) => /[^,],$/.test(cell))
      : cells.every((cell) => /^\d+( +[\d.]+)*$/.test(cell)) &&
        cells.some(isInteger) &&
        !cells.every(isInteger);
  if (!isMixed) return;
  throw sample.error(
    msg`both blanks and ${separator === ' ' ? 'comma' : name}s appear between labels: use the same separator everywhere. If the labels are separated only by ${name}s, use ${setting({ separator: name })}`,
  );
}
