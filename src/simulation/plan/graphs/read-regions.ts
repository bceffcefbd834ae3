/** Tables of latencies between regions, from the files that the command line and studies name. */

import { existsSync } from 'node:fs';
import { inputError, quoted } from '../../../base/errors/index.ts';
import { amountOf } from '../../../base/schema/units.ts';
import { readTable, type Table } from '../../../graph/communities/table.ts';
import { isNumeric } from '../../../graph/formats/numeric-attributes.ts';
import { SETTINGS } from '../../../model/settings.ts';
import {
  INSIDE_REGION,
  LONGEST_LATENCY,
  LONGEST_REGION,
  MOST_REGIONS,
  type Regions,
  regionKey,
} from '../../../model/time/regions.ts';
import { isLatency, tableName } from './latency.ts';

/** A cell with the latency from one region to another. */
interface Entry {
  readonly from: string;
  readonly to: string;
  readonly text: string;
  readonly line: number;
}

const FORMS =
  'write rows of from,to,ms, or a matrix with the names of the regions in its first row and its first column';
/** The names of the columns from, to and ms. */
const COLUMNS = [
  /^(from|source|src|origin|sender)/i,
  /^(to(?![a-z])|toregion|target|dest|dst|receiver)/i,
  /^ms$|milli|[^a-z]ms|latency|delay|one.?way|rtt|round.?trip/i,
];
/** Names of columns whose numbers would be misread. */
const OTHER_MEASURE = /rtt|round.?trip|ping|micro|nano|(^|[^a-zµ])([uµn]?s|secs?|seconds)\)?$/i;
/** What tables have in place of a number. */
const NONE = /^(|[-–—]|na|n\/a|nan|null)$/i;

/**
 * Reads the files among the values of `latency`. Other values are left to the planner.
 *
 * @param pathOf returns the path of the file that a value names
 * @param notice receives what each table is called in results
 * @returns the tables by value
 * @throws GossipError `input` if a file is missing or invalid
 */
export async function readLatencyTables(
  values: unknown,
  pathOf: (text: string) => string,
  notice: (text: string) => void,
): Promise<Map<string, Regions>> {
  const tables = new Map<string, Regions>();
  for (const text of [values].flat()) {
    if (typeof text !== 'string' || isLatency(text)) continue;
    // The planner says what is wrong with a duration.
    if (!SETTINGS.latency.schema.safeParse(text).success) continue;
    const file = pathOf(text);
    if (!existsSync(file)) {
      throw inputError(
        `latency: ${quoted(text)} is neither a file nor one of 50ms, 10ms..150ms, edges, edges:NAME, distance, regions and regions:A,B,C`,
        { field: 'spec.latency' },
      );
    }
    const regions = await readRegions(file);
    notice(
      `${file}: one-way latencies between ${regions.names.length} regions, called ${tableName(regions)} in results`,
    );
    tables.set(text, regions);
  }
  return tables;
}

/**
 * Reads one-way latencies in milliseconds: rows of from, to and ms, or a matrix whose rows send. A direction that is missing
 * has the latency of the other one.
 *
 * @throws GossipError `input` with the file and the line
 */
async function readRegions(file: string): Promise<Regions> {
  const table = trimmed(await readTable(file, 'latency', FORMS));
  const { names: header, entries } = entriesOf(table);
  const refuse = (problem: string, line?: number) =>
    inputError(problem, { place: line === undefined ? file : { file, line } });
  const names: string[] = [];
  const known = new Map<string, number>();

  function regionOf(name: string, line: number): number {
    const key = regionKey(name);
    if (known.has(key)) return known.get(key)!;
    if (key === '' || name.length > LONGEST_REGION || name.includes('\uFFFD')) {
      throw refuse(
        `${quoted(name)} is no name of a region, which has letters or digits and at most ${LONGEST_REGION} characters in UTF-8: ${FORMS}`,
        line,
      );
    }
    if (names.length === MOST_REGIONS)
      throw refuse(`the table has more than ${MOST_REGIONS} regions, which is the limit`, line);
    known.set(key, names.length);
    return names.push(name) - 1;
  }

  for (const name of header) regionOf(name, table.lines[0]);
  const given = new Map<number, { readonly ms: number; readonly line: number }>();
  for (const { from, to, text, line } of entries) {
    const pair = regionOf(from, line) * MOST_REGIONS + regionOf(to, line);
    if (NONE.test(text)) continue;
    const what = `the latency from ${quoted(from)} to ${quoted(to)}`;
    const ms = millisecondsOf(text, table.separator);
    if (!(ms >= 0 && ms <= LONGEST_LATENCY)) {
      throw refuse(
        `${what} is ${quoted(text)}: write milliseconds from 0 to ${LONGEST_LATENCY} without thousands separators, such as 42.5`,
        line,
      );
    }
    const before = given.get(pair) ?? { ms, line };
    if (before.ms !== ms)
      throw refuse(`${what} is ${ms}, but ${before.ms} in line ${before.line}: remove one`, line);
    given.set(pair, before);
  }
  if (given.size === 0) throw refuse(`the table has no latencies: ${FORMS}`);
  const between = (from: number, to: number): number => {
    const found = given.get(from * MOST_REGIONS + to) ?? given.get(to * MOST_REGIONS + from);
    if (found !== undefined || from === to) return found?.ms ?? INSIDE_REGION;
    throw refuse(
      `there is no latency between ${quoted(names[from])} and ${quoted(names[to])}: give one for each pair of regions, in one direction or both`,
    );
  };
  return { names, ms: names.map((_, from) => names.map((_, to) => between(from, to))) };
}

/** Returns a table without the titles and the empty columns that spreadsheets save. */
function trimmed({ columns, lines, ...table }: Table): Table {
  const isWide = (_: number, row: number) => columns.filter((cells) => cells[row]).length > 1;
  const first = columns.length > 2 ? Math.max(0, lines.findIndex(isWide)) : 0;
  const filled = columns.map((cells) => cells.slice(first)).filter((cells) => cells.some(Boolean));
  return { ...table, columns: filled, lines: lines.slice(first) };
}

/** Finds the form of a table. Returns its cells, and the names above a matrix. */
function entriesOf({ file, columns, lines }: Table): { names: string[]; entries: Iterable<Entry> } {
  const header = columns.map(([cell]) => cell);
  const refuse = (problem: string, line = lines[0]) =>
    inputError(problem, { place: { file, line } });
  const keysBelow = (cells: readonly string[]) => new Set(cells.slice(1).map(regionKey));
  const senders = keysBelow(columns[0]);
  const sending = header.slice(1).filter((name) => senders.has(regionKey(name)));
  const named = COLUMNS.map((names) => header.findIndex((name) => names.test(name)));
  const isNamed = new Set([-1, ...named]).size === 4;
  // Two regions give three columns, as rows have.
  const isMatrix =
    header.length === 3 ? sending.length === 2 || header[0] === '' : !isNamed && sending.length > 0;
  if (!isMatrix && !isNamed && header.length !== 3)
    throw refuse(`this is no table of latencies: ${FORMS}`);
  const [from, to, ms] = (isNamed ? named : [0, 1, 2]).map((column) => columns[column]);
  const isRegion = (name: string) =>
    [from, to].some((cells) => keysBelow(cells).has(regionKey(name)));
  const hasHeader = isMatrix || !(/^[-+.\d]/.test(ms[0]) || [from[0], to[0]].some(isRegion));
  const measure = isMatrix ? header[0] : ms[0];
  if (hasHeader && OTHER_MEASURE.test(measure)) {
    throw refuse(
      `the numbers are called ${quoted(measure)}, but must be one-way milliseconds: convert them (halve round trips), and call them ms`,
    );
  }
  // Otherwise a misspelled name, or a row of totals, would become a region.
  const receivers = keysBelow(header);
  const stray = isMatrix
    ? columns[0].findIndex((name, row) => row > 0 && !receivers.has(regionKey(name)))
    : -1;
  if (stray !== -1) {
    throw refuse(
      `the row ${quoted(columns[0][stray])} has no column: a matrix has the same regions in its first row and its first column`,
      lines[stray],
    );
  }

  function* entries(): Generator<Entry> {
    for (let row = hasHeader ? 1 : 0; row < lines.length; row++) {
      const line = lines[row];
      if (!isMatrix) yield { from: from[row], to: to[row], text: ms[row], line };
      else
        for (const cells of columns.slice(1))
          yield { from: columns[0][row], to: cells[0], text: cells[row], line };
    }
  }
  return { names: isMatrix ? header.slice(1) : [], entries: entries() };
}

/** Parses 42.5, 42,5 or 42.5ms; NaN for other texts, and for 1,234 unless semicolons show that commas are decimal. */
function millisecondsOf(text: string, separator: string): number {
  const isDecimal = separator === ';' || !/^[1-9]\d{0,2},\d{3}(?!\d)/.test(text);
  const plain = (isDecimal ? text.replace(',', '.') : text).replace(/\s/g, ' ');
  return isNumeric(plain) ? Number(plain) : (amountOf(plain, 'duration') ?? Number.NaN) / 1000;
}
