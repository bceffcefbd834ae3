/** The exchange rule for individual nodes, as in the original Python implementation. */

import { forget, type Memory, remember } from '../partners/memory.ts';
import type { Aggregate } from './aggregate.ts';

/** Returns the values after an exchange that takes effect immediately: [initiator's, partner's]. */
export function exchange(
  aggregate: Aggregate,
  initiator: number,
  partner: number,
): readonly [number, number] {
  if (initiator === partner) return [initiator, partner];
  if (aggregate !== 'mean') {
    const result =
      aggregate === 'minimum' ? Math.min(initiator, partner) : Math.max(initiator, partner);
    return [result, result];
  }
  const result = initiator + (partner - initiator) / 2;
  // The partner gets the sum of both values minus the initiator's new value, so that rounding does not change the sum.
  return [result, initiator + partner - result];
}

/**
 * Updates a node's neighbor weights after its exchanges. If the node's value has changed, the node first forgets its
 * earlier partners. Then it remembers the new partners.
 *
 * @param met the slots of the neighbors that the node exchanged with
 */
export function learn(
  memory: Memory,
  node: number,
  hasChanged: boolean,
  met: readonly number[],
): void {
  if (hasChanged) forget(memory, memory.offsets[node], memory.offsets[node + 1]);
  for (const slot of met) remember(memory, node, slot);
}
