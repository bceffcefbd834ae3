import type { Code } from '@connectrpc/connect';
import { GossipError } from '../base/errors/index.ts';

/** A failed call. It is not a ConnectError, because a node loads Connect and protobuf only once it is called. */
export class CallError extends Error {
  readonly status: keyof typeof Code;

  constructor(message: string, status: keyof typeof Code) {
    super(message);
    this.status = status;
  }
}

export function throwIfStopping(stopping: AbortSignal): void {
  if (stopping.aborted) throw new CallError('the node is stopping', 'Unavailable');
}

/** Throws a `CallError` again as the GossipError that a program gets. */
export function throwForProgram(cause: unknown): never {
  if (!(cause instanceof CallError)) throw cause;
  const isInput = cause.status === 'InvalidArgument' || cause.status === 'FailedPrecondition';
  throw new GossipError(isInput ? 'input' : 'failed', cause.message, { cause });
}

/** Runs a synchronous action, and throws its errors with `throwForProgram`. */
export function forProgram<Result>(act: () => Result): Result {
  try {
    return act();
  } catch (cause) {
    throwForProgram(cause);
  }
}
