import { globSync } from 'node:fs';

/**
 * Replaces an argument that has `*` or `?` with the paths that match it, which the shells of Windows leave to the
 * program. As in sh, an argument that matches nothing stays as it is.
 */
export function expandWildcards(argument: string): string[] {
  if (!/[*?]/.test(argument) || argument.startsWith('-')) return [argument];
  // On Windows, brackets are ordinary characters of a name.
  const paths = globSync(argument.replaceAll('[', '[[]')).sort();
  return paths.length > 0 ? paths : [argument];
}
