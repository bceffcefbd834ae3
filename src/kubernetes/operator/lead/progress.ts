import { get } from 'node:http';
import { isDeepStrictEqual } from 'node:util';
import type { Job, KubeClient, Pod } from '../../api/index.ts';
import { mapJobPods } from '../diagnose/read.ts';
import { PROGRESS_PORT } from '../names.ts';
import { type JobProgress, parseProgress, parseTerminationMessage } from '../runner-messages.ts';

/** Polls the progress of runners and workers. */
export interface ProgressPolls {
  /** Starts polling the pods of a Job, or tells the polls of a newer version of that Job. */
  follow(key: string, job: Job): void;
  forget(key: string): void;
  /** Returns the combined progress from the latest responses, or null if no pod has responded yet. */
  of(key: string): JobProgress | null;
}

/** Where a pod's progress comes from: the address of a running pod, or the termination message of a finished pod. */
type ProgressSource = { readonly address: string } | { readonly message: string };

interface PolledJob {
  job: Job;
  /** The Job's resourceVersion when its pods were last listed. */
  listedVersion?: string;
  pods: readonly ProgressSource[];
  /** When the pods were last listed, and when the next poll is due. */
  listed: number;
  next: number;
  /** Whether the last poll got a response from each pod that the Job should have. */
  haveAllResponded?: boolean;
  progress: JobProgress | null;
}

/**
 * The polling interval for a Job with up to `PODS_PER_INTERVAL` pods, in milliseconds. Each further group of
 * `PODS_PER_INTERVAL` pods adds the same amount to the interval.
 */
const POLL_INTERVAL_MS = 2000;
const PODS_PER_INTERVAL = 50;
/** Interval at which pods are listed again even if nothing suggests a change, in milliseconds. */
const RELIST_INTERVAL_MS = 60_000;
const POLL_CONCURRENCY = 16;

/**
 * Creates a poller that runs until the signal aborts. Calls `onChange` with the key of each Simulation whose progress
 * has changed.
 */
export function createProgressPolls(
  cluster: KubeClient,
  onChange: (key: string) => void,
  signal: AbortSignal,
): ProgressPolls {
  const followed = new Map<string, PolledJob>();
  let busy = false;

  async function tick(): Promise<void> {
    if (busy) return;
    busy = true;
    try {
      for (const [key, polled] of [...followed]) {
        if (polled.next > performance.now() || signal.aborted) continue;
        const before = polled.progress;
        // Ignore errors, because the next poll may succeed.
        await pollJob(cluster, polled).catch(() => {});
        if (followed.get(key) === polled && !isDeepStrictEqual(before, polled.progress))
          onChange(key);
      }
    } finally {
      busy = false;
    }
  }

  const timer = setInterval(() => void tick(), POLL_INTERVAL_MS / 4);
  signal.addEventListener('abort', () => clearInterval(timer), { once: true });

  return {
    follow(key, job) {
      const polled = followed.get(key);
      if (polled !== undefined && polled.job.metadata?.uid === job.metadata?.uid) polled.job = job;
      else followed.set(key, { job, pods: [], listed: -Infinity, next: 0, progress: null });
    },
    forget: (key) => void followed.delete(key),
    of: (key) => followed.get(key)?.progress ?? null,
  };
}

async function pollJob(cluster: KubeClient, polled: PolledJob): Promise<void> {
  const { job } = polled;
  const version = job.metadata?.resourceVersion;
  const now = performance.now();
  polled.next =
    now + POLL_INTERVAL_MS * Math.ceil(Math.max(1, polled.pods.length) / PODS_PER_INTERVAL);
  // A pod that does not respond may have finished or been replaced, but either also changes the status of its Job.
  const isOutdated = !polled.haveAllResponded && version !== polled.listedVersion;
  if (isOutdated || now - polled.listed > RELIST_INTERVAL_MS) {
    polled.pods = (await mapJobPods(cluster, job, toProgressSource)).filter(
      (source) => source !== null,
    );
    polled.listed = now;
    polled.listedVersion = version;
  }
  const responses: JobProgress[] = [];
  for (let first = 0; first < polled.pods.length; first += POLL_CONCURRENCY) {
    const batch = await Promise.all(
      polled.pods.slice(first, first + POLL_CONCURRENCY).map(readProgress),
    );
    responses.push(...batch.filter((response) => response !== null));
  }
  polled.haveAllResponded = responses.length >= (job.spec?.completions ?? 1);
  if (responses.length > 0) polled.progress = combineProgress(responses);
}

function toProgressSource({ status = {} }: Pod): ProgressSource | null {
  const { phase, podIP, containerStatuses } = status;
  if (phase === 'Running' && podIP !== undefined) return { address: podIP };
  if (phase !== 'Succeeded') return null;
  return { message: containerStatuses?.[0]?.state?.terminated?.message ?? '' };
}

/** Returns the progress of a pod. A pod that has succeeded has finished all of its runs. */
async function readProgress(source: ProgressSource): Promise<JobProgress | null> {
  if ('address' in source) return fetchProgress(source.address);
  const ending = parseTerminationMessage(source.message);
  if (ending === null || 'error' in ending) return null;
  const { runs, folder } = ending;
  return { phase: 'playing', runsDone: runs, runs, folder };
}

/** Combines the progress of a Job's pods. `responses` must not be empty. */
export function combineProgress(responses: readonly JobProgress[]): JobProgress {
  const problem = responses.find((response) => response.trouble !== undefined)?.trouble;
  const sum = (of: (response: JobProgress) => number) =>
    responses.map(of).reduce((a, b) => a + b, 0);
  return {
    phase: responses.find(({ phase }) => phase === 'playing')?.phase ?? responses[0].phase,
    // If a worker does not respond, the sum of `runsDone` omits that worker's assigned runs, even if other workers have
    // executed them. Each worker also counts all finished runs (`runsKnown`), so use that count if it is higher than
    // the sum.
    runsDone: Math.max(
      sum(({ runsDone }) => runsDone),
      ...responses.map(({ runsKnown = 0 }) => runsKnown),
    ),
    runs: sum(({ runs }) => runs),
    folder: responses.find(({ folder }) => folder !== null)?.folder ?? null,
    ...(problem && { trouble: problem }),
  };
}

const DEADLINE_MS = 2000;
const MAX_RESPONSE_LENGTH = 16 * 1024;

/**
 * Fetches a pod's progress. Returns null if the pod does not respond within `deadline` milliseconds, or if the response
 * is invalid.
 */
export function fetchProgress(
  address: string,
  port = PROGRESS_PORT,
  deadline = DEADLINE_MS,
): Promise<JobProgress | null> {
  return new Promise((resolve) => {
    const request = get(
      { host: address, port, path: '/progress', signal: AbortSignal.timeout(deadline) },
      (response) => {
        let text = '';
        response.setEncoding('utf8');
        response.on('data', (part: string) => {
          text += part;
          if (text.length > MAX_RESPONSE_LENGTH) request.destroy();
        });
        response.on('end', () => resolve(response.statusCode === 200 ? parseProgress(text) : null));
        response.on('error', () => resolve(null));
        response.on('close', () => resolve(null));
      },
    );
    request.on('error', () => resolve(null));
  });
}
