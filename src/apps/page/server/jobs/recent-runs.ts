import type { RunRow } from '../../../../simulation/storage/index.ts';
import { runMessage } from '../stored/messages.ts';

type RunMessage = ReturnType<typeof runMessage>;

/** The last finished runs. Each reader continues at its position. */
export interface RecentRuns {
  add(rows: readonly RunRow[]): void;
  /** The number of finished runs, including dropped ones. */
  readonly count: number;
  /** Returns the runs after the first `from`, without dropped ones. */
  since(from: number): RunMessage[];
}

/** Minimum number of runs kept. Twice as many are kept at most. */
const MOST = 2000;

/** Creates an empty list of runs. */
export function createRecentRuns(): RecentRuns {
  let runs: RunMessage[] = [];
  let dropped = 0;
  return {
    add(rows) {
      for (const row of rows) runs.push(runMessage(row));
      if (runs.length < 2 * MOST) return;
      dropped += runs.length - MOST;
      runs = runs.slice(-MOST);
    },
    get count() {
      return dropped + runs.length;
    },
    since: (from) => runs.slice(Math.max(0, from - dropped)),
  };
}
