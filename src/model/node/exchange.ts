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
  // The partner gets the remainder, so that rounding does not change the sum.
  return [result, initiator + partner - result];
}

/**
 * Updates a node's neighbor weights, in the slots [begin, end), after its exchanges. If the node's value has changed,
 * its earlier contacts are forgotten first. The new contacts are then recorded.
 *
 * @param met the slots of the neighbors that the node exchanged with
 */
export function learn(
  memory: Memory,
  begin: number,
  end: number,
  hasChanged: boolean,
  met: readonly number[],
): void {
  if (hasChanged) forget(memory, begin, end);
  for (const slot of met) remember(memory, slot);
}
