import { Code, ConnectError } from '@connectrpc/connect';
import { CallError } from '../../server/call-error.ts';

/** Throws an error of the controller again as a ConnectError, which reaches the caller with its status. */
export function throwAsStatus(
  error: unknown,
  details?: ConstructorParameters<typeof ConnectError>[3],
): never {
  if (!(error instanceof CallError)) throw error;
  throw new ConnectError(error.message, Code[error.status], undefined, details);
}

/** Runs a synchronous action, and throws its errors with `throwAsStatus`. */
export function withStatus<Result>(act: () => Result): Result {
  try {
    return act();
  } catch (error) {
    throwAsStatus(error);
  }
}
