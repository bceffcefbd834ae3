import * as z from 'zod';
import type { Answer } from '../../analysis/answer/answer.ts';
import { createComparisonAnswer } from '../../analysis/compare/answers/comparison.ts';
import { parseCriteria } from '../../analysis/compare/choice/choice.ts';
import { compare as compareSamples, withoutFlags } from '../../analysis/compare/comparison.ts';
import { resolveBaseline } from '../../analysis/compare/groups.ts';
import { buildCompletedSamples } from '../../analysis/compare/samples.ts';
import { parseStatistic } from '../../analysis/compare/statistic.ts';
import { planCombinations, splitListable } from '../../simulation/plan/combinations.ts';
import { checkOptions } from './check-options.ts';
import type { Sweep, TimedOptions } from './options.ts';
import type { GraphInput } from './read-graph.ts';
import type { ListedSetting } from './settings.gen.ts';
import {
  createPlanRequest,
  loadInputGraphs,
  runPlanning,
  splitArguments,
} from './simulate-with.ts';
import type { Row, Simulation, TimedRow } from './simulation.ts';

/**
 * Options whose array values are not lists of alternatives to compare. As in `simulate`, the whole array is one value,
 * such as several source nodes or the rows of a table.
 */
const UNSWEPT_OPTIONS = ['source', 'nodeTable', 'communities'] as const;

type Listed = Exclude<
  ListedSetting & keyof TimedOptions,
  (typeof UNSWEPT_OPTIONS)[number] | 'faults'
>;
type Lists<Fields> = { readonly [Name in keyof Fields]?: Sweep<NonNullable<Fields[Name]>> };

/**
 * The simulations that `compare` runs, and the question that it answers. Each option has the same meaning as the
 * corresponding flag of `gossip compare`.
 */
export interface CompareOptions
  extends Omit<TimedOptions, Listed | 'faults'>,
    Lists<Pick<TimedOptions, Listed>> {
  /** The faults to simulate. Each fault may have a list of values to compare, as in `{ loss: [0, 0.1] }`. */
  readonly faults?: Lists<NonNullable<TimedOptions['faults']>>;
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
  faults: z
    .record(z.string(), z.unknown(), 'it must be an object such as { loss: [0, 0.1] }')
    .optional(),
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
  checkOptions(options, QUESTION);
  // At this point `nodes` is used only to name the simulation, so its first value is enough. `planCombinations`
  // validates the full lists below.
  const single = { ...options, nodes: [options.nodes].flat()[0] } as TimedOptions;
  const graphs = await loadInputGraphs(graph, single);
  const { overrides, ...request } = createPlanRequest(graphs, single);
  const { faults = {}, ...given } = { ...overrides.fields, nodes: options.nodes } as Record<
    string,
    unknown
  >;
  const faultFields = Object.entries(faults!).map(([fault, value]) => [`faults.${fault}`, value]);
  const { values, fields } = splitListable(
    { ...given, ...Object.fromEntries(faultFields) },
    UNSWEPT_OPTIONS,
  );
  const planning = await planCombinations({
    ...request,
    values,
    groups: [{ ...overrides, fields }],
  });

  const { outcome, by, minimize, baseline, details } = options;
  const question = {
    outcome,
    by,
    minimize,
    baseline,
    details,
    require: [options.require ?? []].flat(),
  };
  const plans = planning.planned.map(({ plan }) => plan);
  if (planning.problems.length > 0) throw planning.problems[0].error;
  // Validate the question before simulating, so that the caller does not have to wait for all runs to learn of a typo.
  withoutFlags(() => {
    parseCriteria(question, plans);
    resolveBaseline(plans, baseline);
    if (outcome !== undefined) parseStatistic(outcome, '--outcome', plans);
  });
  const { played, rows, warnings } = await runPlanning(planning, graphs, options);
  const comparison = withoutFlags(() =>
    compareSamples(played.flatMap(buildCompletedSamples), question),
  );
  return { ...createComparisonAnswer(comparison), rows, warnings };
}
