import { mean } from '../../base/statistics/index.ts';
import { createHost } from '../../engine/index.ts';
import type { HostConfiguration } from '../../model/index.ts';
import { mayExceedHeap } from '../estimate/heap.ts';
import {
  computeSimulationSizes,
  measureSeconds,
  modelGraphRounds,
  type RoundsEstimate,
  type SimulationSizes,
} from '../estimate/index.ts';
import { viewBytes } from '../estimate/views.ts';
import type { SimulationPlan } from '../plan/index.ts';
import { executeRun, startTimedRun } from './executors/execute-run.ts';
import { createInterruptibleSetup } from './interruptible-setup.ts';
import type { Measurer } from './measures.ts';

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
 * Returns the number of rounds of each run, and how many runs this limit cut short.
 */
async function executePilotRuns(
  plan: SimulationPlan,
  sizes: SimulationSizes,
  graph: number,
  execution: number,
  exchanges: number,
  measurer: Measurer,
): Promise<{ readonly rounds: readonly number[]; readonly unfinished: number }> {
  const { nodes } = sizes.graphs[graph];
  const rounds: number[] = [];
  let unfinished = 0;
  let left = Math.floor(exchanges / nodes);
  if (left === 0) return { rounds, unfinished };
  const setup = await pilotSetup(plan, sizes, graph, execution, measurer);
  const host = createHost();
  await host.configure(setup.host);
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
 * Memory and time limits for the pilot runs of a membership protocol, whose events can be slow to process. The elapsed
 * time is checked after every `SLICE` events.
 */
const MAX_VIEW_BYTES = 2 ** 29;
const MAX_VIEW_SECONDS = 4;
const SLICE = 10_000;

/**
 * Executes the first few runs of a timed simulation, and returns `sizes` updated with their event counts and the
 * measured time per event. Graphs without a finished pilot run keep the estimated event count. Nothing is executed if a
 * run might exhaust the heap.
 *
 * @throws GossipError `input` if a handler throws or exceeds a limit
 */
export async function estimateTimedByPilot(
  plan: SimulationPlan,
  sizes: SimulationSizes,
  measurer: Measurer,
): Promise<SimulationSizes> {
  if (mayExceedHeap(sizes.heap)) return sizes;
  const graphs = [...sizes.graphs];
  const chosen = sampleIndices(graphs.length, MAX_PILOT_GRAPHS);
  const executions = sampleIndices(plan.executions.length, MAX_PILOT_EXECUTIONS);
  const budget = MAX_EVENTS / chosen.length / executions.length;
  const { views } = sizes;
  const isSmall = (nodes: number) =>
    nodes <= budget / 10 && (views === undefined || viewBytes(views, nodes) <= MAX_VIEW_BYTES);
  const seconds = views ? MAX_VIEW_SECONDS / chosen.length / executions.length : Infinity;
  for (const graph of chosen.filter((index) => isSmall(graphs[index].nodes))) {
    const runs: PilotRun[] = [];
    for (const execution of executions) {
      const { host } = await pilotSetup(plan, sizes, graph, execution, measurer);
      let left = budget;
      for (let run = 1; run <= Math.min(MAX_PILOT_RUNS, plan.spec.repetitions); run++) {
        const pilot = await executeTimedPilot(host, run, left, seconds);
        runs.push(pilot);
        left -= pilot.events;
        if (left < pilot.events || pilot.seconds > seconds / MAX_PILOT_RUNS) break;
      }
    }
    const guess = graphs[graph].inTime!;
    const unfinished = runs.filter(({ isOver }) => !isOver).length;
    const inTime = {
      ...guess,
      tried: runs.length,
      unfinished,
      events: mean(
        runs.map(({ events, isOver, share }) =>
          // Extrapolate the event count of an unfinished run. A membership protocol is active throughout a run, so
          // assume that its events continue at no less than the rate measured so far.
          isOver ? events : Math.max(events / (views ? share : 1), guess.events),
        ),
      ),
      // Use the fastest run, because the first runs include JIT compilation.
      secondsEach: Math.max(
        unfinished > 0 ? (guess.secondsEach ?? 0) : 0,
        Math.min(...runs.map((run) => run.seconds / Math.max(1, run.events))),
      ),
    };
    graphs[graph] = { ...graphs[graph], inTime };
  }
  return { ...sizes, graphs };
}

interface PilotRun {
  readonly events: number;
  readonly seconds: number;
  readonly isOver: boolean;
  /** The fraction of the run's simulated time that was completed; always above 0. */
  readonly share: number;
}

/** Executes a timed run until it ends, or until it reaches about `maxEvents` events or `maxSeconds` seconds. */
async function executeTimedPilot(
  host: HostConfiguration,
  repetition: number,
  maxEvents: number,
  maxSeconds: number,
): Promise<PilotRun> {
  const run = await startTimedRun(host, repetition);
  const begin = performance.now();
  const slice = Math.min(maxEvents, maxSeconds < Infinity ? SLICE : Infinity);
  for (let events = slice; ; events += slice) {
    const measured = run.advance(Math.ceil(slice));
    const seconds = (performance.now() - begin) / 1000;
    if (measured !== null) return { events: measured.events, seconds, isOver: true, share: 1 };
    if (events < maxEvents && seconds < maxSeconds) continue;
    return { events, seconds, isOver: false, share: run.progress() || 1 };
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
  return createInterruptibleSetup(pilotPlan, { history: 'none' }, graph, execution, quiet, false);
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
