import {
  GossipError,
  inputError,
  type Message,
  msg,
  withPlace,
} from '../../../base/errors/index.ts';
import type { Verdict } from '../../../simulator/evidence/verdict.ts';
import { PLAIN_TEXTS } from '../data/combination.ts';
import { conditionsKey } from '../data/conditions.ts';
import { kindOf } from '../data/kinds/index.ts';
import { leavingOutLate, withoutLate } from '../data/late-runs.ts';
import { readDeliveries } from '../data/pooled.ts';
import type { Sample } from '../data/samples.ts';
import { defaultStatistic } from '../data/statistic.ts';
import { type Choice, type ChoiceRequest, computeChoice, judgeChoice } from './choice/choice.ts';
import { type ComparedGraph, compareOnGraph } from './compared-graph.ts';
import { type ComparedSeries, compareOverGraphs, groupIntoSeries } from './compared-series.ts';
import { findObjection } from './findings/support.ts';
import type { Disputed } from './findings/texts.ts';
import { type ComparedBy, groupSamples, resolveBaseline } from './groups.ts';
import { withNames } from './names.ts';
import { findSlowdowns, type Slowdown } from './slowdowns.ts';
import { computeTrend, isExplicitQuestion, type Question, type Trend } from './trend/trend.ts';

/**
 * Limits the work of a comparison on one graph, measured as (number of samples)² × (runs per sample). A comparison at
 * this limit takes a few seconds.
 */
const MAX_COMPARISON_WORK = 1e9;

/** A comparison of algorithms, with all the statistics that texts, figures and reports show. Plain JSON. */
export interface Comparison {
  /**
   * The name of the algorithm that the others are compared with. If rows differ in settings such as the protocol, the
   * baseline's values follow in parentheses: "default (push)".
   */
  readonly baseline: string;
  /** One table for each graph and each set of conditions, in the order given. */
  readonly graphs: readonly ComparedGraph[];
  /** One table across graphs for each set of conditions under which several graphs were simulated. */
  readonly series: readonly ComparedSeries[];
  /** The effects of faults on the algorithms that also ran without faults. Absent if there are none. */
  readonly slowdowns?: readonly Slowdown[];
  /** The cheapest combination that meets the requirements. Absent if no choice was requested. */
  readonly choice?: Choice;
  /** The outcome as a function of a variable. Absent if `choice` or the ranking already answers the user's question. */
  readonly trend?: Trend;
  /**
   * Whether to show the ranking by rounds or by mean time. The ranking consists of the tables in `graphs` and `series`,
   * and the conclusions about them.
   */
  readonly isRanked: boolean;
  /**
   * If the samples mix round-based and timed runs: the comparison of the timed runs. All other fields then cover only
   * the round-based runs.
   */
  readonly inTime?: Comparison;
  /**
   * A sentence that says why the round-based runs or the timed runs were excluded. Set only if the samples have both
   * kinds of run and only one kind could be compared.
   */
  readonly leftOut?: Message;
  /** A sentence that says how many live runs were excluded because they were late. Absent if none were. */
  readonly late?: string;
  /** The combinations that appear in no table because all their runs were late. Absent if there are none. */
  readonly excluded?: readonly Disputed[];
}

/** The options of a comparison. */
export interface ComparisonRequest
  extends Question,
    ChoiceRequest,
    Partial<Omit<ComparedBy, 'outcome'>> {
  /** Whether to show the ranking in addition to a trend. */
  readonly details?: boolean;
  /**
   * The outcome that `graphs` and `series` are ranked by. Defaults to rounds, or for timed runs to the outcome that
   * `mainOutcomes` selects. The generated texts support only these defaults.
   */
  readonly rankedBy?: ComparedBy['outcome'];
}

/**
 * Compares samples. Only samples with the same graph and the same conditions are compared with each other, and
 * round-based runs are never compared with timed runs. Late live runs are excluded.
 *
 * @param by the options. The baseline defaults to the algorithm `default` if present, and otherwise to the first
 * algorithm.
 * @throws GossipError `input` if there are no samples, no samples of the baseline, or too many samples, or if the
 * samples cannot answer the question
 */
export function compare(samples: readonly Sample[], by: ComparisonRequest = {}): Comparison {
  const { rounds, time } = Object.groupBy(samples, (sample) => kindOf(sample).name);
  if (rounds === undefined || time === undefined) return compareSameKind(samples, by);
  const [inRounds, inTime] = [rounds, time].map((subset) => {
    try {
      return compareSameKind(subset, by);
    } catch (error) {
      if (error instanceof GossipError) return error;
      throw error;
    }
  });
  const without = ([sample]: readonly Sample[], error: GossipError) =>
    msg`The ${kindOf(sample).label} are left out: ${withPlace(error)}.`;
  if (inRounds instanceof GossipError) {
    if (!(inTime instanceof GossipError)) return { ...inTime, leftOut: without(rounds, inRounds) };
    if (inRounds.message === inTime.message) throw inRounds;
    throw inputError(msg`in rounds: ${withPlace(inRounds)}\ntimed: ${withPlace(inTime)}`);
  }
  return {
    ...inRounds,
    ...(inTime instanceof GossipError ? { leftOut: without(time, inTime) } : { inTime }),
  };
}

/** Splits a comparison into its independent round-based and timed comparisons. Returns an empty list for null. */
export function splitByKind(comparison: Comparison | null): Comparison[] {
  if (comparison === null) return [];
  const { inTime, ...first } = comparison;
  return inTime === undefined ? [first] : [first, inTime];
}

/** Compares samples that are either all round-based or all timed. */
function compareSameKind(samples: readonly Sample[], by: ComparisonRequest): Comparison {
  const comparison = leavingOutLate(samples, (onTime) => compareWithoutLateRuns(onTime, by));
  const excluded = (comparison.late === undefined ? [] : withNames(samples))
    .filter((sample) => withoutLate(sample).length === 0)
    .map((sample) => ({
      name: sample.name!,
      objection: findObjection([sample], defaultStatistic(kindOf(sample).rankedBy)),
    }));
  return excluded.length === 0 ? comparison : { ...comparison, excluded };
}

function compareWithoutLateRuns(given: readonly Sample[], request: ComparisonRequest): Comparison {
  const samples = withNames(given);
  const { ranking, control } = rank(samples, request);
  const choice = computeChoice(samples, request);
  // A deadline is a question about the share that meets it.
  const hasDeadline =
    !choice && readDeliveries(samples, { outcome: 'delivered_in_time' }).length > 0;
  const by = hasDeadline
    ? { ...request, outcome: request.outcome ?? 'delivered_in_time' }
    : request;
  const trend =
    choice && (by.by ?? by.panels) === undefined ? null : computeTrend(samples, by, control);
  // If there is only one ranking table and the user asked no specific question, that table is the answer. Omit the
  // trend's findings then, because they might seem to contradict the table.
  const isAnswered = ranking.graphs.length === 1 && !choice && !isExplicitQuestion(by);
  return {
    ...ranking,
    ...(choice && { choice }),
    ...(trend && {
      trend: isAnswered ? { ...trend, findings: [], conclusions: [], tests: [] } : trend,
    }),
    isRanked: by.details === true || isAnswered || !(choice || trend),
  };
}

/** Like `compare`, but computes only the ranking, never a trend or a choice, even if a numeric setting varies. */
export function compareByRounds(
  samples: readonly Sample[],
  by: Pick<ComparisonRequest, 'baseline' | 'preferred'>,
): Comparison {
  return leavingOutLate(samples, (onTime) => ({ ...rank(onTime, by).ranking, isRanked: true }));
}

/** Ranks the samples. Also returns the first sample that serves as a baseline, as `control`. */
function rank(samples: readonly Sample[], by: ComparisonRequest) {
  if (samples.length === 0) throw inputError('there are no finished runs to compare');
  const outcome = by.rankedBy;
  const algorithms = samples.map((sample) => ({
    ...sample,
    algorithm: { name: sample.algorithm },
    spec: sample.behavior,
  }));
  const baseline = resolveBaseline(algorithms, by.baseline);
  const tables = [...Map.groupBy(samples, ({ conditions }) => conditionsKey(conditions)).values()];
  tables.forEach(checkComparisonSize);
  const groups = groupSamples(samples, { outcome, baseline, preferred: by.preferred });
  const graphs = groups.map(compareOnGraph);
  const slowdowns = findSlowdowns(tables, outcome ?? kindOf(samples[0]).rankedBy);
  const [control] = groups.flatMap(({ members }) => members[0].baseline ?? []);
  const ranking = {
    baseline: baselineName(graphs, baseline),
    graphs,
    series: groupIntoSeries(groups).flatMap(
      (subset) => (subset.length > 1 && compareOverGraphs(groups, subset)) || [],
    ),
    ...(slowdowns.length > 0 && { slowdowns }),
  };
  return { ranking, control };
}

/**
 * Returns the baseline's name for JSON and CSV output. For round-based runs, the name includes the behavior settings
 * that distinguish the baseline from other rows.
 */
function baselineName(graphs: readonly ComparedGraph[], algorithm: string): string {
  const rows = graphs.flatMap((graph) => graph.rows);
  const baselines = rows.filter(({ isBaseline }) => isBaseline);
  if (baselines[0]?.name !== undefined)
    return [...new Set(baselines.map(({ name }) => name))].join(' or ');
  const differs = (subset: ComparedGraph['rows'], name: string) =>
    subset.some(({ behavior }) => behavior[name] !== subset[0].behavior[name]);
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

function checkComparisonSize(group: readonly Sample[]): void {
  const runs = Math.max(...group.map((sample) => sample.runs.length));
  if (group.length ** 2 * runs <= MAX_COMPARISON_WORK) return;
  throw inputError(
    `${group[0].conditions.graph}: too many results to compare: ${group.length} combinations of algorithm and parameters, with up to ${runs} runs each. Compare fewer at a time; gossip compare selects stored results with --algorithm or --simulation`,
  );
}

/** Returns the verdict on the requirements as a whole. If both kinds of runs were judged, they must agree. */
export function judgeComparison(comparison: Comparison | null): Verdict {
  const parts = splitByKind(comparison);
  const [verdict, ...others] = new Set(
    parts.flatMap(({ choice }) => (choice ? judgeChoice(choice) : [])),
  );
  // A combination whose live runs were all late has not failed.
  const isOpen = verdict === 'fails' && parts.some(({ excluded }) => excluded?.length);
  return verdict === undefined || others.length > 0 || isOpen ? 'undecided' : verdict;
}
