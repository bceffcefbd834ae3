/** The rule of an exchange for single nodes, as in the published system. */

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
  // The remainder, so that rounding does not change the sum.
  return [result, initiator + partner - result];
}

/**
 * Updates the weights of a node, whose slots are begin..end-1, after exchanges. If its value has changed, it forgets
 * its contacts first. Then it remembers the new ones.
 *
 * @param met the slots of the neighbors that it exchanged with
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
