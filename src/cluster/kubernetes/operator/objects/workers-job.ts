import type { Job } from '../../api/index.ts';
import { BAD_INPUT_ENDS_IT, jobOf, NOT_ITS_FAILURE } from './job.ts';
import { type Making, namesFor, podsOf } from './making.ts';
import { playerContainer, playerPod } from './player.ts';
import { podTemplate, resourcesOf } from './pod.ts';

/** How often a worker may fail. Each new worker continues where the previous one stopped. */
const RETRIES = 6;

/** Returns the Job of the workers (deployment: memory), which share the runs of all graphs. */
export function workersJob(making: Making): Job {
  const workers = podsOf(making.deployment, 0);
  return jobOf(making, namesFor(making).hosts, {
    completionMode: 'Indexed',
    completions: workers,
    parallelism: workers,
    backoffLimitPerIndex: RETRIES,
    maxFailedIndexes: 0,
    // A worker succeeds only when all runs of all workers are finished, so one success is enough. The others may hang.
    successPolicy: { rules: [{ succeededCount: 1 }] },
    podFailurePolicy: { rules: [BAD_INPUT_ENDS_IT, ...NOT_ITS_FAILURE] },
    template: podTemplate(
      making,
      'worker',
      playerContainer(making, resourcesOf(making.resources, making.deployment.pod?.resources)),
      playerPod(making),
    ),
  });
}
