/** Reassembles one-way messages from their parts, with one memory limit shared by all connections. */
import { MAX_LIVE_MESSAGE_BYTES } from '../../simulator/model/time/settings.ts';
import { garbage, type MessageHandler, refused, type TransportError } from './transport.ts';

/**
 * Minimum length of every part of a message except the last, in bytes. Each stored part has a fixed memory overhead.
 * With shorter parts, the real memory use could far exceed the number of bytes that count toward the limit.
 */
const MIN_PART_BYTES = 1024;

export interface Reassembler {
  /** Adds the next part. Throws TransportError `garbage` if the part is too short or the message is too long. */
  add(part: Uint8Array, isLast: boolean): void;
  /** Discards the partially received message. */
  clear(): void;
}

/**
 * Returns a factory that creates a reassembler for each connection. Whenever the partially received messages of all
 * connections exceed `maxBytes` bytes in total, the oldest of these messages is dropped. This keeps a stalled sender
 * from blocking other senders. The connection that loses a message is notified through its `onDropped` callback, which
 * must close the connection.
 */
export function createReassemblerFactory(
  onMessage: MessageHandler,
  maxBytes: number,
): (onDropped: (error: TransportError) => void) => Reassembler {
  /** The `drop` function of each partial message, oldest first. */
  const unfinished = new Set<() => void>();
  let held = 0;

  return (onDropped) => {
    let parts: Uint8Array[] = [];
    let length = 0;

    function clear(): void {
      unfinished.delete(drop);
      held -= length;
      [parts, length] = [[], 0];
    }

    function drop(): void {
      clear();
      onDropped(
        refused(
          'overloaded',
          `the partially received messages exceed ${maxBytes / 2 ** 20} MiB in total`,
        ),
      );
    }

    return {
      clear,
      add(part, isLast) {
        if (isLast && length === 0) return onMessage(part);
        if (length + part.length > MAX_LIVE_MESSAGE_BYTES) {
          throw garbage(`a message is longer than ${MAX_LIVE_MESSAGE_BYTES} bytes`);
        }
        if (isLast) {
          const message = Buffer.concat([...parts, part]);
          clear();
          return onMessage(message);
        }
        if (part.length < MIN_PART_BYTES) {
          throw garbage(`a part of a message is shorter than ${MIN_PART_BYTES} bytes`);
        }
        // Copy the part, because a view would keep the whole underlying chunk in memory.
        parts.push(new Uint8Array(part));
        length += part.length;
        held += part.length;
        unfinished.add(drop);
        while (held > maxBytes) unfinished.values().next().value!();
      },
    };
  };
}
