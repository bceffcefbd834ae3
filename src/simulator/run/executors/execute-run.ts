import { inputError } from '../../../base/errors/index.ts';
import { collectGarbage } from '../../../base/runtime/memory.ts';
import { nextTurn } from '../../../base/runtime/next-turn.ts';
import type {
  LogEntry,
  TimedMeasurements,
  TimedRun,
  TracedMessage,
} from '../../engine/events/measurements.ts';
import type { Observer } from '../../engine/events/run.ts';
import type { TraceEvent } from '../../engine/events/tracing/trace.ts';
import type { Host, Lanes } from '../../engine/index.ts';
import type { TraceSoFar } from '../../engine/live/trace.ts';
import {
  type Aggregate,
  type Damage,
  finalValue,
  type HostConfiguration,
  isOver,
  spread,
} from '../../model/index.ts';
import { measureValues } from '../../model/node/aggregate.ts';
import { addCounts, type Counts, ZERO_COUNTS } from '../../model/node/counters.ts';
import type { CutOff } from '../../model/node/cut-off.ts';
import { isProgram } from '../../model/protocols/program-context.ts';
import { hasFullViews } from '../../model/protocols/timed-protocol.ts';
import { type Reach, trackReach } from './reach.ts';
import { createTally, type RunResult, type RunTally } from './tally.ts';
import { watchRun } from './watchdog.ts';

/** Settings that all runs of an execution share, in addition to the host's configuration. */
export interface RunSettings {
  readonly maxRounds: number;
  readonly aggregate: Aggregate;
}

/**
 * Called after each round of a run, starting with round 0. `values` is valid only during the call, and the run waits
 * for the call to return. A second call with round 0 means that the run failed and is starting over.
 *
 * @param over whether this round is the last
 */
export type OnRound = (round: number, values: Float64Array, over: boolean) => void;

/**
 * Executes one repetition on a configured host, until the run is over or reaches `maxRounds`. A run has at least one
 * round.
 *
 * @throws the signal's reason if it aborts
 */
export async function executeRun(
  host: Omit<Host, 'configure' | 'stop'>,
  settings: RunSettings,
  repetition: number,
  signal?: AbortSignal,
  onRound?: OnRound,
): Promise<RunResult> {
  let progress = await host.reset(repetition, () => (isYieldDue() ? yieldNow(signal) : undefined));
  let values = await host.values();
  onRound?.(0, values, false);
  const isMean = settings.aggregate === 'mean';
  const { holding } = progress;
  const counts = { ...ZERO_COUNTS };
  const start = isMean ? measureValues(values) : null;
  const tally = createTally(values.length, holding, start ? roundSpread(start.spread) : holding);
  let reach: Reach | null = null;
  do {
    const round = tally.rounds + 1;
    const roundResult = await host.runRound(round);
    progress = roundResult;
    addCounts(counts, roundResult);
    if (start === null) tally.add(progress.holding, progress.holding);
    else {
      const now = measureValues(await host.values(), host.faults?.());
      tally.add(progress.holding, roundSpread(now.spread));
      tally.addMeanError(Math.abs(now.mean - start.mean) / (start.spread || 1));
    }
    if (progress.active !== undefined) {
      tally.addActive(progress.active);
      if (round === 1) reach = trackReach(host.faults?.(), settings.aggregate);
      reach?.add(await host.values());
    }
    if (roundResult.arrivals.length > 0) {
      await tally.addTimes(roundResult.arrivals, (place) => host.timeOf!(round, place));
    }
    const over = isOver(progress) || round === settings.maxRounds;
    onRound?.(round, await host.values(), over);
    if (isYieldDue()) await yieldNow(signal);
  } while (!isOver(progress) && tally.rounds < settings.maxRounds);
  const damage = await host.damage?.();
  values = await host.values();
  if (damage) values = valuesUp(values, damage);
  // A run can count as converged although its nodes do not agree, for example if they lose interest in a rumor or a
  // custom end condition is met.
  const agree = isMean || spread(values) === 0;
  let busiest = 0;
  const participations = await host.participations();
  for (let node = 0; node < participations.length; node++) {
    if (participations[node] > busiest) busiest = participations[node];
  }
  return tally.end({
    converged: progress.converged,
    cutOff: progress.cutOff,
    value: progress.converged && agree ? finalValue(settings.aggregate, values) : null,
    forgetful: reach === null ? 0 : reach.count() - progress.holding,
    counts,
    busiest,
    damage,
  });
}

/** Returns the values of the nodes that are up. It copies them only if a node is down. */
function valuesUp(values: Float64Array, { isDown }: Damage): Float64Array {
  let count = 0;
  while (count < values.length && !isDown(count)) count++;
  if (count === values.length) return values;
  const up = values.slice();
  for (let node = count; node < values.length; node++)
    if (!isDown(node)) up[count++] = values[node];
  return up.subarray(0, count);
}

function roundSpread(range: number): number {
  return Number(range.toPrecision(4));
}

/** Receives the result of a repetition. The executor waits for the returned promise. */
export type OnResult<Result> = (repetition: number, result: Result) => Promise<void>;
/** Called when a repetition begins. Returns the callback to call after each of its rounds, if any. */
export type RoundListenerFactory = (repetition: number) => OnRound | undefined;

/** The state of a run that is executing in one of the kernel's vector lanes. */
interface LaneRun {
  readonly repetition: number;
  readonly tally: RunTally;
  readonly onRound: OnRound | undefined;
  readonly counts: Counts;
  /** Number of nodes that the final value can reach. */
  readonly reach: number;
  /** The number of nodes that are cut off; see `Measurements.cutOff`. */
  cutOff: number;
}

/**
 * Executes repetitions in the kernel's vector lanes, with the same results as `executeRun` on a host. When a run ends,
 * its lane starts the next repetition. If `cutOff` is given, a run also ends once its remaining nodes are permanently
 * unreachable.
 *
 * @throws the signal's reason if it aborts
 */
export async function executeInLanes(
  lanes: Lanes,
  { maxRounds, cutOff }: Pick<RunSettings, 'maxRounds'> & { readonly cutOff?: CutOff },
  repetitions: readonly number[],
  done: OnResult<RunResult>,
  listenTo?: RoundListenerFactory,
  signal?: AbortSignal,
): Promise<void> {
  const { nodeCount } = lanes;
  const waiting = [...repetitions].reverse();

  function begin(lane: number): LaneRun | null {
    const repetition = waiting.pop();
    if (repetition === undefined) return null;
    const holding = lanes.begin(lane, repetition);
    const onRound = listenTo?.(repetition);
    onRound?.(0, lanes.valuesOf(lane), false);
    return {
      repetition,
      onRound,
      counts: { ...ZERO_COUNTS },
      tally: createTally(nodeCount, holding, holding),
      reach: cutOff?.countReachable(() => lanes.valuesOf(lane), lanes.finalOf(lane)) ?? nodeCount,
      cutOff: 0,
    };
  }

  function countCutOff(lane: number): number {
    const values = lanes.valuesOf(lane);
    const beginning = { final: lanes.finalOf(lane), allowed: 0 };
    return cutOff!.count({ values, beginning, faults: null, isStuck: false });
  }

  const runs = Array.from({ length: lanes.count }, (_, lane) => begin(lane));
  while (runs.some((run) => run !== null)) {
    const rounds = lanes.runRound();
    const over: number[] = [];
    for (let lane = 0; lane < runs.length; lane++) {
      const run = runs[lane];
      if (run === null) continue;
      const holding = rounds.holding[lane];
      run.counts.useful += rounds.useful[lane];
      // Both messages carry the rumor, unless the exchange is useful: then one of its nodes did not know it.
      if (lanes.hasRumor) run.counts.rumors += 2 * rounds.informed[lane] - rounds.useful[lane];
      run.tally.add(holding, holding);
      // Count the cut-off nodes only when all reachable nodes hold the final value. Counting has to read the lane's
      // values, which takes longer than simulating a round.
      if (holding === run.reach && holding < nodeCount) run.cutOff = countCutOff(lane);
      const isLast = holding === nodeCount || run.cutOff > 0 || run.tally.rounds === maxRounds;
      run.onRound?.(run.tally.rounds, lanes.valuesOf(lane), isLast);
      if (isLast) over.push(lane);
    }
    const busiest = over.length > 0 ? lanes.busiest(over) : [];
    for (const [index, lane] of over.entries()) {
      const { repetition, tally, counts, cutOff } = runs[lane]!;
      const converged = rounds.holding[lane] === nodeCount;
      const value = converged ? lanes.finalOf(lane) : null;
      counts.exchanges = tally.rounds * lanes.exchanges;
      counts.messages = 2 * counts.exchanges;
      const result = tally.end({ converged, value, counts, cutOff, busiest: busiest[index] });
      lanes.end(lane);
      runs[lane] = begin(lane);
      await done(repetition, result);
    }
    if (isYieldDue()) await yieldNow(signal);
  }
}

/** The abort signal and callbacks of a timed run. */
export interface TimedListeners {
  readonly signal?: AbortSignal;
  readonly onMessage?: (message: TracedMessage) => void;
  readonly onLog?: (entry: LogEntry) => void;
  readonly onEvent?: (event: TraceEvent) => void;
  /**
   * Called about 20 times per second with the completed fraction of the run's duration. For a live run, `live` gives
   * access to the trace so far.
   */
  readonly onProgress?: (share: number, live?: { run: number; soFar(): TraceSoFar }) => void;
  readonly onEnd?: (run: TimedRun) => void;
  /** The real time in milliseconds after which a handler of a custom script fails the run. Default: no limit. */
  readonly handlerLimit?: number;
  /** The share of `handlerLimit`, and of the limits on one step of a program, that applies. Default: 1. */
  readonly limitShare?: number;
  /** The number of events after which the run fails. Default: no limit. */
  readonly maxEvents?: number;
  readonly meters?: Observer['meters'];
}

/**
 * Limits a slice: the events between two checks of whether it is time to yield to the event loop. Its length adapts,
 * because an event of a program can take a thousand times as long as one of a built-in protocol.
 */
const MAX_SLICE_EVENTS = 4096;
const SLICE_MS = 0.25;

/**
 * Starts one repetition of a timed simulation. The event engine is loaded on demand, so that round-based simulations
 * start faster.
 */
export async function startTimedRun(
  host: HostConfiguration,
  repetition: number,
  { onMessage, onLog, onEvent, meters, limitShare }: TimedListeners = {},
): Promise<TimedRun> {
  const { createTimedRun } = await import('../../engine/events/run.ts');
  return createTimedRun(host, repetition, onMessage, { onLog, onEvent, meters, limitShare });
}

/**
 * Executes one repetition of a timed simulation.
 *
 * @throws GossipError `input` if a handler throws or exceeds a limit; the signal's reason if it aborts
 */
export async function executeTimedRun(
  host: HostConfiguration,
  repetition: number,
  listeners: TimedListeners,
): Promise<TimedMeasurements> {
  const measured = await runToEnd(host, repetition, listeners);
  if (hasFullViews(host.timedProtocol) && host.graph.nodeCount > MANY_MEMBERS) collectGarbage();
  return measured;
}

/**
 * Above this many nodes, it is worth forcing a garbage collection after each run. The collection frees the finished
 * run's membership lists before the next run allocates new ones.
 */
const MANY_MEMBERS = 2000;

async function runToEnd(
  host: HostConfiguration,
  repetition: number,
  listeners: TimedListeners,
): Promise<TimedMeasurements> {
  const {
    signal,
    onProgress,
    onEnd,
    handlerLimit,
    limitShare = 1,
    maxEvents = Infinity,
  } = listeners;
  const { workload } = host.time!;
  const file = workload.kind === 'broadcast' ? workload.protocol.file : null;
  // A module needs no watchdog, because its fuel runs out.
  const isWatched = handlerLimit !== undefined && file !== null && !isProgram(host.timedProtocol);
  const run = await startTimedRun(host, repetition, listeners);
  let slice = 1;
  let events = 0;

  function advanceUntilYield(): TimedMeasurements | null {
    for (;;) {
      const begin = performance.now();
      // In a long slice, many slow handlers would look like one that is stuck.
      const count = Math.min(isWatched ? 1 : slice, maxEvents - events);
      if (count === 0) throw inputError(`the run exceeds the limit of ${maxEvents} events`);
      const measured = run.advance(count);
      events += count;
      const factor = performance.now() - begin < SLICE_MS ? 2 : 0.5;
      slice = Math.min(Math.ceil(slice * factor), MAX_SLICE_EVENTS);
      if (measured !== null || isYieldDue()) return measured;
    }
  }

  try {
    for (;;) {
      if (isYieldDue()) {
        onProgress?.(run.progress());
        await yieldNow(signal);
      }
      const measured = isWatched
        ? watchRun(run, Math.ceil(limitShare * handlerLimit), advanceUntilYield)
        : advanceUntilYield();
      if (measured === null) continue;
      if (file !== null) await nextTurn();
      run.checkLate();
      onEnd?.(run);
      return measured;
    }
  } finally {
    run.close();
  }
}

/** Longest time for which runs block the event loop, in milliseconds. */
const MAX_BLOCKING_MS = 50;
/**
 * When runs last yielded to the event loop. All runs in this thread share this timestamp, because many short runs in a
 * row block the event loop just as one long run does.
 */
let lastYield = 0;

/** Whether runs have blocked the event loop for so long that they should call `yieldNow`. */
function isYieldDue(): boolean {
  return performance.now() - lastYield > MAX_BLOCKING_MS;
}

/**
 * Lets the event loop run.
 *
 * @throws the signal's reason if it aborts
 */
async function yieldNow(signal?: AbortSignal): Promise<void> {
  await nextTurn();
  signal?.throwIfAborted();
  lastYield = performance.now();
}
