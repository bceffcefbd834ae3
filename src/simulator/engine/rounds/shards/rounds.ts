import type { Counts } from '../../../model/node/counters.ts';
import type { ShardRound } from './shard.ts';

/** The state of a node at the end of a round. */
interface LeavingNode {
  readonly value: number;
  readonly participations: number;
  readonly isSpreading: boolean;
  readonly isStuck: boolean;
  /** The results of `Balance.heldBy` and `Balance.missingAt` for this node. Both are 0 if the run has no `Balance`. */
  readonly held: number;
  readonly missing: number;
}

/** Collects the results of rounds in progress. */
export interface Rounds {
  /**
   * Records that a node has reached the run's final value. `place` is the position, within the round, of the turn in
   * which this happened.
   */
  arrive(round: number, place: number): void;
  /** Must be called when a local node has finished a round. `node` is relative to the shard's first node. */
  leave(node: number, round: number, state: LeavingNode): void;
}

/**
 * Creates the result collector for rounds `from` to `to` of a shard with `nodeCount` nodes. `onEnd` is called when
 * every node has finished every round.
 *
 * @param hasBalance whether each node reports its contribution to the sum of all values (see `Balance`)
 */
export function createRounds(
  nodeCount: number,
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
    values: new Float64Array(nodeCount),
    participations: new Uint32Array(nodeCount),
    held: new Float64Array(hasBalance ? nodeCount : 0),
    missing: new Float64Array(hasBalance ? nodeCount : 0),
  }));
  let left = rounds.length * nodeCount;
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
      if (--left === 0) onEnd(rounds.map((result) => ({ ...result, ...takeCounts(result.round) })));
    },
  };
}
