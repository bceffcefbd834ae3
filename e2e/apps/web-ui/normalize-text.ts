/**
 * Returns what a text of the page has in common with that of the terminal. The page writes "Default with memory" for
 * default_memory, names the field of its form instead of a flag, and ends headlines with a period instead of a colon.
 */
export function normalizeText(text: string): string {
  return text
    .replaceAll('"Draw at random for each: run"', '--redraw run')
    .toLowerCase()
    .replaceAll(/_| with (?=(complex )?memory)|(?<=default) strategy|[.:](?=\s|$)/g, ' ')
    .replaceAll(/\s+/g, ' ')
    .trim();
}
