/**
 * The queue of events, as a hierarchical timing wheel (Varghese and Lauck, SOSP 1987). A time has four digits of 10 bits,
 * and each digit has a wheel of buckets. An event waits in the wheel of the highest digit in which its time differs from
 * now. When time reaches a bucket, its events move to lower wheels, in their order. So events come out by time, and at
 * one time in the order in which they were added, without a single comparison.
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

/** Events by time, and then in the order in which they were added. */
export interface Queue {
  /** The event that `pop` took last. The object is reused. */
  readonly event: Readonly<QueuedEvent>;
  /** Adds an event, which must not be before the last one taken. */
  push(time: number, first: number, second: number, payload: unknown): void;
  /** Takes the next event. Returns false if there is none. */
  pop(): boolean;
}

const BUCKETS = 1024;
/** The three lower digits of a time fit into a word. The highest is known from the bucket. */
const LOW_RANGE = 2 ** 30;
/** A bucket is a list of chunks, so that memory is read in sequence. A chunk has 31 events of 4 words, and then a link. */
const CHUNK = 128;
const LINK = CHUNK - 4;

/** Creates an empty queue at time 0. */
export function createQueue(): Queue {
  const event: QueuedEvent = { time: 0, first: 0, second: 0, payload: null };
  let words = new Int32Array(64 * CHUNK);
  /** The first chunk that was never used, and the list of those that are free again. Position 0 stands for none. */
  let unused = CHUNK;
  let free = 0;
  /** By bucket, the position of its first event, and the one after its last. */
  const heads = new Int32Array(4 * BUCKETS);
  const tails = new Int32Array(4 * BUCKETS);
  /** A bit for each bucket that has events. No word before `lowest` has one. */
  const filled = new Int32Array((4 * BUCKETS) / 32);
  let lowest = 0;
  let nowHigh = 0;
  let nowLow = 0;
  /** The rest of the bucket that is being emptied. */
  let read = 0;
  let end = 0;
  /** Payloads that do not fit into a word, which then has the complement of their index. */
  const boxes: unknown[] = [];
  const freeBoxes: number[] = [];

  function takeChunk(): number {
    if (free !== 0) {
      const chunk = free;
      free = words[chunk];
      return chunk;
    }
    if (unused === words.length) {
      const larger = new Int32Array(2 * words.length);
      larger.set(words);
      words = larger;
    }
    unused += CHUNK;
    return unused - CHUNK;
  }

  function append(bucket: number, low: number, first: number, second: number, word: number): void {
    let at = tails[bucket];
    if (at === 0) {
      at = takeChunk();
      heads[bucket] = at;
      filled[bucket >> 5] |= 1 << bucket;
      if (bucket >> 5 < lowest) lowest = bucket >> 5;
    } else if ((at & (CHUNK - 1)) === LINK) {
      const chunk = takeChunk();
      words[at] = chunk;
      at = chunk;
    }
    words[at] = low;
    words[at + 1] = first;
    words[at + 2] = second;
    words[at + 3] = word;
    tails[bucket] = at + 4;
  }

  /** Returns the bucket of a time whose highest digit is that of now. */
  function bucketOf(low: number): number {
    const differing = low ^ nowLow;
    if (differing < BUCKETS) return low & (BUCKETS - 1);
    if (differing < BUCKETS * BUCKETS) return BUCKETS + ((low >> 10) & (BUCKETS - 1));
    return 2 * BUCKETS + (low >> 20);
  }

  /** Goes past the event at `read`, and frees its chunk if it was the last there. */
  function step(): void {
    read += 4;
    if (read !== end && (read & (CHUNK - 1)) !== LINK) return;
    const chunk = read & -CHUNK;
    if (read !== end) read = words[read];
    words[chunk] = free;
    free = chunk;
  }

  /** Moves time to the next bucket of the lowest wheel that has events, and begins to read it. */
  function turn(): boolean {
    for (;;) {
      while (lowest < filled.length && filled[lowest] === 0) lowest++;
      if (lowest === filled.length) return false;
      const bit = filled[lowest] & -filled[lowest];
      const bucket = 32 * lowest + 31 - Math.clz32(bit);
      filled[lowest] ^= bit;
      read = heads[bucket];
      end = tails[bucket];
      tails[bucket] = 0;
      if (bucket >= 3 * BUCKETS) nowHigh = bucket - 3 * BUCKETS;
      nowLow = words[read] & (-1 << (10 * (bucket >> 10)));
      if (bucket < BUCKETS) return true;
      for (; read !== end; step()) {
        const low = words[read];
        append(bucketOf(low), low, words[read + 1], words[read + 2], words[read + 3]);
      }
    }
  }

  function box(payload: unknown): number {
    const index = freeBoxes.pop() ?? boxes.length;
    boxes[index] = payload;
    return ~index;
  }

  function unbox(index: number): unknown {
    const payload = boxes[index];
    boxes[index] = null;
    freeBoxes.push(index);
    return payload;
  }

  return {
    event,
    push(time, first, second, payload) {
      const high = (time / LOW_RANGE) | 0;
      const low = (time - high * LOW_RANGE) | 0;
      const word = isWord(payload) ? payload : box(payload);
      append(high === nowHigh ? bucketOf(low) : 3 * BUCKETS + high, low, first, second, word);
    },
    pop() {
      if (read === end && !turn()) return false;
      const word = words[read + 3];
      event.time = nowHigh * LOW_RANGE + nowLow;
      event.first = words[read + 1];
      event.second = words[read + 2];
      event.payload = word >= 0 ? word : unbox(~word);
      step();
      return true;
    },
  };
}

/** Checks whether a payload takes no memory of its own. */
export function isWord(payload: unknown): payload is number {
  return typeof payload === 'number' && (payload & 0x7fffffff) === payload;
}
