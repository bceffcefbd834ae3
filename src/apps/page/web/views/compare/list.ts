import { MAX_COMPARED, parseSelected, selectedParam } from '../simulations/selection.ts';

/** Returns the distinct executions listed in the URL, each as "folder/graph/execution". */
export function parseExecutionList(params: URLSearchParams): string[] {
  const list = params.getAll('with').map((text) => selectedParam(parseSelected(text)));
  return [...new Set(list)].slice(0, MAX_COMPARED);
}

/** Returns the list with one execution moved to the front. */
export function withFirst(list: readonly string[], first: string): string[] {
  return [first, ...list.filter((key) => key !== first)];
}

/** Returns the list without one execution. */
export function without(list: readonly string[], removed: string): string[] {
  return list.filter((key) => key !== removed);
}

/** Returns the list with an execution appended, unless the list is full or already contains that execution. */
export function withAppended(list: readonly string[], added: string): string[] {
  return list.includes(added) || list.length >= MAX_COMPARED ? [...list] : [...list, added];
}
