import { inputError, msg, type Place, setting } from '../../base/errors/index.ts';
import { isObject, isRecord, toRecord, type UnknownRecord } from '../../base/schema/record.ts';
import { quoted } from '../../base/text/index.ts';
import type { GraphSource } from '../source.ts';
import { type Collector, createCollector, type FileMetadata } from './collector.ts';
import { findLatencyNames } from './latency-names.ts';
import { collectListed, type ListedEdge, type ListedNode } from './listed-graph.ts';
import { isNumeric } from './numeric-attributes.ts';
import type { Reading } from './reading.ts';
import { wholeText } from './text.ts';
import { parseJsonTree } from './trees/json.ts';
import { collectTree } from './trees/to-graph.ts';
import { type TreeFile, toValue } from './trees/tree.ts';
import { describeFile } from './trees/unwrap.ts';

const MAX_BYTES = 256 << 20;

/** Matches JSON that may contain numeric ids that `JSON.parse` would round. */
const longId = /"(id|name|source|target|from|to)"\s*:\s*-?(\d{16}|\d+[.eE])|^\s*\[\s*\[/;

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
    collectLists(toRecord(toValue(tree.root)), into, describeFile(tree)) ?? collectTree(tree, into);
  return about && into.finish({ ...about, format: about.format.replace('JSON', 'YAML') });
}

function collectJson(text: string, into: Collector): FileMetadata | null {
  const { file } = into;
  const json = parseJson(file, text);
  if (json === null || json.apiVersion !== undefined) return null;
  const about = collectLists(json, into) ?? collectTree(parseJsonTree(file, text), into);
  if (about !== null) return about;
  throw inputError(
    'this JSON is neither a graph nor a resource: a graph must have "nodes" and "links", as written by node_link_data in networkx, or edges with a "source" and a "target", or nodes whose "peers" are the ids of other nodes; a resource must have an apiVersion',
    { place: file },
  );
}

function hasBothLists({ nodes, links, edges }: UnknownRecord): boolean {
  return Array.isArray(nodes) && Array.isArray(links ?? edges);
}

/** Returns null if the value is in no program's format, even below a wrapping key. */
function collectLists(root: UnknownRecord, into: Collector, title?: string): FileMetadata | null {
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
  const { isArc, weight } = lists;
  const skipped = Object.keys(Array.isArray(json) ? {} : json).find(
    (key) =>
      /edge|link/i.test(key) &&
      key !== lists.field &&
      Array.isArray(json[key]) &&
      json[key].length > 0,
  );
  if (skipped !== undefined)
    into.warn(`skipped ${quoted(skipped)}: only "${lists.field}" is read.`);
  const nodes = readNodes(lists, file);
  const hasWeight =
    weight !== undefined && lists.edges.some((edge) => isNumeric(toRecord(edge)[weight]));
  return {
    format: collectListed(into, lists.format, nodes, readEdges(lists, nodes, file)),
    mayBeArcs: isArc === undefined,
    title: title ?? (lists.nodes ? undefined : readTitle(json, file)),
    ...(hasWeight && reading.weight === undefined && { weight }),
  };
}

/** Returns what the fields beside a list of edges say about it, such as its unit. */
function readTitle(json: UnknownRecord, file: string): string {
  const fields = JSON.stringify(json, (_, value) => (Array.isArray(value) ? null : value));
  return describeFile(parseJsonTree(file, fields));
}

/**
 * Parses JSON. Returns null if the text is not valid JSON but contains "apiVersion", since it is then probably a
 * Kubernetes resource in YAML.
 */
function parseJson(file: string, text: string): UnknownRecord | null {
  const parse = (json: string): UnknownRecord =>
    toRecord(JSON.parse(json, longId.test(json) ? (keepNumber as () => unknown) : undefined));
  try {
    try {
      return parse(text);
    } catch {
      // Python writes NaN and Infinity, which are not valid JSON. Retry with null in their place.
      return parse(
        text.replace(/"[^"\\]*(?:\\.?[^"\\]*)*"?|NaN|-?Infinity/gs, (word) =>
          word[0] === '"' ? word : 'null',
        ),
      );
    }
  } catch (cause) {
    if (text.includes('apiVersion')) return null;
    const reason =
      cause instanceof RangeError
        ? 'the JSON is nested too deeply'
        : (cause as Error).message.replace(/\s+/g, ' ');
    throw inputError(`invalid JSON: ${reason}`, { place: file, cause });
  }
}

/** Keeps a number as its source text unless it is a safe integer, because `JSON.parse` could change it. */
function keepNumber(_key: string, value: unknown, { source }: { source: string }): unknown {
  return typeof value === 'number' && !Number.isSafeInteger(value) ? source : value;
}

/** Detects which program wrote the JSON, and returns its node and edge lists. */
function findLists(json: UnknownRecord, file: string): Lists | null {
  const { nodes, directed, channels = toRecord(json.result).channels } = json;
  if (directed !== undefined && typeof directed !== 'boolean')
    throw inputError('it must be true or false', { place: { file, field: 'directed' } });
  const isArc = directed === undefined ? undefined : () => directed;
  const field = json.links === undefined ? 'edges' : 'links';
  const edges = json[field];
  const inferEndpointFields = (list: unknown) =>
    has(list, 'from') && !has(list, 'source') ? { ends: ['from', 'to'] as const } : {};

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
        edges,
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
  if (Array.isArray(list) && arePairs(list)) {
    const objects = list.map(([source, target, more]) => ({
      ...(typeof more === 'object' ? more : { weight: more }),
      source,
      target,
    }));
    return { ...plain, edges: objects };
  }
  return null;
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

/** Reads the nodes. If they have neither an id nor a name, their 0-based positions in the list are their ids. */
function readNodes(
  { nodes, edges, field, id, label, ends = ENDS }: Lists,
  file: string,
): ListedNode[] {
  if (nodes === undefined) {
    const ids = edges.flatMap((edge, index) =>
      ends.map((end) => readId(edge, end, { file, field: `${field}[${index}]` })),
    );
    return Array.from(new Set(ids), (id) => ({ id, values: [], place: { file } }));
  }
  const key =
    id ?? ['id', 'name'].find((key) => nodes.some((item) => toRecord(item)[key] !== undefined));
  return nodes.map((item, index) => {
    const place = { file, field: `nodes[${index}]` };
    if (!isObject(item))
      throw inputError('a node must be an object, such as {"id": "ann"}', { place });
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
    lists.id === undefined && lists.nodes?.every((node) => typeof toRecord(node).id !== 'number');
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
  const isNested = lists.nodes === undefined && needsFlattening(edges);
  for (const [index, item] of edges.entries()) {
    const edge = toRecord(item);
    const place = { file, field: `${field}[${index}]` };
    const [source, target] = ends.map((end) => find(edge, end, place));
    const values = Object.entries(edge).filter(([name]) => name !== ends[0] && name !== ends[1]);
    yield {
      source,
      target,
      isArc: isArc?.(edge) ?? false,
      values: isNested ? values.flatMap(flattenField) : values,
      place,
    };
  }
}

/** Checks whether edges have nested objects, and no plain latency with which the numbers in them would compete. */
function needsFlattening(edges: readonly unknown[]): boolean {
  const plainNames = new Set<string>();
  let hasObjects = false;
  for (const item of edges) {
    const edge = toRecord(item);
    for (const name in edge) {
      if (isRecord(edge[name])) hasObjects = true;
      else plainNames.add(name);
    }
  }
  return hasObjects && findLatencyNames([...plainNames]).length === 0;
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
