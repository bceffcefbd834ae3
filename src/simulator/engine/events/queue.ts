/**
 * The event queue, implemented as a hierarchical timing wheel (Varghese and Lauck, SOSP 1987). A time is split into
 * four digits of 10 bits, and each digit has a wheel of buckets. An event is stored in the wheel of the highest digit
 * in which its time differs from the current time. When the current time reaches a bucket, the bucket's events move to
 * lower wheels, keeping their order. Events therefore come out sorted by time, and events with the same time in
 * insertion order, without a single comparison.
 *
 * An event occupies four 32-bit words. Most buckets of the lowest wheel hold one event, so they are linked lists of
 * events. Buckets of the higher wheels can hold millions of events, so they are linked lists of chunks, which are read
 * sequentially.
 */

/** An event. The queue interprets only `time`; the caller defines the meaning of the other fields. */
export interface QueuedEvent {
  /** Whole microseconds, below 2^40. */
  time: number;
  /** Two 32-bit integers. */
  first: number;
  second: number;
  /** Any value. Integers from 0 to 2^31 - 1 are stored inline and need no extra memory. */
  payload: unknown;
}

/** Events ordered by time, and then by insertion order. Other modules may use only `event` and `weight`. */
export interface Queue {
  /** The event that `pop` removed most recently. The object is reused. */
  readonly event: QueuedEvent;
  /**
   * A measure of the queue's memory use. Each event adds 1, except that an event whose payload is not a small integer
   * adds `OBJECT_WEIGHT`. The caller may add to this number for objects that it holds outside the queue.
   */
  weight: number;
  /**
   * The current time, split into four digits of 10 bits. `high` is the highest digit, and `low` holds the other three.
   */
  high: number;
  low: number;
  /**
   * The storage of the lowest wheel. It begins with one word per bucket, which links to the bucket's first event. The
   * first word of each event links to the next event.
   */
  readonly near: Pool;
  /** The storage of the higher wheels. The first word of each event holds the three lower digits of its time. */
  readonly far: Pool;
  /**
   * Both arrays are indexed by bucket. For a bucket of a higher wheel (stored in `far`), `heads` is the position of its
   * first chunk, and `tails` is the position after its last event. For a bucket of the lowest wheel (stored in `near`),
   * `tails` is the position of the last link in its list.
   */
  readonly heads: Int32Array;
  readonly tails: Int32Array;
  /**
   * A two-level bitmap. `filled` has a bit for each nonempty bucket. `filledWords` has one word per wheel, with a bit
   * for each nonzero word of `filled`.
   */
  readonly filled: Int32Array;
  readonly filledWords: Int32Array;
  /**
   * Payloads that do not fit into a word. The event's payload word then holds the bitwise complement of the index into
   * this array. Consecutive events with the same payload, such as one message to many peers, share the box
   * `latestBox`. The entry after a box counts its events, which saves a cache miss over a second array.
   */
  readonly boxes: unknown[];
  readonly freeBoxes: number[];
  latestBox: number;
}

/** An allocator for fixed-size blocks. Position 0 serves as the null pointer. */
interface Pool {
  words: Int32Array;
  /**
   * `unused` is the first block that has never been allocated. `free` is the head of the free list, whose blocks are
   * linked through their first words.
   */
  unused: number;
  free: number;
}

/** The `Queue.weight` of an event with an object payload: roughly its memory use relative to a plain 16-byte event. */
export const OBJECT_WEIGHT = 8;

const BUCKETS = 1024;
/**
 * The range of the three lower 10-bit digits of a time, which together fit into one word. The highest digit need not be
 * stored with an event, because the event's bucket determines it.
 */
const LOW_RANGE = 2 ** 30;
/** The size of a chunk, in words. A chunk holds 31 events, followed by the link to the next chunk. */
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
    boxes: [null, 0],
    freeBoxes: [0],
    latestBox: 0,
  };
}

/** Adds an event. Its time must not be earlier than that of the last event removed. */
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

/** Removes the next event and stores it in `queue.event`. Returns false if the queue is empty. */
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

/**
 * Returns a lower bound on the time of the next event, or Infinity if the queue is empty. Calling `popDue` with the
 * returned time always makes progress: either it removes an event, or the next call to this function returns a later
 * time.
 */
export function earliest(queue: Queue): number {
  const bucket = firstBucket(queue);
  if (bucket === -1) return Infinity;
  const wheel = bucket >> 10;
  const digit = bucket & (BUCKETS - 1);
  if (wheel === 3) return digit * LOW_RANGE;
  return (
    queue.high * LOW_RANGE + ((queue.low & (-BUCKETS << (10 * wheel))) | (digit << (10 * wheel)))
  );
}

/**
 * Like `pop`, but only removes the next event if it is due at or before `time`. Otherwise returns false. The queue's
 * current time never advances past `time`, so events at `time` or later can still be added.
 */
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

/**
 * Advances the current time to the start of a bucket in a higher wheel, and moves the bucket's events to lower wheels.
 */
function cascade(queue: Queue, bucket: number): void {
  const { far, near } = queue;
  const end = queue.tails[bucket];
  let at = queue.heads[bucket];
  markEmpty(queue, bucket);
  queue.tails[bucket] = 0;
  if (bucket >= 3 * BUCKETS) queue.high = bucket - 3 * BUCKETS;
  queue.low = far.words[at] & (-1 << (10 * (bucket >> 10)));
  // The lowest wheel is empty, so reset its pool to allocate sequentially again.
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

/**
 * Adds an event to one of the three lower wheels. The highest digit of the event's time must equal the highest digit of
 * the current time.
 */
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
  const at = allocate(near, 4);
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
  const chunk = allocate(queue.far, CHUNK);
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

/** Allocates a block and returns its position. This may replace `pool.words` with a larger array. */
function allocate(pool: Pool, size: number): number {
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
  const { boxes, freeBoxes, latestBox } = queue;
  queue.weight += OBJECT_WEIGHT - 1;
  const users = boxes[latestBox + 1] as number;
  if (users > 0 && boxes[latestBox] === payload) {
    boxes[latestBox + 1] = users + 1;
    return ~latestBox;
  }
  const index = freeBoxes.pop() ?? boxes.length;
  boxes[index] = payload;
  boxes[index + 1] = 1;
  queue.latestBox = index;
  return ~index;
}

function unbox(queue: Queue, index: number): unknown {
  const { boxes, freeBoxes } = queue;
  queue.weight -= OBJECT_WEIGHT - 1;
  const payload = boxes[index];
  const users = (boxes[index + 1] as number) - 1;
  boxes[index + 1] = users;
  if (users > 0) return payload;
  boxes[index] = null;
  freeBoxes.push(index);
  return payload;
}
