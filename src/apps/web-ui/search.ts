/** How many entries a page of ListEntries has. The browser numbers the keys by it. */
export const ENTRIES_PER_PAGE = 50;

/** Letters with a stroke, which Unicode does not split into a letter and an accent, and the final sigma. */
const PLAIN_LETTERS: Readonly<Record<string, string>> = { ø: 'o', ł: 'l', đ: 'd', ħ: 'h', ς: 'σ' };

/** Returns the form in which a search compares texts: without case and accents, so that "zurich" finds "Zürich". */
export function foldForSearch(text: string): string {
  return text
    .normalize('NFKD')
    .replace(/\p{Mn}/gu, '')
    .toUpperCase()
    .toLowerCase()
    .replace(/[øłđħς]/g, (letter) => PLAIN_LETTERS[letter]);
}
