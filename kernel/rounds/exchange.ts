import { before, codeBytes, lanes, neighbors, offsets, picks, records, useful, words } from './layout';
import { MOST_SLOTS } from './pick';
import { addMisses, spill } from './runs';

/** Makes the exchanges of a block in ascending order. With 16 lanes, a block has at most 255 nodes. */
export function exchange(from: u32, to: u32): void {
  // With a constant, the compiler removes the reads of the second copy.
  if (before == 0) exchangeBlock(from, to, 0, false);
  else exchangeBlock(from, to, before - records, true);
}

/** @param shift distance from a record to its copy from the start of a synchronous round */
@inline
function exchangeBlock(from: u32, to: u32, shift: usize, isSynchronous: bool): void {
  if (lanes == 16) exchangeInLanes<u8>(from, to, shift, isSynchronous);
  else if (lanes == 8) exchangeInLanes<u16>(from, to, shift, isSynchronous);
  else if (codeBytes == 1) exchangeAlone<u8>(from, to, shift, isSynchronous);
  else if (codeBytes == 2) exchangeAlone<u16>(from, to, shift, isSynchronous);
  else exchangeAlone<u32>(from, to, shift, isSynchronous);
}

/** Exchanges two codes. Returns 0 if they were equal. */
@inline
function meet<T>(initiator: usize, partner: usize, shift: usize, isSynchronous: bool): u32 {
  const own = <u32>load<T>(initiator + shift);
  const other = <u32>load<T>(partner + shift);
  const greater = max(own, other);
  store<T>(initiator, isSynchronous ? max(<u32>load<T>(initiator), greater) : greater);
  store<T>(partner, isSynchronous ? max(<u32>load<T>(partner), greater) : greater);
  return own ^ other;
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
  let record = records + from * 2 * sizeof<T>();
  for (let at = words, end = at + ((to - from) << 2); at < end; at += 4, record += 2 * sizeof<T>()) {
    const partner = load<u32>(at);
    if (partner == 0) continue;
    changed += <u32>(meet<T>(record, partner, shift, isSynchronous) != 0);
    if (receive<T>(partner + sizeof<T>())) spill<T>(partner);
  }
  store<u32>(useful, load<u32>(useful) + changed);
}

@inline
function exchangeInLanes<T>(from: u32, to: u32, shift: usize, isSynchronous: bool): void {
  const zero = i8x16.splat(0);
  // Derived from a variable, so that it stays in a register.
  const one = v128.splat<T>(<T>(lanes > 0));
  const slots = neighbors;
  const ends = offsets + 4;
  let unchanged = zero;
  let first = slots + (load<u32>(offsets + (from << 2)) << 2);
  for (let node = from, record = records + (from << 5), at = picks; node < to; node++, record += 32, at += 16) {
    const end = slots + (load<u32>(ends + (node << 2)) << 2);
    let changes = zero;
    if (end - first > MOST_SLOTS << 2) {
      let word = words + (node - from) * (64 / sizeof<T>());
      for (let lane: usize = 0; lane < 16; lane += sizeof<T>(), word += 4) {
        const partner = load<u32>(word);
        store<T>(at + lane, meet<T>(record + lane, partner + lane, shift, isSynchronous));
        if (receive<T>(partner + lane + 16)) spill<T>(partner);
      }
      changes = v128.load(at);
    } else if (end != first) {
      const own = v128.load(record + shift);
      let columns = v128.load(at);
      // Each lane picks one neighbor, so the union over all slots is the code of that neighbor.
      let others = zero;
      let counters = zero;
      let slot = first;
      do {
        const partner = load<u32>(slot);
        const picked = v128.eq<T>(columns, zero);
        const held = v128.load(partner);
        const received = v128.sub<T>(v128.load(partner, 16), picked);
        others = v128.or(others, v128.and(isSynchronous ? v128.load(partner + shift) : held, picked));
        v128.store(partner, v128.max<T>(held, v128.and(own, picked)));
        v128.store(partner, received, 16);
        counters = v128.or(counters, received);
        columns = v128.sub<T>(columns, one);
      } while ((slot += 4) < end);
      v128.store(record, v128.max<T>(v128.load(record), others));
      changes = v128.xor(own, others);
      if (v128.bitmask<T>(counters)) {
        for (slot = first; slot < end; slot += 4) {
          if (v128.bitmask<T>(v128.load(load<u32>(slot), 16))) spill<T>(load<u32>(slot));
        }
      }
    }
    unchanged = v128.sub<T>(unchanged, v128.eq<T>(changes, zero));
    first = end;
  }
  addMisses<T>(useful, to - from, unchanged);
}
