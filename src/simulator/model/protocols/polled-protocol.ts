import type { TimedNode, TimedProtocol, TimedValues } from './timed-protocol.ts';

/** How long a program may take to answer `init` or `read`, in milliseconds. Maelstrom allows as much for `init`. */
export const REPLY_TIMEOUT_MS = 10_000;

/**
 * A timed protocol whose nodes cannot report deliveries as they happen, so that the engine has to ask for their items.
 * Programs that follow Maelstrom's node protocol are of this kind. It is not part of the plugin API.
 */
export interface PolledProtocol extends TimedProtocol {
  /** Makes the node call `deliver(item, null)` for each item that it has and has not yet reported. */
  readItems(node: TimedNode<unknown, unknown, unknown, TimedValues>): void;
  /** Returns the items that a node listed in its latest reply. `end` reads the node once more. */
  listItems(state: unknown): readonly number[];
  /** Returns when the first read after that reply was sent, in milliseconds since the nodes started; undefined if none was. */
  findUnanswered?(state: unknown): number | undefined;
  /** Returns the numbers in a message or timer that may be items. */
  findItems(payload: unknown): Iterable<number>;
}

/** Returns whether the engine has to ask a protocol's nodes for their items. */
export function isPolled(protocol: object): protocol is PolledProtocol {
  return 'readItems' in protocol && 'findItems' in protocol;
}
