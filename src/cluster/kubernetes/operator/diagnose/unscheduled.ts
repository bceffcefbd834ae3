import { type Cluster, EVENT, type Job, POD, type Pod } from '../../api/index.ts';
import { startOf } from '../jobs.ts';
import { LABELS, MANAGER } from '../names.ts';
import { fromPods, timeOf } from './read.ts';

/** The pods of a Job that no machine has room for. */
export interface Unscheduled {
  /**
   * Since when the first of them has waited for a machine (ISO 8601). Null if none waits, or if pods of an earlier
   * Simulation are terminating and will make room.
   */
  readonly since: string | null;
  /** Whether an autoscaler adds machines for pods of this Job. */
  readonly machinesComing: boolean;
}

/** The reasons of Events by which the Cluster Autoscaler and Karpenter announce a new machine for a pod. */
const COMING = ['TriggeredScaleUp', 'Nominated'];

/** Checks whether pods of a Job wait for a machine, and whether an autoscaler is adding one. */
export async function unscheduledOf(
  cluster: Cluster,
  job: Job,
  signal?: AbortSignal,
): Promise<Unscheduled> {
  const { name = '', namespace = '' } = job.metadata ?? {};
  const pending = { fields: 'status.phase=Pending', signal };
  const [since = null] = (await fromPods(cluster, job, unscheduledSince, pending)).flat().sort();
  if (since === null || (await isRoomComing(cluster, namespace, signal)))
    return { since: null, machinesComing: false };
  for (const reason of COMING) {
    const fields = `involvedObject.kind=Pod,reason=${reason}`;
    const { items: events } = await cluster.list(EVENT, namespace, { fields, signal });
    const isOfJob = events.some(
      ({ involvedObject, metadata }) =>
        involvedObject.name?.startsWith(`${name}-`) &&
        timeOf(metadata?.creationTimestamp) >= timeOf(startOf(job)),
    );
    if (isOfJob) return { since, machinesComing: true };
  }
  return { since, machinesComing: false };
}

/** Whether pods of an earlier Simulation are terminating and still occupy their machines. */
async function isRoomComing(
  cluster: Cluster,
  namespace: string,
  signal?: AbortSignal,
): Promise<boolean> {
  const labels = { [LABELS.managedBy]: MANAGER };
  const { items } = await cluster.listMetadata(POD, namespace, { labels, signal });
  return items.some(({ metadata }) => metadata.deletionTimestamp !== undefined);
}

function unscheduledSince({ status }: Pod): string[] {
  const scheduled = status?.conditions?.find(({ type }) => type === 'PodScheduled');
  if (scheduled?.status !== 'False' || scheduled.reason !== 'Unschedulable') return [];
  return scheduled.lastTransitionTime === undefined ? [] : [scheduled.lastTransitionTime];
}
