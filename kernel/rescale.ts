/** Keeps the weights of complex memory from underflowing, for the fast loop and for lanes. */

/** As in src/strategies/partners/memory.ts: 2^-512 and 2^448. */
export const FADED: f64 = 7.458340731200207e-155;
const SCALE: f64 = 7.268387242956069e134;

@inline
function isFaded(weight: f64, start: f64): bool {
  return weight <= FADED * min(start, 1);
}

/**
 * Does the same as rescale in src/strategies/partners/memory.ts. `row` is the address of the node's offset, and `weights` and
 * `start` are those of all slots.
 */
export function rescale(weights: usize, start: usize, row: usize, slot: u32, before: f64): void {
  if (isFaded(before, load<f64>(start + (slot << 3)))) return;
  const begin = load<u32>(row) << 3, end = load<u32>(row, 4) << 3;
  while (load<f64>(weights + (slot << 3)) > 0) {
    for (let at = end; at > begin; at -= 8) if (!isFaded(load<f64>(weights + at - 8), load<f64>(start + at - 8))) return;
    for (let at = begin; at < end; at += 8) store<f64>(weights + at, load<f64>(weights + at) * SCALE);
  }
}
