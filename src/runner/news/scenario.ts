/** Draws what happens in each start of a cluster whose news is timed. All algorithms get the same draws. */
import { deriveKey, integer, Purpose, seedWords } from '../../base/random/index.ts';
import { MIN_VALUES_FOR_INTERVAL } from '../../base/statistics/index.ts';
import { components, type Graph, graphFromEdges } from '../../graph/index.ts';
import { select } from '../../simulator/model/faults/outages.ts';

/** One start of the nodes. Nodes are given by their indexes in the graph. */
export interface Scenario {
  /** The seed of the nodes' start values and picks. */
  readonly seed: number;
  /** The nodes that are down all along, in ascending order. */
  readonly down: readonly number[];
  /**
   * The largest connected component of the others, in ascending order. News has spread once all of these have it. Empty
   * if no two survivors are neighbors, as without the hub of a star.
   */
  readonly reachable: readonly number[];
  /** For each piece of news, the node of `reachable` that gets it first. Empty if `reachable` is. */
  readonly sources: readonly number[];
}

/** The phases of the clocks last as long as the nodes, and shift their mean time by about 5 %. So they restart. */
const MAX_NEWS_PER_START = 5;

/**
 * Divides pieces of news evenly among starts, of which there are enough for an interval if possible.
 *
 * @param graph must be connected
 * @param downCount must leave at least two nodes
 */
export function drawScenarios(
  graph: Graph,
  news: number,
  downCount: number,
  seed: number,
): Scenario[] {
  const starts = Math.max(
    Math.ceil(news / MAX_NEWS_PER_START),
    Math.min(news, MIN_VALUES_FOR_INTERVAL),
  );
  return Array.from({ length: starts }, (_, start) => {
    const words = [...seedWords(seed), start];
    const { down, reachable } = drawDown(graph, downCount, words);
    const { k0, k1 } = deriveKey([Purpose.source, ...words]);
    const sources = Array.from(
      { length: reachable.length > 0 ? Math.ceil((news - start) / starts) : 0 },
      (_, piece) => reachable[integer(k0, k1, piece, reachable.length)],
    );
    return { seed: deriveKey([Purpose.choice, ...words]).k0 >>> 0, down, reachable, sources };
  });
}

/** Whether a start has news to time. Otherwise, no survivor has anybody to tell. */
export function hasNews({ sources }: { readonly sources: readonly unknown[] }): boolean {
  return sources.length > 0;
}

/** Returns the periods after which a piece of news counts as stuck. Even on a path, it needs far fewer. */
export function countMaxPeriods({ reachable }: Scenario): number {
  return 1000 + 5 * reachable.length;
}

function drawDown(graph: Graph, count: number, words: readonly number[]) {
  const key = deriveKey([Purpose.outage, ...words, 0]);
  const down = [...select({ kind: 'random', count }, graph.nodeCount, key)].sort((a, b) => a - b);
  const largest = findLargestComponent(graph, new Set(down));
  return { down, reachable: largest.length > 1 ? largest : [] };
}

function findLargestComponent({ nodeCount, offsets, neighbors }: Graph, down: Set<number>) {
  const nodes = [...Array(nodeCount).keys()];
  const edges = nodes
    .flatMap((node) =>
      Array.from(neighbors.subarray(offsets[node], offsets[node + 1]), (other) => [node, other]),
    )
    .filter(([node, other]) => node < other && !down.has(node) && !down.has(other));
  const listEnds = (end: number) => Uint32Array.from(edges, (edge) => edge[end]);
  const { partOf } = components(graphFromEdges(nodeCount, listEnds(0), listEnds(1)));
  return nodes.filter((node) => partOf[node] === 0);
}
