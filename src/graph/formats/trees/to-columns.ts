/** Converts JSON and YAML to the cells that the same table would have in CSV. */

import { inputError, type Message, msg, setting } from '../../../base/errors/index.ts';
import { quoted } from '../../../base/text/index.ts';
import { findLatencyNames, isOtherMeasure } from '../latency-names.ts';
import { findNamedEndpoints } from '../lists/names.ts';
import { LATITUDE } from '../position-names.ts';
import { type Columns, isNumber, MAX_COLUMNS, quotedList } from '../tables/cells.ts';
import type { HeaderTest } from '../tables/table.ts';
import {
  nameMatrixCells,
  restoreEntries,
  warnOfSkippedRecords,
  warnOfStrayRecords,
} from './irregular.ts';
import { findPeerLists, listDirectPeers, listSamples, type PeerList } from './peers.ts';
import { type Fields, flattenRecord, toCells } from './records.ts';
import { convertLists } from './row-lists.ts';
import { findSampleField, listItems } from './sample-lists.ts';
import {
  copyTree,
  createBranch,
  createScalar,
  isBranch,
  isNull,
  keysOf,
  type Tree,
  type TreeFile,
  use,
} from './tree.ts';
import { createAccount, type Read } from './unused.ts';
import { describeKey, refersToItself, type Unwrapped, unwrapTable } from './unwrap.ts';

/** What the conversion needs to know about a kind of table. */
export interface TreeShape {
  /** What a row describes. With `values`, a node has a single cell, which needs no name. Only `pairs` can be a matrix. */
  readonly rows: 'nodes' | 'values' | 'edges' | 'pairs';
  /** Matches the keys under which such a table is expected. */
  readonly wrapper: RegExp;
  readonly isHeader: HeaderTest;
  /** The field of a pair that the user has selected as its latency. */
  readonly latencyColumn?: string;
}

/** A row whose cells have names. */
interface NamedRow {
  readonly line: number;
  readonly fields: Fields;
}

/** Records with different fields need a cell for every field of the others, so a small file can be a huge table. */
const MAX_CELLS = 2 ** 25;

/**
 * Returns the table in a file, with the line of each row, and what the file says about the table.
 *
 * @param warn receives a warning for each part of the file that could belong to the table, but is not in it
 * @throws GossipError `input` with the line if the file has no table or several, or if its rows have different shapes
 */
export function convertToColumns(
  tree: TreeFile,
  shape: TreeShape,
  warn: Warn = () => {},
): Columns & { readonly title: string } {
  const { file } = tree;
  const unwrapped = unwrapTable(tree, shape.wrapper);
  const whole = { ...unwrapped, table: restoreEntries(unwrapped, shape.rows === 'nodes') };
  const {
    columns,
    lines,
    keys = [],
  } = shape.rows === 'pairs' ? convertPairs(file, whole, shape) : convertRows(file, whole, shape);
  if (shape.rows === 'nodes') {
    warnOfStrayRecords(whole.table, warn);
    warnOfSkippedRecords(whole, warn);
  }
  if (columns.length === 0) throw inputError('the table is empty', { place: file });
  const account = createAccount(describeRead(columns, shape));
  account.inspect(tree.root);
  account.warnings().forEach(warn);
  const title = [unwrapped.title, ...keys.map(describeKey)].join('\n');
  return { file, columns, lines, separator: ',', title };
}

type Warn = (text: Message) => void;

interface Cells extends Pick<Columns, 'columns' | 'lines'> {
  /** The keys of the numbers that are no column's name, and may say what the numbers are. */
  readonly keys?: readonly string[];
}

function describeRead(columns: Columns['columns'], { rows, isHeader }: TreeShape): Read {
  const fields = columns.map(([name]) => name);
  const ends = rows === 'pairs' ? findNamedEndpoints([{ cells: fields }]) : null;
  const names = new Set<string>();
  for (const cells of ends?.map((end) => columns[end]) ?? columns)
    for (const cell of cells) names.add(cell);
  names.delete('');
  const move = () => 'move them into the table';
  const cell = () => 'write it as in the other rows';
  if (rows !== 'pairs') {
    const keyFields = fields.filter((name) => isHeader([{ cells: [name] }]));
    return { names, fields, keyFields, fixes: { cell, nodes: move } };
  }
  const keyFields = fields.filter(
    (name, at) => columns[at].some(isNumber) && !isOtherMeasure(name),
  );
  const fixes = {
    cell,
    latencies: () => 'make them the only latencies in the file',
    pairs: move,
    nodes: () =>
      'give each of them latencies, or write their names as the list "columns" beside a matrix',
    unit: () => msg`use ${setting('latencyUnit')} with s, ms, us or ns, or ${setting('roundTrip')}`,
  };
  return { names, fields, keyFields, fixes };
}

/** Converts a table that has an entry for each row, or for each column. */
export function convertRows(
  file: string,
  unwrapped: Unwrapped,
  shape: TreeShape,
  complete = (rows: () => Generator<NamedRow>): Iterable<NamedRow> => rows(),
): Cells {
  const { table } = unwrapped;
  const kind = findEntryKind(file, table);
  if (kind === undefined) return { columns: [], lines: [] };
  const records = isByColumn(table, shape) ? transpose(table) : kind === 'object' && table;
  if (records) {
    const rows = complete(() => listRecords(records, shape));
    return alignRows(file, table, rows);
  }
  if (kind === 'list' && table.kind === 'list')
    return convertLists(file, unwrapped, shape.rows === 'pairs');
  const { children } = table;
  if (kind === 'scalar' && shape.rows === 'values') {
    const texts = children.map(use);
    const columns = table.kind === 'object' ? [keysOf(table), texts] : [texts];
    return { columns, lines: children.map(({ line }) => line) };
  }
  throw inputError(`this is not a table: write ${EXAMPLES[shape.rows]}`, {
    place: { file, line: table.line },
  });
}

function convertPairs(file: string, unwrapped: Unwrapped, shape: TreeShape): Cells {
  const isMatrix = !hasColumnNames(unwrapped.table, shape);
  const table = isMatrix ? nameMatrixCells(unwrapped.table) : unwrapped.table;
  const sampleKeys = new Set<string>();
  /** Gives each sample a row of its own. */
  function* expand(rows: () => Generator<NamedRow>): Generator<NamedRow> {
    const records = rows().map(({ fields }) => fields);
    const name = findSampleField(file, records, shape.latencyColumn) ?? '';
    for (const row of rows()) {
      const items = row.fields.has(name) ? listItems(row.fields.get(name)!) : [];
      if (items.length === 0) yield row;
      for (const item of items) {
        if (!isNumber(item.key)) sampleKeys.add(item.key);
        yield { line: item.line, fields: new Map(row.fields).set(name, item) };
      }
    }
  }
  const pairs = findPairs(file, table, shape);
  const rows = pairs && expand(() => listPairs(table, pairs, shape));
  const cells = rows
    ? alignRows(file, table, rows)
    : convertRows(file, { ...unwrapped, table }, shape, expand);
  return { ...cells, keys: [pairs?.field ?? '', ...sampleKeys] };
}

const EXAMPLES: Readonly<Record<TreeShape['rows'], string>> = {
  nodes: 'a record for each node, as in [{"node": "ann", "region": "east-us"}]',
  values: 'a number or a string for each node, as in {"ann": 0, "bob": 1}',
  edges: 'a record for each edge, as in [{"source": "ann", "target": "bob"}]',
  pairs: 'a record for each pair, as in [{"from": "a", "to": "b", "ms": 10}]',
};

const NOUNS = { scalar: 'a single value', list: 'a list', object: 'an object' } as const;

/** Returns the kind that all entries have, apart from nulls. Throws GossipError `input` if they differ. */
export function findEntryKind(file: string, { children }: Tree): Tree['kind'] | undefined {
  const first = children.find((entry) => !isNull(entry));
  const other = children.find((entry) => !isNull(entry) && entry.kind !== first!.kind);
  if (other === undefined) return first?.kind;
  throw inputError(
    `the entry ${quoted(other.key)} is ${NOUNS[other.kind]}, but ${quoted(first!.key)} is ${NOUNS[first!.kind]}: give all entries of the table the same form, and put it under the key "data" if the file has other fields`,
    { place: { file, line: other.line } },
  );
}

function findPairs(file: string, table: Tree, shape: TreeShape): PeerList | undefined {
  const hasHeader = [table, ...table.children.slice(0, 1)].some((tree) =>
    hasColumnNames(tree, shape),
  );
  // Sites such as Sendai and Destin look like the columns of a sender and a destination.
  if (hasHeader && !refersToItself(table)) return undefined;
  // The rows and the columns of a matrix need not have a name in common.
  const hasNumbers = ({ kind, children }: Tree) =>
    kind === 'object' && children.every((cell) => isNull(cell) || isNumber(cell.text));
  if (table.kind === 'object' && table.children.every(hasNumbers)) return listDirectPeers(table);
  const lists = findPeerLists(table).filter(({ links }) => links().some(({ data }) => data));
  const keys = new Set(table.kind === 'object' ? keysOf(table) : []);
  // The rows of a matrix differ in form if only some of their cells are records or lists of samples.
  const isRow = (entry: Tree) => keysOf(entry).some((key) => key !== entry.key && keys.has(key));
  if (lists.length === 0 && table.children.some(isRow)) return listDirectPeers(table);
  if (lists.length < 2) return lists[0];
  const { latencyColumn } = shape;
  const named = findLatencyNames(lists.map(({ field }) => field));
  const chosen = lists.find(
    ({ field }) => field === (latencyColumn ?? (named.length === 1 && named[0])),
  );
  if (chosen !== undefined) return chosen;
  throw inputError(
    msg`the pairs could be in any of the fields ${quotedList(lists.map(({ field }) => field))}: name one with ${setting('latencyColumn')}`,
    { place: file },
  );
}

function* listPairs(table: Tree, list: PeerList, shape: TreeShape): Generator<NamedRow> {
  for (const { link, fields } of listSamples(table, list, shape.latencyColumn)) {
    const { line } = link.mention;
    const ends = [
      ['from', createScalar('from', line, list.ids[link.entry])],
      ['to', createScalar('to', line, link.peer)],
    ] as const;
    // The ends are the first columns, and replace any fields of the same name.
    yield { line, fields: new Map([...ends, ...fields, ...ends]) };
  }
}

function* listRecords(table: Tree, shape: TreeShape): Generator<NamedRow> {
  const isKeyed = table.kind === 'object' && (shape.rows === 'nodes' || shape.rows === 'values');
  for (const record of table.children) {
    const { key, line } = record;
    const fields = flattenRecord(record);
    const node = copyTree(record, { kind: 'scalar', text: key });
    if (isKeyed) yield { line, fields: new Map([['node', node], ...fields]) };
    else if (isBranch(record)) yield { line, fields };
  }
}

/** Checks whether the keys of an object would be the header of this kind of table. */
export function hasColumnNames(tree: Tree, { isHeader }: TreeShape): boolean {
  return tree.kind === 'object' && isHeader([{ cells: keysOf(tree) }]);
}

/** Checks for an object with a field for each column, which pandas writes by default. */
function isByColumn(table: Tree, shape: TreeShape): boolean {
  const hasNames = (tree: Tree) =>
    hasColumnNames(tree, shape) || keysOf(tree).some((key) => LATITUDE.test(key));
  return table.children.every(isBranch) && hasNames(table) && !table.children.some(hasNames);
}

function transpose(table: Tree): Tree {
  const cells = table.children.flatMap(({ key, children }) =>
    children.map((cell) => ({ row: cell.key, field: copyTree(cell, { key }) })),
  );
  const children = Array.from(
    Map.groupBy(cells, ({ row }) => row),
    ([key, row]): Tree => {
      const fields = row.map(({ field }) => field);
      return createBranch('object', key, fields[0].line, fields);
    },
  );
  // Row numbers are not the names of nodes.
  const kind = children.every(({ key }) => isNumber(key)) ? 'list' : 'object';
  return copyTree(table, { kind, children });
}

/** Puts cells with the same name into one column, below that name. */
function alignRows(file: string, table: Tree, rows: Iterable<NamedRow>): Cells {
  const columns = new Map<string, string[]>();
  const lines = [table.line];
  for (const { line, fields } of rows) {
    for (const column of columns.values()) column.push('');
    lines.push(line);
    for (const [name, text] of toCells(fields)) {
      if (!columns.has(name))
        columns.set(
          name,
          lines.map((_, row) => (row === 0 ? name : '')),
        );
      columns.get(name)![lines.length - 1] = text;
      checkSize(line);
    }
    checkSize(line);
  }
  return { columns: [...columns.values()], lines };

  function checkSize(line: number): void {
    if (columns.size <= MAX_COLUMNS && columns.size * lines.length <= MAX_CELLS) return;
    throw inputError(
      `the table has more than ${MAX_COLUMNS} different fields or ${MAX_CELLS} cells: remove the fields that are not used, or write it as CSV`,
      { place: { file, line } },
    );
  }
}
