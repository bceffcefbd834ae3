import { before, codeBytes, informed, lanes, neighbors, offsets, picks, records, scratch, useful, words } from './layout';
import { MOST_SLOTS } from './pick';
import { addLanes, addMisses, spill } from './runs';

/** Makes the exchanges of a block in ascending order. With several lanes, a block has at most 255 nodes. */
export function exchange(from: u32, to: u32, bits: u32): void {
  // With a constant, the compiler removes the reads of the second copy.
  if (before == 0) exchangeBlock(from, to, bits, 0, false);
  else exchangeBlock(from, to, bits, before - records, true);
}

/** @param shift distance from a record to its copy from the start of a synchronous round */
@inline
function exchangeBlock(from: u32, to: u32, bits: u32, shift: usize, isSynchronous: bool): void {
  if (lanes == 32) exchangeInLanes<u8>(from, to, bits, 32, shift, isSynchronous);
  else if (lanes == 16 && codeBytes == 1) exchangeInLanes<u8>(from, to, bits, 16, shift, isSynchronous);
  else if (lanes == 16) exchangeInLanes<u16>(from, to, bits, 16, shift, isSynchronous);
  else if (codeBytes == 1) exchangeAlone<u8>(from, to, shift, isSynchronous);
  else if (codeBytes == 2) exchangeAlone<u16>(from, to, shift, isSynchronous);
  else exchangeAlone<u32>(from, to, shift, isSynchronous);
}

/** Exchanges two codes. `own` is the initiator's. Returns the partner's. */
@inline
function meet<T>(initiator: usize, partner: usize, own: u32, shift: usize, isSynchronous: bool): u32 {
  const other = <u32>load<T>(partner + shift);
  const greater = max(own, other);
  store<T>(initiator, isSynchronous ? max(<u32>load<T>(initiator), greater) : greater);
  store<T>(partner, isSynchronous ? max(<u32>load<T>(partner), greater) : greater);
  return other;
}

/** Counts a received exchange. Returns whether the counter has reached half of its range. */
@inline
export function receive<T>(counter: usize): bool {
  const received = <u32>load<T>(counter) + 1;
  store<T>(counter, received);
  return received >= (<u32>1) << (8 * sizeof<T>() - 1);
}

@inline
function exchangeAlone<T>(from: u32, to: u32, shift: usize, isSynchronous: bool): void {
  let changed: u32 = 0;
  let kept: u32 = 0;
  let record = records + from * 2 * sizeof<T>();
  for (let at = words, end = at + ((to - from) << 2); at < end; at += 4, record += 2 * sizeof<T>()) {
    const partner = load<u32>(at);
    if (partner == 0) continue;
    const own = <u32>load<T>(record + shift);
    const other = meet<T>(record, partner, own, shift, isSynchronous);
    changed += <u32>(own != other);
    kept += max(own, other);
    if (receive<T>(partner + sizeof<T>())) spill<T>(partner);
  }
  store<u32>(useful, load<u32>(useful) + changed);
  store<u32>(informed, load<u32>(informed) + kept);
}

/** Loads a vector of a record. Only a literal offset becomes part of the instruction. */
@inline
function loadAt(record: usize, offset: u32): v128 {
  if (offset == 16) return v128.load(record, 16);
  if (offset == 32) return v128.load(record, 32);
  return offset == 48 ? v128.load(record, 48) : v128.load(record);
}

/** Offers codes to a vector of a partner in the lanes that picked it. Returns its codes in these lanes, and otherwise 0. */
@inline
function offer<T>(partner: usize, vector: u32, own: v128, picked: v128, shift: usize, isSynchronous: bool): v128 {
  const held = loadAt(partner, vector);
  v128.store(partner + vector, v128.max<T>(held, v128.and(own, picked)));
  return v128.and(isSynchronous ? loadAt(partner + shift, vector) : held, picked);
}

/** Adds 1 to the counters of the lanes that picked a partner. Returns the counters. */
@inline
function receiveInLanes(partner: usize, vector: u32, picked: v128): v128 {
  const received = i8x16.sub(loadAt(partner, vector), picked);
  v128.store(partner + vector, received);
  return received;
}

/**
 * Visits every neighbor of a node, and masks the lanes that picked another.
 * A node's codes fill one vector or two. Names that end in 2 belong to the second.
 *
 * @param count number of lanes
 */
@inline
function exchangeInLanes<T>(from: u32, to: u32, bits: u32, count: u32, shift: usize, isSynchronous: bool): void {
  const width = count * <u32>sizeof<T>();
  const zero = i8x16.splat(0);
  // Derived from a variable, so that it stays in a register.
  const one = i8x16.splat(<i8>(lanes > 0));
  const slots = neighbors;
  const ends = offsets + 4;
  let unchanged = zero;
  let unchanged2 = zero;
  let isolated: u32 = 0;
  let kept = zero;
  let kept2 = zero;
  let first = slots + (load<u32>(offsets + (from << 2)) << 2);
  let record = records + from * (width + count);
  for (let node = from, at = picks; node < to; node++, record += width + count, at += count) {
    const end = slots + (load<u32>(ends + (node << 2)) << 2);
    if (end == first) {
      isolated++;
      continue;
    }
    const own = v128.load(record + shift);
    const own2 = width == 32 ? v128.load(record + shift, 16) : zero;
    let others = zero;
    let others2 = zero;
    if (end - first > MOST_SLOTS << 2) {
      const partners = words + (node - from) * (count << 2);
      for (let left = bits; left != 0; left &= left - 1) {
        const lane = ctz(left);
        const code = lane * sizeof<T>();
        const partner = load<u32>(partners + (lane << 2));
        store<T>(scratch + code, meet<T>(record + code, partner + code, <u32>load<T>(record + code + shift), shift, isSynchronous));
        if (receive<u8>(partner + width + lane)) spill<u8>(partner);
      }
      others = v128.load(scratch);
      others2 = v128.load(scratch, 16);
    } else {
      const columns = v128.load(at);
      const columns2 = count == 32 ? v128.load(at, 16) : zero;
      let column = zero;
      let counters = zero;
      let slot = first;
      do {
        const partner = load<u32>(slot);
        let picked = i8x16.eq(columns, column);
        let picked2 = i8x16.eq(columns2, column);
        counters = v128.or(counters, receiveInLanes(partner, width, picked));
        if (count == 32) counters = v128.or(counters, receiveInLanes(partner, 48, picked2));
        if (sizeof<T>() == 2) {
          picked2 = i8x16.shuffle(picked, picked, 8, 8, 9, 9, 10, 10, 11, 11, 12, 12, 13, 13, 14, 14, 15, 15);
          picked = i16x8.extend_low_i8x16_s(picked);
        }
        // Each lane picks one neighbor, so the union over all slots is the code of that neighbor.
        others = v128.or(others, offer<T>(partner, 0, own, picked, shift, isSynchronous));
        if (width == 32) others2 = v128.or(others2, offer<T>(partner, 16, own2, picked2, shift, isSynchronous));
        column = i8x16.add(column, one);
      } while ((slot += 4) < end);
      v128.store(record, v128.max<T>(isSynchronous ? v128.load(record) : own, others));
      if (width == 32) v128.store(record, v128.max<T>(isSynchronous ? v128.load(record, 16) : own2, others2), 16);
      // A counter has reached half of its range.
      if (i8x16.bitmask(counters)) {
        for (slot = first; slot < end; slot += 4) {
          const partner = load<u32>(slot);
          const both = v128.or(v128.load(partner + width), v128.load(partner + width + count - 16));
          if (i8x16.bitmask(both)) spill<u8>(partner);
        }
      }
    }
    unchanged = v128.sub<T>(unchanged, v128.eq<T>(own, others));
    unchanged2 = v128.sub<T>(unchanged2, v128.eq<T>(own2, others2));
    kept = v128.add<T>(kept, v128.max<T>(own, others));
    kept2 = v128.add<T>(kept2, v128.max<T>(own2, others2));
    first = end;
  }
  addMisses<T>(useful, to - from - isolated, unchanged);
  if (width == 32) addMisses<T>(useful + 64 / sizeof<T>(), to - from - isolated, unchanged2);
  addLanes<T>(informed, kept);
  if (width == 32) addLanes<T>(informed + 64 / sizeof<T>(), kept2);
}
