import { GossipError, type Message } from '../../../base/errors/index.ts';

/**
 * The error of a node whose handlers only forward events, such as to a user's program. The driver reports it without
 * the handler's name, which would mean nothing to that user.
 */
export class NodeFailure extends GossipError {
  constructor(text: Message, options?: ErrorOptions) {
    super('input', text, options);
  }
}

/** The cause of the error of a run whose node was stopped, because it worked for too long without letting time pass. */
export class StuckHandler extends Error {}

/** Checks whether an error or one of its causes is a `StuckHandler`. */
export function isStuck(error: unknown): boolean {
  return error instanceof StuckHandler || (error instanceof Error && isStuck(error.cause));
}
