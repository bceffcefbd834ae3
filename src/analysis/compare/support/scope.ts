/** How far a supported claim reaches, where readers would take it for more. */
import { mean } from '../../../base/statistics/index.ts';
import { type Claim, type Experiment, subjectOf } from './claim.ts';
import { uplinkRate } from './cut-short.ts';
import { faultName, faultWindows, workloadOf } from './timeline.ts';

/** Returns clauses that say on what in the workload it depends that a limit is met. */
export function findProvisos(experiment: Experiment, claim: Claim): string[] {
  const { timedKind, runs } = experiment;
  const { items, interval, duration } = workloadOf(experiment);
  if (!timedKind?.isBroadcast || items === 0) return [];
  const subject = subjectOf(claim);
  if (subject === 'detection' && timedKind.views === 'partial')
    return [
      'sending items reveals crashes, so an idle overlay (--items 0) may notice them much later',
    ];
  if (items === 1 || (subject !== 'delivery time' && claim.outcome !== 'delivered')) return [];
  const provisos = faultWindows(experiment).flatMap((window) => {
    const during =
      Math.min(items, Math.ceil(window.until / interval)) - Math.ceil(window.from / interval);
    return window.until < Infinity && during < items
      ? `the limit applies to the mean of ${items} items, with only ${Math.max(0, during)} published during the ${faultName(window)}`
      : [];
  });
  const load = (mean(runs.map((run) => run.busiest_bytes_per_s!)) * duration) / (items * interval);
  if (load > uplinkRate(experiment))
    provisos.push(
      `the ${items} items came faster than the busiest uplink could send them, so more --items may take longer`,
    );
  return provisos;
}
