import {
  FEWEST_FOR_INTERVAL,
  ratioProbability,
  runsNeeded,
  standardDeviation,
} from '../../base/statistics/index.ts';
import { isPlain } from './behavior-texts.ts';
import { byReach, hasRumors } from './compared-reach.ts';
import type { Conditions } from './conditions.ts';
import { type Contrast, contrastOf, meansOf } from './contrast.ts';
import { levelOf } from './pairs.ts';
import { leadersOf, type Ranks, ranksOf } from './ranks.ts';
import type { Sample } from './sample.ts';
import { type RunsSummary, roundsOf, summarize } from './summarize.ts';

/** The results of one algorithm with its parameters on one graph, compared with those of the others. */
export interface ComparedRow extends RunsSummary, Omit<Sample, 'runs' | 'conditions'> {
  /** Rounds of each run, ordered by run number; null: the run did not converge. */
  readonly rounds: readonly (number | null)[];
  /** Standard deviation of the rounds (n - 1); null if a run did not converge or there is only one. */
  readonly deviation: number | null;
  /** Null if a run did not converge, with fewer than 5 runs, and if no other row can be ranked. */
  readonly ranks: Ranks | null;
  readonly isBaseline: boolean;
  /** Null for the baseline, if there is no baseline, and if a run did not converge. */
  readonly contrast: Contrast | null;
}

/** One table: all results on one graph under the same conditions. */
export interface ComparedGraph {
  readonly conditions: Conditions;
  /** Ordered by mean rounds; rows with runs that did not converge are last. */
  readonly rows: readonly ComparedRow[];
  /** Indices in `rows` of the 95 % confidence set for the fastest. */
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

/**
 * Compares samples of one graph and the same conditions with each other and with the baseline.
 *
 * @param preferred the first sample to use as the baseline, if it is one of them
 */
export function compareOnGraph(
  given: readonly Sample[],
  baseline: string,
  preferred: Sample | null = null,
): ComparedGraph {
  const samples = given
    .map((sample) => ({ sample, order: orderOf(sample) }))
    .sort((a, b) => a.order - b.order)
    .map(({ sample }) => sample);
  const tested = samples.filter(isTested);
  const comparisons = Math.max(1, samples.length - 1);
  const level = levelOf(comparisons);
  const isFaster = tableOf(tested.length, (one, other) => {
    const means = meansOf(tested[one], tested[other]);
    return means !== null && (ratioProbability(means) ?? 1) < level;
  });
  const ranks = ranksOf(tested.length, isFaster);
  const baselines = baselinesOf(given, baseline, preferred);
  const rows = samples.map((sample): ComparedRow => {
    const { runs, conditions: _, ...identity } = sample;
    const rounds = runs.map(roundsOf);
    const compared = baselines.find(({ seed }) => seed === sample.seed) ?? baselines[0] ?? null;
    const deviation = standardDeviation(rounds);
    return {
      ...identity,
      ...summarize(runs),
      rounds: rounds.map((count) => (Number.isFinite(count) ? count : null)),
      deviation: Number.isFinite(deviation) ? deviation : null,
      ranks: tested.length < 2 ? null : (ranks[tested.indexOf(sample)] ?? null),
      isBaseline: compared === sample,
      contrast:
        compared === null || compared === sample ? null : contrastOf(compared, sample, comparisons),
    };
  });
  if (hasRumors({ rows })) {
    // Such runs can end before all nodes have the value, so their rounds have no ranks and speed-ups.
    return {
      conditions: given[0].conditions,
      rows: rows.map((row) => ({ ...row, ranks: null, contrast: null })).sort(byReach),
      ...{ fastest: [], fastestKnowingNothing: [], comparisons, runsForDifference: null },
    };
  }
  const all = tested.map((_, index) => index);
  const fastest = leadersOf(all, isFaster);
  const simple = all.filter((index) => tested[index].knows === 'nothing');
  const needed = fastest.slice(1).flatMap((index) => {
    const means = meansOf(tested[index], tested[fastest[0]]);
    return (means && runsNeeded(means, NOTABLE_DIFFERENCE, level)) ?? [];
  });
  const placeOf = (index: number) => samples.indexOf(tested[index]);
  return {
    conditions: given[0].conditions,
    rows,
    fastest: fastest.map(placeOf),
    fastestKnowingNothing: leadersOf(simple, isFaster).map(placeOf),
    comparisons,
    runsForDifference: needed.length === 0 ? null : Math.max(...needed),
  };
}

/**
 * Returns the samples that others are compared with, one per seed: those of the baseline's algorithm with the same
 * behavior. Without a preferred sample, this is the plain exchange if a sample has it.
 */
function baselinesOf(
  samples: readonly Sample[],
  algorithm: string,
  preferred: Sample | null,
): Sample[] {
  const own = samples.filter((sample) => sample.algorithm === algorithm);
  const first =
    own.find((sample) => sample === preferred) ??
    own.find(({ behavior }) => isPlain(behavior)) ??
    own.at(0);
  const isSame = ({ behavior }: Sample) =>
    JSON.stringify(behavior) === JSON.stringify(first?.behavior);
  return own.filter(isSame);
}

/** Computes the answer for every pair once, since each takes a while. */
function tableOf(count: number, answer: (one: number, other: number) => boolean) {
  const rows = Array.from({ length: count }, (_, one) =>
    Array.from({ length: count }, (_, other) => one < other && answer(one, other)),
  );
  return (one: number, other: number) => rows[one][other];
}

function isTested({ runs }: Sample): boolean {
  return runs.length >= FEWEST_FOR_INTERVAL && runs.every(({ converged }) => converged);
}

/**
 * Returns the sort key of a sample: its mean rounds. Samples without a mean follow, ordered by the share of converged
 * runs.
 */
function orderOf({ runs }: Sample): number {
  const { meanRounds, converged } = summarize(runs);
  return meanRounds ?? 1e12 * (2 - converged / runs.length);
}
