import { blockOfKey, runAt, type Storage } from '../../simulation/storage/index.ts';
import { isKept, runOfKey, type StoredRun } from './run-key.ts';
import type { StoredSimulation } from './simulations.ts';

/** Yields the finished runs of a simulation with a manifest, in the order of their keys. */
export async function* finishedRuns(
  storage: Storage,
  { folder, name, manifest }: StoredSimulation,
): AsyncGenerator<StoredRun> {
  const repetitions = manifest?.spec.repetitions ?? 1;
  for await (const key of storage.list(`${folder}/_gossip/`)) {
    if (!isKept(manifest, key)) continue;
    const run = runOfKey(key);
    if (run !== null) yield run;
    const block = blockOfKey(key);
    if (block === null) continue;
    for (let place = block.first; place <= block.last; place++) {
      yield {
        ...{ folder, simulation: name, key, kind: 'finished' },
        ...runAt(block, place, repetitions),
      };
    }
  }
}
