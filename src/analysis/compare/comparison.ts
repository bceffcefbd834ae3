import { GossipError, inputError } from '../../base/errors/index.ts';
import { type Choice, type ChoiceRequest, choiceOf } from './choice/choice.ts';
import { PLAIN_TEXTS } from './combination.ts';
import { type ComparedGraph, compareOnGraph } from './compared-graph.ts';
import { type ComparedSeries, compareOverGraphs, seriesOf } from './compared-series.ts';
import { conditionsKey } from './conditions.ts';
import { withNames } from './distinguish/names.ts';
import { baselineOf, type ComparedBy, groupSamples } from './groups.ts';
import { kindOf } from './kinds/index.ts';
import { leavingOutLate, withoutLate } from './late-runs.ts';
import type { Sample } from './samples.ts';
import { findSlowdowns, type Slowdown } from './slowdowns.ts';
import { meanOf } from './statistic.ts';
import { findObjection } from './support/support.ts';
import type { Disputed } from './support/texts.ts';
import { isAsked, type Question, type Trend, trendOf } from './trend/trend.ts';

/** Maximum of samples² × runs per graph. It takes a few seconds to compare. */
const MOST_WORK = 1e9;

/** The comparison of algorithms with its statistics, which all texts, figures and reports show. Plain JSON. */
export interface Comparison {
  /**
   * Name of the algorithm that the others are compared with, and what nodes do if this differs: "default (push)".
   */
  readonly baseline: string;
  /** One table for each graph and each set of conditions, in the order given. */
  readonly graphs: readonly ComparedGraph[];
  /** One table for each set of conditions that several graphs share. */
  readonly series: readonly ComparedSeries[];
  /** The effects of faults on algorithms that also ran without them; absent: none. */
  readonly slowdowns?: readonly Slowdown[];
  /** The cheapest combination that meets the requirements; absent if none was asked for. */
  readonly choice?: Choice;
  /** The outcome against a variable; absent if the choice or the ranking by rounds is the answer. */
  readonly trend?: Trend;
  /** Whether texts show the ranking by rounds, or by the mean time: the tables of `graphs` and `series`, and their sentences. */
  readonly isRanked: boolean;
  /** Of samples in rounds and in time, the comparison of those in time. All other fields are then of those in rounds. */
  readonly inTime?: Comparison;
  /** Of samples in rounds and in time, why one kind has no answer. */
  readonly leftOut?: string;
  /** Says how many live runs are left out, since they were late; absent: none. */
  readonly late?: string;
  /** The combinations that are in no table, since all their runs were late; absent: none. */
  readonly excluded?: readonly Disputed[];
}

/** What a comparison is asked for. */
export interface ComparisonRequest
  extends Question,
    ChoiceRequest,
    Partial<Omit<ComparedBy, 'outcome'>> {
  /** Whether to show the ranking by rounds also beside a trend. */
  readonly details?: boolean;
  /** The outcome of `graphs` and `series` (default: rounds, or in time that of `mainOutcomes`, the only ones that their texts speak of). */
  readonly rankedBy?: ComparedBy['outcome'];
}

/**
 * Compares samples. Only samples of the same graph and the same conditions are compared with each other, and
 * rounds never with time. Late runs are left out.
 *
 * @param by the default baseline is `default`, or else the first algorithm
 * @throws GossipError `input` if there is no sample, none of the baseline, or too many, or if they cannot answer the
 *   question
 */
export function compare(samples: readonly Sample[], by: ComparisonRequest = {}): Comparison {
  const { rounds, time } = Object.groupBy(samples, (sample) => kindOf(sample).name);
  if (rounds === undefined || time === undefined) return compareAlike(samples, by);
  const [inRounds, inTime] = [rounds, time].map((some) => {
    try {
      return compareAlike(some, by);
    } catch (error) {
      if (error instanceof GossipError) return error;
      throw error;
    }
  });
  const without = (kind: string, { message }: GossipError) =>
    `The runs in ${kind} are left out: ${message}.`;
  if (inRounds instanceof GossipError) {
    if (!(inTime instanceof GossipError))
      return { ...inTime, leftOut: without('rounds', inRounds) };
    if (inRounds.message === inTime.message) throw inRounds;
    throw inputError(`in rounds: ${inRounds.message}\nin time: ${inTime.message}`);
  }
  return {
    ...inRounds,
    ...(inTime instanceof GossipError ? { leftOut: without('time', inTime) } : { inTime }),
  };
}

/** Makes errors name the fields of a request or the options of the library instead of the flags of the command. */
export function withoutFlags<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    throw inputError(
      error.message
        .replace(/(?<=^| )--(outcome|by|panels|require|minimize|baseline)\b/g, '$1')
        .replace(/ with --\w+ or --simulation$/, ' by their simulations'),
    );
  }
}

/** Returns the comparisons that stand each for itself: that in rounds, and that in time. Null has none. */
export function partsOf(comparison: Comparison | null): Comparison[] {
  if (comparison === null) return [];
  const { inTime, ...first } = comparison;
  return inTime === undefined ? [first] : [first, inTime];
}

/** Compares samples that are all in rounds, or all in time. */
function compareAlike(samples: readonly Sample[], by: ComparisonRequest): Comparison {
  const comparison = leavingOutLate(samples, (onTime) => compareOnTime(onTime, by));
  const excluded = (comparison.late === undefined ? [] : withNames(samples))
    .filter((sample) => withoutLate(sample).length === 0)
    .map((sample) => ({
      name: sample.name!,
      objection: findObjection([sample], meanOf(kindOf(sample).rankedBy)),
    }));
  return excluded.length === 0 ? comparison : { ...comparison, excluded };
}

function compareOnTime(given: readonly Sample[], by: ComparisonRequest): Comparison {
  const samples = withNames(given);
  const { ranking, control } = rank(samples, by);
  const choice = choiceOf(samples, by);
  const trend = choice && (by.by ?? by.panels) === undefined ? null : trendOf(samples, by, control);
  // One ranking of all combinations answers best, unless something else was asked. Two answers might seem to disagree.
  const isAnswered = ranking.graphs.length === 1 && !choice && !isAsked(by);
  return {
    ...ranking,
    ...(choice && { choice }),
    ...(trend && { trend: isAnswered ? { ...trend, findings: [], tests: [] } : trend }),
    isRanked: by.details === true || isAnswered || !(choice || trend),
  };
}

/** Like `compare`, for callers that show only the ranking, whatever varies. */
export function compareByRounds(
  samples: readonly Sample[],
  by: Pick<ComparisonRequest, 'baseline' | 'preferred'>,
): Comparison {
  return leavingOutLate(samples, (onTime) => ({ ...rank(onTime, by).ranking, isRanked: true }));
}

/** Returns the ranking, and its first baseline. */
function rank(samples: readonly Sample[], by: ComparisonRequest) {
  if (samples.length === 0) throw inputError('there are no finished runs to compare');
  const outcome = by.rankedBy;
  const algorithms = samples.map((sample) => ({
    ...sample,
    algorithm: { name: sample.algorithm },
    spec: sample.behavior,
  }));
  const baseline = baselineOf(algorithms, by.baseline);
  const tables = [...Map.groupBy(samples, ({ conditions }) => conditionsKey(conditions)).values()];
  tables.forEach(refuseMany);
  const groups = groupSamples(samples, { outcome, baseline, preferred: by.preferred });
  const graphs = groups.map(compareOnGraph);
  const slowdowns = findSlowdowns(tables, outcome ?? kindOf(samples[0]).rankedBy);
  const [control] = groups.flatMap(({ members }) => members[0].baseline ?? []);
  const ranking = {
    baseline: baselineName(graphs, baseline),
    graphs,
    series: seriesOf(groups).flatMap(
      (some) => (some.length > 1 && compareOverGraphs(groups, some)) || [],
    ),
    ...(slowdowns.length > 0 && { slowdowns }),
  };
  return { ranking, control };
}

/** Returns the baselines as JSON and CSV name them: in rounds, with what their nodes do if that tells them from other rows. */
function baselineName(graphs: readonly ComparedGraph[], algorithm: string): string {
  const rows = graphs.flatMap((graph) => graph.rows);
  const baselines = rows.filter(({ isBaseline }) => isBaseline);
  if (baselines[0]?.name !== undefined)
    return [...new Set(baselines.map(({ name }) => name))].join(' or ');
  const differs = (some: ComparedGraph['rows'], name: string) =>
    some.some(({ behavior }) => behavior[name] !== some[0].behavior[name]);
  const texts = baselines.map(({ behavior }) =>
    Object.entries(PLAIN_TEXTS)
      .filter(([name, plain]) =>
        behavior[name] === plain
          ? graphs.some((graph) => differs(graph.rows, name))
          : differs(rows, name),
      )
      .map(([name]) => (name === 'protocol' ? behavior[name] : `${name} ${behavior[name]}`))
      .join(', '),
  );
  return new Set(texts).size !== 1 || texts[0] === '' ? algorithm : `${algorithm} (${texts[0]})`;
}

function refuseMany(group: readonly Sample[]): void {
  const runs = Math.max(...group.map((sample) => sample.runs.length));
  if (group.length ** 2 * runs <= MOST_WORK) return;
  throw inputError(
    `${group[0].conditions.graph}: too many to compare: ${group.length} combinations of algorithm and parameters, with up to ${runs} runs each. Select some with --algorithm or --simulation`,
  );
}
