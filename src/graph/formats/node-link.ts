import { inputError, msg, setting } from '../../base/errors/index.ts';
import { isObject, toRecord, type UnknownRecord } from '../../base/schema/record.ts';
import type { GraphSource } from '../source.ts';
import { type Collector, createCollector, type FileMetadata } from './collector.ts';
import { readEdges, readNodes } from './json/items.ts';
import { ENDS, findLists, findUsedLists, withColumns } from './json/lists.ts';
import { parseJson } from './json/parse.ts';
import { collectListed, type ListedEdge, type ListedNode } from './listed-graph.ts';
import { isNumeric } from './numeric-attributes.ts';
import { checkMemory } from './read-text.ts';
import type { Reading } from './reading.ts';
import { wholeText } from './text.ts';
import { addListedNodes } from './trees/irregular.ts';
import { parseJsonTree } from './trees/json.ts';
import { collectTree } from './trees/to-graph.ts';
import { type TreeFile, toValue } from './trees/tree.ts';
import { checkUnlinked } from './trees/unlinked.ts';
import {
  type Account,
  createAccount,
  listGraphFixes,
  mayNamePeers,
  sampleValue,
} from './trees/unused.ts';
import { describeFile, describeUnits } from './trees/unwrap.ts';

const MAX_BYTES = 256 << 20;
/** The heap that a node needs until the graph is built, and each of its fields, in bytes. */
const NODE_BYTES = 250;
const FIELD_BYTES = 110;

/**
 * Reads a graph from a JSON file, in any format that `parseNodeLink` accepts.
 *
 * @throws GossipError in the same cases as `parseNodeLink`, and also if the file is a Kubernetes resource
 */
export async function readJson(
  chunks: AsyncGenerator<Uint8Array>,
  into: Collector,
): Promise<FileMetadata> {
  const about = collectJson(await wholeText(chunks, into.file, MAX_BYTES), into);
  if (about !== null) return about;
  throw inputError(
    `this file is a Kubernetes resource; use a plain graph file, such as an edge list, instead`,
    {
      place: into.file,
    },
  );
}

/**
 * Parses a graph in one of these JSON formats:
 *
 * - node-link JSON, such as {"nodes": [{"id": "ann"}, …], "links": [{"source": "ann", "target": "bob"}, …]}
 * - networkx's adjacency data, and the formats of Cytoscape, graphology, lnd and Core Lightning
 * - a list of edges
 * - nodes that list their peers
 *
 * Returns null if the JSON has an `apiVersion`, which means that it is a Kubernetes resource.
 *
 * @throws GossipError with the field, for any other JSON
 */
export function parseNodeLink(file: string, text: string, reading?: Reading): GraphSource | null {
  const into = createCollector(file, reading);
  const about = collectJson(text, into);
  return about && into.finish(about);
}

/** Reads a YAML document that has one of the forms of `parseNodeLink`. Returns null if it has none. */
export function readYamlGraph(tree: TreeFile, reading: Reading): GraphSource | null {
  const into = createCollector(tree.file, reading);
  const about =
    collectLists(toRecord(toValue(tree.root)), into, { comments: tree.comments ?? '' }) ??
    collectTree(tree, into);
  return about && into.finish({ ...about, format: about.format.replace('JSON', 'YAML') });
}

function collectJson(text: string, into: Collector): FileMetadata | null {
  const { file } = into;
  const plain = collectPlainJson(text, into);
  if (plain === 'resource') return null;
  const about = plain ?? collectTree(parseJsonTree(file, text), into);
  if (about !== null) return about;
  throw inputError(
    msg`this JSON is neither a graph nor a resource: a graph must have "nodes" and "links", as written by node_link_data in networkx, or edges with a "source" and a "target", or nodes whose "peers" are the ids of other nodes; a resource must have an apiVersion. If the edges have other fields, name the two that hold their ends with ${setting('columns')}`,
    { place: file },
  );
}

/** This is a function of its own so that the plain values are freed before the text is parsed again as a tree. */
function collectPlainJson(text: string, into: Collector): FileMetadata | 'resource' | null {
  const parsed = parseJson(into.file, text);
  if (parsed === null || parsed.json.apiVersion !== undefined) return 'resource';
  const about = collectLists(parsed.json, into, parsed);
  if (about !== null) parsed.warnings.forEach(into.warn);
  return about;
}

function hasBothLists({ nodes, links, edges }: UnknownRecord): boolean {
  return Array.isArray(nodes) && Array.isArray(links ?? edges);
}

/**
 * Returns null if the value is in no program's format, even below a wrapping key.
 *
 * @param comments the comments at the top of the file, if it is YAML
 * @param bytes the heap that the file already takes
 */
function collectLists(
  root: UnknownRecord,
  into: Collector,
  { comments, bytes = 0 }: { comments?: string; bytes?: number },
): FileMetadata | null {
  const { file, reading } = into;
  let json = root;
  let lists = findLists(json, file);
  const wrapped = lists === null ? Object.values(root).map(toRecord).filter(hasBothLists) : [];
  if (wrapped.length === 1) {
    [json] = wrapped;
    lists = findLists(json, file);
  }
  if (lists === null) return null;
  lists = withColumns(lists, into);
  const { isArc, weight, ends = ENDS } = lists;
  const toBytes = (node: unknown) => NODE_BYTES + FIELD_BYTES * Object.keys(toRecord(node)).length;
  checkMemory(file, lists.nodes?.reduce((sum: number, node) => sum + toBytes(node), bytes) ?? 0);
  const tree = sampleValue('', root, new Set(findUsedLists(json, lists)));
  const fields = json === root ? tree : tree.children.find(({ key }) => root[key] === json)!;
  const isDescribed = comments !== undefined || lists.nodes === undefined;
  const title = [
    isDescribed ? describeFile({ file, root: tree, comments }) : '',
    ...[...new Set([tree, fields])].flatMap(describeUnits),
  ];
  const beside = lists.nodes || reading.isEarlier ? [] : fields.children;
  const linked = readNodes(lists, file);
  checkUnlinked(linked, beside, into);
  const nodes = addListedNodes(linked, beside);
  const account = createAccount({
    names: new Set(nodes.map(({ id }) => id)),
    fields: ends,
    fixes: listGraphFixes(
      () => `list them ${lists.field ? `in "${lists.field}"` : 'with the other edges'}`,
    ),
  });
  account.inspect(tree);
  for (const node of lists.nodes ? nodes : []) inspectFields(node, node.id, account);
  const edges = readEdges(lists, nodes, file).map((edge) => {
    inspectFields(edge, edge.source, account);
    return edge;
  });
  const format = collectListed(into, lists.format, nodes, edges);
  account.warnings().forEach(into.warn);
  const hasWeight =
    weight !== undefined && lists.edges.some((edge) => isNumeric(toRecord(edge)[weight]));
  return {
    format,
    mayBeArcs: isArc === undefined,
    title: title.filter(Boolean).join('\n'),
    ...(hasWeight && reading.weight === undefined && { weight }),
  };
}

/** Inspects the fields of a node or an edge that are more than an attribute. */
function inspectFields(
  { values, place }: ListedNode | ListedEdge,
  node: string,
  account: Account,
): void {
  for (const [name, value] of values) {
    if (isObject(value) || (value !== null && mayNamePeers(name)))
      account.inspect(sampleValue(name, value), `${place.field}.${name}`, node);
  }
}
