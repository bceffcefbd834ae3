import {
  MIN_VALUES_FOR_INTERVAL,
  runsNeeded,
  standardDeviation,
} from '../../../base/statistics/index.ts';
import { OUTCOME, type OutcomeName, type RunOutcome } from '../../../simulator/record/outcomes.ts';
import type { Objection } from '../data/claim.ts';
import type { Conditions } from '../data/conditions.ts';
import {
  bonferroniLevel,
  type Contrast,
  computeMeans,
  computeRanks,
  differenceProbability,
  findLeaders,
  type Ranks,
} from '../data/contrast.ts';
import type { MainOutcomes } from '../data/kinds/main-outcomes.ts';
import type { Sample } from '../data/samples.ts';
import { defaultStatistic, type Statistic } from '../data/statistic.ts';
import { exceedsUplink } from '../data/support/queues.ts';
import type { SampleGroup } from './groups.ts';
import { byReach, listRounds, type RunsSummary } from './summarize.ts';

/** The results of one algorithm and its parameters on one graph, compared with the other rows of the table. */
export interface ComparedRow extends RunsSummary, Omit<Sample, 'runs' | 'conditions'> {
  /** The name of the graph in the simulation that this row comes from. */
  readonly graph: string;
  /** The rounds of each run that counts, ordered by run number; null for one that did not finish. Empty for timed runs. */
  readonly rounds: readonly (number | null)[];
  /** Standard deviation of the rounds (divisor n - 1). Null if a run did not converge or there is only one run. */
  readonly deviation: number | null;
  /**
   * The range of possible ranks. Null if a run did not converge, if there are fewer than 5 runs, or if no other row can
   * be ranked.
   */
  readonly ranks: Ranks | null;
  readonly isBaseline: boolean;
  /**
   * The comparison with the baseline. Null if this row is the baseline, if there is no baseline, or if a run did not
   * converge.
   */
  readonly contrast: Contrast | null;
  /** Why the row is neither ranked nor compared with the baseline. Absent if there is no such problem. */
  readonly objection?: Objection;
  /**
   * Whether items were published faster than an uplink could send them, so that delivery times depend on the number of
   * items.
   */
  readonly exceedsUplink?: true;
  /** Omitted from the JSON output. */
  readonly sample: Sample;
}

/** One table: all results on one graph under the same conditions. */
export interface ComparedGraph {
  readonly conditions: Conditions;
  /**
   * The outcome that the rows are ranked by. If nodes can lose interest in a rumor, rows are ordered by their reach
   * instead.
   */
  readonly rankedBy: OutcomeName;
  /** The ranked outcome and the other relevant outcomes. Set only if a row has a membership protocol. */
  readonly main?: MainOutcomes;
  /** Ordered from best to worst mean of the compared outcome. Rows without a mean or with an objection come last. */
  readonly rows: readonly ComparedRow[];
  /**
   * The indices in `rows` of the rows that no other row beats significantly. They form a 95 % confidence set for the
   * best row. When ranking by rounds, the best row is the fastest one.
   */
  readonly fastest: readonly number[];
  /** Like `fastest`, but only among rows whose nodes need no knowledge of the graph. */
  readonly fastestKnowingNothing: readonly number[];
  /** The number of comparisons per row, used in the Bonferroni correction of p-values, intervals and ranks. */
  readonly comparisons: number;
  /**
   * The number of runs per row needed to detect a 5 % difference among the fastest rows. Null if only one row is
   * fastest, or if there is no estimate.
   */
  readonly runsForDifference: number | null;
}

/** The relative difference between two rows that `runsForDifference` runs should be able to detect. */
const NOTABLE_DIFFERENCE = 0.05;

/**
 * Builds the table for a group of samples. Each row is compared with the baseline, and rows are ranked by pairwise
 * tests.
 */
export function compareOnGraph(group: SampleGroup): ComparedGraph {
  const { conditions, outcome, main, members, isComparable, comparisons } = group;
  const tested = members.filter(
    ({ mean, sample, objection }) =>
      isComparable && !objection && mean !== null && sample.runs.length >= MIN_VALUES_FOR_INTERVAL,
  );
  const level = bonferroniLevel(comparisons);
  const meansAt = (first: number, other: number) =>
    computeMeans(tested[first].sample, tested[other].sample, outcome)!;
  const isBetter = precomputePairs(tested.length, (first, other) =>
    differsInTable(tested[first].sample, tested[other].sample, outcome, level),
  );
  const ranks = computeRanks(tested.length, isBetter);
  const rows = members.map((member): ComparedRow => {
    const { runs, conditions: sampleConditions, ...identity } = member.sample;
    const rounds = member.summary.lowerBound !== null ? listRounds([member.sample]) : [];
    const deviation = standardDeviation(rounds);
    const isBaseline = member.baseline === member.sample;
    return {
      ...identity,
      graph: identity.graph ?? sampleConditions.graph,
      ...member.summary,
      rounds: rounds.map((count) => (Number.isFinite(count) ? count : null)),
      deviation: Number.isFinite(deviation) ? deviation : null,
      ranks: tested.length < 2 ? null : (ranks[tested.indexOf(member)] ?? null),
      isBaseline,
      contrast: isBaseline ? null : member.contrast,
      ...(member.objection && { objection: member.objection }),
      ...(exceedsUplink(member.sample) && { exceedsUplink: true }),
      sample: member.sample,
    };
  });
  const all = [...tested.keys()];
  const best = findLeaders(all, isBetter);
  const simple = all.filter((index) => tested[index].sample.knows === 'nothing');
  const needed = best
    .slice(1)
    .flatMap((index) => runsNeeded(meansAt(index, best[0]), NOTABLE_DIFFERENCE, level) ?? []);
  const toRowIndex = (index: number) => members.indexOf(tested[index]);
  return {
    conditions,
    rankedBy: outcome.name,
    ...(main && { main }),
    rows: isComparable ? rows : rows.sort(byReach),
    fastest: best.map(toRowIndex),
    fastestKnowingNothing: findLeaders(simple, isBetter).map(toRowIndex),
    comparisons,
    runsForDifference: needed.length === 0 ? null : Math.max(...needed),
  };
}

/** Returns the statistic that a table is ranked by. */
export function rankedStatistic({ rankedBy }: ComparedGraph): Statistic {
  return defaultStatistic(OUTCOME[rankedBy]);
}

/** Tests whether two rows of a table differ at this significance level. Both must have a rank. */
export function differsInTable(
  first: Sample,
  other: Sample,
  outcome: RunOutcome,
  level: number,
): boolean {
  return differenceProbability(computeMeans(first, other, outcome)!) < level;
}

/** Precomputes `answer` for every pair of indices, because each call is expensive. Returns a lookup function. */
function precomputePairs(count: number, answer: (first: number, other: number) => boolean) {
  const rows = Array.from({ length: count }, (_, first) =>
    Array.from({ length: count }, (_, other) => first < other && answer(first, other)),
  );
  return (first: number, other: number) => rows[first][other];
}
