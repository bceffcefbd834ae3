import { type Cluster, EVENT, type Event, type Job, type Pod } from '../../api/index.ts';
import { wasSuspended } from '../jobs.ts';
import { timeOf } from './time.ts';

/** Returns when an Event first occurred, in milliseconds. */
export function firstSeen({ firstTimestamp, eventTime }: Event): number {
  return timeOf(firstTimestamp ?? eventTime);
}

/** Returns when an Event last occurred, in milliseconds. */
export function lastSeen({ lastTimestamp, eventTime }: Event): number {
  return timeOf(lastTimestamp ?? eventTime);
}

/** Returns the Events that explain why pods of a Job could not be created. Those from before it was resumed do not count. */
export async function failuresToCreate(
  cluster: Cluster,
  job: Job,
  signal?: AbortSignal,
): Promise<Event[]> {
  const begin = wasSuspended(job) ? timeOf(job.status?.startTime) : 0;
  const events = await eventsAbout(cluster, job, 'FailedCreate', signal);
  return events.filter((event) => lastSeen(event) >= begin);
}

/** Returns the Events about an object that have the given reason. */
export async function eventsAbout(
  cluster: Cluster,
  { metadata = {} }: Job | Pod,
  reason: string,
  signal?: AbortSignal,
): Promise<Event[]> {
  const { name = '', namespace = '', uid } = metadata;
  const fields = `involvedObject.name=${name},involvedObject.uid=${uid},reason=${reason}`;
  return (await cluster.list(EVENT, namespace, { fields, signal })).items;
}
