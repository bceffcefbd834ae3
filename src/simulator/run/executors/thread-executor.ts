import { GossipError } from '../../../base/errors/index.ts';
import { startThread } from '../../../base/runtime/index.ts';
import { type Setup, toSetup } from '../../model/setup.ts';
import type { CompletedRun } from '../../record/history.ts';
import type { RecordingExecutor, RecordingSetup } from './recording-executor.ts';

/** A request to the worker thread: the setup (null if unchanged) and the repetitions to execute. */
export interface ThreadRequest {
  readonly setup: (Pick<RecordingSetup, 'run'> & { readonly host: Setup }) | null;
  readonly repetitions: readonly number[];
}

/**
 * A message from the worker thread. For each request, the worker sends progress updates and the result of each
 * repetition. It ends with either `over` or the error that aborted the request. A GossipError is sent as a plain object
 * with its fields, because structured cloning would lose its class.
 */
export type ThreadReply =
  | { readonly repetition: number; readonly result: CompletedRun }
  | { readonly over: true }
  | { readonly share: number }
  | { readonly error: unknown }
  | Pick<GossipError, 'code' | 'text' | 'reason'>;

/** The request in progress. */
interface PendingRequest {
  onResult(repetition: number, result: CompletedRun): void;
  onProgress?(share: number): void;
  resolve(): void;
  reject(error: unknown): void;
}

/** Creates an executor that runs in its own worker thread. Graphs and weights in shared memory are not copied. */
export function createThreadExecutor(): RecordingExecutor {
  let sent: RecordingSetup | null = null;
  let broken: unknown = null;
  let pending: PendingRequest | null = null;
  const fail = (error: unknown) => {
    broken ??= error;
    pending?.reject(error);
  };
  const receive = (reply: ThreadReply) => {
    if ('error' in reply) pending?.reject(reply.error);
    else if ('code' in reply) {
      pending?.reject(
        new GossipError(reply.code, reply.text, { reason: reply.reason ?? undefined }),
      );
    } else if ('share' in reply) pending?.onProgress?.(reply.share);
    else if ('over' in reply) pending?.resolve();
    else pending?.onResult(reply.repetition, reply.result);
  };
  const worker = startThread(
    'src/simulator/run/executors/thread-executor.worker',
    null,
    receive,
    fail,
  );

  const executeAll: RecordingExecutor['executeAll'] = (setup, repetitions, done, _, onProgress) => {
    return new Promise((resolve, reject) => {
      if (broken !== null) return reject(broken);
      let allDone = Promise.resolve();
      pending = {
        reject,
        onProgress,
        resolve: () => void allDone.then(resolve),
        onResult(repetition, result) {
          allDone = allDone.then(() => done(repetition, result));
          allDone.catch(reject);
        },
      };
      worker.postMessage({
        setup: setup === sent ? null : { run: setup.run, host: toSetup(setup.host) },
        repetitions,
      } satisfies ThreadRequest);
      sent = setup;
    });
  };

  return {
    atOnce: 1,
    executeAll,
    async execute(setup, repetition) {
      const results: CompletedRun[] = [];
      await executeAll(setup, [repetition], async (_, result) => void results.push(result));
      return results[0];
    },
    async close() {
      await worker.terminate();
    },
  };
}
