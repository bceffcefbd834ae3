import { msg, setting } from '../../base/errors/index.ts';
import { type Cache, createCache } from '../../base/runtime/cache.ts';
import type { Storage } from '../../storage/index.ts';
import { chooseLoop } from '../engine/rounds/loops.ts';
import { alignPart, claim, type Manifest, runsPerBlockOf } from '../manifests/index.ts';
import {
  indexOfRun,
  intersectParts,
  type Part,
  partOfAllRuns,
  partOfExecution,
  partOfGraph,
  type SimulationPlan,
  sizeOfPart,
} from '../plan/index.ts';
import { createDrawer, type Drawer } from '../record/pictures.ts';
import { type RecordedExecution, recordedExecution } from '../record/recorded-execution.ts';
import {
  createBlockRecorder,
  createBlocks,
  createRecorder,
  type Recorder,
} from '../record/recorder.ts';
import { writeAverage, writeSharedObjects } from '../record/rows.ts';
import { recordCode, recordGraph } from '../record/sources.ts';
import type { RunRow } from '../results/index.ts';
import type { RecordingSetup } from './executors/recording-executor.ts';
import type { RunOptions } from './run-options.ts';
import { createRunSetup } from './run-setup.ts';

/** Number of stored runs that are looked up concurrently. */
const CONCURRENT_LOOKUPS = 16;

/** A batch of runs from one execution, and the recorder for their results. */
export interface Task {
  readonly setup: RecordingSetup;
  readonly repetitions: readonly number[];
  readonly recorder: Recorder;
  readonly place: RecordedExecution['place'];
  /** Must be called with each row that was stored. */
  done(row: RunRow): Promise<void>;
}

/** Creates the recorder of an execution on a graph. */
type RecorderFactory = (recorded: RecordedExecution) => Recorder;

/** A simulation in progress. */
interface ActiveSimulation {
  readonly plan: SimulationPlan;
  readonly manifest: Manifest;
  /** Whether some of the simulation's runs may already be in the storage. */
  readonly isBegun: boolean;
  /** Caches the recorder factory of the last graph. */
  readonly recorders: Cache<RecorderFactory>;
  /** Caches the setup of the last execution. */
  readonly setups: Cache<RecordingSetup>;
  done(row: RunRow, wasExecuted: boolean): Promise<void>;
}

/**
 * Yields tasks for the runs that are not finished yet, ordered by graph, execution and repetition.
 *
 * It also stores each simulation's shared objects. The manifest is written before the first run. An execution's average
 * is written when that execution finishes, and runs.csv is written after the last run. The row of each finished run is
 * added to its simulation's `rows` in `finished`.
 *
 * @param threads the number of threads that execute the runs
 */
export async function* generateTasks(
  finished: readonly { plan: SimulationPlan; manifest: Manifest; rows: RunRow[] }[],
  given: RunOptions,
  threads: number,
): AsyncGenerator<Task> {
  const { storage, notice, partOf = partOfAllRuns, partsOf } = given;
  for (const { plan, manifest: wanted, rows } of finished) {
    if (partsOf === undefined && sizeOfPart(partOf(plan)) === 0) continue;
    const manifest = await claim(storage, plan.folder, wanted);
    const mustKeep = manifest !== wanted && given.processes?.mustRun;
    const options = mustKeep ? { ...given, storage: withoutReplacing(storage) } : given;
    await recordCode(options.storage, plan, manifest);
    if (options.history !== null && options.history !== manifest.history) {
      notice(
        msg`${plan.name} was started with ${setting({ history: manifest.history })}, so that setting is kept for the remaining runs`,
      );
    }
    const size = runsPerBlockOf(manifest);
    const part = partsOf === undefined ? alignPart(plan, partOf(plan), size) : partOfAllRuns(plan);
    if (partsOf === undefined) await recordGraphs(options.storage, plan, manifest, part);
    const active = {
      plan,
      manifest,
      done: createRowCollector({ plan, manifest, part, rows }, options),
      isBegun: manifest !== wanted || partsOf !== undefined,
      recorders: createSingleEntryCache<RecorderFactory>(),
      setups: createSingleEntryCache<RecordingSetup>(),
    };
    for await (const nextPart of partsOf?.(plan, size) ?? [part]) {
      yield* tasksOfPart(active, nextPart, options, threads);
    }
  }
}

/** Stores the graphs of a range of runs before any of them begins, because the manifest does not say where their files are. */
async function recordGraphs(
  storage: Storage,
  plan: SimulationPlan,
  manifest: Manifest,
  part: Part,
): Promise<void> {
  for (const graph of plan.graphs.keys()) {
    if (sizeOfPart(intersectParts(part, partOfGraph(plan, graph))) > 0)
      await recordGraph(storage, plan, manifest, graph);
  }
}

function withoutReplacing(storage: Storage): Storage {
  return {
    ...storage,
    put: (key, content, options) => storage.put(key, content, { ...options, ifAbsent: true }),
  };
}

/**
 * Creates a single-entry cache. One entry is enough, because consecutive ranges of runs usually belong to the same
 * graph and execution.
 */
function createSingleEntryCache<T extends object>(): Cache<T> {
  return createCache<T>({ most: 1, sizeOf: () => 1 });
}

/**
 * Returns a function that collects the rows of a simulation. It writes averages and runs.csv once their rows are
 * complete.
 */
function createRowCollector(
  {
    plan,
    manifest,
    part,
    rows,
  }: Pick<ActiveSimulation, 'plan' | 'manifest'> & { readonly part: Part; readonly rows: RunRow[] },
  { storage, onRun }: Pick<RunOptions, 'storage' | 'onRun'>,
): ActiveSimulation['done'] {
  const { repetitions } = plan.spec;
  const counts = new Map<number, number>();
  let missing = sizeOfPart(part);
  return async (row, wasExecuted) => {
    const place = indexOfRun(plan, row);
    rows[place] = row;
    const execution = Math.floor(place / repetitions);
    const count = (counts.get(execution) ?? 0) + 1;
    counts.set(execution, count);
    if (count === repetitions) await writeAverage(plan, manifest, execution, rows, storage);
    onRun(row, wasExecuted);
    if (--missing === 0) await writeSharedObjects(plan, manifest, part, rows, storage);
  };
}

async function* tasksOfPart(
  active: ActiveSimulation,
  part: Part,
  options: RunOptions,
  threads: number,
): AsyncGenerator<Task> {
  const { plan, manifest, isBegun, recorders, setups, done } = active;
  for (const graphIndex of plan.graphs.keys()) {
    if (sizeOfPart(intersectParts(part, partOfGraph(plan, graphIndex))) === 0) continue;
    for (const executionIndex of plan.executions.keys()) {
      const whole = partOfExecution(plan, graphIndex, executionIndex);
      const runs = intersectParts(part, whole);
      if (sizeOfPart(runs) === 0) continue;
      const recorderFactory = await recorders.get(`${graphIndex}`, () =>
        openGraph(active, graphIndex, options),
      );
      const recorded = recordedExecution(plan, manifest, graphIndex, executionIndex + 1);
      const recorder = recorderFactory(recorded);
      const { place } = recorded;
      const repetitions = { first: runs.first - whole.first + 1, end: runs.end - whole.first + 1 };
      const createTask = (setup: RecordingSetup, batch: readonly number[]): Task => {
        return { setup, repetitions: batch, recorder, place, done: (row) => done(row, true) };
      };
      let missing: number[] = [];
      let setup: RecordingSetup | null = null;
      for await (const [repetition, before] of lookUpRuns(recorder, repetitions, isBegun)) {
        if (before !== null) {
          await done(before, false);
          continue;
        }
        setup ??= await setups.get(`${graphIndex} ${executionIndex}`, () =>
          createRunSetup(plan, manifest, graphIndex, executionIndex, options, threads > 1),
        );
        missing.push(repetition);
        const batchSize =
          options.processes === null ? runsPerTask(setup, sizeOfPart(runs), threads) : 1;
        if (missing.length < batchSize) continue;
        yield createTask(setup, missing);
        missing = [];
      }
      if (setup !== null && missing.length > 0) yield createTask(setup, missing);
    }
  }
}

/** Returns a factory for the recorders of the runs on a graph. */
async function openGraph(
  { plan, manifest }: ActiveSimulation,
  graphIndex: number,
  options: RunOptions,
): Promise<RecorderFactory> {
  const { storage } = options;
  // Workers that share a simulation do not know in advance which graphs they will get.
  if (options.partsOf !== undefined) await recordGraph(storage, plan, manifest, graphIndex);
  const size = runsPerBlockOf(manifest);
  if (size !== null) {
    const blocks = createBlocks(size);
    return (recorded) => createBlockRecorder(storage, recorded, blocks);
  }
  const drawer = await openDrawer(plan, manifest, graphIndex, options);
  return (recorded) => createRecorder(storage, recorded, drawer);
}

/** Returns the drawer for the runs on a graph (by its index in the plan), or null if the runs are not drawn. */
export async function openDrawer(
  plan: SimulationPlan,
  manifest: Manifest,
  graphIndex: number,
  {
    storage,
    signal,
    notice,
    openStage,
  }: Pick<RunOptions, 'storage' | 'signal' | 'notice' | 'openStage'>,
): Promise<Drawer | null> {
  if (!plan.spec.visualize) return null;
  const { source } = plan.graphs[graphIndex];
  const { timestamp, graphs, versions } = manifest;
  const communities = graphs[graphIndex].communities?.split(' ').map(Number) ?? null;
  return createDrawer({
    storage,
    source,
    communities,
    goal: { aggregate: plan.aggregate, tolerance: plan.spec.tolerance },
    version: versions.gossip,
    timestamp,
    openStage,
    signal,
    notice,
  });
}

/** Yields each repetition with its stored row, or with null if it is not finished yet. */
export async function* lookUpRuns(
  recorder: Recorder,
  repetitions: Part,
  isBegun: boolean,
): AsyncGenerator<[number, RunRow | null]> {
  for (let first = repetitions.first; first < repetitions.end; first += CONCURRENT_LOOKUPS) {
    const batch = Array.from(
      { length: Math.min(CONCURRENT_LOOKUPS, repetitions.end - first) },
      (_, i) => first + i,
    );
    // A simulation that has just begun has no stored runs.
    const rows = isBegun ? await Promise.all(batch.map(recorder.finished)) : [];
    for (const [i, repetition] of batch.entries()) yield [repetition, rows[i] ?? null];
  }
}

/**
 * Maximum number of runs per task. It is large so that each of the kernel's vector lanes gets many runs and is rarely
 * idle.
 */
const MAX_RUNS_PER_TASK = 1024;
/**
 * Upper limit on nodes × runs in a task that records histories, because the histories may wait in memory until they are
 * written.
 */
const MAX_RECORDED_WORK = 2 ** 18;

/**
 * Returns how many repetitions a thread should execute in one batch. The result is 1 unless the runs can share the
 * kernel's vector lanes, which makes batching faster.
 *
 * @param repetitions the total number of repetitions, across all threads
 */
function runsPerTask({ host, run }: RecordingSetup, repetitions: number, threads: number): number {
  if (host.time !== undefined || chooseLoop(host, repetitions) !== 'lanes') return 1;
  const isRecorded =
    run.history === 'rounds' || run.history === 'changes' || (run.pictureRounds ?? 0) > 0;
  const limit = isRecorded
    ? Math.floor(MAX_RECORDED_WORK / host.graph.nodeCount)
    : MAX_RUNS_PER_TASK;
  return Math.max(1, Math.min(MAX_RUNS_PER_TASK, limit, Math.ceil(repetitions / threads)));
}
