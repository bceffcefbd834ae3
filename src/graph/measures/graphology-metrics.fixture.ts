/** For tests and bench/graph/graphology-metrics.ts: the measures that both we and graphology-metrics compute. */
import type { UndirectedGraph } from 'graphology';
import metrics from 'graphology-metrics';
import type { Computations } from './computations.ts';
import { computeMeanFinding } from './finding.ts';
import { MEASURES, type MeasureName } from './table.ts';

/** Two ways to compute a measure. Both return one number per node, or a single number for the graph. */
interface Counterparts {
  ours(of: Computations): ArrayLike<number> | Promise<ArrayLike<number>>;
  /** @param copy the graph, with the nodes 0..nodeCount-1 */
  theirs(copy: UndirectedGraph, communities: Uint32Array): number[];
}

const { centrality } = metrics;
/** The library's iterations stop at a change of 1e-6 per node by default, which is far less accurate than ours. */
const ITERATION = { getEdgeWeight: null, tolerance: 1e-13, maxIterations: 100_000 };

/** The measures by name. The library returns objects keyed by node, whose values JavaScript orders by number. */
export const COUNTERPARTS: Readonly<Record<string, Counterparts>> = {
  'degree centrality': {
    ours: (of) => findValue('averageDegreeCentrality', of),
    theirs(copy) {
      const scores = Float64Array.from(Object.values(centrality.degree(copy)));
      return [computeMeanFinding({ scores, reason: null }, copy.order).value!];
    },
  },
  eccentricity: {
    ours: (of) => of.eccentricities().scores!,
    theirs: (copy) => copy.mapNodes((node) => metrics.node.eccentricity(copy, node)),
  },
  diameter: {
    ours: (of) => findValue('diameter', of),
    theirs: (copy) => [metrics.graph.diameter(copy)],
  },
  closeness: {
    ours: (of) => of.closeness(),
    theirs: (copy) => Object.values(centrality.closeness(copy, { wassermanFaust: true })),
  },
  betweenness: {
    ours: async (of) => (await of.betweenness()).scores,
    theirs: (copy) => Object.values(centrality.betweenness(copy, { getEdgeWeight: null })),
  },
  eigenvector: {
    ours: (of) => of.eigenvector().scores!,
    theirs: (copy) => Object.values(centrality.eigenvector(copy, ITERATION)),
  },
  'hub score': {
    ours: (of) => of.hubScores().scores!,
    // Only here, the tolerance limits the sum of all changes, not their mean.
    theirs: (copy) =>
      Object.values(
        centrality.hits(copy, { ...ITERATION, tolerance: ITERATION.tolerance * copy.order }).hubs,
      ),
  },
  PageRank: {
    ours: (of) => of.pageRank(),
    theirs: (copy) => Object.values(centrality.pagerank(copy, ITERATION)),
  },
  modularity: {
    ours: (of) => findValue('modularity', of),
    theirs: (copy, communities) => [
      metrics.graph.modularity(copy, {
        getNodeCommunity: (node) => communities[Number(node)],
        getEdgeWeight: null,
      }),
    ],
  },
};

/** Returns the largest difference between two lists, relative to the largest of our values; 0 if they are identical. */
export function largestDifference(ours: ArrayLike<number>, theirs: readonly number[]): number {
  if (ours.length !== theirs.length) return Number.POSITIVE_INFINITY;
  const difference = Math.max(...theirs.map((value, index) => Math.abs(value - ours[index])));
  return difference === 0 ? 0 : difference / Math.max(...Array.from(ours, Math.abs));
}

async function findValue(name: MeasureName, of: Computations): Promise<number[]> {
  return [(await MEASURES[name].find(of)).value!];
}
