import { randomUUID } from 'node:crypto';
import { create, type MessageInitShape } from '@bufbuild/protobuf';
import {
  type FollowSimulationResponseSchema,
  type JobSchema,
  JobState,
  RunPlaceSchema,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { startThread } from '../../../../base/runtime/index.ts';
import { runMessage } from '../stored/messages.ts';
import { createNotifier, type Notifier } from './notifier.ts';
import type { PreparedGraph, PreparedSimulation } from './prepare.ts';
import { createRoundBuffer, INITIAL_CURSOR } from './round-buffer.ts';
import { FOLLOWERS, PENDING_ROUNDS } from './round-sampler.ts';
import { type JobEvent, type JobRequest, type JobResult, toFailure } from './run-job.ts';

export type JobMessage = MessageInitShape<typeof JobSchema>;
export type FollowMessage = MessageInitShape<typeof FollowSimulationResponseSchema>;

/** A simulation that was submitted to this server. It is queued, running or finished. */
export interface ServerJob {
  readonly id: string;
  readonly folder: string;
  readonly graphs: readonly PreparedGraph[];
  /** Resolves with the result when the job ends. */
  readonly over: Promise<JobResult>;
  isWaiting(): boolean;
  isOver(): boolean;
  start(): void;
  cancel(): void;
  /**
   * Returns the job's current state as a protobuf message.
   *
   * @param before the number of jobs ahead of this job in the queue
   */
  message(before: number): JobMessage;
  /** Yields progress until the job ends or the signal aborts. */
  follow(before: () => number, signal: AbortSignal): AsyncGenerator<FollowMessage>;
  /** Wakes the clients that stream this job's progress whenever there is new progress. */
  readonly notifier: Notifier;
}

interface JobEvents {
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

/** Returns the fields of the message Job that are known before the simulation starts. */
export function describeJob(prepared: PreparedSimulation) {
  const { name, folder, algorithm, protocol, runs } = prepared;
  const graphs = prepared.graphs.map(({ source }) => source.name);
  const isTimed = prepared.timedOutcomes !== undefined;
  return { name, folder, algorithm, protocol, graphs, runs, isTimed };
}

/**
 * Creates a queued job.
 *
 * @param request the options for running the simulation
 */
export function createJob(
  prepared: PreparedSimulation,
  request: Omit<JobRequest, 'simulation' | 'seed' | 'graphs' | 'counters'>,
  { onChange, notice }: JobEvents,
): ServerJob {
  const id = randomUUID();
  const { folder, graphs, timedOutcomes } = prepared;
  const notifier = createNotifier();
  const roundBuffer = createRoundBuffer();
  const recent = createRecentRuns();
  const over = Promise.withResolvers<JobResult>();
  const counters = new Int32Array(new SharedArrayBuffer(2 * Int32Array.BYTES_PER_ELEMENT));
  let jobThread: JobThread | null = null;
  let state: JobState = JobState.WAITING;
  let problem = '';

  const isOver = () => state > JobState.PLAYING;

  function changed(): void {
    notifier.notify();
    onChange();
  }

  function end(ending: JobResult): void {
    state = FINAL_STATES[ending.state];
    problem = ending.problem;
    if (ending.state === 'failed') notice(`${folder}: ${ending.detail || ending.problem}`);
    over.resolve(ending);
    changed();
  }

  function handleEvent(event: JobEvent): void {
    switch (event.kind) {
      case 'notice':
        notice(`${folder}: ${event.text}`);
        break;
      case 'run':
        roundBuffer.begin({ ...event, place: create(RunPlaceSchema, event.place) });
        break;
      case 'round':
        Atomics.sub(counters, PENDING_ROUNDS, 1);
        roundBuffer.add(event.round, event.values);
        notifier.notify();
        break;
      case 'measured':
        state = JobState.PLAYING;
        changed();
        break;
      case 'rows':
        recent.add(event.rows.map((row) => runMessage(row, timedOutcomes)));
        changed();
    }
  }

  function message(before: number): JobMessage {
    return {
      ...describeJob(prepared),
      id,
      state,
      before: state === JobState.WAITING ? before : 0,
      finished: recent.count,
      problem,
    };
  }

  return {
    id,
    folder,
    graphs,
    over: over.promise,
    notifier,
    isOver,
    isWaiting: () => state === JobState.WAITING,
    message,
    start() {
      state = JobState.MEASURING;
      const { simulation, seed } = prepared;
      jobThread = startJobThread({ ...request, simulation, seed, graphs, counters }, handleEvent);
      void jobThread.ended.then(end);
      changed();
    },
    cancel() {
      if (isOver()) return;
      if (jobThread !== null) jobThread.cancel();
      else end({ state: 'canceled', problem: '', detail: '', cpuSeconds: 0 });
    },
    async *follow(before, signal) {
      let cursor = INITIAL_CURSOR;
      let sent = 0;
      signal.addEventListener('abort', notifier.notify);
      Atomics.add(counters, FOLLOWERS, 1);
      try {
        while (!signal.aborted) {
          const notified = notifier.next();
          const isLast = isOver();
          const read = roundBuffer.read(cursor);
          cursor = read.cursor;
          const newRuns = recent.since(sent);
          sent = recent.count;
          yield { job: message(before()), runs: newRuns, part: read.part ?? undefined };
          if (isLast) return;
          await notified;
        }
      } finally {
        Atomics.sub(counters, FOLLOWERS, 1);
        signal.removeEventListener('abort', notifier.notify);
      }
    },
  };
}

/** A simulation that runs in a separate thread. */
interface JobThread {
  /**
   * Resolves with the result when the thread has ended, and never rejects. If the simulation fails, the runs that had
   * already finished remain stored.
   */
  readonly ended: Promise<JobResult>;
  cancel(): void;
}

/** How long a canceled thread may take to stop before it is terminated, in milliseconds. */
const CANCEL_TIMEOUT_MS = 5000;

/**
 * Runs a simulation in a worker thread. `onEvent` receives every message from the thread except the last. The last
 * message carries the result, and resolves the promise `ended`.
 */
function startJobThread(request: JobRequest, onEvent: (event: JobEvent) => void): JobThread {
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

type RunMessage = ReturnType<typeof runMessage>;

/** The most recently finished runs of a job. Each reader keeps track of its own position in the list. */
interface RecentRuns {
  add(finished: readonly RunMessage[]): void;
  /** The total number of finished runs, including runs that were dropped from the list. */
  readonly count: number;
  /** Returns the runs from index `from` on, except those that were already dropped from the list. */
  since(from: number): RunMessage[];
}

/** When the list of recent runs reaches twice this length, it is trimmed back to this many runs. */
const RECENT_RUNS = 2000;

/** Creates an empty list of runs. */
function createRecentRuns(): RecentRuns {
  let runs: RunMessage[] = [];
  let dropped = 0;
  return {
    add(finished) {
      for (const run of finished) runs.push(run);
      if (runs.length < 2 * RECENT_RUNS) return;
      dropped += runs.length - RECENT_RUNS;
      runs = runs.slice(-RECENT_RUNS);
    },
    get count() {
      return dropped + runs.length;
    },
    since: (from) => runs.slice(Math.max(0, from - dropped)),
  };
}
