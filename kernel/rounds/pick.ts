import { drawUnit } from './draw';
import { alias, aliasBytes, keep, keepBytes, lanes, neighbors, offsets, picks, words } from './layout';

/** Nodes of a larger degree pick and exchange lane by lane, since few of their neighbors are picked at all. */
export const MOST_SLOTS: u32 = 16;

/**
 * Picks the partners of a block. With several lanes and at most MOST_SLOTS neighbors, a node gets a byte for each lane in
 * `picks`: the partner's column (position among its neighbors). Otherwise its words become the addresses of the partners'
 * records; 0: it has no neighbor.
 */
export function pick(from: u32, to: u32, bits: u32): void {
  if (keep == 0) pickBlock(from, to, bits, false);
  else pickBlock(from, to, bits, true);
}

@inline
function pickBlock(from: u32, to: u32, bits: u32, isWeighted: bool): void {
  if (lanes == 1) pickAlone(from, to, isWeighted);
  else if (lanes == 16) pickInLanes(from, to, bits, 16, isWeighted);
  else pickInLanes(from, to, bits, 32, isWeighted);
}

/** Returns the slot that pickAll in src/strategies/partners/choice.ts picks. */
@inline
function pickSlot(word: u32, node: u32, lane: u32, begin: u32, degree: u32, isWeighted: bool): u32 {
  const scaled = <u64>word * degree;
  const slot = begin + <u32>(scaled >> 32);
  if (!isWeighted) return slot;
  // The second word of the draw adds at most 1 to this byte, so it rarely matters.
  const fraction = (<u32>scaled) >> 24;
  const limit = <u32>load<u8>(keepBytes + slot);
  if (fraction == 255 || limit - fraction <= 1) return pickByAlias(drawUnit(node, lane, 0), begin, degree);
  return select(slot, load<u32>(alias + (slot << 2)), fraction < limit);
}

/** Does the same as pickByAlias in src/strategies/partners/sampling.ts. */
export function pickByAlias(unit: f64, begin: u32, degree: u32): u32 {
  const scaled = unit * <f64>degree;
  const column = <u32>scaled;
  const slot = begin + column;
  return scaled - <f64>column < load<f64>(keep + (slot << 3)) ? slot : load<u32>(alias + (slot << 2));
}

@inline
function pickAlone(from: u32, to: u32, isWeighted: bool): void {
  const slots = neighbors;
  const ends = offsets + 4;
  let begin = load<u32>(offsets + (from << 2));
  for (let node = from, at = words; node < to; node++, at += 4) {
    const end = load<u32>(ends + (node << 2));
    if (end == begin) store<u32>(at, 0);
    else store<u32>(at, load<u32>(slots + (pickSlot(load<u32>(at), node, 0, begin, end - begin, isWeighted) << 2)));
    begin = end;
  }
}

/**
 * Estimates word * degree / 2^20 of 8 lanes: the column in 4 bits, and its fraction in 12. It is too small by less than the
 * degree.
 */
@inline
function estimate(at: usize, degrees: v128): v128 {
  const tops = i16x8.narrow_i32x4_s(i32x4.shr_u(v128.load(at), 20), i32x4.shr_u(v128.load(at, 16), 20));
  return i16x8.mul(tops, degrees);
}

/** Joins the highest bits of 16 numbers to a vector of bytes. */
@inline
function highBits(low: v128, high: v128, bits: i32): v128 {
  return i8x16.narrow_i16x8_u(i16x8.shr_u(low, 16 - bits), i16x8.shr_u(high, 16 - bits));
}

/** Writes the columns of 16 lanes. Returns a bit for each lane whose estimate is too close to a border to decide. */
@inline
function estimateColumns(at: usize, out: usize, begin: u32, degree: u32, isWeighted: bool): u32 {
  const degrees = i16x8.splat(<i16>degree);
  const low = estimate(at, degrees);
  const high = estimate(at + 32, degrees);
  const columns = highBits(low, high, 4);
  if (!isWeighted) {
    const error = i16x8.splat(<i16>(degree - 1));
    v128.store(out, columns);
    return i8x16.bitmask(i8x16.gt_s(highBits(i16x8.add(low, error), i16x8.add(high, error), 4), columns));
  }
  const fractions = highBits(i16x8.shl(low, 4), i16x8.shl(high, 4), 8);
  const limits = i8x16.swizzle(v128.load(keepBytes + begin), columns);
  const aliases = i8x16.swizzle(v128.load(aliasBytes + begin), columns);
  v128.store(out, v128.bitselect(aliases, columns, i8x16.ge_u(fractions, limits)));
  const isNearLimit = i8x16.le_u(i8x16.sub(limits, fractions), i8x16.splat(1));
  return i8x16.bitmask(v128.or(isNearLimit, i8x16.eq(fractions, i8x16.splat(-1))));
}

@inline
function pickInLanes(from: u32, to: u32, bits: u32, count: u32, isWeighted: bool): void {
  const starts = offsets;
  for (let node = from, at = words, out = picks; node < to; node++, at += count << 2, out += count) {
    const begin = load<u32>(starts + (node << 2));
    const degree = load<u32>(starts + (node << 2), 4) - begin;
    if (degree > MOST_SLOTS) {
      for (let left = bits; left != 0; left &= left - 1) {
        const word = at + (ctz(left) << 2);
        const slot = pickSlot(load<u32>(word), node, ctz(left), begin, degree, isWeighted);
        store<u32>(word, load<u32>(neighbors + (slot << 2)));
      }
    } else if (degree != 0) {
      let doubts = estimateColumns(at, out, begin, degree, isWeighted);
      if (count == 32) doubts |= estimateColumns(at + 64, out + 16, begin, degree, isWeighted) << 16;
      // About one lane in a hundred with weights, and fewer without.
      for (doubts &= bits; doubts != 0; doubts &= doubts - 1) {
        const lane = ctz(doubts);
        store<u8>(out + lane, pickSlot(load<u32>(at + (lane << 2)), node, lane, begin, degree, isWeighted) - begin);
      }
    }
  }
}
