import { z } from 'zod';

const count = z.int().min(0);
const longest = 2000;
const words = z.string().max(longest);

const progress = z.object({
  phase: z.enum(['measuring', 'waiting', 'playing']),
  hostsReady: count,
  runsKnown: count.optional(),
  hosts: count,
  runsDone: count,
  runs: count,
  folder: words.nullish(),
  trouble: z.object({ message: words, reason: words.nullish(), since: z.iso.datetime() }).nullish(),
});

/** A problem that stops a runner: the message, and the machine-readable reason of the error. */
export interface Trouble {
  readonly message: string;
  readonly reason?: string | null | undefined;
}

/** The progress of a runner, or of several workers together. */
export interface PlayProgress {
  readonly phase: 'measuring' | 'waiting' | 'playing';
  /** Number of their finished runs, and of all their runs. */
  readonly runsDone: number;
  readonly runs: number;
  /** Number of runs of the whole Job that they know to be finished. */
  readonly runsKnown?: number;
  /** The folder of the results in the storage; null if it is not known yet. */
  readonly folder: string | null;
  /** Why they cannot reach the storage, and since when (ISO 8601); absent if they can. */
  readonly trouble?: Trouble & { readonly since: string };
}

const ending = z.union([
  z.object({ error: words, code: z.enum(['input', 'failed']), reason: words.optional() }),
  z.object({ folder: words, runs: count, cutOff: count.optional(), late: count.optional() }),
]);

/** The last message of a runner or worker: its results, or why it failed. */
export type RunnerEnding = z.infer<typeof ending>;

/** What to change if hosts were too busy to keep time. */
export const LATE_FIX =
  'give the hosts more CPU (spec.pod.resources.requests.cpu, and no limit), fewer nodes each (nodesPerHost) or machines of their own (spec.pod.nodeSelector), or send less';

/** Parses a pod's response at /progress. Returns null if it is something else. */
export function parseProgress(text: string): PlayProgress | null {
  const parsed = progress.safeParse(json(text));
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

/** Parses a pod's termination message. Returns null if it is something else, such as the last lines of the log. */
export function parseEnding(text: string): RunnerEnding | null {
  const parsed = ending.safeParse(json(text));
  return parsed.success ? parsed.data : null;
}

function json(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
