/** The start of runs, and the numbers that they count. */
import {
  busiest, codeBytes, codes, finals, holding, lanes, nodeCount, recordBytes, records, scratch, spillCount, spillOf, spills,
} from './layout';

/** Adds `total` minus the hits of each lane of a vector to 32-bit sums. */
@inline
export function addMisses<T>(sums: usize, total: u32, hits: v128): void {
  addLanes<T>(sums, v128.sub<T>(v128.splat<T>(<T>total), hits));
}

/** Adds each lane of a vector to 32-bit sums. */
@inline
export function addLanes<T>(sums: usize, counts: v128): void {
  addWidened(sums, sizeof<T>() == 1 ? i16x8.extend_low_i8x16_u(counts) : counts);
  if (sizeof<T>() == 1) addWidened(sums + 32, i16x8.extend_high_i8x16_u(counts));
}

@inline
function addWidened(sums: usize, eight: v128): void {
  v128.store(sums, i32x4.add(v128.load(sums), i32x4.extend_low_i16x8_u(eight)));
  v128.store(sums, i32x4.add(v128.load(sums, 16), i32x4.extend_high_i16x8_u(eight)), 16);
}

/** Returns the address of an entry of `spills`. */
@inline
function findSpill(index: u32): usize {
  return spills + ((index * (1 + lanes)) << 2);
}

/**
 * Moves the counters of a record, of type T, to its entry of `spills`. Inlined, since a call would clear the caller's
 * registers.
 */
@inline
export function spill<T>(record: usize): void {
  const link = spillOf + (((record - records) / recordBytes) << 2);
  const isNew = load<u32>(link) == 0;
  if (isNew) store<u32>(link, findSpill(spillCount++));
  let sum = load<u32>(link);
  store<u32>(sum, record);
  for (let at = record + lanes * codeBytes, end = record + recordBytes; at < end; at += sizeof<T>()) {
    sum += 4;
    store<u32>(sum, (isNew ? 0 : load<u32>(sum)) + load<T>(at));
    store<T>(at, 0);
  }
}

/** Gives the nodes their `codes` in the lanes whose bits are set, and clears their counters. */
export function begin(bits: u32): void {
  if (lanes > 1 && codeBytes == 1) beginInLanes<u8>(bits);
  else if (lanes > 1) beginInLanes<u16>(bits);
  else if (codeBytes == 1) beginAlone<u8>();
  else if (codeBytes == 2) beginAlone<u16>();
  else beginAlone<u32>();
  for (let left = bits; left != 0; left &= left - 1) {
    for (let index: u32 = 0; index < spillCount; index++) store<u32>(findSpill(index) + (ctz(left) << 2), 0, 4);
  }
}

function beginInLanes<T>(bits: u32): void {
  for (let lane: u32 = 0; lane < lanes; lane++) store<u8>(scratch + lane, 0 - ((bits >> lane) & 1));
  const size = recordBytes;
  const width = lanes * sizeof<T>();
  for (let lane: u32 = 0; lane < lanes; lane += 16) {
    const begun = v128.load(scratch + lane);
    if (!v128.any_true(begun)) continue;
    const low = sizeof<T>() == 1 ? begun : i16x8.extend_low_i8x16_s(begun);
    const high = i16x8.extend_high_i8x16_s(begun);
    for (let at = records + lane, code = codes, end = code + (nodeCount << 2); code < end; code += 4, at += size) {
      const start = v128.load_splat<T>(code);
      v128.store(at, v128.bitselect(start, v128.load(at), low));
      if (sizeof<T>() == 2) v128.store(at, v128.bitselect(start, v128.load(at, 16), high), 16);
      v128.store(at + width, v128.andnot(v128.load(at + width), begun));
    }
  }
}

function beginAlone<T>(): void {
  for (let at = records, code = codes, end = code + (nodeCount << 2); code < end; code += 4, at += 2 * sizeof<T>()) {
    store<T>(at, load<u32>(code));
    store<T>(at, 0, sizeof<T>());
  }
}

/** Adds the nodes that hold the final code to `holding`, by lane. */
export function countHolding(): void {
  if (lanes > 1 && codeBytes == 1) countInLanes<u8>();
  else if (lanes > 1) countInLanes<u16>();
  else if (codeBytes == 1) countAlone<u8>();
  else if (codeBytes == 2) countAlone<u16>();
  else countAlone<u32>();
}

function countInLanes<T>(): void {
  const size = recordBytes;
  for (let from: u32 = 0; from < nodeCount; from += 255) {
    const nodes = min(nodeCount - from, 255);
    for (let vector: u32 = 0; vector < lanes * codeBytes; vector += 16) {
      const final = v128.load(finals + vector);
      let others = v128.splat<T>(<T>nodes);
      for (let at = records + from * size + vector, end = at + nodes * size; at < end; at += size) {
        others = v128.add<T>(others, v128.eq<T>(v128.load(at), final));
      }
      addMisses<T>(holding + (4 * vector) / sizeof<T>(), nodes, others);
    }
  }
}

function countAlone<T>(): void {
  const final = v128.load_splat<T>(finals);
  const end = records + nodeCount * 2 * sizeof<T>();
  let count = load<u32>(holding);
  let at = records;
  // Every second number is a counter.
  for (; at + 16 <= end; at += 16) count += popcnt(v128.bitmask<T>(v128.eq<T>(v128.load(at), final)) & 0x5555);
  for (; at < end; at += 2 * sizeof<T>()) count += <u32>(load<T>(at) == load<T>(finals));
  store<u32>(holding, count);
}

/** Writes the most exchanges that a node has received to `busiest`, for the lanes whose bits are set. */
export function findBusiest(bits: u32): void {
  if (lanes > 1 || codeBytes == 1) findBusiestAs<u8>(bits);
  else if (codeBytes == 2) findBusiestAs<u16>(bits);
  else findBusiestAs<u32>(bits);
}

function findBusiestAs<T>(bits: u32): void {
  const size = recordBytes;
  const width = lanes * codeBytes;
  // With one lane, only the first number of a vector is used.
  for (let lane: u32 = 0; lane < lanes; lane += 16) {
    if (<u16>(bits >> lane) == 0) continue;
    let counters = i8x16.splat(0);
    for (let at = records + width + lane, end = records + nodeCount * size; at < end; at += size) {
      counters = v128.max<T>(counters, v128.load(at));
    }
    v128.store(scratch + lane, counters);
  }
  for (let left = bits; left != 0; left &= left - 1) {
    const lane = ctz(left);
    let most = <u32>load<T>(scratch + lane);
    for (let index: u32 = 0; index < spillCount; index++) {
      const entry = findSpill(index);
      most = max(most, load<u32>(entry + (lane << 2), 4) + load<T>(load<u32>(entry) + width + lane));
    }
    store<u32>(busiest + (lane << 2), most);
  }
}
