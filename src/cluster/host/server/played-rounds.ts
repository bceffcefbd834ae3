import type { Configured } from './configuration.ts';
import { type HostRound, indexOf } from './host-round.ts';

/** Maximum number of rounds whose values are kept. */
const MOST_ROUNDS = 10_000;
/** Maximum number of values kept for all nodes and lanes. */
const MOST_VALUES = 200 * MOST_ROUNDS;

/** The last rounds of a lane's current run. */
export interface PlayedRounds {
  /** The last round; null before the first. */
  readonly last: HostRound | null;
  /** Discards all rounds and begins a run with these start values of all nodes of the graph. */
  begin(start: Float64Array): void;
  /** Adds the next rounds. */
  add(rounds: readonly HostRound[]): void;
  /**
   * Returns the values of a node of this process after each kept round. The start value comes first as long as all
   * rounds are kept.
   */
  valuesOf(node: number): Float64Array;
}

/** Creates an empty list of rounds. */
export function createPlayedRounds({ ranges, runsAtOnce }: Configured): PlayedRounds {
  let rounds: HostRound[] = [];
  let start: Float64Array = new Float64Array(0);
  return {
    get last() {
      return rounds.at(-1) ?? null;
    },
    begin(values) {
      rounds = [];
      start = values;
    },
    add(further) {
      rounds.push(...further);
      const kept = MOST_VALUES / runsAtOnce / Math.max(1, rounds[0].values.length);
      rounds = rounds.slice(-Math.max(1, Math.min(MOST_ROUNDS, Math.floor(kept))));
    },
    valuesOf(node) {
      const at = indexOf(node, ranges);
      const values = rounds.map((round) => round.values[at]);
      if ((rounds[0]?.round ?? 1) === 1) values.unshift(start[node]);
      return Float64Array.from(values);
    },
  };
}
