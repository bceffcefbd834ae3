import { create, type MessageInitShape } from '@bufbuild/protobuf';
import {
  type FollowSimulationResponseSchema,
  type JobSchema,
  RunPlaceSchema,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { runMessage } from '../stored/messages.ts';
import type { PreparedGraph, PreparedSimulation } from './prepare.ts';
import { createRoundBuffer, INITIAL_CURSOR } from './round-buffer.ts';
import { FOLLOWERS, PENDING_ROUNDS } from './round-sampler.ts';
import type { JobEvent, JobRequest } from './run-job.ts';
import { createThreadJob, type JobListeners, type ThreadJob } from './thread-job.ts';

export type JobMessage = MessageInitShape<typeof JobSchema>;
export type FollowMessage = MessageInitShape<typeof FollowSimulationResponseSchema>;

/** A simulation that was submitted to this server. */
export interface ServerJob extends ThreadJob {
  readonly kind: 'simulation';
  readonly folder: string;
  readonly graphs: readonly PreparedGraph[];
  /**
   * Returns the job's current state as a protobuf message.
   *
   * @param before the number of jobs ahead of this job in the queue
   */
  message(before: number): JobMessage;
  /** Yields progress until the job ends or the signal aborts. */
  follow(before: () => number, signal: AbortSignal): AsyncGenerator<FollowMessage>;
}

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
  listeners: JobListeners,
): ServerJob {
  const { simulation, seed, folder, graphs, timedOutcomes } = prepared;
  const roundBuffer = createRoundBuffer();
  const recent = createRecentRuns();
  const counters = new Int32Array(new SharedArrayBuffer(2 * Int32Array.BYTES_PER_ELEMENT));
  const complete = { ...request, simulation, seed, graphs, counters };
  const job = createThreadJob(folder, complete, handleEvent, listeners);
  const { notifier, isOver } = job;

  function handleEvent(event: JobEvent): void {
    switch (event.kind) {
      case 'run':
        roundBuffer.begin({ ...event, place: create(RunPlaceSchema, event.place) });
        break;
      case 'round':
        Atomics.sub(counters, PENDING_ROUNDS, 1);
        roundBuffer.add(event.round, event.values);
        notifier.notify();
        break;
      case 'rows':
        recent.add(event.rows.map((row) => runMessage(row, timedOutcomes)));
        notifier.notify();
        listeners.onChange();
    }
  }

  function message(before: number): JobMessage {
    return { ...describeJob(prepared), ...job.status(before), finished: recent.count };
  }

  return {
    ...job,
    kind: 'simulation',
    folder,
    graphs,
    message,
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
