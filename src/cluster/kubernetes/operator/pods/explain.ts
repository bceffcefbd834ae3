import type { Cluster, Event, Job } from '../../api/index.ts';
import { isFailed } from '../jobs.ts';
import { failuresToCreate, lastSeen } from './events-about.ts';
import { fromPods } from './job-pods.ts';
import { type PodState, podState } from './pod-state.ts';

/** Maximum number of different problems in a message. */
const MOST_PROBLEMS = 4;
const LONGEST_PROBLEM = 300;

/** Looks up why pods of a Job are not ready or have failed. See `explain`. */
export async function explainJob(
  cluster: Cluster,
  job: Job,
  signal?: AbortSignal,
): Promise<string> {
  const events = await failuresToCreate(cluster, job, signal);
  return explain(job, await fromPods(cluster, job, podState, { signal }), events);
}

/**
 * Explains why pods of a Job are not ready or have failed, with the most frequent problem first: "163: exceeded quota: small
 * …; 2: not scheduled: Insufficient cpu". For a failed Job, only failed pods count, because the others were removed with it.
 *
 * @param events the Events of the Job, which explain why pods could not be created
 */
export function explain(job: Job, pods: readonly PodState[], events: readonly Event[]): string {
  const problems = new Map<string, number>();
  const count = (problem: string, times: number) => {
    const text =
      problem.length > LONGEST_PROBLEM ? `${problem.slice(0, LONGEST_PROBLEM)}…` : problem;
    if (times > 0) problems.set(text, (problems.get(text) ?? 0) + times);
  };
  const isOver = isFailed(job);
  const places = new Map<string, PodState>();
  for (const pod of [...pods].sort((a, b) => a.made - b.made)) places.set(pod.place, pod);
  for (const { problem, failed } of places.values()) {
    if (problem !== null && (!isOver || failed)) count(problem, 1);
  }
  if (!isOver) {
    const last = [...events].sort((a, b) => lastSeen(a) - lastSeen(b)).at(-1);
    const unmade = (job.spec?.completions ?? 1) - places.size;
    if (last !== undefined) count(refusalIn(last.message ?? ''), unmade);
    // Later waves of hosts wait for earlier ones, whose problem is already in the message.
    else if (problems.size === 0) count('not created yet', unmade);
  }
  const sorted = [...problems].sort(([, a], [, b]) => b - a);
  const words = sorted.slice(0, MOST_PROBLEMS).map(([problem, times]) => `${times}: ${problem}`);
  if (sorted.length > MOST_PROBLEMS) words.push('and more');
  return words.join('; ') || 'the cause is unknown';
}

/**
 * Removes the prefix of an Event's message: '(combined from similar events): Error creating: pods "x-0-abcde" is forbidden:
 * exceeded quota …' becomes 'exceeded quota …'.
 */
function refusalIn(message: string): string {
  return message
    .replace(/^\(combined from similar events\): /, '')
    .replace(/^Error creating: /, '')
    .replace(/^pods "[^"]*" is forbidden: /, '');
}
