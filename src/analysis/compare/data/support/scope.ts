/** Provisos: caveats for a claim that the runs do support, but that readers might generalize too far. */
import { type Message, msg, setting } from '../../../../base/errors/index.ts';
import { formatCount } from '../../../../base/text/index.ts';
import { isRemoval, readFaults } from '../../../../simulator/evidence/faults.ts';
import { faultWindows, readWorkload, windowName } from '../../../../simulator/evidence/timeline.ts';
import { hasOutcome } from '../../../../simulator/record/outcomes.ts';
import { type Claim, type Experiment, findCounter } from '../claim.ts';
import { hasTrait } from '../traits.ts';
import { EXCESS_LOAD, exceedsUplink } from './queues.ts';

/** A clause that names a property of the workload on which meeting a limit depends. An answer gives one per topic. */
export interface Proviso {
  readonly topic: string;
  readonly text: Message;
}

/**
 * Returns the caveats for a limit that is met.
 *
 * @param isMean whether the limit holds only for a mean over the items
 */
export function findProvisos(experiment: Experiment, claim: Claim, isMean: boolean): Proviso[] {
  const proviso = findCounter(experiment, claim)?.proviso;
  if (proviso !== undefined) return [{ topic: claim.outcome, text: proviso }];
  const { timedKind } = experiment;
  const { items, interval } = readWorkload(experiment);
  if (timedKind?.isMean) return describeShiftedMeans(experiment, claim);
  if (!timedKind?.isBroadcast || items === 0) return [];
  const { subject } = claim;
  if (subject === 'detection' && timedKind.views === 'partial')
    return [
      {
        topic: 'detection',
        text: msg`nodes notice crashes when they send items, so without items (${setting({ items: 0 })}), detection may take much longer`,
      },
    ];
  if (
    items === 1 ||
    (subject !== 'delivery time' && !hasTrait(claim, 'delivered share', 'deadline'))
  )
    return [];
  const provisos = (isMean ? faultWindows(experiment) : []).flatMap((window) => {
    const { kind, from, until, meanWait } = window;
    const lead = `the limit applies to the mean over ${items} items`;
    if (meanWait !== undefined)
      return {
        topic: `random ${kind}`,
        text: `${lead}, so the items affected by the ${windowName(window)} may still miss the limit`,
      };
    const during = Math.min(items, Math.ceil(until / interval)) - Math.ceil(from / interval);
    if (until === Infinity || during === items) return [];
    return during > 0
      ? {
          topic: kind,
          text: `${lead}, so the ${formatCount(during, 'item')} published during the ${windowName(window)} may still miss the limit`,
        }
      : { topic: `missed ${kind}`, text: `no item was published during the ${windowName(window)}` };
  });
  const mayHideLosses =
    hasTrait(claim, 'survivors') &&
    !hasOutcome(experiment, 'held_at_end') &&
    readFaults(experiment).some(({ losesState }) => losesState);
  return [
    ...provisos,
    ...(exceedsUplink(experiment) ? [{ topic: 'load', text: EXCESS_LOAD }] : []),
    ...(mayHideLosses ? [{ topic: 'losses', text: UNRECORDED_LOSSES }] : []),
  ];
}

const UNRECORDED_LOSSES =
  'these runs were stored before Gossip recorded held_at_end, so nodes may have lost delivered items with their state';

/** Nodes that stop permanently take their values with them, so a wrong mean is no bad end then, but still worth knowing. */
function describeShiftedMeans(experiment: Experiment, { accepts }: Claim): Proviso[] {
  const { runs, settings } = experiment;
  const { length } = runs.filter((run) => run.mean_error! > Number(settings.tolerance));
  if (length === 0 || accepts?.wrongValue || !readFaults(experiment).some(isRemoval)) return [];
  const text = `in ${length} of ${formatCount(runs.length, 'run')}, the surviving nodes ended away from the mean of all start values (mean_error)`;
  return [{ topic: 'mean', text }];
}
