/** The pick by changing weights, for the fast loop and for lanes. */

/** As in src/strategies/partners/sampling.ts. */
export const LARGE_DEGREE: u32 = 64;
export const REJECTIONS: u32 = 4;

/**
 * Does the same as pickByScan in src/strategies/partners/sampling.ts, with the node's weights at the address `own`, and room for
 * their running sums at `sums`. Returns the place among the node's neighbors.
 *
 * It takes four weights at a time, since the processor cannot predict the end of a loop over single ones. Up to three of
 * them lie behind the node's own, and their sums are too large to count.
 */
@inline
export function scan(own: usize, sums: usize, degree: u32, draw: f64): u32 {
  const end = sums + (degree << 3);
  let running: f64 = 0;
  let at = sums;
  let weight = own;
  do {
    const a = running + load<f64>(weight);
    const b = a + load<f64>(weight, 8);
    const c = b + load<f64>(weight, 16);
    running = c + load<f64>(weight, 24);
    v128.store(at, f64x2(a, b));
    v128.store(at, f64x2(c, running), 16);
    weight += 32;
  } while ((at += 32) < end);
  const sum = load<f64>(end - 8);
  if (!(sum > 0)) return <u32>(draw * <f64>degree);
  const target = f64x2.splat(draw * sum);
  let passed = i64x2.splat(0);
  at = sums;
  do {
    passed = i64x2.sub(passed, i64x2.add(f64x2.le(v128.load(at), target), f64x2.le(v128.load(at, 16), target)));
  } while ((at += 32) < end);
  let place = <u32>(i32x4.extract_lane(passed, 0) + i32x4.extract_lane(passed, 2));
  if (place >= degree) for (place = degree - 1; load<f64>(own + (place << 3)) == 0; ) place--;
  return place;
}
