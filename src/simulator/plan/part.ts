import type { RunRow } from '../results/index.ts';
import type { SimulationPlan } from './plan.ts';

/**
 * A range of a simulation's runs, from `first` up to but not including `end`. Runs are numbered from 0. They are sorted
 * by graph, then by execution, then by repetition.
 */
export interface Part {
  readonly first: number;
  readonly end: number;
}

/** Returns the range that covers all runs of a plan. */
export function partOfAllRuns(plan: SimulationPlan): Part {
  return { first: 0, end: plan.graphs.length * runsOfGraph(plan) };
}

/** Returns the runs on the graph with this index in the plan. */
export function partOfGraph(plan: SimulationPlan, graph: number): Part {
  const runs = runsOfGraph(plan);
  return { first: graph * runs, end: (graph + 1) * runs };
}

/** Returns the runs of an execution on a graph. `graph` and `execution` are indices into the plan. */
export function partOfExecution(plan: SimulationPlan, graph: number, execution: number): Part {
  const { repetitions } = plan.spec;
  const first = (graph * plan.executions.length + execution) * repetitions;
  return { first, end: first + repetitions };
}

/** Returns the 0-based index of a run among all runs of the simulation. */
export function indexOfRun(
  plan: SimulationPlan,
  { graph, execution, run }: Pick<RunRow, 'graph' | 'execution' | 'run'>,
): number {
  const index = plan.graphs.findIndex(({ source }) => source.name === graph);
  return partOfExecution(plan, index, execution - 1).first + run - 1;
}

/** Returns the graph index and the 1-based execution number of the run with the given index. */
export function executionAt({ spec, executions }: SimulationPlan, runIndex: number) {
  const execution = Math.floor(runIndex / spec.repetitions);
  return {
    graph: Math.floor(execution / executions.length),
    number: (execution % executions.length) + 1,
  };
}

/**
 * Returns the range of runs that a worker gets when all runs are divided evenly. `worker` counts from 0. The range may
 * be empty if there are fewer runs than workers.
 */
export function partOfWorker(plan: SimulationPlan, worker: number, workers: number): Part {
  const { end } = partOfAllRuns(plan);
  return {
    first: Math.floor((worker * end) / workers),
    end: Math.floor(((worker + 1) * end) / workers),
  };
}

/** Returns the intersection of two ranges of runs. If it is empty, `end` equals `first`. */
export function intersectParts(part: Part, other: Part): Part {
  const first = Math.max(part.first, other.first);
  return { first, end: Math.max(first, Math.min(part.end, other.end)) };
}

/** Returns the number of runs in a range. */
export function sizeOfPart({ first, end }: Part): number {
  return end - first;
}

function runsOfGraph({ executions, spec }: SimulationPlan): number {
  return executions.length * spec.repetitions;
}
