/**
 * A prefix of the SHA-256 of the code that computes cached measures. It is part of every cache key, so that results
 * from an earlier version of an algorithm are never reused. When the code changes, cache.test.ts fails and prints the
 * new value.
 */
export const ALGORITHMS = 'e669d8b053f60c00';
