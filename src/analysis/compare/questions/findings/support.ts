/**
 * Checks whether runs support a claim. Confidence intervals cover random error; this module checks whether the runs
 * measured what the question is about at all. Rankings, trends, ratios and requirements all call `findObjection` before
 * they draw a conclusion.
 */

import { msg, setting } from '../../../../base/errors/index.ts';
import { findBadEnd, findEndInFault } from '../../../../simulator/evidence/bad-ends.ts';
import { findMissedFault, findMissingEvidence } from '../../../../simulator/evidence/evidence.ts';
import { hasFaultOnAllNodes } from '../../../../simulator/evidence/faults.ts';
import { listText } from '../../../answer/format.ts';
import {
  type Claim,
  checkEach,
  type Experiment,
  findCounter,
  type Objection,
  type SupportCheck,
} from '../../data/claim.ts';
import { bonferroniLevel } from '../../data/contrast.ts';
import { countGrowing } from '../../data/cut-short.ts';
import { estimate } from '../../data/estimate.ts';
import { kindOf } from '../../data/kinds/index.ts';
import { observe } from '../../data/observe.ts';
import { isDeliveryTime, lacksTimes } from '../../data/pooled.ts';
import { explainInapplicable, findUnmet } from '../../data/protocol-descriptions.ts';
import type { Statistic } from '../../data/statistic.ts';
import { activeShare } from '../../data/support/dilution.ts';
import { findMissingPayload } from '../../data/support/payload.ts';
import { hasTrait } from '../../data/traits.ts';

/** The checks of whether runs have measured the outcome at all. They precede those of the kind of simulation. */
const COMMON_CHECKS: readonly SupportCheck[] = [
  findLateness,
  findInapplicable,
  findUnusedCounter,
  findUntimed,
  findMissingPayload,
  findNoHealthyNode,
  findUntested,
].map(checkEach);

/** A pass needs runs that ended well. This comes last, because any other objection may be the cause of the bad end. */
const END_CHECK = checkEach((experiment, claim) =>
  claim.isPass ? findBadEnd(observe(experiment, claim)) : null,
);

/**
 * Returns the first reason why the runs do not support a claim, or null if they support it.
 *
 * @param experiments the samples of one candidate, which differ at most in their graph
 */
export function findObjection(experiments: readonly Experiment[], claim: Claim): Objection | null {
  for (const check of [...COMMON_CHECKS, ...kindOf(experiments[0]).supportChecks, END_CHECK]) {
    const objection = check(experiments, claim);
    if (objection) return objection;
  }
  return null;
}

/**
 * Returns one entry per competing candidate: the objection to its value, or null. Each candidate is first checked
 * individually. The candidates that pass define the reference values in `Claim.reference`, and are then checked again
 * against those values. A value that was still growing is comparable if it is already above all of theirs.
 */
export function findObjections(
  candidates: readonly (readonly Experiment[])[],
  claim: Claim & Statistic,
): (Objection | null)[] {
  const gaps = findMissingGraphs(candidates);
  const individualObjections = candidates.map(
    (candidate, index) =>
      gaps[index] ??
      findObjection(candidate, claim) ??
      findMissingPayload(candidate[0], claim, candidates.flat()),
  );
  const valid = candidates.filter((_, index) => individualObjections[index] === null);
  const valueIn = (candidate: readonly Experiment[]) =>
    estimate(candidate, claim).value ?? Number.NaN;
  const losesAnyway = (candidate: readonly Experiment[]) =>
    valid.length > 0 &&
    candidate.some((experiment) => countGrowing(experiment, claim) > 0) &&
    valid.every((other) => valueIn(candidate) > valueIn(other));
  const remaining = individualObjections.map((objection, index) =>
    objection?.reason === 'cut-short' && losesAnyway(candidates[index]) ? null : objection,
  );
  if (valid.length < 2) return remaining;
  const shares = valid.map((candidate) => kindOf(candidate[0]).completeShare(candidate, claim));
  const completeShare = Math.max(...shares);
  const reference = {
    completeShare,
    mostComplete: valid[shares.indexOf(completeShare)],
    level: bonferroniLevel(valid.length - 1),
    activeShare: Math.max(
      0,
      ...valid.flatMap(([experiment]) => activeShare(experiment, claim) ?? []),
    ),
  };
  return candidates.map((candidate, index) =>
    individualObjections[index]
      ? remaining[index]
      : findObjection(candidate, { ...claim, reference }),
  );
}

/**
 * Objects to each candidate that pools only some of the graphs that another one does, as when its algorithm does not
 * apply to the rest. It might look good only because it skipped the hard ones.
 */
export function findMissingGraphs(
  candidates: readonly (readonly Experiment[])[],
): (Objection | null)[] {
  const all = candidates.map(
    (candidate) =>
      new Map(candidate.map(({ conditions }) => [conditions.sha256, conditions.graph!])),
  );
  const distinct = [...new Map(all.map((graphs) => [[...graphs.keys()].join(), graphs])).values()];
  const pooled = distinct.filter(({ size }) => size > 1);
  return all.map((own) => {
    const more = pooled.find(
      (graphs) => graphs.size > own.size && [...own.keys()].every((hash) => graphs.has(hash)),
    );
    if (more === undefined) return null;
    const missing = [...more].flatMap(([hash, name]) => (own.has(hash) ? [] : name));
    return {
      reason: 'not-applicable',
      problem: `it has no runs on ${listText(missing)}`,
      fix: 'compare only the graphs on which all rows have runs',
    };
  });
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

function findUntimed(experiment: Experiment, claim: Claim): Objection | null {
  if (!isDeliveryTime(claim) || !lacksTimes(experiment)) return null;
  return {
    reason: 'sparse-reads',
    problem: 'nodes were read too rarely to tell when items arrived',
    fix: msg`remove ${setting('readInterval')}`,
  };
}

/** Without healthy nodes, their false deaths are 0 by definition. */
function findNoHealthyNode(experiment: Experiment, claim: Claim): Objection | null {
  const isAboutHealthy = hasTrait(claim, 'healthy only');
  if (!isAboutHealthy || !hasFaultOnAllNodes(experiment, experiment.conditions.nodes)) return null;
  return {
    reason: 'not-applicable',
    problem: 'a fault selects all nodes, so none counts as healthy',
    fix: 'use the outcome false_deaths',
  };
}

/** Objects if the runs missed a fault, if they fail a limit on their end inside one, or if a pass lacks evidence. */
function findUntested(experiment: Experiment, claim: Claim): Objection | null {
  const observation = observe(experiment, claim);
  if (claim.isPass) return findMissingEvidence(observation);
  const isFailure = (claim.below ?? claim.above) !== undefined;
  return findMissedFault(observation) ?? (isFailure ? findEndInFault(observation) : null);
}
