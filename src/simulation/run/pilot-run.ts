import { mean } from '../../base/statistics/index.ts';
import { createHost } from '../../engine/index.ts';
import type { HostConfiguration } from '../../model/index.ts';
import { mayExceedHeap } from '../estimate/heap.ts';
import {
  measureSeconds,
  modelOf,
  type RoundsEstimate,
  type SimulationSizes,
  sizesOf,
} from '../estimate/index.ts';
import { viewBytes } from '../estimate/views.ts';
import type { SimulationPlan } from '../plan/index.ts';
import { setupOf } from './interruptible-setup.ts';
import type { Measurer } from './measures.ts';
import { beginInTime, playRun } from './players/play-run.ts';

/** Maximum number of exchanges in all pilot runs: they take a second or less. */
const MOST_EXCHANGES = 20_000_000;
/**
 * Maximum number of pilot runs per execution, of executions per graph, and of graphs. The others are assumed to be
 * similar.
 */
const RUNS = 3;
const EXECUTIONS = 3;
const GRAPHS = 8;
/** If measuring takes longer, in seconds, nodes pick uniformly in the pilot runs. */
const LONGEST_MEASURING = 1;

/**
 * Plays the first few runs of a simulation in memory to estimate how many rounds its runs take. For graphs that are too
 * large, it uses the model's rounds, corrected by the ratio of measured to modeled rounds on the other graphs.
 */
export async function tryRounds(plan: SimulationPlan, measurer: Measurer): Promise<RoundsEstimate> {
  const sizes = sizesOf(plan);
  const models = sizes.graphs.map((graph) => modelOf(graph, sizes));
  const graphs = some(plan.graphs.length, GRAPHS);
  const executions = some(plan.executions.length, EXECUTIONS);
  const budget = MOST_EXCHANGES / graphs.length / executions.length;
  const byGraph: (number | undefined)[] = new Array(models.length);
  let tried = 0;
  let unfinished = 0;
  for (const graph of graphs) {
    const found: number[] = [];
    for (const execution of executions) {
      const runs = await tryRuns(plan, sizes, graph, execution, budget, measurer);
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

/** Returns the rounds of the first repetitions of an execution, limited by a number of exchanges. */
async function tryRuns(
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
  for (let run = 1; run <= Math.min(RUNS, plan.spec.repetitions) && left > 0; run++) {
    const maxRounds = Math.min(left, plan.maxRounds);
    const played = await playRun(host, { ...setup.run, maxRounds }, run);
    rounds.push(played.rounds);
    left -= played.rounds;
    if (!played.converged && played.cutOff === 0 && maxRounds < plan.maxRounds) unfinished++;
  }
  await host.stop();
  return { rounds, unfinished };
}

/** Maximum number of events in all pilot runs in time: they take a few seconds or less. */
const MOST_EVENTS = 2_000_000;
/** Limits of those of a membership protocol, whose events can take long. The time is looked at after each slice of events. */
const MOST_VIEW_BYTES = 2 ** 29;
const MOST_VIEW_SECONDS = 4;
const SLICE = 10_000;

/**
 * Plays the first few runs of a simulation in time, and returns its sizes with their events and the measured time per
 * event. Graphs without a finished pilot run keep the guessed number of events. Nothing runs if it might exhaust the heap.
 *
 * @throws GossipError `input` if a handler throws or exceeds a limit
 */
export async function tryInTime(
  plan: SimulationPlan,
  sizes: SimulationSizes,
  measurer: Measurer,
): Promise<SimulationSizes> {
  if (mayExceedHeap(sizes.heap)) return sizes;
  const graphs = [...sizes.graphs];
  const chosen = some(graphs.length, GRAPHS);
  const executions = some(plan.executions.length, EXECUTIONS);
  const budget = MOST_EVENTS / chosen.length / executions.length;
  const { views } = sizes;
  const isSmall = (nodes: number) =>
    nodes <= budget / 10 && (views === undefined || viewBytes(views, nodes) <= MOST_VIEW_BYTES);
  const seconds = views ? MOST_VIEW_SECONDS / chosen.length / executions.length : Infinity;
  for (const graph of chosen.filter((index) => isSmall(graphs[index].nodes))) {
    const runs: PilotRun[] = [];
    for (const execution of executions) {
      const { host } = await pilotSetup(plan, sizes, graph, execution, measurer);
      let left = budget;
      for (let run = 1; run <= Math.min(RUNS, plan.spec.repetitions); run++) {
        const played = await playEvents(host, run, left, seconds);
        runs.push(played);
        left -= played.events;
        if (left < played.events || played.seconds > seconds / RUNS) break;
      }
    }
    const guess = graphs[graph].inTime!;
    const unfinished = runs.filter(({ isOver }) => !isOver).length;
    const inTime = {
      ...{ ...guess, tried: runs.length, unfinished },
      events: mean(
        runs.map(({ events, isOver, share }) =>
          // A membership protocol works all the time, so the rest of a run is at least like its beginning.
          isOver ? events : Math.max(events / (views ? share : 1), guess.events),
        ),
      ),
      // The first runs also compile the code.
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
  /** The part of its simulated time that it has played, above 0. */
  readonly share: number;
}

/** Plays a run in time until it is over, or has had about `most` events or `mostSeconds`. */
async function playEvents(
  host: HostConfiguration,
  repetition: number,
  most: number,
  mostSeconds: number,
): Promise<PilotRun> {
  const run = await beginInTime(host, repetition);
  const begin = performance.now();
  const slice = Math.min(most, mostSeconds < Infinity ? SLICE : Infinity);
  for (let events = slice; ; events += slice) {
    const measured = run.advance(Math.ceil(slice));
    const seconds = (performance.now() - begin) / 1000;
    if (measured !== null) return { events: measured.events, seconds, isOver: true, share: 1 };
    if (events < most && seconds < mostSeconds) continue;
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
  const uniform = measureSeconds(sizes, sizes.graphs[graph], 1) > LONGEST_MEASURING;
  const { algorithm } = plan;
  const strategy = { ...algorithm.strategy, measures: [], weigh: weighAlike };
  // Pilot runs are played in memory, also for a live simulation.
  const predicted = { ...plan, spec: { ...plan.spec, live: false } };
  const asked = uniform ? { ...predicted, algorithm: { ...algorithm, strategy } } : predicted;
  const quiet = { measurer, notice: () => {} };
  return setupOf(asked, { history: 'none' }, graph, execution, quiet, false);
}

function weighAlike({ degree }: { readonly degree: number }, _: unknown, out: Float64Array): void {
  out.fill(1, 0, degree);
}

/** Returns up to `most` indices, spread evenly over `count`. */
function some(count: number, most: number): number[] {
  const chosen = Math.min(count, most);
  return Array.from({ length: chosen }, (_, i) => Math.floor((i * count) / chosen));
}
