/** Reads the graphs in JSON and YAML that follow no program's format: nodes that list their peers, and tables of edges. */
import { inputError, type Message } from '../../../base/errors/index.ts';
import type { Collector, FileMetadata } from '../collector.ts';
import { collectListed, listOtherNodes } from '../listed-graph.ts';
import { resolveColumn } from '../lists/columns.ts';
import { findNamedEndpoints } from '../lists/names.ts';
import { quotedList } from '../tables/cells.ts';
import {
  addListedNodes,
  joinNodeLists,
  listSinglePeers,
  nameMatrixCells,
  restoreEntries,
} from './irregular.ts';
import { collectPeers, type Found } from './peer-graph.ts';
import { findPeerLists } from './peers.ts';
import { flattenRecord, PEERS } from './records.ts';
import { convertRows, hasColumnNames, type TreeShape } from './to-columns.ts';
import type { Tree, TreeFile } from './tree.ts';
import { checkUnlinked } from './unlinked.ts';
import { createAccount, listGraphFixes } from './unused.ts';
import { describeKey, type Unwrapped, unwrapTable } from './unwrap.ts';

const EDGE_TABLE: TreeShape = {
  rows: 'edges',
  wrapper: /^(nodes|topology|graph|edges|links)$|latenc|delay|rtt|^ping/i,
  isHeader: (rows) => findNamedEndpoints(rows) !== null,
};

const FORM =
  'write it as edges whose "source" and "target" name nodes (not their ports), or as nodes with their "peers"';

/**
 * Passes the graph in a file to a collector. Returns null if the file has no graph.
 *
 * @throws GossipError `input` if it is unclear which fields hold the nodes
 */
export function collectTree(tree: TreeFile, into: Collector): FileMetadata | null {
  const unwrapped = unwrapTable(tree, EDGE_TABLE.wrapper, FORM);
  const table = into.reading.isEarlier ? unwrapped.table : regularize(unwrapped, into);
  const lists = findPeerLists(table, into.reading.columns?.[0].toString());
  const hasPeers = lists.length > 0 && !hasColumnNames(table.children[0], EDGE_TABLE);
  const found = hasPeers
    ? collectPeers(table, lists, into)
    : collectEdges({ ...unwrapped, table }, into);
  if (found === null) return null;
  const account = createAccount(found.read);
  account.inspect(tree.root);
  account.warnings().forEach(into.warn);
  const title = `${unwrapped.title}\n${describeKey(found.read.keyFields?.[0] ?? '')}`;
  return { format: found.format, title, mayBeArcs: true };
}

function regularize(unwrapped: Unwrapped, { reading, warn }: Collector): Tree {
  const isPeerField = (key: string) => reading.columns?.slice(1).includes(key) ?? PEERS.test(key);
  const table = restoreEntries(unwrapped);
  if (reading.columns === undefined && !hasColumnNames(table, EDGE_TABLE)) {
    const matrix = nameMatrixCells(table);
    if (matrix !== table) return matrix;
  }
  return listSinglePeers(joinNodeLists(table, unwrapped.metadata, isPeerField, warn), isPeerField);
}

function collectEdges(unwrapped: Unwrapped, into: Collector): Found | null {
  const { file, reading } = into;
  const { table, metadata } = unwrapped;
  const hasRecords = table.children.some((record) => flattenRecord(record).size > 1);
  if (!(hasRecords || hasColumnNames(table, EDGE_TABLE) || reading.columns)) return null;
  const { columns, lines } = convertRows(file, unwrapped, EDGE_TABLE);
  if (columns.length === 0) return null;
  const names = columns.map(([name]) => name);
  const rows = lines.map((line, row) => ({
    cells: columns.map((cells) => cells[row]),
    quoted: [],
    line,
  }));
  const error = (problem: Message) => inputError(problem, { place: file });
  const header = { names, rows: rows.slice(0, 1), error };
  const ends =
    reading.columns?.map((column) => resolveColumn(header, column, 'columns')) ??
    findNamedEndpoints(rows);
  if (ends === null) return null;
  const listEdges = () =>
    rows
      .values()
      .drop(1)
      .flatMap(({ cells, line }) => {
        const values = names
          .map((name, column) => [name, cells[column]] as const)
          .filter((_, column) => !ends.includes(column));
        const edge = { source: cells[ends[0]], isArc: false, values, place: { file, line } };
        return ends.slice(1).map((end) => ({ ...edge, target: cells[end] }));
      });
  const fields = ends.map((end) => names[end]);
  const linked = listOtherNodes(listEdges(), []);
  checkUnlinked(linked, metadata, into);
  const nodes = addListedNodes(linked, reading.isEarlier ? [] : metadata);
  const fixes = listGraphFixes(() => 'list them with the other edges');
  return {
    format: collectListed(
      into,
      `list of edges, fields ${quotedList(fields, ' and ')}`,
      nodes,
      listEdges(),
    ),
    read: { names: new Set(nodes.map(({ id }) => id)), fields, fixes },
  };
}
