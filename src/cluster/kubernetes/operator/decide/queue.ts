import { queueOf } from '../names.ts';
import type { Decision, Observation } from '../observation.ts';
import { isLive, type ParsedSimulation } from '../simulation.ts';
import { holdsPods, isAccepted } from '../status.ts';
import { decided, type Play } from './decision.ts';
import { failed } from './ending.ts';
import { reasonOf, statusIn, type Why } from './next-status.ts';

/** The status reason of a Simulation that did not fit in the cluster while other Simulations were running. */
export const WAITING_FOR_ROOM = 'WaitingForRoom';

/** Either permission for a queued Simulation to start, with whether it will run alone, or the reason why it must wait. */
type StartPermit = { readonly alone: boolean } | Why;

/**
 * Decides whether a Simulation may start.
 *
 * Simulations start one at a time, in the order in which they were accepted. If two started at once, each could take
 * half of the cluster's capacity, and neither could proceed. A Simulation that did not fit alongside others is retried
 * when no other Simulation is running. Later Simulations wait behind it, because otherwise it might never start. Live
 * Simulations in the same namespace run one at a time, so that their load does not distort each other's measurements.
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
  // The message omits the queue position. Otherwise, the status of every queued Simulation would be rewritten whenever
  // one starts.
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
    return waits(
      'until no other Simulation is running, because the cluster had no room for it alongside others',
    );
  return { alone: playing.length === 0 };
}

/** Returns the Simulations whose pods are starting or running. */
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

/** Whether the Simulation was requeued because it did not fit alongside other Simulations. */
function waitsForRoom({ status }: ParsedSimulation): boolean {
  return reasonOf(status, 'Running') === WAITING_FOR_ROOM;
}

/** Whether the Simulation is in the operator's own queue. Simulations in a Kueue queue are not. */
function isQueued({ status, deleting, requested, kueue }: ParsedSimulation): boolean {
  if (queueOf(kueue) !== null || reasonOf(status, 'Running') === WAITING_FOR_QUEUE) return false;
  const suspended = typeof requested === 'string' || requested.deployment.suspend === true;
  return !deleting && !suspended && status.state === 'Queued' && isAccepted(status);
}

/** Whether the first Simulation precedes the second in the queue, which is ordered by acceptance time and then by name. */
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

/** The status reason of a Simulation that is waiting for Kueue to admit its pods. */
const WAITING_FOR_QUEUE = 'WaitingForQueue';

/**
 * Delays until the next reconciliation, in milliseconds: `SOON` while the runner is being removed, and `MUCH_LATER`
 * while the Simulation waits.
 */
const SOON = 1000;
const MUCH_LATER = 60_000;

/**
 * Decides what to do while a Simulation's Job of hosts or workers is suspended because Kueue has not admitted it yet or
 * has preempted it. The Job is created immediately, without waiting for other Simulations, because Kueue decides when
 * it starts. Returns null if the Simulation does not use Kueue or has been admitted.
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
  // Remove any remaining runner, because it cannot work without its hosts.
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
