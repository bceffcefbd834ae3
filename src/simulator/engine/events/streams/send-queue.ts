/**
 * The incomplete messages of a connection, in the order of the stream. A queued message first fills the unused space in
 * the last segment of the preceding message. Sending a message takes constant time however many wait behind it.
 */
import { SEGMENT_BYTES } from '../../../model/time/congestion.ts';
import type { Outgoing } from '../uplinks.ts';

/** A message in a send queue. Only this module changes it. */
export interface Write {
  readonly outgoing: Outgoing;
  /**
   * `unsent` counts the segments that still need to be sent or retransmitted. `missing` counts the segments that have
   * not yet gotten through.
   */
  unsent: number;
  missing: number;
  /** The unused bytes in the message's last segment. */
  spare: number;
  hasStarted: boolean;
  hasLeft: boolean;
  next: Write | null;
}

/** A linked list of messages. Only this module changes it. */
export interface SendQueue {
  first: Write | null;
  last: Write | null;
  length: number;
  /** The number of messages with segments of their own that have not all left once. */
  waiting: number;
  /** No message before this one has unsent segments. If it is null, no message has any. */
  cursor: Write | null;
  /** The last message that an urgent message cannot overtake, because it has started or is urgent too. */
  pinned: Write | null;
  /** The message that owns the last segment of the stream, until that segment is sent. */
  tail: Write | null;
}

/** Creates an empty queue. */
export function createSendQueue(): SendQueue {
  return { first: null, last: null, length: 0, waiting: 0, cursor: null, pinned: null, tail: null };
}

/** Adds a message at the end or, if it is urgent, as far ahead as it may go. */
export function enqueue(queue: SendQueue, outgoing: Outgoing): void {
  const previous = outgoing.isUrgent ? queue.pinned : queue.last;
  const isLast = previous === queue.last;
  const tail = isLast ? queue.tail : null;
  const shared = Math.min(outgoing.bytes, tail?.spare ?? 0);
  if (tail !== null) tail.spare -= shared;
  const segments = Math.max(
    tail === null ? 1 : 0,
    Math.ceil((outgoing.bytes - shared) / SEGMENT_BYTES),
  );
  const write: Write = {
    outgoing,
    unsent: segments,
    missing: segments,
    spare: segments * SEGMENT_BYTES - (outgoing.bytes - shared),
    hasStarted: false,
    // A message that needs no segments of its own is sent together with the preceding message.
    hasLeft: segments === 0,
    next: previous === null ? queue.first : previous.next,
  };
  if (previous === null) queue.first = write;
  else previous.next = write;
  if (isLast) queue.last = write;
  if (isLast && segments > 0) queue.tail = write;
  if (outgoing.isUrgent) queue.pinned = write;
  queue.cursor = isLast ? (queue.cursor ?? write) : queue.first;
  queue.length++;
  if (segments > 0) queue.waiting++;
}

/** Returns the earliest message that has segments to send, or null. */
export function findUnsent(queue: SendQueue): Write | null {
  while (queue.cursor?.unsent === 0) queue.cursor = queue.cursor.next;
  return queue.cursor;
}

/** Takes segments for a flight from the message that `findUnsent` returned. */
export function takeSegments(queue: SendQueue, write: Write, segments: number): void {
  if (!write.hasStarted && !write.outgoing.isUrgent) queue.pinned = write;
  write.hasStarted = true;
  write.unsent -= segments;
  if (write.unsent === 0 && queue.tail === write) queue.tail = null;
}

/** Records that a flight has left, of which `arriving` segments get through. */
export function markSent(
  queue: SendQueue,
  write: Write,
  arriving: number,
  hasLastSegment: boolean,
): void {
  write.missing -= arriving;
  if (!hasLastSegment || write.hasLeft) return;
  write.hasLeft = true;
  queue.waiting--;
}

/** Queues the lost segments of a message for retransmission. */
export function returnSegments(queue: SendQueue, write: Write, segments: number): void {
  write.unsent += segments;
  queue.cursor = queue.first;
}

/** Removes and returns the first message if all its segments have gotten through. Returns null otherwise. */
export function shiftComplete(queue: SendQueue): Outgoing | null {
  const write = queue.first;
  if (write === null || write.missing > 0) return null;
  queue.first = write.next;
  if (queue.last === write) queue.last = null;
  if (queue.pinned === write) queue.pinned = null;
  if (queue.cursor === write) queue.cursor = write.next;
  // A link from a dead message would make the garbage collector promote the next ones.
  write.next = null;
  queue.length--;
  return write.outgoing;
}

/** Returns how many messages at the front of the queue have been transmitted in full at least once. */
export function countTransmitted({ first }: SendQueue): number {
  let count = 0;
  for (let write = first; write?.hasLeft; write = write.next) count++;
  return count;
}

/** Returns the messages in the order of the stream. */
export function listMessages({ first }: SendQueue): Outgoing[] {
  const messages: Outgoing[] = [];
  for (let write = first; write !== null; write = write.next) messages.push(write.outgoing);
  return messages;
}
