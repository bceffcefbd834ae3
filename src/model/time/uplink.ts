/**
 * A node's uplink. The peers to which it has something to send get equal shares, and each peer's messages leave in
 * order. This is generalized processor sharing, computed with virtual time (Parekh and Gallager, 1993).
 */
export interface Uplink<Message> {
  /** Adds a message. Times are in microseconds, and must not decrease. */
  add(time: number, peer: number, bytes: number, message: Message): void;
  /** Returns the first whole microsecond at which the next message has left, if none is added; Infinity: there is none. */
  nextTime(): number;
  /** Returns the number of messages that have not left. */
  size(): number;
  /** Returns those messages. */
  backlog(): Message[];
  /** Takes the next message, at its `nextTime`. Of those that have left at the same time, the first added is next. */
  take(): Message;
}

/** A message with the number of bytes that each active peer will have got when it has left. */
interface Waiting<Message> {
  readonly finish: number;
  readonly peer: number;
  readonly message: Message;
}

/** Creates an empty uplink. */
export function createUplink<Message>(bitsPerSecond: number): Uplink<Message> {
  const timePerByte = 8e6 / bitsPerSecond;
  /** By `finish`. Those before `first` have left. */
  const waiting: Waiting<Message>[] = [];
  let first = 0;
  /** The last message of each active peer. */
  const last = new Map<number, Waiting<Message>>();
  /** Virtual time: the bytes that each active peer has got by the time `updated`, which is not rounded. */
  let served = 0;
  let updated = 0;

  const leavesAt = () =>
    updated + Math.max(0, waiting[first].finish - served) * last.size * timePerByte;

  return {
    add(time, peer, bytes, message) {
      served = last.size === 0 ? 0 : served + (time - updated) / (last.size * timePerByte);
      updated = time;
      const finish = Math.max(served, last.get(peer)?.finish ?? 0) + bytes;
      const added = { finish, peer, message };
      let place = waiting.length;
      while (place > first && waiting[place - 1].finish > finish) place--;
      waiting.splice(place, 0, added);
      last.set(peer, added);
    },
    // Without the margin, the rounding of fractions would make some messages a microsecond late.
    nextTime: () => (last.size === 0 ? Infinity : Math.ceil(leavesAt() - 1e-3)),
    size: () => waiting.length - first,
    backlog: () => waiting.slice(first).map(({ message }) => message),
    take() {
      updated = leavesAt();
      const next = waiting[first++];
      served = Math.max(served, next.finish);
      if (last.get(next.peer) === next) last.delete(next.peer);
      if (2 * first >= waiting.length) {
        waiting.splice(0, first);
        first = 0;
      }
      return next.message;
    },
  };
}
