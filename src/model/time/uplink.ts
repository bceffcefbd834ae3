/**
 * A node's uplink. The flows that have something to send get equal shares, and each flow's messages leave in order.
 * This is generalized processor sharing, computed with virtual time (Parekh and Gallager, 1993). With a single flow, it
 * is first in, first out.
 */
export interface Uplink<Message> {
  /**
   * Adds a message. Times are in microseconds, and must not decrease.
   *
   * @param overtaken a message of the same flow, other than its first, that it goes in front of
   */
  add(time: number, flow: number, bytes: number, message: Message, overtaken?: Message): void;
  /** Returns the first whole microsecond at which the next message has left, if none is added; Infinity: there is none. */
  nextTime(): number;
  /** Returns the number of messages that have not left. */
  size(): number;
  /** Returns those messages. */
  backlog(): Message[];
  /** Returns how many of them pass a test. */
  count(test: (message: Message) => boolean): number;
  /** Takes the next message, at its `nextTime`. Of those that have left at the same time, the first added is next. */
  take(): Message;
}

/** A message with the number of bytes that each active flow will have got when it has left. */
interface Waiting<Message> {
  readonly finish: number;
  readonly flow: number;
  readonly message: Message;
}

/** Most uplinks are dropped after fewer messages, so removing those that have left would be wasted work. */
const MIN_COMPACTION = 32;

/** Creates an empty uplink. */
export function createUplink<Message>(bitsPerSecond: number): Uplink<Message> {
  const timePerByte = 8e6 / bitsPerSecond;
  /** By `finish`. Those before `first` have left. */
  const waiting: Waiting<Message>[] = [];
  let first = 0;
  /** The last message of each active flow. */
  const last = new Map<number, Waiting<Message>>();
  /** Virtual time: the bytes that each active flow has got by the time `updated`, which is not rounded. */
  let served = 0;
  let updated = 0;

  const leavesAt = () =>
    updated + Math.max(0, waiting[first].finish - served) * last.size * timePerByte;

  function insert(added: Waiting<Message>): void {
    let place = waiting.length;
    while (place > first && waiting[place - 1].finish > added.finish) place--;
    if (place === waiting.length) waiting.push(added);
    else waiting.splice(place, 0, added);
    last.set(added.flow, added);
  }

  /** Removes and returns the messages of a flow from this one on. */
  function withdraw(flow: number, message: Message): Waiting<Message>[] {
    const rest = waiting.splice(waiting.findLastIndex((entry) => entry.message === message));
    for (const entry of rest) if (entry.flow !== flow) waiting.push(entry);
    last.set(flow, waiting.findLast((entry) => entry.flow === flow)!);
    return rest.filter((entry) => entry.flow === flow);
  }

  return {
    add(time, flow, bytes, message, overtaken) {
      served = last.size === 0 ? 0 : served + (time - updated) / (last.size * timePerByte);
      updated = time;
      const later = overtaken === undefined ? null : withdraw(flow, overtaken);
      insert({ finish: Math.max(served, last.get(flow)?.finish ?? 0) + bytes, flow, message });
      if (later !== null)
        for (const entry of later) insert({ ...entry, finish: entry.finish + bytes });
    },
    // Without the margin, the rounding of fractions would make some messages a microsecond late.
    nextTime: () => (last.size === 0 ? Infinity : Math.ceil(leavesAt() - 1e-3)),
    size: () => waiting.length - first,
    backlog: () => waiting.slice(first).map(({ message }) => message),
    count(test) {
      let count = 0;
      for (let place = first; place < waiting.length; place++)
        if (test(waiting[place].message)) count++;
      return count;
    },
    take() {
      updated = leavesAt();
      const next = waiting[first++];
      served = Math.max(served, next.finish);
      if (last.get(next.flow) === next) last.delete(next.flow);
      if (first >= MIN_COMPACTION && 2 * first >= waiting.length) {
        waiting.splice(0, first);
        first = 0;
      }
      return next.message;
    },
  };
}
