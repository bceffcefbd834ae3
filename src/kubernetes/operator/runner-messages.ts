import * as z from 'zod';
import { tryParseJson } from '../../base/schema/record.ts';
import { type DeploymentSpec, hasNodeServices } from '../../simulator/requests/deployment.ts';

const count = z.int().min(0);
const MAX_TEXT_LENGTH = 2000;
const boundedString = z.string().max(MAX_TEXT_LENGTH);

const progress = z.object({
  phase: z.enum(['measuring', 'waiting', 'playing']),
  hostsReady: count,
  runsKnown: count.optional(),
  hosts: count,
  runsDone: count,
  runs: count,
  folder: boundedString.nullish(),
  trouble: z
    .object({ message: boundedString, reason: boundedString.nullish(), since: z.iso.datetime() })
    .nullish(),
});

/** A problem that stops a runner: the message, and the machine-readable reason of the error. */
export interface RunnerProblem {
  readonly message: string;
  readonly reason?: string | null | undefined;
}

/** The progress of a runner, or the combined progress of several workers. */
export interface JobProgress {
  readonly phase: 'measuring' | 'waiting' | 'playing';
  /**
   * `runs` is the number of runs assigned to the pods that reported progress, and `runsDone` is how many of these runs
   * are finished.
   */
  readonly runsDone: number;
  readonly runs: number;
  /** Number of runs in the whole Job that the reporting pod knows to be finished. */
  readonly runsKnown?: number;
  /** The folder of the results in the storage; null if it is not known yet. */
  readonly folder: string | null;
  /** Why the storage is unreachable, and since when (ISO 8601). Absent if it is reachable. */
  readonly trouble?: RunnerProblem & { readonly since: string };
}

const ending = z.union([
  z.object({
    error: boundedString,
    code: z.enum(['input', 'failed']),
    reason: boundedString.optional(),
  }),
  z.object({
    folder: boundedString,
    runs: count,
    cutOff: count.optional(),
    late: count.optional(),
    idle: z.boolean().optional(),
  }),
]);

/** The termination message of a runner or worker: its results, or why it failed. */
export type TerminationMessage = z.infer<typeof ending>;

/** The suggested fix for late runs, in which overloaded hosts fell behind their clocks. */
export const LATE_FIX =
  'give the hosts more CPU (raise spec.pod.resources.requests.cpu and set no CPU limit), put fewer nodes on each host (nodesPerHost), use dedicated machines (spec.pod.nodeSelector), or reduce the traffic';

/** Says that the runners of some of a Simulation's graphs have found all their runs in the storage. */
export function describeSkippedGraphs(
  skipped: number,
  total: number,
  deployment: DeploymentSpec,
): string {
  const which = skipped < total ? ` on ${skipped} of ${total} graphs` : '';
  const pods = hasNodeServices(deployment) ? 'node services' : 'hosts';
  return `all runs${which} were already stored, so none of them ran on the ${pods}`;
}

/** Parses a pod's response from /progress. Returns null if the response is not valid progress. */
export function parseProgress(text: string): JobProgress | null {
  const parsed = progress.safeParse(tryParseJson(text));
  if (!parsed.success) return null;
  const { phase, runsDone, runs, runsKnown, folder = null, trouble } = parsed.data;
  return {
    phase,
    runsDone,
    runs,
    folder,
    ...(runsKnown && { runsKnown }),
    ...(trouble && { trouble }),
  };
}

/**
 * Parses a pod's termination message. Returns null if the text has another format, such as the last lines of the pod's
 * log.
 */
export function parseTerminationMessage(text: string): TerminationMessage | null {
  const parsed = ending.safeParse(tryParseJson(text));
  return parsed.success ? parsed.data : null;
}
