import { closest, distance } from 'fastest-levenshtein';

/**
 * The maximum length of a word to look up. All known words are shorter, and the edit distance of long words is slow to
 * compute.
 */
const MAX_WORD_LENGTH = 100;

/**
 * Returns the known word that is closest to `word` by edit distance. Returns null if even that distance exceeds a third
 * of the known word's length.
 */
export function nearest(word: string, known: readonly string[]): string | null {
  if (known.length === 0 || word.length > MAX_WORD_LENGTH) return null;
  const found = closest(word, known);
  return 3 * distance(word, found) <= found.length ? found : null;
}
