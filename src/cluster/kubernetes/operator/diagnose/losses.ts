import type { Cluster, Job } from '../../api/index.ts';
import type { NewEvent } from '../events.ts';
import { isFailing, isReleased } from '../jobs.ts';
import { LABELS } from '../names.ts';
import { type PodState, podState } from './explain.ts';
import { fromPods } from './read.ts';

/** Detects pods that fail or disappear while they are needed, from changes in the status of their Jobs. */
export interface PodLosses {
  /**
   * Number of pods that have failed since the first check, by component: host, runner, worker. Disruptions such as a drained
   * machine do not count.
   */
  readonly failures: Readonly<Record<string, number>>;
  /** Checks a Job that has changed, or was deleted (null). Returns an Event if the Job has lost a ready pod. */
  check(key: string, job: Job | null): Promise<NewEvent | null>;
}

/** Creates a detector of losses. Pods that failed before the first check of their Job do not count. */
export function createPodLosses(cluster: Cluster, signal?: AbortSignal): PodLosses {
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
      const present = released ? 0 : presentOf(job);
      known.set(key, { failed, present });
      // A pod that is no longer needed may have to be killed. The Job's status counts this as a failure, but we do not.
      if (before === undefined || released) return null;
      const component = job.spec?.template.metadata?.labels?.[LABELS.component] ?? 'pod';
      if (failed > before.failed && Object.hasOwn(failures, component))
        failures[component] += failed - before.failed;
      // If the whole Job fails, the Simulation reports why.
      if (present >= before.present || isFailing(job)) return null;
      const { completions = 1, parallelism = completions } = job.spec ?? {};
      const pods = await fromPods(cluster, job, podState, { signal });
      const cause = causeOf(pods, Math.min(parallelism, completions));
      if (cause === null) return null;
      return { type: 'Warning', reason: 'PodLost', message: `a ${component} was lost: ${cause}` };
    },
  };
}

/** Returns the number of pods that are ready or have succeeded. */
function presentOf({ status = {} }: Job): number {
  const { ready = 0, succeeded = 0, uncountedTerminatedPods } = status;
  return ready + succeeded + (uncountedTerminatedPods?.succeeded?.length ?? 0);
}

/**
 * Explains why one of the wanted pods is not ready, by the problem of the last failed pod. Its replacement may already
 * exist. Returns null if all are ready.
 */
function causeOf(pods: readonly PodState[], wanted: number): string | null {
  const sorted = [...pods].sort((a, b) => a.created - b.created);
  const slots = [...Map.groupBy(sorted, ({ slot }) => slot).values()];
  const lacking = slots.filter((all) => all.at(-1)?.problem !== null);
  // If there are fewer slots than wanted, a pod was deleted and is not replaced yet.
  if (lacking.length === 0 && slots.length >= wanted) return null;
  const failed = lacking.flatMap((all) => all.findLast((pod) => pod.failed) ?? []);
  return failed.sort((a, b) => a.created - b.created).at(-1)?.problem ?? 'its pod was deleted';
}
