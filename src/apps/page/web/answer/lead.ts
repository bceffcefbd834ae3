import { inWords } from '../simulation-titles.ts';

/**
 * Splits an answer of `gossip compare` into a headline and the rest, both with names for people. The headline ends at the
 * first colon or period, and is a sentence of its own.
 */
export function leadOf(answer: string): [lead: string, rest: string] {
  const text = inWords(answer);
  const end = /: |\. (?=[A-Z])/.exec(text);
  if (end === null) return [capitalized(text), ''];
  return [`${capitalized(text.slice(0, end.index))}.`, capitalized(text.slice(end.index + 2))];
}

/** Words such as "t99" and "eDonkey" keep their letters. */
function capitalized(text: string): string {
  return text.replace(/^[a-z](?=[a-z]*\b)/, (first) => first.toUpperCase());
}
