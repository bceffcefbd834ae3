import { msg, setting } from '../../../base/errors/index.ts';
import { excerpt } from '../../../base/text/index.ts';
import type { Collector } from '../collector.ts';
import { isFraction, isInteger, isNumber, quotedList } from '../tables/cells.ts';
import type { SampleRow } from '../tables/sample.ts';
import { hasRowNames, type Table } from '../tables/table.ts';
import { ATTRIBUTE, findNamedEndpoints, findNamedPairs, isHeader } from './names.ts';

/** A table and the meaning of its columns. */
export interface Layout extends Table {
  /** The column names, from the header or from the last comment before the table; null if there are none. */
  readonly names: readonly string[] | null;
  readonly hasHeader: boolean;
  /** Number of cells in a row. */
  readonly width: number;
  /** The sampled rows below the header. */
  readonly edges: readonly SampleRow[];
  /**
   * The 0-based indices of the columns that contain nodes. The node in the first of these columns is connected to the
   * node in each of the others.
   */
  readonly ends: readonly number[];
}

type Named = Omit<Layout, 'ends'> & Pick<Collector, 'doubt'>;

const IF_FIRST_TWO = msg`If the nodes are in the first two columns, use ${setting({ columns: [1, 2] })}`;

/** Matches the arrow between the endpoints in "a -> b" and "a -- b". */
const ARROW = /^(<?[-=]+>?|→|↔|–|—|:)$/;

/**
 * Finds the columns that contain nodes. Columns that the user specifies take precedence. Otherwise the columns are
 * recognized by their names, and failing that, the first two columns are used.
 *
 * @throws GossipError `input` if the cell values suggest that other columns contain the nodes. The message gives the
 * options for each possible interpretation.
 */
export function findLayout(table: Table, { doubt }: Collector): Layout {
  const { rows, reading, comments, separator } = table;
  const { columns, header } = reading;
  const hasNames = header !== false && hasRowNames(rows);
  const top = hasNames ? { ...rows[0], cells: ['', ...rows[0].cells] } : rows[0];
  const width = top.cells.length;
  const others = rows.slice(1).filter(({ cells }) => cells.length === width || columns);
  const hasRequestedName = (cells: readonly string[]) =>
    columns?.some((column) => !isInteger(`${column}`) && cells.includes(`${column}`));
  // SNAP names the columns in a comment: "# FromNodeId ToNodeId".
  const comment = table.split(comments.at(-1)?.text.replace(/^[#%]+ */, '') ?? '', separator);
  const above = comment.slice(comment.length > width && comment[0] === '' ? 1 : 0);
  const isAbove =
    above.length === width &&
    (hasRequestedName(above) || findNamedEndpoints([{ cells: above }, ...rows]));
  const hasHeader =
    header ?? (hasRequestedName(top.cells) || (!isAbove && isHeader([top, ...others])));
  const names = hasHeader ? top.cells : isAbove ? above : null;
  const edges = hasHeader ? others : [top, ...others];
  const named = { ...table, names, hasHeader, width, edges, doubt };
  const ends = columns?.map((column) => resolveColumn(named, column, 'columns'));
  return {
    ...named,
    ends: ends ?? (names === null ? inferEndsFromValues(named) : inferEndsFromNames(named, names)),
  };
}

/**
 * Returns the index of the column that an option specifies by name or 1-based number. Throws GossipError `input` if there
 * is no such column.
 */
export function resolveColumn(
  { names, rows, error }: Pick<Layout, 'names' | 'rows' | 'error'>,
  column: string | number,
  option: string,
): number {
  const width = Math.max(...rows.map(({ cells }) => cells.length));
  const index = isInteger(`${column}`) ? Number(column) - 1 : (names?.indexOf(`${column}`) ?? -1);
  if (index >= 0 && index < width) return index;
  throw error(
    msg`${setting(option)}: there is no column ${excerpt(`${column}`)}; use numbers from 1 to ${width}${names === null ? '' : `, or the names ${quotedList(names)}`}`,
  );
}

function inferEndsFromNames(table: Named, names: readonly string[]): readonly number[] {
  const { edges, error, doubt } = table;
  const all = [...names.keys()];
  const use = (ends: number[]) =>
    msg`use ${setting({ columns: ends.map((end) => end + 1), header: table.hasHeader || undefined })}`;
  const ifNodes = (ends: number[]) =>
    msg`If the nodes are ${quotedList(ends.map((end) => names[end]))}, ${use(ends)}`;
  const isPossible = (column: number) =>
    !ATTRIBUTE.test(names[column]) && !edges.some(({ cells }) => isFraction(cells[column]));
  const possible = names.length === 2 && names[0] !== '' ? all : all.filter(isPossible);
  const ends = findNamedEndpoints([{ cells: names }, ...edges]) ?? possible;
  const overlapping = findOverlappingColumns(
    edges,
    all.filter((column) => isPossible(column) || /^id$/i.test(names[column])),
  );
  const called = `the columns are called ${quotedList(names)}`;
  if (ends.length !== 2) {
    const [pair = possible.length > 2 ? possible.slice(0, 2) : [0, 1]] = findNamedPairs([
      { cells: names },
      ...edges,
    ]);
    const likely = overlapping.length > 0 ? overlapping : pair;
    throw error(
      msg`${called}, and these names do not show which columns hold the endpoints of the edges. ${ifNodes(likely)}, or specify other columns`,
    );
  }
  // In a header such as "ego, alter1, alter2", the numbered columns list the contacts of the node in the first column.
  // In "id, node1, node2", the numbered columns are the two endpoints of an edge.
  const stem = /^(.+)1$/.exec(names[ends[0]])?.[1] ?? '\n';
  const chosen = all.filter((column) => names[column].replace(/\d+$/, '') === stem);
  const hasEarlierNodeColumn = overlapping.includes(ends[0]) && overlapping[0] < ends[0];
  const person = hasEarlierNodeColumn ? overlapping[0] : names.findIndex((name) => name !== '');
  const isChoice = chosen.length > 2 || /friend|alter|nomin|choice/i.test(stem);
  if (person < chosen[0] && (isChoice || (hasEarlierNodeColumn && isPossible(person))))
    throw error(
      msg`${called}. If each line has a person followed by the contacts of that person, ${use([person, ...chosen])}. If each line is one edge, ${use(ends)}`,
    );
  const isStated = ends.every((end) => /^(source|target)$/i.test(names[end]));
  if (!isStated && overlapping.length > 0 && findOverlappingColumns(edges, ends).length === 0)
    doubt(
      msg`${called}, but the names and the values suggest different columns for the nodes. ${ifNodes(overlapping)}. ${ifNodes(ends)}`,
    );
  return ends;
}

function inferEndsFromValues(table: Named): readonly number[] {
  const { edges, width, separator, error, doubt } = table;
  if (width === 2) return [0, 1];
  const [a, b, c] = [0, 1, 2].map((column) => edges.map(({ cells }) => cells[column]));
  if (separator === ' ' && b.every((cell) => ARROW.test(cell))) return [0, 2];
  // If the third column has only decimals, or only edge data dictionaries as networkx writes them, it holds weights and
  // not nodes.
  if (c.every((cell) => /^(-?\d+[.,]\d+(e-?\d+)?|\{.*\}|)$/.test(cell))) {
    // Some programs write all numbers as 1.0.
    doubtLaterPair(table);
    return [0, 1];
  }
  const isText = !c.every((cell) => cell === '' || isNumber(cell));
  // The first column may hold row numbers. However, the edge list of a weighted path 0–1–2 also has 0, 1, 2 … in its
  // first column. The path is recognized by its second column, which counts 1, 2, 3 …
  const start = isText && a[0] === '1' ? 1 : 0;
  const isIndex = (isText || separator !== ' ') && a.every((cell, at) => cell === `${start + at}`);
  const steps = b.filter((cell, at) => cell === `${start + at + 1}`).length;
  const isNumbered = isIndex && (edges.length > 1 || !isNumber(b[0])) && steps <= edges.length / 2;
  const overlapping = isNumbered ? [1, 2] : findOverlappingColumns(edges, [...Array(width).keys()]);
  const hasTimestamps = areTimes(a);
  // If the first column holds timestamps, treat the next two columns as nodes even if they have only one value in
  // common.
  const isLinked = b.some((cell) => c.includes(cell)) && b.every((cell, at) => cell !== c[at]);
  if (hasTimestamps && (overlapping.length > 0 ? overlapping.join() === '1,2' : isLinked))
    return [1, 2];
  if (overlapping.some((column) => column > 1)) {
    const columns = overlapping.map((column) => column + 1);
    const ifTimes = msg`. If column 1 is a timestamp, use ${setting({ columns: [2, 3] })}`;
    // Weights can be mistaken for nodes if there are few lines, or if the first two columns also look like nodes.
    const mayBeWeights =
      !isText && !isNumbered && isNumber(b[0]) && (edges.length < 5 || overlapping[0] === 0);
    if (!mayBeWeights)
      throw error(
        msg`the nodes may be in columns ${columns.join(', ')}. If so, use ${setting({ columns })}${overlapping[1] === 1 ? ifTimes : ''}. ${IF_FIRST_TWO}`,
      );
  }
  doubtLaterPair(table);
  if (hasTimestamps && Number(a[0]) >= 1e9)
    doubt(
      msg`column 1 may be a timestamp. If so, use ${setting({ columns: [2, 3] })}. ${IF_FIRST_TWO}`,
    );
  return [0, 1];
}

/**
 * Returns the columns that appear to contain nodes, or an empty list. Two node columns have many values in common, but
 * almost never the same value in the same row. Columns of weights or categories, in contrast, sometimes have equal
 * values in a row by chance. Only the first 20 columns are checked.
 */
function findOverlappingColumns(edges: readonly SampleRow[], columns: readonly number[]): number[] {
  const candidates = columns.slice(0, 20).map((column) => {
    const cells = edges.map((row) => row.cells[column]);
    const values = new Set(cells.some(isFraction) ? [] : cells.filter((cell) => cell !== ''));
    return { column, cells, values };
  });
  const common = ([x, y]: typeof candidates): number => {
    const size = x.values.intersection(y.values).size;
    const equal = x.cells.filter((cell, row) => cell !== '' && cell === y.cells[row]).length;
    return 3 * size >= x.values.union(y.values).size && equal <= edges.length / 200 ? size : 0;
  };
  const pairs = candidates
    .flatMap((x, at) => candidates.slice(at + 1).map((y) => [x, y]))
    .filter(common);
  const [best = []] = pairs.sort((pair, other) => common(other) - common(pair));
  const found = new Set(
    pairs.filter((pair) => pair.some((candidate) => best.includes(candidate))).flat(),
  );
  return candidates.filter((candidate) => found.has(candidate)).map(({ column }) => column);
}

/**
 * Refuses a table if two adjacent columns look more like nodes than the first two, as in a list of contacts
 * that begins with a step number. Its first rows have too few values in common for `findOverlappingColumns`. Numbers of
 * steps and of people overlap, so it is loops and repeats that give a step away.
 */
function doubtLaterPair({ edges, width, doubt }: Named): void {
  const describePair = (column: number) => {
    const pairs = edges.map(({ cells }) => cells.slice(column, column + 2));
    const [x, y] = [0, 1].map((side) => new Set(pairs.map((pair) => pair[side])));
    const loops = pairs.filter(([a, b]) => a === b).length;
    return {
      loops,
      repeats: pairs.length - new Set(pairs.map(String)).size,
      common: x.intersection(y).size / x.union(y).size,
      isBalanced: x.size < 2 * y.size && y.size < 2 * x.size && ![...x, ...y].some(isFraction),
    };
  };
  const first = describePair(0);
  if (first.isBalanced || first.loops + first.repeats <= edges.length / 20) return;
  const later = [2, 3, 4].slice(0, width - 2).find((number) => {
    const { isBalanced, loops, common } = describePair(number - 1);
    return isBalanced && loops === 0 && common > 0.05;
  });
  if (later !== undefined)
    doubt(
      msg`the nodes may be in columns ${later} and ${later + 1}. If so, use ${setting({ columns: [later, later + 1] })}. ${IF_FIRST_TWO}`,
    );
}

/**
 * Checks whether cells look like ascending timestamps: Unix times, or multiples of a fixed step, such as the 20 seconds
 * in SocioPatterns data sets.
 */
function areTimes(cells: readonly string[]): boolean {
  const times = cells.map(Number);
  if (!cells.every(isInteger) || times.some((time, at) => time < times[at - 1])) return false;
  const divisor = (a: number, b: number): number => (b > 0 ? divisor(b, a % b) : a);
  const step = times.reduce((found, time) => divisor(time - times[0], found), 0);
  return (times[0] >= 1e9 && times[0] < 2e9) || (step >= 10 && new Set(times).size > 2);
}
