import { readRows, type StoredSimulation } from '../../../../analysis/results/index.ts';
import { createCache } from '../../../../base/runtime/cache.ts';
import type { PartialRunRow, Storage } from '../../../../simulation/storage/index.ts';
import { yielding } from '../../replay/index.ts';

/**
 * Yields the rows of a simulation's finished runs in the order of runs.csv. If `graph` is not null, yields only that
 * graph's rows.
 */
export type RowsOf = (
  simulation: StoredSimulation,
  graph: string | null,
) => AsyncIterable<PartialRunRow>;

/** The maximum number of cached rows. A row takes about 300 bytes. */
const MOST_CACHED = 200_000;

/** Creates a `RowsOf` function that caches a simulation's rows until another of its runs finishes. */
export function createRowsOf(storage: Storage): RowsOf {
  const known = createCache<readonly PartialRunRow[]>({
    most: MOST_CACHED,
    weigh: ({ length }) => length,
  });

  return async function* (simulation, graph) {
    if (simulation.finished > MOST_CACHED) {
      yield* yielding(readRows(storage, simulation, graph === null ? null : [graph]));
      return;
    }
    const rows = await known.get(stateOf(simulation), () =>
      allOf(yielding(readRows(storage, simulation, null))),
    );
    yield* yielding(wanted(rows, graph));
  };
}

/** Returns a cache key for a simulation that changes whenever another run finishes. */
export function stateOf({ folder, timestamp, finished, hasRunsCsv }: StoredSimulation): string {
  return JSON.stringify([folder, timestamp, finished, hasRunsCsv]);
}

/** Collects all items of an asynchronous sequence. */
export async function allOf<T>(items: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = [];
  for await (const item of items) all.push(item);
  return all;
}

async function* wanted(rows: readonly PartialRunRow[], graph: string | null) {
  for (const row of rows) if (graph === null || row.graph === graph) yield row;
}
