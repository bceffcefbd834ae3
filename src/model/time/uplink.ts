/**
 * A node's uplink. All flows with queued data get equal shares of the bandwidth, and the messages within a flow are
 * sent in order. This is generalized processor sharing, computed with virtual time (Parekh and Gallager, 1993). With a
 * single flow, it reduces to FIFO.
 */
export interface Uplink<Message> {
  /**
   * Queues a message. Times are in microseconds, and must not decrease between calls.
   *
   * @param overtaken a message that is already queued. If given, the new message is inserted in front of `overtaken`
   * instead of at the end. `overtaken` must belong to the same flow, and must not be the flow's first message.
   */
  add(time: number, flow: number, bytes: number, message: Message, overtaken?: Message): void;
  /**
   * Returns when the next message finishes sending, rounded up to a whole microsecond, assuming that no more are added.
   * Returns Infinity if the queue is empty.
   */
  nextTime(): number;
  /** Returns the number of messages that have not finished sending. */
  size(): number;
  /** Returns the messages that have not finished sending. */
  backlog(): Message[];
  /** Counts the queued messages that satisfy `test`. */
  count(test: (message: Message) => boolean): number;
  /**
   * Removes and returns the next message. Call this at `nextTime`. Messages that finish at the same time are returned
   * in the order in which they were added.
   */
  take(): Message;
}

/**
 * A queued message. `finish` is its virtual finish time: the message has been fully sent when the uplink's virtual time
 * (`served`) reaches this value.
 */
interface QueuedMessage<Message> {
  readonly finish: number;
  readonly flow: number;
  readonly message: Message;
}

/**
 * Sent messages stay in the queue's array until at least this many have accumulated. Most uplinks are discarded before
 * they have sent this many messages, so compacting the array earlier would be wasted work.
 */
const MIN_COMPACTION = 32;

/** Creates an empty uplink. */
export function createUplink<Message>(bitsPerSecond: number): Uplink<Message> {
  const timePerByte = 8e6 / bitsPerSecond;
  /** Sorted by `finish`. The entries before index `first` have already been sent. */
  const waiting: QueuedMessage<Message>[] = [];
  let first = 0;
  /** The last message of each active flow. */
  const last = new Map<number, QueuedMessage<Message>>();
  /**
   * `served` is the virtual time: how many bytes a continuously active flow would have sent so far. `updated` is the
   * simulation time, in fractional microseconds, at which `served` was last computed.
   */
  let served = 0;
  let updated = 0;

  const leavesAt = () =>
    updated + Math.max(0, waiting[first].finish - served) * last.size * timePerByte;

  function insert(added: QueuedMessage<Message>): void {
    let place = waiting.length;
    while (place > first && waiting[place - 1].finish > added.finish) place--;
    if (place === waiting.length) waiting.push(added);
    else waiting.splice(place, 0, added);
    last.set(added.flow, added);
  }

  /** Removes and returns `message` and all later messages of its flow. */
  function withdraw(flow: number, message: Message): QueuedMessage<Message>[] {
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
    // Without the epsilon, floating-point error would make some messages one microsecond late.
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
