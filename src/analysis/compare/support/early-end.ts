/** Detects round-based runs that look fast and cheap only because they end as soon as the running nodes agree. */
import { hasFault } from '../../results/faults.ts';
import type { Claim, Experiment, Objection } from './claim.ts';

/**
 * If runs ended early, objects to a claim that rounds or messages stay below a limit. Runs end early if the rumor was
 * lost, or if they did not wait for nodes that would have come back.
 */
export function findEarlyEnd(experiment: Experiment, claim: Claim): Objection | null {
  const { settings, runs, timedKind } = experiment;
  const isLimited = claim.below !== undefined && ['rounds', 'messages'].includes(claim.dimension);
  // A custom end rule already specifies how many nodes are enough.
  const hasCustomEnd = Object.keys(settings).some((name) => /^(until|interest)_/.test(name));
  if (
    timedKind ||
    !isLimited ||
    hasCustomEnd ||
    claim.acceptsMisses ||
    settings.aggregate === 'mean'
  )
    return null;
  const partial = runs.filter((run) => run.converged && run.reached! < 1);
  const isPermanent = hasFault(experiment, 'crash') && !('crash_recover' in settings);
  const orLimit =
    'or specify how many nodes are enough by using --require with the outcome "reached"';
  if (partial.length > 0 && !isPermanent && hasFault(experiment, 'pause', 'churn', 'crash')) {
    return {
      reason: 'cut-short',
      problem: `${partial.length} of ${runs.length} runs ended while some nodes were down and did not have the value yet`,
      fix: `wait for them with --until all, ${orLimit}`,
    };
  }
  const uninformed = settings.aggregate === 'maximum' ? 0 : 1;
  const lost = partial.filter((run) => settings.start === 'source' && run.value === uninformed);
  if (lost.length === 0) return null;
  return {
    reason: 'incomplete',
    problem: `${lost.length} of ${runs.length} runs lost the rumor, and so ended early`,
    fix: `start the rumor at more --sources, ${orLimit}`,
  };
}
