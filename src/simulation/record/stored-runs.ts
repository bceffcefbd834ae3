import {
  blockKey,
  blockOfPlace,
  parseBlock,
  parseRunObject,
  type RunBlock,
  type RunPlace,
  type RunRow,
  rowOfRecord,
  runKey,
  type Storage,
} from '../storage/index.ts';

/** Returns the block of a run in a simulation that stores `size` runs per block. */
export function blockOfRun(place: RunPlace, size: number): RunBlock {
  const { execution, executions, run, repetitions } = place;
  return blockOfPlace(place, (execution - 1) * repetitions + run, size, executions * repetitions);
}

/**
 * Reads the rows of the object that stores a run; empty if the object does not exist.
 *
 * @param size number of runs per object; null: each run has its own object
 * @throws GossipError `input` if the object is invalid
 */
export async function readKept(
  storage: Storage,
  place: RunPlace,
  size: number | null,
): Promise<readonly RunRow[]> {
  const block = size === null ? null : blockOfRun(place, size);
  const key = block === null ? runKey(place) : blockKey(block);
  const bytes = await storage.get(key);
  if (bytes === null) return [];
  const where = `${storage.describe()}/${key}`;
  if (block === null) return [parseRunObject(bytes, where, place)];
  return parseBlock(bytes, block, place.repetitions, where).map(rowOfRecord);
}

/** Reads the row of a run; null if it is not stored. Throws like readKept. */
export async function readRow(
  storage: Storage,
  place: RunPlace,
  size: number | null,
): Promise<RunRow | null> {
  const rows = await readKept(storage, place, size);
  return rows.find((row) => row.execution === place.execution && row.run === place.run) ?? null;
}
