/**
 * Counter-based random numbers: every draw is a pure function of a key and a counter. There is therefore no state to
 * keep, send or store, and every host makes the same draws. The approach is from Salmon et al., "Parallel random
 * numbers: as easy as 1, 2, 3", 2011. The structure and constants of the 32-bit mixer are from Wellons'
 * "hash-prospector".
 */

/** The key of a random stream: two 32-bit words. */
export interface Key {
  readonly k0: number;
  readonly k1: number;
}

/** Tags that separate random streams by what they are used for. Streams with different purposes share no draws. */
export const Purpose = {
  choice: 1,
  start: 2,
  order: 3,
  initiator: 4,
  source: 5,
  community: 6,
  pivot: 7,
  bootstrap: 8,
  graph: 9,
  interest: 10,
  tick: 11,
  time: 12,
  loss: 13,
  outage: 14,
  partition: 15,
  latency: 16,
  jitter: 17,
  dialer: 18,
  protocol: 19,
  contact: 20,
  slow: 21,
  join: 22,
  timetable: 23,
  rank: 24,
} as const;

/** Scrambles the bits of a 32-bit integer. The function is a bijection, so different inputs give different outputs. */
export function mix(x: number): number {
  x ^= x >>> 16;
  x = Math.imul(x, 0x21f0aaad);
  x ^= x >>> 15;
  x = Math.imul(x, 0xd35a2d97);
  return x ^ (x >>> 15);
}

/** Hashes a sequence of 32-bit words into a key. The key depends on every word and on the order of the words. */
export function deriveKey(
  words: Iterable<number>,
  from: Key = { k0: 0x6a09e667, k1: 0x3c6ef372 },
): Key {
  let { k0, k1 } = from;
  for (const word of words) {
    k0 = mix(k0 ^ word);
    k1 = mix((k1 + word + 0x9e3779b9) ^ k0);
    k0 = (k0 + k1) | 0;
  }
  return { k0, k1 };
}

/** Splits a seed, an integer from 0 to 2^53-1, into two 32-bit words. */
export function seedWords(seed: number): [low: number, high: number] {
  return [seed >>> 0, Math.floor(seed / 2 ** 32)];
}

/**
 * Derives the key of a simulation's random stream for one purpose.
 *
 * @param words additional 32-bit words that identify the stream, such as the repetition
 */
export function deriveStreamKey(
  { seed, graphWords }: { readonly seed: number; readonly graphWords: readonly number[] },
  purpose: number,
  ...words: number[]
): Key {
  return deriveKey([purpose, ...seedWords(seed), ...graphWords, ...words]);
}

/**
 * Returns 32 random bits as an unsigned integer. The result is determined by the key (`k0`, `k1`), `counter` and
 * `attempt`.
 */
export function word(k0: number, k1: number, counter: number, attempt: number): number {
  const first = mix(counter ^ k0);
  // Add `first` to the result (a feed-forward step). Without it, the result would be a permutation of the counter and
  // could never repeat. With it, the result behaves like a random function of the counter.
  return (mix(first + k1 + Math.imul(attempt, 0x9e3779b9)) + first) >>> 0;
}

/**
 * Returns 32 random bits for an unordered pair of integers below 2^31. The bits equal those of
 * `word(k0, k1, min, max)`.
 *
 * Two choices make this function fast. The result is signed, because about half of all unsigned results would be
 * allocated on the heap. The pair is sorted without a branch, because a branch would be mispredicted about half the
 * time.
 */
export function pairWord(k0: number, k1: number, value: number, other: number): number {
  const swap = (value ^ other) & ((other - value) >> 31);
  const first = mix(value ^ swap ^ k0);
  return (mix(first + k1 + Math.imul(other ^ swap, 0x9e3779b9)) + first) | 0;
}

/**
 * Returns a number in [0, 1) with 53 random bits. The bits come from two calls to `word`, with the attempt numbers
 * `2 * attempt` and `2 * attempt + 1`.
 */
export function unit(k0: number, k1: number, counter: number, attempt: number): number {
  const high = word(k0, k1, counter, 2 * attempt);
  const low = word(k0, k1, counter, 2 * attempt + 1);
  return (high * 0x200000 + (low >>> 11)) * 2 ** -53;
}

/**
 * Returns a random integer from 0 to range - 1. It scales a random word with one multiplication, which causes a bias of
 * at most range / 2^32.
 *
 * @param range the number of possible results, at most 2^32
 */
export function integer(k0: number, k1: number, counter: number, range: number): number {
  return Math.floor(word(k0, k1, counter, 0) * range * 2 ** -32);
}

/**
 * Returns a function that yields the next number in [0, 1) from the key's random stream on each call. This is for
 * libraries that expect a function like `Math.random`.
 */
export function sequence(key: Key): () => number {
  let counter = 0;
  return () => unit(key.k0, key.k1, counter++, 0);
}
