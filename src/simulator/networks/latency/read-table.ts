/** Reads tables of latencies between sites from files that are given on the command line or in a study. */

import { existsSync } from 'node:fs';
import {
  fieldError,
  inputError,
  joinMessages,
  type Message,
  msg,
  setting,
} from '../../../base/errors/index.ts';
import { formatCount, nearest, quoted } from '../../../base/text/index.ts';
import {
  findLatencyNames,
  isOtherMeasure,
  namesLatency,
} from '../../../graph/formats/latency-names.ts';
import { findNamedEndpoints } from '../../../graph/formats/lists/names.ts';
import { quotedList, SUMMARY } from '../../../graph/formats/tables/cells.ts';
import { type Row, textAt } from '../../../graph/formats/tables/rows.ts';
import { extractTitle, type Table } from '../../../graph/formats/tables/table.ts';
import {
  type FileContext,
  forEachFilledRow,
  withTableFile,
} from '../../../graph/formats/tables/table-file.ts';
import { SETTINGS } from '../../model/settings.ts';
import { createRegions, type Regions } from '../../model/time/regions.ts';
import { type CellReader, createCellReader } from './cells.ts';
import { isLatency } from './form.ts';
import {
  findLayout,
  isValue,
  LATENCY_TABLE,
  type MatrixLayout,
  type PairLayout,
} from './layout.ts';
import {
  delayRange,
  describeMeaning,
  describeRange,
  findMeaning,
  type LatencyMeaning,
  type LatencyReading,
  rejectDoubts,
} from './meaning.ts';
import { regionTableName } from './regions.ts';
import { createRowMeanings } from './row-meanings.ts';
import { completeTable } from './samples.ts';
import type { Sites } from './sites.ts';

/**
 * Reads the table for each value of `latency` that is a file path. Other values are left to the planner.
 *
 * @returns the tables, keyed by the value of `latency`
 * @throws GossipError `input` if a file is missing, invalid or ambiguous
 */
export async function readLatencyTables(
  values: unknown,
  reading: LatencyReading,
  context: FileContext,
): Promise<Map<string, Regions>> {
  const tables = new Map<string, Regions>();
  for (const text of [values].flat()) {
    if (typeof text !== 'string' || isLatency(text)) continue;
    // The planner reports malformed durations.
    if (!SETTINGS.latency.schema.safeParse(text).success) continue;
    const file = context.pathOf(text);
    if (context.open === undefined && !existsSync(file)) {
      throw fieldError(
        'latency',
        `${quoted(text)} is not a file, and is not in one of the forms "50ms", "10ms..150ms", "edges", "edges:NAME", "distance", "regions" or "regions:A,B,C"`,
      );
    }
    const read = (table: Table) => readRegions(table, reading, context);
    const kind = { ...LATENCY_TABLE, latencyColumn: reading.latencyColumn };
    tables.set(text, await withTableFile(file, kind, context.warn, read, context.open));
  }
  return tables;
}

async function readRegions(
  table: Table,
  reading: LatencyReading,
  { onRead }: FileContext,
): Promise<Regions> {
  const { file } = table;
  const layout = findLayout(table, reading.latencyColumn);
  const meanings = createRowMeanings(table, layout);
  const meaning = findTableMeaning(table, layout, meanings.sampled.title, reading);
  const reader = createCellReader(table, meaning, meanings);
  if (layout.kind === 'pairs') await readPairs(table, layout, reader);
  const sides = layout.kind === 'matrix' ? await readMatrix(table, layout, reader) : null;
  const { varying } = meanings.finish();
  reader.warnOfNegatives();
  if (layout.kind === 'pairs') warnOfSubstitutes(table, layout);
  const { sites, samples } = reader;
  const { names: all, siteOf } = sites.resolve();
  const { columnless = [], rowless = [] } = sides ? findUnmatched(table, sites, siteOf, sides) : {};
  const refuse = (problem: Message) => inputError(problem, { place: file });
  if (samples.size() === 0) throw refuse(`the table has no latencies: ${LATENCY_TABLE.form}`);
  const { ms, hasRepeats, failures } = samples.medians(siteOf, all.length);
  const isEdgeList = layout.kind === 'pairs' && !reader.hasEmptyCells();
  const otherFix = isEdgeList ? suggestGraph(table, layout, meaning) : '';
  const { names, delays, leftOut, missingZeros, warnings } = completeTable(
    all,
    ms,
    refuse,
    otherFix,
  );
  const zeros = missingZeros + failures;
  const regions = createRegions(names, delays);
  const between = delays.filter((_, cell) => names.length === 1 || cell % (names.length + 1) !== 0);
  const stated: LatencyMeaning = reader.hasOnlyUnits()
    ? { ...meaning, latencyUnit: 'ms' }
    : meaning;
  rejectDoubts(file, stated, between, varying);
  const clauses = [
    `latencies between ${formatCount(names.length, 'site')}`,
    `${describeLayout(layout)}${hasRepeats ? `, medians of ${samples.size()} samples` : ''}`,
    describeMeaning(stated, varying),
    describeRange(delayRange(between)),
    zeros > 0 && `${formatCount(zeros, 'zero')} read as missing`,
    leftOut.length > 0 && `skipped for lack of data: ${quotedList(leftOut)}`,
    `called ${regionTableName(regions)} in results`,
  ].filter((clause) => clause !== false);
  onRead(msg`${file}: ${joinMessages(clauses, '; ')}`);
  for (const warning of warnings) table.warn(warning);
  const [rows, columns] = [columnless, rowless].map((some) =>
    some.filter((name) => !leftOut.includes(name)),
  );
  const unmatched = [
    rows.length > 0 && `a row but no column for ${quotedList(rows)}`,
    columns.length > 0 && `a column but no row for ${quotedList(columns)}`,
  ].filter(Boolean);
  if (unmatched.length > 0)
    table.warn(
      `the matrix has ${unmatched.join(', and ')}. Each of these names is read as a site: remove rows and columns that are not sites, and spell each site consistently.`,
    );
  if (layout.kind === 'matrix' && reading.latencyColumn !== undefined)
    table.warn(msg`${setting('latencyColumn')} has no effect: this table is a matrix.`);
  return regions;
}

/**
 * Warns of the columns that seem to hold latencies, but were no candidates. Such a column has a number only where the
 * latency is missing, or has texts such as "<1 ms" beside a number whose name does not say that it is the latency.
 */
function warnOfSubstitutes(
  { rows, warn, lineOf }: Table,
  { header, from, to, latency }: PairLayout,
): void {
  if (header === null) return;
  const chosen = quoted(header[latency]);
  const isNamed = findLatencyNames([header[latency]]).length > 0;
  for (const [column, name] of header.entries()) {
    if ([from, to, latency].includes(column) || isOtherMeasure(name)) continue;
    const where = (test: (cell: string) => boolean) =>
      rows.slice(1).filter(({ cells }) => test(cells[column] ?? ''));
    const numbers = where(isValue);
    const [text] = where((cell) => (namesLatency(name) ? /\d/ : /\d ?ms\b/).test(cell));
    const place = (line: number) => `${quoted(name)} in line ${lineOf?.(line) ?? line}`;
    if (numbers.length > 0 && numbers.every(({ cells }) => cells[latency] === ''))
      warn(
        `left out ${place(numbers[0].line)}, whose row has no ${chosen}. If it is the latency, give it the same name in all rows.`,
      );
    else if (numbers.length === 0 && text !== undefined && !isNamed)
      warn(
        `read ${chosen} as the latency, because ${place(text.line)} is ${quoted(text.cells[column])}. If that is the latency, write it as in 30 or "30 ms".`,
      );
  }
}

/** Returns the advice to read a list of pairs as a graph, with the settings that give the same columns and latencies. */
function suggestGraph(
  { rows }: Table,
  { header, from, to, latency }: PairLayout,
  { roundTrip }: LatencyMeaning,
): Message {
  const detected = header === null ? [0, 1] : findNamedEndpoints(rows);
  const needsColumns = !(detected?.includes(from) && detected.includes(to));
  const settings = {
    latency: `edges:${header?.[latency] || `column${latency + 1}`}`,
    ...(roundTrip && { roundTrip }),
    ...(needsColumns && { columns: [from, to].map((end) => header?.[end] || end + 1) }),
  };
  return msg`. If the rows are the links of a network, give this file as the graph, without ${setting('nodes')}, and use ${setting(settings)}`;
}

function findTableMeaning(
  table: Table,
  layout: PairLayout | MatrixLayout,
  saidByRows: string,
  reading: LatencyReading,
): LatencyMeaning {
  const header = layout.header ?? [];
  const name = header[layout.kind === 'pairs' ? layout.latency : (layout.from ?? -1)] ?? '';
  const meaning = findMeaning(
    { file: table.file, name, title: [extractTitle(table), saidByRows].filter(Boolean).join('\n') },
    reading,
  );
  // Only ping prints an `mdev` statistic, and ping measures round trips.
  const isPingOutput = layout.kind === 'pairs' && header.some((other) => /mdev/i.test(other));
  return isPingOutput ? { ...meaning, roundTrip: meaning.roundTrip ?? true } : meaning;
}

function describeLayout(layout: PairLayout | MatrixLayout): string {
  if (layout.kind === 'matrix')
    return `matrix${layout.header === null && layout.from === null ? ' without names' : ''}`;
  const { header, from, to, latency } = layout;
  const shown = (column: number) => (header?.[column] ? quoted(header[column]) : column + 1);
  return `column ${shown(latency)} by ${shown(from)} and ${shown(to)}`;
}

/** Calls `onRow` for each row below the header. */
async function forEachDataRow(
  table: Table,
  hasHeader: boolean,
  onRow: (row: Row) => void,
): Promise<void> {
  const [top, next] = table.rows;
  // Choose the row that determines the expected number of cells. If the header omits its first cell, use the next row.
  const model = !hasHeader ? top : next?.cells.length === top.cells.length + 1 ? next : top;
  await forEachFilledRow(table, model, (row) => {
    if (!hasHeader || row.line !== top.line) onRow(row);
  });
}

function readPairs(
  table: Table,
  { header, from, to, latency }: PairLayout,
  { sites, startRow, add }: CellReader,
) {
  return forEachDataRow(table, header !== null, (row) => {
    const sender = textAt(row, from);
    const receiver = textAt(row, to);
    // Concatenated logs repeat their header.
    if (sender === header?.[from] && receiver === header[to]) return;
    if (SUMMARY.test(sender + receiver) && (sender === '' || receiver === '')) return;
    if (!startRow(row)) return;
    add(row, latency, sites.add(sender, true, row.line), sites.add(receiver, false, row.line));
  });
}

/**
 * The senders (rows) and receivers (columns) of a matrix. Each sender or receiver is identified by the index that
 * `Sites` assigned to its name, as spelled in the table.
 */
interface Sides {
  /** The line number of each sender's row. */
  readonly lines: ReadonlyMap<number, number>;
  readonly receivers: readonly number[];
}

async function readMatrix(
  table: Table,
  { header, from, columns }: MatrixLayout,
  { sites, startRow, add }: CellReader,
): Promise<Sides> {
  const { firstLine, error } = table;
  const hasBothNames = header !== null && from !== null;
  const receivers = columns.map((column, index) => {
    const site = sites.add(header?.[column] ?? `site-${index + 1}`, false, firstLine);
    if (site === index) return site;
    throw error(`two columns are called ${quoted(header![column])}: give each site one name`);
  });
  const notSquare = (rows: string, line?: number) =>
    error(
      `a matrix must be square unless both its rows and its columns are named, but this matrix has ${rows} rows of ${columns.length} numbers: ${LATENCY_TABLE.form}`,
      line,
    );
  const lines = new Map<number, number>();
  await forEachDataRow(table, header !== null, (row) => {
    const name = from === null ? null : textAt(row, from);
    if ((name !== null && SUMMARY.test(name)) || !startRow(row)) return;
    if (!hasBothNames && lines.size === columns.length) throw notSquare('more', row.line);
    const sender = hasBothNames
      ? sites.add(name!, true, row.line)
      : sites.addRow(lines.size, name, row.line);
    if (lines.has(sender)) {
      throw error(
        `the row ${quoted(name!)} already appears in line ${lines.get(sender)}: give each site one row`,
        row.line,
      );
    }
    lines.set(sender, row.line);
    for (let at = 0; at < columns.length; at++) add(row, columns[at], sender, receivers[at]);
  });
  if (!hasBothNames && lines.size < columns.length) throw notSquare(`${lines.size}`);
  return { lines, receivers };
}

/**
 * Returns the site names that appear only as a row or only as a column of a matrix. Throws if a row name looks like a
 * misspelling of a column name, because one site would otherwise be read as two.
 */
function findUnmatched(
  { error }: Table,
  { nameOf }: Sites,
  siteOf: readonly number[],
  { lines, receivers }: Sides,
): { columnless?: string[]; rowless?: string[] } {
  const lacking = (some: readonly number[], others: readonly number[]) => {
    const known = new Set(others.map((spelling) => siteOf[spelling]));
    return some.filter((spelling) => !known.has(siteOf[spelling]));
  };
  const senders = [...lines.keys()];
  const strays = lacking(senders, receivers);
  const columnless = strays.map(nameOf);
  const rowless = lacking(receivers, senders).map(nameOf);
  if (strays.length !== 1 || rowless.length !== 1 || nearest(columnless[0], rowless) === null)
    return { columnless, rowless };
  throw error(
    `the row ${quoted(columnless[0])} has no column, and the column ${quoted(rowless[0])} has no row: if they are the same site, use the same spelling`,
    lines.get(strays[0]),
  );
}
