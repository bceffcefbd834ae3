/**
 * The queue of events, as a hierarchical timing wheel (Varghese and Lauck, SOSP 1987). A time has four digits of 10 bits,
 * and each digit has a wheel of buckets. An event waits in the wheel of the highest digit in which its time differs from
 * now. When time reaches a bucket, its events move to lower wheels, in their order. So events come out by time, and at
 * one time in the order in which they were added, without a single comparison.
 *
 * An event is four words. Most buckets of the lowest wheel have one event, so they are linked lists. Those of the higher
 * wheels can have millions, and are lists of chunks, which are read in sequence.
 */

/** An event. The meaning of all but its time is the caller's. */
export interface QueuedEvent {
  /** Whole microseconds, below 2^40. */
  time: number;
  /** Two 32-bit integers. */
  first: number;
  second: number;
  /** Integers from 0 to 2^31 - 1 take no memory of their own. */
  payload: unknown;
}

/** Events by time, and then in the order in which they were added. Only `event` and `weight` are for other files. */
export interface Queue {
  /** The event that `pop` took last. The object is reused. */
  readonly event: QueuedEvent;
  /** Number of events, where one whose payload takes memory counts as OBJECT. The caller may add to it. */
  weight: number;
  /** The highest digit of now, and the other three. */
  high: number;
  low: number;
  /**
   * The lowest wheel. It begins with the link to the first event of each bucket, and an event begins with the link to
   * the next.
   */
  readonly near: Pool;
  /** The higher wheels. An event begins with the lower digits of its time. */
  readonly far: Pool;
  /** By bucket: its first chunk, and the position of its last link in `near`, or the one after its last event in `far`. */
  readonly heads: Int32Array;
  readonly tails: Int32Array;
  /** A bit for each bucket that has events, and, by wheel, for each word of these that is not 0. */
  readonly filled: Int32Array;
  readonly filledWords: Int32Array;
  /** Payloads that do not fit into a word, which then has the complement of their index. */
  readonly boxes: unknown[];
  readonly freeBoxes: number[];
}

/** Memory for blocks of one size. Position 0 stands for none. */
interface Pool {
  words: Int32Array;
  /** The first block that was never used, and the list of those that are free again, linked by their first words. */
  unused: number;
  free: number;
}

/** An event takes 16 bytes, and one with an object about this many times as much. */
export const OBJECT = 8;

const BUCKETS = 1024;
/** The three lower digits of a time fit into a word. The highest is known from the bucket. */
const LOW_RANGE = 2 ** 30;
/** A chunk has 31 events, and then the link to the next. */
const CHUNK = 128;
const LINK = CHUNK - 4;

/** Creates an empty queue at time 0. */
export function createQueue(): Queue {
  const tails = new Int32Array(4 * BUCKETS);
  for (let bucket = 0; bucket < BUCKETS; bucket++) tails[bucket] = bucket;
  return {
    event: { time: 0, first: 0, second: 0, payload: null },
    weight: 0,
    high: 0,
    low: 0,
    near: { words: new Int32Array(4 * BUCKETS), unused: BUCKETS, free: 0 },
    far: { words: new Int32Array(64 * CHUNK), unused: CHUNK, free: 0 },
    heads: new Int32Array(4 * BUCKETS),
    tails,
    filled: new Int32Array((4 * BUCKETS) / 32),
    filledWords: new Int32Array(4),
    boxes: [],
    freeBoxes: [],
  };
}

/** Adds an event, which must not be before the last one taken. */
export function push(
  queue: Queue,
  time: number,
  first: number,
  second: number,
  payload: unknown,
): void {
  const high = (time / LOW_RANGE) | 0;
  const low = (time - high * LOW_RANGE) | 0;
  const isWord = typeof payload === 'number' && (payload & 0x7fffffff) === payload;
  const word = isWord ? payload : box(queue, payload);
  queue.weight++;
  if (high !== queue.high) appendFar(queue, 3 * BUCKETS + high, low, first, second, word);
  else place(queue, low, first, second, word);
}

/** Takes the next event. Returns false if there is none. */
export function pop(queue: Queue): boolean {
  let bucket = firstBucket(queue);
  for (; bucket >= BUCKETS; bucket = firstBucket(queue)) cascade(queue, bucket);
  if (bucket === -1) return false;
  const { event, near } = queue;
  const { words } = near;
  const at = words[bucket];
  words[bucket] = words[at];
  if (words[at] === 0) {
    markEmpty(queue, bucket);
    queue.tails[bucket] = bucket;
  }
  release(near, at);
  queue.weight--;
  queue.low = (queue.low & -BUCKETS) | bucket;
  const word = words[at + 3];
  event.time = queue.high * LOW_RANGE + queue.low;
  event.first = words[at + 1];
  event.second = words[at + 2];
  event.payload = word >= 0 ? word : unbox(queue, ~word);
  return true;
}

/** Returns a time that is not after that of the next event, and that `popDue` moves on from; Infinity without events. */
export function earliest(queue: Queue): number {
  const bucket = firstBucket(queue);
  if (bucket === -1) return Infinity;
  const [wheel, digit] = [bucket >> 10, bucket & (BUCKETS - 1)];
  if (wheel === 3) return digit * LOW_RANGE;
  return (
    queue.high * LOW_RANGE + ((queue.low & (-BUCKETS << (10 * wheel))) | (digit << (10 * wheel)))
  );
}

/** Takes the next event if it is due by a time. Returns false if it is not; then events can be added from that time on. */
export function popDue(queue: Queue, time: number): boolean {
  while (earliest(queue) <= time) {
    const bucket = firstBucket(queue);
    if (bucket < BUCKETS) return pop(queue);
    cascade(queue, bucket);
  }
  return false;
}

/** Returns the first bucket that has events; -1 if there is none. */
function firstBucket({ filled, filledWords }: Queue): number {
  for (let wheel = 0; wheel < 4; wheel++) {
    if (filledWords[wheel] === 0) continue;
    const word = 32 * wheel + lowestBit(filledWords[wheel]);
    return 32 * word + lowestBit(filled[word]);
  }
  return -1;
}

function lowestBit(bits: number): number {
  return 31 - Math.clz32(bits & -bits);
}

/** Moves time to the beginning of a bucket of a higher wheel, and its events to lower wheels. */
function cascade(queue: Queue, bucket: number): void {
  const { far, near } = queue;
  const end = queue.tails[bucket];
  let at = queue.heads[bucket];
  markEmpty(queue, bucket);
  queue.tails[bucket] = 0;
  if (bucket >= 3 * BUCKETS) queue.high = bucket - 3 * BUCKETS;
  queue.low = far.words[at] & (-1 << (10 * (bucket >> 10)));
  // The lowest wheel is empty, and is filled in sequence again.
  near.unused = BUCKETS;
  near.free = 0;
  for (; at !== end; at += 4) {
    const { words } = far;
    if ((at & (CHUNK - 1)) === LINK) {
      release(far, at - LINK);
      at = words[at];
    }
    place(queue, words[at], words[at + 1], words[at + 2], words[at + 3]);
  }
  release(far, end & -CHUNK);
}

/** Adds an event whose highest digit is that of now. */
function place(queue: Queue, low: number, first: number, second: number, word: number): void {
  const differing = low ^ queue.low;
  if (differing < BUCKETS) appendNear(queue, low & (BUCKETS - 1), first, second, word);
  else {
    const isSecond = differing < BUCKETS * BUCKETS;
    const bucket = isSecond ? BUCKETS + ((low >> 10) & (BUCKETS - 1)) : 2 * BUCKETS + (low >> 20);
    appendFar(queue, bucket, low, first, second, word);
  }
}

function appendNear(
  queue: Queue,
  bucket: number,
  first: number,
  second: number,
  word: number,
): void {
  const { near, tails } = queue;
  const at = take(near, 4);
  const { words } = near;
  write(words, at, 0, first, second, word);
  words[tails[bucket]] = at;
  tails[bucket] = at;
  markFilled(queue, bucket);
}

function appendFar(
  queue: Queue,
  bucket: number,
  low: number,
  first: number,
  second: number,
  word: number,
): void {
  const tail = queue.tails[bucket];
  const at = tail === 0 || (tail & (CHUNK - 1)) === LINK ? addChunk(queue, bucket, tail) : tail;
  write(queue.far.words, at, low, first, second, word);
  queue.tails[bucket] = at + 4;
}

function addChunk(queue: Queue, bucket: number, tail: number): number {
  const chunk = take(queue.far, CHUNK);
  if (tail === 0) queue.heads[bucket] = chunk;
  else queue.far.words[tail] = chunk;
  markFilled(queue, bucket);
  return chunk;
}

function write(words: Int32Array, at: number, a: number, b: number, c: number, d: number): void {
  words[at] = a;
  words[at + 1] = b;
  words[at + 2] = c;
  words[at + 3] = d;
}

function markFilled({ filled, filledWords }: Queue, bucket: number): void {
  filled[bucket >> 5] |= 1 << bucket;
  filledWords[bucket >> 10] |= 1 << (bucket >> 5);
}

function markEmpty({ filled, filledWords }: Queue, bucket: number): void {
  filled[bucket >> 5] ^= 1 << bucket;
  if (filled[bucket >> 5] === 0) filledWords[bucket >> 10] ^= 1 << (bucket >> 5);
}

/** Returns a block. The pool may have other `words` afterwards. */
function take(pool: Pool, size: number): number {
  const { free, unused } = pool;
  if (free !== 0) {
    pool.free = pool.words[free];
    return free;
  }
  if (unused === pool.words.length) grow(pool);
  pool.unused = unused + size;
  return unused;
}

function grow(pool: Pool): void {
  const larger = new Int32Array(2 * pool.words.length);
  larger.set(pool.words);
  pool.words = larger;
}

function release(pool: Pool, block: number): void {
  pool.words[block] = pool.free;
  pool.free = block;
}

function box(queue: Queue, payload: unknown): number {
  const { boxes, freeBoxes } = queue;
  queue.weight += OBJECT - 1;
  const index = freeBoxes.pop() ?? boxes.length;
  boxes[index] = payload;
  return ~index;
}

function unbox(queue: Queue, index: number): unknown {
  const { boxes, freeBoxes } = queue;
  queue.weight -= OBJECT - 1;
  const payload = boxes[index];
  boxes[index] = null;
  freeBoxes.push(index);
  return payload;
}
