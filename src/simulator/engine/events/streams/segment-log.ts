/**
 * Remembers when the unacknowledged segments of each stream left. Times are in microseconds.
 *
 * Looking up a stream for every message would slow small messages by a third, so segments are only appended to one
 * array, in bursts. A burst is a series of segments that a node sends to different peers at one instant. No stream has
 * more unacknowledged segments than its sender has recent bursts, so the log is read only if there are many of those.
 */
import type { Delay } from '../../../model/time/latency.ts';

/** The recent segments of a run. A segment is unacknowledged up to one round trip after it left. */
export interface SegmentLog {
  /**
   * Adds a segment that leaves now. Returns false instead if its stream is at the limit of unacknowledged segments.
   * Times must not decrease between calls.
   */
  add(from: number, to: number, now: number): boolean;
  /** Removes a stream's unacknowledged segments, and returns when they left, in ascending order. */
  take(from: number, to: number, now: number): number[];
  /** Removes the segments that a node has sent. */
  forget(node: number): void;
}

/** The longest round trip that a log can handle, since it stores the times between bursts in 31 bits. */
export const MAX_LOGGED_ROUND_TRIP = 2 ** 31 - 1;

/**
 * A burst begins with a header, which its peers follow. The header has the time since the sender's previous burst, as
 * its bitwise complement so that it also ends the burst before, and the distance to that burst, or 0 if there is none.
 */
const HEADER = 2;
const NONE = -1;
/**
 * The fields of a sender. `TIME` and `POSITION` are those of its latest burst. `BURSTS` counts its bursts since it was
 * silent for a round trip. `LATER_PEERS` has the bit `peer % 32` for each peer of those that were not quiet.
 */
const TIME = 0;
const POSITION = 1;
const BURSTS = 2;
const LATER_PEERS = 3;
const FIELDS = 4;
/** A sender's segments move to an index once a search reads more than this many, so that a hub costs linear time. */
const MAX_SEARCHED = 256;

/** Creates an empty log that holds at most `limit` unacknowledged segments for each stream. */
export function createSegmentLog(
  nodeCount: number,
  { roundTrip, maxRoundTrip }: { readonly roundTrip: Delay; readonly maxRoundTrip: number },
  limit: number,
): SegmentLog {
  /** Positions count from the start of the run, and `entries[0]` has the position `base`. */
  const log = { entries: new Int32Array(256), length: 0, base: 0, mark: 0, markTime: 0 };
  /** The current burst. A sender's first `limit - 1` bursts are quiet: they leave room for one more segment to any peer. */
  const burst = { id: 0, from: NONE, time: 0, isQuiet: true };
  const senders = new Float64Array(FIELDS * nodeCount).fill(-Infinity);
  /** For each node, the latest burst that has sent to it. */
  const receivers = new Int32Array(nodeCount);
  /** The times of indexed segments, by sender and then by receiver. These senders no longer use the array. */
  const indexed = new Map<number, Map<number, number[]>>();

  function beginBurst(from: number, now: number): void {
    const at = FIELDS * from;
    const elapsed = now - senders[at + TIME];
    const isFirst = elapsed > maxRoundTrip;
    if (isFirst) reset(from);
    if (log.length + HEADER >= log.entries.length || now - log.markTime > maxRoundTrip)
      makeRoom(now);
    const position = log.base + log.length;
    log.entries[log.length] = isFirst ? ~0 : ~elapsed;
    log.entries[log.length + 1] = isFirst ? 0 : position - senders[at + POSITION];
    senders[at + TIME] = now;
    senders[at + POSITION] = position;
    log.length += HEADER;
    burst.id = (burst.id + 1) | 0;
    burst.from = from;
    burst.time = now;
    burst.isQuiet = ++senders[at + BURSTS] < limit;
  }

  function reset(node: number): void {
    senders[FIELDS * node + TIME] = -Infinity;
    senders[FIELDS * node + BURSTS] = 0;
    senders[FIELDS * node + LATER_PEERS] = 0;
    if (indexed.size > 0) indexed.delete(node);
  }

  /** Drops the entries before the mark once it is a round trip old. Grows the array if it is then nearly full. */
  function makeRoom(now: number): void {
    if (now - log.markTime > maxRoundTrip) {
      log.entries.copyWithin(0, log.mark, log.length);
      log.base += log.mark;
      log.length -= log.mark;
      log.mark = log.length;
      log.markTime = now;
    }
    if (log.length + HEADER < log.entries.length) return;
    const entries = new Int32Array(2 * log.entries.length);
    entries.set(log.entries);
    log.entries = entries;
  }

  /** Visits a sender's segments from `since` on, the latest burst first. Returns how many there are. */
  function visit(from: number, since: number, onEntry: (at: number, time: number) => void): number {
    const { entries, length, base } = log;
    let count = 0;
    let start = senders[FIELDS * from + POSITION] - base;
    for (let time = senders[FIELDS * from + TIME]; time >= since; start -= entries[start + 1]) {
      for (let at = start + HEADER; at < length && entries[at] >= 0; at++, count++)
        onEntry(at, time);
      time = entries[start + 1] === 0 ? -Infinity : time - ~entries[start];
    }
    return count;
  }

  /** Returns when a stream's unacknowledged segments left, in ascending order, and removes them if asked to. */
  function find(from: number, to: number, now: number, removes: boolean): number[] {
    const since = now - roundTrip(from, to);
    const streams = indexed.get(from);
    if (streams !== undefined) {
      const times = streams.get(to) ?? [];
      if (removes) streams.delete(to);
      return times.filter((time) => time >= since);
    }
    const times: number[] = [];
    const searched = visit(from, since, (at, time) => {
      if (log.entries[at] !== to) return;
      times.unshift(time);
      // No stream leads to its own sender.
      if (removes) log.entries[at] = from;
    });
    if (searched > MAX_SEARCHED) index(from, now);
    return times;
  }

  function index(from: number, now: number): void {
    const streams = new Map<number, number[]>();
    visit(from, now - maxRoundTrip, (at, time) => {
      const to = log.entries[at];
      streams.set(to, [time].concat(streams.get(to) ?? []));
    });
    indexed.set(from, streams);
    senders[FIELDS * from + BURSTS] = limit;
    if (burst.from === from) burst.isQuiet = false;
  }

  function append(to: number): boolean {
    receivers[to] = burst.id;
    log.entries[log.length++] = to;
    return true;
  }

  /** Adds any segment. `add` itself handles only those that continue a quiet burst. */
  function addWithChecks(from: number, to: number, now: number): boolean {
    if (from !== burst.from || now !== burst.time || receivers[to] === burst.id)
      beginBurst(from, now);
    if (log.length === log.entries.length) makeRoom(now);
    if (burst.isQuiet) return append(to);
    const peers = senders[FIELDS * from + LATER_PEERS];
    senders[FIELDS * from + LATER_PEERS] = peers | (1 << to);
    if ((peers & (1 << to)) === 0 && !indexed.has(from)) return append(to);
    const times = find(from, to, now, false);
    if (times.length >= limit) return false;
    const streams = indexed.get(from);
    if (streams === undefined) return append(to);
    streams.set(to, times.concat(now));
    return true;
  }

  return {
    add(from, to, now) {
      const continues =
        from === burst.from &&
        now === burst.time &&
        burst.isQuiet &&
        receivers[to] !== burst.id &&
        log.length < log.entries.length;
      return continues ? append(to) : addWithChecks(from, to, now);
    },
    take: (from, to, now) => find(from, to, now, true),
    forget(node) {
      reset(node);
      burst.from = NONE;
    },
  };
}
