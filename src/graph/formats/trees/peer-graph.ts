/** Reads a graph whose nodes list their peers. In a matrix or an adjacency list, they are nothing but their peers. */
import { inputError, joinMessages, msg, setting } from '../../../base/errors/index.ts';
import { formatCount, quoted } from '../../../base/text/index.ts';
import type { Collector } from '../collector.ts';
import { parseLatency } from '../latency-names.ts';
import {
  collectListed,
  type ListedEdge,
  type ListedNode,
  listOtherNodes,
} from '../listed-graph.ts';
import { createEntryTest } from '../no-edge.ts';
import { isNumber, quotedList } from '../tables/cells.ts';
import { warnOfStrayRecords } from './irregular.ts';
import { type Link, listSamples, type PeerList } from './peers.ts';
import { flattenRecord, PEERS, toCells } from './records.ts';
import { findEntryKind } from './to-columns.ts';
import { isBranch, type Tree, use } from './tree.ts';
import { listGraphFixes, mayNamePeers, type Read } from './unused.ts';

/** Matches the cells of an adjacency matrix that are not edges. */
const NO_EDGE = /^(|false|0(\.0*)?)$/;
/** Matches what says of a peer that it is none, in any object of peers. A 0 there is a weight or a latency. */
const NO_PEER = /^(false|no|off)$/i;

/** Matches the fields whose peers have connected to the node, so that their edges point at it. */
const INBOUND = /^in(bound|coming|[ _-]?(peers|neighb|links|connections))/i;

/** The description of a graph's shape, and what was read for it. */
export interface Found {
  readonly format: string;
  readonly read: Read;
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

/**
 * Passes a table's nodes and their peers to a collector.
 *
 * @param all the fields in which the nodes refer to each other
 * @throws GossipError `input` if it is unclear which of them list the peers
 */
export function collectPeers(table: Tree, all: readonly PeerList[], into: Collector): Found {
  const { file, reading } = into;
  const lists = choosePeerLists(all, into);
  const [{ ids, idField, field }] = lists;
  const peerFields = lists.map((list) => list.field);
  findEntryKind(file, table);
  const nodes = table.children.map((record, entry): ListedNode => {
    const place = { file, line: record.line };
    if (ids[entry] === '')
      throw inputError(`this node has no ${quoted(idField)}: add one, or remove the node`, {
        place,
      });
    use(record);
    // The other fields become attributes too, but they could be meant as more than that.
    for (const attribute of field === '' ? [] : record.children) {
      const { key } = attribute;
      if (!isBranch(attribute) && !mayNamePeers(key) && !peerFields.includes(key)) use(attribute);
    }
    const values = field === '' ? [] : toCells(flattenRecord(record), ({ text }) => text);
    return { id: ids[entry], values, place };
  });
  const entries = createEntryTest(into);
  const isEdge = createEdgeTest(lists, entries.isMissing, into);
  function* listEdges(): Generator<ListedEdge> {
    for (const list of lists) {
      const isInbound = INBOUND.test(list.field);
      for (const { link, fields } of listSamples(table, list)) {
        if (!isEdge(link)) continue;
        const { entry, peer, mention } = link;
        const [source, target] = isInbound ? [peer, ids[entry]] : [ids[entry], peer];
        const place = { file, line: mention.line };
        yield { source, target, isArc: false, values: toCells(fields), place };
      }
    }
  }
  const unlisted = listOtherNodes(listEdges(), ids);
  entries.finish();
  if (field === '') warnOfStrays(table, lists[0], into);
  else warnOfStrayRecords(table, into.warn);
  if (field !== '' && unlisted.length > 0) {
    into.warn(
      `added ${formatCount(unlisted.length, 'node')} that the file names only as a peer: ${quotedList(unlisted.map(({ id }) => id))}.`,
    );
  }
  const others = all.filter((list) => !lists.includes(list));
  // A user who selects the fields has decided against the others.
  if (reading.columns)
    for (const list of others) for (const { mention } of list.links()) use(mention);
  const other = others.find((list) => list.idField === idField);
  if (other !== undefined && reading.columns === undefined)
    into.doubt(
      msg`${quoted(other.field)} may also list peers. If so, use ${setting({ columns: [idField, ...peerFields, other.field] })}. If not, use ${setting({ columns: [idField, ...peerFields] })}`,
    );
  const fixes = listGraphFixes(
    () => `add them to the ${field === '' ? 'neighbors' : `list ${quoted(field)}`} of each node`,
  );
  const peers = field === '' ? 'neighbors' : quotedList(peerFields);
  const isNumbered = table.kind === 'list' && idField === 'key' && ids[0] === '0';
  const format = `nodes with their ${peers}${isNumbered ? ', numbered from 0 in the order of the file' : ''}`;
  const allNodes = nodes.concat(unlisted);
  const names = new Set(allNodes.map(({ id }) => id));
  return {
    format: collectListed(into, format, allNodes, listEdges()),
    read: { names, fields: [idField, ...peerFields], keyFields: peerFields, fixes },
  };
}

/** Returns a test for whether a link is an edge, and does not say that there is none. */
function createEdgeTest(
  lists: readonly PeerList[],
  isMissing: (value: number, text: string) => boolean,
  { reading }: Collector,
): (link: Link) => boolean {
  const isMatrix = lists[0].field === '';
  const hasFlags = lists.some(({ links }) => links().some(({ data }) => data?.text === 'true'));
  // Among plain flags, {"connected": false} is one too. Elsewhere it could be any property of an edge.
  const isFalse = ({ text, children }: Tree): boolean =>
    NO_PEER.test(text) || (hasFlags && children.length === 1 && isFalse(children[0]));
  return ({ data }) => {
    if (data === undefined) return true;
    const isEntry = isMatrix && !isBranch(data);
    if (isEntry && (NO_EDGE.test(data.text) || isMissing(Number(data.text), data.text)))
      return false;
    return reading.isEarlier === true || !isFalse(data);
  };
}

/** Warns of the keys in a matrix or an adjacency list that are read as nodes, but do not look like the others. */
function warnOfStrays(table: Tree, { ids, links }: PeerList, { warn }: Collector): void {
  const mentions = new Map(ids.map((id) => [id, 1]));
  for (const { peer } of links()) mentions.set(peer, (mentions.get(peer) ?? 0) + 1);
  const linked = new Set<number>();
  for (const { entry, peer } of links()) if (mentions.get(peer)! > 1) linked.add(entry);
  const unlinked = table.children.filter(
    ({ key, children }, entry) =>
      children.length > 0 && mentions.get(key) === 1 && !linked.has(entry),
  );
  const known = new Set(ids);
  const isWord = (text = '') => text !== '' && !isNumber(text) && !(parseLatency(text) >= 0);
  const isNumeric = links().some(({ peer, data }) => known.has(peer) && isNumber(data?.text ?? ''));
  const words = links().filter(
    ({ peer, data }) => isNumeric && !known.has(peer) && isWord(data?.text),
  );
  const strays = [...unlinked, ...words.map(({ mention }) => mention)];
  if (strays.length === 0) return;
  warn(
    `read ${quotedList([...new Set(strays.map(({ key }) => key))])} (line ${strays[0].line}) as part of the graph, although no other entry confirms that. Remove what is not a node.`,
  );
}
