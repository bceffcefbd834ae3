import { unit, word } from '../../base/random/index.ts';
import type { Graph } from '../../graph/index.ts';
import type { ChoiceSettings } from '../configuration.ts';
import type { Turns } from '../schedule/turns.ts';
import { clearMemory, createMemory, type Memory } from './memory.ts';
import {
  type AliasTables,
  aliasTables,
  LARGE_DEGREE,
  largestDegree,
  pickByAlias,
  pickByRejection,
  pickByScan,
} from './sampling.ts';

/** How nodes pick partners: uniformly, by fixed weights, or by weights that contacts lower. */
export interface Choice {
  readonly offsets: Uint32Array;
  readonly neighbors: Uint32Array;
  /** Present if weights are fixed or some degree is large. */
  readonly tables: AliasTables | null;
  /** Present if contacts lower weights. Picks then depend on all earlier exchanges. */
  readonly memory: Memory | null;
}

/** Prepares the picks of a graph's nodes. `reverse` is called only if there is memory. */
export function createChoice(
  graph: Graph,
  settings: ChoiceSettings,
  reverse: () => Uint32Array,
): Choice {
  const { offsets, neighbors } = graph;
  if (settings.memory === 'none') {
    const tables = settings.weights === null ? null : aliasTables(offsets, settings.weights);
    return { offsets, neighbors, tables, memory: null };
  }
  const start = settings.weights ?? new Float64Array(neighbors.length).fill(1);
  const memory = createMemory(settings.memory, start, reverse(), settings.priorPartnerFactor);
  const tables = largestDegree(offsets) >= LARGE_DEGREE ? aliasTables(offsets, start) : null;
  return { offsets, neighbors, tables, memory };
}

/** Clears all contacts for a new run. */
export function resetChoice(choice: Choice): void {
  if (choice.memory !== null) clearMemory(choice.memory);
}

/** Picks the partners of all turns; k0 and k1 are the round's key. Every initiator must have a neighbor. */
export function pickAll(choice: Choice, turns: Turns, k0: number, k1: number): void {
  // Picks without memory depend only on the draw, so a tight loop can make them ahead of the exchanges.
  if (choice.memory !== null) {
    for (let turn = 0; turn < turns.count; turn++) {
      pickOne(choice, choice.memory, turns, turn, k0, k1);
    }
  } else if (choice.tables !== null) pickAllByAlias(choice, choice.tables, turns, k0, k1);
  else pickAllUniformly(choice, turns, k0, k1);
}

/** Picks the partner of one turn by the current weights. */
export function pickOne(
  choice: Choice,
  memory: Memory,
  turns: Turns,
  turn: number,
  k0: number,
  k1: number,
): void {
  const { offsets, tables } = choice;
  const counter = turns.counters[turn];
  const begin = offsets[turns.initiators[turn]];
  const degree = offsets[turns.initiators[turn] + 1] - begin;
  const slot =
    tables !== null && degree >= LARGE_DEGREE
      ? pickByRejection(tables, memory.start, memory.weights, begin, degree, k0, k1, counter)
      : pickByScan(memory.weights, begin, degree, unit(k0, k1, counter, 0));
  turns.slots[turn] = slot;
  turns.partners[turn] = choice.neighbors[slot];
}

function pickAllUniformly(choice: Choice, turns: Turns, k0: number, k1: number): void {
  const { offsets, neighbors } = choice;
  const { initiators, counters, slots, partners, count } = turns;
  for (let turn = 0; turn < count; turn++) {
    const begin = offsets[initiators[turn]];
    const degree = offsets[initiators[turn] + 1] - begin;
    const slot = begin + ((word(k0, k1, counters[turn], 0) * degree * 2 ** -32) >>> 0);
    slots[turn] = slot;
    partners[turn] = neighbors[slot];
  }
}

function pickAllByAlias(
  choice: Choice,
  tables: AliasTables,
  turns: Turns,
  k0: number,
  k1: number,
): void {
  const { offsets, neighbors } = choice;
  const { initiators, counters, slots, partners, count } = turns;
  for (let turn = 0; turn < count; turn++) {
    const begin = offsets[initiators[turn]];
    const degree = offsets[initiators[turn] + 1] - begin;
    const slot = pickByAlias(tables, begin, degree, unit(k0, k1, counters[turn], 0));
    slots[turn] = slot;
    partners[turn] = neighbors[slot];
  }
}
