/**
 * Node tables, which assign attributes to nodes. A Simulation's spec stores its node table as CSV text. The table thus
 * affects the simulation's id and results, but not the graph's hash, which seeds the random draws. Simulations on the
 * same graph with different tables therefore use the same random draws.
 */
import { fieldError, inputError } from '../../base/errors/index.ts';
import { excerpt, formatCount, quoted } from '../../base/text/index.ts';
import { checkLabel } from '../formats/label.ts';
import { findNumericAttributes, isNumeric } from '../formats/numeric-attributes.ts';
import type { Columns } from '../formats/tables/cells.ts';
import {
  createScanner,
  filledCount,
  getCellTexts,
  isQuoted,
  SURE_COMMENT,
} from '../formats/tables/rows.ts';
import { labelOf } from '../graph.ts';
import { createNodeNames } from '../node-names.ts';
import type { GraphSource } from '../source.ts';
import { findCell, NODE } from './cells.ts';

/** Maximum number of nodes that a table describes. */
const MAX_TABLE_NODES = 1_000_000;
const MAX_COLUMNS = 100;
/**
 * Maximum length of a node table's CSV text. It is chosen so that a manifest has room for both this table and the
 * largest allowed table of latencies between regions.
 */
export const MAX_NODE_TABLE_LENGTH = 2 ** 24;
/** The error message for a table that exceeds `MAX_NODE_TABLE_LENGTH`. */
export const TOO_LONG = `a node table can have at most ${MAX_NODE_TABLE_LENGTH} characters: remove the columns that are not used, or merge similar nodes into one row with a "count" column`;

/** A table whose rows are nodes, or groups of nodes. */
export interface NodeTable {
  /** The table's name in messages: its file, or the spec field. */
  readonly file: string;
  /** The cells of each column, by column name, with one entry per row. */
  readonly columns: ReadonlyMap<string, readonly string[]>;
  /** The line number of each row. */
  readonly lines: readonly number[];
  /** The name of the column that identifies the nodes, such as "node" or "id". Absent if no column has such a name. */
  readonly nodeColumn?: string;
  /** The column that gives the number of nodes in each row's group, if there is one. */
  readonly countColumn?: string;
  /** The number of nodes in all rows. */
  readonly nodeCount: number;
}

const COUNT = /^count$/i;
/** Patterns for the name of the node column, in order of preference. */
const NODE_COLUMNS = [/^node$/i, /^(node|vertex)?[ _-]?id$/i, NODE, /^host(name)?$/i];

/** Checks whether a column name is specific to node tables. */
export function isNodeTableColumn(name: string): boolean {
  return [...NODE_COLUMNS, COUNT, /^(region|upload|class)$/i].some((pattern) => pattern.test(name));
}

/**
 * Interprets the columns of a table. Unnamed columns, such as the row numbers that pandas writes, are ignored.
 *
 * @throws GossipError `input` with the line
 */
export function createNodeTable({
  file,
  columns: all,
  lines: [top, ...lines],
}: Columns): NodeTable {
  const tableError = (problem: string, line = top) =>
    inputError(problem, { place: { file, line } });
  const columns = new Map<string, readonly string[]>();
  for (const cells of all.filter(([name]) => name !== '')) {
    const [name] = cells;
    if (isNumeric(name) || name.length > 100)
      throw tableError(
        `${quoted(name)} is not a valid column name: begin the table with a header, such as node,region,upload`,
      );
    if (columns.has(name)) throw tableError(`two columns are called ${quoted(name)}: rename one`);
    columns.set(name, cells.slice(1));
  }
  if (columns.size > MAX_COLUMNS)
    throw tableError(`the table has more than ${MAX_COLUMNS} columns: remove some`);
  if (lines.length === 0 || columns.size === 0)
    throw tableError(
      'the table has no rows below its header: write a row for each node, or a row for each group of nodes with its size in a "count" column',
    );
  const names = [...columns.keys()];
  const [nodeColumn] = NODE_COLUMNS.flatMap((pattern) =>
    names.filter((name) => pattern.test(name)),
  );
  const countColumn = names.find((name) => COUNT.test(name));
  const counts = columns.get(countColumn ?? '');
  const wrong = counts?.findIndex((count) => !/^\d+(\.0)?$/.test(count)) ?? -1;
  if (wrong >= 0)
    throw tableError(
      `the count is ${quoted(counts![wrong])}: write a whole number of nodes, without thousands separators`,
      lines[wrong],
    );
  const nodeCount = counts?.reduce((sum, count) => sum + Number(count), 0) ?? lines.length;
  if (nodeCount > MAX_TABLE_NODES)
    throw tableError(
      `the table has ${nodeCount} nodes, but the limit is ${MAX_TABLE_NODES}: use fewer nodes`,
    );
  return { file, columns, lines, nodeColumn, countColumn, nodeCount };
}

/**
 * Parses the value of the `nodeTable` setting, which is comma-separated CSV with a header. Throws GossipError `input`
 * with the line.
 */
export function parseNodeTable(text: string): NodeTable {
  const file = 'nodeTable';
  if (!/[\r\n]/.test(text.trim())) {
    throw fieldError(
      'nodeTable',
      `${quoted(text)} is not a table: only the command line and studies accept a file name; elsewhere, write the table itself as CSV with a header`,
    );
  }
  const columns: string[][] = [];
  const lines: number[] = [];
  const push = createScanner(file, { separator: ',', hasQuotes: true, firstLine: 1 }, (row) => {
    const cells = getCellTexts(row);
    if (
      row.count === 0 ||
      (!isQuoted(row, 0) && (filledCount(row) === 0 || SURE_COMMENT.test(cells[0])))
    )
      return;
    if (lines.push(row.line) === 1) for (const _ of cells) columns.push([]);
    if (cells.length !== columns.length) {
      throw inputError(
        `this line has ${formatCount(cells.length, 'cell')}, but the header has ${columns.length}: separate cells with commas, and put any value that contains a comma in quotes`,
        { place: { file, line: row.line } },
      );
    }
    for (const [column, cell] of cells.entries()) columns[column].push(cell);
  });
  push(text);
  push(null);
  return createNodeTable({ file, columns, lines, separator: ',' });
}

/** Formats a table as the value of the `nodeTable` setting. Tables with equal cells produce the same text. */
export function formatNodeTable(columns: NodeTable['columns']): string {
  const all = Array.from(columns, ([name, cells]) => [name, ...cells]);
  const format = (cell: string, column: number) =>
    /^[#%{\s]|[",\r\n]|\s$/.test(cell) || (cell === '' && column === 0)
      ? `"${cell.replaceAll('"', '""')}"`
      : cell;
  return all[0]
    .map((_, row) => `${all.map((cells, column) => format(cells[row], column)).join()}\n`)
    .join('');
}

/**
 * Returns the row index of each node, repeating a row as often as its count says. This is used when no graph is given,
 * so that the table itself defines the nodes.
 */
function expandRows({ columns, countColumn, lines }: NodeTable): number[] {
  const counts = columns.get(countColumn ?? '');
  return lines.flatMap((_, row) => new Array<number>(Number(counts?.[row] ?? 1)).fill(row));
}

/**
 * Returns the node labels for the case that no graph is given and the table itself defines the nodes. Returns null if
 * the table has no node column. A row named `dc` with a count above 1 yields the labels dc-1, dc-2 and so on.
 *
 * @throws GossipError `input` if a name is missing, or two nodes have the same label
 */
export function tableLabels(table: NodeTable): string[] | null {
  const { file, columns, lines, nodeColumn, countColumn } = table;
  if (nodeColumn === undefined) return null;
  const names = columns.get(nodeColumn)!;
  const counts = columns.get(countColumn ?? '');
  const labels = new Set<string>();
  const members = new Map<string, number>();
  for (const row of expandRows(table)) {
    const place = { file, line: lines[row] };
    const name = checkLabel(names[row], place);
    const member = (members.get(name) ?? 0) + 1;
    const isGroup = Number(counts?.[row]) > 1;
    if (isGroup) members.set(name, member);
    const label = isGroup ? `${name}-${member}` : name;
    if (name === '' || labels.has(label)) {
      const problem =
        name === ''
          ? `this row has no value in the column "${nodeColumn}"`
          : `two nodes are called ${quoted(label)}`;
      throw inputError(
        `${problem}: give each row a unique name, or remove the column "${nodeColumn}"`,
        { place },
      );
    }
    labels.add(label);
  }
  return [...labels];
}

/** Adds the attributes from a table's rows to the graph that was generated for that table. */
export function withGroups(source: GraphSource, table: NodeTable): GraphSource {
  const rows = expandRows(table);
  const labels = tableLabels(table) ?? rows.map((_, node) => String(node));
  const columns = new Map(table.columns);
  columns.delete(table.countColumn ?? '');
  return withColumns(
    source,
    columns,
    new Map(labels.map((label, node) => [label, rows[node]])),
    formatNodeTable(table.columns),
  );
}

/**
 * Assigns each row's attributes to the node that the row names. Nodes without a row get none of these attributes.
 *
 * @param isSubgraph whether the graph may have only some of the table's nodes. If so, rows for other nodes are skipped.
 * @throws GossipError `input` if the table has a count column, or a row does not name exactly one node
 */
export function withNamedRows(
  source: GraphSource,
  table: NodeTable,
  isSubgraph: boolean,
): GraphSource {
  const { name, graph } = source;
  const tableError = (problem: string) => fieldError('nodeTable', problem);
  const names = createNodeNames(source);
  const hasNodes = ([column, cells]: [string, readonly string[]]) =>
    column !== table.countColumn && cells.every((cell) => findCell(names, cell).length === 1);
  const nodeColumn = table.nodeColumn ?? [...table.columns].slice(0, 1).find(hasNodes)?.[0];
  if (nodeColumn === undefined || table.countColumn !== undefined) {
    throw tableError(
      `with the graph ${name}, each row must describe one node of that graph: name the nodes in a "node" column and remove any "count" column. Alternatively, omit the graph to create the nodes from the table`,
    );
  }
  const rows = new Map<string, number>();
  for (const [row, cell] of table.columns.get(nodeColumn)!.entries()) {
    const nodes = findCell(names, cell).filter(
      (node) => !isSubgraph || labelOf(graph, node) === cell,
    );
    if (nodes.length === 0 && isSubgraph) continue;
    if (nodes.length !== 1) throw tableError(`${excerpt(cell) || '""'} ${names.findProblem(cell)}`);
    const label = labelOf(graph, nodes[0]);
    if (rows.has(label)) throw tableError(`node ${quoted(cell)} has two rows: remove one`);
    rows.set(label, row);
  }
  const columns = new Map(table.columns);
  columns.delete(nodeColumn);
  // In the stored table, identify nodes by their labels. The user may have written other names, such as a name
  // attribute, but stored graphs and Graph resources do not keep those.
  const labels = isSubgraph ? table.columns.get(nodeColumn)! : [...rows.keys()];
  return withColumns(
    source,
    columns,
    rows,
    formatNodeTable(new Map([['node', labels], ...columns])),
  );
}

/** Adds columns as node attributes, replacing attributes of the same name. `rows` maps each node label to its row. */
function withColumns(
  source: GraphSource,
  columns: NodeTable['columns'],
  rows: ReadonlyMap<string, number>,
  text: string,
): GraphSource {
  const added = new Map<string, Map<string, string>>();
  for (const [name, cells] of columns) {
    const texts = new Map<string, string>();
    for (const [label, row] of rows) texts.set(label, cells[row]);
    added.set(name, texts);
  }
  // Compare names case-insensitively, because that is how attributes such as the region are looked up.
  const replaced = new Set(Array.from(columns.keys(), (name) => name.toLowerCase()));
  const kept = <Value>(all: ReadonlyMap<string, Value> = new Map()) =>
    [...all].filter(([name]) => !replaced.has(name.toLowerCase()));
  return {
    ...source,
    attributes: new Map([...kept(source.attributes), ...added]),
    numericAttributes: new Map([
      ...kept(source.numericAttributes),
      ...findNumericAttributes(source.graph, added),
    ]),
    nodeTable: { text, columns: [...columns.keys()] },
  };
}
