/** The limits on calls, which the gate and the fetch handler share. */
export const GATE_LIMITS = {
  /** Maximum number of open calls from unauthenticated callers. */
  unauthenticated: 2048,
  /** The read timeout, in milliseconds. It restarts each time another 64 KiB of a message has arrived. */
  patience: 10_000,
};

/** The most streaming calls on one HTTP/2 connection. */
export const MAX_STREAMS_PER_CONNECTION = 256;

/** The methods whose one message may exceed the usual 64 KiB, by path, each with its limit in bytes. */
export type MessageLimits = Readonly<Record<string, number>>;

/** The bytes beyond the usual limit that all such messages may hold while they arrive. */
const MAX_EXCESS_BYTES = 32 * 1024 * 1024;

/** The share of one message. */
export interface Reservation {
  /** Counts more bytes of the message, and returns whether there is room for them. */
  reserve(bytes: number): boolean;
  release(): void;
}

/**
 * Creates a budget for the messages in progress, and returns a function that admits one more.
 *
 * @param free the bytes of each message that do not count, so that a used-up budget blocks no small message
 */
export function createMessageBudget(free: number, total = MAX_EXCESS_BYTES): () => Reservation {
  let reserved = 0;
  return () => {
    let size = 0;
    const excess = (bytes: number) => Math.max(bytes - free, 0);
    return {
      reserve(bytes) {
        const more = excess(size + bytes) - excess(size);
        if (reserved + more > total) return false;
        reserved += more;
        size += bytes;
        return true;
      },
      release() {
        reserved -= excess(size);
        size = 0;
      },
    };
  };
}
