import { EVENT, type Event, type Job, type KubeClient, POD, type Pod } from '../../api/index.ts';
import { wasSuspended } from '../jobs.ts';
import { JOB_INDEX, JOB_NAME } from '../names.ts';

/** Maximum number of pods per request. Pods are large, and a Job may have thousands. */
const MAX_PODS_PER_REQUEST = 200;

/** Selects which pods of a Job to read. By default, all pods are read. */
interface JobPodsOptions {
  /** For an Indexed Job, read only this many pods, starting at index 0. */
  readonly first?: number;
  /** A field selector, such as status.phase=Pending. */
  readonly fields?: string;
  readonly signal?: AbortSignal;
}

/**
 * Returns a pod's slot, which identifies the pod within its Job. In an Indexed Job, the slot is the pod's index, which
 * a replacement pod inherits. In other Jobs, it is the pod's name.
 */
export function slotOf({ metadata }: Pod): string {
  return metadata?.annotations?.[JOB_INDEX] ?? metadata?.name ?? '';
}

/**
 * Reads the pods of a Job and maps each pod through `transform`, keeping only the results. The number of requests
 * depends on the selected pods that exist, not on the size of the Job.
 */
export async function mapJobPods<T>(
  cluster: KubeClient,
  job: Job,
  transform: (pod: Pod) => T,
  { first, fields, signal }: JobPodsOptions = {},
): Promise<T[]> {
  const { name, namespace = '', uid } = job.metadata ?? {};
  const indexes =
    first !== undefined && job.spec?.completionMode === 'Indexed'
      ? `,${JOB_INDEX} in (${[...Array(first).keys()]})`
      : '';
  const labels = `${JOB_NAME}=${name}${indexes}`;
  const keep = (pod: Pod) =>
    pod.metadata?.ownerReferences?.some((owner) => owner.uid === uid) ? [transform(pod)] : [];
  const selection = { labels, fields, limit: MAX_PODS_PER_REQUEST, signal };
  return (await cluster.mapList(POD, namespace, keep, selection)).items.flat();
}

/** Returns when an Event first occurred, in milliseconds since the epoch. */
export function firstSeen({ firstTimestamp, eventTime }: Event): number {
  return parseTimestamp(firstTimestamp ?? eventTime);
}

/** Returns when an Event last occurred, in milliseconds since the epoch. */
export function lastSeen({ lastTimestamp, eventTime }: Event): number {
  return parseTimestamp(lastTimestamp ?? eventTime);
}

/**
 * Returns the Events that explain why pods of a Job could not be created. Events from before the Job was last resumed
 * are ignored.
 */
export async function listCreateFailures(
  cluster: KubeClient,
  job: Job,
  signal?: AbortSignal,
): Promise<Event[]> {
  const begin = wasSuspended(job) ? parseTimestamp(job.status?.startTime) : 0;
  const events = await eventsAbout(cluster, job, 'FailedCreate', signal);
  return events.filter((event) => lastSeen(event) >= begin);
}

/** Returns the Events about an object that have the given reason. */
export async function eventsAbout(
  cluster: KubeClient,
  { metadata = {} }: Job | Pod,
  reason: string,
  signal?: AbortSignal,
): Promise<Event[]> {
  const { name = '', namespace = '', uid } = metadata;
  const fields = `involvedObject.name=${name},involvedObject.uid=${uid},reason=${reason}`;
  return (await cluster.list(EVENT, namespace, { fields, signal })).items;
}

/** Converts an API server timestamp to milliseconds since the epoch. Returns 0 if the timestamp is missing. */
export function parseTimestamp(text: string | undefined): number {
  return Date.parse(text ?? '') || 0;
}
