/** Detects round-based runs that look fast and cheap only because they end as soon as the running nodes agree. */

import { msg, setting } from '../../../../base/errors/index.ts';
import { MIN_VALUES_FOR_INTERVAL, mean, separateMeans } from '../../../../base/statistics/index.ts';
import { hasFault, isRemoval, readFaults } from '../../../../simulator/evidence/faults.ts';
import { faultWindows } from '../../../../simulator/evidence/timeline.ts';
import { canDieOut } from '../../../../simulator/model/setting-values.ts';
import { OUTCOME } from '../../../../simulator/record/outcomes.ts';
import { percentText } from '../../../answer/format.ts';
import { type Claim, type Experiment, MISS_TOLERANCE, type Objection } from '../claim.ts';
import { differenceProbability } from '../contrast.ts';
import { findSimulatedShare } from '../left-out.ts';
import { RUN_AGAIN } from '../missing-outcomes.ts';
import type { ComparedRun } from '../samples.ts';

/** The fix for runs that do not have to reach all nodes. */
const LIMIT_REACH = msg`specify how many nodes are enough by using ${setting('require')} with the outcome "reached"`;

/**
 * If runs ended early, objects to a claim that rounds or messages stay below a limit. Runs end early if the rumor was
 * lost, or if they did not wait for nodes that would have come back.
 */
export function findEarlyEnd(experiment: Experiment, claim: Claim): Objection | null {
  const { settings, runs } = experiment;
  const isTemporary =
    !readFaults(experiment).some(isRemoval) && hasFault(experiment, 'pause', 'churn', 'crash');
  // Runs that never waited for their source show no failure either.
  const hasMissedSource =
    isTemporary && claim.above !== undefined && runs.every((run) => hasLostRumor(experiment, run));
  const isLimited =
    (claim.below !== undefined || hasMissedSource) &&
    ['rounds', 'messages'].includes(claim.dimension);
  if (
    !isLimited ||
    hasCustomEnd(experiment) ||
    claim.accepts?.misses ||
    settings.aggregate === 'mean'
  )
    return null;
  const partial = runs.filter((run) => run.converged && run.reached! < 1);
  if (partial.length > 0 && isTemporary) {
    return {
      reason: 'cut-short',
      problem: `${partial.length} of ${runs.length} runs ended while some nodes were down and did not have the value yet`,
      fix: msg`wait for them with ${setting({ until: { among: 'all' } })}, or ${LIMIT_REACH}`,
    };
  }
  const lost = partial.filter((run) => hasLostRumor(experiment, run));
  if (lost.length === 0) return null;
  return {
    reason: 'incomplete',
    problem: `${lost.length} of ${runs.length} runs lost the rumor, and so ended early`,
    fix: msg`start the rumor at more ${setting('sources')}, or ${LIMIT_REACH}`,
  };
}

/** Objects if too few nodes were informed. Nodes that agree on a wrong value, or on having no rumor, finish early. */
export function findUninformed(experiments: readonly Experiment[], claim: Claim): Objection | null {
  const { dimension, below, reference, accepts } = claim;
  if (accepts?.misses || !['rounds', 'messages'].includes(dimension)) return null;
  const needed = reference?.completeShare ?? (below === undefined ? 0 : 1);
  if (meanInformedShare(experiments, claim) >= needed - MISS_TOLERANCE) return null;
  if (reference && mayBeChance(experiments, reference)) return null;
  const reached = mean(
    experiments.flatMap((experiment) =>
      experiment.runs.map(
        (run) => (readReached(run) ?? Number.NaN) * findSimulatedShare(experiment, claim),
      ),
    ),
  );
  if (Number.isNaN(reached))
    return {
      reason: 'incomplete',
      problem:
        'runs did not reach all nodes, and were stored before Gossip recorded how many they did',
      fix: msg`${RUN_AGAIN}, and ${LIMIT_REACH}`,
    };
  const value = experiments[0].settings.aggregate === 'mean' ? 'right mean' : 'final value';
  return {
    reason: 'incomplete',
    problem: `only ${percentText(reached)} of all nodes end with the ${value} (reached)`,
    fix: msg`compare by ${setting({ outcome: 'reached' })} instead, or ${LIMIT_REACH}`,
  };
}

/** Checks whether a test (Welch's t-test) is possible, and finds no difference from the highest reach. */
function mayBeChance(
  experiments: readonly Experiment[],
  { mostComplete, level }: NonNullable<Claim['reference']>,
): boolean {
  const [own, best] = [experiments, mostComplete].map((some) => listInformedShares(some, {}));
  if (Math.min(own.length, best.length) < MIN_VALUES_FOR_INTERVAL) return false;
  return differenceProbability(separateMeans(own, best)) >= level;
}

/** Implements Kind.completeShare. */
export function meanInformedShare(experiments: readonly Experiment[], claim: Claim): number {
  return mean(listInformedShares(experiments, claim));
}

function listInformedShares(
  experiments: readonly Experiment[],
  claim: Pick<Claim, 'countsLeftOut'>,
): number[] {
  return experiments.flatMap((experiment) =>
    experiment.runs.map(
      (run) =>
        informedShare(experiment, run) *
        shareOfGoal(experiment, run, findSimulatedShare(experiment, claim)),
    ),
  );
}

/** Returns how much of its goal a run meets in the whole graph, if it has met it in the simulated share of the nodes. */
function shareOfGoal({ settings }: Experiment, run: ComparedRun, simulated: number): number {
  if (simulated === 1 || canDieOut(settings) || settings.until_fixed !== undefined) return 1;
  const goal = Number(settings.until_coverage ?? 1);
  return Math.min(1, (simulated * Math.max(goal, readReached(run) ?? 0)) / goal);
}

/** Returns null for a run that was cut off, and whose row is too old to have its reach. */
function readReached(run: ComparedRun): number | null {
  return run.reached ?? (run.cut_off ? OUTCOME.reached.implied!(run) : 1);
}

/** Checks whether an end rule or a loss of interest already specifies how many nodes are enough. */
function hasCustomEnd({ settings }: Experiment): boolean {
  return canDieOut(settings) || Object.keys(settings).some((name) => name.startsWith('until_'));
}

function hasLostRumor({ settings }: Experiment, run: ComparedRun): boolean {
  return settings.start === 'source' && run.value === (settings.aggregate === 'maximum' ? 0 : 1);
}

/**
 * Returns the share of the surviving nodes that have the right value at the end of a round-based run. A run counts as
 * complete if the nodes that are up agree on the best value that is left, unless that means that a rumor was lost. A
 * run that was stopped at the round limit counts as complete too, because its rounds are only a lower bound anyway.
 */
function informedShare(experiment: Experiment, run: ComparedRun): number {
  const { settings, conditions } = experiment;
  const { converged, cut_off: cutOff } = run;
  const hasMetGoal = hasCustomEnd(experiment) && (!cutOff || canDieOut(settings));
  if (hasMetGoal || !(converged || cutOff)) return 1;
  if (settings.aggregate !== 'mean' && !cutOff) return Number(!hasLostRumor(experiment, run));
  const crash = faultWindows(experiment).find(isRemoval);
  const isGone = crash && crash.meanWait === undefined && crash.from <= run.num_rounds!;
  const surviving = isGone ? 1 - crash.nodes / conditions.nodes! : 1;
  const goal = Math.min(surviving, Number(settings.until_coverage ?? 1));
  return goal > 0 ? Math.min(1, (readReached(run) ?? 0) / goal) : 0;
}
