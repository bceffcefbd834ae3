/** Converts JSON and YAML to the cells that the same table would have in CSV. */

import { inputError } from '../../../base/errors/index.ts';
import { quoted } from '../../../base/text/index.ts';
import { quotedList } from '../lists/columns.ts';
import { LATITUDE } from '../position-names.ts';
import { type Columns, isNumber, MAX_COLUMNS } from '../tables/cells.ts';
import type { HeaderTest } from '../tables/table.ts';
import {
  findPeerLists,
  listDirectPeers,
  listSamples,
  nameNumbers,
  type PeerList,
} from './peers.ts';
import { flattenRecord } from './records.ts';
import { isBranch, isNull, keysOf, type Tree, type TreeFile, toValue } from './tree.ts';
import { describeKey, refersToItself, type Unwrapped, unwrapTable } from './unwrap.ts';

/** What the conversion needs to know about a kind of table. */
export interface TreeShape {
  /** What a row describes. With `values`, a node has a single cell, which needs no name. Only `pairs` can be a matrix. */
  readonly rows: 'nodes' | 'values' | 'edges' | 'pairs';
  /** Matches the keys under which such a table is expected. */
  readonly wrapper: RegExp;
  readonly isHeader: HeaderTest;
}

/** A row whose cells have names. */
interface NamedRow {
  readonly line: number;
  readonly cells: Iterable<readonly [name: string, text: string]>;
}

/** Records with different fields need a cell for every field of the others, so a small file can be a huge table. */
const MAX_CELLS = 2 ** 25;

/**
 * Returns the table in a file, with the line of each row, and what the file says about the table.
 *
 * @throws GossipError `input` with the line if the file has no table or several, or if its rows have different shapes
 */
export function convertToColumns(
  tree: TreeFile,
  shape: TreeShape,
): Columns & { readonly title: string } {
  const { file } = tree;
  const unwrapped = unwrapTable(tree, shape.wrapper);
  const { table, title } = unwrapped;
  const pairs = shape.rows === 'pairs' ? findPairs(file, table, shape) : undefined;
  const { columns, lines } = pairs
    ? alignRows(file, table, listPairs(table, pairs))
    : convert(file, unwrapped, shape);
  if (columns.length === 0) throw inputError('the table is empty', { place: file });
  return {
    file,
    columns,
    lines,
    separator: ',',
    title: `${title}\n${describeKey(pairs?.field ?? '')}`,
  };
}

type Cells = Pick<Columns, 'columns' | 'lines'>;

function convert(file: string, { table, metadata }: Unwrapped, shape: TreeShape): Cells {
  const kind = findEntryKind(file, table);
  if (kind === undefined) return { columns: [], lines: [] };
  if (isByColumn(table, shape)) return alignRows(file, table, listRecords(transpose(table), shape));
  if (kind === 'object') return alignRows(file, table, listRecords(table, shape));
  if (kind === 'list' && table.kind === 'list') return convertLists(file, table, metadata);
  const { children } = table;
  if (kind === 'scalar' && shape.rows === 'values') {
    const texts = children.map(({ text }) => text);
    const columns = table.kind === 'object' ? [keysOf(table), texts] : [texts];
    return { columns, lines: children.map(({ line }) => line) };
  }
  throw inputError(`this is not a table: write ${EXAMPLES[shape.rows]}`, {
    place: { file, line: table.line },
  });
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
  const lists = findPeerLists(table).filter(({ links }) => links.some(({ data }) => data));
  if (lists.length < 2) return lists[0];
  throw inputError(
    `the pairs could be in any of the fields ${quotedList(lists.map(({ field }) => field))}: keep only one of them in the file`,
    { place: file },
  );
}

function* listPairs(table: Tree, list: PeerList): Generator<NamedRow> {
  const name = nameNumbers(table, list);
  for (const link of list.links) {
    const ends = Object.entries({ from: list.ids[link.entry], to: link.peer });
    for (const cells of listSamples(link, name)) {
      for (const [end] of ends) cells.delete(end);
      yield { line: link.line, cells: [...ends, ...cells] };
    }
  }
}

function* listRecords(table: Tree, shape: TreeShape): Generator<NamedRow> {
  const isKeyed = table.kind === 'object' && (shape.rows === 'nodes' || shape.rows === 'values');
  for (const record of table.children) {
    const { key, line } = record;
    const cells = flattenRecord(record);
    if (isKeyed) yield { line, cells: [['node', key], ...cells] };
    else if (isBranch(record)) yield { line, cells };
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
    children.map((cell) => ({ row: cell.key, field: { ...cell, key } })),
  );
  const children = Array.from(
    Map.groupBy(cells, ({ row }) => row),
    ([key, row]): Tree => {
      const fields = row.map(({ field }) => field);
      return { kind: 'object', key, line: fields[0].line, text: '', children: fields };
    },
  );
  // Row numbers are not the names of nodes.
  return {
    ...table,
    kind: children.every(({ key }) => isNumber(key)) ? 'list' : 'object',
    children,
  };
}

/** Puts cells with the same name into one column, below that name. */
function alignRows(file: string, table: Tree, rows: Iterable<NamedRow>): Cells {
  const columns = new Map<string, string[]>();
  const lines = [table.line];
  for (const { line, cells } of rows) {
    for (const column of columns.values()) column.push('');
    lines.push(line);
    for (const [name, text] of cells) {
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

/** Converts a list of rows. A list of names beside it is its header, as in {"names": […], "ms": [[…], …]}. */
function convertLists(file: string, table: Tree, metadata: readonly Tree[]): Cells {
  const [{ children: first }] = table.children;
  const headers = metadata.filter(
    ({ kind, children }) =>
      kind === 'list' &&
      children.length === first.length &&
      children.every(({ text }) => text !== '' && !isNumber(text)),
  );
  if (new Set(headers.map((header) => String(toValue(header)))).size > 1) {
    throw inputError(
      `the names could be in any of the lists ${quotedList(headers.map(({ key }) => key))}: call the names of the columns "columns", and those of the rows "index"`,
      { place: { file, line: headers[0].line } },
    );
  }
  const rows = [...headers.slice(0, 1), ...table.children];
  const uneven = rows.find(({ children }) => children.length !== first.length);
  if (uneven !== undefined) {
    throw inputError(
      `this list has the length ${uneven.children.length}, but the first has ${first.length}: each list must be a row of the table, with null for each missing value`,
      { place: { file, line: uneven.line } },
    );
  }
  return {
    columns: first.map((_, column) => rows.map(({ children }) => children[column].text)),
    lines: rows.map(({ line }) => line),
  };
}
