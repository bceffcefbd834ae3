import type { Counts } from '../../../model/node/counters.ts';
import type { ShardRound } from './shard.ts';

/** The state of a node at the end of a round. */
interface LeavingNode {
  readonly value: number;
  readonly participations: number;
  readonly isSpreading: boolean;
  readonly isStuck: boolean;
  /** See Balance; 0 without one. */
  readonly held: number;
  readonly missing: number;
}

/** Collects the results of rounds in progress. */
export interface Rounds {
  /** Must be called when a node has come to hold the awaited value, with the place in the order of the round. */
  arrive(round: number, place: number): void;
  /** Must be called when a node of the shard (counted from its first) has finished a round. */
  leave(node: number, round: number, state: LeavingNode): void;
}

/**
 * Creates the rounds from..to of `own` nodes. `onEnd` is called when all nodes have finished all of them.
 *
 * @param hasBalance whether nodes tell what they hold of a sum
 */
export function createRounds(
  own: number,
  from: number,
  to: number,
  hasBalance: boolean,
  takeCounts: (round: number) => Counts,
  onEnd: (rounds: ShardRound[]) => void,
): Rounds {
  const rounds = Array.from({ length: to - from + 1 }, (_, index) => ({
    round: from + index,
    arrivals: [] as number[],
    spreading: 0,
    isStuck: true,
    values: new Float64Array(own),
    participations: new Uint32Array(own),
    held: new Float64Array(hasBalance ? own : 0),
    missing: new Float64Array(hasBalance ? own : 0),
  }));
  let left = rounds.length * own;
  return {
    arrive(round, place) {
      rounds[round - from].arrivals.push(place);
    },
    leave(node, round, { value, participations, isSpreading, isStuck, held, missing }) {
      const ended = rounds[round - from];
      ended.values[node] = value;
      ended.participations[node] = participations;
      if (isSpreading) ended.spreading++;
      if (!isStuck) ended.isStuck = false;
      if (hasBalance) {
        ended.held[node] = held;
        ended.missing[node] = missing;
      }
      if (--left === 0) onEnd(rounds.map((one) => ({ ...one, ...takeCounts(one.round) })));
    },
  };
}
