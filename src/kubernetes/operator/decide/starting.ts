import { hasNodeServices } from '../../../simulator/requests/deployment.ts';
import type { Job } from '../../api/index.ts';
import { lacksPods, readyPodCount, startTimeOf } from '../jobs.ts';
import { findQueueName, REQUESTED_ANNOTATION } from '../names.ts';
import { startDeadlineOf } from '../objects/blueprint.ts';
import { computeHostParallelism } from '../objects/hosts-job.ts';
import type { Decision } from '../observation.ts';
import type { SimulationStatus } from '../status.ts';
import {
  createDecision,
  type DecisionContext,
  elapsedSince,
  needsLookup,
  removalOfPods,
} from './decision.ts';
import { markFailed } from './ending.ts';
import {
  buildStatus,
  CANNOT_START,
  needsAttention,
  readStateReason,
  type StateReason,
} from './next-status.ts';
import { filterActive, WAITING_FOR_ROOM } from './queue.ts';

/**
 * How long host pods may remain unscheduled, in seconds. This limit applies only if no autoscaler is adding a machine
 * and the spec sets no start deadline.
 */
export const MAX_UNSCHEDULED_SECONDS = 120;
/** Time within which new pods are expected to be scheduled if the cluster has capacity, in milliseconds. */
const EXPECTED_SCHEDULING_MS = 10_000;
/** Interval between requests to create missing pods, in milliseconds. */
const POD_REQUEST_INTERVAL_MS = 10_000;

/**
 * Starts the next wave (batch) of host pods once half of the previous wave is ready, by raising the Job's parallelism.
 * Raising it for each ready pod would take many more requests. If an autoscaler is adding machines, starts all hosts at
 * once instead, so that the autoscaler sees how many machines are needed.
 *
 * The parallelism is never lowered, because that would stop hosts that are running. The computed parallelism can be
 * below the Job's current parallelism in two cases: a host is being replaced, or an earlier operator version created
 * the Job and started all hosts at once.
 *
 * If a quota rejected some pods, this function also makes Kubernetes try to create them again. On its own, Kubernetes
 * would wait longer and longer between retries.
 */
export function nextWave({
  observed,
  onHosts,
  hosts,
  executor,
  pods,
}: DecisionContext): Pick<Decision, 'widen'> {
  if (onHosts && hosts !== undefined) {
    const ready = readyPodCount(hosts);
    const current = hosts.spec?.parallelism ?? pods;
    const parallelism = observed.lookups.unscheduled?.machinesComing
      ? pods
      : computeHostParallelism(pods, ready);
    const isHalfReady = current - ready <= (parallelism - ready) / 2;
    if (parallelism > current && (isHalfReady || parallelism === pods))
      return { widen: { job: hosts, parallelism } };
  }
  const job = [hosts, executor].find(
    (candidate) => candidate !== undefined && shouldRequestPodsAgain(candidate, observed.now),
  );
  return job === undefined ? {} : { widen: { job, parallelism: job.spec?.parallelism ?? 1 } };
}

function shouldRequestPodsAgain(job: Job, now: Date): boolean {
  const requested = job.metadata?.annotations?.[REQUESTED_ANNOTATION] ?? startTimeOf(job);
  return lacksPods(job) && elapsedSince(requested, now) > POD_REQUEST_INTERVAL_MS;
}

/**
 * Whether no additional pod has become ready for a while, possibly because the machines have no free capacity. Shorter
 * pauses are normal between waves, and reading the pods in each of them would load the API server.
 */
export function isStartStalled({ observed, status, hosts, pods }: DecisionContext): boolean {
  const ready = readyPodCount(hosts);
  if (hosts === undefined || ready === pods || ready !== status.hosts?.ready) return false;
  const start = startTimeOf(hosts);
  return [start, observed.lastReady ?? start].every(
    (time) => elapsedSince(time, observed.now) > EXPECTED_SCHEDULING_MS,
  );
}

/**
 * Whether hosts or workers have been unscheduled for too long. Always false if the spec sets a start deadline, because
 * then only that deadline applies.
 */
export function isUnscheduledTooLong({ observed, deployment }: DecisionContext): boolean {
  const { unscheduled } = observed.lookups;
  if (deployment.startDeadlineSeconds !== undefined || !unscheduled?.since) return false;
  const waited = elapsedSince(unscheduled.since, observed.now);
  return !unscheduled.machinesComing && waited >= MAX_UNSCHEDULED_SECONDS * 1000;
}

/**
 * The status reason of a Simulation that starts while no other Simulation is running. If the cluster lacks capacity for
 * such a Simulation, there is no point in waiting for capacity to be freed.
 */
export const STARTING_ALONE = 'StartingAlone';
/** The status reason of a Simulation that starts while other Simulations are running. */
export const STARTING_WITH_OTHERS = 'Starting';

/**
 * Returns the status reason of a starting Simulation: `STARTING_ALONE` or `STARTING_WITH_OTHERS`. The reason is
 * normally read from the status. If the status currently reports a problem instead, the reason is derived from whether
 * other Simulations are running.
 */
export function startReason({ observed, status }: DecisionContext): string {
  const why = readStateReason(status);
  const isAlone = needsAttention(why) && filterActive(observed.others).length === 0;
  return isAlone || why.reason === STARTING_ALONE ? STARTING_ALONE : STARTING_WITH_OTHERS;
}

/**
 * Decides what to do if pods have not started before the deadline.
 *
 * @param late what went wrong, such as "did not start within 600 s"
 */
export function decideStartTimeout(
  context: DecisionContext,
  late = `did not start within ${startDeadlineOf(context.deployment)} s`,
): Decision {
  const { observed, hosts, pods, noun } = context;
  const { missing, crash } = observed.lookups;
  const absent = pods - readyPodCount(hosts);
  // Node services wait for their variables until the runner has started.
  const awaitsRunner = hasNodeServices(context.deployment) && readyPodCount(context.executor) === 0;
  if (absent === 0 || awaitsRunner) {
    if (crash === undefined) return needsLookup('crash');
    return decideNoCapacity(context, {
      reason: 'RunnerDidNotStart',
      message: `the runner ${late}: ${crash}`,
    });
  }
  if (missing === undefined) return needsLookup('missing');
  const reason = context.onHosts ? 'HostsDidNotStart' : 'WorkersDidNotStart';
  return decideNoCapacity(context, {
    reason,
    message: `${absent} of ${pods} ${noun} ${late}: ${missing}`,
  });
}

/**
 * Decides what to do if the cluster lacks capacity for all pods. If other Simulations are running, this Simulation
 * releases its pods and is retried once the other Simulations have all ended. If no other Simulation is running, this
 * Simulation fails. It also fails if Kueue has admitted it, because Kueue should then have reserved the capacity.
 */
export function decideNoCapacity(context: DecisionContext, why: StateReason): Decision {
  const { observed, graph, hosts } = context;
  const isAdmitted = findQueueName(hosts?.metadata?.labels) !== null;
  if (isAdmitted || startReason(context) === STARTING_ALONE) return markFailed(context, why);
  const waits = {
    reason: WAITING_FOR_ROOM,
    message: `${why.message}; trying again when no other Simulation is running`,
  };
  return createDecision(observed, buildStatus(observed, 'Queued', waits, { hosts: undefined }), {
    removals: [removalOfPods(graph)],
    again: 0,
  });
}

/**
 * How long to tolerate an obstacle that prevents pods from starting, in milliseconds. This is enough time for the user
 * to create a missing Secret, or for three attempts to pull an image. No other Simulation can start during this time.
 */
const OBSTACLE_GRACE_MS = 60_000;
/**
 * Interval between checks for problems that prevent pods from starting, in milliseconds. The first check happens this
 * long after the pods are created.
 */
const OBSTACLE_CHECK_MS = 2000;

/**
 * Decides what to do if an obstacle (a problem other than insufficient capacity) prevents the pods from starting.
 * Returns null if there is no obstacle.
 *
 * @param left milliseconds until the deadline by which all pods must be ready
 */
export function decideObstacle(
  context: DecisionContext,
  changes: Partial<SimulationStatus>,
  left: number,
): Decision | null {
  const { observed, hosts } = context;
  const begun = elapsedSince(startTimeOf(hosts), observed.now);
  if (!mayHaveObstacle(context) || begun < OBSTACLE_CHECK_MS) return null;
  const { obstacle } = observed.lookups;
  if (obstacle === undefined) return needsLookup('obstacle');
  if (obstacle === null) return null;
  const why = { reason: CANNOT_START, message: `pods cannot start: ${obstacle.message}` };
  // The obstacle cannot be older than the pods, so cap its age. The cap is needed because the obstacle's timestamp
  // comes from another machine, whose clock may differ.
  const age = Math.min(begun, observed.now.getTime() - obstacle.since);
  const grace = Math.min(left, OBSTACLE_GRACE_MS - age);
  if (grace <= 0) return markFailed(context, why);
  return createDecision(observed, buildStatus(observed, 'Starting', why, changes), {
    again: Math.min(grace, OBSTACLE_CHECK_MS),
  });
}

/** Returns how long to wait before checking the starting pods again if no change is observed, in milliseconds. */
export function nextCheck(context: DecisionContext, defaultDelayMs: number): number {
  return mayHaveObstacle(context) ? OBSTACLE_CHECK_MS : defaultDelayMs;
}

/**
 * Whether the hosts' Job or the runner's Job has no ready pod yet. All pods of a Job are identical, so once one pod is
 * ready, only insufficient capacity can block the rest.
 */
function mayHaveObstacle({ hosts, executor }: DecisionContext): boolean {
  return [hosts, executor].some((job) => job !== undefined && readyPodCount(job) === 0);
}
