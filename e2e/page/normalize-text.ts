/**
 * Returns what a text of the page has in common with that of the terminal. The page writes "Default with memory" for
 * default_memory, and ends headlines with a period instead of a colon.
 */
export function normalizeText(text: string): string {
  return text
    .toLowerCase()
    .replaceAll(/_| with (?=(complex )?memory)|(?<=default) strategy|[.:](?=\s|$)/g, ' ')
    .replaceAll(/\s+/g, ' ')
    .trim();
}
