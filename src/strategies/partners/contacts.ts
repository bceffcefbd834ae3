/** The partners of an epidemic: a node contacts each of its neighbors independently, with probability `beta`. */
import { type Key, word } from '../../base/random/index.ts';
import type { Partners } from './partners.ts';
import { largestDegree } from './sampling.ts';

/** Returns the number in [0, 1) that decides a contact along a slot of the graph. `key` is the round's key of picks. */
export function drawContact({ k0, k1 }: Key, slot: number): number {
  return word(k0, k1, slot, 0) * 2 ** -32;
}

/** Appends the slots in [first, end) that have a contact to the `length` entries of `slots`. Returns the new length. */
export function appendContacts(
  slots: Uint32Array,
  length: number,
  first: number,
  end: number,
  { k0, k1 }: Key,
  beta: number,
): number {
  const limit = beta * 2 ** 32;
  for (let slot = first; slot < end; slot++) {
    // A branch on the draw would often be mispredicted.
    slots[length] = slot;
    length += +(word(k0, k1, slot, 0) < limit);
  }
  return length;
}

/** Creates the chooser of an epidemic's partners. A turn has as many as its draws give, in the order of the slots. */
export function createContacts(offsets: Uint32Array, beta: number): Partners {
  const slots = new Uint32Array(largestDegree(offsets));
  const draw = (node: number, key: Key) =>
    appendContacts(slots, 0, offsets[node], offsets[node + 1], key, beta);
  return {
    rule: { kind: 'each', beta },
    slots,
    count: draw,
    choose: (node, _value, _round, _counter, key) => draw(node, key),
    weightsOf: (node) => new Float64Array(offsets[node + 1] - offsets[node]).fill(1),
  };
}
