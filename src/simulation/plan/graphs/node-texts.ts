/** Splits a list with one text per node, such as "51,14,98". It may end with a comma. */
export function nodeTexts(list: string): string[] {
  const texts = list.split(',').map((text) => text.trim());
  if (texts.at(-1) === '') texts.pop();
  return texts;
}
