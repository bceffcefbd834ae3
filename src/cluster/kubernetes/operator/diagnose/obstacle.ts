import type { Cluster, Event, Job, Pod } from '../../api/index.ts';
import { readyOf } from '../jobs.ts';
import { isBeginning } from './explain.ts';
import { eventsAbout, failuresToCreate, firstSeen, fromPods, timeOf } from './read.ts';

/** A problem other than a lack of room that prevents pods from starting, such as a missing Secret. */
export interface Obstacle {
  /** The problem, and how to fix it. */
  readonly message: string;
  /** When it was first seen, in milliseconds. */
  readonly since: number;
}

/** The kubelet's reasons for a container that could not start. */
const NOT_BEGUN = ['StartError', 'ContainerCannotRun'];
/**
 * Matches problems with volumes that do not resolve themselves: a missing Secret or ConfigMap, or a missing key in it. A
 * missing kube-root-ca.crt does not count, because Kubernetes creates it soon after the namespace.
 */
const NOTHING_TO_MOUNT = /^(?!.*"kube-root-ca\.crt").*(not found|non-existent)/s;
const LONGEST = 500;

/** How to fix a problem, by Kubernetes' message. The reason of an Event does not suffice, because many problems share it. */
const REMEDIES: readonly (readonly [message: RegExp, remedy: string])[] = [
  [/serviceaccount "[^"]*" not found/, 'install deploy/namespace in this namespace'],
  [/PriorityClass/, 'create it, or set another one in spec.pod.priorityClassName'],
  [/couldn't find key|non-existent/, 'add the key'],
  [/(secret|configmap) "[^"]*" not found/, 'create it in this namespace'],
  [/image/i, 'set an image that the machines can pull, in images: of the installed overlay'],
];

/**
 * Whether the API server refused an object because of a quota, so that it may accept it later. The reason, Forbidden, does
 * not tell, because all refusals have it.
 */
export function isForRoom(refusal: string): boolean {
  return /exceeded quota/.test(refusal);
}

/** Returns what prevents the container of a pod from starting, or null if nothing is known. */
export function obstacleOf({ metadata, status = {} }: Pod): Obstacle | null {
  const { waiting, terminated } = status.containerStatuses?.[0]?.state ?? {};
  const since = timeOf(status.startTime ?? metadata?.creationTimestamp);
  for (const { reason = '', message = '' } of [waiting ?? {}, terminated ?? {}]) {
    const stays = waiting === undefined ? NOT_BEGUN.includes(reason) : !isBeginning(reason);
    if (reason !== '' && stays) return { message: helpful(message || reason), since };
  }
  return null;
}

/** Whether the volumes of a pod are mounted. Events about them are outdated then. */
function hasVolumes({ status }: Pod): boolean {
  const isSet = ({ type, status: holds }: { type: string; status: string }) =>
    type === 'PodReadyToStartContainers' && holds === 'True';
  return status?.conditions?.some(isSet) === true;
}

/**
 * Returns what prevents pods from being created, or their volumes from being mounted, according to Events. Null if nothing
 * does, or only a lack of room.
 */
export function obstacleIn(events: readonly Event[]): Obstacle | null {
  const telling = events.filter(({ reason, message = '' }) =>
    reason === 'FailedMount' ? NOTHING_TO_MOUNT.test(message) : !isForRoom(message),
  );
  const first = telling.sort((a, b) => firstSeen(a) - firstSeen(b))[0];
  if (first === undefined) return null;
  const { message = '' } = first;
  // Removes the prefix, which names one of many pods, or a volume that users do not know.
  const before = /^(Error creating: (pods "[^"]*" is forbidden: )?|MountVolume.*? : )/;
  const why = message.replace(before, '');
  return { message: helpful(why), since: firstSeen(first) };
}

function helpful(why: string): string {
  const said = why.length > LONGEST ? `${why.slice(0, LONGEST)}…` : why;
  const [, remedy] = REMEDIES.find(([pattern]) => pattern.test(why)) ?? [];
  return remedy === undefined ? said : `${said.replace(/[.:\s]+$/, '')}: ${remedy}`;
}

/** Number of pods that are checked per Job. All pods of a Job are alike, so an obstacle affects all of them. */
const PODS_CHECKED = 3;

/** Returns the first obstacle that prevents the pods of some Jobs from starting, or null if there is none. */
export async function findObstacle(
  cluster: Cluster,
  jobs: readonly (Job | undefined)[],
  signal?: AbortSignal,
): Promise<Obstacle | null> {
  const found: (Obstacle | null)[] = [];
  for (const job of new Set(jobs)) {
    if (job === undefined || readyOf(job) > 0) continue;
    const pods = await fromPods(cluster, job, (pod) => pod, { first: PODS_CHECKED, signal });
    found.push(...pods.map(obstacleOf));
    const [pod] = pods;
    // If a Job has no pods, its Events say why. If a pod is on a machine, its Events name problems with its volumes.
    if (pod === undefined) found.push(obstacleIn(await failuresToCreate(cluster, job, signal)));
    else if (pod.status?.startTime !== undefined && !hasVolumes(pod))
      found.push(obstacleIn(await eventsAbout(cluster, pod, 'FailedMount', signal)));
  }
  const there = found.filter((obstacle) => obstacle !== null);
  return there.sort((a, b) => a.since - b.since)[0] ?? null;
}
