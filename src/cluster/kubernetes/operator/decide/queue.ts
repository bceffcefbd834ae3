import { queueOf } from '../names.ts';
import type { Decision, Observation } from '../observation.ts';
import { isLive, type ParsedSimulation } from '../simulation.ts';
import { holdsPods, isAccepted } from '../status.ts';
import { decided, type Play } from './decision.ts';
import { failed } from './ending.ts';
import { reasonOf, statusIn, type Why } from './next-status.ts';

/** The reason of a Simulation for which there was no room beside others. */
export const WAITING_FOR_ROOM = 'WaitingForRoom';

/** Permission for a queued Simulation to start, and whether it will be the only one; or the reason why it has to wait. */
type StartPermit = { readonly alone: boolean } | Why;

/**
 * Decides whether a Simulation may start. Simulations start one at a time, in the order in which they were accepted. If two
 * started at once, each could occupy half of the room, and neither could continue. A Simulation that found no room beside
 * others is tried again when no other one is playing. Later Simulations wait for it, because it might never start otherwise.
 * Live Simulations of a namespace take turns, so that those that are compared do not measure each other's load.
 */
export function startPermit({
  simulation,
  others,
  simulationsAtOnce,
}: Pick<Observation, 'simulation' | 'others' | 'simulationsAtOnce'>): StartPermit {
  const waits = (why: string): StartPermit => ({
    reason: waitsForRoom(simulation) ? WAITING_FOR_ROOM : 'Queued',
    message: `waiting ${why}`,
  });
  // The message has no count. Otherwise every status in the queue would be rewritten when one Simulation starts.
  if (others.some((other) => isQueued(other) && isBefore(other, simulation)))
    return waits('for other Simulations that were accepted earlier');
  const playing = playingAmong(others);
  const starting = playing.find(({ status: { state } }) => state === 'Starting');
  if (starting !== undefined) return waits(`for ${nameOf(starting, simulation)} to start`);
  const live = playing.find((other) => isLive(other) && other.namespace === simulation.namespace);
  if (live !== undefined && isLive(simulation))
    return waits(`for ${live.name} to end, since live Simulations would disturb each other`);
  if (playing.length >= simulationsAtOnce)
    return waits(
      `for one of ${playing.length} Simulations to end (--simulations-at-once: ${simulationsAtOnce})`,
    );
  if (waitsForRoom(simulation) && playing.length > 0)
    return waits('until no other Simulation is playing, since there was no room beside others');
  return { alone: playing.length === 0 };
}

/** Returns the Simulations that have pods, or wait for them to start. */
export function playingAmong(
  simulations: readonly ParsedSimulation[],
): readonly ParsedSimulation[] {
  return simulations.filter(({ status, deleting }) => !deleting && holdsPods(status));
}

/** Returns the first Simulation in the queue, or null if the queue is empty. */
export function firstQueued(simulations: readonly ParsedSimulation[]): ParsedSimulation | null {
  const queued = simulations.filter(isQueued);
  return queued.reduce<ParsedSimulation | null>(
    (first, one) => (first === null || isBefore(one, first) ? one : first),
    null,
  );
}

/** Whether there was no room for the Simulation beside others. */
function waitsForRoom({ status }: ParsedSimulation): boolean {
  return reasonOf(status, 'Running') === WAITING_FOR_ROOM;
}

/** Whether the Simulation is in the operator's queue. Those in a queue of Kueue are not. */
function isQueued({ status, deleting, requested, kueue }: ParsedSimulation): boolean {
  if (queueOf(kueue) !== null || reasonOf(status, 'Running') === WAITING_FOR_QUEUE) return false;
  const suspended = typeof requested === 'string' || requested.deployment.suspend === true;
  return !deleting && !suspended && status.state === 'Queued' && isAccepted(status);
}

/** Whether one Simulation is before another in the queue: by time of acceptance, then by name. */
function isBefore(one: ParsedSimulation, other: ParsedSimulation): boolean {
  return orderOf(one) < orderOf(other);
}

function orderOf({ status, namespace, name }: ParsedSimulation): string {
  const time = Date.parse(status.startTime ?? '') || 0;
  return `${String(time).padStart(16, '0')} ${namespace}/${name}`;
}

function nameOf({ namespace, name }: ParsedSimulation, from: ParsedSimulation): string {
  return namespace === from.namespace ? name : `${namespace}/${name}`;
}

/** The reason of a Simulation that waits for Kueue to admit its pods. */
const WAITING_FOR_QUEUE = 'WaitingForQueue';

/** Milliseconds until the next reconciliation: while the runner is being removed, and while the Simulation waits. */
const SOON = 1000;
const MUCH_LATER = 60_000;

/**
 * Decides what to do while Kueue has not admitted the hosts or workers of a Simulation, or has preempted them. Their Job is
 * suspended meanwhile. The Job is created at once, without waiting for other Simulations, because Kueue decides when it
 * starts. Returns null if the Simulation is in no queue, or is admitted.
 */
export function unadmitted(play: Play): Decision | null {
  const { observed, hosts, player, graph, onHosts } = play;
  const queue = queueOf(hosts?.metadata?.labels) ?? queueOf(observed.simulation.kueue);
  if (hosts === undefined ? queue === null : hosts.spec?.suspend !== true) return null;
  const { refusal } = observed.lookups;
  if (refusal !== undefined) return failed(play, { reason: 'NotMade', message: refusal });
  const why = {
    reason: WAITING_FOR_QUEUE,
    message: `waiting for Kueue to admit it${queue === null ? '' : ` to the queue ${queue}`}; for details, run kubectl get workloads -n ${observed.simulation.namespace}`,
  };
  // A runner cannot work without its hosts.
  const left = onHosts && player !== undefined;
  return decided(observed, statusIn(observed, 'Queued', why, { hosts: undefined }), {
    removals: left ? [{ graph, hosts: false, runner: true, policy: false }] : [],
    ...(hosts === undefined && !left && { make: graph }),
    again: left ? SOON : MUCH_LATER,
  });
}

/** Whether Kueue has admitted the pods since the last reconciliation of the Simulation. */
export function isAdmitted({ status, hosts }: Play): boolean {
  return hosts !== undefined && reasonOf(status, 'Running') === WAITING_FOR_QUEUE;
}
