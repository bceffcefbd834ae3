/** The start of runs, and the numbers that they count. */
import {
  busiest, codeBytes, codes, finals, holding, lanes, nodeCount, picks, records, spillCount, spillOf, spills,
} from './layout';

/** Adds `total` minus the hits of each lane to 32-bit sums. Overwrites the first of the picks. */
export function addMisses<T>(sums: usize, total: u32, hits: v128): void {
  v128.store(picks, hits);
  for (let lane: u32 = 0; lane < lanes; lane++, sums += 4) {
    store<u32>(sums, load<u32>(sums) + total - load<T>(picks + lane * sizeof<T>()));
  }
}

/** Returns the address of an entry of `spills`. */
@inline
function findSpill(index: u32): usize {
  return spills + ((index * (1 + lanes)) << 2);
}

/** Moves the counters of a record to its entry of `spills`. Inlined, since a call would clear the caller's registers. */
@inline
export function spill<T>(record: usize): void {
  const link = spillOf + (((record - records) >> ctz(2 * lanes * sizeof<T>())) << 2);
  const isNew = load<u32>(link) == 0;
  if (isNew) store<u32>(link, findSpill(spillCount++));
  let sum = load<u32>(link);
  store<u32>(sum, record);
  for (let at = record + lanes * sizeof<T>(), end = at + lanes * sizeof<T>(); at < end; at += sizeof<T>()) {
    sum += 4;
    store<u32>(sum, (isNew ? 0 : load<u32>(sum)) + load<T>(at));
    store<T>(at, 0);
  }
}

/** Gives the nodes of a lane their `codes`, and clears their counters. */
export function begin(lane: u32): void {
  if (codeBytes == 1) beginAs<u8>(lane);
  else if (codeBytes == 2) beginAs<u16>(lane);
  else beginAs<u32>(lane);
  for (let index: u32 = 0; index < spillCount; index++) store<u32>(findSpill(index) + (lane << 2), 0, 4);
}

function beginAs<T>(lane: u32): void {
  const half = lanes * sizeof<T>();
  let at = records + lane * sizeof<T>();
  for (let code = codes, end = code + (nodeCount << 2); code < end; code += 4, at += 2 * half) {
    store<T>(at, load<u32>(code));
    store<T>(at + half, 0);
  }
}

/** Adds the nodes that hold the final code to `holding`, by lane. */
export function countHolding(): void {
  if (lanes == 16) countInLanes<u8>();
  else if (lanes == 8) countInLanes<u16>();
  else if (codeBytes == 1) countAlone<u8>();
  else if (codeBytes == 2) countAlone<u16>();
  else countAlone<u32>();
}

function countInLanes<T>(): void {
  const final = v128.load(finals);
  for (let from: u32 = 0, at = records; from < nodeCount; from += 255) {
    const nodes = min(nodeCount - from, 255);
    let others = i8x16.splat(0);
    for (const end = at + (nodes << 5); at < end; at += 32) {
      others = v128.sub<T>(others, v128.ne<T>(v128.load(at), final));
    }
    addMisses<T>(holding, nodes, others);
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

/** Writes the most exchanges that a node has received to `busiest`, by lane. */
export function findBusiest(): void {
  if (codeBytes == 1) findBusiestAs<u8>();
  else if (codeBytes == 2) findBusiestAs<u16>();
  else findBusiestAs<u32>();
}

function findBusiestAs<T>(): void {
  const half = lanes * sizeof<T>();
  // With one lane, only the first number of this vector is used.
  let counters = i8x16.splat(0);
  for (let at = records + half, end = records + nodeCount * 2 * half; at < end; at += 2 * half) {
    counters = v128.max<T>(counters, v128.load(at));
  }
  v128.store(picks, counters);
  for (let lane: u32 = 0; lane < lanes; lane++) {
    let most = <u32>load<T>(picks + lane * sizeof<T>());
    for (let index: u32 = 0; index < spillCount; index++) {
      const entry = findSpill(index);
      const counter = load<u32>(entry) + half + lane * sizeof<T>();
      most = max(most, load<u32>(entry + (lane << 2), 4) + load<T>(counter));
    }
    store<u32>(busiest + (lane << 2), most);
  }
}
