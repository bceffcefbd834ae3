/**
 * Checks whether runs support a claim. Confidence intervals cover random error; this module checks whether the runs
 * measured what the question is about at all. Rankings, trends, ratios and requirements all call `findObjection` before
 * they draw a conclusion.
 */

import { msg, setting } from '../../../base/errors/index.ts';
import { mean } from '../../../base/statistics/index.ts';
import { findMissedFault, findMissingEvidence } from '../../../simulation/evidence/evidence.ts';
import { hasFaultOnAllNodes } from '../../../simulation/evidence/faults.ts';
import { percentText } from '../../answer/format.ts';
import { lacksTimes, poolsRuns } from '../pooled.ts';
import { explainInapplicable, findUnmet } from '../protocol-descriptions.ts';
import { findUncountedAlarms } from './alarms.ts';
import {
  type Claim,
  type Experiment,
  findCounter,
  MISS_TOLERANCE,
  type Objection,
} from './claim.ts';
import { deliveredWord, findCutShort, missingShare } from './cut-short.ts';
import { activeShare, findDilutedFault, findIdleTail } from './dilution.ts';
import { findEarlyEnd, informedShare, LIMIT_REACH } from './early-end.ts';
import { observe } from './observe.ts';
import { findMissingPayload } from './payload.ts';

/**
 * Returns the first reason why the runs do not support a claim, or null if they support it.
 *
 * @param experiments the samples of one candidate, which differ at most in their graph
 */
export function findObjection(experiments: readonly Experiment[], claim: Claim): Objection | null {
  const inAny = (find: (experiment: Experiment, claim: Claim) => Objection | null) =>
    experiments.map((experiment) => find(experiment, claim)).find(Boolean) ?? null;
  return (
    inAny(findLateness) ??
    inAny(findInapplicable) ??
    inAny(findUnusedCounter) ??
    inAny(findUntimed) ??
    inAny(findMissingPayload) ??
    inAny(findNoHealthyNode) ??
    inAny((experiment) =>
      (claim.isPass ? findMissingEvidence : findMissedFault)(observe(experiment, claim)),
    ) ??
    inAny(findCutShort) ??
    inAny(findUncountedAlarms) ??
    inAny(findEarlyEnd) ??
    findIncomplete(experiments, claim) ??
    inAny(findIdleTail) ??
    inAny(findDilutedFault)
  );
}

/**
 * Returns one entry per competing candidate: the objection to its value, or null. Each candidate is first checked
 * individually. The candidates that pass define the reference values in `Claim.standard`, and are then checked again
 * against those values.
 */
export function findObjections(
  candidates: readonly (readonly Experiment[])[],
  claim: Claim,
): (Objection | null)[] {
  const individualObjections = candidates.map(
    (candidate) =>
      findObjection(candidate, claim) ?? findMissingPayload(candidate[0], claim, candidates.flat()),
  );
  const sound = candidates.filter((_, index) => individualObjections[index] === null);
  if (sound.length < 2) return individualObjections;
  const standard = {
    completeShare: Math.max(...sound.map((candidate) => completeShare(candidate, claim))),
    activeShare: Math.max(
      0,
      ...sound.flatMap(([experiment]) => activeShare(experiment, claim) ?? []),
    ),
  };
  return candidates.map(
    (candidate, index) =>
      individualObjections[index] ?? findObjection(candidate, { ...claim, standard }),
  );
}

function findLateness({ timedKind, runs }: Experiment): Objection | null {
  if (!timedKind?.isLive || !runs.some((run) => run.is_late)) return null;
  return {
    reason: 'late',
    problem: 'hosts were too busy to keep up with real time',
    fix: msg`use fewer ${setting('nodes')}, or a machine with more idle cores`,
  };
}

/**
 * Objects if the outcome does not apply to the protocol. For example, a protocol without probes always has 0 false
 * suspicions, but that should not make it the best in a ranking.
 */
function findInapplicable(experiment: Experiment, { outcome }: Claim): Objection | null {
  const explanation = explainInapplicable(experiment, outcome);
  return explanation && { reason: 'not-applicable', ...explanation };
}

/** A counter of a feature that the runs do not use is 0 by definition. */
function findUnusedCounter(experiment: Experiment, claim: Claim): Objection | null {
  const name = findUnmet(
    { parameterValues: {}, ...experiment },
    findCounter(experiment, claim)?.when,
  );
  if (name === undefined) return null;
  return {
    reason: 'not-applicable',
    problem: `nothing counts toward ${claim.outcome} with this value of ${name}`,
    fix:
      name === 'items'
        ? msg`set ${setting('items')} and ${setting('itemInterval')}`
        : `change ${name}`,
  };
}

function findUntimed(experiment: Experiment, { subject }: Claim): Objection | null {
  if (subject !== 'delivery time' || !lacksTimes(experiment)) return null;
  return {
    reason: 'sparse-reads',
    problem: 'nodes were read too rarely to tell when items arrived',
    fix: msg`remove ${setting('readInterval')}`,
  };
}

/** Without healthy nodes, their false deaths are 0 by definition. */
function findNoHealthyNode(experiment: Experiment, { outcome, subject }: Claim): Objection | null {
  const isAboutHealthy = subject === 'alarms' && outcome.includes('healthy');
  if (!isAboutHealthy || !hasFaultOnAllNodes(experiment, experiment.conditions.nodes)) return null;
  return {
    reason: 'not-applicable',
    problem: 'a fault selects all nodes, so none counts as healthy',
    fix: 'use the outcome false_deaths',
  };
}

/**
 * Returns how complete the runs were, as a mean share. For a claim about detection, this is the share of crashes that
 * were detected. In rounds, it is `informedShare`. Otherwise, it is the share of (item, node) pairs that were delivered
 * or superseded.
 */
function completeShare(experiments: readonly Experiment[], claim: Claim): number {
  const isAboutCrashes = claim.subject === 'detection';
  return mean(
    experiments.flatMap((experiment) =>
      experiment.runs.map((run) => {
        if (experiment.timedKind === undefined) return informedShare(experiment, run);
        return isAboutCrashes ? (run.detected ?? 1) : 1 - missingShare(experiment, run);
      }),
    ),
  );
}

/**
 * Objects to incomplete delivery or detection. Items that never arrive add neither time nor bytes, so delivering less
 * looks faster and cheaper.
 */
function findIncomplete(experiments: readonly Experiment[], claim: Claim): Objection | null {
  if (experiments[0].timedKind === undefined) return findUninformed(experiments, claim);
  const { subject, dimension, below, standard, acceptsMisses } = claim;
  const isAboutCrashes = subject === 'detection' && dimension === 'time';
  const benefitsFromMisses =
    isAboutCrashes || ['delivery time', 'item cost', 'traffic rate'].includes(subject);
  if (!benefitsFromMisses || acceptsMisses || poolsRuns(claim)) return null;
  const share = completeShare(experiments, claim);
  const [name, percentage] = [isAboutCrashes ? 'detected' : 'delivered', percentText(share)];
  const verb = isAboutCrashes ? name : deliveredWord(experiments[0]);
  const example = setting({ require: `${name}>=${share > 0.99 ? 0.99 : 0.95}` });
  if (standard && share < standard.completeShare - MISS_TOLERANCE) {
    return {
      reason: 'incomplete',
      problem: `${percentage} were ${verb}, compared with ${percentText(standard.completeShare)} in other runs of the comparison`,
      fix: msg`compare by ${setting({ outcome: name })} instead, or specify what share is enough, as in ${example}`,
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

/** Like `findIncomplete`, for rounds: nodes that agree on a wrong value, or on having no rumor, finish early. */
function findUninformed(experiments: readonly Experiment[], claim: Claim): Objection | null {
  const { dimension, below, standard, acceptsMisses } = claim;
  if (acceptsMisses || !['rounds', 'messages'].includes(dimension)) return null;
  const needed = standard?.completeShare ?? (below === undefined ? 0 : 1);
  if (completeShare(experiments, claim) >= needed - MISS_TOLERANCE) return null;
  const reached = mean(experiments.flatMap(({ runs }) => runs.map((run) => run.reached ?? 1)));
  const value = experiments[0].settings.aggregate === 'mean' ? 'right mean' : 'final value';
  return {
    reason: 'incomplete',
    problem: `only ${percentText(reached)} of all nodes end with the ${value} (reached)`,
    fix: msg`compare by ${setting({ outcome: 'reached' })} instead, or ${LIMIT_REACH}`,
  };
}
