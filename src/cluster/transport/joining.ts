/** Joins the parts of one-way messages, in limited memory for all connections together. */
import { LARGEST_LIVE_MESSAGE } from '../../model/time/settings.ts';
import { garbage, type MessageHandler, refused, type TransportError } from './transport.ts';

/** Minimum length of a part before the last, in bytes. Shorter ones would take more memory than they count for. */
const SHORTEST_PART = 1024;

/** Joins the messages of one connection. */
export interface Joiner {
  /** Takes the next part. Throws TransportError `garbage` if it is too short, or its message too long. */
  add(part: Uint8Array, isLast: boolean): void;
  /** Frees the unfinished message. */
  clear(): void;
}

/**
 * Returns a function that creates the joiner of a connection. While unfinished messages have more than `most` bytes
 * together, the oldest is dropped, so that a stalled sender cannot block others. Its `onDropped` must end the connection.
 */
export function createJoiners(
  onMessage: MessageHandler,
  most: number,
): (onDropped: (error: TransportError) => void) => Joiner {
  /** A function that drops it for each unfinished message, the oldest first. */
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
      onDropped(refused('overloaded', `more than ${most / 2 ** 20} MiB are arriving at once`));
    }

    return {
      clear,
      add(part, isLast) {
        if (isLast && length === 0) return onMessage(part);
        if (length + part.length > LARGEST_LIVE_MESSAGE) {
          throw garbage(`a message is longer than ${LARGEST_LIVE_MESSAGE} bytes`);
        }
        if (isLast) {
          const message = Buffer.concat([...parts, part]);
          clear();
          return onMessage(message);
        }
        if (part.length < SHORTEST_PART) {
          throw garbage(`a part of a message is shorter than ${SHORTEST_PART} bytes`);
        }
        // A copy, since a view would keep its whole chunk of the stream.
        parts.push(new Uint8Array(part));
        length += part.length;
        held += part.length;
        unfinished.add(drop);
        while (held > most) unfinished.values().next().value!();
      },
    };
  };
}
