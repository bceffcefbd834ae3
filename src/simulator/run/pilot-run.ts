import { collectGarbage } from '../../base/runtime/memory.ts';
import { mean } from '../../base/statistics/index.ts';
import { createHost } from '../engine/index.ts';
import { EVENT, EXTERNAL, HEAP } from '../estimate/costs.ts';
import { type EventSizes, extrapolateEvents } from '../estimate/events.ts';
import { mayExceedHeap } from '../estimate/heap.ts';
import {
  computeSimulationSizes,
  measureSeconds,
  modelGraphRounds,
  type RoundsEstimate,
  type SimulationSizes,
} from '../estimate/index.ts';
import { declaredCost } from '../estimate/protocol-cost.ts';
import type { GraphSizes } from '../estimate/sizes.ts';
import { viewBytes } from '../estimate/views.ts';
import type { HostConfiguration } from '../model/index.ts';
import type { SimulationPlan } from '../plan/index.ts';
import { executeRun, startTimedRun } from './executors/execute-run.ts';
import type { Measurer } from './measures.ts';
import { createRunSetup } from './run-setup.ts';

/** Maximum total number of exchanges in all pilot runs, which then take about a second or less. */
const MAX_EXCHANGES = 20_000_000;
/**
 * Limits on the pilot runs: how many runs per execution, how many executions per graph, and how many graphs are
 * sampled. Runs, executions and graphs outside the sample are assumed to behave similarly.
 */
const MAX_PILOT_RUNS = 3;
const MAX_PILOT_EXECUTIONS = 3;
const MAX_PILOT_GRAPHS = 8;
/**
 * If computing a graph's measures would take longer than this many seconds, the pilot runs skip the measures. Nodes
 * then pick partners uniformly instead.
 */
const MAX_MEASURING_SECONDS = 1;

/**
 * Estimates how many rounds a simulation's runs take, by executing the first few runs in memory.
 *
 * Graphs that get no pilot run, for example because they are too large, use the rounds that `modelGraphRounds`
 * predicts. That prediction is scaled by the mean ratio of measured to predicted rounds on the graphs that did get
 * pilot runs.
 */
export async function estimateRoundsByPilot(
  plan: SimulationPlan,
  measurer: Measurer,
): Promise<RoundsEstimate> {
  const sizes = computeSimulationSizes(plan);
  const models = sizes.graphs.map((graph) => modelGraphRounds(graph, sizes));
  const graphs = sampleIndices(plan.graphs.length, MAX_PILOT_GRAPHS);
  const executions = sampleIndices(plan.executions.length, MAX_PILOT_EXECUTIONS);
  const budget = MAX_EXCHANGES / graphs.length / executions.length;
  const byGraph: (number | undefined)[] = new Array(models.length);
  let tried = 0;
  let unfinished = 0;
  for (const graph of graphs) {
    const found: number[] = [];
    for (const execution of executions) {
      const runs = await executePilotRuns(plan, sizes, graph, execution, budget, measurer);
      found.push(...runs.rounds);
      unfinished += runs.unfinished;
    }
    tried += found.length;
    if (found.length > 0) byGraph[graph] = mean(found);
  }
  const ratios = graphs.flatMap((graph) => {
    const rounds = byGraph[graph];
    return rounds === undefined ? [] : [rounds / models[graph]];
  });
  const correction = ratios.length === 0 ? 1 : mean(ratios);
  return {
    byGraph: models.map((model, graph) => byGraph[graph] ?? model * correction),
    tried,
    unfinished,
  };
}

/**
 * Executes the first few repetitions of an execution as pilot runs, with at most `exchanges` exchanges in total.
 * Returns the number of rounds of each run, and how many runs this limit cut short. The earlier rounds of a running
 * cluster get a budget of the same size, and are shortened to fit it.
 */
async function executePilotRuns(
  plan: SimulationPlan,
  sizes: SimulationSizes,
  graph: number,
  execution: number,
  exchanges: number,
  measurer: Measurer,
): Promise<{ readonly rounds: readonly number[]; readonly unfinished: number }> {
  const { nodes, edges } = sizes.graphs[graph];
  const rounds: number[] = [];
  let unfinished = 0;
  let left = Math.floor(exchanges / nodes);
  if (left === 0) return { rounds, unfinished };
  const setup = await pilotSetup(plan, sizes, graph, execution, measurer);
  const host = createHost();
  // A node with state may weigh all its neighbors in each turn.
  const affordable = Math.floor(exchanges / MAX_PILOT_RUNS / (nodes + 2 * edges));
  const isShortened = (sizes.earlierRounds ?? 0) > affordable;
  await host.configure(isShortened ? { ...setup.host, runningFor: affordable } : setup.host);
  for (let run = 1; run <= Math.min(MAX_PILOT_RUNS, plan.spec.repetitions) && left > 0; run++) {
    const maxRounds = Math.min(left, plan.maxRounds);
    const result = await executeRun(host, { ...setup.run, maxRounds }, run);
    rounds.push(result.rounds);
    left -= result.rounds;
    if (!result.converged && result.cutOff === 0 && maxRounds < plan.maxRounds) unfinished++;
  }
  await host.stop();
  return { rounds, unfinished };
}

/** Maximum total number of events in all timed pilot runs, which then take a few seconds or less. */
const MAX_EVENTS = 2_000_000;
/**
 * Memory and time limits for the pilot runs of protocols whose events can be slow to process: membership protocols, and
 * those that declare their CPU time. The elapsed time is checked after as much work as `SLICE` ordinary events.
 */
const MAX_BYTES = 2 ** 29;
const MAX_SECONDS = 4;
const SLICE = 10_000;

/**
 * Executes the first few runs of a timed simulation, and returns `sizes` updated with their event counts and the
 * measured time per event. Graphs without a finished pilot run keep the estimated event count. Nothing is executed if a
 * run might exhaust the heap.
 *
 * @param slowdown divides the measured times, so that they are in the units of costs.ts. See `measureSlowdown`.
 * @throws GossipError `input` if a handler throws or exceeds a limit
 */
export async function estimateTimedByPilot(
  plan: SimulationPlan,
  sizes: SimulationSizes,
  measurer: Measurer,
  slowdown = 1,
): Promise<SimulationSizes> {
  if (mayExceedHeap(sizes.heap) || plan.protocol.isExecutable) return sizes;
  const graphs = [...sizes.graphs];
  const chosen = sampleIndices(graphs.length, MAX_PILOT_GRAPHS);
  const executions = sampleIndices(plan.executions.length, MAX_PILOT_EXECUTIONS);
  const budget = MAX_EVENTS / chosen.length / executions.length;
  const { views } = sizes;
  const { cpu, externalBytes = 0 } = declaredCost(plan);
  const seconds = views || cpu ? MAX_SECONDS / chosen.length / executions.length : Infinity;
  const slice =
    seconds === Infinity ? Infinity : SLICE * Math.min(1, EVENT / ((cpu?.event ?? 0) / 1000));
  const isSmall = ({ nodes, inTime }: GraphSizes) =>
    nodes <= budget / 10 &&
    nodes <= (views?.cost.digests?.maxMembers ?? Infinity) &&
    (views ? viewBytes(views, nodes) : 0) + nodes * externalBytes <= MAX_BYTES &&
    // A pilot run that does little more than start its nodes would tell nothing about their events.
    (inTime!.startSeconds ?? 0) <= seconds / 2;
  for (const graph of chosen.filter((index) => isSmall(graphs[index]))) {
    const runs: PilotRun[] = [];
    for (const execution of executions) {
      const { host } = await pilotSetup(plan, sizes, graph, execution, measurer);
      let left = budget;
      for (let run = 1; run <= Math.min(MAX_PILOT_RUNS, plan.spec.repetitions); run++) {
        // The garbage of earlier runs would hide the growth of this run's memory.
        if (externalBytes > 0 || plan.spec.upload !== undefined) collectGarbage();
        const pilot = await executeTimedPilot(host, run, { events: left, seconds, slice });
        runs.push({ ...pilot, seconds: pilot.seconds / slowdown });
        left -= pilot.events;
        if (left < pilot.events || pilot.seconds > seconds / MAX_PILOT_RUNS) break;
      }
    }
    const { nodes, inTime: guess } = graphs[graph];
    const inTime = summarizePilots(runs, guess!, views !== undefined, nodes * externalBytes);
    graphs[graph] = { ...graphs[graph], inTime };
  }
  return { ...sizes, graphs };
}

/**
 * Corrects a guess with the pilot runs of its graph.
 *
 * @param minExternalBytes the memory outside the heap that the nodes start with
 */
function summarizePilots(
  runs: readonly PilotRun[],
  guess: EventSizes,
  hasViews: boolean,
  minExternalBytes: number,
): EventSizes {
  const unfinished = runs.filter(({ isOver }) => !isOver).length;
  const isDeclared = guess.startSeconds !== undefined;
  function countEvents({ host, events, isOver, share }: PilotRun): number {
    if (isOver) return events;
    // A membership protocol is active throughout a run, so assume that its events continue at no less than the rate
    // measured so far.
    if (hasViews) return Math.max(events / share, guess.events);
    const extrapolated = isDeclared ? extrapolateEvents(host, events, share) : null;
    return extrapolated ?? Math.max(events, guess.events);
  }
  // Nodes start only once, so their start must not be extrapolated with the events.
  const startSeconds = Math.min(guess.startSeconds ?? 0, ...runs.map(({ seconds }) => seconds / 2));
  // Use the fastest run, because the first runs include JIT compilation.
  const secondsEach = Math.min(
    ...runs.map(({ seconds, events }) => (seconds - startSeconds) / Math.max(1, events)),
  );
  const measuredBytes =
    EXTERNAL.thread + Math.max(minExternalBytes, ...runs.map((run) => run.externalBytes));
  return {
    ...guess,
    tried: runs.length,
    unfinished,
    events: mean(runs.map(countEvents)),
    secondsEach: Math.max(
      unfinished > 0 && !isDeclared ? (guess.secondsEach ?? 0) : 0,
      secondsEach,
    ),
    ...(isDeclared && { startSeconds }),
    ...(runs.some(({ host }) => host.time!.network.upload !== null) && {
      queueBytes: HEAP.margin * Math.max(...runs.map(({ grownBytes }) => grownBytes)),
    }),
    ...(guess.externalBytes && {
      externalBytes: Math.max(unfinished > 0 ? guess.externalBytes : 0, measuredBytes),
    }),
  };
}

interface PilotRun {
  readonly host: HostConfiguration;
  readonly events: number;
  readonly seconds: number;
  readonly isOver: boolean;
  /** The fraction of the run's simulated time that was completed; always above 0. */
  readonly share: number;
  /** The peak growth of the memory outside the heap. */
  readonly externalBytes: number;
  /** The peak growth of the process, or of its used heap if it had room from earlier runs. */
  readonly grownBytes: number;
}

/**
 * Executes a timed run until it ends, or until it reaches about `max.events` events or `max.seconds` seconds. The limits
 * are checked after every `max.slice` events.
 */
async function executeTimedPilot(
  host: HostConfiguration,
  repetition: number,
  max: Readonly<Record<'events' | 'seconds' | 'slice', number>>,
): Promise<PilotRun> {
  const run = await startTimedRun(host, repetition);
  const before = process.memoryUsage();
  const begin = performance.now();
  const slice = Math.ceil(Math.min(max.events, max.slice));
  let externalBytes = 0;
  let grownBytes = 0;
  for (let events = slice; ; events += slice) {
    const measured = run.advance(slice);
    const seconds = (performance.now() - begin) / 1000;
    const { external, rss, heapUsed } = process.memoryUsage();
    externalBytes = Math.max(externalBytes, external - before.external);
    grownBytes = Math.max(grownBytes, rss - before.rss, heapUsed - before.heapUsed);
    const used = { host, seconds, externalBytes, grownBytes };
    if (measured !== null) return { ...used, events: measured.events, isOver: true, share: 1 };
    if (events < max.events && seconds < max.seconds) continue;
    run.close();
    return { ...used, events, isOver: false, share: run.progress() || 1 };
  }
}

function pilotSetup(
  plan: SimulationPlan,
  sizes: SimulationSizes,
  graph: number,
  execution: number,
  measurer: Measurer,
) {
  const uniform = measureSeconds(sizes, sizes.graphs[graph], 1) > MAX_MEASURING_SECONDS;
  const { algorithm } = plan;
  const strategy = { ...algorithm.strategy, measures: [], weigh: weighUniformly };
  // Pilot runs always execute in memory, even for a live simulation.
  const predicted = { ...plan, spec: { ...plan.spec, live: false } };
  const pilotPlan = uniform ? { ...predicted, algorithm: { ...algorithm, strategy } } : predicted;
  const quiet = { measurer, notice: () => {} };
  return createRunSetup(pilotPlan, { history: 'none' }, graph, execution, quiet);
}

function weighUniformly(
  { degree }: { readonly degree: number },
  _: unknown,
  out: Float64Array,
): void {
  out.fill(1, 0, degree);
}

/** Returns up to `max` indices, spread evenly from 0 to `count` - 1. */
function sampleIndices(count: number, max: number): number[] {
  const chosen = Math.min(count, max);
  return Array.from({ length: chosen }, (_, i) => Math.floor((i * count) / chosen));
}
