import { inputError, msg, type Place, setting } from '../../base/errors/index.ts';
import { isObject, isRecord, toRecord, type UnknownRecord } from '../../base/schema/record.ts';
import type { GraphSource } from '../source.ts';
import { type Collector, createCollector, type FileMetadata } from './collector.ts';
import { parseJson } from './json-text.ts';
import { findLatencyNames } from './latency-names.ts';
import { collectListed, type ListedEdge, type ListedNode } from './listed-graph.ts';
import { findNamedEndpoints } from './lists/names.ts';
import { isNumeric } from './numeric-attributes.ts';
import { checkMemory } from './read-text.ts';
import type { Reading } from './reading.ts';
import { wholeText } from './text.ts';
import { addListedNodes } from './trees/irregular.ts';
import { parseJsonTree } from './trees/json.ts';
import { ID } from './trees/peers.ts';
import { collectTree } from './trees/to-graph.ts';
import { type TreeFile, toValue } from './trees/tree.ts';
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

/** The node and edge lists in a JSON file, and the field names and conventions of the program that wrote it. */
interface Lists {
  readonly format: string;
  /** Absent if the nodes are defined only by the endpoints of the edges. */
  readonly nodes?: readonly unknown[];
  readonly edges: readonly unknown[];
  /** The name of the field that holds the edges, for messages. */
  readonly field: string;
  /** The names of a node's id and label fields. The id defaults to `id` or `name`; by default there is no label. */
  readonly id?: string;
  readonly label?: string;
  /** The names of an edge's two endpoint fields. */
  readonly ends?: readonly [string, string];
  /** Absent if the file does not say whether edges are directed. */
  readonly isArc?: ((edge: UnknownRecord) => boolean) | undefined;
  /** The name of the edge field that is used as the weight by default. */
  readonly weight?: string;
}

/**
 * Reads a graph from a JSON file, in any format that `parseNodeLink` accepts.
 *
 * @throws GossipError in the same cases as `parseNodeLink`, and also if the file is a Kubernetes resource
 */
export async function readJson(
  chunks: AsyncGenerator<Uint8Array>,
  into: Collector,
): Promise<FileMetadata> {
  const about = collectJson(await wholeText(chunks, into, MAX_BYTES), into);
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
    'this JSON is neither a graph nor a resource: a graph must have "nodes" and "links", as written by node_link_data in networkx, or edges with a "source" and a "target", or nodes whose "peers" are the ids of other nodes; a resource must have an apiVersion',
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
  if (reading.columns !== undefined)
    into.warn(
      msg`${setting({ columns: reading.columns })} has no effect: this file is not a table.`,
    );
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
  const nodes = addListedNodes(readNodes(lists, file), beside);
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

/** Returns the lists in the file that the nodes and edges come from. */
function findUsedLists(json: UnknownRecord, { field, nodes }: Lists): unknown[] {
  const holders = [json, json.result, json.elements].map(toRecord);
  const inside = holders.flatMap((holder) => [holder[field], nodes && holder.nodes]);
  return [json, json.elements, ...inside].filter(Array.isArray);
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

/** Detects which program wrote the JSON, and returns its node and edge lists. */
function findLists(json: UnknownRecord, file: string): Lists | null {
  const { nodes, directed, channels = toRecord(json.result).channels } = json;
  if (directed !== undefined && typeof directed !== 'boolean')
    throw inputError('it must be true or false', { place: { file, field: 'directed' } });
  const isArc = directed === undefined ? undefined : () => directed;
  const field = json.links === undefined ? 'edges' : 'links';
  const edges = json[field];

  if (
    Array.isArray(nodes) &&
    Array.isArray(edges) &&
    (has(edges, 'source') || !has(edges, 'data'))
  ) {
    if (json.links !== undefined && json.edges !== undefined)
      throw inputError('the file has both "links" and "edges"; remove one of them', {
        place: file,
      });
    if (has(nodes, 'pub_key') && !has(edges, 'source') && !has(nodes, 'id')) {
      const ends = ['node1_pub', 'node2_pub'] as const;
      return {
        format: 'channel graph of lnd',
        nodes,
        edges,
        field,
        id: 'pub_key',
        ends,
        ...CHANNELS,
      };
    }
    const isByKey = has(nodes, 'key') && !has(nodes, 'id') && !has(nodes, 'name');
    if (!isByKey || typeof toRecord(edges[0]).source === 'number')
      return {
        format: 'node-link JSON',
        nodes,
        edges: arePairs(edges) ? edges.map(toEdge) : edges,
        field,
        isArc,
        ...inferEndpointFields(edges),
      };
    const flat = (item: unknown) => {
      const { attributes, ...rest } = toRecord(item);
      return { ...toRecord(attributes), ...rest };
    };
    return {
      format: 'JSON of graphology',
      nodes: nodes.map(flat),
      edges: edges.map(flat),
      field,
      id: 'key',
      isArc: (edge) => toRecord(json.options).type !== 'undirected' && edge.undirected !== true,
    };
  }
  if (Array.isArray(nodes) && Array.isArray(json.adjacency)) {
    const arcs = json.adjacency.flatMap((peers, node) =>
      [peers].flat().map((peer) => {
        const { id: target, ...values } = toRecord(peer);
        return { ...values, source: toRecord(nodes[node]).id, target };
      }),
    );
    return {
      format: 'adjacency data of networkx',
      nodes,
      edges: arcs,
      field: 'adjacency',
      id: 'id',
    };
  }
  const elements = toRecord(json.elements ?? json);
  const all: unknown[] = Array.isArray(elements)
    ? elements
    : [elements.nodes ?? [], elements.edges ?? []].flat();
  if (has(all, 'data') && !has(all, 'source')) {
    const items = all.map((element) => toRecord(toRecord(element).data));
    const isEdge = (item: UnknownRecord) => item.source !== undefined && item.target !== undefined;
    // If the file has a separate node list, use the length of that list to tell which items are nodes. This is safer
    // than `isEdge`, because a node may have an attribute named "source".
    const count = Array.isArray(elements.nodes) ? elements.nodes.length : undefined;
    return {
      format: 'JSON of Cytoscape',
      field: 'edges',
      id: 'id',
      label: 'name',
      isArc,
      nodes: count === undefined ? items.filter((item) => !isEdge(item)) : items.slice(0, count),
      edges: count === undefined ? items.filter(isEdge) : items.slice(count),
    };
  }
  if (has(channels, 'destination')) {
    const ends = ['source', 'destination'] as const;
    return {
      format: 'channels of Core Lightning',
      edges: deduplicateChannels(channels as unknown[]),
      field: 'channels',
      ends,
      ...CHANNELS,
    };
  }
  const list = Array.isArray(json) ? json : nodes === undefined && edges;
  const plain = { format: 'JSON list of edges', field: list === edges ? field : '', isArc };
  if ((has(list, 'source') && has(list, 'target')) || (has(list, 'from') && has(list, 'to')))
    return { ...plain, edges: list as unknown[], ...inferEndpointFields(list) };
  return Array.isArray(list) && arePairs(list) ? { ...plain, edges: list.map(toEdge) } : null;
}

function inferEndpointFields(list: unknown): Pick<Lists, 'ends'> {
  if (has(list, 'source')) return {};
  if (has(list, 'from')) return { ends: ['from', 'to'] };
  const names = Object.keys(toRecord(toRecord(list)[0]));
  const ends = findNamedEndpoints([{ cells: names }]);
  return ends === null ? {} : { ends: [names[ends[0]], names[ends[1]]] };
}

function toEdge([source, target, more]: readonly unknown[]): UnknownRecord {
  return { ...(typeof more === 'object' ? more : { weight: more }), source, target };
}

/** Checks whether the first item of a list has a field. */
function has(list: unknown, key: string): boolean {
  return Array.isArray(list) && toRecord(list[0])[key] !== undefined;
}

/** Defaults for Lightning Network channels. Payments flow in both directions, and the capacity is in satoshis. */
const CHANNELS = { isArc: () => false, weight: 'capacity' };

/**
 * Keeps one entry per channel. Core Lightning lists a channel once for each direction, with the fees for that
 * direction.
 */
function deduplicateChannels(channels: readonly unknown[]): UnknownRecord[] {
  const found = new Map<unknown, UnknownRecord>();
  for (const channel of channels) {
    const { source, destination, short_channel_id: id, satoshis, amount_msat } = toRecord(channel);
    // Older versions write "1000msat".
    const msat = typeof amount_msat === 'string' ? Number.parseInt(amount_msat, 10) : amount_msat;
    const capacity = typeof msat === 'number' ? msat / 1000 : satoshis;
    if (!found.has(id)) found.set(id ?? {}, { source, destination, capacity });
  }
  return [...found.values()];
}

/**
 * Checks whether the rows are unambiguously edges. A row of three numbers could be an adjacency list, and two rows of
 * two numbers could be a matrix.
 */
function arePairs(rows: readonly unknown[]): rows is unknown[][] {
  const isEdge = (row: unknown) =>
    Array.isArray(row) &&
    (row.length === 2 ||
      (row.length === 3 &&
        (typeof row[2] === 'object' || (!isNumeric(row[0]) && isNumeric(row[2])))));
  const isSquare = rows.length === 2 && rows.flat().every(isNumeric);
  return rows.length > 0 && !isSquare && rows.every(isEdge);
}

/** Reads the nodes. If no field tells them apart, their 0-based positions in the list are their ids. */
function readNodes(lists: Lists, file: string): ListedNode[] {
  const { nodes, edges, field, label, ends = ENDS } = lists;
  if (nodes === undefined) {
    const ids = edges.flatMap((edge, index) =>
      ends.map((end) => readId(edge, end, { file, field: `${field}[${index}]` })),
    );
    return Array.from(new Set(ids), (id) => ({ id, values: [], place: { file } }));
  }
  const key = lists.id ?? findIdField(nodes, edges, ends);
  return nodes.map((item, index) => {
    const place = { file, field: `nodes[${index}]` };
    if (typeof item === 'string' || Number.isSafeInteger(item))
      return { id: String(item), values: [], place };
    if (!isObject(item))
      throw inputError('a node must be an id, or an object such as {"id": "ann"}', { place });
    const name = label && (item as UnknownRecord)[label];
    return {
      id: key === undefined ? String(index) : readId(item, key, place),
      // Ignore a display name that is not a valid label: it may be empty or span several lines.
      label: typeof name === 'string' && /^\P{Cc}{1,1000}$/u.test(name) ? name : undefined,
      values: Object.entries(item).filter(([name]) => name !== key),
      place,
    };
  });
}

/** Returns the field that identifies the nodes: `id`, `name`, or else one such as `node_id` that an edge refers to. */
function findIdField(
  nodes: readonly unknown[],
  edges: readonly unknown[],
  ends: readonly string[],
): string | undefined {
  const valuesOf = (key: string) => nodes.map((node) => toRecord(node)[key]);
  const endsOf = (edge: unknown) => ends.map((end) => toRecord(edge)[end]);
  const key = ['id', 'name'].find((name) => valuesOf(name).some((id) => id !== undefined));
  if (key === undefined) {
    const named = edges
      .slice(0, 100)
      .flatMap(endsOf)
      .filter((id) => typeof id === 'string' && !isNumeric(id));
    const isNamed = (name: string) =>
      ID.test(name) && !new Set(valuesOf(name)).isDisjointFrom(new Set(named));
    return Object.keys(toRecord(nodes[0])).find(isNamed);
  }
  const ids = valuesOf(key);
  // Two nodes with the same name stay two if the edges give positions.
  const areRepeatedNames =
    new Set(ids).size < ids.length && ids.every((id) => typeof id === 'string' && !isNumeric(id));
  const isByPosition = (edge: unknown) => endsOf(edge).every((end) => typeof end === 'number');
  return areRepeatedNames && edges.length > 0 && edges.every(isByPosition) ? undefined : key;
}

const ENDS = ['source', 'target'] as const;

/**
 * Reads the edges, which refer to nodes by id. If the node ids are strings, a numeric endpoint is instead an index into
 * the node list, as in d3 and in version 1 of networkx. Such an index is rejected as ambiguous if it is also the id of
 * a different node.
 */
function* readEdges(
  lists: Lists,
  nodes: readonly ListedNode[],
  file: string,
): Generator<ListedEdge> {
  const { edges, field, ends = ENDS, isArc } = lists;
  const hasPositions =
    lists.id === undefined &&
    lists.nodes?.every((node) => typeof (isObject(node) ? node.id : node) !== 'number');
  const ids = new Set(hasPositions ? nodes.map(({ id }) => id) : []);
  const find = (edge: UnknownRecord, end: string, place: Place): string => {
    const id = readId(edge, end, place);
    const atPosition =
      hasPositions && typeof edge[end] === 'number' ? nodes[Number(id)]?.id : undefined;
    if (atPosition === undefined || atPosition === id || !ids.has(id)) return atPosition ?? id;
    throw inputError(
      `${id} is ambiguous, because it is both the id of one node and the list index of another: put ids in quotes`,
      {
        place: within(place, end),
      },
    );
  };
  const areNumbered = nodes.every(({ id }, index) => id === `${index}`);
  const nested = findNestedFields(lists);
  for (const [index, item] of edges.entries()) {
    const edge = toRecord(item);
    const place = { file, field: `${field}[${index}]` };
    const [source, target] = ends.map((end) => find(edge, end, place));
    const values = Object.entries(edge).filter(([name]) => name !== ends[0] && name !== ends[1]);
    yield {
      source,
      target,
      isArc: isArc?.(edge) ?? false,
      isByPosition:
        hasPositions &&
        typeof edge[ends[0]] === 'number' &&
        (areNumbered || source !== `${edge[ends[0]]}`),
      values:
        nested.size > 0
          ? values.flatMap((pair) => (nested.has(pair[0]) ? flattenField(pair) : [pair]))
          : values,
      place,
    };
  }
}

/**
 * Returns the objects on edges whose fields become attributes. None do if they would compete with a plain latency. Beside a
 * list of nodes only those with a latency do, because exports such as lnd's have more details than a graph has attributes.
 */
function findNestedFields({ edges, nodes }: Lists): Set<string> {
  const plainNames = new Set<string>();
  const nestedNames = new Map<string, Set<string>>();
  for (const item of edges) {
    const edge = toRecord(item);
    for (const name in edge) {
      const value = edge[name];
      if (!isRecord(value)) {
        plainNames.add(name);
        continue;
      }
      if (!nestedNames.has(name)) nestedNames.set(name, new Set());
      for (const key in value) nestedNames.get(name)!.add(key);
    }
  }
  if (findLatencyNames([...plainNames]).length > 0) return new Set();
  const hasLatency = (name: string) =>
    findLatencyNames(Array.from(nestedNames.get(name)!, (key) => `${name}.${key}`)).length > 0;
  return new Set(nestedNames.keys().filter((name) => nodes === undefined || hasLatency(name)));
}

/** Names the fields of a nested object as the columns of a table are named: "rtt.avg". */
function flattenField([name, value]: [string, unknown]): [string, unknown][] {
  if (!isRecord(value)) return [[name, value]];
  return Object.entries(value).map(([key, nested]) => [`${name}.${key}`, nested]);
}

/**
 * Returns an id as a string. networkx names the nodes of a grid with tuples and writes them as arrays, so [0, 1] is
 * converted back to "(0, 1)".
 */
function readId(item: unknown, key: string, place: Place): string {
  const id = toRecord(item)[key];
  if (typeof id === 'string' || Number.isSafeInteger(id)) return String(id);
  if (Array.isArray(id) && id.length > 1 && id.every(Number.isSafeInteger))
    return `(${id.join(', ')})`;
  throw inputError(
    id === undefined ? 'this field is missing' : 'it must be a string or an integer',
    {
      place: within(place, key),
    },
  );
}

function within(place: Place, key: string): Place {
  return { ...place, field: `${place.field}.${key}` };
}
