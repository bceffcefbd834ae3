import { findSearches, type StoredSearch } from '../../../../analysis/results/searches.ts';
import type { Storage } from '../../../../storage/index.ts';

/** A stored search with the name of its graph's file instead of the content, which can be large. */
export type ListedSearch = ReturnType<typeof withGraphFile<StoredSearch>>;

/** Replaces the graph of a search with the name that its commands have for it, or with an empty one. */
export function withGraphFile<Search extends Pick<StoredSearch, 'graph' | 'graphYaml'>>({
  graphYaml,
  ...search
}: Search): Omit<Search, 'graphYaml'> & { graphFile: string } {
  return { ...search, graphFile: graphYaml === null ? '' : `${search.graph}.yaml` };
}

/** Returns the stored searches, the newest first. Invalid ones are reported to `onProblem` and skipped. */
export async function listSearches(
  storage: Storage,
  onProblem: (problem: Error) => void = () => {},
): Promise<ListedSearch[]> {
  const searches = await Array.fromAsync(findSearches(storage, onProblem), (search) =>
    withGraphFile(search),
  );
  return searches.sort((a, b) => b.timestamp.localeCompare(a.timestamp));
}
