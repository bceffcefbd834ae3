import { mean } from '../../base/statistics/index.ts';
import type { Storage } from '../../storage/index.ts';
import {
  averageKey,
  averageObject,
  blockAtPosition,
  blockKey,
  blockObject,
  changesKey,
  historyKey,
  parseBlock,
  parseRunObject,
  type RowForm,
  type RunBlock,
  type RunPlace,
  type RunRecord,
  type RunRow,
  recordLine,
  rowOfRecord,
  runKey,
  runObject,
  summaryKey,
  summaryObject,
} from '../results/index.ts';
import { createRunRecord } from './create-record.ts';
import type { CompletedRun } from './history.ts';
import type { Drawer } from './pictures.ts';
import type { RecordedExecution } from './recorded-execution.ts';

const JSON_TYPE = { contentType: 'application/json' };

/** Stores the runs of one execution on one graph. */
export interface Recorder {
  /** Returns the row of a run that is already stored, or null. */
  finished(repetition: number): Promise<RunRow | null>;
  /**
   * Records a run, and returns the rows that this call wrote to the storage. If runs are stored in blocks, the result
   * is empty until the call that completes a block.
   */
  record(repetition: number, result: CompletedRun): Promise<readonly RunRow[]>;
  /** Writes the average over all repetitions. Does nothing if there is only one repetition. */
  average(rows: readonly RunRow[]): Promise<void>;
}

/**
 * Creates a recorder that stores each run in separate objects. The run's row is written last, because it marks the run
 * as finished. If a drawer is given, pictures of the runs are stored too.
 */
export function createRecorder(
  storage: Storage,
  recorded: RecordedExecution,
  drawer: Drawer | null = null,
): Recorder {
  const { history, hasCurves } = recorded;
  const summary = recorded.summarize();
  const place = (run: number): RunPlace => ({ ...recorded.place, run });

  return {
    finished: async (repetition) =>
      (await readStoredRows(storage, place(repetition), null))[0] ?? null,
    async record(run, result) {
      if (!('rounds' in result)) throw new Error('timed runs must be stored in blocks');
      const at = place(run);
      const summaryText = summaryObject({ ...summary, rounds: result.rounds });
      const puts: Promise<unknown>[] = [storage.put(summaryKey(at), summaryText, JSON_TYPE)];
      if (result.history !== null) {
        const key = history === 'rounds' ? historyKey(at) : changesKey(at);
        puts.push(storage.put(key, result.history, JSON_TYPE));
      }
      if (drawer !== null) puts.push(drawer.draw(recorded, run, result));
      await Promise.all(puts);
      const record = createRunRecord(recorded, run, result);
      const row = rowOfRecord(record);
      await storage.put(runKey(at), hasCurves ? recordLine(record) : runObject(row), JSON_TYPE);
      return [row];
    },
    async average(rows) {
      if (recorded.place.repetitions === 1) return;
      const rounds = mean(rows.map((row) => row.num_rounds!));
      await storage.put(averageKey(place(1)), averageObject({ ...summary, rounds }), JSON_TYPE);
    },
  };
}

/** State that the recorders of a graph share: blocks that are being filled, and blocks that were read recently. */
export interface Blocks {
  readonly size: number;
  /** The records of incomplete blocks, keyed by the position of the block's first run. */
  readonly begun: Map<number, RunRecord[]>;
  readonly read: Map<string, Promise<readonly RunRow[]>>;
}

/** Maximum number of blocks in the read cache. Runs are looked up in order, with a few lookups in flight at a time. */
const MAX_CACHED_BLOCKS = 32;

/** Creates the state for blocks of `size` runs each. */
export function createBlocks(size: number): Blocks {
  return { size, begun: new Map(), read: new Map() };
}

/**
 * Creates a recorder that stores runs in blocks, with several runs per object. A block is written once all of its runs
 * have been recorded. This recorder writes no averages.
 */
export function createBlockRecorder(
  storage: Storage,
  recorded: RecordedExecution,
  { size, begun, read }: Blocks,
): Recorder {
  const placeOf = (run: number): RunPlace => ({ ...recorded.place, run });

  return {
    async finished(run) {
      const place = placeOf(run);
      const key = findRunKey(place, size);
      const rows = read.get(key) ?? readStoredRows(storage, place, size, recorded.form);
      read.set(key, rows);
      const [oldest] = read.keys();
      if (read.size > MAX_CACHED_BLOCKS) read.delete(oldest);
      const isRequestedRun = (row: RunRow) => row.execution === place.execution && row.run === run;
      return (await rows).find(isRequestedRun) ?? null;
    },
    async record(run, result) {
      const block = blockOfRun(placeOf(run), size);
      const records = begun.get(block.first) ?? [];
      begun.set(block.first, records);
      records.push(createRunRecord(recorded, run, result));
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

/** Returns the block of a run in a simulation that stores `size` runs per block. */
function blockOfRun(place: RunPlace, size: number): RunBlock {
  const { execution, executions, run, repetitions } = place;
  return blockAtPosition(
    place,
    (execution - 1) * repetitions + run,
    size,
    executions * repetitions,
  );
}

/** Returns the key of the object with a run's row. `size` is as for `readStoredRows`. */
export function findRunKey(place: RunPlace, size: number | null): string {
  return size === null ? runKey(place) : blockKey(blockOfRun(place, size));
}

/**
 * Reads the rows of the object that stores a run. Returns an empty list if the object does not exist.
 *
 * @param size the number of runs per object; null if each run has its own object
 * @param form the row format; defaults to the round-based format
 * @throws GossipError `input` if the object is invalid
 */
export async function readStoredRows(
  storage: Storage,
  place: RunPlace,
  size: number | null,
  form?: RowForm,
): Promise<readonly RunRow[]> {
  const key = findRunKey(place, size);
  const bytes = await storage.get(key);
  if (bytes === null) return [];
  const where = `${storage.describe()}/${key}`;
  if (size === null) return [parseRunObject(bytes, where, place)];
  return parseBlock(bytes, blockOfRun(place, size), place.repetitions, where, form).map(
    rowOfRecord,
  );
}

/** Reads the row of a run; null if it is not stored. Throws like readStoredRows. */
export async function readRow(
  storage: Storage,
  place: RunPlace,
  size: number | null,
): Promise<RunRow | null> {
  const rows = await readStoredRows(storage, place, size);
  return rows.find((row) => row.execution === place.execution && row.run === place.run) ?? null;
}
