import { firstAbove } from '../../../../graph/index.ts';
import { UNDECIDED } from './round-plan.ts';
import type { ShardNodes, ShardSettings } from './shard-nodes.ts';

/** The partners that the nodes of a shard pick. */
export interface Picks extends Pick<ShardNodes, 'slotOf' | 'partnerOf'> {
  /** Whether all partners are known in advance, and so are already in the round's plan. */
  readonly areFixed: boolean;
  /**
   * Saves the weights of the node's current pick, so that `pickedBy` can return them. Call this method when the node
   * has completed an exchange that it initiated.
   */
  confirm(node: number): void;
  /** Returns the weights that a node used to pick its last partner, or null if the weights never change. */
  pickedBy(node: number): Float64Array | null;
}

/** Creates the object that picks partners for the nodes of a shard. */
export function createPicks({
  choice: { offsets, neighbors },
  behavior: { partners, values, picksAreFixed },
  first,
  last,
  plan,
}: ShardSettings): Picks {
  /** Per local node: the partners of its current turn, and the weights that it used to pick them. */
  const picked: number[][] = new Array(last - first);
  const weights: Float64Array[] = new Array(last - first);
  const confirmed: Float64Array[] = new Array(last - first);
  /** Per local node: the round and the exchange for which it picked last. A request changes what a learner picks. */
  const pickedFor: string[] = new Array(last - first);
  return {
    areFixed: picksAreFixed,
    slotOf: (node, neighbor) =>
      firstAbove(neighbors, neighbor, offsets[node] + 1, offsets[node + 1]) - 1,
    partnerOf(node, round, turn) {
      const { key, counters, ordinals, partners: known } = plan(round);
      if (known[turn] !== UNDECIDED) return known[turn];
      // All partners of a turn are picked before its first exchange.
      if (ordinals[turn] === 0 && pickedFor[node - first] !== `${round} ${turn}`) {
        pickedFor[node - first] = `${round} ${turn}`;
        weights[node - first] = partners.weightsOf(node, values[node], round);
        const count = partners.choose(node, values[node], round, counters[turn], key);
        picked[node - first] = Array.from(partners.slots.subarray(0, count));
      }
      return neighbors[picked[node - first][ordinals[turn]]];
    },
    confirm(node) {
      confirmed[node - first] = weights[node - first];
    },
    pickedBy: (node) => (picksAreFixed ? null : confirmed[node - first]),
  };
}
