import type { Job, KubeClient } from '../../api/index.ts';
import type { NewEvent } from '../events.ts';
import { isFailing, isReleased } from '../jobs.ts';
import { LABELS } from '../names.ts';
import { type PodState, podState } from './explain.ts';
import { mapJobPods } from './read.ts';

/** Watches changes in Job status to detect pods that fail or disappear while they are still needed. */
export interface PodLosses {
  /**
   * Number of pods that have failed since the first check, by component: host, runner, worker. Disruptions such as a
   * drained machine do not count.
   */
  readonly failures: Readonly<Record<string, number>>;
  /** Checks a Job that has changed, or was deleted (null). Returns an Event if the Job has lost a ready pod. */
  check(key: string, job: Job | null): Promise<NewEvent | null>;
}

/** Creates a detector of lost pods. Pods that failed before the first check of their Job do not count. */
export function createPodLosses(cluster: KubeClient, signal?: AbortSignal): PodLosses {
  const failures: Record<string, number> = { host: 0, runner: 0, worker: 0 };
  const known = new Map<string, { readonly failed: number; readonly present: number }>();
  return {
    failures,
    async check(key, job) {
      const before = known.get(key);
      known.delete(key);
      if (job === null) return null;
      const failed = job.status?.failed ?? 0;
      const released = isReleased(job);
      const present = released ? 0 : countReadyOrSucceeded(job);
      known.set(key, { failed, present });
      // When a Job is complete, suspended or being deleted, its remaining pods may have to be killed. The Job's status
      // counts them as failed, but they are not reported as lost here.
      if (before === undefined || released) return null;
      const component = job.spec?.template.metadata?.labels?.[LABELS.component] ?? 'pod';
      if (failed > before.failed && Object.hasOwn(failures, component))
        failures[component] += failed - before.failed;
      // A Job that is failing as a whole needs no Event here, because the Simulation's status reports the cause.
      if (present >= before.present || isFailing(job)) return null;
      const { completions = 1, parallelism = completions } = job.spec ?? {};
      const pods = await mapJobPods(cluster, job, podState, { signal });
      const cause = findLossCause(pods, Math.min(parallelism, completions));
      if (cause === null) return null;
      return { type: 'Warning', reason: 'PodLost', message: `a ${component} was lost: ${cause}` };
    },
  };
}

/** Returns the number of pods that are ready or have succeeded. */
function countReadyOrSucceeded({ status = {} }: Job): number {
  const { ready = 0, succeeded = 0, uncountedTerminatedPods } = status;
  return ready + succeeded + (uncountedTerminatedPods?.succeeded?.length ?? 0);
}

/**
 * Explains why a Job has fewer than `wanted` ready pods. Of the pods that failed, it reports the problem of the most
 * recently created one, even if that pod has already been replaced. Returns null if all pods are ready.
 */
function findLossCause(pods: readonly PodState[], wanted: number): string | null {
  const sorted = [...pods].sort((a, b) => a.created - b.created);
  const slots = [...Map.groupBy(sorted, ({ slot }) => slot).values()];
  const lacking = slots.filter((all) => all.at(-1)?.problem !== null);
  // There is one slot per pod index. Fewer slots than `wanted` means that a pod was deleted and has not been replaced
  // yet.
  if (lacking.length === 0 && slots.length >= wanted) return null;
  const failed = lacking.flatMap((all) => all.findLast((pod) => pod.failed) ?? []);
  return failed.sort((a, b) => a.created - b.created).at(-1)?.problem ?? 'its pod was deleted';
}
