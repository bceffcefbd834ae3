/** What simulations and searches share as jobs: their states, their thread, and canceling. */
import { randomUUID } from 'node:crypto';
import { JobState } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { startThread } from '../../../../base/runtime/index.ts';
import { createNotifier, type Notifier } from './notifier.ts';
import { type JobEvent, type JobRequest, type JobResult, toFailure } from './run-job.ts';
import type { SearchRequest } from './run-search.ts';

/** Work that was submitted to this server. It is queued, running or finished. */
export interface ThreadJob {
  readonly id: string;
  /** Resolves with the result when the job ends. */
  readonly over: Promise<JobResult>;
  /** Wakes the clients that stream this job's progress whenever there is new progress. */
  readonly notifier: Notifier;
  isWaiting(): boolean;
  isOver(): boolean;
  start(): void;
  cancel(): void;
  /**
   * Returns the fields that the messages Job and Search share.
   *
   * @param before the number of jobs ahead of this job in the queue
   */
  status(before: number): { id: string; state: JobState; before: number; problem: string };
}

/** What a job tells its server. */
export interface JobListeners {
  /** Called when the job's state or progress changes. */
  onChange(): void;
  /** Receives log messages for the server's administrator. */
  notice(text: string): void;
}

const FINAL_STATES: Readonly<Record<JobResult['state'], JobState>> = {
  finished: JobState.FINISHED,
  canceled: JobState.CANCELED,
  failed: JobState.FAILED,
};

/**
 * Creates a queued job.
 *
 * @param name begins its messages in the log
 * @param onProgress receives the events of the thread that are about one kind of job
 */
export function createThreadJob(
  name: string,
  request: JobRequest | SearchRequest,
  onProgress: (event: JobEvent) => void,
  { onChange, notice }: JobListeners,
): ThreadJob {
  const id = randomUUID();
  const notifier = createNotifier();
  const over = Promise.withResolvers<JobResult>();
  let jobThread: JobThread | null = null;
  let state: JobState = JobState.WAITING;
  let problem = '';

  const isOver = () => state > JobState.PLAYING;

  function enter(next: JobState): void {
    state = next;
    notifier.notify();
    onChange();
  }

  function end(ending: JobResult): void {
    problem = ending.problem;
    if (ending.state === 'failed') notice(`${name}: ${ending.detail || ending.problem}`);
    over.resolve(ending);
    enter(FINAL_STATES[ending.state]);
  }

  function handleEvent(event: JobEvent): void {
    if (event.kind === 'notice') notice(`${name}: ${event.text}`);
    else if (event.kind === 'measured') enter(JobState.PLAYING);
    else onProgress(event);
  }

  return {
    id,
    over: over.promise,
    notifier,
    isOver,
    isWaiting: () => state === JobState.WAITING,
    status: (before) => ({ id, state, before: state === JobState.WAITING ? before : 0, problem }),
    start() {
      jobThread = startJobThread(request, handleEvent);
      void jobThread.ended.then(end);
      enter(JobState.MEASURING);
    },
    cancel() {
      if (isOver()) return;
      if (jobThread !== null) jobThread.cancel();
      else end({ state: 'canceled', problem: '', detail: '', cpuSeconds: 0 });
    },
  };
}

/** Work that runs in a separate thread. */
interface JobThread {
  /**
   * Resolves with the result when the thread has ended, and never rejects. If the work fails, the runs that had
   * already finished remain stored.
   */
  readonly ended: Promise<JobResult>;
  cancel(): void;
}

/** How long a canceled thread may take to stop before it is terminated, in milliseconds. */
const CANCEL_TIMEOUT_MS = 5000;

/**
 * Runs a request in a worker thread. `onEvent` receives every message from the thread except the last. The last
 * message carries the result, and resolves the promise `ended`.
 */
function startJobThread(request: unknown, onEvent: (event: JobEvent) => void): JobThread {
  const { promise, resolve } = Promise.withResolvers<JobResult>();
  let timer: NodeJS.Timeout | undefined;
  const thread = startThread(
    'src/apps/web-ui/server/jobs/run-job.worker',
    request,
    (event: JobEvent) => (event.kind === 'over' ? end(event) : onEvent(event)),
    (error) => end({ ...toFailure(error), cpuSeconds: 0 }),
  );
  let ending: JobResult | null = null;

  function end(found: JobResult): void {
    if (ending !== null) return;
    ending = found;
    clearTimeout(timer);
    // Resolve only after the thread has terminated, so that no more results are written once the job counts as ended.
    void thread.terminate().then(() => resolve(found));
  }

  return {
    ended: promise,
    cancel() {
      thread.postMessage('cancel');
      timer ??= setTimeout(
        () => end({ state: 'canceled', problem: '', detail: '', cpuSeconds: 0 }),
        CANCEL_TIMEOUT_MS,
      );
    },
  };
}
