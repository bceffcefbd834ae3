import { EVENT, type Job, type KubeClient, POD, type Pod } from '../../api/index.ts';
import { startTimeOf } from '../jobs.ts';
import { LABELS, MANAGER } from '../names.ts';
import { mapJobPods, parseTimestamp } from './read.ts';

/** Describes the pods of a Job that cannot be scheduled on any machine. */
export interface Unscheduled {
  /**
   * When the first pod became unschedulable, in ISO 8601. Null if no pod is unschedulable, or if pods of an earlier
   * Simulation are terminating and will free capacity.
   */
  readonly since: string | null;
  /** Whether an autoscaler is adding machines for pods of this Job. */
  readonly machinesComing: boolean;
}

/** The Event reasons with which the Cluster Autoscaler and Karpenter announce a new machine for a pod. */
const SCALE_UP_REASONS = ['TriggeredScaleUp', 'Nominated'];

/** Checks whether a Job has unschedulable pods, and whether an autoscaler is adding a machine for them. */
export async function checkUnscheduled(
  cluster: KubeClient,
  job: Job,
  signal?: AbortSignal,
): Promise<Unscheduled> {
  const { name = '', namespace = '' } = job.metadata ?? {};
  const pending = { fields: 'status.phase=Pending', signal };
  const [since = null] = (await mapJobPods(cluster, job, unscheduledSince, pending)).flat().sort();
  if (since === null || (await hasTerminatingPods(cluster, namespace, signal)))
    return { since: null, machinesComing: false };
  for (const reason of SCALE_UP_REASONS) {
    const fields = `involvedObject.kind=Pod,reason=${reason}`;
    const { items: events } = await cluster.list(EVENT, namespace, { fields, signal });
    const isForJob = events.some(
      ({ involvedObject, metadata }) =>
        involvedObject.name?.startsWith(`${name}-`) &&
        parseTimestamp(metadata?.creationTimestamp) >= parseTimestamp(startTimeOf(job)),
    );
    if (isForJob) return { since, machinesComing: true };
  }
  return { since, machinesComing: false };
}

/** Whether pods of an earlier Simulation are terminating and still occupy their machines. */
async function hasTerminatingPods(
  cluster: KubeClient,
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
