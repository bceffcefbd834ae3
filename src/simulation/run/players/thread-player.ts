import { GossipError } from '../../../base/errors/index.ts';
import { startThread } from '../../../base/runtime/index.ts';
import { type Setup, toSetup } from '../../../model/setup.ts';
import type { PlayedRun } from '../../record/history.ts';
import type { RecordingPlayer, RecordingSetup } from './recording-player.ts';

/** A request to the worker thread: the setup (null if unchanged) and the repetitions to execute. */
export interface ThreadRequest {
  readonly setup: (Omit<RecordingSetup, 'host'> & { readonly host: Setup }) | null;
  readonly repetitions: readonly number[];
}

/**
 * A message from the worker thread. It sends progress updates and the result of each repetition, then either `over` or
 * the error that aborted the request. A GossipError is sent as its fields, because structured cloning would lose its
 * class.
 */
export type ThreadReply =
  | { readonly repetition: number; readonly result: PlayedRun }
  | { readonly over: true }
  | { readonly share: number }
  | { readonly error: unknown }
  | Pick<GossipError, 'code' | 'message' | 'reason'>;

/** The request in progress. */
interface Waiting {
  onResult(repetition: number, result: PlayedRun): void;
  onProgress?(share: number): void;
  resolve(): void;
  reject(error: unknown): void;
}

/** Creates an executor that runs in its own worker thread. Graphs and weights in shared memory are not copied. */
export function createThreadPlayer(): RecordingPlayer {
  let sent: RecordingSetup | null = null;
  let broken: unknown = null;
  let waiting: Waiting | null = null;
  const fail = (error: unknown) => {
    broken = error;
    waiting?.reject(error);
  };
  const worker = startThread('src/simulation/run/players/thread-executor.worker', null, fail);
  worker.on('message', (reply: ThreadReply) => {
    if ('error' in reply) waiting?.reject(reply.error);
    else if ('code' in reply) {
      waiting?.reject(
        new GossipError(reply.code, reply.message, { reason: reply.reason ?? undefined }),
      );
    } else if ('share' in reply) waiting?.onProgress?.(reply.share);
    else if ('over' in reply) waiting?.resolve();
    else waiting?.onResult(reply.repetition, reply.result);
  });

  const playAll: RecordingPlayer['playAll'] = (setup, repetitions, done, _, onProgress) => {
    return new Promise((resolve, reject) => {
      if (broken !== null) return reject(broken);
      let allDone = Promise.resolve();
      waiting = {
        reject,
        onProgress,
        resolve: () => void allDone.then(resolve),
        onResult(repetition, result) {
          allDone = allDone.then(() => done(repetition, result));
          allDone.catch(reject);
        },
      };
      worker.postMessage({
        setup: setup === sent ? null : { ...setup, host: toSetup(setup.host) },
        repetitions,
      } satisfies ThreadRequest);
      sent = setup;
    });
  };

  return {
    atOnce: 1,
    playAll,
    async play(setup, repetition) {
      const results: PlayedRun[] = [];
      await playAll(setup, [repetition], async (_, result) => void results.push(result));
      return results[0];
    },
    async close() {
      await worker.terminate();
    },
  };
}
