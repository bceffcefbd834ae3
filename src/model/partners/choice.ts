import { integer, type Key, unit } from '../../base/random/index.ts';
import type { Graph } from '../../graph/index.ts';
import type { ChoiceSettings } from '../configuration.ts';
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

/** The data for picking partners: uniformly, by fixed weights, or by weights that memory lowers after exchanges. */
export interface Choice {
  readonly offsets: Uint32Array;
  readonly neighbors: Uint32Array;
  /** Set if the weights are fixed, or if memory is used and a node's degree is at least `LARGE_DEGREE`. */
  readonly tables: AliasTables | null;
  /** Set if exchanges lower weights. Each pick then depends on all earlier exchanges. */
  readonly memory: Memory | null;
}

/** Prepares partner selection for a graph. `reverse` is only called if memory is enabled. */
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

/** Resets the memory of earlier contacts for a new run. */
export function resetChoice(choice: Choice): void {
  if (choice.memory !== null) clearMemory(choice.memory);
}

/** Picks a partner for a node and returns its slot. `counter` selects the random draws. The node must have a neighbor. */
export function pickOne(choice: Choice, node: number, counter: number, { k0, k1 }: Key): number {
  const { offsets, tables, memory } = choice;
  const begin = offsets[node];
  const degree = offsets[node + 1] - begin;
  if (memory !== null) {
    return tables !== null && degree >= LARGE_DEGREE
      ? pickByRejection(tables, memory.start, memory.weights, begin, degree, k0, k1, counter)
      : pickByScan(memory.weights, begin, degree, unit(k0, k1, counter, 0));
  }
  if (tables !== null) return pickByAlias(tables, begin, degree, unit(k0, k1, counter, 0));
  return begin + integer(k0, k1, counter, degree);
}
