import { mean } from '../../base/statistics/index.ts';
import {
  averageKey,
  averageObject,
  changesKey,
  historyKey,
  type RunPlace,
  type RunRow,
  recordLine,
  rowOfRecord,
  runKey,
  runObject,
  type Storage,
  summaryKey,
  summaryObject,
} from '../storage/index.ts';
import type { KeptRun } from './history.ts';
import type { Drawer } from './pictures.ts';
import { recordOf } from './record-of.ts';
import type { RecordedExecution } from './recorded.ts';
import { readKept } from './stored-runs.ts';

const JSON_TYPE = { contentType: 'application/json' };

/** Stores the runs of one execution on one graph. */
export interface Recorder {
  /** Returns the row of a run that is already stored, or null. */
  finished(repetition: number): Promise<RunRow | null>;
  /** Records a run. Returns the rows that are now stored: none while a block is incomplete. */
  record(repetition: number, outcome: KeptRun): Promise<readonly RunRow[]>;
  /** Writes the average over all repetitions if there are several. */
  average(rows: readonly RunRow[]): Promise<void>;
}

/**
 * Creates a recorder that writes separate objects for each run, the row last. It also draws the runs if a drawer is
 * given.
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
    finished: async (repetition) => (await readKept(storage, place(repetition), null))[0] ?? null,
    async record(run, outcome) {
      const at = place(run);
      const summaryText = summaryObject({ ...summary, rounds: outcome.rounds });
      const puts: Promise<unknown>[] = [storage.put(summaryKey(at), summaryText, JSON_TYPE)];
      if (outcome.history !== null) {
        const key = history === 'rounds' ? historyKey(at) : changesKey(at);
        puts.push(storage.put(key, outcome.history, JSON_TYPE));
      }
      if (drawer !== null) puts.push(drawer.draw(recorded, run, outcome));
      await Promise.all(puts);
      const record = recordOf(recorded, run, outcome);
      const row = rowOfRecord(record);
      await storage.put(runKey(at), hasCurves ? recordLine(record) : runObject(row), JSON_TYPE);
      return [row];
    },
    async average(rows) {
      if (recorded.place.repetitions === 1) return;
      const rounds = mean(rows.map((row) => row.num_rounds));
      await storage.put(averageKey(place(1)), averageObject({ ...summary, rounds }), JSON_TYPE);
    },
  };
}
