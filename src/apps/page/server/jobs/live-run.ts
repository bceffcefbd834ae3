import type { HistoryPart, Round } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { countBytes } from '../../replay/affected.ts';
import { createHistoryEncoder, type EncodedRun } from '../../replay/index.ts';

/** A reader's position in the rounds of runs. */
export interface Cursor {
  /** The number of the run, and the number of its parts that were read. */
  readonly run: number;
  readonly part: number;
}

/** The position before the first run. */
export const NOTHING_READ: Cursor = { run: -1, part: 0 };

/** The run that the page shows live. Its rounds are encoded once for all readers. */
export interface LiveRun {
  /** Starts another run. Unread rounds of the previous run are dropped. */
  begin(run: EncodedRun): void;
  add(round: number, values: Float64Array): void;
  /**
   * Returns the rounds since the cursor; null: none. Slow readers continue with the newest round, so that the buffer
   * stays small.
   */
  read(cursor: Cursor): { readonly part: HistoryPart | null; readonly cursor: Cursor };
}

/** Approximate size of the buffer, in bytes. */
const MOST_BYTES = 2 ** 20;

/** Creates the buffer for live rounds. */
export function createLiveRun(): LiveRun {
  let number = -1;
  let run: EncodedRun | null = null;
  let encoder: ReturnType<typeof createHistoryEncoder> | null = null;
  let newest: { readonly round: number; readonly values: Float64Array } | null = null;
  let parts: { readonly part: HistoryPart; readonly bytes: number }[] = [];
  /** The number of parts dropped from the beginning. */
  let dropped = 0;
  let bytes = 0;
  let whole: { readonly part: HistoryPart; readonly after: number } | null = null;

  function buffer(part: HistoryPart | null): void {
    if (part === null) return;
    const size = part.rounds.reduce((sum, round) => sum + bytesOf(round), 0);
    parts.push({ part, bytes: size });
    bytes += size;
    while (bytes > MOST_BYTES && parts.length > 1) {
      bytes -= parts.shift()!.bytes;
      dropped++;
    }
  }

  /** Returns a part that contains only the newest round. */
  function anew(): HistoryPart {
    const after = dropped + parts.length;
    if (whole?.after !== after) {
      const alone = createHistoryEncoder(run!);
      const part = alone.add(newest!.round, newest!.values) ?? alone.flush()!;
      whole = { part, after };
    }
    return whole.part;
  }

  return {
    begin(next) {
      number++;
      run = next;
      encoder = createHistoryEncoder(next);
      newest = null;
      parts = [];
      dropped = 0;
      bytes = 0;
      whole = null;
    },
    add(round, values) {
      if (encoder === null) return;
      newest = { round, values };
      buffer(encoder.add(round, values));
      buffer(encoder.flush());
    },
    read(cursor) {
      const end = dropped + parts.length;
      const from = cursor.run === number ? cursor.part : 0;
      const next = { run: number, part: end };
      if (from === end) return { part: null, cursor };
      if (from < dropped) return { part: anew(), cursor: next };
      const unread = parts.slice(from - dropped).map(({ part }) => part);
      return { part: joined(unread), cursor: next };
    },
  };
}

function joined(parts: readonly HistoryPart[]): HistoryPart {
  const [first] = parts;
  if (parts.length === 1) return first;
  return { ...first, rounds: parts.flatMap(({ rounds }) => rounds) };
}

/** Estimates the size of a round in memory, in bytes. */
function bytesOf({ changed, levels, steps, values, affected }: Round): number {
  return (
    200 + 8 * (changed.length + levels.length + values.length) + steps.length + countBytes(affected)
  );
}
