import { excerpt } from '../../../base/errors/index.ts';
import type { Collector } from '../collector.ts';
import { readingFlags } from '../reading.ts';
import {
  ATTRIBUTE,
  FIRST_OF_TWO,
  isFraction,
  isHeader,
  isInteger,
  isNumber,
  namedEnds,
} from './names.ts';
import type { Sample, SampleRow } from './sample.ts';
import { hasRowNames, type Table } from './table.ts';

/** The columns of an edge list. */
export interface Columns {
  /** The names in the header or in the last comment before the table; null if there are none. */
  readonly names: readonly string[] | null;
  readonly hasHeader: boolean;
  /** Number of cells in a row. */
  readonly width: number;
  /** The columns with nodes, from 0. The first is joined with each of the others. */
  readonly ends: readonly number[];
  /** The first rows below the header. */
  readonly edges: readonly SampleRow[];
}

/**
 * Finds the columns with nodes: those that the user gives, those that their names tell, or else by their values.
 *
 * @throws GossipError `input` with the flags for each meaning, if the table may mean several graphs
 */
export function findColumns(sample: Sample, table: Table, into: Collector): Columns {
  const { columns, header } = into.reading;
  const [first, ...others] = table.rows;
  const isNamed = columns?.some(
    (column) => first.cells.includes(`${column}`) && !isInteger(`${column}`),
  );
  const top =
    header !== false && hasRowNames(table.rows) ? { ...first, cells: ['', ...first.cells] } : first;
  const width = top.cells.length;
  const commented = header === undefined && !isNamed ? namesAbove(sample, table, columns) : null;
  const even = others.filter(({ cells }) => cells.length === width || columns !== undefined);
  const hasHeader = header ?? (commented === null && (isNamed || isHeader([top, ...even])));
  const names = hasHeader ? top.cells : commented;
  const edges = hasHeader ? even : [top, ...even];
  const found = { names, hasHeader, edges, width };
  if (columns !== undefined) {
    return { ...found, ends: columns.map((one) => columnOf(sample, found, one, 'columns')) };
  }

  const values = top.cells.map((_, column) => new Set(edges.map(({ cells }) => cells[column])));
  const flags = (...ends: number[]) =>
    readingFlags({ columns: ends.map((end) => end + 1), header: hasHeader || undefined });
  const ask = (words: string) => sample.error(first.line, words);
  const isOnce = (cell: string) => edges.filter(({ cells }) => cells.includes(cell)).length === 1;
  const late = edges
    .slice(1, 10)
    .find((row) => namedEnds([row])?.every((end) => isOnce(row.cells[end])));
  if (late !== undefined && names === null && header === undefined && table.hasQuotes) {
    throw sample.error(
      late.line,
      `this seems to be the header. If so, use --skip-lines ${late.line - 1}. If it is an edge, use --no-header`,
    );
  }
  const ends =
    names === null
      ? endsByValues(edges, values, flags, ask, into, table.separator === ' ')
      : endsByNames(names, edges, values, flags, ask);
  return { ...found, ends };
}

/**
 * Returns the index of a column that a flag gives by its name or number.
 *
 * @throws GossipError `input` if there is no such column
 */
export function columnOf(
  sample: Sample,
  { names, edges }: Omit<Columns, 'ends'>,
  column: string | number,
  flag: string,
): number {
  const width = Math.max(names?.length ?? 0, ...edges.map(({ cells }) => cells.length));
  const index = isInteger(`${column}`) ? Number(column) - 1 : (names?.indexOf(`${column}`) ?? -1);
  if (index >= 0 && index < width) return index;
  throw sample.error(
    sample.firstLine,
    `--${flag}: there is no column ${excerpt(`${column}`)}; use numbers from 1 to ${width}${names === null ? '' : `, or the names ${listed(names)}`}`,
  );
}

/** Finds the names of columns in the last comment before the table, such as "# FromNodeId ToNodeId". */
function namesAbove(
  { comments, split }: Sample,
  { separator, rows }: Table,
  columns: readonly (string | number)[] = [],
): readonly string[] | null {
  const cells = [...split(comments.at(-1)?.text.replace(/^[#%]+ */, '') ?? '', separator)];
  // A separator after the # belongs to it, unless the first column has no name.
  if (cells.length > rows[0].cells.length && cells[0] === '') cells.shift();
  if (cells.length !== rows[0].cells.length) return null;
  const isNamed = columns.some((one) => !isInteger(`${one}`) && cells.includes(`${one}`));
  return isNamed || namedEnds([{ cells }, ...rows]) !== null ? cells : null;
}

type Values = readonly ReadonlySet<string>[];
type Flags = (...ends: number[]) => string;

function endsByNames(
  names: readonly string[],
  edges: readonly SampleRow[],
  values: Values,
  flags: Flags,
  ask: (words: string) => Error,
): readonly number[] {
  const all = [...names.keys()];
  const named = namedEnds([{ cells: names }, ...edges]);
  if (named !== null) {
    // In "ego, alter1, alter2", the pair are not the ends. In "id, node1, node2" they are.
    const [before, mark, after] = names[named[0]].split(
      new RegExp(`(${FIRST_OF_TWO.source})`, 'i'),
    );
    const chosen = all.filter(
      (column) => mark === '1' && names[column].replace(/\d+(?=\D*$)/, '') === before + after,
    );
    const isChoice = chosen.length > 2 || /friend|alter|nomin|choice|contact/i.test(before);
    const nodes = values[named[0]].union(values[named[1]]);
    const person = all.find(
      (column) =>
        column < chosen[0] &&
        (ATTRIBUTE.test(names[column]) ? isChoice && /^id$/i.test(names[column]) : true) &&
        (share(nodes, values[column]) >= 0.5 || (isChoice && column === 0)),
    );
    if (person === undefined) return named;
    throw ask(
      `the columns are called ${listed(names)}. If each line is a person and those named, use ${flags(person, ...chosen)}. If it is one edge, use ${flags(...named)}`,
    );
  }
  if (names.length === 2 && names[0] !== '') return all;
  const possible = all.filter(
    (column) => !ATTRIBUTE.test(names[column]) && !values[column].values().some(isFraction),
  );
  // SocioPatterns calls its columns t, i and j.
  if (possible.length === 3 && names[0] === 't' && possible[0] === 0) possible.shift();
  if (possible.length === 2) return possible;
  const [a, b] = likeliestPair(possible.length > 2 ? possible : all, values);
  throw ask(
    `the columns are called ${listed(names)}, which does not tell the ends of edges. If they are ${listed([names[a], names[b]], ' and ')}, use ${flags(a, b)}`,
  );
}

function endsByValues(
  edges: readonly SampleRow[],
  values: Values,
  flags: Flags,
  ask: (words: string) => Error,
  { warn }: Collector,
  byBlanks: boolean,
): readonly number[] {
  const [a, b, c] = values;
  if (c === undefined) return [0, 1];
  if (byBlanks && b.values().every((cell) => ARROW.test(cell))) return [0, 2];
  // Python writes weights with a decimal point.
  if (c.values().every((cell) => /^(-?\d+[.,]\d+(e-?\d+)?|\{.*\}|)$/.test(cell))) return [0, 1];
  const column = (index: number) => edges.map(({ cells }) => cells[index]);
  const [firsts, seconds] = [column(0), column(1)];
  const isText = !c.values().every((cell) => cell === '' || isNumber(cell));
  const isApart = (one: ReadonlySet<string>, ...rest: Values) =>
    rest.every((other) => share(one, other) <= 0.2);
  // Weights would sometimes equal a node of their line by chance, but nodes hardly ever do.
  const differs = (other: number, one = 2) =>
    edges.filter(({ cells }) => cells[other] === cells[one]).length <= edges.length / 200;
  const isLike = (other: number) =>
    isText
      ? a.isDisjointFrom(b) && !c.isDisjointFrom(values[other])
      : share(c.union(values[other]), c.intersection(values[other])) >= 0.2 && differs(other);
  const either = (why: string, ...ends: number[]) =>
    `${why}. If so, use ${flags(...ends)}. If the first two columns are the ends of edges, use ${flags(0, 1)}`;

  // A weighted path, 0–1–2, looks like numbered lines except for its second column.
  const start = isText && firsts[0] === '1' ? 1 : 0;
  const steps = seconds.filter((cell, index) => cell === String(start + index + 1)).length;
  const isIndex =
    (isText || !byBlanks) && firsts.every((cell, index) => cell === String(start + index));
  if (isIndex && edges.length > 1 && steps <= edges.length / 2)
    throw ask(either('the first column seems to number the lines', 1, 2));
  if (a.size > 1 && isLike(1) && isApart(a, b, c)) {
    if (areTimes(firsts)) return [1, 2];
    if (isText || edges.length > 4)
      throw ask(either('columns 2 and 3 seem to be the ends of edges', 1, 2));
  }
  if (isLike(0) && isApart(b, a, c) && (isText || !b.values().some(isNumber)))
    throw ask(either('columns 1 and 3 seem to be the ends of edges', 0, 2));
  const [x, y] = likeliestPair([...values.keys()], values);
  if (
    y > 2 &&
    a.isDisjointFrom(b) &&
    values[x].size > 10 &&
    share(values[x], values[y]) >= 0.5 &&
    differs(x, y)
  )
    throw ask(either(`columns ${x + 1} and ${y + 1} seem to be the ends of edges`, x, y));
  const nodes = a.union(b);
  if (
    share(c, nodes) >= 0.5 &&
    c.size > 1 &&
    (isText ||
      (2 * c.size >= nodes.size && !c.values().some(isFraction) && differs(0) && differs(1)))
  ) {
    const all = [...values.keys()].filter(
      (index) => index < 3 || share(values[index], nodes) >= 0.5,
    );
    const words = `column 3 has nodes too. If each line is a node and those it names, use ${flags(...all)}. If the first column is a time, use ${flags(1, 2)}`;
    if (isText)
      throw ask(`${words}. If the first two columns are the ends of edges, use ${flags(0, 1)}`);
    warn(
      `columns 1 and 2 were read as the ends of edges, but ${words.replace('has', 'may have')}.`,
    );
  } else if (isText || isIndex) {
    warn(
      `it has no header, so columns 1 and 2 were read as the ends of edges. If others are, name them with --columns.`,
    );
  }
  return [0, 1];
}

/** Matches what stands between the ends in "a -> b" and "a -- b". */
const ARROW = /^(<?[-=]+>?|→|↔|–|—|:)$/;

/** Checks for ascending Unix times, or for multiples of one step, such as the 20 seconds of SocioPatterns. */
function areTimes(cells: readonly string[]): boolean {
  const times = cells.map(Number);
  if (!cells.every(isInteger) || times.some((time, index) => time < times[index - 1])) return false;
  const divisor = (a: number, b: number): number => (b > 0 ? divisor(b, a % b) : a);
  const step = times.reduce((found, time) => divisor(time - times[0], found), 0);
  return (times[0] >= 1e9 && times[0] < 2e9) || (step >= 10 && new Set(times).size > 2);
}

/** Returns the share of some values that are among others. */
function share(some: ReadonlySet<string>, others: ReadonlySet<string>): number {
  return some.intersection(others).size / some.size;
}

/** Returns the two of the first 20 columns that have most values in common. */
function likeliestPair(columns: readonly number[], values: Values): number[] {
  const first = columns.slice(0, 20);
  const common = ([a, b]: number[]) => values[a].intersection(values[b]).size;
  return first
    .flatMap((a, index) => first.slice(index + 1).map((b) => [a, b]))
    .reduce((best, pair) => (common(pair) > common(best) ? pair : best));
}

function listed(names: readonly string[], between = ', '): string {
  const shown = names.slice(0, 12).map((name) => JSON.stringify(excerpt(name)));
  return shown.join(between) + (names.length > 12 ? ' …' : '');
}
