/** Finds what went wrong in the runs that a headline compares, so that a good time cannot hide it. */
import { endsAtRandom, hasEndingFault } from '../../../simulation/evidence/faults.ts';
import { OUTCOME, type OutcomeName } from '../../../simulation/record/outcomes.ts';
import { isAboutRollouts } from '../kinds/main-outcomes.ts';
import { defaultStatistic, type Statistic } from '../statistic.ts';
import { MISS_TOLERANCE } from '../support/claim.ts';
import {
  compareOutcome,
  type Difference,
  describeUnfinished,
  GREAT_RATIO,
  ratioOf,
  type Side,
  samplesOf,
} from './difference.ts';

/** Something that went wrong. */
export interface Failure extends Pick<Difference, 'statistic' | 'sentence'> {
  /** Whether it sets some sides apart from the others. */
  readonly isUnequal: boolean;
}

/**
 * Returns the gravest failure besides the main statistic, and prefers those in which the sides differ.
 *
 * @param main how the sides compare on `statistic`
 */
export function findFailure(
  sides: readonly Side[],
  statistic: Statistic,
  main: Difference | null,
): Failure | undefined {
  // The share of the crashes or leaves that became known says more than the number of runs that missed one.
  const hasShare = ['detection', 'leaves'].includes(statistic.subject);
  const unfinished = !main?.isComplete && !hasShare && describeUnfinished(sides, statistic);
  if (unfinished) return { statistic, sentence: unfinished, isUnequal: true };

  const samples = samplesOf(sides);
  const reached = defaultStatistic(OUTCOME.reached);
  const isMean = samples.every(({ settings }) => settings.aggregate === 'mean');
  const label = isMean ? 'share of nodes that end with the right mean' : reached.label;
  const compareOther = (name: OutcomeName, custom?: Statistic) =>
    name === statistic.name ? null : compareOutcome(sides, name, custom);
  const failures = [
    // The values in the main sentence already come with their delivered share.
    ...toFailure(compareOther('delivered'), MISS_TOLERANCE),
    ...toFailure(compareOther('reached', { ...reached, label })),
    ...toFailure(compareOther('largest_part')),
    ...toFailure(compareOther('false_deaths')),
    ...(isAboutRollouts(samples)
      ? findNoticedRestarts(sides, main)
      : [...toFailure(compareOther('mistaken_leaves')), ...toFailure(compareOther('detected'))]),
    ...findDisagreement(sides),
    ...toFailure(compareOther('leaves_known')),
  ].filter((failure) => failure.statistic.name !== statistic.name);
  return failures.find(({ isUnequal }) => isUnequal) ?? failures[0];
}

/** The outcome must be one that is 0 or 100 % if nothing goes wrong. */
function toFailure(difference: Difference | null, tolerance = 0): Failure[] {
  if (difference === null) return [];
  const { statistic, sentence, worst, isSignificant } = difference;
  const shortfall = statistic.lessIsBetter ? worst.value : 1 - worst.value;
  const isUnequal = isSignificant || ratioOf(difference) >= GREAT_RATIO;
  return shortfall > tolerance ? [{ statistic, sentence, isUnequal }] : [];
}

/** Finds runs whose views did not agree again, although their faults had ended. */
function findDisagreement(sides: readonly Side[]): Failure[] {
  const statistic = defaultStatistic(OUTCOME.agreed_ms);
  const ending = sides.filter(({ samples }) =>
    samples.every((sample) => hasEndingFault(sample) && !endsAtRandom(sample)),
  );
  const sentence = describeUnfinished(ending, statistic);
  if (sentence === null) return [];
  const isUnequal = ending.some((side) => describeUnfinished([side], statistic) === null);
  return [{ statistic, sentence, isUnequal }];
}

/** Finds the restarts that peers took for failures: mistaken leaves and, in rollouts without leaves, detected crashes. */
function findNoticedRestarts(sides: readonly Side[], main: Difference | null): Failure[] {
  const label = 'share of restarts that all peers took for a failure';
  const statistic = { ...defaultStatistic(OUTCOME.detected), label, lessIsBetter: true };
  const crashes = compareOutcome(sides, 'detected', statistic);
  const leaves = compareOutcome(sides, 'mistaken_leaves');
  if (crashes && leaves?.worst.value) {
    const sentence = `Some peer took ${leaves.worst.text} of the restarts for a failure ${leaves.worst.name}, and all peers took ${crashes.worst.text} ${crashes.worst.name}.`;
    return [{ statistic: leaves.statistic, sentence, isUnequal: true }];
  }
  const isNews = !main?.isSignificant || crashes?.worst.name !== main.worst.name;
  return [...toFailure(leaves), ...toFailure(isNews ? crashes : null)];
}
