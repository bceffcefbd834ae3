import * as z from 'zod';
import { createBestAnswer } from '../../analysis/best/answer.ts';
import { listCandidates } from '../../analysis/best/candidates.ts';
import {
  chooseDefaults,
  completeConditions,
  mayTryRunningCluster,
  requireOnePlan,
} from '../../analysis/best/conditions.ts';
import type { BestAnswer, CONDITIONS } from '../../analysis/best/public.ts';
import {
  listEntrants,
  MAX_EFFORT,
  searchBest,
  toConfirmation,
  warnOfEntrants,
} from '../../analysis/best/search.ts';
import { type Message, spellOption } from '../../base/errors/index.ts';
import type { Settings } from '../../base/schema/record.ts';
import { createExecutor } from '../../simulation/run/executors/executor.ts';
import { createRunSetup } from '../../simulation/run/run-setup.ts';
import { checkOptions } from './check-options.ts';
import type { SimulateOptions } from './options.ts';
import { strategiesWith } from './plugins.ts';
import { type GraphInput, readGraph } from './read-graph.ts';
import { createMeasurer, runPlans } from './run-plans.ts';
import { NO_GRAPH, planCall, splitArguments } from './simulate-with.ts';
import type { Simulation } from './simulation.ts';

type Condition =
  | (typeof CONDITIONS)[number]
  | 'values'
  | 'strategies'
  | 'protocols'
  | 'sample'
  | 'name'
  | 'signal';

/** The conditions under which `best` searches. Each option has the same meaning as the flag of `gossip best`. */
export interface BestOptions extends Pick<SimulateOptions, Condition> {
  /** Multiplies the number of exchanges that trial runs may use. At most 1,000. Default: 1. */
  readonly effort?: number;
}

/** The answer of `best`. `rows` has the new runs of all picks, as `simulate` returns them. */
export interface BestResult extends BestAnswer, Pick<Simulation, 'rows' | 'warnings'> {}

const RANGE = `it must be a number above 0 and up to ${MAX_EFFORT}`;
const OWN_OPTIONS = {
  effort: z.number(RANGE).positive(RANGE).max(MAX_EFFORT, RANGE).optional(),
  rounds: z.never('only simulate has this option').optional(),
};

/**
 * Finds the fastest algorithm and its parameters for a graph, and stores nothing. With the same seed, the picks and
 * numbers are those of the command `gossip best`.
 *
 * @throws GossipError that names the option if one is invalid, or is a list. If the signal aborts, throws its reason.
 */
export function best(graph: GraphInput, options?: BestOptions): Promise<BestResult>;
export function best(options: BestOptions): Promise<BestResult>;
export async function best(
  first: GraphInput | BestOptions,
  second?: BestOptions,
): Promise<BestResult> {
  const [input, options] = splitArguments(first, second);
  checkOptions(options, OWN_OPTIONS);
  const { effort = 1, signal } = options;
  const strategies = strategiesWith(options);
  const conditions = { ...options, ...(await completeConditions({ ...options }, strategies)) };
  const graph = input === NO_GRAPH ? input : await readGraph(input);
  const basePlan = requireOnePlan((await planCall(graph, conditions, OWN_OPTIONS)).plans);
  const defaults = chooseDefaults(basePlan);
  const { redraw = defaults.redraw, sample = defaults.sample } = options;
  const planWith = (settings: Settings) =>
    planCall(graph, { ...conditions, redraw, ...settings }, OWN_OPTIONS);
  const candidates = listCandidates(strategies);
  const all = await planWith({
    algorithm: [...new Set(candidates.map(({ algorithm }) => algorithm))],
  });

  // Warnings about single candidates matter only for finalists, whose plans repeat them.
  const warnings = all.warnings.filter(
    (text) => !all.plans.some((plan) => plan.warnings.includes(text)),
  );
  const entrants = listEntrants(candidates, all.plans);
  warnings.push(...warnOfEntrants(entrants));
  const measurer = createMeasurer({ sample, signal }, (text: Message) => void warnings.push(text));
  const { executeAll } = createExecutor();
  const quiet = { measurer, notice() {}, latest: {} };
  const search = await searchBest(entrants, {
    effort,
    triesRunningCluster: mayTryRunningCluster(options, basePlan),
    signal,
    executors: [{ executeAll: executeAll! }],
    createSetup: (plan) =>
      createRunSetup(plan, { history: 'none' }, 0, 0, quiet, false, (work) => work()),
  });

  const plans = [];
  for (const finalist of search.finalists)
    plans.push((await planWith(toConfirmation(finalist, search.repetitions))).plans.at(-1)!);
  // Other plans repeat the warnings of default's, or advise parameters, which the search chooses.
  warnings.push(...plans[0].warnings);
  const { completed, simulation } = await runPlans(
    { ...all, plans, warnings },
    { sample, signal, measurer },
  );
  return {
    ...createBestAnswer(search, completed, spellOption),
    rows: simulation.rows,
    warnings: simulation.warnings,
  };
}
