import { GossipError, type Message } from '../../base/errors/index.ts';

/**
 * The error of a node whose handlers only forward events, such as to a user's program. The driver reports it without
 * the handler's name, which would mean nothing to that user.
 */
export class NodeFailure extends GossipError {
  constructor(text: Message, options?: ErrorOptions) {
    super('input', text, options);
  }
}
