import type { Pod } from '../../api/index.ts';
import { TOLD_TO_LEAVE } from '../objects/index.ts';
import { parseEnding } from '../runner-messages.ts';
import { placeOf } from './job-pods.ts';
import { timeOf } from './time.ts';

/** The state of a pod. It is kept instead of the pod, which is large. */
export interface PodState {
  /** The place in the Job, which a pod and its replacement share. See `placeOf`. */
  readonly place: string;
  /** When the pod was created, in milliseconds. */
  readonly made: number;
  /** Whether the pod has failed. */
  readonly failed: boolean;
  /** Why the pod is not ready or has failed; null if it is ready or has succeeded. */
  readonly problem: string | null;
}

/** Returns the state of a pod. */
export function podState(pod: Pod): PodState {
  return {
    place: placeOf(pod),
    made: timeOf(pod.metadata?.creationTimestamp),
    failed: hasFailed(pod),
    problem: problemOf(pod),
  };
}

/** Whether a container is starting normally, by the reason that the kubelet gives. */
export function isBeginning(reason: string): boolean {
  return reason === 'ContainerCreating' || reason === 'PodInitializing';
}

/** Also checks the exit codes, because the phase of a pod changes some time after its container has exited. */
function hasFailed({ status = {} }: Pod): boolean {
  const codes = exitCodesOf(status);
  return status.phase === 'Failed' || codes.some((code) => code !== 0 && code !== TOLD_TO_LEAVE);
}

function isDone({ status = {} }: Pod): boolean {
  const codes = exitCodesOf(status);
  return status.phase === 'Succeeded' || (codes.length > 0 && codes.every((code) => code === 0));
}

function exitCodesOf({ containerStatuses = [] }: NonNullable<Pod['status']>): number[] {
  return containerStatuses.flatMap(({ state }) => state?.terminated?.exitCode ?? []);
}

function problemOf(pod: Pod): string | null {
  if (isDone(pod)) return null;
  const { status = {}, metadata } = pod;
  const { phase, conditions = [], containerStatuses = [], reason, message } = status;
  // A pod that is being deleted may still be marked as ready.
  if (conditions.some(({ type, status: holds }) => type === 'Ready' && holds === 'True'))
    return metadata?.deletionTimestamp === undefined ? null : 'being deleted';
  for (const { state = {}, lastState = {} } of containerStatuses) {
    const ended = state.terminated ?? lastState.terminated;
    if (ended !== undefined) return failureOf(ended.reason, ended.exitCode, ended.message);
    const { waiting } = state;
    if (waiting?.reason !== undefined && !isBeginning(waiting.reason))
      return joined(waiting.reason, waiting.message);
  }
  if (reason !== undefined) return joined(reason, message);
  if (metadata?.deletionTimestamp !== undefined) return 'being deleted';
  const unscheduled = conditions.find(
    ({ type, status: holds }) => type === 'PodScheduled' && holds !== 'True',
  );
  if (unscheduled !== undefined)
    return notScheduled(unscheduled.message ?? unscheduled.reason ?? '');
  return phase === 'Running' ? 'running, but does not answer yet' : 'starting';
}

function failureOf(reason = 'Error', exitCode: number, message = ''): string {
  if (reason === 'OOMKilled') return 'OOMKilled: it needed more memory than its limit';
  const ending = parseEnding(message);
  const said = ending !== null && 'error' in ending ? ending.error : message;
  return joined(`${reason} (exit code ${exitCode})`, said.trim().split('\n').at(-1));
}

/** Keeps only the first sentence of "0/3 nodes are available: 2 Insufficient cpu. preemption: …". */
function notScheduled(message: string): string {
  const [first] = message.split(/\. preemption:|\. no new claims/, 1);
  return `not scheduled: ${first.replace(/\.$/, '')}`;
}

function joined(reason: string, message = ''): string {
  return message === '' ? reason : `${reason}: ${message}`;
}
