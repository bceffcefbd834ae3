import type { Event, Job, KubeClient, Pod } from '../../api/index.ts';
import { isFailed } from '../jobs.ts';
import { TERMINATED } from '../objects/pod.ts';
import { parseTerminationMessage, type TerminationMessage } from '../runner-messages.ts';
import { lastSeen, listCreateFailures, mapJobPods, parseTimestamp, slotOf } from './read.ts';

/** Maximum number of different problems in a message. */
const MAX_PROBLEMS = 4;
const MAX_PROBLEM_LENGTH = 300;

/** Looks up why pods of a Job are not ready or have failed. See `explain`. */
export async function explainJob(
  cluster: KubeClient,
  job: Job,
  signal?: AbortSignal,
): Promise<string> {
  const events = await listCreateFailures(cluster, job, signal);
  return explain(job, await mapJobPods(cluster, job, podState, { signal }), events);
}

/**
 * Explains why pods of a Job are not ready or have failed. Each problem is prefixed with the number of pods that have
 * it, and the most frequent problem comes first: "163: exceeded quota: small …; 2: not scheduled: Insufficient cpu". If
 * the Job has failed, only its failed pods are reported, because the other pods were removed when the Job failed.
 *
 * @param events the Events of the Job, which explain why pods could not be created
 */
export function explain(job: Job, pods: readonly PodState[], events: readonly Event[]): string {
  const problems = new Map<string, number>();
  const count = (problem: string, times: number) => {
    const text =
      problem.length > MAX_PROBLEM_LENGTH ? `${problem.slice(0, MAX_PROBLEM_LENGTH)}…` : problem;
    if (times > 0) problems.set(text, (problems.get(text) ?? 0) + times);
  };
  const isOver = isFailed(job);
  const slots = new Map<string, PodState>();
  for (const pod of [...pods].sort((a, b) => a.created - b.created)) slots.set(pod.slot, pod);
  for (const { problem, failed } of slots.values()) {
    if (problem !== null && (!isOver || failed)) count(problem, 1);
  }
  if (!isOver) {
    const last = [...events].sort((a, b) => lastSeen(a) - lastSeen(b)).at(-1);
    const uncreated = (job.spec?.completions ?? 1) - slots.size;
    if (last !== undefined) count(stripEventPrefix(last.message ?? ''), uncreated);
    // Report pods that were not created yet only if there is no other problem. Hosts start in waves, so these pods are
    // merely waiting for an earlier wave, and the message already names that wave's problem.
    else if (problems.size === 0) count('not created yet', uncreated);
  }
  const sorted = [...problems].sort(([, a], [, b]) => b - a);
  const words = sorted.slice(0, MAX_PROBLEMS).map(([problem, times]) => `${times}: ${problem}`);
  if (sorted.length > MAX_PROBLEMS) words.push('and more');
  return words.join('; ') || 'the cause is unknown';
}

/**
 * Removes the prefix of an Event's message: '(combined from similar events): Error creating: pods "x-0-abcde" is
 * forbidden: exceeded quota …' becomes 'exceeded quota …'.
 */
function stripEventPrefix(message: string): string {
  return message
    .replace(/^\(combined from similar events\): /, '')
    .replace(/^Error creating: /, '')
    .replace(/^pods "[^"]*" is forbidden: /, '');
}

/** A summary of a pod's state, kept instead of the large pod object. */
export interface PodState {
  /**
   * Identifies the pod within its Job: its completion index in an Indexed Job, otherwise its name. In an Indexed Job, a
   * replacement pod has the same slot as the pod that it replaces. See `slotOf`.
   */
  readonly slot: string;
  /** When the pod was created, in milliseconds since the epoch. */
  readonly created: number;
  /** Whether the pod has failed. */
  readonly failed: boolean;
  /** Why the pod is not ready or has failed; null if it is ready or has succeeded. */
  readonly problem: string | null;
}

/** Returns the state of a pod. */
export function podState(pod: Pod): PodState {
  return {
    slot: slotOf(pod),
    created: parseTimestamp(pod.metadata?.creationTimestamp),
    failed: hasFailed(pod),
    problem: describeProblem(pod),
  };
}

/** Whether the kubelet's waiting reason means that a container is starting normally. */
export function isStartingNormally(reason: string): boolean {
  return reason === 'ContainerCreating' || reason === 'PodInitializing';
}

/**
 * Whether a pod has failed. Checks the exit codes as well as the phase, because the phase changes only some time after
 * the container has exited.
 */
function hasFailed({ status = {} }: Pod): boolean {
  const codes = listExitCodes(status);
  return status.phase === 'Failed' || codes.some((code) => code !== 0 && code !== TERMINATED);
}

function isDone({ status = {} }: Pod): boolean {
  const codes = listExitCodes(status);
  return status.phase === 'Succeeded' || (codes.length > 0 && codes.every((code) => code === 0));
}

function listExitCodes({ containerStatuses = [] }: NonNullable<Pod['status']>): number[] {
  return containerStatuses.flatMap(({ state }) => state?.terminated?.exitCode ?? []);
}

function describeProblem(pod: Pod): string | null {
  if (isDone(pod)) return null;
  const { status = {}, metadata } = pod;
  const { phase, conditions = [], containerStatuses = [], reason, message } = status;
  // A pod that is being deleted may still be marked as ready.
  if (conditions.some(({ type, status: holds }) => type === 'Ready' && holds === 'True'))
    return metadata?.deletionTimestamp === undefined ? null : 'being deleted';
  for (const { state = {}, lastState = {} } of containerStatuses) {
    const ended = state.terminated ?? lastState.terminated;
    if (ended !== undefined) return describeFailure(ended.reason, ended.exitCode, ended.message);
    const { waiting } = state;
    if (waiting?.reason !== undefined && !isStartingNormally(waiting.reason))
      return joinReason(waiting.reason, waiting.message);
  }
  if (reason !== undefined) return joinReason(reason, message);
  if (metadata?.deletionTimestamp !== undefined) return 'being deleted';
  const unscheduled = conditions.find(
    ({ type, status: holds }) => type === 'PodScheduled' && holds !== 'True',
  );
  if (unscheduled !== undefined)
    return describeUnscheduled(unscheduled.message ?? unscheduled.reason ?? '');
  return phase === 'Running' ? 'running, but not responding yet' : 'starting';
}

function describeFailure(reason = 'Error', exitCode: number, message = ''): string {
  if (reason === 'OOMKilled') return 'OOMKilled: the pod needed more memory than its limit';
  const ending = parseTerminationMessage(message);
  const detail = ending !== null && 'error' in ending ? ending.error : message;
  return joinReason(`${reason} (exit code ${exitCode})`, detail.trim().split('\n').at(-1));
}

/**
 * Shortens a scheduler message, such as "0/3 nodes are available: 2 Insufficient cpu. preemption: …", to its first
 * sentence.
 */
function describeUnscheduled(message: string): string {
  const [first] = message.split(/\. preemption:|\. no new claims/, 1);
  return `not scheduled: ${first.replace(/\.$/, '')}`;
}

function joinReason(reason: string, message = ''): string {
  return message === '' ? reason : `${reason}: ${message}`;
}

/**
 * Returns the newest termination message of a Job's runner or workers. If the Job has failed, messages that report an
 * error take precedence. Otherwise, messages that report a result take precedence. Returns null if there is no message.
 */
export async function readTerminationMessage(
  cluster: KubeClient,
  job: Job,
  signal?: AbortSignal,
): Promise<TerminationMessage | null> {
  const messages = (await mapJobPods(cluster, job, parsePodTermination, { signal }))
    .filter((message) => message !== null)
    .sort((a, b) => b.time - a.time);
  // Even a successful Job can have error messages. When one worker finds that all runs are finished, the other workers
  // are terminated, and they report their termination as an error.
  const wanted = messages.find(({ ending }) => 'error' in ending === isFailed(job));
  return (wanted ?? messages[0])?.ending ?? null;
}

function parsePodTermination({ status }: Pod): { ending: TerminationMessage; time: number } | null {
  const ended = status?.containerStatuses?.[0]?.state?.terminated;
  const ending = parseTerminationMessage(ended?.message ?? '');
  return ending && { ending, time: parseTimestamp(ended?.finishedAt) };
}
