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
} as const;

/** Mixes 32 bits. The function is a bijection. */
export function mix(x: number): number {
  x ^= x >>> 16;
  x = Math.imul(x, 0x21f0aaad);
  x ^= x >>> 15;
  x = Math.imul(x, 0xd35a2d97);
  return x ^ (x >>> 15);
}

/** Derives a key that depends on all words and on their order. */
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

/** Returns 32 random bits as an unsigned integer, for this counter and attempt. */
export function word(k0: number, k1: number, counter: number, attempt: number): number {
  const first = mix(counter ^ k0);
  // Adding `first` again (a feed-forward) makes this a random function of the counter instead of a permutation.
  return (mix(first + k1 + Math.imul(attempt, 0x9e3779b9)) + first) >>> 0;
}

/**
 * Returns 32 random bits for an unordered pair of integers below 2^31: the bits of `word(k0, k1, min, max)`. For speed,
 * the result is signed and the code is branchless. About half of all unsigned results would be allocated on the heap,
 * and a branch would be mispredicted about half the time.
 */
export function pairWord(k0: number, k1: number, value: number, other: number): number {
  const swap = (value ^ other) & ((other - value) >> 31);
  const first = mix(value ^ swap ^ k0);
  return (mix(first + k1 + Math.imul(other ^ swap, 0x9e3779b9)) + first) | 0;
}

/** Returns a number in [0, 1) with 53 random bits. Attempt `a` calls `word` with the attempts 2a and 2a + 1. */
export function unit(k0: number, k1: number, counter: number, attempt: number): number {
  const high = word(k0, k1, counter, 2 * attempt);
  const low = word(k0, k1, counter, 2 * attempt + 1);
  return (high * 0x200000 + (low >>> 11)) * 2 ** -53;
}

/**
 * Returns an integer from 0 to range - 1, with one multiplication. The bias is at most range / 2^32.
 *
 * @param range at most 2^32
 */
export function integer(k0: number, k1: number, counter: number, range: number): number {
  return Math.floor(word(k0, k1, counter, 0) * range * 2 ** -32);
}

/** Returns the stream of a key as a function, for libraries that need a random source. */
export function sequence(key: Key): () => number {
  let counter = 0;
  return () => unit(key.k0, key.k1, counter++, 0);
}
