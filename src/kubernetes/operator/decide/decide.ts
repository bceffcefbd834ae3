import { isQuotaExceeded } from '../diagnose/obstacle.ts';
import { hasLostAllPods, isDeleting, lacksPods, readyPodCount, startTimeOf } from '../jobs.ts';
import { resolveDeployment, startDeadlineOf } from '../objects/blueprint.ts';
import { isEncrypted } from '../objects/secret.ts';
import type { Decision, Observation } from '../observation.ts';
import { holdsPods, isAccepted, type SimulationStatus } from '../status.ts';
import { decideAcceptance } from './accepting.ts';
import {
  createDecision,
  createDecisionContext,
  type DecisionContext,
  elapsedSince,
  needsLookup,
  noChange,
  removalOfPods,
} from './decision.ts';
import {
  decideCleanup,
  decideStorageUnreachable,
  ending,
  markFailed,
  resolveResultsLocation,
} from './ending.ts';
import { buildStatus, isOver } from './next-status.ts';
import { decideUnadmitted, isAdmitted, startPermit } from './queue.ts';
import {
  decideNoCapacity,
  decideObstacle,
  decideStartTimeout,
  isStartStalled,
  isUnscheduledTooLong,
  MAX_UNSCHEDULED_SECONDS,
  nextCheck,
  nextWave,
  STARTING_ALONE,
  STARTING_WITH_OTHERS,
  startReason,
} from './starting.ts';

/**
 * How long to wait before the next reconciliation if no change is observed, in milliseconds. `REQUEUE_REMOVING_MS`
 * applies while the Simulation's pods are being removed, `REQUEUE_RUNNING_MS` while it runs, and `REQUEUE_QUEUED_MS`
 * while it waits for other Simulations.
 */
const REQUEUE_REMOVING_MS = 1000;
const REQUEUE_RUNNING_MS = 10_000;
const REQUEUE_QUEUED_MS = 60_000;

/**
 * Decides what to do for a Simulation. The decision depends only on the observation (the status, the Jobs and the other
 * Simulations), so any operator instance can make it at any time, and repeating it is harmless.
 */
export function decide(observed: Observation): Decision {
  const { status, requested, deleting } = observed.simulation;
  // Kubernetes' garbage collector removes the objects that the Simulation owns.
  if (deleting) return noChange();
  if (isOver(status)) return decideCleanup(observed);
  if (!isAccepted(status) || status.state === 'Refused') return decideAcceptance(observed);
  if (typeof requested === 'string') {
    return markFailed(createDecisionContext(observed, status, {}), {
      reason: 'InvalidSpec',
      message: requested,
    });
  }
  const context = createDecisionContext(observed, status, resolveDeployment(requested, status));
  const ended = ending(context);
  if (ended !== null) return ended;
  if (requested.deployment.suspend === true) return decideSuspended(context);
  const { hosts, executor } = context;
  if ([hosts, executor].some((job) => job !== undefined && isDeleting(job)))
    return noChange(REQUEUE_REMOVING_MS);
  const waits = decideUnadmitted(context);
  if (waits !== null) return waits;
  return holdsPods(status) || isAdmitted(context) ? decideActive(context) : decideQueued(context);
}

function decideQueued(context: DecisionContext): Decision {
  const { observed, hosts, executor, graph, pods } = context;
  // A queued Simulation has Jobs only if somebody has edited its `status.state` by hand.
  const removals = hosts === undefined && executor === undefined ? [] : [removalOfPods(graph)];
  const permit = startPermit(observed);
  if ('reason' in permit) {
    const status = buildStatus(observed, 'Queued', permit, { hosts: undefined });
    return createDecision(observed, status, { removals, again: REQUEUE_QUEUED_MS });
  }
  if (removals.length > 0) return { ...noChange(REQUEUE_REMOVING_MS), removals };
  const why = {
    reason: permit.alone ? STARTING_ALONE : STARTING_WITH_OTHERS,
    message: describeStarting(context),
  };
  const status = buildStatus(observed, 'Starting', why, { hosts: { ready: 0, total: pods } });
  return createDecision(observed, status, { make: graph, again: REQUEUE_RUNNING_MS });
}

/** Decides what to do for a Simulation with `spec.suspend` set. */
function decideSuspended(context: DecisionContext): Decision {
  const { observed, hosts, executor, graph, status } = context;
  const hasJobs = [hosts, executor].some((job) => job !== undefined && !isDeleting(job));
  const why = { reason: 'Suspended', message: 'suspended; finished runs are kept' };
  return createDecision(observed, buildStatus(observed, 'Suspended', why, { hosts: undefined }), {
    removals: hasJobs || holdsPods(status) ? [removalOfPods(graph)] : [],
  });
}

/** Decides what to do for a Simulation whose pods are starting or running. */
function decideActive(context: DecisionContext): Decision {
  const { observed, status, deployment, hosts, executor, graph, pods } = context;
  const { lookups, now } = observed;
  if (lookups.refusal !== undefined) {
    const why = { reason: 'NotMade', message: lookups.refusal };
    return isQuotaExceeded(lookups.refusal)
      ? decideNoCapacity(context, why)
      : markFailed(context, why);
  }
  const changes: Partial<SimulationStatus> = {
    hosts: { ready: readyPodCount(hosts), total: pods },
    runs: countRuns(context),
    results: resolveResultsLocation(observed) ?? status.results,
  };
  const storageDecision = decideStorageUnreachable(context, changes);
  if (storageDecision !== null) return storageDecision;
  // Try to recreate the Kubernetes objects if a Job is missing or has lost all its pods. This matters when the
  // namespace is being deleted, because a Job without pods would block the deletion forever. During the deletion, the
  // API server rejects the new objects, so the Simulation fails and its Job is removed.
  const needsRecreation = [hosts, executor].some((job) => job === undefined || hasLostAllPods(job));
  const make = { ...nextWave(context), ...(needsRecreation && { make: graph }) };
  if (status.state === 'Running' || hasStarted(context)) {
    const why = { reason: 'Playing', message: describeRunning(context) };
    return createDecision(observed, buildStatus(observed, 'Running', why, changes), {
      ...make,
      again: REQUEUE_RUNNING_MS,
    });
  }
  const left = startDeadlineOf(deployment) * 1000 - elapsedSince(startTimeOf(hosts), now);
  const blocked = decideObstacle(context, changes, left);
  if (blocked !== null) return blocked;
  if (left <= 0) return decideStartTimeout(context);
  if (isStartStalled(context) && lookups.unscheduled === undefined)
    return needsLookup('unscheduled');
  if (isUnscheduledTooLong(context))
    return decideStartTimeout(
      context,
      `could not be scheduled within ${MAX_UNSCHEDULED_SECONDS} s`,
    );
  const hasUncreatedPods = isStartStalled(context) && hosts !== undefined && lacksPods(hosts);
  const waits = hasUncreatedPods || Boolean(lookups.unscheduled?.since);
  if (waits && lookups.missing === undefined) return needsLookup('missing');
  const message = waits
    ? `${describeStarting(context)}; ${lookups.missing}`
    : describeStarting(context);
  const why = { reason: startReason(context), message };
  return createDecision(observed, buildStatus(observed, 'Starting', why, changes), {
    ...make,
    again: Math.min(left, nextCheck(context, REQUEUE_RUNNING_MS)),
  });
}

/**
 * Whether the Simulation has started, meaning that runs are already executing or that its pods are ready. If the
 * Simulation runs on hosts, all hosts and the runner must be ready. If it runs on workers, one ready worker is enough.
 */
function hasStarted({ observed, hosts, executor, onHosts, pods }: DecisionContext): boolean {
  if (observed.progress?.phase === 'playing') return true;
  return readyPodCount(hosts) >= (onHosts ? pods : 1) && readyPodCount(executor) > 0;
}

/** Returns the status message of a running Simulation, which mentions any pods that failed and were replaced. */
function describeRunning({ executor, onHosts }: DecisionContext): string {
  const failed = executor?.status?.failed ?? 0;
  if (failed === 0) return 'running';
  const times = failed === 1 ? 'once' : `${failed} times`;
  return onHosts
    ? `running; the runner failed ${times} and was restarted`
    : `running; workers failed ${times} and were restarted`;
}

function describeStarting({
  status,
  deployment,
  onHosts,
  graph,
  pods,
  noun,
}: DecisionContext): string {
  const what = `starting ${pods} ${pods === 1 ? noun.slice(0, -1) : noun}`;
  const which = onHosts && status.graphs.total > 1 ? ` of graph ${graph + 1}` : '';
  const how =
    onHosts && !isEncrypted({ deployment })
      ? '; traffic between them is not encrypted (tls: off)'
      : '';
  return `${what}${which}${how}`;
}

/**
 * Counts the finished and total runs on all graphs. The finished count never decreases, even though a runner that
 * replaces a failed runner starts counting again from zero.
 */
function countRuns({
  observed,
  status,
  onHosts,
  graph,
}: DecisionContext): SimulationStatus['runs'] {
  const { progress } = observed;
  const { runs, graphs } = status;
  if (progress === null || progress.runs === 0) return runs;
  const total = runs?.total ?? progress.runs * (onHosts ? graphs.total : 1);
  const before = onHosts ? Math.round((total * graph) / graphs.total) : 0;
  const done = Math.min(total, before + progress.runsDone);
  return { done: Math.max(done, runs?.done ?? 0), total };
}
