import { get } from 'node:http';
import { isDeepStrictEqual } from 'node:util';
import type { Cluster, Job, Pod } from '../../api/index.ts';
import { fromPods } from '../diagnose/read.ts';
import { PROGRESS_PORT } from '../names.ts';
import { type PlayProgress, parseEnding, parseProgress } from '../runner-messages.ts';

/** Polls the progress of runners and workers. */
export interface ProgressPolls {
  /** Starts polling the pods of a Job. Does nothing if that Job is already being polled. */
  follow(key: string, job: Job): void;
  forget(key: string): void;
  /** Returns the combined progress from the latest responses, or null if no pod has responded yet. */
  of(key: string): PlayProgress | null;
}

/** Where a pod's progress comes from: the address of a running pod, or the termination message of a finished pod. */
type Player = { readonly address: string } | { readonly message: string };

interface Followed {
  readonly job: Job;
  pods: readonly Player[];
  /** When the pods were last listed, and when the next poll is due. */
  listed: number;
  next: number;
  progress: PlayProgress | null;
}

/** The polling interval in milliseconds. It grows by this amount for every `PODS_A_PERIOD` pods. */
const PERIOD = 2000;
const PODS_A_PERIOD = 50;
/** Interval at which pods are listed again even if all of them respond, in milliseconds. */
const LIST_AGAIN = 60_000;
const ASKED_AT_ONCE = 16;

/** Polls until the signal aborts. Calls `onChange` with each key whose progress has changed. */
export function createProgressPolls(
  cluster: Cluster,
  onChange: (key: string) => void,
  signal: AbortSignal,
): ProgressPolls {
  const followed = new Map<string, Followed>();
  let busy = false;

  async function tick(): Promise<void> {
    if (busy) return;
    busy = true;
    try {
      for (const [key, one] of [...followed]) {
        if (one.next > performance.now() || signal.aborted) continue;
        const before = one.progress;
        // Ignore errors, because the next poll may succeed.
        await ask(cluster, one).catch(() => {});
        if (followed.get(key) === one && !isDeepStrictEqual(before, one.progress)) onChange(key);
      }
    } finally {
      busy = false;
    }
  }

  const timer = setInterval(() => void tick(), PERIOD / 4);
  signal.addEventListener('abort', () => clearInterval(timer), { once: true });

  return {
    follow(key, job) {
      if (followed.get(key)?.job.metadata?.uid === job.metadata?.uid) return;
      followed.set(key, { job, pods: [], listed: -Infinity, next: 0, progress: null });
    },
    forget: (key) => void followed.delete(key),
    of: (key) => followed.get(key)?.progress ?? null,
  };
}

async function ask(cluster: Cluster, one: Followed): Promise<void> {
  const now = performance.now();
  one.next = now + PERIOD * Math.ceil(Math.max(1, one.pods.length) / PODS_A_PERIOD);
  if (now - one.listed > LIST_AGAIN) {
    one.pods = (await fromPods(cluster, one.job, playerOf)).filter((player) => player !== null);
    one.listed = now;
  }
  const answers: PlayProgress[] = [];
  for (let first = 0; first < one.pods.length; first += ASKED_AT_ONCE) {
    const some = await Promise.all(one.pods.slice(first, first + ASKED_AT_ONCE).map(progressOf));
    answers.push(...some.filter((answer) => answer !== null));
  }
  const places = one.job.spec?.completions ?? 1;
  // List the pods again on the next poll, because a pod that does not respond may have finished or been replaced.
  if (answers.length < places) one.listed = -Infinity;
  if (answers.length > 0) one.progress = together(answers);
}

function playerOf({ status = {} }: Pod): Player | null {
  const { phase, podIP, containerStatuses } = status;
  if (phase === 'Running' && podIP !== undefined) return { address: podIP };
  if (phase !== 'Succeeded') return null;
  return { message: containerStatuses?.[0]?.state?.terminated?.message ?? '' };
}

/** Returns the progress of a pod. A pod that has succeeded has finished all of its runs. */
async function progressOf(player: Player): Promise<PlayProgress | null> {
  if ('address' in player) return askProgress(player.address);
  const ending = parseEnding(player.message);
  if (ending === null || 'error' in ending) return null;
  const { runs, folder } = ending;
  return { phase: 'playing', runsDone: runs, runs, folder };
}

/** Combines the progress of a Job's pods. `answers` must not be empty. */
export function together(answers: readonly PlayProgress[]): PlayProgress {
  const trouble = answers.find((answer) => answer.trouble !== undefined)?.trouble;
  const sum = (of: (answer: PlayProgress) => number) => answers.map(of).reduce((a, b) => a + b, 0);
  return {
    phase: answers.find(({ phase }) => phase === 'playing')?.phase ?? answers[0].phase,
    // The sum can be too low, because other workers may have executed the share of a worker that does not respond.
    runsDone: Math.max(
      sum(({ runsDone }) => runsDone),
      ...answers.map(({ runsKnown = 0 }) => runsKnown),
    ),
    runs: sum(({ runs }) => runs),
    folder: answers.find(({ folder }) => folder !== null)?.folder ?? null,
    ...(trouble && { trouble }),
  };
}

const DEADLINE = 2000;
const LONGEST = 16 * 1024;

/**
 * Fetches a pod's progress. Returns null if the pod does not respond within `deadline` milliseconds, or if the response
 * is invalid.
 */
export function askProgress(
  address: string,
  port = PROGRESS_PORT,
  deadline = DEADLINE,
): Promise<PlayProgress | null> {
  return new Promise((resolve) => {
    const request = get(
      { host: address, port, path: '/progress', signal: AbortSignal.timeout(deadline) },
      (response) => {
        let text = '';
        response.setEncoding('utf8');
        response.on('data', (part: string) => {
          text += part;
          if (text.length > LONGEST) request.destroy();
        });
        response.on('end', () => resolve(response.statusCode === 200 ? parseProgress(text) : null));
        response.on('error', () => resolve(null));
        response.on('close', () => resolve(null));
      },
    );
    request.on('error', () => resolve(null));
  });
}
