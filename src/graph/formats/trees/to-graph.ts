/** Reads the graphs in JSON and YAML that follow no program's format: nodes that list their peers, and tables of edges. */
import {
  inputError,
  joinMessages,
  type Message,
  msg,
  setting,
} from '../../../base/errors/index.ts';
import { formatCount, quoted } from '../../../base/text/index.ts';
import type { Collector, FileMetadata } from '../collector.ts';
import { collectListed, type ListedEdge, type ListedNode } from '../listed-graph.ts';
import { quotedList, resolveColumn } from '../lists/columns.ts';
import { findNamedEndpoints } from '../lists/names.ts';
import { findPeerLists, listSamples, nameNumbers, type PeerList } from './peers.ts';
import { flattenRecord, PEERS } from './records.ts';
import { convertToColumns, findEntryKind, hasColumnNames, type TreeShape } from './to-columns.ts';
import type { Tree, TreeFile } from './tree.ts';
import { describeKey, unwrapTable } from './unwrap.ts';

const EDGE_TABLE: TreeShape = {
  rows: 'edges',
  wrapper: /^(nodes|topology|graph|edges|links)$|latenc|delay|rtt|^ping/i,
  isHeader: (rows) => findNamedEndpoints(rows) !== null,
};

/** Matches the cells of an adjacency matrix that are not edges. */
const NO_EDGE = /^(|false|0(\.0*)?)$/;

/** Matches the fields whose peers have connected to the node, so that their edges point at it. */
const INBOUND = /^in(bound|coming|[ _-]?(peers|neighb|links|connections))/i;

/**
 * Passes the graph in a file to a collector. Returns null if the file has no graph.
 *
 * @throws GossipError `input` if it is unclear which fields hold the nodes
 */
export function collectTree(tree: TreeFile, into: Collector): FileMetadata | null {
  const { table, title } = unwrapTable(tree, EDGE_TABLE.wrapper);
  const lists = findPeerLists(table, into.reading.columns?.[0].toString());
  if (lists.length > 0 && !hasColumnNames(table.children[0], EDGE_TABLE)) {
    const chosen = choosePeerLists(lists, into);
    const format = collectPeers(table, chosen, into);
    return { format, title: `${title}\n${describeKey(chosen[0].field)}`, mayBeArcs: true };
  }
  const format = collectEdges(tree, table, into);
  return format === null ? null : { format, title, mayBeArcs: true };
}

function choosePeerLists(lists: readonly PeerList[], { file, reading }: Collector): PeerList[] {
  if (lists[0].field === '') return [lists[0]];
  const requested = reading.columns?.slice(1);
  const chosen = lists.filter(({ field }) => requested?.includes(field) ?? PEERS.test(field));
  const haveSameIds = new Set(chosen.map(({ idField }) => idField)).size === 1;
  if (haveSameIds && chosen.length >= (requested?.length ?? 1)) return chosen;
  const fixes = lists
    .slice(0, 5)
    .map(
      ({ idField, field }) =>
        msg`If they are in ${quoted(field)}, use ${setting({ columns: [idField, field] })}`,
    );
  throw inputError(
    msg`it is unclear which field lists a node's peers. ${joinMessages(fixes, '. ')}`,
    { place: file },
  );
}

function collectPeers(table: Tree, lists: readonly PeerList[], into: Collector): string {
  const { file } = into;
  const [{ ids, idField, field }] = lists;
  findEntryKind(file, table);
  const nodes = table.children.map((record, entry): ListedNode => {
    const place = { file, line: record.line };
    if (ids[entry] === '')
      throw inputError(`this node has no ${quoted(idField)}: add one, or remove the node`, {
        place,
      });
    return { id: ids[entry], values: field === '' ? [] : flattenRecord(record), place };
  });
  const edges = lists.flatMap((list) => {
    const name = nameNumbers(table, list);
    return list.links.flatMap((link): ListedEdge[] => {
      const { entry, peer, data, line } = link;
      if (field === '' && data?.kind === 'scalar' && NO_EDGE.test(data.text)) return [];
      const [source, target] = INBOUND.test(list.field) ? [peer, ids[entry]] : [ids[entry], peer];
      const edge = { source, target, isArc: false, place: { file, line } };
      return listSamples(link, name).map((values) => ({ ...edge, values }));
    });
  });
  const unlisted = listOtherNodes(edges, ids);
  if (field !== '' && unlisted.length > 0) {
    into.warn(
      `added ${formatCount(unlisted.length, 'node')} that the file names only as a peer: ${quotedList(unlisted.map(({ id }) => id))}.`,
    );
  }
  const peers = field === '' ? 'neighbors' : quotedList(lists.map((list) => list.field));
  const isNumbered = table.kind === 'list' && idField === 'key' && ids[0] === '0';
  const format = `nodes with their ${peers}${isNumbered ? ', numbered from 0 in the order of the file' : ''}`;
  return collectListed(into, format, nodes.concat(unlisted), edges);
}

function collectEdges(tree: TreeFile, table: Tree, into: Collector): string | null {
  const { file, reading } = into;
  const hasRecords = table.children.some((record) => flattenRecord(record).size > 1);
  if (!(hasRecords || hasColumnNames(table, EDGE_TABLE) || reading.columns)) return null;
  const { columns, lines } = convertToColumns(tree, EDGE_TABLE);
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
  const edges = rows.slice(1).flatMap(({ cells, line }) => {
    const values = names
      .map((name, column) => [name, cells[column]] as const)
      .filter((_, column) => !ends.includes(column));
    const edge = { source: cells[ends[0]], isArc: false, values, place: { file, line } };
    return ends.slice(1).map((end) => ({ ...edge, target: cells[end] }));
  });
  const format = `list of edges, fields ${quotedList(
    ends.map((end) => names[end]),
    ' and ',
  )}`;
  return collectListed(into, format, listOtherNodes(edges, []), edges);
}

/** Returns the nodes that only the edges name. */
function listOtherNodes(edges: readonly ListedEdge[], ids: readonly string[]): ListedNode[] {
  const known = new Set(ids);
  const nodes: ListedNode[] = [];
  for (const { source, target, place } of edges) {
    for (const id of [source, target]) {
      if (id === '')
        throw inputError('this edge lacks a node: name it, or remove the edge', { place });
      if (!known.has(id)) nodes.push({ id, values: [], place });
      known.add(id);
    }
  }
  return nodes;
}
