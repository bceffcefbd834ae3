import type { Code } from '@connectrpc/connect';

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
