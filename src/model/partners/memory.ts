/**
 * How contacts lower weights. `plain` lowers a neighbor's weight at the first contact of a run. `complex` lowers it at
 * each contact, and resets all weights of a node when the node's own value changes.
 */
export type MemoryKind = 'none' | 'plain' | 'complex';

/** The current weights of all nodes, by slot (position in the graph's `neighbors`). */
export interface Memory {
  readonly kind: MemoryKind;
  readonly start: Float64Array;
  readonly weights: Float64Array;
  /** reverse[slot] is the slot of the same edge at the partner. */
  readonly reverse: Uint32Array;
  readonly factor: number;
}

/** Creates the memory for these start weights; `factor` is the priorPartnerFactor. */
export function createMemory(
  kind: 'plain' | 'complex',
  start: Float64Array,
  reverse: Uint32Array,
  factor: number,
): Memory {
  return { kind, start, weights: start.slice(), reverse, factor };
}

/** Resets all weights for a new run. */
export function clearMemory(memory: Memory): void {
  memory.weights.set(memory.start);
}

/** Records one side of a contact: the owner of `slot` has exchanged with the neighbor in it. */
export function remember(memory: Memory, slot: number): void {
  // Plain memory lowers a weight only once, so it always lowers the start weight.
  const lowered = memory.kind === 'plain' ? memory.start : memory.weights;
  memory.weights[slot] = lowered[slot] * memory.factor;
}

/** Resets the weights of the slots begin..end-1 to their start weights. Plain memory never forgets. */
export function forget(memory: Memory, begin: number, end: number): void {
  if (memory.kind === 'plain') return;
  for (let slot = begin; slot < end; slot++) memory.weights[slot] = memory.start[slot];
}
