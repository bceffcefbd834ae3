import type { HistoryKind } from './history.ts';
import { type Part, partOfGraph } from './part.ts';
import type { SimulationPlan } from './plan.ts';

/** Approximate number of blocks per simulation. */
const BLOCKS = 64;
/** Maximum nodes times runs per block. A killed runner loses the runs of its unfinished block. */
const MOST_WORK = 2 ** 25;
const MOST_RUNS = 4096;

/**
 * Returns the number of runs on a graph that are stored in one object. Null means that each run has its own objects, which
 * is necessary for histories and pictures.
 */
export function blockSizeOf(plan: SimulationPlan, history: HistoryKind): number | null {
  if (history !== 'none' || plan.spec.visualize) return null;
  const { graphs, executions, spec } = plan;
  const runs = graphs.length * executions.length * spec.repetitions;
  const nodes = Math.max(...graphs.map(({ source }) => source.graph.nodeCount));
  const wanted = Math.min(MOST_RUNS, Math.ceil(runs / BLOCKS), Math.floor(MOST_WORK / nodes));
  return Math.max(1, wanted);
}

/**
 * Moves both ends of a part back to the start of a block, so that no block has runs of two parts. Adjacent parts stay
 * adjacent.
 */
export function alignPart(plan: SimulationPlan, { first, end }: Part, size: number | null): Part {
  if (size === null) return { first, end };
  const aligned = (place: number): number => {
    for (const graph of plan.graphs.keys()) {
      const of = partOfGraph(plan, graph);
      if (place < of.end) return place - ((place - of.first) % size);
    }
    return place;
  };
  return { first: aligned(first), end: aligned(end) };
}
