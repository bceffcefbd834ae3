import { queueOf } from '../kueue.ts';
import type { Observation, SeenSimulation } from '../observation.ts';
import { holdsPods } from '../status.ts';
import { WAITING_FOR_QUEUE } from './admission.ts';
import type { Why } from './conditions.ts';
import { isAccepted } from './play.ts';
import { reasonOf } from './status-in.ts';

/** The reason of a Simulation for which there was no room beside others. */
export const WAITING_FOR_ROOM = 'WaitingForRoom';

/** Permission for a queued Simulation to start, and whether it will be the only one; or the reason why it has to wait. */
export type Passage = { readonly alone: boolean } | Why;

/**
 * Decides whether a Simulation may start. Simulations start one at a time, in the order in which they were accepted. If two
 * started at once, each could occupy half of the room, and neither could continue. A Simulation that found no room beside
 * others is tried again when no other one is playing. Later Simulations wait for it, because it might never start otherwise.
 */
export function passage({
  simulation,
  others,
  simulationsAtOnce,
}: Pick<Observation, 'simulation' | 'others' | 'simulationsAtOnce'>): Passage {
  const waits = (why: string): Passage => ({
    reason: waitsForRoom(simulation) ? WAITING_FOR_ROOM : 'Queued',
    message: `waiting ${why}`,
  });
  // The message has no count. Otherwise every status in the queue would be rewritten when one Simulation starts.
  if (others.some((other) => isQueued(other) && isBefore(other, simulation)))
    return waits('for other Simulations that were accepted earlier');
  const playing = playingAmong(others);
  const starting = playing.find(({ status: { state } }) => state === 'Starting');
  if (starting !== undefined) return waits(`for ${nameOf(starting, simulation)} to start`);
  if (playing.length >= simulationsAtOnce)
    return waits(
      `for one of ${playing.length} Simulations to end (--simulations-at-once: ${simulationsAtOnce})`,
    );
  if (waitsForRoom(simulation) && playing.length > 0)
    return waits('until no other Simulation is playing, since there was no room beside others');
  return { alone: playing.length === 0 };
}

/** Returns the Simulations that have pods, or wait for them to start. */
export function playingAmong(simulations: readonly SeenSimulation[]): readonly SeenSimulation[] {
  return simulations.filter(({ status, going }) => !going && holdsPods(status));
}

/** Returns the first Simulation in the queue, or null if the queue is empty. */
export function firstQueued(simulations: readonly SeenSimulation[]): SeenSimulation | null {
  const queued = simulations.filter(isQueued);
  return queued.reduce<SeenSimulation | null>(
    (first, one) => (first === null || isBefore(one, first) ? one : first),
    null,
  );
}

/** Whether there was no room for the Simulation beside others. */
function waitsForRoom({ status }: SeenSimulation): boolean {
  return reasonOf(status, 'Running') === WAITING_FOR_ROOM;
}

/** Whether the Simulation is in the operator's queue. Those in a queue of Kueue are not. */
function isQueued({ status, going, asked, kueue }: SeenSimulation): boolean {
  if (queueOf(kueue) !== null || reasonOf(status, 'Running') === WAITING_FOR_QUEUE) return false;
  const suspended = typeof asked === 'string' || asked.deployment.suspend === true;
  return !going && !suspended && status.state === 'Queued' && isAccepted(status);
}

/** Whether one Simulation is before another in the queue: by time of acceptance, then by name. */
function isBefore(one: SeenSimulation, other: SeenSimulation): boolean {
  return orderOf(one) < orderOf(other);
}

function orderOf({ status, namespace, name }: SeenSimulation): string {
  const time = Date.parse(status.startTime ?? '') || 0;
  return `${String(time).padStart(16, '0')} ${namespace}/${name}`;
}

function nameOf({ namespace, name }: SeenSimulation, from: SeenSimulation): string {
  return namespace === from.namespace ? name : `${namespace}/${name}`;
}
