import type { GraphSizes, SimulationSizes } from './sizes.ts';

/** The expected number of rounds per run. */
export interface RoundsEstimate {
  /** The mean over all executions, by graph. */
  readonly byGraph: readonly number[];
  /** Number of pilot runs; 0 if the estimate comes from the model. */
  readonly tried: number;
  /** Number of pilot runs that did not finish in time. If there are any, the estimate is too low. */
  readonly unfinished: number;
}

/** Rounds until the last nodes have exchanged with an informed node. */
const LAST_NODES = 2;
/**
 * Rounds in which the number of informed nodes grows by a factor of e. It is below 1 on random regular graphs, and
 * above 3 on trees with hubs. Graphs with a small spectral gap (paths, rings) need far more, which the number of nodes
 * does not show.
 */
const GROWTH = 2;

/**
 * Estimates the rounds without pilot runs, by a model for well-connected graphs. There, an informed share s of the
 * nodes becomes all nodes in O(log 1/s) rounds (Karp et al., Randomized Rumor Spreading, 2000). Values reach a given
 * distance from their mean in the same order (Boyd et al., Randomized Gossip Algorithms, 2006). The estimate is right
 * within a factor of 2 to 3, except for paths, rings and grids.
 */
export function modelRounds(sizes: SimulationSizes): RoundsEstimate {
  return { byGraph: sizes.graphs.map((graph) => modelOf(graph, sizes)), tried: 0, unfinished: 0 };
}

/** Does the same for one graph. */
export function modelOf(
  { informed, nodes }: Pick<GraphSizes, 'informed' | 'nodes'>,
  { aggregate, behavior }: Pick<SimulationSizes, 'aggregate' | 'behavior'>,
): number {
  if (nodes === 1) return 1;
  const share = aggregate === 'mean' ? 1 / nodes : Math.max(informed, 1 / nodes);
  const rounds = LAST_NODES + GROWTH * Math.log(1 / share);
  return Math.ceil(behavior?.isOneSided ? 2 * rounds : rounds);
}
