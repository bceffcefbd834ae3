import type { FinishedSimulation } from '../../simulation/index.ts';
import {
  partOfExecution,
  type SimulationPlan,
  type SimulationSpec,
} from '../../simulation/plan/index.ts';
import type { RunRow } from '../../simulation/storage/index.ts';

/** Fields that must be equal so that runs with the same number on the same graph use the same random draws. */
const DECIDING = [
  'seed',
  'aggregate',
  'tolerance',
  'schedule',
  'start',
  'source',
  'sources',
  'clock',
  'redraw',
  'randomInitialization',
] as const satisfies readonly (keyof SimulationSpec)[];

/** The runs of the baseline on one graph. */
export interface BaselineRuns {
  readonly simulation: FinishedSimulation;
  readonly runs: readonly RunRow[];
}

/**
 * Finds the runs that a plan's runs on one graph are compared with: those of the baseline's first combination of
 * parameters, in its first simulation with the same random draws. Null if there are none.
 */
export function baselineRuns(
  finished: readonly FinishedSimulation[],
  baseline: string,
  plan: SimulationPlan,
  sha256: string,
): BaselineRuns | null {
  for (const simulation of finished) {
    const other = simulation.plan;
    if (other.algorithm.name !== baseline || !arePaired(other.spec, plan.spec)) continue;
    const graph = other.graphs.findIndex((planned) => planned.sha256 === sha256);
    if (graph >= 0) return { simulation, runs: runsOf(simulation, graph, 0) };
  }
  return null;
}

/** Returns the runs of one execution on one graph; both indices start at 0. */
export function runsOf(
  { plan, rows }: FinishedSimulation,
  graph: number,
  execution: number,
): RunRow[] {
  const { first, end } = partOfExecution(plan, graph, execution);
  return rows.slice(first, end);
}

function arePaired(one: SimulationSpec, other: SimulationSpec): boolean {
  return DECIDING.every((field) => JSON.stringify(one[field]) === JSON.stringify(other[field]));
}
