import { choiceParam, parseChoice } from '../simulations/contestants.ts';

/** The server's limit for one comparison. */
export const MOST_CONTESTANTS = 16;
/** Maximum number of graphs drawn: more would be too small, and browsers limit the number of WebGL contexts. */
export const MOST_PICTURES = 4;

/** Returns the distinct contestants that a URL names, as "folder/graph/execution". */
export function listOf(params: URLSearchParams): string[] {
  const list = params.getAll('with').map((text) => choiceParam(parseChoice(text)));
  return [...new Set(list)].slice(0, MOST_CONTESTANTS);
}

/** Returns the list with one contestant moved to the front. */
export function withFirst(list: readonly string[], first: string): string[] {
  return [first, ...list.filter((one) => one !== first)];
}

/** Returns the list without one contestant. */
export function without(list: readonly string[], gone: string): string[] {
  return list.filter((one) => one !== gone);
}

/** Returns the list with a contestant appended, unless the list is full or contains it. */
export function withAlso(list: readonly string[], also: string): string[] {
  return list.includes(also) || list.length >= MOST_CONTESTANTS ? [...list] : [...list, also];
}
