/**
 * How exchanges lower the weights of partners. `plain` lowers a neighbor's weight once per run, at the first exchange
 * with that neighbor. `complex` lowers it at every exchange, and resets all of a node's weights when that node's value
 * changes.
 */
export type MemoryKind = 'none' | 'plain' | 'complex';

/** The current weights of all nodes, by slot (position in the graph's `neighbors`). */
export interface Memory {
  readonly kind: MemoryKind;
  readonly offsets: Uint32Array;
  readonly start: Float64Array;
  readonly weights: Float64Array;
  /** `reverse[slot]` is the slot of the same edge in the partner's neighbor list. */
  readonly reverse: Uint32Array;
  readonly factor: number;
  /** Whether `remember` keeps weights from underflowing. */
  readonly rescales: boolean;
}

/** A weight has faded once it is at most this share of both its initial weight and 1. As in kernel/rescale.ts. */
const FADED = 2 ** -512;
/**
 * A power of two keeps the ratios of weights exact. This one leaves them so far below their initial values that
 * `pickByRejection` still rejects them, so it changes no pick.
 */
const SCALE = 2 ** 448;

/** Resets all weights for a new run. */
export function clearMemory(memory: Memory): void {
  memory.weights.set(memory.start);
}

/** Records an exchange for one of its two nodes, by lowering the weight of the neighbor in `slot`. */
export function remember(memory: Memory, node: number, slot: number): void {
  // Plain memory lowers a weight only once, so it always applies the factor to the initial weight.
  const before = memory.kind === 'plain' ? memory.start[slot] : memory.weights[slot];
  memory.weights[slot] = before * memory.factor;
  if (memory.weights[slot] <= FADED && memory.rescales) rescale(memory, node, slot, before);
}

/** Scales up a node's weights if all have faded, now that the one in `slot` has been lowered from `before`. */
function rescale({ offsets, start, weights }: Memory, node: number, slot: number, before: number) {
  const begin = offsets[node];
  const end = offsets[node + 1];
  if (isFaded(before, start[slot])) return;
  while (weights[slot] > 0) {
    // Search backward, because in ascending turns the last neighbor's weight fades last.
    for (let other = end - 1; other >= begin; other--)
      if (!isFaded(weights[other], start[other])) return;
    for (let other = begin; other < end; other++) weights[other] *= SCALE;
  }
}

function isFaded(weight: number, start: number): boolean {
  return weight <= FADED * Math.min(start, 1);
}

/** Resets the slots in [begin, end) to their initial weights. Does nothing for plain memory, which never forgets. */
export function forget(memory: Memory, begin: number, end: number): void {
  if (memory.kind === 'plain') return;
  for (let slot = begin; slot < end; slot++) memory.weights[slot] = memory.start[slot];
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
