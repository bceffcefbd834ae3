import type { TimedMeasurements } from '../engine/events/measurements.ts';
import type { LiveMeasurements } from '../engine/live/judge.ts';
import type { HistoryKind } from '../manifests/index.ts';
import { historyWriter } from '../results/index.ts';
import type { OnRound } from '../run/executors/execute-run.ts';
import type { RunResult } from '../run/executors/tally.ts';

/** Specifies what to record for each round of a run. */
export interface RoundsToRecord {
  readonly history: HistoryKind;
  /**
   * If a run takes at most this many rounds, all node values of each round are kept for visualization. Default: 0,
   * which keeps no values.
   */
  readonly pictureRounds?: number;
  /** The numeric node ids to write in histories; null to use node indices. */
  readonly numbers: Float64Array | null;
}

/** The data that was recorded for the rounds of a run. */
export interface RecordedRounds {
  /** The history as chunks of UTF-8 text; null if no history is recorded. */
  readonly history: Uint8Array[] | null;
  /** All values after each round, from round 0; null if they are not recorded. */
  readonly valuesByRound: Float64Array[] | null;
}

/** The result of a run with its recorded rounds. */
export interface RecordedRun extends RunResult, RecordedRounds {}

/** The result of a round-based, timed or live run. */
export type CompletedRun = RecordedRun | TimedMeasurements | LiveMeasurements;

/** Records the rounds of one run. */
export interface RoundsRecorder {
  /** Listener for the rounds; absent if nothing is recorded. */
  readonly onRound?: OnRound;
  /** Returns what is recorded so far. */
  recorded(): RecordedRounds;
}

/** Creates a recorder for the rounds of one run. */
export function createRoundsRecorder(wanted: RoundsToRecord): RoundsRecorder {
  const { history, pictureRounds = 0, numbers } = wanted;
  const hasHistory = history === 'rounds' || history === 'changes';
  if (!hasHistory && pictureRounds === 0)
    return { recorded: () => ({ history: null, valuesByRound: null }) };
  let writer: ChangesWriter | null = null;
  let valuesByRound: Float64Array[] | null = null;

  function begin(nodeCount: number): void {
    const names = numbers ?? new Float64Array(nodeCount).map((_, node) => node);
    if (hasHistory) writer = history === 'rounds' ? historyWriter(names) : changesWriter(names);
    valuesByRound = pictureRounds > 0 ? [] : null;
  }

  return {
    onRound(round, values) {
      if (round === 0) begin(values.length);
      if (round > pictureRounds) valuesByRound = null;
      writer?.add(values);
      valuesByRound?.push(values.slice());
    },
    recorded: () => ({ history: writer?.pieces() ?? null, valuesByRound }),
  };
}

/** Returns the arrays that hold the recorded rounds of a run. */
export function listRecordedBuffers(run: CompletedRun): (Uint8Array | Float64Array)[] {
  return 'rounds' in run ? [...(run.history ?? []), ...(run.valuesByRound ?? [])] : [];
}

/** Returns the size of the recorded rounds of a run, in bytes. */
export function recordedBytes(run: CompletedRun): number {
  return listRecordedBuffers(run).reduce((sum, { byteLength }) => sum + byteLength, 0);
}

/** Collects the changes of each round of a run as the text of `<simulation>_changes.jsonl`. */
interface ChangesWriter {
  /**
   * Adds the values after a round, one per node. The first call receives the start values and writes all of them. Later
   * calls write only the values that changed.
   */
  add(values: Float64Array): void;
  /** Returns the text written so far, as UTF-8 chunks. */
  pieces(): Uint8Array[];
}

/**
 * Creates a writer that emits one JSON object per line: {"round_num": 3, "nodes": [node ids], "values": [their new
 * values]}.
 */
function changesWriter(numbers: Float64Array): ChangesWriter {
  const encoder = new TextEncoder();
  const pieces: Uint8Array[] = [];
  let before: Float64Array | null = null;
  let round = 0;
  return {
    add(values) {
      const nodes: number[] = [];
      const changed: number[] = [];
      for (let node = 0; node < values.length; node++) {
        if (before !== null && values[node] === before[node]) continue;
        nodes.push(numbers[node]);
        changed.push(values[node]);
      }
      before ??= new Float64Array(values.length);
      before.set(values);
      const line = JSON.stringify({ round_num: round++, nodes, values: changed });
      pieces.push(encoder.encode(`${line}\n`));
    },
    pieces: () => pieces,
  };
}
