import { inputError } from '../base/errors/index.ts';
import { type BuiltGraph, buildFromEdges } from './csr.ts';
import type { Graph } from './graph.ts';
import { type CompactPairs, createCompactPairs } from './pair-list.ts';
import { firstFrom } from './search.ts';

export { type BuiltGraph, graphFromEdges } from './csr.ts';

/**
 * The name of a node in a file. A numeric label must be a non-negative safe integer. The number 7 and the string "7"
 * name the same node.
 */
export type Label = string | number;

/** Collects the nodes and edges of a file, in the file's order. */
export interface GraphBuilder {
  addNode(label: Label): void;
  /** Adds an edge, and its nodes if they are new. */
  addEdge(a: Label, b: Label): void;
  /** Builds the graph. The builder is empty afterwards. */
  build(): BuiltGraph;
  /** Assigns node indices, and returns the edges in insertion order. The builder is empty afterwards. */
  list(): NumberedEdges;
}

/** Nodes with their indices assigned, and edges that still include self-loops and duplicates. */
interface NumberedEdges {
  readonly nodes: Pick<Graph, 'nodeCount' | 'numbers' | 'labels'>;
  readonly sources: Uint32Array;
  readonly targets: Uint32Array;
}

/** Takes the place of the second endpoint in `pairs` when a node is added without an edge. */
const NO_NODE = -1;

/** Maximum size of a JavaScript Map. */
const MAX_TEXT_LABELS = 2 ** 24 - 1;

/**
 * Creates a graph builder. If all labels are non-negative integers in canonical form (no sign, no leading zero, at most
 * 2^53 - 1), they become the numeric node ids, and nodes are indexed in ascending order of id. The builder then needs 8
 * to 16 bytes per edge until `build`, so it can handle tens of millions of edges. If any other label occurs, all labels
 * are treated as strings. Nodes are then indexed from 0 in order of first occurrence, and there may be at most
 * 16,777,215 of them.
 */
export function createGraphBuilder(): GraphBuilder {
  // As long as all labels are integers, `texts` is null and `pairs` holds the labels themselves. After the first
  // non-integer label, `texts` maps each label to an index, and `pairs` holds those indices.
  let pairs = createCompactPairs();
  let texts: Map<string, number> | null = null;
  let largest = -1;

  function list(): NumberedEdges {
    const collected = pairs;
    const labels = texts === null ? null : [...texts.keys()];
    pairs = createCompactPairs();
    texts = null;
    const { nodeCount, numbers, nodeOf } =
      labels === null
        ? orderNumbers(collected, largest)
        : { nodeCount: labels.length, numbers: null, nodeOf: (index: number) => index };
    largest = -1;
    return { nodes: { nodeCount, numbers, labels }, ...drainEdges(collected, nodeOf) };
  }

  return {
    list,
    addNode(label) {
      if (texts === null) {
        const integer = parseIntegerLabel(label);
        if (integer > largest) largest = integer;
        if (integer >= 0) return pairs.push(integer, NO_NODE);
        texts = convertToTextLabels(pairs);
      }
      pairs.push(internLabel(texts, String(label)), NO_NODE);
    },
    addEdge(a, b) {
      if (texts === null) {
        const first = parseIntegerLabel(a);
        const second = parseIntegerLabel(b);
        largest = Math.max(largest, first, second);
        if (first >= 0 && second >= 0) return pairs.push(first, second);
        texts = convertToTextLabels(pairs);
      }
      pairs.push(internLabel(texts, String(a)), internLabel(texts, String(b)));
    },
    build() {
      const { nodes, sources, targets } = list();
      const built = buildFromEdges(nodes.nodeCount, sources, targets);
      return { ...built, graph: { ...built.graph, ...nodes } };
    },
  };
}

/** Returns the non-negative integer that a label represents, or -1 if the label is not an integer in canonical form. */
export function parseIntegerLabel(label: Label): number {
  if (typeof label === 'number') return label;
  if (!/^(0|[1-9]\d{0,15})$/.test(label)) return -1;
  const integer = Number(label);
  return integer <= Number.MAX_SAFE_INTEGER ? integer : -1;
}

function internLabel(texts: Map<string, number>, text: string): number {
  const known = texts.get(text);
  if (known !== undefined) return known;
  if (texts.size === MAX_TEXT_LABELS) {
    throw inputError(
      `the graph has more than ${MAX_TEXT_LABELS} nodes with text labels: use integers as labels`,
    );
  }
  // Copy the string, because a slice would keep its whole source string in memory.
  texts.set(` ${text}`.slice(1), texts.size);
  return texts.size - 1;
}

function convertToTextLabels(pairs: CompactPairs): Map<string, number> {
  const texts = new Map<string, number>();
  pairs.map((id) => (id === NO_NODE ? NO_NODE : internLabel(texts, String(id))));
  return texts;
}

function drainEdges(
  pairs: CompactPairs,
  nodeOf: (id: number) => number,
): Omit<NumberedEdges, 'nodes'> {
  const sources = new Uint32Array(pairs.length);
  const targets = new Uint32Array(pairs.length);
  let edges = 0;
  for (const chunk of pairs.drain()) {
    for (let i = 0; i < chunk.length; i += 2) {
      if (chunk[i + 1] === NO_NODE) continue;
      sources[edges] = nodeOf(chunk[i]);
      targets[edges++] = nodeOf(chunk[i + 1]);
    }
  }
  return { sources: sources.subarray(0, edges), targets: targets.subarray(0, edges) };
}

/** The distinct ids of a file in ascending order, and the mapping from id to node index. */
interface NodeNumbers {
  readonly nodeCount: number;
  /** Null if the ids are 0..nodeCount-1. */
  readonly numbers: Float64Array | null;
  nodeOf(id: number): number;
}

/**
 * Assigns node indices to the ids in a list of pairs, in ascending order of id. Negative entries are ignored.
 *
 * The mapping uses a lookup table indexed by id, unless that table would need more memory than sorting the ids. In that
 * case it uses binary search in the sorted ids. A Map cannot be used, because it holds at most 2^24 entries.
 */
function orderNumbers(pairs: CompactPairs, largest: number): NodeNumbers {
  return largest < 4 * pairs.length + 1024 && largest < 2 ** 32 - 1
    ? orderByTable(pairs, largest)
    : orderBySorting(pairs);
}

function orderByTable(pairs: CompactPairs, largest: number): NodeNumbers {
  const table = new Uint32Array(largest + 1);
  for (const chunk of pairs.chunks()) {
    for (let i = 0; i < chunk.length; i++) if (chunk[i] >= 0) table[chunk[i]] = 1;
  }
  let nodeCount = 0;
  for (let id = 0; id <= largest; id++) nodeCount += table[id];
  if (nodeCount === largest + 1) return { nodeCount, numbers: null, nodeOf: (id) => id };

  const numbers = new Float64Array(nodeCount);
  let node = 0;
  for (let id = 0; id <= largest; id++) {
    if (table[id] === 0) continue;
    numbers[node] = id;
    table[id] = node++;
  }
  return { nodeCount, numbers, nodeOf: (id) => table[id] };
}

function orderBySorting(pairs: CompactPairs): NodeNumbers {
  const ids = new Float64Array(2 * pairs.length);
  let length = 0;
  for (const chunk of pairs.chunks()) {
    for (let i = 0; i < chunk.length; i++) if (chunk[i] >= 0) ids[length++] = chunk[i];
  }
  ids.subarray(0, length).sort();
  let nodeCount = 0;
  for (let i = 0; i < length; i++) {
    if (i === 0 || ids[i] !== ids[i - 1]) ids[nodeCount++] = ids[i];
  }
  const numbers = ids.slice(0, nodeCount);
  return { nodeCount, numbers, nodeOf: (id) => firstFrom(numbers, id, 0, nodeCount - 1) };
}
