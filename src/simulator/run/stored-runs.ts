/**
 * The id of a simulation cannot cover all that custom code depends on, such as packages and the files that it reads. So
 * its stored runs are reused only if some of them come out the same again.
 */
import { inputError, msg, setting } from '../../base/errors/index.ts';
import { claim, type Manifest, runsPerBlockOf } from '../manifests/index.ts';
import {
  intersectParts,
  type Part,
  partOfAllRuns,
  partOfExecution,
  type SimulationPlan,
} from '../plan/index.ts';
import { listPossibleConfigurations } from '../plan/rules.ts';
import { createRunRecord } from '../record/create-record.ts';
import type { CompletedRun } from '../record/history.ts';
import { type RecordedExecution, recordedExecution } from '../record/recorded-execution.ts';
import {
  createBlockRecorder,
  createBlocks,
  createRecorder,
  findRunKey,
  type Recorder,
} from '../record/recorder.ts';
import { manifestKey, recordLine, rowOfRecord, runObject } from '../results/index.ts';
import { describeRun } from '../results/run-record.ts';
import type { RecordingExecutor } from './executors/recording-executor.ts';
import type { RunOptions } from './run-options.ts';
import { createRunSetup } from './run-setup.ts';
import { lookUpRuns } from './tasks.ts';

/** On a graph of up to this many nodes, other code often gives the same run in rounds by chance, so several are repeated. */
const MAX_SMALL_GRAPH_NODES = 1000;
const RUNS_ON_SMALL_GRAPH = 10;

/** Whether some stored runs of a plan are repeated before they are reused. Live runs never come out the same. */
export function repeatsStoredRuns({ algorithm, protocol, spec }: SimulationPlan): boolean {
  return !spec.live && (algorithm.sha256 !== null || protocol.sha256 !== null);
}

/** Repeats the first stored runs of each execution on each graph. Throws GossipError `input` if one differs. */
export async function rejectStaleRuns(
  plan: SimulationPlan,
  wanted: Manifest,
  executor: RecordingExecutor,
  options: RunOptions,
): Promise<void> {
  const { storage, partOf = partOfAllRuns } = options;
  if (!repeatsStoredRuns(plan) || (await storage.get(manifestKey(plan.folder))) === null) return;
  const manifest = await claim(storage, plan.folder, wanted);
  const size = runsPerBlockOf(manifest);

  async function checkExecution(graph: number, execution: number): Promise<void> {
    const recorded = recordedExecution(plan, manifest, graph, execution + 1);
    const recorder =
      size === null
        ? createRecorder(storage, recorded)
        : createBlockRecorder(storage, recorded, createBlocks(size));
    const whole = partOfExecution(plan, graph, execution);
    const { first, end } = intersectParts(partOf(plan), whole);
    const repetitions = { first: first - whole.first + 1, end: end - whole.first + 1 };
    const isSmall = !plan.timedKind && manifest.graphs[graph].nodes <= MAX_SMALL_GRAPH_NODES;
    const runs = await findStoredRuns(recorder, repetitions, isSmall ? RUNS_ON_SMALL_GRAPH : 1);
    if (runs.length === 0) return;
    const setup = await createRunSetup(plan, manifest, graph, execution, options);

    async function isReproduced(run: number): Promise<boolean> {
      const bytes = await storage.get(findRunKey({ ...recorded.place, run }, size));
      const stored = new TextDecoder().decode(bytes ?? undefined);
      for (const host of listPossibleConfigurations(setup.host, plan, plan.rules)) {
        const result = await executor.execute(
          host === setup.host ? setup : { ...setup, host },
          run,
        );
        const forms = listStoredForms(result, plan);
        if (forms.some((form) => stored.includes(formatRun(recorded, run, form)))) return true;
      }
      return false;
    }

    for (const run of runs) {
      options.signal.throwIfAborted();
      if (await isReproduced(run)) continue;
      throw inputError(
        msg`${plan.name}: ${describeRun({ ...recorded.place, run })} no longer gives its stored result, so the custom code depends on something that has changed, such as a file that it reads, a package or Math.random. To simulate again, choose another ${setting('results')} folder, or delete ${storage.describe()}/${plan.folder}`,
      );
    }
  }

  for (const graph of plan.graphs.keys()) {
    for (const execution of plan.executions.keys()) await checkExecution(graph, execution);
  }
}

/** Returns the first `count` of these repetitions that are stored. */
async function findStoredRuns(
  recorder: Recorder,
  repetitions: Part,
  count: number,
): Promise<number[]> {
  const runs: number[] = [];
  for await (const [run, row] of lookUpRuns(recorder, repetitions, true)) {
    if (row !== null) runs.push(run);
    if (runs.length === count) break;
  }
  return runs;
}

/** Returns the text that stores a run's row and curves. */
function formatRun(recorded: RecordedExecution, run: number, result: CompletedRun): string {
  const record = createRunRecord(recorded, run, result);
  return recorded.hasCurves ? recordLine(record) : runObject(rowOfRecord(record));
}

/** Returns a run, and the same run without `traffic` if a runner may have left that out because a host was too old. */
export function listStoredForms(
  outcome: CompletedRun,
  { addedOutcomes }: SimulationPlan,
): CompletedRun[] {
  if (!('counts' in outcome && addedOutcomes?.includes('traffic'))) return [outcome];
  return [outcome, { ...outcome, counts: { ...outcome.counts, rumors: 0 } }];
}
