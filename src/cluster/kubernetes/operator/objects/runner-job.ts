import type { Job } from '../../api/index.ts';
import { BAD_INPUT_ENDS_IT, jobOf, NOT_ITS_FAILURE } from './job.ts';
import { type Making, namesFor } from './making.ts';
import { playerContainer, playerPod } from './player.ts';
import { podTemplate, resourcesOf } from './pod.ts';

/** How often a runner may fail. Each new runner continues where the previous one stopped. */
const RETRIES = 6;

/**
 * Returns the Job of the runner, which controls the hosts of a graph. It is in no queue of Kueue, because it could wait
 * there while its hosts occupy their room.
 */
export function runnerJob(making: Making): Job {
  return jobOf({ ...making, kueue: {} }, namesFor(making).runner, {
    completions: 1,
    parallelism: 1,
    backoffLimit: RETRIES,
    podFailurePolicy: { rules: [BAD_INPUT_ENDS_IT, ...NOT_ITS_FAILURE] },
    template: podTemplate(
      making,
      'runner',
      playerContainer(making, resourcesOf(making.runnerResources)),
      playerPod(making),
    ),
  });
}
