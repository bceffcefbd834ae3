import { readRows, type StoredSimulation } from '../../../../analysis/results/index.ts';
import { createCache } from '../../../../base/runtime/cache.ts';
import type { PartialRunRow, Storage } from '../../../../simulation/storage/index.ts';
import { yielding } from '../../replay/index.ts';

/** Yields the rows of a simulation's finished runs in the order of runs.csv, optionally of one graph. */
export type RowsOf = (
  simulation: StoredSimulation,
  graph: string | null,
) => AsyncIterable<PartialRunRow>;

/** Maximum number of cached rows, of about 300 bytes each. */
const MOST_CACHED = 200_000;

/** Creates a reader of rows. It caches them until another run is finished. */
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

/** Returns a cache key that changes when further runs are finished. */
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
