import * as z from 'zod';
import { createBestAnswer } from '../../analysis/best/answer.ts';
import {
  chooseSample,
  completeConditions,
  requireOnePlan,
} from '../../analysis/best/conditions.ts';
import { planEntrants, planFinalists } from '../../analysis/best/plan-search.ts';
import type { BestAnswer, CONDITIONS } from '../../analysis/best/public.ts';
import { MAX_EFFORT, searchBest, warnOfEntrants } from '../../analysis/best/search.ts';
import { type Message, spellOption } from '../../base/errors/index.ts';
import type { Settings } from '../../base/schema/record.ts';
import { createExecutor } from '../../simulator/run/executors/executor.ts';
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
  const planWith = (further: Settings) =>
    planCall(graph, { ...conditions, ...further }, OWN_OPTIONS);
  const base = await planWith({});
  const basePlan = requireOnePlan(base.plans);
  const { sample = chooseSample(basePlan) } = options;
  const warnings = [...base.warnings];

  async function planner(further: Settings) {
    const { plans, warnings: all } = await planWith(further);
    // Warnings about single candidates matter only for finalists, whose plans repeat them.
    warnings.push(...all.filter((text) => !plans.some((plan) => plan.warnings.includes(text))));
    return plans.map((plan) => ({ plan }));
  }

  const entrants = await planEntrants(planner, strategies);
  warnings.push(...warnOfEntrants(entrants));
  const measurer = createMeasurer({ sample, signal }, (text: Message) => void warnings.push(text));
  const executors = [{ executeAll: createExecutor().executeAll! }];
  const search = await searchBest(entrants, { effort, signal, executors, measurer });

  const plans = (await planFinalists(planner, search)).map(({ plan }) => plan);
  const { completed, simulation } = await runPlans(
    { ...base, plans, warnings },
    { sample, signal, measurer },
  );
  return {
    ...createBestAnswer(search, completed, spellOption),
    rows: simulation.rows,
    warnings: simulation.warnings,
  };
}
