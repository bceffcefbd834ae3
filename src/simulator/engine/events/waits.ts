/**
 * Accounts for the time between the sending and the arrival of a message, so that a replay can say why an item was
 * late. Other runs do not call this code. Times are in microseconds.
 */
import type { Passage } from '../../model/time/network.ts';

/** What a connection can be waiting for before it sends its next segment. */
export type ConnectionWait = 'handshake' | 'window' | 'uplink' | 'retransmission';

/**
 * A part of a message's time. After it has left its sender, a message can also spend time on the `link`, in `jitter`,
 * behind an earlier message of its stream (`order`), and at a slow `receiver`.
 */
export type Wait = readonly [
  cause: ConnectionWait | 'link' | 'jitter' | 'order' | 'receiver',
  duration: number,
];

/** Measures what the messages of one connection wait for. A message is any object that identifies it. */
export interface Stopwatch {
  /** Says what the connection waits for from `time` on. */
  switchTo(cause: ConnectionWait, time: number): void;
  start(message: object, time: number): void;
  /** Says that every segment of a message has been sent once. From now on, it waits only for lost segments. */
  markSent(message: object, time: number): void;
  /** Returns the total time of each cause since `start`. The causes can have alternated. */
  stop(message: object, time: number): Wait[];
}

const CONNECTION_WAITS = ['handshake', 'window', 'uplink', 'retransmission'] as const;

/** Creates the stopwatch of a connection that is opened at `opened`, and first waits for `first`. */
export function createStopwatch(first: ConnectionWait, opened: number): Stopwatch {
  const totals = { handshake: 0, window: 0, uplink: 0, retransmission: 0 };
  const messages = new Map<object, { start: typeof totals; end?: typeof totals; sent?: number }>();
  let current = first;
  let since = opened;
  const read = (time: number) => ({ ...totals, [current]: totals[current] + time - since });
  return {
    switchTo(cause, time) {
      totals[current] += time - since;
      [current, since] = [cause, time];
    },
    start(message, time) {
      messages.set(message, { start: read(time) });
    },
    markSent(message, time) {
      const marks = messages.get(message)!;
      marks.end ??= read(time);
      marks.sent ??= time;
    },
    stop(message, time) {
      const { start, end = read(time), sent = time } = messages.get(message)!;
      messages.delete(message);
      end.retransmission += time - sent;
      return CONNECTION_WAITS.map((cause) => [cause, end[cause] - start[cause]]);
    },
  };
}

/** Splits the time from `left`, when a message left its sender, until `handled`, when its receiver gets it. */
export function listNetworkWaits(
  left: number,
  { opened, sent, latency, arrived, released }: Passage,
  handled: number,
): Wait[] {
  return [
    ['handshake', opened - left],
    ['retransmission', sent - opened],
    ['link', latency],
    ['jitter', arrived - sent - latency],
    ['order', released - arrived],
    ['receiver', handled - released],
  ];
}
