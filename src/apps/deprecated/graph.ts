/** The deprecated module `gossip/graph`, kept for programs that were written against earlier releases. */

export {
  /** @deprecated Internal to gossip; there is no replacement. */
  wordsOfHash,
} from '../../base/random/seeds.ts';
export {
  /** @deprecated Read `offsets` and `neighbors` of the graph. */
  adjacencyLines,
  /** @deprecated Read `offsets` and `neighbors` of the graph. */
  adjacencyText,
} from '../../graph/adjacency-text.ts';
export {
  /** @deprecated Use `readGraph` from `gossip`. */
  type BuiltGraph,
  /** @deprecated Use `readGraph` from `gossip`. */
  createGraphBuilder,
  /** @deprecated Use `readGraph` from `gossip`. */
  type GraphBuilder,
  /** @deprecated Use `readGraph` from `gossip`. */
  graphFromEdges,
  /** @deprecated Use `readGraph` from `gossip`. */
  type Label,
  /** @deprecated Internal to gossip; there is no replacement. */
  parseIntegerLabel as integerOf,
} from '../../graph/builder.ts';
export {
  /** @deprecated Use `gossip measure`. */
  type Components,
  /** @deprecated Use `gossip measure`. */
  components,
} from '../../graph/components.ts';
export {
  /** @deprecated Internal to gossip; there is no replacement. */
  contentHash,
  /** @deprecated Internal to gossip; there is no replacement. */
  sourceHash,
} from '../../graph/content-hash.ts';
export {
  /** @deprecated Use `graph.offsets[node + 1] - graph.offsets[node]`. */
  degreeOf,
  /** @deprecated Use `Graph` from `gossip/measures`. */
  type Graph,
  /** @deprecated Read `graph.labels`. */
  labelOf,
  /** @deprecated Use `graph.numbers?.[node] ?? node`. */
  numberOf,
  reverseEdges,
  shareGraph,
} from '../../graph/graph.ts';
export {
  /** @deprecated Use `gossip run --order-nodes`. */
  NODE_ORDERS,
  /** @deprecated Use `gossip run --order-nodes`. */
  orderNodes,
} from '../../graph/order-nodes.ts';
export {
  /** @deprecated Internal to gossip; there is no replacement. */
  createPairList,
  /** @deprecated Internal to gossip; there is no replacement. */
  type PairList,
} from '../../graph/pair-list.ts';
export {
  /** @deprecated Internal to gossip; there is no replacement. */
  firstAbove,
} from '../../graph/search.ts';
export type {
  /** @deprecated Use `GraphSource` from `gossip`. */
  Origin,
} from '../../graph/source.ts';
export type {
  /** @deprecated Use `GraphSource` from `gossip`. */
  GraphSource,
} from '../library/read-graph.ts';
// These exports are already marked as deprecated in graph-formats.ts.
export {
  type GraphObject,
  type GraphResource,
  graphFromObject,
  graphResourceOf,
  graphSourceObject,
  type Locate,
  nameProblem,
  originSpec,
  parseGraphResource,
  readGraphFile,
} from './graph-formats.ts';

/**
 * Checks by its extension whether a file is an edge list, an adjacency list, GEXF or GraphML. Formats that Gossip added
 * later, such as JSON, are deliberately not matched. Otherwise, an existing program that uses this function to filter a
 * folder would suddenly try to read package.json as a graph.
 *
 * @deprecated Use `readGraph` from `gossip`, which throws for an unknown format.
 */
export function isGraphFile(path: string): boolean {
  return /\.(txt|edges|edgelist|el|csv|tsv|adj|adjlist|gexf|graphml)(\.gz)?$/i.test(path);
}
