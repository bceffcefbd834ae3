import type { HistoryPart, Round } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { countBytes } from '../../replay/affected.ts';
import { createHistoryEncoder, type EncodedRun } from '../../replay/index.ts';

/** A reader's position in the stream of rounds. */
export interface Cursor {
  /**
   * `run` is the sequence number of the run that is being read. `part` is the number of that run's history parts that
   * the reader has already received.
   */
  readonly run: number;
  readonly part: number;
}

/** The cursor of a reader that has not read anything yet. */
export const INITIAL_CURSOR: Cursor = { run: -1, part: 0 };

/**
 * Buffers the rounds of one run in progress: the run that the web UI is displaying. Each round is encoded only once,
 * and all readers share the encoded round.
 */
export interface RoundBuffer {
  /** Switches to a new run. Unread rounds of the previous run are dropped. */
  begin(run: EncodedRun): void;
  add(round: number, values: Float64Array): void;
  /**
   * Returns the rounds after the cursor, or a null `part` if there are none. If some of those rounds have already been
   * dropped from the buffer, the reader skips ahead to the newest round. This way, the buffer does not have to grow for
   * slow readers.
   */
  read(cursor: Cursor): { readonly part: HistoryPart | null; readonly cursor: Cursor };
}

/** The approximate capacity of the buffer, in bytes. */
const MAX_BYTES = 2 ** 20;

/** Creates an empty round buffer. */
export function createRoundBuffer(): RoundBuffer {
  let number = -1;
  let run: EncodedRun | null = null;
  let encoder: ReturnType<typeof createHistoryEncoder> | null = null;
  let newest: { readonly round: number; readonly values: Float64Array } | null = null;
  let parts: { readonly part: HistoryPart; readonly bytes: number }[] = [];
  /** The number of parts that were dropped from the front of the buffer. */
  let dropped = 0;
  let bytes = 0;
  let snapshot: { readonly part: HistoryPart; readonly after: number } | null = null;

  function buffer(part: HistoryPart | null): void {
    if (part === null) return;
    const size = part.rounds.reduce((sum, round) => sum + estimateBytes(round), 0);
    parts.push({ part, bytes: size });
    bytes += size;
    while (bytes > MAX_BYTES && parts.length > 1) {
      bytes -= parts.shift()!.bytes;
      dropped++;
    }
  }

  /** Returns a self-contained part with only the newest round, for readers that have fallen behind. */
  function latestSnapshot(): HistoryPart {
    const after = dropped + parts.length;
    if (snapshot?.after !== after) {
      const alone = createHistoryEncoder(run!);
      const part = alone.add(newest!.round, newest!.values) ?? alone.flush()!;
      snapshot = { part, after };
    }
    return snapshot.part;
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
      snapshot = null;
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
      if (from < dropped) return { part: latestSnapshot(), cursor: next };
      const unread = parts.slice(from - dropped).map(({ part }) => part);
      return { part: joinParts(unread), cursor: next };
    },
  };
}

function joinParts(parts: readonly HistoryPart[]): HistoryPart {
  const [first] = parts;
  if (parts.length === 1) return first;
  return { ...first, rounds: parts.flatMap(({ rounds }) => rounds) };
}

/** Estimates the size of a round in memory, in bytes. */
function estimateBytes({ changed, levels, steps, values, affected }: Round): number {
  return (
    200 + 8 * (changed.length + levels.length + values.length) + steps.length + countBytes(affected)
  );
}
