import { setImmediate } from 'node:timers/promises';
import { inputError } from '../../base/errors/index.ts';
import { oldSpaceLimit } from '../../base/runtime/memory.ts';
import { guessEvents } from '../estimate/events.ts';
import { findHeapWarning } from '../estimate/heap.ts';
import { estimateRunHeap, fewerThreadsText, threadsThatFit, viewsOf } from '../estimate/views.ts';
import { at } from '../plan/error-place.ts';
import {
  EXCHANGES_AN_EVENT,
  FEW_EXCHANGES,
  historyOf,
  isSameSimulation,
  type Manifest,
  type MeasuredGraph,
  manifestOf,
  overlapOf,
  type Part,
  type PlannedGraph,
  partOfGraph,
  plannedSetup,
  type SimulationPlan,
  sizeOfPart,
  wholeOf,
  withStoredEnds,
} from '../plan/index.ts';
import { type PlayedRun, piecesOf } from '../record/history.ts';
import { createLiveFeed } from '../record/live-feed.ts';
import { recordOf } from '../record/record-of.ts';
import { recordedExecution } from '../record/recorded-execution.ts';
import { createTimings } from '../record/timings.ts';
import { type RunRow, rowOfRecord } from '../storage/index.ts';
import { createBackground } from './background.ts';
import { setupOf } from './interruptible-setup.ts';
import { keepTrace } from './live.ts';
import { createPlayer } from './players/player.ts';
import { type RecordingPlayer, recordRounds } from './players/recording-player.ts';
import { createThreadPlayer } from './players/thread-player.ts';
import type { RunOptions } from './run-options.ts';
import { type Task, tasksOf } from './tasks.ts';

/**
 * A simulation and its rows, ordered by graph, execution and repetition. The rows of other workers' runs may be
 * missing.
 */
export interface FinishedSimulation {
  readonly plan: SimulationPlan;
  readonly rows: readonly RunRow[];
}

/** A finished simulation with its manifest, which describes its rows. */
export interface PlayedSimulation extends FinishedSimulation {
  readonly manifest: Manifest;
}

/**
 * Limits on the finished runs that are being written in the background: their count, and the total size of their
 * histories in bytes.
 */
const RUNS_WRITTEN = 16;
const BYTES_WRITTEN = 2 ** 26;

/**
 * Runs all plans: measures their graphs, writes each manifest, executes the runs that are not finished yet, and writes
 * each simulation's runs.csv after its last run. If this throws, finished runs stay in the storage.
 *
 * @throws GossipError, and the signal's reason if it aborts
 */
export async function runSimulations(
  plans: readonly SimulationPlan[],
  options: RunOptions,
): Promise<PlayedSimulation[]> {
  options.processes?.refuse(plans);
  const { partOf = wholeOf } = options;
  const toPlay = plans.reduce((sum, plan) => sum + sizeOfPart(partOf(plan)), 0);
  const wanted = options.processes === null ? Math.min(options.jobs, toPlay) : 1;
  const threads = threadsThatFit(plans, wanted);
  if (threads < wanted) options.notice(fewerThreadsText(threads, wanted));
  const isHeapTight =
    options.processes === null && toPlay > 0 && warnOfTightHeap(plans, options.notice);
  // A worker thread that runs out of heap fails with a message, whereas the main thread aborts the process.
  const useThreads = isHeapTight || (threads > 1 && work(plans, partOf) > FEW_EXCHANGES);
  const finished: { plan: SimulationPlan; manifest: Manifest; rows: RunRow[] }[] = [];
  // Plans that were built from existing manifests already have those manifests' `endsCutOff` setting.
  const isRepeated = (options.manifests?.length ?? 0) > 0;
  const ruled = isRepeated ? plans : await withStoredEnds(plans, options.storage, options.notice);
  for (const plan of ruled) {
    finished.push({ plan, manifest: await measured(plan, partOf(plan), options), rows: [] });
  }
  options.onMeasured?.();
  const tasks = tasksOf(finished, options, useThreads ? threads : 1);
  const timings = createTimings(options.storage);
  const writing = createBackground(RUNS_WRITTEN, BYTES_WRITTEN);
  const feed = createLiveFeed(options.storage);
  const players: RecordingPlayer[] = [];
  const close = () => Promise.all(players.map((player) => player.close()));
  const abort = () => void close();
  options.signal.addEventListener('abort', abort);
  try {
    for (let i = 0; i < (useThreads ? threads : 1); i++) {
      players.push(await playerOf(options, useThreads));
    }
    /** For each executor, the completed fraction of its current timed run. */
    const shares: number[] = [];
    /** The number of timed runs that have finished but are not stored yet. */
    let waiting = 0;
    const report = () => options.onProgress?.(shares.reduce((sum, one) => sum + one, waiting));
    // During a live run, nothing else is executed and only the feed is written, because other work could delay the
    // run's timers.
    const isLive = plans.some(({ spec }) => spec.live);
    const played = Promise.all(
      (isLive ? players : players.flatMap(loopsOf)).map(async (player, index) => {
        const onProgress = (share: number) => {
          shares[index] = share;
          report();
        };
        for await (const task of takeFrom(tasks)) {
          options.signal.throwIfAborted();
          const { setup, place, repetitions, recorder } = task;
          const isTimed = setup.host.time !== undefined;
          const store = async (repetition: number, result: PlayedRun) => {
            const stored = await recorder.record(repetition, result);
            const timing = 'timing' in result ? result.timing : undefined;
            if (timing !== undefined) await timings.add({ ...place, run: repetition }, timing);
            if (isTimed) {
              waiting -= stored.length;
              report();
            }
            for (const row of stored) await task.done(row);
          };
          const onResult = async (run: number, result: PlayedRun) => {
            if (isTimed) {
              waiting++;
              onProgress(0);
            }
            if (!('trace' in result))
              return writing.start(sizeOf(result), () => store(run, result));
            await store(
              run,
              await keepTrace(options.storage, { ...place, run }, setup.host, result),
            );
            await feed.clear();
          };
          const playAll = () =>
            player.playAll(
              setup,
              repetitions,
              onResult,
              (run) => options.watch?.(setup, { ...place, run }),
              (share, live) => {
                onProgress(share);
                if (live !== undefined) feed.add({ ...place, run: live.run }, live.soFar);
              },
            );
          await (isTimed ? at(nameOf(place), playAll) : playAll());
        }
      }),
    );
    await Promise.race([played, writing.failed]);
    await writing.end();
    options.signal.throwIfAborted();
  } catch (error) {
    options.signal.throwIfAborted();
    throw error;
  } finally {
    options.signal.removeEventListener('abort', abort);
    await close();
    // Still write the finished runs. Ignore errors here, because the first failure is already being thrown.
    await writing.end().catch(() => {});
    await feed.clear();
    await timings.flush();
  }
  return finished;
}

/** Describes an execution on a graph, for the error messages of its runs. */
function nameOf({ simulation, graph, execution, executions }: Task['place']): string {
  return `${simulation} on ${graph}${executions > 1 ? `, execution ${execution}` : ''}`;
}

/** Returns the memory that a run's history and picture values take, in bytes. */
function sizeOf(run: PlayedRun): number {
  return piecesOf(run).reduce((sum, { byteLength }) => sum + byteLength, 0);
}

/** Returns the executor repeated once for each run that it can execute concurrently. */
function loopsOf(player: RecordingPlayer): RecordingPlayer[] {
  return Array.from({ length: player.atOnce }, () => player);
}

async function playerOf({ processes }: RunOptions, useThreads: boolean): Promise<RecordingPlayer> {
  if (processes !== null) return recordRounds(await processes.createPlayer());
  return useThreads ? createThreadPlayer() : recordRounds(createPlayer());
}

/**
 * Measures a plan's graphs and returns its manifest. All manifests are created before anything is written, because a
 * measure may turn out to be undefined on a graph.
 */
async function measured(plan: SimulationPlan, part: Part, options: RunOptions): Promise<Manifest> {
  const { measures } = plan.algorithm.strategy;
  const graphs: MeasuredGraph[] = [];
  for (const [index, graph] of plan.graphs.entries()) {
    const isPlayed = sizeOfPart(overlapOf(part, partOfGraph(plan, index))) > 0;
    // Skip betweenness for graphs that this worker does not simulate: it is slow, and the manifest does not include it.
    const wanted = isPlayed ? measures : measures.filter((measure) => measure !== 'betweenness');
    const found = await options.measurer.measure(graph, wanted, plan.seed);
    graphs.push({
      // Record planted communities too, because their file may be missing when the simulation is reproduced.
      communities: found.communities ?? graph.communities,
      betweennessSample: measures.includes('betweenness') ? options.sample : null,
    });
    // Gives signal handlers a chance to run.
    await setImmediate();
    options.signal.throwIfAborted();
  }
  const made = manifestOf(plan, graphs, historyOf(plan, options.history), options.timestamp);
  const isOfPlan = ({ simulation, id }: Manifest) => simulation === plan.name && id === plan.id;
  const manifest = options.manifests?.find(isOfPlan) ?? made;
  if (isSameSimulation(manifest, made)) return manifest;
  throw inputError(
    `${plan.name} cannot be reproduced byte for byte: the communities or measures of its graphs differ from its manifest. Use the version that wrote the manifest: gossip ${manifest.versions.gossip} with louvain ${manifest.versions.louvain}`,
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
 * Estimates the work of one run, in the unit of `FEW_EXCHANGES`. For a round-based run, this is the number of exchanges
 * in one round.
 */
function workOfRun(plan: SimulationPlan, graph: PlannedGraph): number {
  if (plan.timedKind === undefined) return graph.source.graph.nodeCount;
  return guessEvents(plannedSetup(plan, graph), viewsOf(plan)).events * EXCHANGES_AN_EVENT;
}

/** Returns the total work of all runs that this process executes. */
function work(plans: readonly SimulationPlan[], partOf: (plan: SimulationPlan) => Part): number {
  const ofGraph = (plan: SimulationPlan, index: number) =>
    workOfRun(plan, plan.graphs[index]) *
    sizeOfPart(overlapOf(partOf(plan), partOfGraph(plan, index)));
  return plans.reduce(
    (sum, plan) => plan.graphs.reduce((nodes, _, index) => nodes + ofGraph(plan, index), sum),
    0,
  );
}

/**
 * Executes a range of repetitions (1-based) of every execution on every graph, in memory. Returns the rows that
 * `runSimulations` would record, but stores nothing. The returned manifests have no communities or betweenness samples.
 */
export async function playRows(
  plans: readonly SimulationPlan[],
  repetitions: Part,
  options: Pick<RunOptions, 'measurer' | 'jobs' | 'notice'>,
): Promise<PlayedSimulation[]> {
  const count = sizeOfPart(repetitions);
  const ofRepetition = plans
    .flatMap((plan) => plan.graphs.map((graph) => workOfRun(plan, graph) * plan.executions.length))
    .reduce((sum, more) => sum + more, 0);
  const threads = threadsThatFit(plans, Math.min(options.jobs, count));
  const useThreads = threads > 1 && ofRepetition * count > FEW_EXCHANGES;
  const players = useThreads
    ? Array.from({ length: threads }, createThreadPlayer)
    : [recordRounds(createPlayer())];
  try {
    const played: PlayedSimulation[] = [];
    for (const plan of plans) {
      played.push(await playPlan(plan, repetitions, players, options, useThreads));
    }
    return played;
  } finally {
    await Promise.all(players.map((player) => player.close()));
  }
}

async function playPlan(
  plan: SimulationPlan,
  { first, end }: Part,
  players: readonly RecordingPlayer[],
  options: Pick<RunOptions, 'measurer' | 'notice'>,
  share: boolean,
): Promise<PlayedSimulation> {
  const measured = plan.graphs.map(() => ({ communities: null, betweennessSample: null }));
  const manifest = manifestOf(plan, measured, 'none', '');
  const rows: RunRow[] = [];
  for (const graph of plan.graphs.keys()) {
    for (const execution of plan.executions.keys()) {
      const setup = await setupOf(plan, manifest, graph, execution, options, share);
      const recorded = recordedExecution(plan, manifest, graph, execution + 1);
      const from = rows.length;
      await Promise.all(
        players.map(async (player, index) => {
          const runs: number[] = [];
          for (let run = first + index; run < end; run += players.length) runs.push(run);
          await player.playAll(setup, runs, async (run, result) => {
            rows[from + run - first] = rowOfRecord(recordOf(recorded, run, result));
          });
        }),
      );
    }
  }
  return { plan, manifest, rows };
}
