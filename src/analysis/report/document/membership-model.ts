import type { ComparedRow, DescribedSample } from '../../compare/index.ts';
import { isMeaningful } from '../../compare/protocol-descriptions.ts';
import { hasEndingFault } from '../../results/faults.ts';
import { detectedShare } from '../charts/membership.ts';

/** The row fields needed to describe the simulation model. */
export type ModeledRow = Omit<DescribedSample, 'conditions'> &
  Pick<ComparedRow, 'runs' | 'converged' | 'estimates'>;

/**
 * Describes the outcomes of the membership protocols in the given rows. Returns paragraphs, each as a list of
 * sentences.
 */
export function describeMembershipModel(all: readonly ModeledRow[]): (string | false)[][] {
  const rows = all.filter(({ timedKind }) => timedKind!.views !== undefined);
  if (rows.length === 0) return [];
  const hasViews = (views: string) => rows.some(({ timedKind }) => timedKind!.views === views);
  const has = (outcome: string) =>
    rows.some((row) => row.timedKind!.views === 'full' && isMeaningful(row, outcome));
  const hasCrashes = rows.some((row) => detectedShare(row) !== null);
  return [
    [
      "A membership protocol finds its own peers, and ignores a graph's edges.",
      'The simulator compares what nodes believe with what is true. A node is up unless it is crashed or has yet to join, so a slow, paused or cut-off node counts as up.',
      hasCrashes &&
        `Detection times are measured from a crash until ${has('first_suspect_ms') ? 'one node suspects the crashed node, until ' : ''}one node declares the crashed node dead, and until no node that is up has it in its view. Only then does the crash count as detected. Each time is a mean over the crashes that reached that stage.`,
      has('false_suspicions') && 'A false suspicion is a failed probe of a node that is up.',
      hasViews('full') &&
        'A false death occurs when a node that is up goes from being dead in no view to being dead in at least one view; the node counts as healthy if no fault other than loss affects it in the run. Rates are all events divided by all hours for which nodes were up. Their 95 % confidence intervals are Poisson intervals (Garwood 1936), widened if the runs show that events come in clusters, so a rate without events has an upper bound.',
      rows.some(hasEndingFault) &&
        'Views agree as soon as, after the last fault has ended, every view contains exactly the nodes that are up and has no suspects.',
      hasViews('partial') &&
        'The overlay is evaluated on the nodes that are up at the end of a run.',
    ],
  ];
}
