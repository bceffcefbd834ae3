import { queueOf } from '../kueue.ts';
import type { Decision } from '../observation.ts';
import { decided } from './decision.ts';
import { failed } from './ending.ts';
import type { Play } from './play.ts';
import { reasonOf, statusIn } from './status-in.ts';

/** The reason of a Simulation that waits for Kueue to admit its pods. */
export const WAITING_FOR_QUEUE = 'WaitingForQueue';

/** Milliseconds until the next look: while the runner is being removed, and while the Simulation waits. */
const SOON = 1000;
const MUCH_LATER = 60_000;

/**
 * Decides what to do while Kueue has not admitted the hosts or workers of a Simulation, or has preempted them. Their Job is
 * suspended meanwhile. The Job is created at once, without waiting for other Simulations, because Kueue decides when it
 * starts. Returns null if the Simulation is in no queue, or is admitted.
 */
export function unadmitted(play: Play): Decision | null {
  const { seen, hosts, player, graph, onHosts } = play;
  const queue = queueOf(hosts?.metadata?.labels) ?? queueOf(seen.simulation.kueue);
  if (hosts === undefined ? queue === null : hosts.spec?.suspend !== true) return null;
  const { refusal } = seen.answers;
  if (refusal !== undefined) return failed(play, { reason: 'NotMade', message: refusal });
  const why = {
    reason: WAITING_FOR_QUEUE,
    message: `waiting for Kueue to admit it${queue === null ? '' : ` to the queue ${queue}`}; for details, run kubectl get workloads`,
  };
  // A runner cannot work without its hosts.
  const left = onHosts && player !== undefined;
  return decided(seen, statusIn(seen, 'Queued', why, { hosts: undefined }), {
    removals: left ? [{ graph, hosts: false, runner: true, policy: false }] : [],
    ...(hosts === undefined && !left && { make: graph }),
    again: left ? SOON : MUCH_LATER,
  });
}

/** Whether Kueue has admitted the pods since the last look at the Simulation. */
export function isAdmitted({ status, hosts }: Play): boolean {
  return hosts !== undefined && reasonOf(status, 'Running') === WAITING_FOR_QUEUE;
}
