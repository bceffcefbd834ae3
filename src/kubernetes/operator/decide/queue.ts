import { findQueueName } from '../names.ts';
import type { Decision, Observation } from '../observation.ts';
import { isLive, type ParsedSimulation } from '../simulation.ts';
import { holdsPods, isAccepted } from '../status.ts';
import { createDecision, type DecisionContext } from './decision.ts';
import { markFailed } from './ending.ts';
import { buildStatus, conditionReason, type StateReason } from './next-status.ts';

/** The status reason of a Simulation that did not fit in the cluster while other Simulations were running. */
export const WAITING_FOR_ROOM = 'WaitingForRoom';

/**
 * Says whether a queued Simulation may start. If it may, `alone` is true when no other Simulation is running. If it
 * must wait, the value is the reason for waiting.
 */
type StartPermit = { readonly alone: boolean } | StateReason;

/**
 * Decides whether a Simulation may start.
 *
 * Simulations start one at a time, in the order in which they were accepted. If two started at once, each could take
 * half of the cluster's capacity, and neither could proceed.
 *
 * If the cluster had no room for a Simulation while others were running, that Simulation is retried when no other
 * Simulation is running. Later Simulations wait behind it in the queue, because it might never start if they could go
 * first.
 *
 * Live Simulations in the same namespace run one at a time, because the load of one would distort the measurements of
 * another.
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
  // The message omits the position in the queue. Otherwise, the status of every queued Simulation would have to be
  // rewritten each time a Simulation starts.
  if (others.some((other) => isQueued(other) && isBefore(other, simulation)))
    return waits('for other Simulations that were accepted earlier');
  const active = filterActive(others);
  const starting = active.find(({ status: { state } }) => state === 'Starting');
  if (starting !== undefined)
    return waits(`for ${formatRelativeName(starting, simulation)} to start`);
  const live = active.find((other) => isLive(other) && other.namespace === simulation.namespace);
  if (live !== undefined && isLive(simulation))
    return waits(`for ${live.name} to end, since live Simulations would disturb each other`);
  if (active.length >= simulationsAtOnce)
    return waits(
      `for one of ${active.length} running Simulations to end (gossip operator --simulations-at-once ${simulationsAtOnce})`,
    );
  if (waitsForRoom(simulation) && active.length > 0)
    return waits(
      'until no other Simulation is running, because the cluster had no room for this Simulation alongside others',
    );
  return { alone: active.length === 0 };
}

/** Returns the Simulations whose pods are starting or running. */
export function filterActive(
  simulations: readonly ParsedSimulation[],
): readonly ParsedSimulation[] {
  return simulations.filter(({ status, deleting }) => !deleting && holdsPods(status));
}

/** Returns the first Simulation in the queue, or null if the queue is empty. */
export function firstQueued(simulations: readonly ParsedSimulation[]): ParsedSimulation | null {
  const queued = simulations.filter(isQueued);
  return queued.reduce<ParsedSimulation | null>(
    (first, simulation) => (first === null || isBefore(simulation, first) ? simulation : first),
    null,
  );
}

/**
 * Whether the Simulation was put back in the queue because the cluster had no room for it while other Simulations were
 * running.
 */
function waitsForRoom({ status }: ParsedSimulation): boolean {
  return conditionReason(status, 'Running') === WAITING_FOR_ROOM;
}

/**
 * Whether the Simulation is waiting in the operator's own queue. Returns false for a Simulation that is queued by
 * Kueue, the Kubernetes job queueing system.
 */
function isQueued({ status, deleting, requested, kueue }: ParsedSimulation): boolean {
  if (findQueueName(kueue) !== null || conditionReason(status, 'Running') === WAITING_FOR_QUEUE)
    return false;
  const suspended = typeof requested === 'string' || requested.deployment.suspend === true;
  return !deleting && !suspended && status.state === 'Queued' && isAccepted(status);
}

/** Whether `simulation` precedes `other` in the queue, which is ordered by acceptance time and then by name. */
function isBefore(simulation: ParsedSimulation, other: ParsedSimulation): boolean {
  return toSortKey(simulation) < toSortKey(other);
}

function toSortKey({ status, namespace, name }: ParsedSimulation): string {
  const time = Date.parse(status.startTime ?? '') || 0;
  return `${String(time).padStart(16, '0')} ${namespace}/${name}`;
}

function formatRelativeName({ namespace, name }: ParsedSimulation, from: ParsedSimulation): string {
  return namespace === from.namespace ? name : `${namespace}/${name}`;
}

/** The status reason of a Simulation that is waiting for Kueue to admit its pods. */
const WAITING_FOR_QUEUE = 'WaitingForQueue';

/**
 * How long to wait before the next reconciliation, in milliseconds. `REQUEUE_REMOVING_MS` applies while the runner is
 * being removed, and `REQUEUE_QUEUED_MS` while the Simulation is queued.
 */
const REQUEUE_REMOVING_MS = 1000;
const REQUEUE_QUEUED_MS = 60_000;

/**
 * Decides what to do while Kueue keeps the Simulation's Job of hosts or workers suspended. That is the case before
 * Kueue admits the Job, and after Kueue preempts it. The operator creates the Job immediately, without waiting for
 * other Simulations, because Kueue decides when the Job starts. Returns null if the Simulation does not use Kueue or
 * has been admitted.
 */
export function decideUnadmitted(context: DecisionContext): Decision | null {
  const { observed, hosts, executor, graph, onHosts } = context;
  const queue = findQueueName(hosts?.metadata?.labels) ?? findQueueName(observed.simulation.kueue);
  if (hosts === undefined ? queue === null : hosts.spec?.suspend !== true) return null;
  const { refusal } = observed.lookups;
  if (refusal !== undefined) return markFailed(context, { reason: 'NotMade', message: refusal });
  const why = {
    reason: WAITING_FOR_QUEUE,
    message: `waiting for Kueue to admit this Simulation${queue === null ? '' : ` to the queue ${queue}`}; for details, run kubectl get workloads -n ${observed.simulation.namespace}`,
  };
  // Remove any remaining runner, because it cannot work without its hosts.
  const hasLeftoverRunner = onHosts && executor !== undefined;
  return createDecision(observed, buildStatus(observed, 'Queued', why, { hosts: undefined }), {
    removals: hasLeftoverRunner ? [{ graph, hosts: false, runner: true, policy: false }] : [],
    ...(hosts === undefined && !hasLeftoverRunner && { make: graph }),
    again: hasLeftoverRunner ? REQUEUE_REMOVING_MS : REQUEUE_QUEUED_MS,
  });
}

/** Whether Kueue has admitted the pods since the last reconciliation of the Simulation. */
export function isAdmitted({ status, hosts }: DecisionContext): boolean {
  return hosts !== undefined && conditionReason(status, 'Running') === WAITING_FOR_QUEUE;
}
