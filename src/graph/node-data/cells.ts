/** Matches the rows of a table, such as a table of communities or start values, to the nodes of a graph. */

import { inputError, type Message } from '../../base/errors/index.ts';
import { excerpt, formatCount, quoted } from '../../base/text/index.ts';
import { isNumeric } from '../formats/numeric-attributes.ts';
import type { Columns } from '../formats/tables/cells.ts';
import { labelOf } from '../graph.ts';
import { createNodeNames, type NodeNames } from '../node-names.ts';
import type { GraphSource } from '../source.ts';

/** A kind of per-node data that a table can provide, such as communities or start values. */
export interface Quantity {
  /** The singular name for messages, which is also the default column name. */
  readonly noun: string;
  readonly plural: string;
  /** Checks whether a column with this name may hold the quantity. */
  mayBe(name: string): boolean;
  /**
   * Chooses the column that holds the quantity. Returns undefined if no column can be chosen by its name. May throw
   * GossipError `input` if several names match.
   */
  choose(names: readonly string[], file: string): string | undefined;
}

/** One cell of a table for each node, in node order. */
export interface NodeCells {
  readonly texts: readonly string[];
  /** The line number of each cell. */
  readonly lines: readonly number[];
  /** Notices about assumptions that users should check. */
  readonly notices: readonly Message[];
}

/**
 * Finds the table cell for each node of a graph.
 *
 * @throws GossipError `input` with the line if a row's node is not in the graph or occurs twice, and without a line if
 * a node has no row
 */
export function cellsFor(whole: Columns, source: GraphSource, quantity: Quantity): NodeCells {
  const { name, graph } = source;
  const { noun, plural } = quantity;
  const { nodeCount } = graph;
  const names = createNodeNames(source);
  const find = (cell: string) => findCell(names, cell);
  const table = withoutMargins(whole);
  const { file, columns, lines } = table;
  const chosen = columnsFor(table, source, quantity, find);
  const { first } = chosen;

  if (chosen.node === null) {
    const texts = columns[chosen.cell].slice(first);
    if (texts.length !== nodeCount) {
      throw inputError(
        `the file has ${formatCount(texts.length, noun, plural)}, but the graph ${name} has ${formatCount(nodeCount, 'node')}: write one ${noun} per line in node order, or write a node and its ${noun} on each line`,
        { place: file },
      );
    }
    const [start, end] = [0, nodeCount - 1].map((node) => quoted(labelOf(graph, node)));
    const notice = `${file}: the ${plural} are read in the order of the nodes of ${name}: the first line is for ${start}, the last for ${end}`;
    return { texts, lines: lines.slice(first), notices: [notice] };
  }

  const texts: string[] = new Array(nodeCount).fill('');
  const found: number[] = new Array(nodeCount).fill(0);
  for (let row = first; row < lines.length; row++) {
    if (chosen.graph !== null && columns[chosen.graph][row] !== name) continue;
    const text = columns[chosen.node][row];
    const nodes = find(text);
    const lineError = (problem: string) =>
      inputError(problem, { place: { file, line: lines[row] } });
    if (nodes.length === 0 && text === '')
      throw lineError('the node cell is empty: name a node, or remove the line');
    if (nodes.length === 0)
      throw lineError(`graph ${name} has no node ${quoted(text)}: ${names.hintFor(text)}`);
    if (nodes.length > 1) throw lineError(`${quoted(text)} ${names.findProblem(text)}`);
    const [node] = nodes;
    if (texts[node] !== '')
      throw lineError(`node ${quoted(text)} is already on line ${found[node]}`);
    found[node] = lines[row];
    texts[node] = columns[chosen.cell][row];
    if (texts[node] === '') throw lineError(`node ${quoted(text)} has no ${noun}`);
  }
  const without = texts.indexOf('');
  if (without < 0) return { texts, lines: found, notices: [] };
  throw inputError(
    `node ${names.describe(without)} of graph ${name} is missing from this file: every node needs a ${noun}`,
    { place: file },
  );
}

/**
 * Returns the nodes that a cell names. If there are none, tries again without a leading apostrophe. CSV files meant for
 * spreadsheets add this apostrophe to text that would otherwise be read as a formula.
 */
export function findCell(names: NodeNames, cell: string): readonly number[] {
  const nodes = names.find(cell);
  return nodes.length === 0 && /^'[=+\-@\t\r]/.test(cell) ? names.find(cell.slice(1)) : nodes;
}

/** Matches the names of columns that identify nodes. */
export const NODE = /^((node|vertex)([ _-]?(id|name|label|number))?|id|name|label)$/i;

/** Checks whether a row is a header that names both a node column and a column for the quantity. */
export function isQuantityHeader({ mayBe }: Quantity, cells: readonly string[]): boolean {
  return cells.some((cell) => NODE.test(cell)) && cells.some(mayBe);
}

/** Removes the empty columns that spreadsheets leave around a table. */
function withoutMargins(table: Columns): Columns {
  const filled = table.columns.filter((column) => column.some((cell) => cell !== ''));
  // Keep the empty columns if only one column would remain. Otherwise, a list of nodes with empty value cells would be
  // misread as a list of values.
  return filled.length > 1 ? { ...table, columns: filled } : table;
}

/** The indices of the table columns to read. */
interface NodeColumns {
  /** The column that identifies the node; null if the rows are in node order. */
  readonly node: number | null;
  readonly cell: number;
  /**
   * The column with the graph's name. The command `gossip measure --nodes` writes such a column when it measures
   * several graphs. Null if there is no such column, in which case all rows are used.
   */
  readonly graph: number | null;
  /** The index of the first data row: 1 if there is a header. */
  readonly first: 0 | 1;
}

/**
 * Finds the node column and the column that holds the quantity.
 *
 * @throws GossipError `input` if the columns are ambiguous
 */
function columnsFor(
  { file, columns, lines }: Columns,
  { graph }: GraphSource,
  { noun, mayBe, choose }: Quantity,
  find: (cell: string) => readonly number[],
): NodeColumns {
  const names = columns.map(([name]) => name);
  const hasSpareRow = lines.length === graph.nodeCount + 1;
  if (columns.length === 1) {
    const isName = mayBe(names[0]) || isAboveNumbers(columns[0]);
    return { node: null, cell: 0, graph: null, first: hasSpareRow && isName ? 1 : 0 };
  }
  const isLabel = (cell: string) => find(cell).some((node) => labelOf(graph, node) === cell);
  const isKnown = (name: string) => name === '' || NODE.test(name) || mayBe(name);
  const hasNames =
    (names.some(isKnown) && !names.some(isLabel)) ||
    // R and pandas leave the first column unnamed, and pandas names the second column 0.
    (names[0] === '' && !isLabel('')) ||
    (find(names[0]).length === 0 &&
      (columns.slice(1).some(isAboveNumbers) || (hasSpareRow && !names.some(isNumeric))));
  const place = { file, line: lines[0] };
  if (!hasNames) {
    if (columns.length === 2) return { node: 0, cell: 1, graph: null, first: 0 };
    throw inputError(`the first line must have column names, such as "node" and "${noun}"`, {
      place,
    });
  }
  const indices = [...names.keys()];
  const called = indices.filter((column) => NODE.test(names[column]));
  const chosen = choose(names, file);
  const cell =
    chosen !== undefined ? names.indexOf(chosen) : columns.length === 2 ? 1 - (called[0] ?? 0) : -1;
  if (cell < 0) {
    throw inputError(
      `no column has the name "${noun}": give that name to one of the columns ${excerpt(names.join(', '))}`,
      { place },
    );
  }
  // Several columns may identify the node. Gephi, for example, writes both an id column and a label column.
  const others = called.length > 0 ? called : indices.filter((column) => column !== cell);
  const allAre = (test: (cell: string) => boolean) => (column: number) =>
    others.length === 1 || columns[column].every((text, row) => row === 0 || test(text));
  const isName = (text: string) => find(text).length === 1;
  const graphColumn = names.indexOf('graph');
  // R and pandas write row numbers in an unnamed column, so prefer named columns that contain each node exactly once.
  const [node, ...alternatives] = others.filter(
    (column) =>
      names[column] !== '' &&
      allAre(isLabel)(column) &&
      new Set(columns[column]).size === lines.length,
  );
  const alternative = alternatives.find((column) =>
    columns[column].some((text, row) => row > 0 && text !== columns[node][row]),
  );
  if (alternative !== undefined && called.length === 0) {
    throw inputError(
      `${quoted(names[node])} or ${quoted(names[alternative])} could be the node column: rename the correct one to "node"`,
      { place },
    );
  }
  return {
    node: node ?? others.find(allAre(isLabel)) ?? others.find(allAre(isName)) ?? others[0],
    cell,
    graph: graphColumn < 0 || graphColumn === cell ? null : graphColumn,
    first: 1,
  };
}

/** Checks whether a column has a word in its first row, and a number in its second. */
function isAboveNumbers([first, second = '']: readonly string[]): boolean {
  return !isNumeric(first.replace(',', '.')) && isNumeric(second.replace(',', '.'));
}
