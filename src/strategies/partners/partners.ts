import { type Key, unit } from '../../base/random/index.ts';
import { type Choice, pickOne } from './choice.ts';
import type { Learner } from './learner.ts';
import { largestDegree, pickByScan, pickHighest } from './sampling.ts';

/** The weights of one choice, one per neighbor. */
export interface PickWeights extends Float64Array {
  /**
   * With the rule `highest`, the weights that the strategy gives. The array itself then has 1 for the partners, and 0
   * for the other neighbors.
   */
  readonly ofStrategy?: Float64Array;
}

/** Chooses the partners for each node's turn. */
export interface Partners {
  /**
   * How a turn's partners are drawn:
   * - `one`: by `pickOne`, with the same draws as with the default settings (plain push-pull)
   * - `several`: by weighted sampling without replacement. A node with at most `fanOut` neighbors takes them all.
   * - `highest`: those with the highest weights, without a draw
   * - `each`: each neighbor with probability `beta`
   */
  readonly rule:
    | { readonly kind: 'one' | 'highest' }
    | { readonly kind: 'several'; readonly fanOut: number }
    | { readonly kind: 'each'; readonly beta: number };
  /**
   * The partners that the latest `choose` call picked, as slots (positions in the graph's `neighbors`). Their exchanges
   * happen in this order.
   */
  readonly slots: Uint32Array;
  /** Returns the number of a node's partners in the round with this key. It may overwrite `slots`. */
  count(node: number, key: Key): number;
  /**
   * Chooses a node's partners, and writes them to `slots`. `value` is the node's current value. `counter` and the
   * round's `key` determine the random draws.
   *
   * @returns the number of partners
   */
  choose(node: number, value: number, round: number, counter: number, key: Key): number;
  /** Returns the weights that a node's next choice would use, one per neighbor. It may overwrite `slots`. */
  weightsOf(node: number, value: number, round: number): PickWeights;
}

/**
 * Creates a chooser that picks `fanOut` partners per turn. `fixed` holds the weights of all nodes before memory or a
 * learner is applied.
 */
export function createPartners(
  choice: Choice,
  fixed: Float64Array | null,
  fanOut: number,
  learner: Learner | null,
): Partners {
  const { offsets, memory } = choice;
  const slots = new Uint32Array(fanOut);
  /** The positions of the chosen partners in the node's neighbor list, in ascending order. */
  const taken = new Uint32Array(fanOut);

  const ranks = learner?.ranks ?? null;
  const isPlain = fanOut === 1 && learner === null;
  /** The weights of the current choice, one per neighbor of the node. */
  const current = new Float64Array(isPlain ? 0 : largestDegree(offsets));

  /** Writes the weights for a node's next choice to weights[0..degree). */
  function weigh(node: number, value: number, round: number, weights: Float64Array): void {
    const begin = offsets[node];
    const degree = offsets[node + 1] - begin;
    const known = memory?.weights ?? fixed;
    if (learner === null) {
      if (known === null) weights.fill(1, 0, degree);
      else for (let place = 0; place < degree; place++) weights[place] = known[begin + place];
      return;
    }
    learner.weigh(node, value, round, weights);
    if (known === null) return;
    // With a learner, the strategy's weights come from the learner. `known` then holds only the factors by which memory
    // lowers the weights of earlier partners.
    for (let place = 0; place < degree; place++) weights[place] *= known[begin + place];
  }

  /** Chooses partners uniformly. The cost does not depend on the degree. */
  function chooseUniformly(begin: number, degree: number, counter: number, { k0, k1 }: Key): void {
    for (let count = 0; count < fanOut; count++) {
      // Draw a position among the remaining neighbors, then shift it past the positions already taken.
      let place = Math.floor(unit(k0, k1, counter, count) * (degree - count));
      let before = 0;
      while (before < count && taken[before] <= place) {
        place++;
        before++;
      }
      for (let at = count; at > before; at--) taken[at] = taken[at - 1];
      taken[before] = place;
      slots[count] = begin + place;
    }
  }

  /** Chooses partners at random, in proportion to the weights in `current`. Modifies `current`. */
  function chooseByWeight(begin: number, degree: number, counter: number, { k0, k1 }: Key): void {
    for (let count = 0; count < fanOut; count++) {
      const place = pickByScan(current, 0, degree, unit(k0, k1, counter, count));
      slots[count] = begin + place;
      if (count === fanOut - 1) return;
      current[place] = 0;
      // Neighbors with weight 0 are only chosen when no neighbor with a positive weight is left. They are then all
      // equally likely.
      if (hasWeight(current, degree)) continue;
      current.fill(1, 0, degree);
      for (let chosen = 0; chosen <= count; chosen++) current[slots[chosen] - begin] = 0;
    }
  }

  /** Chooses the neighbors with the highest weights in `current`, and sets their weights to -1. */
  function chooseHighest(begin: number, degree: number, rankOf: Int32Array): void {
    for (let count = 0; count < fanOut && count < degree; count++) {
      const place = pickHighest(current, degree, rankOf, begin);
      slots[count] = begin + place;
      current[place] = -1;
    }
  }

  return {
    rule: ranks ? { kind: 'highest' } : isPlain ? { kind: 'one' } : { kind: 'several', fanOut },
    slots,
    count: (node) => Math.min(fanOut, offsets[node + 1] - offsets[node]),
    weightsOf(node, value, round) {
      const weights = new Float64Array(offsets[node + 1] - offsets[node]);
      weigh(node, value, round, weights);
      if (ranks === null) return weights;
      current.set(weights);
      chooseHighest(offsets[node], weights.length, ranks);
      const picked = weights.map((_, place) => +(current[place] < 0));
      return Object.assign(picked, { ofStrategy: weights });
    },
    choose(node, value, round, counter, key) {
      if (isPlain) {
        slots[0] = pickOne(choice, node, counter, key);
        return 1;
      }
      const begin = offsets[node];
      const degree = offsets[node + 1] - begin;
      if (degree <= fanOut) {
        for (let place = 0; place < degree; place++) slots[place] = begin + place;
        return degree;
      }
      if (learner === null && memory === null && fixed === null) {
        chooseUniformly(begin, degree, counter, key);
      } else {
        weigh(node, value, round, current);
        if (ranks === null) chooseByWeight(begin, degree, counter, key);
        else chooseHighest(begin, degree, ranks);
      }
      return fanOut;
    },
  };
}

function hasWeight(weights: Float64Array, count: number): boolean {
  for (let place = 0; place < count; place++) if (weights[place] > 0) return true;
  return false;
}
