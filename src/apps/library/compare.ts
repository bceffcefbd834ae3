import * as z from 'zod';
import type { Answer } from '../../analysis/answer/answer.ts';
import { createComparisonAnswer } from '../../analysis/compare/answers/comparison.ts';
import { parseStatistic } from '../../analysis/compare/data/parse-statistic.ts';
import { buildCompletedSamples } from '../../analysis/compare/data/samples.ts';
import { parseCriteria } from '../../analysis/compare/questions/choice/choice.ts';
import {
  compare as compareSamples,
  judgeComparison,
} from '../../analysis/compare/questions/comparison.ts';
import { resolveBaseline } from '../../analysis/compare/questions/groups.ts';
import { spellOption } from '../../base/errors/index.ts';
import type { Verdict } from '../../simulator/evidence/verdict.ts';
import type { Sweep, SweepOptions } from './options.ts';
import type { GraphInput } from './read-graph.ts';
import { runPlans } from './run-plans.ts';
import { planCall, splitArguments } from './simulate-with.ts';
import type { Row, Simulation, TimedRow } from './simulation.ts';

/**
 * The simulations that `compare` runs, and the question that it answers. Each option has the same meaning as the
 * corresponding flag of `gossip compare`.
 */
export interface CompareOptions extends SweepOptions {
  /**
   * Limits on outcomes, such as `delivery_p99_ms<=0.5s`. If they are given, `compare` finds the cheapest combination of settings
   * that meets them with 95 % confidence.
   */
  readonly require?: Sweep<string>;
  /**
   * The outcome to minimize when searching for the cheapest combination of settings. Default: the number of messages,
   * or the number of bytes in timed simulations.
   */
  readonly minimize?: string;
  /**
   * The outcome to compare, such as `rounds:p90` or `delivered`. Default: an outcome that suits the protocols and the
   * faults.
   */
  readonly outcome?: string;
  /**
   * Reports the outcome as a function of this setting, such as `loss`. Default: a fault or numeric setting that has
   * several values.
   */
  readonly by?: string;
  /**
   * The algorithm or timed protocol that the others are compared with. Default: the algorithm named `default` if it is
   * among them, and otherwise the first.
   */
  readonly baseline?: string;
  /** Whether to also include the ranking when the answer reports a trend or the cheapest combination. Default: false. */
  readonly details?: boolean;
}

/** The answer of `compare`, with the runs that it is based on. */
export interface ComparisonResult extends Answer, Pick<Simulation, 'warnings'> {
  /** One row per run, as `simulate` returns them. */
  readonly rows: readonly (Row | TimedRow)[];
  /** Only with `require`: `meets` if some combination meets the limits under all conditions, and `fails` if all fail. */
  readonly verdict?: Verdict;
}

const name = z.string('it must be a string').optional();
const QUESTION = {
  require: z
    .union(
      [z.string(), z.array(z.string())],
      "it must be a limit such as 'rounds<=20', or a list of such limits",
    )
    .optional(),
  minimize: name,
  outcome: name,
  by: name,
  baseline: name,
  details: z.boolean('it must be true or false').optional(),
  rounds: z.never('only simulate has this option').optional(),
};

/**
 * Simulates every combination of the given lists of settings in memory, and compares the results like the command
 * `gossip compare`. The answer is a ranking, a trend, or the cheapest combination that meets the requirements. With the
 * same seed, the numbers are the same as those that the command prints.
 *
 * @throws GossipError that names the option if an option is invalid, or if the runs cannot answer the question. If the
 * signal aborts, throws its reason.
 */
export function compare(graph: GraphInput, options: CompareOptions): Promise<ComparisonResult>;
export function compare(options: CompareOptions): Promise<ComparisonResult>;
export async function compare(
  first: GraphInput | CompareOptions,
  second?: CompareOptions,
): Promise<ComparisonResult> {
  const [graph, options] = splitArguments(first, second);
  const planned = await planCall(graph, options, QUESTION);
  const { outcome, by, minimize, baseline, details } = options;
  const question = {
    outcome,
    by,
    minimize,
    baseline,
    details,
    require: [options.require ?? []].flat(),
  };
  const { plans } = planned;
  // Validate the question before simulating, so that the caller does not have to wait for all runs to learn of a typo.
  parseCriteria(question, plans);
  resolveBaseline(plans, baseline);
  if (outcome !== undefined) parseStatistic(outcome, 'outcome', plans);
  const { completed, simulation } = await runPlans(planned, options);
  const { rows, warnings } = simulation;
  const comparison = compareSamples(completed.flatMap(buildCompletedSamples), question);
  const judged = question.require.length > 0 && { verdict: judgeComparison(comparison) };
  return { ...createComparisonAnswer(comparison, spellOption), rows, warnings, ...judged };
}
