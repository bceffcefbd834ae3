import { hasEndingFault, hasRecoveries } from '../../../simulator/evidence/faults.ts';
import { hasOutcome } from '../../../simulator/record/outcomes.ts';
import type { Timed } from '../../../simulator/record/timed-outcomes.ts';
import { isMeaningful } from '../../compare/data/protocol-descriptions.ts';
import type { ComparedRow, DescribedSample } from '../../compare/index.ts';
import { detectedShare } from '../charts/membership.ts';

/** The row fields needed to describe the simulation model. */
export type ModeledRow = Omit<DescribedSample, 'conditions'> &
  Pick<ComparedRow, 'runs' | 'converged' | 'estimates'>;

/**
 * Describes the outcomes of the membership protocols in the given rows. Returns paragraphs, each as a list of
 * sentences.
 */
export function describeMembershipModel(all: readonly Timed<ModeledRow>[]): (string | false)[][] {
  const rows = all.filter(({ timedKind }) => timedKind.views !== undefined);
  if (rows.length === 0) return [];
  const hasViews = (views: string) => rows.some(({ timedKind }) => timedKind.views === views);
  const has = (outcome: string) =>
    rows.some((row) => row.timedKind.views === 'full' && isMeaningful(row, outcome));
  const hasCrashes = rows.some((row) => detectedShare(row) !== null);
  return [
    [
      "A membership protocol finds its own peers, and ignores a graph's edges.",
      'The simulator compares what nodes believe with what is true. A node is up unless it has crashed and not restarted, or has not joined yet. A slow, paused or cut-off node therefore counts as up.',
      hasCrashes &&
        `Detection times are measured from a crash until ${has('first_suspect_ms') ? 'one node suspects the crashed node, until ' : ''}one node declares the crashed node dead, and until all nodes that are up have removed it from their views. A crash counts as detected only at this last stage. Each time is a mean over the crashes that reached that stage.`,
      rows.some(({ timedKind }) => timedKind.hasLeaves) &&
        'A leave is not a crash. It is known once all nodes that are up have removed the node from their views, and it is taken for a failure if one of them declares the node dead before it is back.',
      has('false_suspicions') && 'A false suspicion is a failed probe of a node that is up.',
      hasViews('full') &&
        'A false death occurs when a node that is up is declared dead, and no other node already considers it dead. A node counts as healthy if no fault other than message loss affects it during the run. A rate is the total number of events divided by the total hours for which nodes were up. The 95 % confidence intervals of rates are Poisson intervals (Garwood 1936), widened if the runs show that events come in clusters. These intervals give an upper bound even if no event occurred.',
      rows.some((row) => hasRecoveries(row) && hasOutcome(row, 'longest_exclusion_ms')) &&
        'The longest exclusion of a run is the longest time for which a node that is up considers a peer that is up dead or gone.',
      rows.some(hasEndingFault) &&
        'Views agree once every view contains exactly the nodes that are up, and none of these nodes is suspected. This is checked only after the last fault has ended.',
      hasViews('partial') &&
        'Measures of the overlay include only the nodes that are up at the end of a run.',
    ],
  ];
}
