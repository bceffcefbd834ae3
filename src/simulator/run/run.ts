import { setImmediate } from 'node:timers/promises';
import {
  GossipError,
  inputError,
  msg,
  withErrorPlace,
  withPlace,
} from '../../base/errors/index.ts';
import { oldSpaceLimit } from '../../base/runtime/memory.ts';
import { mayUseThreads } from '../../base/runtime/threads.ts';
import { guessEvents, workOfTimedRun } from '../estimate/events.ts';
import { findHeapWarning } from '../estimate/heap.ts';
import { declaredCost } from '../estimate/protocol-cost.ts';
import { threadsThatFit } from '../estimate/threads.ts';
import { computeViewSizes, estimateRunHeap, fewerThreadsText } from '../estimate/views.ts';
import {
  claim,
  createManifest,
  isSameSimulation,
  type Manifest,
  type MeasuredGraph,
  resolveHistory,
} from '../manifests/index.ts';
import type { OpenStage } from '../pictures/stage.ts';
import { createStageThreads } from '../pictures/stage-threads.ts';
import {
  intersectParts,
  MIN_WORK_FOR_THREADS,
  type Part,
  type PlannedGraph,
  partOfAllRuns,
  partOfGraph,
  plannedSetup,
  type SimulationPlan,
  sizeOfPart,
} from '../plan/index.ts';
import { countEarlierRounds } from '../plan/model/running-cluster.ts';
import { type CompletedRun, recordedBytes } from '../record/history.ts';
import { createLiveFeed } from '../record/live-feed.ts';
import { isStoredGraph } from '../record/sources.ts';
import { createTimings } from '../record/timings.ts';
import type { RunRow } from '../results/index.ts';
import { createBackground } from './background.ts';
import { createExecutor } from './executors/executor.ts';
import { type RecordingExecutor, recordRounds } from './executors/recording-executor.ts';
import { createThreadExecutor } from './executors/thread-executor.ts';
import { storeTrace } from './live.ts';
import { mayBlock } from './may-block.ts';
import type { RunOptions } from './run-options.ts';
import { createRunSetup } from './run-setup.ts';
import { createUnstoredManifest, simulatePlan } from './simulate-plan.ts';
import { rejectStaleRuns } from './stored-runs.ts';
import { generateTasks, type Task } from './tasks.ts';

/**
 * A simulation and its rows, ordered by graph, execution and repetition. The rows of other workers' runs may be
 * missing.
 */
export interface FinishedSimulation {
  readonly plan: SimulationPlan;
  readonly rows: readonly RunRow[];
}

/** A finished simulation with its manifest, which describes its rows. */
export interface CompletedSimulation extends FinishedSimulation {
  readonly manifest: Manifest;
  /** Its last run, if that was repeated: see `RemoteExecutors.mustRun`. */
  readonly repeated?: RepeatedRun;
}

/** The result of a repeated run, with the stored manifest, which has the time and the kind of history of the first. */
interface RepeatedRun {
  readonly manifest: Manifest;
  readonly result: CompletedRun;
}

/**
 * Runs all plans: measures their graphs, writes each manifest, executes the runs that are not finished yet, and writes
 * each simulation's runs.csv after its last run. If this throws, finished runs stay in the storage.
 *
 * @throws GossipError, and the signal's reason if it aborts
 */
export async function runSimulations(
  plans: readonly SimulationPlan[],
  options: RunOptions,
): Promise<CompletedSimulation[]> {
  options.processes?.refuse(plans);
  const { partOf = partOfAllRuns } = options;
  const runCount = plans.reduce((sum, plan) => sum + sizeOfPart(partOf(plan)), 0);
  const hasThreads = options.processes === null && mayUseThreads();
  const wanted = hasThreads ? Math.min(options.jobs, runCount) : 1;
  const threads = threadsThatFit(plans, wanted);
  if (threads < wanted) options.notice(fewerThreadsText(threads, wanted));
  const isHeapTight =
    options.processes === null && runCount > 0 && warnOfTightHeap(plans, options.notice);
  // Use worker threads if the heap may run out. A worker thread then fails with an error message, whereas the main
  // thread would abort the whole process. A worker thread can also be stopped in an endless loop.
  const needsStop = runCount > 0 && !options.watch && plans.some(mayBlock);
  const isWorthSharing = threads > 1 && totalWork(plans, partOf) > MIN_WORK_FOR_THREADS;
  const useThreads = hasThreads && (isHeapTight || needsStop || isWorthSharing);
  const executorCount = isHeapTight || isWorthSharing ? threads : 1;
  const finished: {
    plan: SimulationPlan;
    manifest: Manifest;
    rows: RunRow[];
    repeated?: RepeatedRun;
  }[] = [];
  for (const plan of plans) {
    finished.push({ plan, manifest: await measured(plan, partOf(plan), options), rows: [] });
  }
  options.onMeasured?.();
  const drawing = new AbortController();
  const openStage = shareDrawing(plans, options, AbortSignal.any([drawing.signal, options.signal]));
  const tasks = generateTasks(finished, { ...options, openStage }, executorCount);
  const timings = createTimings(options.storage);
  const writing = createBackground();
  const feed = createLiveFeed(options.storage);
  const executors: RecordingExecutor[] = [];
  const reportWarnings = createWarningReporter(options.notice);
  const close = () => Promise.all(executors.map((executor) => executor.close()));
  const abort = () => void close();
  options.signal.addEventListener('abort', abort);
  try {
    for (let i = 0; i < executorCount; i++) {
      executors.push(await openExecutor(options, useThreads));
    }
    for (const { plan, manifest } of finished)
      await rejectStaleRuns(plan, manifest, executors[0], options);
    /** For each executor, the completed fraction of its current timed run. */
    const shares: number[] = [];
    /** The number of timed runs that have finished but are not stored yet. */
    let waiting = 0;
    const executedFolders = new Set<string>();
    const report = () => options.onProgress?.(shares.reduce((sum, share) => sum + share, waiting));
    // Execute live runs one at a time, and write nothing but the live feed during a run. Any other work could delay the
    // run's timers.
    const isLive = plans.some(({ spec }) => spec.live);
    const describeRepeat = isLive ? undefined : options.describeRepeat;
    const allFinished = Promise.all(
      (isLive ? executors : executors.flatMap(executorSlots)).map(async (executor, index) => {
        const onProgress = (share: number) => {
          shares[index] = share;
          report();
        };
        for await (const task of takeFrom(tasks)) {
          options.signal.throwIfAborted();
          const { setup, place, repetitions, recorder } = task;
          executedFolders.add(place.folder);
          const isTimed = setup.host.time !== undefined;
          const store = async (repetition: number, result: CompletedRun) => {
            const stored = await recorder.record(repetition, result);
            const timing = 'timing' in result ? result.timing : undefined;
            if (timing !== undefined) await timings.add({ ...place, run: repetition }, timing);
            if (isTimed) {
              waiting -= stored.length;
              report();
            }
            for (const row of stored) await task.done(row);
          };
          const onResult = async (run: number, result: CompletedRun) => {
            reportWarnings(place.simulation, result);
            if (isTimed) {
              waiting++;
              onProgress(0);
            }
            if (!('trace' in result))
              return writing.start(recordedBytes(result), () => store(run, result));
            await store(
              run,
              await storeTrace(options.storage, { ...place, run }, setup.host, result),
            );
            await feed.clear();
          };
          const executeAll = () =>
            executor.executeAll(
              setup,
              repetitions,
              onResult,
              (run) => options.watch?.(setup, { ...place, run }),
              (share, live) => {
                onProgress(share);
                if (live !== undefined) feed.add({ ...place, run: live.run }, live.soFar);
              },
            );
          await (isTimed ? locateFailure(task, executeAll, describeRepeat) : executeAll());
        }
      }),
    );
    await Promise.race([allFinished, writing.failed]);
    await writing.end();
    const mustRun = options.processes?.mustRun;
    for (const simulation of finished) {
      const isDue =
        mustRun === 'each'
          ? !executedFolders.has(simulation.plan.folder)
          : mustRun === 'any' && executedFolders.size === 0 && simulation === finished.at(-1);
      if (isDue) simulation.repeated = await repeatLastRun(simulation, executors[0], options);
    }
    options.signal.throwIfAborted();
  } catch (error) {
    options.signal.throwIfAborted();
    throw error;
  } finally {
    options.signal.removeEventListener('abort', abort);
    await close();
    // Finish writing the completed runs, even after a failure. Ignore errors here, because the first failure is already
    // being thrown.
    await writing.end().catch(() => {});
    drawing.abort();
    await feed.clear();
    await timings.flush();
  }
  return finished;
}

/** A thread has to load the renderer and lay out each graph, which takes as long as drawing about this many runs. */
const MIN_DRAWN_RUNS_PER_THREAD = 20;

/** Returns stages in worker threads, if enough runs are drawn. */
function shareDrawing(
  plans: readonly SimulationPlan[],
  { jobs, partOf = partOfAllRuns }: RunOptions,
  signal: AbortSignal,
): OpenStage | undefined {
  const drawn = plans.filter(({ spec }) => spec.visualize);
  const runs = drawn.reduce((sum, plan) => sum + sizeOfPart(partOf(plan)), 0);
  const threads = Math.min(jobs, Math.floor(runs / MIN_DRAWN_RUNS_PER_THREAD));
  return threads > 1 && mayUseThreads() ? createStageThreads(threads, signal) : undefined;
}

/** Returns a function that reports the warnings of a run, unless an earlier run had them too. */
function createWarningReporter(
  notice: RunOptions['notice'],
): (simulation: string, result: CompletedRun) => void {
  const reported = new Set<string>();
  return (simulation, result) => {
    if (!('warnings' in result)) return;
    for (const warning of result.warnings!) {
      if (!reported.has(warning)) notice(`${simulation}: ${warning}`);
      reported.add(warning);
    }
  };
}

/** Executes the last run of a simulation without storing it. */
async function repeatLastRun(
  { plan, manifest: wanted }: CompletedSimulation,
  executor: RecordingExecutor,
  options: RunOptions,
): Promise<RepeatedRun> {
  const manifest = await claim(options.storage, plan.folder, wanted);
  const graph = plan.graphs.length - 1;
  const execution = plan.executions.length - 1;
  const setup = await createRunSetup(plan, manifest, graph, execution, options);
  return { manifest, result: await executor.execute(setup, plan.spec.repetitions) };
}

/** Executes a timed task, which has one run. Adds the run's place to its error, and how to repeat the run. */
async function locateFailure(
  { place, repetitions: [run] }: Task,
  execute: () => Promise<void>,
  describeRepeat: RunOptions['describeRepeat'],
): Promise<void> {
  try {
    await withErrorPlace(describeExecution(place), execute);
  } catch (error) {
    // Other errors come from the storage or the machine, so repeating the run would not show them.
    if (!(error instanceof GossipError) || error.code !== 'input') throw error;
    const repeat = describeRepeat?.({ ...place, run });
    if (!repeat) throw error;
    throw inputError(msg`${withPlace(error)}\n${repeat}`, { cause: error });
  }
}

/** Describes an execution on a graph, for the error messages of its runs. */
function describeExecution({ simulation, graph, execution, executions }: Task['place']): string {
  return `${simulation} on ${graph}${executions > 1 ? `, execution ${execution}` : ''}`;
}

/** Returns the executor repeated once for each run that it can execute concurrently. */
function executorSlots(executor: RecordingExecutor): RecordingExecutor[] {
  return Array.from({ length: executor.atOnce }, () => executor);
}

async function openExecutor(
  { processes, onStarting }: RunOptions,
  useThreads: boolean,
): Promise<RecordingExecutor> {
  if (processes !== null) return recordRounds(await processes.createExecutor(onStarting));
  return useThreads ? createThreadExecutor() : recordRounds(createExecutor());
}

/**
 * Computes the measures of a plan's graphs, and returns the plan's manifest. This function throws if a measure is
 * undefined on a graph, so call it for all plans before writing anything.
 */
async function measured(plan: SimulationPlan, part: Part, options: RunOptions): Promise<Manifest> {
  const { measures } = plan.algorithm.strategy;
  const graphs: MeasuredGraph[] = [];
  for (const [index, graph] of plan.graphs.entries()) {
    const isSimulatedHere = sizeOfPart(intersectParts(part, partOfGraph(plan, index))) > 0;
    // Skip betweenness for graphs that this worker does not simulate. Betweenness is slow to compute, and the manifest
    // does not include it.
    const wanted = isSimulatedHere
      ? measures
      : measures.filter((measure) => measure !== 'betweenness');
    const found = await options.measurer.measure(graph, wanted, plan.seed);
    graphs.push({
      // Record planted communities too, because the file that defines them may be missing when the simulation is
      // reproduced.
      communities: found.communities ?? graph.communities,
      betweennessSample: measures.includes('betweenness') ? options.sample : null,
      path: isStoredGraph(graph.source) ? undefined : graph.source.file,
    });
    // Gives signal handlers a chance to run.
    await setImmediate();
    options.signal.throwIfAborted();
  }
  const made = createManifest(
    plan,
    graphs,
    resolveHistory(plan, options.history),
    options.timestamp,
  );
  const matchesPlan = ({ simulation, id }: Manifest) => simulation === plan.name && id === plan.id;
  const manifest = options.manifests?.find(matchesPlan) ?? made;
  if (isSameSimulation(manifest, made)) return manifest;
  throw inputError(
    `${plan.name} cannot be reproduced byte for byte: the communities or measures of its graphs differ from those in its manifest. Use the version that wrote the manifest: gossip ${manifest.versions.gossip} with louvain ${manifest.versions.louvain}`,
  );
}

/** Reports the plans whose runs may run out of heap, and returns whether there are any. */
function warnOfTightHeap(plans: readonly SimulationPlan[], notice: RunOptions['notice']): boolean {
  const room = { oldSpace: oldSpaceLimit() };
  const warnings = plans.flatMap((plan) => findHeapWarning(estimateRunHeap(plan), room) ?? []);
  for (const warning of warnings) notice(warning);
  return warnings.length > 0;
}

/** Lets several loops take tasks from one generator. */
function takeFrom<T>(tasks: AsyncGenerator<T>): AsyncIterable<T> {
  return { [Symbol.asyncIterator]: () => ({ next: () => tasks.next() }) };
}

/** Returns the total number of runs of all plans. */
export function countRuns(plans: readonly SimulationPlan[]): number {
  return plans.reduce(
    (sum, { graphs, executions, spec }) =>
      sum + graphs.length * executions.length * spec.repetitions,
    0,
  );
}

/**
 * Estimates the work of one run, in the units of `MIN_WORK_FOR_THREADS`. For a round-based run, this is the number of
 * nodes, which equals the number of exchanges in one round, and as much again for each earlier round.
 */
function workOfRun(plan: SimulationPlan, graph: PlannedGraph): number {
  if (plan.timedKind === undefined)
    return graph.source.graph.nodeCount * (1 + countEarlierRounds(plan.spec, plan.algorithm));
  const setup = plannedSetup(plan, graph);
  return workOfTimedRun(guessEvents(setup, computeViewSizes(plan), declaredCost(plan)));
}

/** Returns the total work of all runs that this process executes. */
function totalWork(
  plans: readonly SimulationPlan[],
  partOf: (plan: SimulationPlan) => Part,
): number {
  const workOnGraph = (plan: SimulationPlan, index: number) =>
    workOfRun(plan, plan.graphs[index]) *
    sizeOfPart(intersectParts(partOf(plan), partOfGraph(plan, index)));
  return plans.reduce(
    (sum, plan) => plan.graphs.reduce((nodes, _, index) => nodes + workOnGraph(plan, index), sum),
    0,
  );
}

/**
 * Executes a range of repetitions (1-based) of every execution on every graph, in memory. Returns the rows that
 * `runSimulations` would record, but stores nothing. The returned manifests have no communities or betweenness samples.
 */
export async function simulateRows(
  plans: readonly SimulationPlan[],
  repetitions: Part,
  options: Pick<RunOptions, 'measurer' | 'jobs' | 'notice'>,
): Promise<CompletedSimulation[]> {
  const count = sizeOfPart(repetitions);
  const workPerRepetition = plans
    .flatMap((plan) => plan.graphs.map((graph) => workOfRun(plan, graph) * plan.executions.length))
    .reduce((sum, more) => sum + more, 0);
  const threads = threadsThatFit(plans, mayUseThreads() ? Math.min(options.jobs, count) : 1);
  const useThreads = threads > 1 && workPerRepetition * count > MIN_WORK_FOR_THREADS;
  const executors = useThreads
    ? Array.from({ length: threads }, createThreadExecutor)
    : [recordRounds(createExecutor())];
  try {
    const completed: CompletedSimulation[] = [];
    for (const plan of plans) {
      const manifest = createUnstoredManifest(plan, null);
      const rows = await simulatePlan(plan, manifest, repetitions, {
        executors,
        createSetup: (graph, execution) =>
          createRunSetup(plan, manifest, graph, execution, options, useThreads),
      });
      completed.push({ plan, manifest, rows });
    }
    return completed;
  } finally {
    await Promise.all(executors.map((executor) => executor.close()));
  }
}
