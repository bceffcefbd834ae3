import { isDeepStrictEqual } from 'node:util';
import { podNoun } from '../../../simulator/requests/deployment.ts';
import type { DeploymentSpec } from '../../../simulator/requests/index.ts';
import { currentJobs, type GraphJobs } from '../jobs.ts';
import { countPods, onHosts } from '../objects/blueprint.ts';
import type { Decision, Lookup, Observation, Removal } from '../observation.ts';
import { type AcceptedStatus, NEXT_GRAPH, type SimulationStatus } from '../status.ts';
import { needsAttention, readStateReason } from './next-status.ts';

/** The context for deciding about an accepted Simulation: the observation, and the Jobs of the current graph. */
export interface DecisionContext extends GraphJobs {
  readonly observed: Observation;
  readonly status: AcceptedStatus;
  readonly deployment: DeploymentSpec;
  /** Whether each graph has its own hosts and runner. Otherwise, one Job of workers runs all graphs. */
  readonly onHosts: boolean;
  /** The number of pods in the Job of hosts or workers. */
  readonly pods: number;
  /** The word that status messages use for the Job's pods, such as "hosts". */
  readonly noun: string;
}

/** Creates the decision context for an accepted Simulation and its current graph. */
export function createDecisionContext(
  observed: Observation,
  status: AcceptedStatus,
  deployment: DeploymentSpec,
): DecisionContext {
  const hosted = onHosts(deployment);
  const jobs = currentJobs(observed.simulation, observed.jobs);
  return {
    observed,
    status,
    deployment,
    onHosts: hosted,
    ...jobs,
    pods: countPods(deployment, status.accepted[jobs.graph].nodes),
    noun: `${podNoun(deployment)}s`,
  };
}

/** The Simulation states for which the Kubernetes Event has the type Warning. */
const WARNINGS = ['Refused', 'Failed'];
/** The status reasons whose Kubernetes Event never has the type Warning, even if the state is listed in `WARNINGS`. */
const NO_WARNING = ['FoundBeforeInstallation'];

/**
 * Returns a decision that writes the status if it has changed. The decision also records a Kubernetes Event if the
 * state, or the reason for the state, has changed.
 */
export function createDecision(
  { simulation }: Observation,
  status: SimulationStatus,
  rest: Partial<Decision> = {},
): Decision {
  const before = simulation.status;
  const changed = !isDeepStrictEqual(status, before);
  const why = readStateReason(status);
  const { reason, message } = why;
  const { state = '' } = status;
  const needsEvent =
    (before.state !== state || readStateReason(before).reason !== reason) && reason !== NEXT_GRAPH;
  const isWarning =
    needsAttention(why) ||
    Boolean(status.lateRuns) ||
    (WARNINGS.includes(state) && !NO_WARNING.includes(reason));
  return {
    removals: [],
    ...rest,
    status: changed ? status : null,
    ...(needsEvent && {
      event: { type: isWarning ? 'Warning' : 'Normal', reason, message: message || state },
    }),
  };
}

/** Returns a decision that changes nothing. `again` is the number of milliseconds until the next reconciliation. */
export function noChange(again?: number): Decision {
  return { status: null, removals: [], ...(again !== undefined && { again }) };
}

/** Returns a decision that only requests a lookup. The caller performs the lookup and decides again. */
export function needsLookup(lookup: Lookup): Decision {
  return { status: null, removals: [], lookup };
}

/** Returns the milliseconds elapsed since an ISO 8601 time, or 0 if the time is invalid or in the future. */
export function elapsedSince(time: string | undefined, now: Date): number {
  const begin = Date.parse(time ?? '');
  return Number.isNaN(begin) ? 0 : Math.max(0, now.getTime() - begin);
}

/** Returns a request to remove all Kubernetes objects that were created for a graph. */
export function removalOfAll(graph: number): Removal {
  return { graph, hosts: true, runner: true, policy: true };
}

/**
 * Returns a request to remove the Kubernetes objects that were created for a graph. A runner or worker Job that has
 * ended is kept, so that its logs can still be read.
 */
export function removalExceptLogs(graph: number, onHosts: boolean, hasEnded: boolean): Removal {
  return { graph, hosts: onHosts || !hasEnded, runner: !hasEnded, policy: true };
}

/**
 * Returns a request to remove a graph's Jobs with their pods, and the hosts' Service. The NetworkPolicy and its Secret
 * are kept for the next attempt.
 */
export function removalOfPods(graph: number): Removal {
  return { graph, hosts: true, runner: true, policy: false };
}
