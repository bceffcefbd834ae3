import { CallError, throwIfStopping } from '../../server/call-error.ts';
import type { IsAbandoned } from './turns.ts';

/** A working runner never sends this many calls at once. */
const MAX_CALLS = 1000;

/** Executes calls one at a time. One that is abandoned while it waits is dropped, and one that has begun is finished. */
export interface CallQueue {
  enqueue<T>(call: () => Promise<T> | T, isAbandoned?: IsAbandoned): Promise<T>;
  drain(): Promise<void>;
}

export function createCallQueue(stopping: AbortSignal): CallQueue {
  let calls = 0;
  let last: Promise<unknown> = Promise.resolve();
  return {
    async enqueue(call, isAbandoned) {
      throwIfStopping(stopping);
      if (calls === MAX_CALLS)
        throw new CallError(`${calls} calls are already waiting`, 'ResourceExhausted');
      calls++;
      const done = last
        .then(() => {
          throwIfStopping(stopping);
          if (isAbandoned?.())
            throw new CallError('the call was dropped before it began', 'DeadlineExceeded');
          return call();
        })
        .finally(() => calls--);
      last = done.catch(() => {});
      return done;
    },
    drain: async () => void (await last),
  };
}
