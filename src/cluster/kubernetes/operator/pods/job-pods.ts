import { type Cluster, type Job, POD, type Pod } from '../../api/index.ts';
import { JOB_INDEX, JOB_NAME } from '../names.ts';

/** Maximum number of pods per request. Pods are large, and a Job may have thousands. */
const PODS_AT_ONCE = 200;

/** Selects which pods of a Job are read; by default all. */
export interface JobPodsOptions {
  /** Read only this many pods, from index 0 on, if the Job has indexes. */
  readonly first?: number;
  /** A field selector, such as status.phase=Pending. */
  readonly fields?: string;
  readonly signal?: AbortSignal;
}

/** Returns a pod's index in an Indexed Job, which its replacement shares, or else its name. */
export function placeOf({ metadata }: Pod): string {
  return metadata?.annotations?.[JOB_INDEX] ?? metadata?.name ?? '';
}

/** Reads the pods of a Job, and keeps only what `of` returns for each. */
export async function fromPods<T>(
  cluster: Cluster,
  job: Job,
  of: (pod: Pod) => T,
  { first, fields, signal }: JobPodsOptions = {},
): Promise<T[]> {
  const { name, namespace = '', uid } = job.metadata ?? {};
  const results: T[] = [];
  for (const indexes of partsOf(job, first)) {
    const labels = `${JOB_NAME}=${name}${indexes}`;
    const { items } = await cluster.list(POD, namespace, { labels, fields, signal });
    for (const pod of items)
      if (pod.metadata?.ownerReferences?.some((owner) => owner.uid === uid)) results.push(of(pod));
  }
  return results;
}

/** Returns label selectors that split a Job's pods into parts. Each is appended to the selector for the Job's name. */
function partsOf({ spec }: Job, first?: number): string[] {
  const { completions = 1, completionMode } = spec ?? {};
  const wanted = Math.min(first ?? completions, completions);
  if (completionMode !== 'Indexed' || (wanted === completions && wanted <= PODS_AT_ONCE))
    return [''];
  return Array.from({ length: Math.ceil(wanted / PODS_AT_ONCE) }, (_, part) => {
    const begin = part * PODS_AT_ONCE;
    const length = Math.min(PODS_AT_ONCE, wanted - begin);
    return `,${JOB_INDEX} in (${Array.from({ length }, (_, i) => begin + i)})`;
  });
}
