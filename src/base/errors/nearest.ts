import { closest, distance } from 'fastest-levenshtein';

/** Maximum length of a compared word. Known words are shorter, and long words take long to compare. */
const LONGEST = 100;

/** Returns the most similar known word if at most a third of its letters differ, or else null. */
export function nearest(word: string, known: readonly string[]): string | null {
  if (known.length === 0 || word.length > LONGEST) return null;
  const found = closest(word, known);
  return 3 * distance(word, found) <= found.length ? found : null;
}
