import type { SimulationPlan } from './plan.ts';

/**
 * What a run stores in addition to its row and its curve: all values of each round, only the changes, only the published
 * summary, or nothing.
 */
export type HistoryKind = 'rounds' | 'changes' | 'summaries' | 'none';

/** Maximum number of nodes for which histories are written by default. */
const LARGEST_HISTORY = 10_000;

/** Returns which histories a simulation writes. The default depends on the size of its largest graph. */
export function historyOf(plan: SimulationPlan, asked: HistoryKind | null): HistoryKind {
  const largest = Math.max(...plan.graphs.map(({ source }) => source.graph.nodeCount));
  return asked ?? (largest <= LARGEST_HISTORY ? 'rounds' : 'none');
}
