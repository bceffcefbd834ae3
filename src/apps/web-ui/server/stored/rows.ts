import { readRows, type StoredSimulation } from '../../../../analysis/results/index.ts';
import { createCache } from '../../../../base/runtime/cache.ts';
import type { PartialRunRow } from '../../../../simulator/results/index.ts';
import type { Storage } from '../../../../storage/index.ts';
import { yielding } from '../../replay/index.ts';

/**
 * Yields the rows of a simulation's finished runs in the order of runs.csv. If `graph` is not null, yields only that
 * graph's rows.
 */
export type LoadRows = (
  simulation: StoredSimulation,
  graph: string | null,
) => AsyncIterable<PartialRunRow>;

/** The maximum number of cached rows. A row takes about 300 bytes. */
const MAX_CACHED = 200_000;

/** Creates a `LoadRows` function that caches a simulation's rows until another of its runs finishes. */
export function createRowLoader(storage: Storage): LoadRows {
  const known = createCache<readonly PartialRunRow[]>({
    most: MAX_CACHED,
    sizeOf: ({ length }) => length,
  });

  return async function* (simulation, graph) {
    if (simulation.finished > MAX_CACHED) {
      yield* yielding(readRows(storage, simulation, graph === null ? null : [graph]));
      return;
    }
    const rows = await known.get(simulationCacheKey(simulation), () =>
      collectAll(yielding(readRows(storage, simulation, null))),
    );
    yield* yielding(filterByGraph(rows, graph));
  };
}

/** Returns a cache key for a simulation that changes whenever another run finishes. */
export function simulationCacheKey({
  folder,
  timestamp,
  finished,
  hasRunsCsv,
}: StoredSimulation): string {
  return JSON.stringify([folder, timestamp, finished, hasRunsCsv]);
}

/** Collects all items of an asynchronous sequence. */
export async function collectAll<T>(items: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = [];
  for await (const item of items) all.push(item);
  return all;
}

async function* filterByGraph(rows: readonly PartialRunRow[], graph: string | null) {
  for (const row of rows) if (graph === null || row.graph === graph) yield row;
}
