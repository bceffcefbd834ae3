import { get } from 'node:http';
import { isDeepStrictEqual } from 'node:util';
import type { Cluster, Job, Pod } from '../../api/index.ts';
import { fromPods } from '../diagnose/read.ts';
import { PROGRESS_PORT } from '../names.ts';
import { type PlayProgress, parseEnding, parseProgress } from '../runner-messages.ts';

/** Polls the progress of runners and workers. */
export interface ProgressPolls {
  /** Starts to poll the pods of a Job. Does nothing if they are already polled. */
  follow(key: string, job: Job): void;
  forget(key: string): void;
  /** Returns the sum of the last answers, or null if there is none yet. */
  of(key: string): PlayProgress | null;
}

/** The address of a running pod, or the last message of a finished one. */
type Player = { readonly address: string } | { readonly message: string };

interface Followed {
  readonly job: Job;
  pods: readonly Player[];
  /** When the pods were last listed, and when they are polled next. */
  listed: number;
  next: number;
  progress: PlayProgress | null;
}

/** Milliseconds between two polls, for every PODS_A_PERIOD pods. */
const PERIOD = 2000;
const PODS_A_PERIOD = 50;
/** Milliseconds after which pods are listed again although all answer. */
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
        // If this fails, the next poll may succeed.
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
  // A pod that does not answer may have finished or been replaced.
  if (answers.length < places) one.listed = -Infinity;
  if (answers.length > 0) one.progress = together(answers);
}

function playerOf({ status = {} }: Pod): Player | null {
  const { phase, podIP, containerStatuses } = status;
  if (phase === 'Running' && podIP !== undefined) return { address: podIP };
  if (phase !== 'Succeeded') return null;
  return { message: containerStatuses?.[0]?.state?.terminated?.message ?? '' };
}

/** Returns the progress of a pod. A finished pod has played all of its runs. */
async function progressOf(player: Player): Promise<PlayProgress | null> {
  if ('address' in player) return askProgress(player.address);
  const ending = parseEnding(player.message);
  if (ending === null || 'error' in ending) return null;
  const { runs, folder } = ending;
  return { phase: 'playing', runsDone: runs, runs, folder };
}

/** Sums up the progress of a Job's pods. There must be at least one answer. */
export function together(answers: readonly PlayProgress[]): PlayProgress {
  const trouble = answers.find((answer) => answer.trouble !== undefined)?.trouble;
  const sum = (of: (answer: PlayProgress) => number) => answers.map(of).reduce((a, b) => a + b, 0);
  return {
    phase: answers.find(({ phase }) => phase === 'playing')?.phase ?? answers[0].phase,
    // Other workers may have played the share of a worker that does not answer.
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

/** Asks a pod for its progress. Returns null if it does not answer within the deadline, in milliseconds, or the response is invalid. */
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
