import type { Message } from '../../base/errors/index.ts';
import { type TracedHost, withMeasuredLatencies } from '../../simulator/engine/live/trace.ts';
import {
  createMeasurer,
  createRunRecord,
  createRunSetup,
  recordedExecution,
} from '../../simulator/index.ts';
import { findBetweennessSample, type Manifest } from '../../simulator/manifests/index.ts';
import { timedKindOf } from '../../simulator/manifests/manifest.ts';
import type { SimulationPlan } from '../../simulator/plan/index.ts';
import { listRunOutcomes } from '../../simulator/record/create-record.ts';
import type { PartialRunRow, RunCurve, RunRecord } from '../../simulator/results/index.ts';
import { executeTimedRun } from '../../simulator/run/executors/execute-run.ts';
import { openTrace } from '../../simulator/run/live.ts';
import type { Storage } from '../../storage/index.ts';
import type { Sample } from '../compare/index.ts';

/** The stored row of a live run, plus the data derived from its trace. */
export type LiveRun = PartialRunRow &
  RunCurve & {
    /** The run's host processes, with the one-way latencies between them in microseconds. */
    readonly hosts: readonly TracedHost[];
    /**
     * The result of simulating the same repetition in the event engine with the measured latencies. Null if the
     * simulation's plan is not available, or if its protocol cannot be simulated.
     */
    readonly predicted: RunRecord | null;
  };

/** The live runs of one execution on one graph. */
export interface LiveSample extends Sample {
  readonly runs: readonly LiveRun[];
}

/** A live simulation with its finished runs. */
interface MeasuredSimulation {
  readonly folder: string;
  readonly manifest: Manifest;
  /**
   * Null if the plan is not available, for example because it could not be rebuilt from the stored results. The runs
   * then get no predictions.
   */
  readonly plan: SimulationPlan | null;
  readonly rows: readonly (PartialRunRow & RunCurve)[];
}

interface PredictOptions {
  /** The number of threads for computing betweenness. */
  readonly jobs: number;
  readonly signal?: AbortSignal;
  readonly notice: (text: Message) => void;
}

/**
 * Adds a prediction to each live run: reads the run's latencies from its trace, and simulates the run with those
 * latencies. Stores nothing.
 *
 * @throws GossipError `input` if a trace is missing or invalid. If `options.signal` aborts, throws the abort reason.
 */
export async function withPredictions(
  storage: Storage,
  { folder, manifest, plan, rows }: MeasuredSimulation,
  options: PredictOptions,
): Promise<LiveRun[]> {
  const { simulation, graphs, executions, spec } = manifest;
  const whole = {
    simulation,
    folder,
    executions: executions.length,
    repetitions: spec.repetitions,
  };
  const measurer = createMeasurer({
    ...options,
    exact: true,
    sample: findBetweennessSample(manifest),
  });

  async function createPredictor(plan: SimulationPlan, graph: number, execution: number) {
    const { host } = await createRunSetup(plan, manifest, graph, execution - 1, {
      ...options,
      measurer,
    });
    const recorded = recordedExecution(plan, manifest, graph, execution);
    const outcomes = listRunOutcomes({
      spec,
      timedKind: { ...timedKindOf(manifest)!, isLive: undefined },
    });
    return async (run: number, hosts: readonly TracedHost[]) =>
      createRunRecord(
        { ...recorded, outcomes },
        run,
        await executeTimedRun(withMeasuredLatencies(host, hosts), run, options),
      );
  }

  const runs: LiveRun[] = [];
  for (const executionRows of Map.groupBy(
    rows,
    (row) => `${row.execution} ${row.graph}`,
  ).values()) {
    const [{ graph, execution }] = executionRows;
    const index = graphs.findIndex(({ name }) => name === graph);
    const predict =
      plan && !plan.protocol.isExecutable ? await createPredictor(plan, index, execution) : null;
    for (const row of executionRows) {
      const place = { ...whole, graph, execution, run: row.run };
      const { hosts } = await openTrace(storage, place, graphs[index].nodes);
      runs.push({ ...row, hosts, predicted: predict && (await predict(row.run, hosts)) });
      options.signal?.throwIfAborted();
    }
  }
  return runs;
}
