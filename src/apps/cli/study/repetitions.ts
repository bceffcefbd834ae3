import {
  buildCompletedSamples,
  type ComparedGraph,
  type Comparison,
  compare,
  resolveBaseline,
  splitByKind,
} from '../../../analysis/compare/index.ts';
import { hasRumors } from '../../../analysis/compare/questions/summarize.ts';
import type { Message } from '../../../base/errors/index.ts';
import {
  ratioInterval,
  ratioProbability,
  studentQuantile,
  type TwoMeans,
} from '../../../base/statistics/index.ts';
import { type CompletedSimulation, type Measurer, simulateRows } from '../../../simulator/index.ts';
import type { SimulationPlan } from '../../../simulator/plan/index.ts';
import { OUTCOME } from '../../../simulator/record/outcomes.ts';
import type { Accuracy } from '../../../simulator/studies/spec.ts';

interface RepetitionSearchOptions {
  readonly baseline: string | undefined;
  readonly jobs: number;
  readonly measurer: Measurer;
  readonly notice: (text: Message) => void;
}

/**
 * Finds how many repetitions are needed for every ratio to the baseline to be as accurate as `until` requests. The
 * result is at most `until.atMost`. The search runs in advance, so that each simulation starts with a known number of
 * runs.
 *
 * The search uses trial runs, which are simulated in memory and not stored. Runs have the same outcomes in memory as in
 * any other deployment, so the result depends only on the plans.
 */
export async function findRepetitionCount(
  plans: readonly SimulationPlan[],
  until: Accuracy,
  { baseline, ...options }: RepetitionSearchOptions,
): Promise<number> {
  const compared = resolveBaseline(plans, baseline);
  options.notice(
    `running trials to find how many repetitions are needed (between ${until.atLeast} and ${until.atMost}); these trial runs are not stored`,
  );
  let completed: readonly CompletedSimulation[] = [];
  for (let count = 0, next: number | null = until.atLeast; ; ) {
    const more = await simulateRows(plans, { first: count + 1, end: next + 1 }, options);
    completed = more.map((simulation, i) => ({
      ...simulation,
      rows: [...(completed[i]?.rows ?? []), ...simulation.rows],
    }));
    count = next;
    const achieved = computeAccuracy(
      compare(completed.flatMap(buildCompletedSamples), { baseline: compared }),
      until.confidence,
    );
    next = nextRepetitions(count, achieved, until);
    if (next === null) return count;
  }
}

/** Returns a sentence that reports the accuracy that was reached. */
export function describeAccuracy(
  until: Accuracy,
  repetitions: number,
  comparison: Comparison,
): string {
  const confidence = `with ${percent(until.confidence)} confidence`;
  const others = tablesIn(comparison).flatMap(({ rows }) => rows.filter((row) => !row.isBaseline));
  const compared = others.filter(({ contrast }) => contrast !== null).length;
  const plain = new Set(tablesIn(comparison).flatMap((table) => nonTimeOutcome(table) ?? []));
  if (compared === 0 && plain.size === 0) {
    const alone = 'no other combination ran under the same conditions as the baseline';
    const { rankedBy } = comparison.graphs[0];
    const lacking = comparison.graphs.some(hasRumors)
      ? 'the rumor can die out: set "repetitions" instead of "until"'
      : `runs ${OUTCOME[rankedBy].missing?.reason}, or have a mean of 0`;
    const disputed = tablesIn(comparison)
      .flatMap(({ rows }) => rows)
      .find((row) => row.objection);
    const why = others.length === 0 ? alone : (disputed?.objection?.problem ?? lacking);
    return `${repetitions} repetitions: there are no speed-ups, because ${why}`;
  }
  const achieved = computeAccuracy(comparison, until.confidence);
  const isComplete = compared === others.length;
  const what = (speedUps: string) =>
    [...(compared > 0 ? [speedUps] : []), ...[...plain].map((name) => `values of ${name}`)].join(
      ' and ',
    );
  if (achieved <= until.ratioCI) {
    const which = what(isComplete ? 'speed-ups' : 'speed-ups that could be computed');
    return `${repetitions} repetitions: all ${which} are accurate to ±${percent(achieved)} or better, ${confidence}`;
  }
  if (achieved === Infinity && plain.has('false_deaths'))
    return `${repetitions} repetitions, the maximum that atMost allows: at least one combination had no false deaths, so only an upper bound on its rate is known; increase the setting "duration" to lower that bound`;
  return `${repetitions} repetitions, the maximum that atMost allows: ${what('speed-ups')} are accurate only to ±${percent(achieved)} instead of the requested ±${percent(until.ratioCI)}, ${confidence}`;
}

function tablesIn(comparison: Comparison): Comparison['graphs'] {
  return splitByKind(comparison).flatMap(({ graphs }) => graphs);
}

/**
 * Returns the outcome by which a table is ranked if that outcome is not a time, for example if it is traffic. Such
 * tables have no speed-ups. For all other tables, returns null.
 */
function nonTimeOutcome({ main }: ComparedGraph) {
  return main && OUTCOME[main.ranked].dimension !== 'time' ? main.ranked : null;
}

function percent(share: number): string {
  return `${Number((100 * share).toPrecision(3))} %`;
}

/**
 * Returns how accurate the ratios to the baseline are. The result is the largest half-width of any ratio's confidence
 * interval, as a fraction of that ratio. Like the printed intervals, these intervals are corrected for multiple
 * comparisons within a table.
 *
 * Returns 0 if all runs have the same result. Algorithms whose runs did not converge are ignored. For a table without
 * speed-ups, the confidence intervals of the outcome itself are used instead.
 */
export function computeAccuracy(comparison: Comparison, confidence: number): number {
  const halfWidths = tablesIn(comparison).flatMap(({ rows, comparisons }) =>
    rows.flatMap(({ contrast }) =>
      contrast?.means ? halfWidth(contrast.means, (1 - confidence) / comparisons) : [],
    ),
  );
  return Math.max(
    0,
    ...halfWidths,
    ...tablesIn(comparison).flatMap((table) => outcomeHalfWidths(table, confidence)),
  );
}

function outcomeHalfWidths(table: ComparedGraph, confidence: number): number[] {
  const name = nonTimeOutcome(table);
  if (name === null) return [];
  return table.rows.map(({ outcomes, runs }) => {
    const { mean, interval } = outcomes![name]!;
    if (mean === null || interval === null || interval.high === interval.low) return 0;
    // Rows have 95 % intervals, so rescale them to the requested confidence.
    const [requested, given] = [confidence, 0.95].map((level) =>
      studentQuantile((1 + level) / 2, runs - 1),
    );
    return (((interval.high - interval.low) / 2 / mean) * requested) / given;
  });
}

function halfWidth(means: TwoMeans, level: number): number {
  if (ratioProbability(means) === null) return 0;
  const interval = ratioInterval(means, level);
  if (interval === null) return Number.POSITIVE_INFINITY;
  return ((interval.high - interval.low) * means.denominator) / means.numerator / 2;
}

/**
 * Returns the next number of repetitions to try, or null if `count` is already enough or is the maximum. The estimate
 * assumes that the width of a confidence interval is inversely proportional to the square root of the number of runs.
 * An estimate from few runs can be far off, so each step at most doubles the number of repetitions.
 */
export function nextRepetitions(count: number, achieved: number, until: Accuracy): number | null {
  if (achieved <= until.ratioCI || count >= until.atMost) return null;
  const needed = Math.ceil(count * (achieved / until.ratioCI) ** 2);
  const next = Math.max(Math.ceil(1.1 * count), Math.min(needed, 2 * count));
  return Math.min(next, until.atMost);
}
