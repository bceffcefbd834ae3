/** Finds where a table of latencies has its sites and its numbers: in rows of pairs, or in a matrix. */
import { quoted, shellWord } from '../../../base/errors/index.ts';
import {
  findLatencyNames,
  isOtherMeasure,
  parseLatency,
} from '../../../graph/formats/latency-names.ts';
import { columnOf, quotedList } from '../../../graph/formats/lists/columns.ts';
import { namedEnds } from '../../../graph/formats/lists/names.ts';
import { isFraction, isInteger, isNumber, SUMMARY } from '../../../graph/formats/tables/cells.ts';
import type { Rows } from '../../../graph/formats/tables/sample.ts';
import type { Table } from '../../../graph/formats/tables/table.ts';
import type { TableKind } from '../../../graph/formats/tables/table-file.ts';
import { regionKey } from '../../../model/time/regions.ts';

/** A table with a sample of one pair in each row. Columns count from 0. */
export interface PairLayout {
  readonly kind: 'pairs';
  /** The names of all columns; null if the table has no header. */
  readonly header: readonly string[] | null;
  readonly from: number;
  readonly to: number;
  readonly latency: number;
}

/** A table with a row for each site that sends, and a column for each that receives. */
export interface MatrixLayout {
  readonly kind: 'matrix';
  /** The names of all columns; null if the table has no header. */
  readonly header: readonly string[] | null;
  /** The column with the names of the rows; null if there is none. */
  readonly from: number | null;
  /** The columns with numbers. */
  readonly columns: readonly number[];
}

const FROM = /^(from|source|src|origin|send)/i;
const TO = /^(to(?![a-z])|toregion|target|dest|dst|receiv)/i;
/** What tables have in place of a number. The King data set has -1. */
export const NO_LATENCY = /^(|[-–—]+|-1(\.0*)?|#?n\/?a|nan|null|none|timeout|\\N)$/i;

const isValue = (cell: string): boolean =>
  isNumber(cell) || parseLatency(cell.replace(',', '.')) >= 0;
const isEntry = (cell: string): boolean => isValue(cell) || NO_LATENCY.test(cell);

/** Tables of latencies, for the reader of tables. */
export const LATENCY_TABLE: TableKind = {
  form: 'write rows of from,to,ms, or a matrix with the names of the sites in its first row and its first column',
  isHeader: (rows) => findEnds(rows) !== null || namesRowsBelow(rows),
};

/**
 * Finds the layout from the first rows.
 *
 * @param latencyColumn the name of the column with the latencies, or its number from 1
 * @throws GossipError `input` if the table has neither form, or if several columns may have the latencies
 */
export function findLayout(table: Table, latencyColumn?: string): PairLayout | MatrixLayout {
  const rows = withCorner(table.rows);
  const [{ cells: top }, ...below] = rows;
  const filled = [...top.keys()].filter((column) => rows.some(({ cells }) => cells[column]));
  const ends = findEnds(rows);
  const matrix = ends === null ? findMatrix(table, rows, filled) : null;
  if (matrix !== null) return matrix;
  const ofSites = filled.filter(
    (column) => !below.every(({ cells }) => isEntry(cells[column] ?? '')),
  );
  const [from, to] = ends ?? (filled.length === 3 ? filled : ofSites);
  const sites = new Set(
    below.flatMap(({ cells }) => [cells[from], cells[to]].map((cell = '') => regionKey(cell))),
  );
  const hasHeader =
    ends !== null ||
    !(
      filled.some((column) => /^[-+.\d]/.test(top[column])) ||
      [from, to].some((end) => sites.has(regionKey(top[end] ?? '')))
    );
  if (ends === null && filled.length !== 3 && (ofSites.length !== 2 || filled.length < 3))
    throw table.error(`this is no table of latencies: ${LATENCY_TABLE.form}`);
  const header = hasHeader ? top : null;
  const others = filled.filter((column) => column !== from && column !== to);
  const latency =
    latencyColumn === undefined
      ? chooseLatency(table, header, others)
      : columnOf({ ...table, names: header }, latencyColumn, 'latency-column');
  if (latency === from || latency === to)
    throw table.error(
      `--latency-column: ${quoted(latencyColumn!)} has the sites: name the column with the numbers`,
    );
  return { kind: 'pairs', header, from, to, latency };
}

/** R, and any table that is separated by blanks, leave out the empty first cell of a header. */
function withCorner(rows: Rows): Rows {
  const [{ cells }, ...below] = rows;
  const lacksCorner =
    below.length > 0 && below.every((row) => row.cells.length === cells.length + 1);
  return lacksCorner ? [{ cells: ['', ...cells] }, ...below] : rows;
}

/** Returns the columns that the header names as sender and receiver; null if it names none. */
function findEnds(rows: Rows): readonly number[] | null {
  if (namesRowsBelow(rows)) return null;
  const [{ cells: names }, ...below] = rows;
  const isSite = (column: number) =>
    !/port|time|lat|lon/i.test(names[column]) &&
    !below.some(({ cells }) => isFraction(cells[column] ?? ''));
  const [senders, receivers] = [FROM, TO].map((pattern) =>
    [...names.keys()].filter((column) => pattern.test(names[column]) && isSite(column)),
  );
  if (senders.length === 0 || receivers.length === 0) return namedEnds(rows);
  // In a log with from_cloud and from_region, the finer one has the sites.
  const countPairs = ([from, to]: number[]) =>
    new Set(below.map(({ cells }) => `${cells[from]}\n${cells[to]}`)).size;
  const restOf = (column: number) => names[column].replace(/^[A-Za-z][a-z]*[ _-]?/, '');
  const all = senders.flatMap((from) => receivers.map((to) => [from, to]));
  const alike = all.filter(([from, to]) => restOf(from) === restOf(to));
  const pairs = alike.length > 0 ? alike : all.slice(0, 1);
  return pairs.sort((one, other) => countPairs(other) - countPairs(one))[0];
}

/** Checks whether the first row has, after its corner, the name that begins a later row. */
function namesRowsBelow([{ cells: top }, ...below]: Rows): boolean {
  const names = new Set(
    top
      .slice(1)
      .filter((cell) => !isEntry(cell))
      .map(regionKey),
  );
  return below.some(({ cells }) => names.has(regionKey(cells.find(Boolean) ?? '')));
}

function findMatrix(table: Table, rows: Rows, filled: readonly number[]): MatrixLayout | null {
  const [{ cells: top }, ...below] = rows;
  if (filled.length < 2 || below.length === 0) return null;
  const hasTexts = (column: number) => below.every(({ cells }) => !isEntry(cells[column] ?? ''));
  const first =
    hasTexts(filled.at(-1)!) && !hasTexts(filled[0]) && top.includes(below[0].cells[filled.at(-1)!])
      ? filled.at(-1)!
      : filled[0];
  const others = filled.filter((column) => column !== first);
  const matrix = (
    hasHeader: boolean,
    from: number | null,
    columns: readonly number[],
  ): MatrixLayout => ({
    kind: 'matrix',
    header: hasHeader ? top : null,
    from,
    columns: columns.filter((column) => !(hasHeader && SUMMARY.test(top[column]))),
  });
  const namesBelow = below.map(({ cells }) => cells[first] ?? '');
  const senders = new Set(namesBelow.map(regionKey));
  const sending = others.filter((column) => senders.has(regionKey(top[column])));
  const areEntries = (some: Rows, columns: readonly number[]) =>
    some.every(({ cells }) => columns.every((column) => isEntry(cells[column] ?? '')));

  if (!areEntries([rows[0]], others)) {
    if (areEntries(below, filled) && sending.length === 0 && areSquare(table, below, filled))
      return matrix(true, null, filled);
    // In pairs without a header, the second column has sites too.
    if (hasTexts(others[0])) return null;
    // Two sites give three columns, as pairs have.
    const isMatrix =
      others.length === 2 ? sending.length === 2 || top[first] === '' : sending.length > 0;
    const ofSites = others.filter((column) => sending.includes(column) || !hasTexts(column));
    return isMatrix || (top[first] === '' && areEntries(below, others))
      ? matrix(true, first, ofSites)
      : null;
  }
  if (!areEntries(below, others)) return null;
  if (!namesBelow.every(isEntry)) return others.length > 2 ? matrix(false, first, others) : null;

  // All cells are numbers, and so are the names of the sites, if there are any.
  const header = others.map((column) => top[column]);
  const areCounted = (cells: readonly string[]) =>
    cells.length > 1 &&
    cells.every((cell, at) => isInteger(cell) && Number(cell) === Number(cells[0]) + at);
  const areNames =
    header.every(isInteger) && new Set(header).size === header.length && sending.length > 0;
  const isBare =
    isValue(top[first]) &&
    !(
      areCounted(header) &&
      areCounted(namesBelow) &&
      Number(header[0]) <= 1 &&
      header[0] === namesBelow[0]
    );
  if (areNames && !isBare) return matrix(true, first, others);
  const allNames = [top[first], ...namesBelow];
  if (others.length > 2 && areCounted(allNames) && areSquare(table, rows, others))
    return matrix(false, first, others);
  if (
    areCounted([top[first], ...header]) &&
    table.isWhole &&
    below.length === filled.length &&
    filled.length > 3
  )
    return matrix(true, null, filled);
  if (filled.length === 3 && !isBareMatrixOfThree(rows, filled)) return null;
  // If a matrix has gaps, an empty column may be a site, and dropping it would shift the others.
  const hasGaps = rows.some(({ cells }) => filled.some((column) => cells[column] === ''));
  return matrix(false, null, hasGaps ? [...top.keys()] : filled);
}

/** Checks whether some rows and columns can be a square, as far as the sample shows. */
function areSquare({ isWhole }: Table, rows: Rows, { length }: readonly number[]): boolean {
  return isWhole ? rows.length === length : rows.length <= length;
}

/** Three rows of three numbers may also be the pairs of three numbered sites. */
function isBareMatrixOfThree(rows: Rows, columns: readonly number[]): boolean {
  if (rows.length !== 3) return false;
  const cells = rows.map((row) => columns.map((column) => row.cells[column]));
  const ends = cells.flatMap((row) => row.slice(0, 2));
  const isHollow = cells.every((row, at) => !Number(row[at]));
  const isSymmetric = cells.every((row, from) => row.every((cell, to) => cell === cells[to][from]));
  return isHollow || isSymmetric || new Set(ends).size > 3 || !ends.every(isInteger);
}

function chooseLatency(
  { rows, error }: Table,
  header: readonly string[] | null,
  columns: readonly number[],
): number {
  const nameOf = (column: number) => header?.[column] || `${column + 1}`;
  const numeric = columns.filter((column) =>
    rows.slice(1).some(({ cells }) => isValue(cells.at(column - (header ?? cells).length) ?? '')),
  );
  // The unnamed first column of pandas and R numbers the rows.
  const names = (numeric.length > 0 ? numeric : columns)
    .filter((column) => column > 0 || header?.[0] !== '')
    .map(nameOf);
  const likely = findLatencyNames(names);
  const found = likely.length > 0 ? likely : names.filter((name) => !isOtherMeasure(name));
  if (found.length === 1) return columns.find((column) => nameOf(column) === found[0])!;
  if (names.length === 0) throw error(`the table has no latencies: ${LATENCY_TABLE.form}`);
  const problem =
    found.length === 0
      ? `the numbers are called ${quotedList(names)}, and none of these is a latency`
      : `the latencies may be in any of the columns ${quotedList(found)}`;
  throw error(
    `${problem}: name the right column, as in --latency-column ${shellWord(found[0] ?? names[0])}`,
  );
}
