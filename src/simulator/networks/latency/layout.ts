/** Detects the layout of a latency table: one pair of sites per row, or a matrix. */
import { msg, setting } from '../../../base/errors/index.ts';
import { quoted } from '../../../base/text/index.ts';
import {
  findLatencyNames,
  isOtherMeasure,
  parseLatency,
  suggestLatencyName,
} from '../../../graph/formats/latency-names.ts';
import { resolveColumn } from '../../../graph/formats/lists/columns.ts';
import { findNamedEndpoints } from '../../../graph/formats/lists/names.ts';
import { isFlagName } from '../../../graph/formats/qualifiers.ts';
import {
  isFraction,
  isInteger,
  isNumber,
  quotedList,
  SUMMARY,
} from '../../../graph/formats/tables/cells.ts';
import type { Rows } from '../../../graph/formats/tables/sample.ts';
import type { Table } from '../../../graph/formats/tables/table.ts';
import type { TableKind } from '../../../graph/formats/tables/table-file.ts';
import { regionKey } from '../../model/time/regions.ts';

/** A table in which each row is a latency sample for one pair of sites. Column indices start at 0. */
export interface PairLayout {
  readonly kind: 'pairs';
  /** The names of all columns; null if the table has no header. */
  readonly header: readonly string[] | null;
  readonly from: number;
  readonly to: number;
  readonly latency: number;
  /** The metric that the user has selected, in a table that has a row for each metric. */
  readonly metric?: string;
}

/** A table with a row for each sending site and a column for each receiving site. */
export interface MatrixLayout {
  readonly kind: 'matrix';
  /** The names of all columns; null if the table has no header. */
  readonly header: readonly string[] | null;
  /** The column with the names of the rows; null if there is none. */
  readonly from: number | null;
  /** The columns that hold latencies. */
  readonly columns: readonly number[];
}

const FROM = /^(from|source|src|origin|send)/i;
const TO = /^(to(?![a-z])|toregion|target|dest|dst|receiv)/i;
/** Matches the placeholders that tables use for a missing latency, including the -1 of some data sets. */
export const NO_LATENCY = /^(|[-–—]+|-1(\.0*)?|#?n\/?a|nan|null|none|timeout|\\N)$/i;

/** Checks for a number, which may have a unit. */
export const isValue = (cell: string): boolean =>
  isNumber(cell) || parseLatency(cell.replace(',', '.')) >= 0;
const isEntry = (cell: string): boolean =>
  isValue(cell) || NO_LATENCY.test(cell) || isNegative(cell);

/** Checks for a number below 0, which also stands for a missing latency. */
export function isNegative(text: string): boolean {
  return /^[-\u2212]/.test(text) && isValue(text.slice(1)) && /[1-9]/.test(text);
}

/**
 * Tells the generic table reader how to recognize the header of a latency table, and which format to suggest in errors.
 */
export const LATENCY_TABLE: TableKind = {
  form: 'write rows in the form "from,to,ms", or a matrix with the names of the sites in its first row and its first column',
  rows: 'pairs',
  wrapper: /latenc|delay|rtt|^ping|^(ms|matrix|edges|links)$/i,
  isHeader: (rows) => findEndpointColumns(rows) !== null || namesRowsBelow(rows),
};

/**
 * Detects a table's layout from its first rows.
 *
 * @param latencyColumn the name or 1-based index of the column with the latencies, or the metric of their rows
 * @throws GossipError `input` if the table is neither a list of pairs nor a matrix, or if several columns could hold
 * the latencies
 */
export function findLayout(table: Table, latencyColumn?: string): PairLayout | MatrixLayout {
  const rows = withCorner(table.rows);
  const [{ cells: top }, ...below] = rows;
  const filled = [...top.keys()].filter((column) => rows.some(({ cells }) => cells[column]));
  const ends = findEndpointColumns(rows);
  const matrix = ends === null ? findMatrix(table, rows, filled) : null;
  if (matrix !== null) return matrix;
  const siteColumns = filled.filter(
    (column) => !below.every(({ cells }) => isEntry(cells[column] ?? '')),
  );
  const [from, to] = ends ?? (filled.length === 3 ? filled : siteColumns);
  const sites = new Set(
    below.flatMap(({ cells }) => [cells[from], cells[to]].map((cell = '') => regionKey(cell))),
  );
  const hasHeader =
    ends !== null ||
    !(
      filled.some((column) => /^[-+.\d]/.test(top[column])) ||
      [from, to].some((end) => sites.has(regionKey(top[end] ?? '')))
    );
  if (ends === null && hasHeader && siteColumns.length > 2 && siteColumns.length < filled.length)
    throw table.error(
      `the sites may be in any of the columns ${quotedList(siteColumns.map((column) => top[column]))}: call two of them "from" and "to"`,
    );
  if (ends === null && filled.length !== 3 && (siteColumns.length !== 2 || filled.length < 3))
    throw table.error(`this is not a latency table: ${LATENCY_TABLE.form}`);
  const header = hasHeader ? top : null;
  const others = filled.filter((column) => column !== from && column !== to);
  const isMetric =
    latencyColumn !== undefined &&
    !isEntry(latencyColumn) &&
    header?.includes(latencyColumn) === false &&
    below.some(({ cells }) => others.some((column) => cells[column] === latencyColumn));
  const latency =
    latencyColumn === undefined || isMetric
      ? chooseLatency(table, header, below, others)
      : resolveColumn({ ...table, names: header }, latencyColumn, 'latencyColumn');
  if (latency === from || latency === to)
    throw table.error(
      msg`${setting('latencyColumn')}: ${quoted(latencyColumn!)} holds the site names: specify the column with the latencies`,
    );
  return { kind: 'pairs', header, from, to, latency, ...(isMetric && { metric: latencyColumn }) };
}

/**
 * Prepends an empty top-left cell to a header that is one cell shorter than the rows. That cell is missing in tables
 * that the R language writes, and in all whitespace-separated tables.
 */
function withCorner(rows: Rows): Rows {
  const [{ cells }, ...below] = rows;
  const lacksCorner =
    below.length > 0 && below.every((row) => row.cells.length === cells.length + 1);
  return lacksCorner ? [{ cells: ['', ...cells] }, ...below] : rows;
}

/** Returns the sender and receiver columns according to the header, or null if the header does not identify them. */
function findEndpointColumns(rows: Rows): readonly number[] | null {
  if (namesRowsBelow(rows)) return null;
  const [{ cells: names }, ...below] = rows;
  const isSite = (column: number) =>
    !/port|time|lat|lon/i.test(names[column]) &&
    !below.some(({ cells }) => isFraction(cells[column] ?? ''));
  const [senders, receivers] = [FROM, TO].map((pattern) =>
    [...names.keys()].filter((column) => pattern.test(names[column]) && isSite(column)),
  );
  if (senders.length === 0 || receivers.length === 0) return findNamedEndpoints(rows);
  // Several columns may qualify, such as `from_cloud` and `from_region`. Choose the sender and receiver columns that
  // have the most distinct pairs of values.
  const countPairs = ([from, to]: number[]) =>
    new Set(below.map(({ cells }) => `${cells[from]}\n${cells[to]}`)).size;
  const stripFirstWord = (column: number) => names[column].replace(/^[A-Za-z][a-z]*[ _-]?/, '');
  const all = senders.flatMap((from) => receivers.map((to) => [from, to]));
  const matchingPairs = all.filter(([from, to]) => stripFirstWord(from) === stripFirstWord(to));
  const pairs = matchingPairs.length > 0 ? matchingPairs : all.slice(0, 1);
  return pairs.sort((pair, other) => countPairs(other) - countPairs(pair))[0];
}

/** Checks whether a column name reappears as a row name, as it does in a matrix. The top-left cell is ignored. */
function namesRowsBelow([{ cells: top }, ...below]: Rows): boolean {
  const names = new Set(
    top
      .slice(1)
      .filter((cell) => !isEntry(cell))
      .map(regionKey),
  );
  return below.some(({ cells }) => names.has(regionKey(cells.find(Boolean) ?? '')));
}

/** The first rows of a table that may be a matrix. */
interface TableHead {
  readonly top: readonly string[];
  readonly below: Rows;
  /**
   * `filled` lists the indices of the nonempty columns. `first` is the column that may hold the row names, and `others`
   * are the remaining nonempty columns.
   */
  readonly filled: readonly number[];
  readonly first: number;
  readonly others: readonly number[];
  /** The columns in `others` whose top cell is also the name of a row. */
  readonly sending: readonly number[];
}

function areEntries(rows: Rows, columns: readonly number[]): boolean {
  return rows.every(({ cells }) => columns.every((column) => isEntry(cells[column] ?? '')));
}

function hasOnlyTexts(rows: Rows, column: number): boolean {
  return rows.every(({ cells }) => !isEntry(cells[column] ?? ''));
}

function createMatrix(
  header: MatrixLayout['header'],
  from: number | null,
  columns: readonly number[],
): MatrixLayout {
  return {
    kind: 'matrix',
    header,
    from,
    columns: columns.filter((column) => !SUMMARY.test(header?.[column] ?? '')),
  };
}

function findMatrix(table: Table, rows: Rows, filled: readonly number[]): MatrixLayout | null {
  const [{ cells: top }, ...below] = rows;
  if (filled.length < 2 || below.length === 0) return null;
  const last = filled.at(-1)!;
  const endsWithNames =
    hasOnlyTexts(below, last) &&
    !hasOnlyTexts(below, filled[0]) &&
    top.includes(below[0].cells[last]);
  const first = endsWithNames ? last : filled[0];
  const others = filled.filter((column) => column !== first);
  const senders = new Set(below.map(({ cells }) => regionKey(cells[first] ?? '')));
  const sending = others.filter((column) => senders.has(regionKey(top[column])));
  const head = { top, below, filled, first, others, sending };
  if (!areEntries([rows[0]], others)) return findMatrixBelowWords(table, head);
  if (!areEntries(below, others)) return null;
  if (areEntries(below, [first])) return findMatrixOfNumbers(table, head);
  return others.length > 2 ? createMatrix(null, first, others) : null;
}

/** Returns the matrix layout of a table with text in its first row, or null if the table is not a matrix. */
function findMatrixBelowWords(
  table: Table,
  { top, below, filled, first, others, sending }: TableHead,
): MatrixLayout | null {
  if (areEntries(below, filled) && sending.length === 0 && areSquare(table, below, filled))
    return createMatrix(top, null, filled);
  // If the second column also holds site names, the table is a list of pairs.
  if (hasOnlyTexts(below, others[0])) return null;
  const hasEmptyCorner = top[first] === '';
  // A matrix of two sites has three columns, just like a list of pairs, so that case needs a stricter check.
  const isMatrix =
    others.length === 2
      ? sending.length === 2 || hasEmptyCorner
      : sending.length > 0 || (hasEmptyCorner && areEntries(below, others));
  const siteColumns = others.filter(
    (column) => sending.includes(column) || !hasOnlyTexts(below, column),
  );
  return isMatrix ? createMatrix(top, first, siteColumns) : null;
}

/**
 * Returns the matrix layout of an all-numeric table, or null if the table is not a matrix. The first row or column may
 * hold numeric site names instead of latencies.
 */
function findMatrixOfNumbers(
  table: Table,
  { top, below, filled, first, others, sending }: TableHead,
): MatrixLayout | null {
  const rows = [{ cells: top }, ...below];
  const corner = top[first];
  const header = others.map((column) => top[column]);
  const rowNames = below.map(({ cells }) => cells[first] ?? '');
  const mayBeHeader =
    header.every(isInteger) && new Set(header).size === header.length && sending.length > 0;
  // A number in the top-left cell is normally a latency, which means that there is no header. The exception is a table
  // whose first row and first column both count up from 0 or 1.
  const haveSameNumbering =
    areConsecutive(header) &&
    areConsecutive(rowNames) &&
    Number(header[0]) <= 1 &&
    header[0] === rowNames[0];
  if (mayBeHeader && (!isValue(corner) || haveSameNumbering))
    return createMatrix(top, first, others);
  if (others.length > 2 && areConsecutive([corner, ...rowNames]) && areSquare(table, rows, others))
    return createMatrix(null, first, others);
  const isSquareBelow = table.isWhole && below.length === filled.length;
  if (filled.length > 3 && areConsecutive([corner, ...header]) && isSquareBelow)
    return createMatrix(top, null, filled);
  if (filled.length === 3 && !isBareMatrixOfThree(rows, filled)) return null;
  // If a matrix has missing values, a completely empty column may still stand for a site. Keep it, because dropping it
  // would assign the later columns to the wrong sites.
  const hasGaps = rows.some(({ cells }) => filled.some((column) => cells[column] === ''));
  return createMatrix(null, null, hasGaps ? [...top.keys()] : filled);
}

/** Checks for consecutive integers. */
function areConsecutive(cells: readonly string[]): boolean {
  return (
    cells.length > 1 &&
    cells.every((cell, at) => isInteger(cell) && Number(cell) === Number(cells[0]) + at)
  );
}

/**
 * Checks whether the table can have as many rows as columns. If only the start of the table has been read, having fewer
 * rows than columns is also accepted.
 */
function areSquare({ isWhole }: Table, rows: Rows, { length }: readonly number[]): boolean {
  return isWhole ? rows.length === length : rows.length <= length;
}

/**
 * Checks whether three rows of three numbers are a 3×3 matrix without site names, rather than three rows of from,to,ms
 * with numbered sites.
 */
function isBareMatrixOfThree(rows: Rows, columns: readonly number[]): boolean {
  if (rows.length !== 3) return false;
  const cells = rows.map((row) => columns.map((column) => row.cells[column]));
  const ends = cells.flatMap((row) => row.slice(0, 2));
  const hasZeroDiagonal = cells.every((row, at) => !Number(row[at]));
  const isSymmetric = cells.every((row, from) => row.every((cell, to) => cell === cells[to][from]));
  return hasZeroDiagonal || isSymmetric || new Set(ends).size > 3 || !ends.every(isInteger);
}

function chooseLatency(
  { error }: Table,
  header: readonly string[] | null,
  below: Rows,
  columns: readonly number[],
): number {
  const columnName = (column: number) => header?.[column] || `${column + 1}`;
  const isFlag = (column: number) =>
    isFlagName(columnName(column)) &&
    below.every(({ cells }) => /^[01]?$/.test(cells[column] ?? ''));
  const numbers = columns.filter((column) =>
    below.some(({ cells }) => isValue(cells[column] ?? '')),
  );
  const numeric = numbers.every(isFlag) ? numbers : numbers.filter((column) => !isFlag(column));
  // Skip the unnamed first column that pandas and R write: it holds row numbers.
  const names = (numeric.length > 0 ? numeric : columns)
    .filter((column) => column > 0 || header?.[0] !== '')
    .map(columnName);
  const likely = findLatencyNames(names);
  const found = likely.length > 0 ? likely : names.filter((name) => !isOtherMeasure(name));
  if (found.length === 1) return columns.find((column) => columnName(column) === found[0])!;
  if (names.length === 0) throw error(`the table has no latencies: ${LATENCY_TABLE.form}`);
  const problem =
    found.length === 0
      ? `none of the columns ${quotedList(names)} looks like a latency`
      : `the latencies may be in any of the columns ${quotedList(found)}`;
  const latencyColumn = suggestLatencyName(found);
  throw error(
    latencyColumn === undefined
      ? msg`${problem}: if one of them holds the latencies, name it with ${setting('latencyColumn')}`
      : msg`${problem}: specify the column, as in ${setting({ latencyColumn })}`,
  );
}
