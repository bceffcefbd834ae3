import { integer, type Key, unit } from '../../base/random/index.ts';
import type { Graph } from '../../graph/index.ts';
import { clearMemory, type Memory, type MemoryKind } from './memory.ts';
import {
  type AliasTables,
  aliasTables,
  LARGE_DEGREE,
  largestDegree,
  pickByAlias,
  pickByRejection,
  pickByScan,
} from './sampling.ts';

/** How nodes weight their neighbors: the initial weights (null means all 1), and how exchanges change those weights. */
export interface ChoiceSettings {
  readonly weights: Float64Array | null;
  readonly memory: MemoryKind;
  /** The factor, in [0, 1], by which an exchange multiplies the partner's weight. Ignored without memory. */
  readonly priorPartnerFactor: number;
  /** Set for stored simulations whose complex memory lets its weights underflow to 0, instead of rescaling them. */
  readonly underflows?: true;
}

/**
 * The data that nodes need to pick partners. They pick uniformly, by fixed weights, or (with memory) by weights that
 * are lowered for earlier partners.
 */
export interface Choice {
  readonly offsets: Uint32Array;
  readonly neighbors: Uint32Array;
  /**
   * Alias tables for weighted sampling, or null if none are needed. If memory is disabled, they are needed if there are
   * weights. If memory is enabled, they are needed if some node's degree is at least `LARGE_DEGREE`.
   */
  readonly tables: AliasTables | null;
  /**
   * The memory of earlier partners, whose weights are lowered; null if memory is disabled. With memory, each pick
   * depends on all earlier exchanges.
   */
  readonly memory: Memory | null;
}

/**
 * Prepares partner selection for a graph. `reverse` is only called if memory is enabled.
 *
 * @param isTemplate whether the caller only copies the arrays, so that the current weights can be the initial ones
 */
export function createChoice(
  graph: Graph,
  settings: ChoiceSettings,
  reverse: () => Uint32Array,
  isTemplate = false,
): Choice {
  const { offsets, neighbors } = graph;
  if (settings.memory === 'none') {
    const tables = settings.weights === null ? null : aliasTables(offsets, settings.weights);
    return { offsets, neighbors, tables, memory: null };
  }
  const start = settings.weights ?? new Float64Array(neighbors.length).fill(1);
  const memory: Memory = {
    kind: settings.memory,
    offsets,
    start,
    weights: isTemplate ? start : start.slice(),
    reverse: reverse(),
    factor: settings.priorPartnerFactor,
    rescales: settings.memory === 'complex' && !settings.underflows,
  };
  const tables = largestDegree(offsets) >= LARGE_DEGREE ? aliasTables(offsets, start) : null;
  return { offsets, neighbors, tables, memory };
}

/** Resets the memory of earlier contacts for a new run. */
export function resetChoice(choice: Choice): void {
  if (choice.memory !== null) clearMemory(choice.memory);
}

/**
 * Picks a partner for a node, and returns the partner's slot (position in `neighbors`). `counter` is the counter for
 * the random number generator. The node must have at least one neighbor.
 */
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
