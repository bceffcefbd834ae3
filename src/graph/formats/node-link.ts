import { inputError, type Place } from '../../base/errors/index.ts';
import { createPairList, type PairList } from '../pair-list.ts';
import type { GraphSource } from '../source.ts';
import { countUnused, type Unused } from './file-source.ts';
import {
  countAttributes,
  indexNodes,
  type ListedNode,
  listedSource,
  nodeAttributes,
} from './listed-graph.ts';
import { readText } from './read-text.ts';

const mostBytes = 256 << 20;

/** Ids that JSON.parse may round. */
const longId = /"(id|name|source|target)"\s*:\s*-?(\d{16}|\d+[.eE])/;

type Item = Readonly<Record<string, unknown>>;

/**
 * Reads the node-link JSON of networkx and d3.
 *
 * @throws GossipError as parseNodeLink does, and if the file is a resource
 */
export async function readNodeLink(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
): Promise<GraphSource> {
  const source = parseNodeLink(file, await readText(file, chunks, mostBytes));
  if (source !== null) return source;
  throw inputError(`this file is a Kubernetes resource; use the graph's own file`, { place: file });
}

/**
 * Parses a graph such as {"nodes": [{"id": "ann"}, …], "links": [{"source": "ann", "target": "bob"}, …]}. It may have
 * "edges" instead of "links" and "name" instead of "id". Returns null if the text has an apiVersion, because it is then
 * a resource.
 *
 * @throws GossipError with the field, for directed graphs and all other JSON
 */
export function parseNodeLink(file: string, text: string): GraphSource | null {
  const json = parseJson(file, text);
  if (json === null || json.apiVersion !== undefined) return null;
  const { nodes: items, directed = false } = json;
  const field = json.links === undefined ? 'edges' : 'links';
  const links = json[field];
  if (!Array.isArray(items) || !Array.isArray(links)) {
    throw inputError(
      'this JSON is neither a graph nor a resource: a graph has "nodes" and "links" (networkx: node_link_data), a resource has an apiVersion',
      { place: file },
    );
  }
  if (json.links !== undefined && json.edges !== undefined) {
    throw inputError('the file has both "links" and "edges"; remove one of them', {
      place: file,
    });
  }
  if (directed !== false) {
    const value = typeof directed === 'object' ? 'an object' : JSON.stringify(directed);
    throw inputError(
      `"directed" is ${value.slice(0, 60)}, but exchanges go in both directions: convert the graph to an undirected one (networkx: graph.to_undirected())`,
      { place: file },
    );
  }
  const unused: Unused = new Map();
  for (const [key, list] of Object.entries(json)) {
    // Hyperedges are an example.
    if (Array.isArray(list) && list.length > 0 && list !== items && list !== links) {
      countUnused(unused, key, list.length);
    }
  }
  const nodes = readNodes(items, file, unused);
  const numbered = items.some(({ id }) => typeof id === 'number');
  const edges = readEdges(links, nodes, numbered, { file, field }, unused);
  return listedSource(file, nodes, edges, unused);
}

/** Parses JSON. Returns null for a YAML resource in a file with the extension .json. */
function parseJson(file: string, text: string): Item | null {
  try {
    const json = longId.test(text)
      ? JSON.parse(text, keepNumber as () => unknown)
      : JSON.parse(text);
    return Object(json);
  } catch (cause) {
    if (text.includes('apiVersion')) return null;
    const reason =
      cause instanceof RangeError
        ? 'the JSON is nested too deeply'
        : (cause as Error).message.replace(/\s+/g, ' ');
    throw inputError(`invalid JSON: ${reason}`, { place: file, cause });
  }
}

/** Keeps a number as text if JSON.parse would change it. */
function keepNumber(_key: string, value: unknown, { source }: { source: string }): unknown {
  return typeof value === 'number' && !Number.isSafeInteger(value) ? source : value;
}

/** Reads nodes. If they have no id and no name, their positions in the list are their ids, from 0. */
function readNodes(items: readonly unknown[], file: string, unused: Unused): ListedNode[] {
  const key = ['id', 'name'].find((key) => items.some((item) => Object(item)[key] !== undefined));
  return items.map((item, index) => {
    const place = { file, field: `nodes[${index}]` };
    if (typeof item !== 'object' || item === null) {
      throw inputError('a node must be an object, such as {"id": "ann"}', { place });
    }
    const attributes = nodeAttributes(item, unused, key);
    const id = key === undefined ? String(index) : idOf(item, key, place);
    return { id, label: undefined, attributes, place };
  });
}

/**
 * Reads the links, which refer to nodes by their ids. If ids are texts, a number is a node's position in the list, as
 * in d3 and networkx 1. It is refused if another node has it as its id.
 */
function readEdges(
  links: readonly unknown[],
  nodes: readonly ListedNode[],
  numbered: boolean,
  list: Place,
  unused: Unused,
): PairList {
  const indices = indexNodes(nodes);
  const find = (link: unknown, end: 'source' | 'target', place: Place): number => {
    const id = idOf(link, end, place);
    const index = indices.get(id);
    const isPlace =
      !numbered && typeof Object(link)[end] === 'number' && nodes[Number(id)] !== undefined;
    if (isPlace && index !== undefined && index !== Number(id)) {
      throw inputError(
        `${id} is both the id of one node and the position of another: put ids in quotes`,
        {
          place: within(place, end),
        },
      );
    }
    if (isPlace) return Number(id);
    if (index !== undefined) return index;
    throw inputError(`unknown node id ${JSON.stringify(id.slice(0, 60))}`, {
      place: within(place, end),
    });
  };
  const edges = createPairList();
  links.forEach((link, index) => {
    const place = { ...list, field: `${list.field}[${index}]` };
    edges.push(find(link, 'source', place), find(link, 'target', place));
    countAttributes(unused, 'edge', link, ['source', 'target']);
  });
  return edges;
}

/** Returns the text of an id. networkx writes the tuple (0, 1), which names a node of a grid, as [0, 1]. */
function idOf(item: unknown, key: string, place: Place): string {
  const id = Object(item)[key];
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
