import { FEWEST_FOR_INTERVAL, runsNeeded, standardDeviation } from '../../base/statistics/index.ts';
import type { OutcomeName } from '../../simulation/record/outcomes.ts';
import type { Conditions } from './conditions.ts';
import { type Contrast, leadersOf, levelOf, meansOf, type Ranks, ranksOf } from './contrast.ts';
import type { SampleGroup } from './groups.ts';
import { kindOf } from './kinds/index.ts';
import type { MainOutcomes } from './kinds/main-outcomes.ts';
import type { Sample } from './samples.ts';
import { byReach, type RunsSummary, roundsOf } from './summarize.ts';
import type { Objection } from './support/claim.ts';
import { exceedsUplink } from './support/scope.ts';

/** The results of one algorithm with its parameters on one graph, compared with those of the others. */
export interface ComparedRow extends RunsSummary, Omit<Sample, 'runs' | 'conditions'> {
  /** The name of the graph in the row's own simulation. */
  readonly graph: string;
  /** Rounds of each run, ordered by run number; null: the run did not converge. Empty in time. */
  readonly rounds: readonly (number | null)[];
  /** Standard deviation of the rounds (n - 1); null if a run did not converge or there is only one. */
  readonly deviation: number | null;
  /** Null if a run did not converge, with fewer than 5 runs, and if no other row can be ranked. */
  readonly ranks: Ranks | null;
  readonly isBaseline: boolean;
  /** Null for the baseline, if there is no baseline, and if a run did not converge. */
  readonly contrast: Contrast | null;
  /** Why the row has no rank and no contrast; absent: its runs support them. */
  readonly objection?: Objection;
  /** Whether items came faster than an uplink could send them, so that times depend on their number. */
  readonly exceedsUplink?: true;
}

/** One table: all results on one graph under the same conditions. */
export interface ComparedGraph {
  readonly conditions: Conditions;
  /** The outcome that the rows are ranked by, unless nodes can lose interest. */
  readonly rankedBy: OutcomeName;
  /** What the rows are ranked by, and what else matters; only if one has a membership protocol. */
  readonly main?: MainOutcomes;
  /** From the best mean of the compared outcome to the worst; rows without a mean or with an objection are last. */
  readonly rows: readonly ComparedRow[];
  /** Indices in `rows` of the 95 % confidence set for the best: by rounds, the fastest. */
  readonly fastest: readonly number[];
  /** The same among rows whose nodes need no knowledge of the graph. */
  readonly fastestKnowingNothing: readonly number[];
  /** Comparisons per row, for which p-values, intervals and ranks are adjusted. */
  readonly comparisons: number;
  /** Runs per row needed to detect a difference of 5 % among the fastest; null: there is only one, or no estimate. */
  readonly runsForDifference: number | null;
}

/** The relative difference for `runsForDifference`. */
const NOTABLE_DIFFERENCE = 0.05;

/** Returns the table of a group: its members with their contrasts, ranked by tests of all pairs. */
export function compareOnGraph(group: SampleGroup): ComparedGraph {
  const { conditions, outcome, main, members, isComparable, comparisons } = group;
  const tested = members.filter(
    ({ mean, sample, objection }) =>
      isComparable && !objection && mean !== null && sample.runs.length >= FEWEST_FOR_INTERVAL,
  );
  const level = levelOf(comparisons);
  const meansAt = (one: number, other: number) =>
    meansOf(tested[one].sample, tested[other].sample, outcome)!;
  const { testDifference } = kindOf(members[0].sample);
  const isBetter = tableOf(
    tested.length,
    (one, other) => (testDifference(meansAt(one, other)) ?? 1) < level,
  );
  const ranks = ranksOf(tested.length, isBetter);
  const rows = members.map((member): ComparedRow => {
    const { runs, conditions: own, ...identity } = member.sample;
    const rounds = member.summary.lowerBound !== null ? runs.map(roundsOf) : [];
    const deviation = standardDeviation(rounds);
    const isBaseline = member.baseline === member.sample;
    return {
      ...identity,
      graph: identity.graph ?? own.graph,
      ...member.summary,
      rounds: rounds.map((count) => (Number.isFinite(count) ? count : null)),
      deviation: Number.isFinite(deviation) ? deviation : null,
      ranks: tested.length < 2 ? null : (ranks[tested.indexOf(member)] ?? null),
      isBaseline,
      contrast: isBaseline ? null : member.contrast,
      ...(member.objection && { objection: member.objection }),
      ...(exceedsUplink(member.sample) && { exceedsUplink: true }),
    };
  });
  const all = [...tested.keys()];
  const best = leadersOf(all, isBetter);
  const simple = all.filter((index) => tested[index].sample.knows === 'nothing');
  const needed = best
    .slice(1)
    .flatMap((index) => runsNeeded(meansAt(index, best[0]), NOTABLE_DIFFERENCE, level) ?? []);
  const placeOf = (index: number) => members.indexOf(tested[index]);
  return {
    conditions,
    rankedBy: outcome.name,
    ...(main && { main }),
    rows: isComparable ? rows : rows.sort(byReach),
    fastest: best.map(placeOf),
    fastestKnowingNothing: leadersOf(simple, isBetter).map(placeOf),
    comparisons,
    runsForDifference: needed.length === 0 ? null : Math.max(...needed),
  };
}

/** Computes the answer for every pair once, since each takes a while. */
function tableOf(count: number, answer: (one: number, other: number) => boolean) {
  const rows = Array.from({ length: count }, (_, one) =>
    Array.from({ length: count }, (_, other) => one < other && answer(one, other)),
  );
  return (one: number, other: number) => rows[one][other];
}
