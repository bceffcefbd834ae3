import type { HistoryKind } from '../plan/index.ts';
import type { OnRound } from '../run/players/play-run.ts';
import type { RunResult } from '../run/players/tally.ts';
import { historyWriter } from '../storage/index.ts';
import { changesWriter } from './changes.ts';

/** Which data to keep of the rounds of runs. */
export interface WantedRounds {
  readonly history: HistoryKind;
  /** Keep values for pictures of runs with up to this many rounds; by default of none. */
  readonly keptRounds?: number;
  /** The nodes' numbers for histories; null: their indices. */
  readonly numbers: Float64Array | null;
}

/** The data kept of the rounds of a run. */
export interface KeptRounds {
  /** The text of the history, in pieces; null if none is kept. */
  readonly history: Uint8Array[] | null;
  /** All values after each round, from round 0; null if they are not kept. */
  readonly valuesByRound: Float64Array[] | null;
}

/** The outcome of a run with its kept rounds. */
export interface KeptRun extends RunResult, KeptRounds {}

/** Keeps the rounds of one run. */
export interface RoundsKeeper {
  /** Listener for the rounds; absent if nothing is kept. */
  readonly onRound?: OnRound;
  /** Returns the data kept so far. */
  kept(): KeptRounds;
}

/** Creates a keeper for one run. */
export function createRoundsKeeper(wanted: WantedRounds): RoundsKeeper {
  const { history, keptRounds = 0, numbers } = wanted;
  const hasHistory = history === 'rounds' || history === 'changes';
  if (!hasHistory && keptRounds === 0)
    return { kept: () => ({ history: null, valuesByRound: null }) };
  let writer: ReturnType<typeof changesWriter> | null = null;
  let valuesByRound: Float64Array[] | null = null;

  function begin(nodeCount: number): void {
    const names = numbers ?? new Float64Array(nodeCount).map((_, node) => node);
    if (hasHistory) writer = history === 'rounds' ? historyWriter(names) : changesWriter(names);
    valuesByRound = keptRounds > 0 ? [] : null;
  }

  return {
    onRound(round, values) {
      if (round === 0) begin(values.length);
      if (round > keptRounds) valuesByRound = null;
      writer?.add(values);
      valuesByRound?.push(values.slice());
    },
    kept: () => ({ history: writer?.pieces() ?? null, valuesByRound }),
  };
}

/** Returns the arrays that hold the kept data. */
export function piecesOf({ history, valuesByRound }: KeptRounds): (Uint8Array | Float64Array)[] {
  return [...(history ?? []), ...(valuesByRound ?? [])];
}
