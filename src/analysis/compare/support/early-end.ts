/** Detects round-based runs that look fast and cheap only because they end as soon as the running nodes agree. */
import { msg, setting } from '../../../base/errors/index.ts';
import { mean } from '../../../base/statistics/index.ts';
import { canDieOut } from '../../../model/setting-values.ts';
import { hasFault, isRemoval, readFaults } from '../../../simulation/evidence/faults.ts';
import { faultWindows } from '../../../simulation/evidence/timeline.ts';
import { percentText } from '../../answer/format.ts';
import type { ComparedRun } from '../samples.ts';
import { type Claim, type Experiment, MISS_TOLERANCE, type Objection } from './claim.ts';

/** The fix for runs that do not have to reach all nodes. */
const LIMIT_REACH = msg`specify how many nodes are enough by using ${setting('require')} with the outcome "reached"`;

/**
 * If runs ended early, objects to a claim that rounds or messages stay below a limit. Runs end early if the rumor was
 * lost, or if they did not wait for nodes that would have come back.
 */
export function findEarlyEnd(experiment: Experiment, claim: Claim): Objection | null {
  const { settings, runs } = experiment;
  const isLimited = claim.below !== undefined && ['rounds', 'messages'].includes(claim.dimension);
  if (
    !isLimited ||
    hasCustomEnd(experiment) ||
    claim.accepts?.misses ||
    settings.aggregate === 'mean'
  )
    return null;
  const partial = runs.filter((run) => run.converged && run.reached! < 1);
  const isPermanent = readFaults(experiment).some(isRemoval);
  if (partial.length > 0 && !isPermanent && hasFault(experiment, 'pause', 'churn', 'crash')) {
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
  const { dimension, below, standard, accepts } = claim;
  if (accepts?.misses || !['rounds', 'messages'].includes(dimension)) return null;
  const needed = standard?.completeShare ?? (below === undefined ? 0 : 1);
  if (meanInformedShare(experiments) >= needed - MISS_TOLERANCE) return null;
  const reached = mean(experiments.flatMap(({ runs }) => runs.map((run) => run.reached ?? 1)));
  const value = experiments[0].settings.aggregate === 'mean' ? 'right mean' : 'final value';
  return {
    reason: 'incomplete',
    problem: `only ${percentText(reached)} of all nodes end with the ${value} (reached)`,
    fix: msg`compare by ${setting({ outcome: 'reached' })} instead, or ${LIMIT_REACH}`,
  };
}

/** Implements Kind.completeShare. */
export function meanInformedShare(experiments: readonly Experiment[]): number {
  return mean(
    experiments.flatMap((experiment) =>
      experiment.runs.map((run) => informedShare(experiment, run)),
    ),
  );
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
  const { reached = 1, converged, cut_off: cutOff } = run;
  if (hasCustomEnd(experiment) || !(converged || cutOff)) return 1;
  if (settings.aggregate !== 'mean' && !cutOff) return Number(!hasLostRumor(experiment, run));
  const crash = faultWindows(experiment).find(isRemoval);
  const isGone = crash && crash.meanWait === undefined && crash.from <= run.num_rounds!;
  const surviving = isGone ? 1 - crash.nodes / conditions.nodes! : 1;
  return surviving > 0 ? Math.min(1, reached / surviving) : 0;
}
