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
   * instead of at the end, which takes time in proportion to the flow's length. `overtaken` must belong to the same
   * flow, and must not be the flow's first message.
   */
  add(time: number, flow: number, bytes: number, message: Message, overtaken?: Message): void;
  /**
   * Returns when the next message finishes sending, rounded up to a whole microsecond, assuming that no more are added.
   * Returns Infinity if the queue is empty.
   */
  nextTime(): number;
  /** Returns the number of messages that have not finished sending. */
  size(): number;
  /** Returns the messages that have not finished sending, in the order in which they will finish. */
  backlog(): Message[];
  /** Returns the first message of a flow that satisfies `test`. */
  find(flow: number, test: (message: Message) => boolean): Message | undefined;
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
  finish: number;
  /** Counts up as messages are added. A message that is overtaken counts as added again. */
  order: number;
  readonly message: Message;
  next: QueuedMessage<Message> | null;
}

/** A flow with queued messages. */
interface Flow<Message> {
  readonly id: number;
  first: QueuedMessage<Message>;
  last: QueuedMessage<Message>;
}

/**
 * Served flows stay in the queue's array until at least this many have accumulated. Most uplinks are discarded before
 * they have sent this many messages, so compacting the array earlier would be wasted work.
 */
const MIN_COMPACTION = 32;

const compareFinish = <Message>(a: QueuedMessage<Message>, b: QueuedMessage<Message>): number =>
  a.finish - b.finish || a.order - b.order;

/** Creates an empty uplink. */
export function createUplink<Message>(bitsPerSecond: number): Uplink<Message> {
  const timePerByte = 8e6 / bitsPerSecond;
  const flows = new Map<number, Flow<Message>>();
  /** The flows, sorted by when their first messages finish. The entries before index `first` are obsolete. */
  const waiting: Flow<Message>[] = [];
  let first = 0;
  let size = 0;
  let added = 0;
  /**
   * `served` is the virtual time: how many bytes a continuously active flow would have sent so far. `updated` is the
   * simulation time, in fractional microseconds, at which `served` was last computed.
   */
  let served = 0;
  let updated = 0;

  const leavesAt = () =>
    updated + Math.max(0, waiting[first].first.finish - served) * flows.size * timePerByte;

  function insert(flow: Flow<Message>): void {
    let place = waiting.length;
    for (; place > first && compareFinish(waiting[place - 1].first, flow.first) > 0; place--)
      waiting[place] = waiting[place - 1];
    waiting[place] = flow;
  }

  return {
    add(time, id, bytes, message, overtaken) {
      served = size === 0 ? 0 : served + (time - updated) / (flows.size * timePerByte);
      updated = time;
      size++;
      const flow = flows.get(id);
      if (flow === undefined) {
        const only = { finish: served + bytes, order: added++, message, next: null };
        flows.set(id, { id, first: only, last: only });
        insert(flows.get(id)!);
        return;
      }
      let previous = overtaken === undefined ? flow.last : flow.first;
      while (previous.next !== null && previous.next.message !== overtaken)
        previous = previous.next;
      const finish = Math.max(served, previous.finish) + bytes;
      previous.next = { finish, order: added++, message, next: previous.next };
      if (previous === flow.last) flow.last = previous.next;
      for (let later = previous.next.next; later !== null; later = later.next) {
        later.finish += bytes;
        later.order = added++;
      }
    },
    // Without the epsilon, floating-point error would make some messages one microsecond late.
    nextTime: () => (size === 0 ? Infinity : Math.ceil(leavesAt() - 1e-3)),
    size: () => size,
    backlog() {
      const entries: QueuedMessage<Message>[] = [];
      for (const flow of flows.values()) entries.push(flow.first);
      for (const { next } of entries) if (next !== null) entries.push(next);
      return entries.sort(compareFinish).map(({ message }) => message);
    },
    find(id, test) {
      let entry = flows.get(id)?.first ?? null;
      while (entry !== null && !test(entry.message)) entry = entry.next;
      return entry?.message;
    },
    take() {
      updated = leavesAt();
      const flow = waiting[first++];
      const { finish, message, next } = flow.first;
      served = Math.max(served, finish);
      size--;
      if (next === null) flows.delete(flow.id);
      else {
        flow.first = next;
        insert(flow);
      }
      if (first >= MIN_COMPACTION && 2 * first >= waiting.length) {
        waiting.splice(0, first);
        first = 0;
      }
      return message;
    },
  };
}
