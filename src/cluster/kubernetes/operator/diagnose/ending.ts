import type { Cluster, Job, Pod } from '../../api/index.ts';
import { isFailed } from '../jobs.ts';
import { parseEnding, type RunnerEnding } from '../runner-messages.ts';
import { fromPods, timeOf } from './read.ts';

/**
 * Returns the last message of a Job's runner or workers; for a failed Job, the last message with an error. Null if there is
 * none.
 */
export async function endingOf(
  cluster: Cluster,
  job: Job,
  signal?: AbortSignal,
): Promise<RunnerEnding | null> {
  const messages = (await fromPods(cluster, job, messageOf, { signal }))
    .filter((one) => one !== null)
    .sort((a, b) => b.time - a.time);
  // When one worker finds all runs finished, the others are terminated, and report this as an error.
  const wanted = messages.find(({ ending }) => 'error' in ending === isFailed(job));
  return (wanted ?? messages[0])?.ending ?? null;
}

function messageOf({ status }: Pod): { ending: RunnerEnding; time: number } | null {
  const ended = status?.containerStatuses?.[0]?.state?.terminated;
  const ending = parseEnding(ended?.message ?? '');
  return ending && { ending, time: timeOf(ended?.finishedAt) };
}
