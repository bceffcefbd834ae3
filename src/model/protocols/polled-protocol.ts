import type { TimedNode, TimedProtocol, TimedValues } from './timed-protocol.ts';

/**
 * A timed protocol whose nodes cannot report deliveries as they happen, so that the engine has to ask for their items.
 * Programs that follow Maelstrom's node protocol are of this kind. It is not part of the plugin API.
 */
export interface PolledProtocol extends TimedProtocol {
  /** Makes the node call `deliver(item, null)` for each item that it has and has not yet reported. */
  readItems(node: TimedNode<unknown, unknown, unknown, TimedValues>): void;
  /** Returns the items that a node listed in its latest reply. After `end`, that reply is up to date. */
  listItems(state: unknown): readonly number[];
  /** Returns the numbers in a message or timer that may be items. */
  findItems(payload: unknown): Iterable<number>;
}

/** Returns whether the engine has to ask a protocol's nodes for their items. */
export function isPolled(protocol: object): protocol is PolledProtocol {
  return 'readItems' in protocol && 'findItems' in protocol;
}
