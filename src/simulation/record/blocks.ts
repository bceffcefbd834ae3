import {
  blockKey,
  blockObject,
  type RunPlace,
  type RunRecord,
  type RunRow,
  rowOfRecord,
  type Storage,
} from '../storage/index.ts';
import type { Recorder } from './record.ts';
import { recordOf } from './record-of.ts';
import type { RecordedExecution } from './recorded.ts';
import { blockOfRun, readKept } from './stored-runs.ts';

/** State that the recorders of a graph share: blocks that are being filled, and blocks that were read recently. */
export interface Blocks {
  readonly size: number;
  /** By the position of their first run. */
  readonly begun: Map<number, RunRecord[]>;
  readonly read: Map<string, Promise<readonly RunRow[]>>;
}

/** Maximum number of blocks in the read cache. Runs are looked up in order, some of them at once. */
const MOST_READ = 32;

/** Creates the state for blocks of `size` runs each. */
export function createBlocks(size: number): Blocks {
  return { size, begun: new Map(), read: new Map() };
}

/** Creates a recorder that stores runs in blocks. It writes a block after its last run, and writes no averages. */
export function createBlockRecorder(
  storage: Storage,
  recorded: RecordedExecution,
  { size, begun, read }: Blocks,
): Recorder {
  const placeOf = (run: number): RunPlace => ({ ...recorded.place, run });

  return {
    async finished(run) {
      const place = placeOf(run);
      const key = blockKey(blockOfRun(place, size));
      const rows = read.get(key) ?? readKept(storage, place, size);
      read.set(key, rows);
      const [oldest] = read.keys();
      if (read.size > MOST_READ) read.delete(oldest);
      const isIt = (row: RunRow) => row.execution === place.execution && row.run === run;
      return (await rows).find(isIt) ?? null;
    },
    async record(run, outcome) {
      const block = blockOfRun(placeOf(run), size);
      const records = begun.get(block.first) ?? [];
      begun.set(block.first, records);
      records.push(recordOf(recorded, run, outcome));
      if (records.length <= block.last - block.first) return [];
      begun.delete(block.first);
      // Threads do not finish their runs in order.
      records.sort((a, b) => a.execution - b.execution || a.run - b.run);
      await storage.put(blockKey(block), blockObject(records), { contentType: 'application/json' });
      return records.map(rowOfRecord);
    },
    async average() {},
  };
}
