import type { GraphSizes, SimulationSizes } from './sizes.ts';

/** The expected number of rounds per run. */
export interface RoundsEstimate {
  /** The mean over all executions, for each graph. */
  readonly byGraph: readonly number[];
  /**
   * The number of pilot runs on which the estimate is based. 0 if the estimate comes from the formula in `modelRounds`
   * instead.
   */
  readonly tried: number;
  /** The number of pilot runs that hit the time limit. If there are any, the estimate is too low. */
  readonly unfinished: number;
}

/**
 * The number of rounds added to the estimate for the end of a run, when the last few nodes still have to exchange with
 * an informed node.
 */
const LAST_NODES = 2;
/**
 * The assumed number of rounds that it takes for the number of informed nodes to grow by a factor of e. The true value
 * is below 1 on random regular graphs, and above 3 on trees with hubs. Graphs with a small spectral gap (paths, rings)
 * need far more rounds, but the estimate cannot detect such graphs from their number of nodes.
 */
const GROWTH = 2;

/**
 * Estimates the number of rounds per run without pilot runs, using a formula for well-connected graphs. In such graphs,
 * a rumor known to a fraction s of the nodes reaches all nodes in O(log 1/s) rounds (Karp et al., Randomized Rumor
 * Spreading, 2000). When nodes compute a mean, the number of rounds until their values are within a given distance of
 * that mean has the same order of growth (Boyd et al., Randomized Gossip Algorithms, 2006). The estimate is accurate to
 * a factor of 2 to 3, except on paths, rings and grids.
 */
export function modelRounds(sizes: SimulationSizes): RoundsEstimate {
  return {
    byGraph: sizes.graphs.map((graph) => modelGraphRounds(graph, sizes)),
    tried: 0,
    unfinished: 0,
  };
}

/** Estimates the rounds for a single graph; see `modelRounds`. */
export function modelGraphRounds(
  { informed, nodes }: Pick<GraphSizes, 'informed' | 'nodes'>,
  { aggregate, behavior }: Pick<SimulationSizes, 'aggregate' | 'behavior'>,
): number {
  if (nodes === 1) return 1;
  const share = aggregate === 'mean' ? 1 / nodes : Math.max(informed, 1 / nodes);
  const rounds = LAST_NODES + GROWTH * Math.log(1 / share);
  return Math.ceil(behavior?.isOneSided ? 2 * rounds : rounds);
}
