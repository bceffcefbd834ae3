/** Executes a plan without storing anything. Browsers run this too, so the caller provides the executors. */
import { createManifest } from '../manifests/create-manifest.ts';
import type { Manifest } from '../manifests/index.ts';
import type { Part, SimulationPlan } from '../plan/index.ts';
import { createRunRecord } from '../record/create-record.ts';
import { recordedExecution } from '../record/recorded-execution.ts';
import type { RunRow } from '../results/index.ts';
import { rowOfRecord } from '../results/run-record.ts';
import type { OnResult } from './executors/execute-run.ts';
import type { RecordingSetup } from './executors/recording-executor.ts';

/** How `simulatePlan` executes runs. */
export interface SimulatePlanOptions {
  /** They share the repetitions of each execution. */
  readonly executors: readonly {
    executeAll(
      setup: RecordingSetup,
      repetitions: readonly number[],
      done: OnResult<Parameters<typeof createRunRecord>[2]>,
    ): Promise<void>;
  }[];
  /** Returns the setup of an execution on a graph, by their indices in the plan. */
  readonly createSetup: (graph: number, execution: number) => Promise<RecordingSetup>;
  /** Called as each run finishes. */
  readonly onRow?: (row: RunRow) => void;
}

/**
 * Returns a manifest that only describes the rows of a plan. It has no communities and no timestamp.
 *
 * @param sample the number of nodes from which betweenness is estimated; null if it is exact
 */
export function createUnstoredManifest(plan: SimulationPlan, sample: number | null): Manifest {
  const betweennessSample = plan.algorithm.strategy.measures.includes('betweenness')
    ? sample
    : null;
  const graphs = plan.graphs.map(() => ({ communities: null, betweennessSample }));
  return createManifest(plan, graphs, 'none', '');
}

/** Executes a range of repetitions (1-based). Returns their rows, ordered by graph, execution and repetition. */
export async function simulatePlan(
  plan: SimulationPlan,
  manifest: Manifest,
  { first, end }: Part,
  { executors, createSetup, onRow }: SimulatePlanOptions,
): Promise<RunRow[]> {
  const rows: RunRow[] = [];
  for (const graph of plan.graphs.keys()) {
    for (const execution of plan.executions.keys()) {
      const setup = await createSetup(graph, execution);
      const recorded = recordedExecution(plan, manifest, graph, execution + 1);
      const from = rows.length;
      await Promise.all(
        executors.map(async (executor, index) => {
          const runs: number[] = [];
          for (let run = first + index; run < end; run += executors.length) runs.push(run);
          await executor.executeAll(setup, runs, async (run, result) => {
            const row = rowOfRecord(createRunRecord(recorded, run, result));
            rows[from + run - first] = row;
            onRow?.(row);
          });
        }),
      );
    }
  }
  return rows;
}
