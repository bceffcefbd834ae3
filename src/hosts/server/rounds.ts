import type { NodeRange, ShardRound } from '../../simulator/engine/index.ts';
import { mergeRoundActivity, type PartialRoundActivity } from '../../simulator/model/index.ts';
import type { Configured } from './configuration.ts';

/** The result of one round of a run, combined over all node ranges that this process holds. */
export interface HostRound extends PartialRoundActivity {
  readonly epoch: bigint;
  readonly ranges: readonly NodeRange[];
  readonly repetition: number;
  readonly round: number;
  /** The value of each node, in the order of `ranges`. */
  readonly values: Float64Array;
  readonly participations: Uint32Array;
  /**
   * For each node, `held` is its share of the sum of all values, and `missing` is the amount by which faults have
   * lowered that sum at the node. Both are empty if the sum is not tracked. See `ShardRound`.
   */
  readonly held: Float64Array;
  readonly missing: Float64Array;
}

/** Combines the results of one round from all shards, one per node range. */
export function joinRound(
  { epoch, ranges }: Configured,
  repetition: number,
  round: number,
  parts: readonly ShardRound[],
): HostRound {
  const count = ranges.reduce((sum, { first, end }) => sum + end - first, 0);
  const values = new Float64Array(count);
  const participations = new Uint32Array(count);
  let at = 0;
  for (const part of parts) {
    values.set(part.values, at);
    participations.set(part.participations, at);
    at += part.values.length;
  }
  const joined = (name: 'held' | 'missing') =>
    Float64Array.from(parts.flatMap((part) => [...part[name]]));
  return {
    epoch,
    ranges,
    repetition,
    round,
    ...mergeRoundActivity(parts),
    values,
    participations,
    held: joined('held'),
    missing: joined('missing'),
  };
}

/** Returns the position of a node in the values of a round, or -1 if no range contains it. */
export function findValueIndex(node: number, ranges: readonly NodeRange[]): number {
  let before = 0;
  for (const { first, end } of ranges) {
    if (node >= first && node < end) return before + node - first;
    before += end - first;
  }
  return -1;
}

/** Maximum number of rounds whose values are kept. */
const MAX_HISTORY_ROUNDS = 10_000;
/** The maximum total number of values to keep, across all nodes and concurrent runs. */
const MAX_VALUES = 200 * MAX_HISTORY_ROUNDS;

interface RoundHistory {
  /** The last round; null before the first. */
  readonly last: HostRound | null;
  /** Discards all rounds and begins a new run. `start` holds the start value of every node in the graph. */
  begin(start: Float64Array): void;
  add(rounds: readonly HostRound[]): void;
  /**
   * Returns the values of a local node after each retained round. The start value is included first, unless earlier
   * rounds have been dropped.
   */
  valuesOf(node: number): Float64Array;
}

export function createRoundHistory({ ranges, runsAtOnce }: Configured): RoundHistory {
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
    add(newRounds) {
      rounds.push(...newRounds);
      const maxRounds = MAX_VALUES / runsAtOnce / Math.max(1, rounds[0].values.length);
      rounds = rounds.slice(-Math.max(1, Math.min(MAX_HISTORY_ROUNDS, Math.floor(maxRounds))));
    },
    valuesOf(node) {
      const at = findValueIndex(node, ranges);
      const values = rounds.map((round) => round.values[at]);
      if ((rounds[0]?.round ?? 1) === 1) values.unshift(start[node]);
      return Float64Array.from(values);
    },
  };
}
