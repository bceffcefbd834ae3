import type { Key } from '../../../base/random/index.ts';
import { NO_COUNTS } from '../../../model/node/counters.ts';
import type { Played } from '../../../model/node/progress.ts';
import { pickAll } from '../../../model/partners/choice.ts';
import { forget, remember } from '../../../model/partners/memory.ts';
import type { Turns } from '../../../model/schedule/turns.ts';
import type { Engine } from '../engine.ts';

/** Additional state of a synchronous round, by node. */
export interface AtOnce {
  /** The values at the start of the round. */
  readonly values: Float64Array;
  /** Number of exchanges of this round in which each node takes part. */
  readonly contacts: Uint32Array;
}

/** Creates the state for `nodeCount` nodes. */
export function createAtOnce(nodeCount: number): AtOnce {
  return { values: new Float64Array(nodeCount), contacts: new Uint32Array(nodeCount) };
}

/**
 * Plays one round in which all nodes pick and exchange on the values at its start. A node may take part in several
 * exchanges: it ends with the minimum (maximum) of all their values. For a mean, each exchange moves the two values
 * towards each other by their difference / (1 + the contacts of the busier node) (Metropolis weights; Xiao, Boyd 2004).
 * This is half if both nodes have no other contact. It keeps the sum, and no value leaves the range. `turns` must have
 * room for all nodes.
 */
export function playAtOnce(
  { nodes, order }: Engine,
  turns: Turns,
  atOnce: AtOnce,
  { k0, k1 }: Key,
): Played {
  const { choice, values, participations, aggregate } = nodes;
  const { offsets, memory } = choice;
  const { initiators, partners, slots } = turns;
  const before = atOnce.values;
  const { contacts } = atOnce;
  before.set(values);
  contacts.fill(0);
  order.take(turns, 0);
  pickAll(choice, turns, k0, k1);
  for (let turn = 0; turn < turns.count; turn++) {
    contacts[initiators[turn]]++;
    contacts[partners[turn]]++;
  }
  let useful = 0;
  for (let turn = 0; turn < turns.count; turn++) {
    const node = initiators[turn];
    const partner = partners[turn];
    const own = before[node];
    const other = before[partner];
    if (own === other) continue;
    useful++;
    if (aggregate === 'mean') {
      const step = (other - own) / (1 + Math.max(contacts[node], contacts[partner]));
      values[node] += step;
      values[partner] -= step;
    } else if (aggregate === 'minimum') {
      values[node] = Math.min(values[node], other);
      values[partner] = Math.min(values[partner], own);
    } else {
      values[node] = Math.max(values[node], other);
      values[partner] = Math.max(values[partner], own);
    }
  }
  if (memory !== null) {
    for (let node = 0; node < values.length; node++) {
      if (values[node] !== before[node]) forget(memory, offsets[node], offsets[node + 1]);
    }
    for (let turn = 0; turn < turns.count; turn++) {
      remember(memory, slots[turn]);
      remember(memory, memory.reverse[slots[turn]]);
    }
  }
  nodes.holding = 0;
  for (let node = 0; node < values.length; node++) {
    participations[node] += contacts[node];
    if (values[node] === nodes.final) nodes.holding++;
  }
  const exchanges = turns.count;
  return { ...NO_COUNTS, exchanges, useful, messages: 2 * exchanges, arrivals: [] };
}
