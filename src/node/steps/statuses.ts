import { Code, ConnectError } from '@connectrpc/connect';
import { CallError } from '../../server/call-error.ts';

/** Throws an error of the controller again as a ConnectError, which reaches the caller with its status. */
export function throwAsStatus(error: unknown): never {
  throw error instanceof CallError ? new ConnectError(error.message, Code[error.status]) : error;
}

/** Runs a synchronous action, and throws its errors with `throwAsStatus`. */
export function withStatus<Result>(act: () => Result): Result {
  try {
    return act();
  } catch (error) {
    throwAsStatus(error);
  }
}
