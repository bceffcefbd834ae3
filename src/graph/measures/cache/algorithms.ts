/**
 * The start of the SHA-256 of the code that computes cached measures. It is part of the cache keys, so a changed
 * algorithm never returns the results of an earlier one. cache.test.ts reports the correct value.
 */
export const ALGORITHMS = 'a30affeab8cffc7b';
