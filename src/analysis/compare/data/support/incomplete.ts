/** Detects timed runs that look fast and cheap only because they missed items or crashes. */

import { msg, setting } from '../../../../base/errors/index.ts';
import { mean } from '../../../../base/statistics/index.ts';
import { percentText } from '../../../answer/format.ts';
import { type Claim, type Experiment, MISS_TOLERANCE, type Objection } from '../claim.ts';
import { deliveredWord, missingShare } from '../cut-short.ts';
import { findSimulatedTargets } from '../left-out.ts';
import { poolsRuns } from '../pooled.ts';

/**
 * Implements Kind.completeShare. For a claim about detection, this is the share of crashes that were detected.
 * Otherwise, it is the share of (item, node) pairs that were delivered or superseded.
 */
export function completeShare(experiments: readonly Experiment[], claim: Claim): number {
  return mean(
    experiments.flatMap((experiment) =>
      experiment.runs.map((run) =>
        claim.subject === 'detection'
          ? (run.detected ?? 1)
          : (1 - missingShare(experiment, run)) * findSimulatedTargets(experiment, run, claim),
      ),
    ),
  );
}

/**
 * Objects to incomplete delivery or detection. Items that never arrive add neither time nor bytes, so delivering less
 * looks faster and cheaper.
 */
export function findIncomplete(experiments: readonly Experiment[], claim: Claim): Objection | null {
  const { subject, dimension, below, reference, accepts } = claim;
  const isAboutCrashes = subject === 'detection' && dimension === 'time';
  const benefitsFromMisses =
    isAboutCrashes || ['delivery time', 'item cost', 'traffic rate'].includes(subject);
  if (!benefitsFromMisses || accepts?.misses || poolsRuns(claim)) return null;
  const share = completeShare(experiments, claim);
  const name = isAboutCrashes ? 'detected' : 'delivered';
  const percentage = percentText(share);
  const verb = isAboutCrashes ? name : deliveredWord(experiments[0]);
  const example = setting({ require: `delivered>=${share > 0.99 ? 0.99 : 0.95}` });
  if (reference && share < reference.completeShare - MISS_TOLERANCE) {
    const instead = msg`compare by ${setting({ outcome: name })} instead`;
    return {
      reason: 'incomplete',
      problem: `${percentage} were ${verb}, compared with ${percentText(reference.completeShare)} in other runs of the comparison`,
      // A missed crash counts as infinitely slow, so no limit on `detected` makes the times comparable.
      fix: isAboutCrashes
        ? instead
        : msg`${instead}, or specify what share is enough, as in ${example}`,
    };
  }
  if (subject !== 'delivery time' || below === undefined || share >= 1 - MISS_TOLERANCE)
    return null;
  return {
    reason: 'incomplete',
    problem: `${percentage} were ${verb}, and this mean ignores whatever was not delivered`,
    fix: msg`specify what share is enough, as in ${example}`,
  };
}
