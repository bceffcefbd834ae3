import { mean } from '../../base/statistics/index.ts';
import { createHost } from '../../engine/index.ts';
import {
  measureSeconds,
  modelOf,
  type RoundsEstimate,
  type SimulationSizes,
  sizesOf,
} from '../estimate/index.ts';
import type { SimulationPlan } from '../plan/index.ts';
import { setupOf } from './interruptible-setup.ts';
import type { Measurer } from './measures.ts';
import { playRun } from './players/play-run.ts';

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
  const uniform = measureSeconds(sizes, sizes.graphs[graph], 1) > LONGEST_MEASURING;
  const { algorithm } = plan;
  const strategy = { ...algorithm.strategy, measures: [], weigh: weighAlike };
  const asked = uniform ? { ...plan, algorithm: { ...algorithm, strategy } } : plan;
  const quiet = { measurer, notice: () => {} };
  const setup = await setupOf(asked, { history: 'none' }, graph, execution, quiet, false);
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

function weighAlike({ degree }: { readonly degree: number }, _: unknown, out: Float64Array): void {
  out.fill(1, 0, degree);
}

/** Returns up to `most` indices, spread evenly over `count`. */
function some(count: number, most: number): number[] {
  const chosen = Math.min(count, most);
  return Array.from({ length: chosen }, (_, i) => Math.floor((i * count) / chosen));
}
