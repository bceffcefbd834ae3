import { drawUnit } from './draw';
import { alias, aliasBytes, keep, keepBytes, lanes, neighbors, offsets, picks, words } from './layout';

/** Nodes of a larger degree pick and exchange lane by lane, since few of their neighbors are picked at all. */
export const MOST_SLOTS: u32 = 16;

/**
 * Picks the partners of a block. With several lanes and at most MOST_SLOTS neighbors, a node gets a vector in `picks`: the
 * partners' columns (positions among its neighbors). Otherwise its words become the addresses of the partners' records;
 * 0: it has no neighbor.
 */
export function pick(from: u32, to: u32): void {
  if (keep == 0) {
    if (lanes == 1) pickAlone(from, to, false);
    else if (lanes == 8) pickInLanes<u16>(from, to, false);
    else pickInLanes<u8>(from, to, false);
  } else if (lanes == 1) pickAlone(from, to, true);
  else if (lanes == 8) pickInLanes<u16>(from, to, true);
  else pickInLanes<u8>(from, to, true);
}

/** Returns the slot that pickAll in src/host/choice.ts picks. */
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

/** Does the same as pickByAlias in src/host/draws. */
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

/** Estimates word * degree / 2^24 of 8 lanes: the column, and a byte of its fraction. It is exact or too large by 1. */
@inline
function estimate(at: usize, scale: v128): v128 {
  const tops = i16x8.narrow_i32x4_u(i32x4.shr_u(v128.load(at), 17), i32x4.shr_u(v128.load(at, 16), 17));
  return i16x8.q15mulr_sat_s(tops, scale);
}

@inline
function highBytes(a: v128, b: v128): v128 {
  return i8x16.narrow_i16x8_u(i16x8.shr_u(a, 8), i16x8.shr_u(b, 8));
}

@inline
function pickInLanes<T>(from: u32, to: u32, isWeighted: bool): void {
  const count: u32 = 16 / sizeof<T>();
  const starts = offsets;
  for (let node = from, at = words, out = picks; node < to; node++, at += count << 2, out += 16) {
    const begin = load<u32>(starts + (node << 2));
    const degree = load<u32>(starts + (node << 2), 4) - begin;
    if (degree <= 1) {
      v128.store(out, i8x16.splat(0));
      continue;
    }
    if (degree > MOST_SLOTS) {
      for (let lane: u32 = 0; lane < count; lane++) {
        const slot = pickSlot(load<u32>(at + (lane << 2)), node, lane, begin, degree, isWeighted);
        store<u32>(at + (lane << 2), load<u32>(neighbors + (slot << 2)));
      }
      continue;
    }
    const scale = i16x8.splat(<i16>(degree << 8));
    const low = estimate(at, scale);
    const high = sizeof<T>() == 1 ? estimate(at + 32, scale) : low;
    const fractions = highBytes(i16x8.shl(low, 8), i16x8.shl(high, 8));
    let columns = highBytes(low, high);
    let doubts = i8x16.eq(fractions, i8x16.splat(0));
    if (isWeighted) {
      const limits = i8x16.swizzle(v128.load(keepBytes + begin), columns);
      const aliases = i8x16.swizzle(v128.load(aliasBytes + begin), columns);
      doubts = v128.or(doubts, i8x16.le_u(i8x16.sub(fractions, limits), i8x16.splat(1)));
      columns = v128.bitselect(aliases, columns, i8x16.ge_u(fractions, limits));
    }
    v128.store(out, sizeof<T>() == 1 ? columns : i16x8.extend_low_i8x16_u(columns));
    // About one lane in a hundred is so close to a border that the estimate does not decide.
    for (let left: u32 = i8x16.bitmask(doubts) & ((1 << count) - 1); left != 0; left &= left - 1) {
      const lane = ctz(left);
      const slot = pickSlot(load<u32>(at + (lane << 2)), node, lane, begin, degree, isWeighted);
      store<T>(out + lane * sizeof<T>(), <T>(slot - begin));
    }
  }
}
