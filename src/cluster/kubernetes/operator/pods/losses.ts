import type { Cluster, Job } from '../../api/index.ts';
import type { Happening } from '../events.ts';
import { isFailing, isReleased } from '../jobs.ts';
import { LABELS } from '../names.ts';
import { fromPods } from './job-pods.ts';
import { type PodState, podState } from './pod-state.ts';

/** Detects pods that fail or disappear while they are needed, from changes in the status of their Jobs. */
export interface Losses {
  /**
   * Number of pods that have failed since the first look, by component: host, runner, worker. Disruptions such as a drained
   * machine do not count.
   */
  readonly failures: Readonly<Record<string, number>>;
  /** Checks a Job that has changed, or was deleted (null). Returns an Event if the Job has lost a ready pod. */
  look(key: string, job: Job | null): Promise<Happening | null>;
}

/** Creates a detector of losses. Pods that failed before the first look at their Job do not count. */
export function createLosses(cluster: Cluster, signal?: AbortSignal): Losses {
  const failures: Record<string, number> = { host: 0, runner: 0, worker: 0 };
  const known = new Map<string, { readonly failed: number; readonly there: number }>();
  return {
    failures,
    async look(key, job) {
      const before = known.get(key);
      known.delete(key);
      if (job === null) return null;
      const failed = job.status?.failed ?? 0;
      const released = isReleased(job);
      const there = released ? 0 : thereOf(job);
      known.set(key, { failed, there });
      // A pod that is no longer needed may have to be killed. The Job's status counts this as a failure, but we do not.
      if (before === undefined || released) return null;
      const component = job.spec?.template.metadata?.labels?.[LABELS.component] ?? 'pod';
      if (failed > before.failed && Object.hasOwn(failures, component))
        failures[component] += failed - before.failed;
      // If the whole Job fails, the Simulation reports why.
      if (there >= before.there || isFailing(job)) return null;
      const { completions = 1, parallelism = completions } = job.spec ?? {};
      const pods = await fromPods(cluster, job, podState, { signal });
      const cause = causeOf(pods, Math.min(parallelism, completions));
      if (cause === null) return null;
      return { type: 'Warning', reason: 'PodLost', message: `a ${component} was lost: ${cause}` };
    },
  };
}

/** Returns the number of pods that are ready or have succeeded. */
function thereOf({ status = {} }: Job): number {
  const { ready = 0, succeeded = 0, uncountedTerminatedPods } = status;
  return ready + succeeded + (uncountedTerminatedPods?.succeeded?.length ?? 0);
}

/**
 * Explains why one of the wanted pods is not ready, by the problem of the last failed pod. Its replacement may already
 * exist. Returns null if all are ready.
 */
function causeOf(pods: readonly PodState[], wanted: number): string | null {
  const sorted = [...pods].sort((a, b) => a.made - b.made);
  const places = [...Map.groupBy(sorted, ({ place }) => place).values()];
  const lacking = places.filter((all) => all.at(-1)?.problem !== null);
  // If there are fewer places than wanted, a pod was deleted and is not replaced yet.
  if (lacking.length === 0 && places.length >= wanted) return null;
  const failed = lacking.flatMap((all) => all.findLast((pod) => pod.failed) ?? []);
  return failed.sort((a, b) => a.made - b.made).at(-1)?.problem ?? 'its pod was deleted';
}
