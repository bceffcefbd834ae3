import { findSearches, type StoredSearch } from '../../../../analysis/results/searches.ts';
import { JobState } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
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

/** Returns the fields of the message Search that do not depend on its state. */
export function describeSearch(search: Omit<ListedSearch, 'timestamp' | 'folders' | 'answer'>) {
  const { id, graph, command, conditions, hasOwnFiles, graphFile } = search;
  return { id, graph, command, conditions: [...conditions], hasOwnFiles, graphFile };
}

/** Returns the message Search for a stored search that no job works on. */
export function toSearchMessage(search: ListedSearch) {
  return {
    ...describeSearch(search),
    state: search.answer ? JobState.FINISHED : JobState.CANCELED,
    headline: search.answer?.headline.join(' '),
  };
}

/** Returns the message GetSearchAnswerResponse. */
export function toAnswerMessage(
  { headline, tables, notes, ...commands }: NonNullable<StoredSearch['answer']>,
  folders: string[],
) {
  return { answer: JSON.stringify({ headline, tables, notes }), folders, ...commands };
}
