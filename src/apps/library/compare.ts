import { z } from 'zod';
import type { Answer } from '../../analysis/answer/answer.ts';
import { answerOf } from '../../analysis/compare/answers/comparison.ts';
import { criteriaOf } from '../../analysis/compare/choice/choice.ts';
import { compare as compareSamples, withoutFlags } from '../../analysis/compare/comparison.ts';
import { baselineOf } from '../../analysis/compare/groups.ts';
import { samplesPlayed } from '../../analysis/compare/samples.ts';
import { statisticOf } from '../../analysis/compare/statistic.ts';
import { inputError } from '../../base/errors/index.ts';
import { LISTED, planCombinations } from '../../simulation/plan/combinations.ts';
import { checkOptions } from './check-options.ts';
import type { Sweep, TimedOptions } from './options.ts';
import type { GraphInput } from './read-graph.ts';
import type { ListedSetting } from './settings.gen.ts';
import { graphsOf, planRequestOf, playPlanning, splitArguments } from './simulate-with.ts';
import type { Row, Simulation, TimedRow } from './simulation.ts';

/** In `simulate`, a list for one of these is one value: several sources, or the rows of a table. */
const SINGLE = ['source', 'nodeTable', 'communities'] as const;

type Listed = Exclude<ListedSetting & keyof TimedOptions, (typeof SINGLE)[number] | 'faults'>;
type Lists<Fields> = { readonly [Name in keyof Fields]?: Sweep<NonNullable<Fields[Name]>> };

/** What `compare` runs, and what it is asked. Every option has the meaning of the flag of `gossip compare`. */
export interface CompareOptions
  extends Omit<TimedOptions, Listed | 'faults'>,
    Lists<Pick<TimedOptions, Listed>> {
  /** Each fault may be a list, as in `{ loss: [0, 0.1] }`. */
  readonly faults?: Lists<NonNullable<TimedOptions['faults']>>;
  /** Asks for the cheapest combination that meets these limits with 95 % confidence, such as `p99_ms<=0.5s`. */
  readonly require?: Sweep<string>;
  /** The outcome that is the cost of a combination. Default: messages, or bytes in timed simulations. */
  readonly minimize?: string;
  /** What to compare, such as `rounds:p90` or `delivered`. Default: what fits the protocols and the faults. */
  readonly outcome?: string;
  /** The setting that the outcome is shown against, such as `loss`. Default: a fault or a number that varies. */
  readonly by?: string;
  /** The algorithm or timed protocol that the others are compared with. Default: `default`, or else the first. */
  readonly baseline?: string;
  /** Whether the answer also has the ranking beside a trend or a choice. Default: false. */
  readonly details?: boolean;
}

/** The answer of `compare`, with the runs that it rests on. */
export interface ComparisonResult extends Answer, Pick<Simulation, 'warnings'> {
  /** One row per run, as `simulate` returns them. */
  readonly rows: readonly (Row | TimedRow)[];
}

const name = z.string('it must be a text').optional();
const QUESTION = {
  require: z
    .union(
      [z.string(), z.array(z.string())],
      "it must be a limit such as 'rounds<=20', or a list of them",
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
 * Runs every combination of some lists of settings in memory, and answers as `gossip compare` does: with a ranking, a trend, or
 * the cheapest combination that meets requirements. The same seed gives the command's numbers.
 *
 * @throws GossipError that names the option if something is invalid, or if the runs cannot answer the question; the signal's
 * reason if it aborts
 */
export function compare(graph: GraphInput, options: CompareOptions): Promise<ComparisonResult>;
export function compare(options: CompareOptions): Promise<ComparisonResult>;
export async function compare(
  first: GraphInput | CompareOptions,
  second?: CompareOptions,
): Promise<ComparisonResult> {
  const [graph, options] = splitArguments(first, second);
  checkOptions(options, QUESTION);
  // Planning checks the values of lists, and only the name of a simulation needs one number of nodes.
  const single = { ...options, nodes: [options.nodes].flat()[0] } as TimedOptions;
  const graphs = await graphsOf(graph, single);
  const { overrides, ...request } = planRequestOf(graphs, single);
  const { faults = {}, ...given } = { ...overrides.fields, nodes: options.nodes } as Record<
    string,
    unknown
  >;
  const isListed = ([field]: [string, unknown]) =>
    LISTED.some((listed) => listed === field) && !SINGLE.some((one) => one === field);
  const fields = Object.entries(given);
  const values = [
    ...fields.filter(isListed),
    ...Object.entries(faults!).map(([fault, value]) => [`faults.${fault}`, value] as const),
  ];
  const [empty] = values.find(([, value]) => Array.isArray(value) && value.length === 0) ?? [];
  if (empty !== undefined) throw inputError(`${empty}: the list is empty: give at least one value`);
  const planning = await planCombinations({
    ...request,
    values: Object.fromEntries(values),
    groups: [
      { ...overrides, fields: Object.fromEntries(fields.filter((field) => !isListed(field))) },
    ],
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
  // A typing error must not cost the time of all runs.
  withoutFlags(() => {
    criteriaOf(question, plans);
    baselineOf(plans, baseline);
    if (outcome !== undefined) statisticOf(outcome, '--outcome', plans);
  });
  const { played, rows, warnings } = await playPlanning(planning, graphs, options);
  const comparison = withoutFlags(() => compareSamples(played.flatMap(samplesPlayed), question));
  return { ...answerOf(comparison), rows, warnings };
}
