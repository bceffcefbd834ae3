import type { Job } from '../../api/index.ts';
import { lacksPods, readyOf, startOf } from '../jobs.ts';
import { queueOf, REQUESTED_ANNOTATION } from '../names.ts';
import { startDeadlineOf } from '../objects/blueprint.ts';
import { hostsAtOnce } from '../objects/hosts-job.ts';
import type { Decision } from '../observation.ts';
import type { SimulationStatus } from '../status.ts';
import { decided, needsLookup, type Play, podsOnly, since } from './decision.ts';
import { failed } from './ending.ts';
import { CANNOT_START, needsAttention, statusIn, type Why, whyOf } from './next-status.ts';
import { playingAmong, WAITING_FOR_ROOM } from './queue.ts';

/**
 * How long hosts may remain unscheduled, in seconds, if no autoscaler is adding a machine and the spec sets no
 * deadline.
 */
export const LONGEST_WITHOUT_MACHINE = 120;
/** Time within which new pods are expected to be scheduled if the cluster has capacity, in milliseconds. */
const SCHEDULED_BY = 10_000;
/** Interval between requests to create missing pods, in milliseconds. */
const ASK_AGAIN = 10_000;

/**
 * Starts the next wave of hosts once the previous wave is ready. If an autoscaler is adding machines, starts all hosts
 * instead, so that the autoscaler sees how many are needed.
 *
 * Never lowers the Job's parallelism: replacing one host must not stop other hosts, and a Job created by an earlier
 * operator version starts all its hosts at once.
 *
 * Also requests pods again that a quota rejected, because Kubernetes itself retries only with growing backoff.
 */
export function nextWave({
  observed,
  onHosts,
  hosts,
  player,
  pods,
}: Play): Pick<Decision, 'widen'> {
  if (onHosts && hosts !== undefined) {
    const parallelism = observed.lookups.unscheduled?.machinesComing
      ? pods
      : hostsAtOnce(pods, readyOf(hosts));
    if (parallelism > (hosts.spec?.parallelism ?? pods))
      return { widen: { job: hosts, parallelism } };
  }
  const job = [hosts, player].find((one) => one !== undefined && isToAskAgain(one, observed.now));
  return job === undefined ? {} : { widen: { job, parallelism: job.spec?.parallelism ?? 1 } };
}

function isToAskAgain(job: Job, now: Date): boolean {
  const requested = job.metadata?.annotations?.[REQUESTED_ANNOTATION] ?? startOf(job);
  return lacksPods(job) && since(requested, now) > ASK_AGAIN;
}

/**
 * Whether no additional pod has become ready since the last reconciliation, possibly because the machines have no free
 * capacity.
 */
export function isHeldUp({ observed, status, hosts, pods }: Play): boolean {
  const ready = readyOf(hosts);
  if (hosts === undefined || ready === pods || ready !== status.hosts?.ready) return false;
  return since(startOf(hosts), observed.now) > SCHEDULED_BY;
}

/**
 * Whether hosts or workers have been unscheduled for too long. Always false if the spec sets a start deadline, because
 * then only that deadline applies.
 */
export function findsNoMachine({ observed, deployment }: Play): boolean {
  const { unscheduled } = observed.lookups;
  if (deployment.startDeadlineSeconds !== undefined || !unscheduled?.since) return false;
  const waited = since(unscheduled.since, observed.now);
  return !unscheduled.machinesComing && waited >= LONGEST_WITHOUT_MACHINE * 1000;
}

/**
 * The status reason of a Simulation that starts while no other Simulation is running. If capacity is insufficient in
 * this case, waiting does not help.
 */
export const ALONE = 'StartingAlone';
/** The status reason of a Simulation that starts while other Simulations are running. */
export const BESIDE_OTHERS = 'Starting';

/**
 * Returns the status reason of a starting Simulation: `ALONE` or `BESIDE_OTHERS`. The reason is recomputed if a problem
 * has overwritten it in the status.
 */
export function startReason({ observed, status }: Play): string {
  const why = whyOf(status);
  const isAlone = needsAttention(why) && playingAmong(observed.others).length === 0;
  return isAlone || why.reason === ALONE ? ALONE : BESIDE_OTHERS;
}

/**
 * Decides what to do if pods have not started before the deadline.
 *
 * @param late what went wrong, such as "did not start within 600 s"
 */
export function tooLate(
  play: Play,
  late = `did not start within ${startDeadlineOf(play.deployment)} s`,
): Decision {
  const { observed, hosts, pods, noun } = play;
  const { missing, crash } = observed.lookups;
  const absent = pods - readyOf(hosts);
  if (absent === 0) {
    if (crash === undefined) return needsLookup('crash');
    return noRoom(play, { reason: 'RunnerDidNotStart', message: `the runner ${late}: ${crash}` });
  }
  if (missing === undefined) return needsLookup('missing');
  const reason = play.onHosts ? 'HostsDidNotStart' : 'WorkersDidNotStart';
  return noRoom(play, { reason, message: `${absent} of ${pods} ${noun} ${late}: ${missing}` });
}

/**
 * Decides what to do if the cluster lacks capacity for all pods. If other Simulations are running, this Simulation
 * releases its pods and is retried when no other is running. It fails if it is already running alone, or if Kueue has
 * admitted it, because Kueue has already reserved the capacity.
 */
export function noRoom(play: Play, why: Why): Decision {
  const { observed, graph, hosts } = play;
  const isAdmitted = queueOf(hosts?.metadata?.labels) !== null;
  if (isAdmitted || startReason(play) === ALONE) return failed(play, why);
  const waits = {
    reason: WAITING_FOR_ROOM,
    message: `${why.message}; trying again when no other Simulation is running`,
  };
  return decided(observed, statusIn(observed, 'Queued', waits, { hosts: undefined }), {
    removals: [podsOnly(graph)],
    again: 0,
  });
}

/**
 * How long an obstacle may prevent pods from starting, in milliseconds. This is enough time to create a missing Secret,
 * or for three attempts to pull an image. No other Simulation can start during this time.
 */
const GRACE = 60_000;
/** Delay from pod creation to the first check for obstacles, and between checks, in milliseconds. */
const SOON = 2000;

/**
 * Decides what to do if an obstacle (a problem other than insufficient capacity) prevents the pods from starting.
 * Returns null if there is no obstacle.
 *
 * @param left milliseconds until the deadline by which all pods must be ready
 */
export function cannotStart(
  play: Play,
  changes: Partial<SimulationStatus>,
  left: number,
): Decision | null {
  const { observed, hosts } = play;
  const begun = since(startOf(hosts), observed.now);
  if (!mayHaveObstacle(play) || begun < SOON) return null;
  const { obstacle } = observed.lookups;
  if (obstacle === undefined) return needsLookup('obstacle');
  if (obstacle === null) return null;
  const why = { reason: CANNOT_START, message: `pods cannot start: ${obstacle.message}` };
  // Cap the obstacle's age at the age of the pods, because the clocks of two machines can differ.
  const age = Math.min(begun, observed.now.getTime() - obstacle.since);
  const grace = Math.min(left, GRACE - age);
  if (grace <= 0) return failed(play, why);
  return decided(observed, statusIn(observed, 'Starting', why, changes), {
    again: Math.min(grace, SOON),
  });
}

/** Returns the delay until starting pods are checked again if no change is observed, in milliseconds. */
export function nextCheck(play: Play, usual: number): number {
  return mayHaveObstacle(play) ? SOON : usual;
}

/**
 * Whether either Job has no ready pod. All pods of a Job are identical, so once one is ready, only insufficient
 * capacity can block the rest.
 */
function mayHaveObstacle({ hosts, player }: Play): boolean {
  return [hosts, player].some((job) => job !== undefined && readyOf(job) === 0);
}
