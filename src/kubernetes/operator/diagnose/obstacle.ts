import type { Event, Job, KubeClient, Pod } from '../../api/index.ts';
import { readyPodCount } from '../jobs.ts';
import { isStartingNormally } from './explain.ts';
import { eventsAbout, firstSeen, listCreateFailures, mapJobPods, parseTimestamp } from './read.ts';

/** A problem other than insufficient capacity that prevents pods from starting, such as a missing Secret. */
export interface Obstacle {
  /** The problem, and how to fix it. */
  readonly message: string;
  /** When the problem was first seen, in milliseconds since the epoch. */
  readonly since: number;
}

/** The kubelet's reasons for a container that could not start. */
const START_FAILURE_REASONS = ['StartError', 'ContainerCannotRun'];
/**
 * Matches volume errors that do not resolve themselves: a missing Secret or ConfigMap, or a missing key in either. A
 * missing kube-root-ca.crt is excluded, because Kubernetes creates that ConfigMap soon after the namespace.
 */
const MISSING_VOLUME_SOURCE = /^(?!.*"kube-root-ca\.crt").*(not found|non-existent)/s;
const MAX_MESSAGE_LENGTH = 500;

/**
 * Suggested fixes, each with a pattern that is matched against the error message from Kubernetes. Matching on the
 * Event's reason would not be specific enough, because many problems share the same reason.
 */
const REMEDIES: readonly (readonly [message: RegExp, remedy: string])[] = [
  [/serviceaccount "[^"]*" not found/, 'install deploy/namespace in this namespace'],
  [
    /PriorityClass/,
    'create the PriorityClass, or name an existing PriorityClass in spec.pod.priorityClassName',
  ],
  [/couldn't find key|non-existent/, 'add the key'],
  [/(secret|configmap) "[^"]*" not found/, 'create it in this namespace'],
  [
    /image/i,
    'in the installed Kustomize overlay, set the "images" field to an image that the machines can pull',
  ],
];

/**
 * Whether the API server rejected an object because of a quota, in which case a later attempt may succeed. Checks the
 * message, because every rejection has the same reason, Forbidden.
 */
export function isQuotaExceeded(refusal: string): boolean {
  return /exceeded quota/.test(refusal);
}

/** Returns what prevents the container of a pod from starting, or null if nothing is known. */
export function findContainerObstacle({ metadata, status = {} }: Pod): Obstacle | null {
  const { waiting, terminated } = status.containerStatuses?.[0]?.state ?? {};
  const since = parseTimestamp(status.startTime ?? metadata?.creationTimestamp);
  for (const { reason = '', message = '' } of [waiting ?? {}, terminated ?? {}]) {
    const isPersistent =
      waiting === undefined ? START_FAILURE_REASONS.includes(reason) : !isStartingNormally(reason);
    if (reason !== '' && isPersistent) return { message: withRemedy(message || reason), since };
  }
  return null;
}

/** Whether a pod's volumes are mounted. If so, any Events about mount failures are outdated. */
function hasVolumes({ status }: Pod): boolean {
  const isSet = ({ type, status: holds }: { type: string; status: string }) =>
    type === 'PodReadyToStartContainers' && holds === 'True';
  return status?.conditions?.some(isSet) === true;
}

/**
 * Searches Events for an obstacle to creating pods or mounting their volumes. Returns null if there is none, or if the
 * only problem is an exceeded quota.
 */
export function findObstacleInEvents(events: readonly Event[]): Obstacle | null {
  const relevant = events.filter(({ reason, message = '' }) =>
    reason === 'FailedMount' ? MISSING_VOLUME_SOURCE.test(message) : !isQuotaExceeded(message),
  );
  const first = relevant.sort((a, b) => firstSeen(a) - firstSeen(b))[0];
  if (first === undefined) return null;
  const { message = '' } = first;
  // Remove the prefix, which only names an arbitrary pod or an internal volume that means nothing to users.
  const before = /^(Error creating: (pods "[^"]*" is forbidden: )?|MountVolume.*? : )/;
  const why = message.replace(before, '');
  return { message: withRemedy(why), since: firstSeen(first) };
}

function withRemedy(why: string): string {
  const truncated = why.length > MAX_MESSAGE_LENGTH ? `${why.slice(0, MAX_MESSAGE_LENGTH)}…` : why;
  const [, remedy] = REMEDIES.find(([pattern]) => pattern.test(why)) ?? [];
  return remedy === undefined ? truncated : `${truncated.replace(/[.:\s]+$/, '')}: ${remedy}`;
}

/**
 * Number of pods to check per Job. A few are enough: all pods of a Job are identical, so an obstacle affects all of
 * them.
 */
const PODS_CHECKED = 3;

/** Returns the oldest obstacle that prevents pods of the given Jobs from starting, or null if there is none. */
export async function findObstacle(
  cluster: KubeClient,
  jobs: readonly (Job | undefined)[],
  signal?: AbortSignal,
): Promise<Obstacle | null> {
  const found: (Obstacle | null)[] = [];
  for (const job of new Set(jobs)) {
    if (job === undefined || readyPodCount(job) > 0) continue;
    const pods = await mapJobPods(cluster, job, (pod) => pod, { first: PODS_CHECKED, signal });
    found.push(...pods.map(findContainerObstacle));
    const [pod] = pods;
    // If the Job has no pods, the Job's Events say why. If a pod has been scheduled, the pod's Events report any
    // problems with its volumes.
    if (pod === undefined)
      found.push(findObstacleInEvents(await listCreateFailures(cluster, job, signal)));
    else if (pod.status?.startTime !== undefined && !hasVolumes(pod))
      found.push(findObstacleInEvents(await eventsAbout(cluster, pod, 'FailedMount', signal)));
  }
  const obstacles = found.filter((obstacle) => obstacle !== null);
  return obstacles.sort((a, b) => a.since - b.since)[0] ?? null;
}
