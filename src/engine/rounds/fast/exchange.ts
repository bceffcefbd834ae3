import type { Aggregate } from '../../../model/node/aggregate.ts';
import { type Choice, pickAll, pickOne } from '../../../model/partners/choice.ts';
import { forget, type Memory, remember } from '../../../model/partners/memory.ts';
import type { Turns } from '../../../model/schedule/turns.ts';

/** The state of a host's nodes during a run, as a structure of arrays. */
export interface Nodes {
  readonly choice: Choice;
  readonly aggregate: Aggregate;
  readonly values: Float64Array;
  /** Number of exchanges of this run in which each node took part. */
  readonly participations: Uint32Array;
  /** The value that all nodes hold in the end. */
  final: number;
  /** Number of nodes that hold exactly `final`; only updated for minimum and maximum. */
  holding: number;
}

/**
 * Plays turns whose partners are already picked. Returns the number of exchanges that changed a value.
 *
 * @param arrivals gets the counters of turns in which a node came to hold the final value; null: they are not needed
 */
export function exchangeAll(nodes: Nodes, turns: Turns, arrivals: number[] | null): number {
  if (nodes.aggregate === 'mean') return exchangeMeans(nodes, turns);
  return arrivals === null
    ? exchangeExtremes(nodes, turns)
    : exchangeExtremesInTime(nodes, turns, arrivals);
}

function exchangeExtremes(nodes: Nodes, turns: Turns): number {
  const { values, participations, final } = nodes;
  const { initiators, partners, count } = turns;
  const maximum = nodes.aggregate === 'maximum';
  let useful = 0;
  let holding = 0;
  for (let turn = 0; turn < count; turn++) {
    const node = initiators[turn];
    const partner = partners[turn];
    participations[node]++;
    participations[partner]++;
    const own = values[node];
    const other = values[partner];
    // Avoids a branch on the values: a mispredicted one would cost more than the whole exchange.
    const taken = +(maximum ? own < other : other < own);
    const result = values[(node + Math.imul(partner - node, taken)) >>> 0];
    values[node] = result;
    values[partner] = result;
    const changed = +(own !== other);
    useful += changed;
    holding += changed & +(result === final);
  }
  nodes.holding += holding;
  return useful;
}

/** Does the same as exchangeExtremes. It is a separate loop because collecting arrivals would slow down the other one. */
function exchangeExtremesInTime(nodes: Nodes, turns: Turns, arrivals: number[]): number {
  const { values, participations, final } = nodes;
  const { initiators, partners, counters, count } = turns;
  const maximum = nodes.aggregate === 'maximum';
  const before = arrivals.length;
  let useful = 0;
  for (let turn = 0; turn < count; turn++) {
    const node = initiators[turn];
    const partner = partners[turn];
    participations[node]++;
    participations[partner]++;
    const own = values[node];
    const other = values[partner];
    if (own === other) continue;
    const result = maximum ? Math.max(own, other) : Math.min(own, other);
    values[node] = result;
    values[partner] = result;
    useful++;
    if (result === final) arrivals.push(counters[turn]);
  }
  nodes.holding += arrivals.length - before;
  return useful;
}

function exchangeMeans(nodes: Nodes, turns: Turns): number {
  const { values, participations } = nodes;
  const { initiators, partners, count } = turns;
  let useful = 0;
  for (let turn = 0; turn < count; turn++) {
    const node = initiators[turn];
    const partner = partners[turn];
    participations[node]++;
    participations[partner]++;
    const own = values[node];
    const other = values[partner];
    if (own !== other) useful++;
    const result = own + (other - own) / 2;
    values[node] = result;
    // The remainder, so that rounding does not change the sum.
    values[partner] = own === other ? other : own + other - result;
  }
  return useful;
}

/**
 * Plays turns one by one. Each pick uses the weights that the turn before left. Returns the number of exchanges that
 * changed a value.
 *
 * @param arrivals see exchangeAll
 */
export function exchangeWithMemory(
  nodes: Nodes,
  memory: Memory,
  turns: Turns,
  k0: number,
  k1: number,
  arrivals: number[] | null,
): number {
  const { choice, values, participations, final } = nodes;
  const { offsets } = choice;
  const { initiators, partners, slots, count } = turns;
  const mean = nodes.aggregate === 'mean';
  const maximum = nodes.aggregate === 'maximum';
  if (choice.neighbors.length > CACHED_SLOTS) {
    pickAll(choice, turns, k0, k1);
    fetched[0] = fetch(nodes, memory, turns);
  }
  let useful = 0;
  let holding = 0;
  for (let turn = 0; turn < count; turn++) {
    pickOne(choice, memory, turns, turn, k0, k1);
    const node = initiators[turn];
    const partner = partners[turn];
    participations[node]++;
    participations[partner]++;
    const own = values[node];
    const other = values[partner];
    if (own !== other) {
      useful++;
      const result = mean
        ? own + (other - own) / 2
        : maximum
          ? Math.max(own, other)
          : Math.min(own, other);
      const remainder = mean ? own + other - result : result;
      if (result === final) {
        holding++;
        arrivals?.push(turns.counters[turn]);
      }
      values[node] = result;
      values[partner] = remainder;
      if (result !== own) forget(memory, offsets[node], offsets[node + 1]);
      if (remainder !== other) forget(memory, offsets[partner], offsets[partner + 1]);
    }
    remember(memory, slots[turn]);
    remember(memory, memory.reverse[slots[turn]]);
  }
  nodes.holding += holding;
  return useful;
}

/** The memory of this many slots fits into the processor's cache, so `fetch` gains nothing. */
const CACHED_SLOTS = 2 ** 16;
/** Prevents the optimizer from removing the reads of `fetch`. */
const fetched = new Float64Array(1);

/**
 * Reads the data that the turns will probably use, if they pick by the current weights. The processor then fetches it
 * for many turns in parallel, while the turns themselves would wait for it one after the other. This doubles the speed
 * on large graphs and changes nothing else.
 */
function fetch(nodes: Nodes, memory: Memory, turns: Turns): number {
  const { values, participations, choice } = nodes;
  const { partners, slots, count } = turns;
  let sum = 0;
  for (let turn = 0; turn < count; turn++) {
    const partner = partners[turn];
    const back = memory.reverse[slots[turn]];
    sum += values[partner] + participations[partner] + choice.offsets[partner];
    sum += memory.weights[back] + memory.start[back];
  }
  return sum;
}
