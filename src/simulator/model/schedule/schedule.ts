import { deriveKey, integer, type Key } from '../../../base/random/index.ts';

/**
 * The order in which nodes initiate exchanges in a round:
 * - `ascending`: every node once, in index order.
 * - `shuffled`: every node once, in a new random order each round. A running cluster keeps the order of round 1.
 * - `random`: as many initiators as there are nodes, drawn with replacement.
 * - `synchronous`: all nodes at once, using the values from the start of the round.
 * - `asynchronous`: each node follows its own Poisson clock (ticks.ts).
 */
export type Schedule = 'ascending' | 'shuffled' | 'random' | 'synchronous' | 'asynchronous';

/** All schedules, the default first. */
export const SCHEDULES: readonly Schedule[] = [
  'ascending',
  'shuffled',
  'random',
  'synchronous',
  'asynchronous',
];

/** Fills an array with the node indices 0, 1, 2, … and returns it. */
export function listNodes(nodes: Uint32Array): Uint32Array {
  for (let node = 0; node < nodes.length; node++) nodes[node] = node;
  return nodes;
}

/**
 * Writes the nodes that take a turn in the given round into `turns`, in turn order. The result depends only on the two
 * random keys and the round number. Only used for the `shuffled` and `random` schedules.
 */
export function drawTurns(
  schedule: 'shuffled' | 'random',
  orderKey: Key,
  initiatorKey: Key,
  round: number,
  turns: Uint32Array,
): void {
  const count = turns.length;
  if (schedule === 'random') {
    const { k0, k1 } = deriveKey([round], initiatorKey);
    for (let turn = 0; turn < count; turn++) turns[turn] = integer(k0, k1, turn, count);
    return;
  }
  const { k0, k1 } = deriveKey([round], orderKey);
  listNodes(turns);
  for (let last = count - 1; last > 0; last--) {
    const other = integer(k0, k1, last, last + 1);
    const held = turns[last];
    turns[last] = turns[other];
    turns[other] = held;
  }
}
