import { MOST_COMPARED, parseSelected, selectedParam } from '../simulations/selection.ts';

/** Returns the distinct executions listed in the URL, each as "folder/graph/execution". */
export function listOf(params: URLSearchParams): string[] {
  const list = params.getAll('with').map((text) => selectedParam(parseSelected(text)));
  return [...new Set(list)].slice(0, MOST_COMPARED);
}

/** Returns the list with one execution moved to the front. */
export function withFirst(list: readonly string[], first: string): string[] {
  return [first, ...list.filter((one) => one !== first)];
}

/** Returns the list without one execution. */
export function without(list: readonly string[], gone: string): string[] {
  return list.filter((one) => one !== gone);
}

/** Returns the list with an execution appended, unless the list is full or already contains that execution. */
export function withAlso(list: readonly string[], also: string): string[] {
  return list.includes(also) || list.length >= MOST_COMPARED ? [...list] : [...list, also];
}
