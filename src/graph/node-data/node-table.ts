/**
 * Node tables, which give nodes their attributes. A spec has its table as a text in CSV, so that it is part of the id and of
 * the results without changing the graph. Simulations on one graph with different tables therefore share their draws.
 */
import { excerpt, inputError, quoted } from '../../base/errors/index.ts';
import { checkLabel } from '../formats/label.ts';
import { isNumeric, numericAttributesOf } from '../formats/numeric-attributes.ts';
import type { Columns } from '../formats/tables/cells.ts';
import {
  createScanner,
  filledCount,
  isQuoted,
  SURE_COMMENT,
  textsOf,
} from '../formats/tables/rows.ts';
import { labelOf } from '../graph.ts';
import { nodeNamesOf } from '../node-names.ts';
import type { GraphSource } from '../source.ts';
import { findCell, NODE } from './cells.ts';

/** Maximum number of nodes that a table describes. */
const MAX_TABLE_NODES = 1_000_000;
const MAX_COLUMNS = 100;
/** Maximum length of a table in CSV. A manifest has room for it beside the largest table of regions. */
export const MAX_NODE_TABLE_LENGTH = 2 ** 24;
/** The message for a longer one. */
export const TOO_LONG = `a node table has at most ${MAX_NODE_TABLE_LENGTH} characters: remove the columns that are not used, or group nodes with count`;

/** A table whose rows are nodes, or groups of nodes. */
export interface NodeTable {
  /** What messages call it: its file, or the field. */
  readonly file: string;
  /** The cells of each row, by the name of their column. */
  readonly columns: ReadonlyMap<string, readonly string[]>;
  /** The line of each row. */
  readonly lines: readonly number[];
  /** The column with the names of the nodes, if its name says so. */
  readonly nodeColumn?: string;
  /** The column with the number of nodes of each row, if there is one. */
  readonly countColumn?: string;
  /** The number of nodes in all rows. */
  readonly nodeCount: number;
}

const COUNT = /^count$/i;
/** Of several columns that may have the nodes, the first that fits one of these has them. */
const NODE_COLUMNS = [/^node$/i, /^(node|vertex)?[ _-]?id$/i, NODE, /^host(name)?$/i];

/** Checks whether a name is that of a column which only node tables have. */
export function isNodeTableColumn(name: string): boolean {
  return [...NODE_COLUMNS, COUNT, /^(region|upload|class)$/i].some((pattern) => pattern.test(name));
}

/**
 * Interprets the columns of a table. Those without a name, such as the row numbers of pandas, are left out.
 *
 * @throws GossipError `input` with the line
 */
export function createNodeTable({
  file,
  columns: all,
  lines: [top, ...lines],
}: Columns): NodeTable {
  const refuse = (problem: string, line = top) => inputError(problem, { place: { file, line } });
  const columns = new Map<string, readonly string[]>();
  for (const cells of all.filter(([name]) => name !== '')) {
    const [name] = cells;
    if (isNumeric(name) || name.length > 100)
      throw refuse(
        `${quoted(name)} is no name of a column: begin the table with a header, such as node,region,upload`,
      );
    if (columns.has(name)) throw refuse(`two columns are called ${quoted(name)}: rename one`);
    columns.set(name, cells.slice(1));
  }
  if (columns.size > MAX_COLUMNS)
    throw refuse(`the table has more than ${MAX_COLUMNS} columns: remove some`);
  if (lines.length === 0 || columns.size === 0)
    throw refuse(
      'the table has no rows below its header: write one for each node, or for each group with its count',
    );
  const names = [...columns.keys()];
  const [nodeColumn] = NODE_COLUMNS.flatMap((pattern) =>
    names.filter((name) => pattern.test(name)),
  );
  const countColumn = names.find((name) => COUNT.test(name));
  const counts = columns.get(countColumn ?? '');
  const wrong = counts?.findIndex((count) => !/^\d+(\.0)?$/.test(count)) ?? -1;
  if (wrong >= 0)
    throw refuse(
      `the count is ${quoted(counts![wrong])}: write a whole number of nodes, without thousands separators`,
      lines[wrong],
    );
  const nodeCount = counts?.reduce((sum, count) => sum + Number(count), 0) ?? lines.length;
  if (nodeCount > MAX_TABLE_NODES)
    throw refuse(
      `the table has ${nodeCount} nodes, but the limit is ${MAX_TABLE_NODES}: use fewer`,
    );
  return { file, columns, lines, nodeColumn, countColumn, nodeCount };
}

/** Parses the text of the setting `nodeTable`: CSV with commas and a header. Throws GossipError `input` with the line. */
export function parseNodeTable(text: string): NodeTable {
  const file = 'nodeTable';
  if (!/[\r\n]/.test(text.trim())) {
    throw inputError(
      `nodeTable: ${quoted(text)} is no table: only the command line and studies can name a file; elsewhere, write its lines as CSV with a header`,
      { field: 'spec.nodeTable' },
    );
  }
  const columns: string[][] = [];
  const lines: number[] = [];
  const push = createScanner(file, { separator: ',', hasQuotes: true, firstLine: 1 }, (row) => {
    const cells = textsOf(row);
    if (
      row.count === 0 ||
      (!isQuoted(row, 0) && (filledCount(row) === 0 || SURE_COMMENT.test(cells[0])))
    )
      return;
    if (lines.push(row.line) === 1) for (const _ of cells) columns.push([]);
    if (cells.length !== columns.length) {
      throw inputError(
        `this line has ${cells.length} cells, but the header has ${columns.length}: separate cells with commas, and put a text with a comma in quotes`,
        { place: { file, line: row.line } },
      );
    }
    for (const [column, cell] of cells.entries()) columns[column].push(cell);
  });
  push(text);
  push(null);
  return createNodeTable({ file, columns, lines, separator: ',' });
}

/** Returns the text of a table for the setting `nodeTable`. Equal cells give equal texts. */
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

/** Returns the row of each node that a table without a graph describes. */
function expandRows({ columns, countColumn, lines }: NodeTable): number[] {
  const counts = columns.get(countColumn ?? '');
  return lines.flatMap((_, row) => new Array<number>(Number(counts?.[row] ?? 1)).fill(row));
}

/**
 * Returns the labels of the nodes that a table without a graph describes; null if it names none. The nodes of a group `dc`
 * are dc-1, dc-2 and so on.
 *
 * @throws GossipError `input` if a name is missing, or two nodes have the same
 */
export function tableLabels(table: NodeTable): string[] | null {
  const { file, columns, lines, nodeColumn, countColumn } = table;
  if (nodeColumn === undefined) return null;
  const [names, counts] = [columns.get(nodeColumn)!, columns.get(countColumn ?? '')];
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
        name === '' ? `this row has no ${nodeColumn}` : `two nodes are called ${quoted(label)}`;
      throw inputError(
        `${problem}: give each row a name of its own, or remove the column ${nodeColumn}`,
        { place },
      );
    }
    labels.add(label);
  }
  return [...labels];
}

/** Gives the graph that was generated for a table the attributes of its rows. */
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
 * Gives the nodes of a graph the attributes of the rows that name them. Other nodes have none of these.
 *
 * @param isPart whether the graph may be a part of the one that the table describes
 * @throws GossipError `input` if the table has groups, or a row does not name exactly one node
 */
export function withNamedRows(source: GraphSource, table: NodeTable, isPart: boolean): GraphSource {
  const { name, graph } = source;
  const refuse = (problem: string) =>
    inputError(`nodeTable: ${problem}`, { field: 'spec.nodeTable' });
  const names = nodeNamesOf(source);
  const hasNodes = ([column, cells]: [string, readonly string[]]) =>
    column !== table.countColumn && cells.every((cell) => findCell(names, cell).length === 1);
  const nodeColumn = table.nodeColumn ?? [...table.columns].slice(0, 1).find(hasNodes)?.[0];
  if (nodeColumn === undefined || table.countColumn !== undefined) {
    throw refuse(
      `with the graph ${name}, each row must be one of its nodes: name them in a column "node", without a column "count"; or leave out the graph, to get the table's nodes`,
    );
  }
  const rows = new Map<string, number>();
  for (const [row, cell] of table.columns.get(nodeColumn)!.entries()) {
    const nodes = findCell(names, cell).filter((node) => !isPart || labelOf(graph, node) === cell);
    if (nodes.length === 0 && isPart) continue;
    if (nodes.length !== 1) throw refuse(`${excerpt(cell) || '""'} ${names.problemOf(cell)}`);
    const label = labelOf(graph, nodes[0]);
    if (rows.has(label)) throw refuse(`node ${quoted(cell)} has two rows: remove one`);
    rows.set(label, row);
  }
  const columns = new Map(table.columns);
  columns.delete(nodeColumn);
  // Stored graphs and Graph resources have no other names than their labels.
  const labels = isPart ? table.columns.get(nodeColumn)! : [...rows.keys()];
  return withColumns(
    source,
    columns,
    rows,
    formatNodeTable(new Map([['node', labels], ...columns])),
  );
}

/** Replaces attributes by columns. `rows` has the row of each label. */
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
  // Attributes such as the region are found in any case of letters.
  const replaced = new Set(Array.from(columns.keys(), (name) => name.toLowerCase()));
  const kept = <Value>(all: ReadonlyMap<string, Value> = new Map()) =>
    [...all].filter(([name]) => !replaced.has(name.toLowerCase()));
  return {
    ...source,
    attributes: new Map([...kept(source.attributes), ...added]),
    numericAttributes: new Map([
      ...kept(source.numericAttributes),
      ...numericAttributesOf(source.graph, added),
    ]),
    nodeTable: { text, columns: [...columns.keys()] },
  };
}
