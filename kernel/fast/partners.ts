/** The choice of partners of src/model/partners, whose functions have the same names. */
import { unit, whole } from './draw';
import { alias, keep, left, startWeights, sums, taken, weights } from './layout';
import { List } from './list';
import { fanOut, hasWeights, Memory, memoryKind } from './settings';

const LARGE_DEGREE: u32 = 64;
const REJECTIONS: u32 = 4;

@inline
export function pickByAlias(keep: List<f64>, alias: List<u32>, draw: f64, begin: u32, degree: u32): u32 {
  const scaled = draw * <f64>degree;
  const slot = begin + whole(scaled);
  return select(slot, alias[slot], scaled - floor(scaled) < keep[slot]);
}

/**
 * Takes four weights at a time, since the processor cannot predict the end of a loop over single ones. Up to three of them
 * lie behind the node's own, and their sums are too large to count.
 */
@inline
function pickByScan(all: List<f64>, begin: u32, degree: u32, draw: f64): u32 {
  const end = sums.at(degree);
  let running: f64 = 0;
  let at = sums.at(0);
  let weight = all.at(begin);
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
  if (!(sum > 0)) return begin + whole(draw * <f64>degree);
  const target = f64x2.splat(draw * sum);
  let passed = i64x2.splat(0);
  at = sums.at(0);
  do {
    passed = i64x2.sub(passed, i64x2.add(f64x2.le(v128.load(at), target), f64x2.le(v128.load(at, 16), target)));
  } while ((at += 32) < end);
  let slot = begin + <u32>(i32x4.extract_lane(passed, 0) + i32x4.extract_lane(passed, 2));
  if (slot >= begin + degree) for (slot = begin + degree - 1; all[slot] == 0; ) slot--;
  return slot;
}

function pickByRejection(key: u64, counter: u32, begin: u32, degree: u32): u32 {
  for (let attempt: u32 = 0; attempt < REJECTIONS; attempt++) {
    const slot = pickByAlias(keep, alias, unit(key, counter, 2 * attempt), begin, degree);
    if (unit(key, counter, 2 * attempt + 1) * startWeights[slot] < weights[slot]) return slot;
  }
  return pickByScan(weights, begin, degree, unit(key, counter, 2 * REJECTIONS));
}

/** Picks the only partner of a turn, by weights. */
@inline
export function pickOne(key: u64, counter: u32, begin: u32, degree: u32): u32 {
  if (memoryKind() == Memory.NONE) return pickByAlias(keep, alias, unit(key, counter, 0), begin, degree);
  if (degree >= LARGE_DEGREE) return pickByRejection(key, counter, begin, degree);
  return degree == 1 ? begin : pickByScan(weights, begin, degree, unit(key, counter, 0));
}

/** Picks the next partner of a turn, after `count` others. The node has more than fanOut neighbors. */
@inline
export function pickNext(key: u64, counter: u32, begin: u32, degree: u32, count: u32): u32 {
  const draw = unit(key, counter, count);
  if (hasWeights() || memoryKind() != Memory.NONE) return begin + pickByWeight(draw, begin, degree, count);
  let place = whole(draw * <f64>(degree - count));
  for (let at: u32 = 0; at < count; at++) place += <u32>(taken[at] <= place);
  let greatest = place;
  for (let at: u32 = 0; at < count; at++) {
    const held = taken[at];
    taken[at] = min(held, greatest);
    greatest = max(held, greatest);
  }
  taken[count] = greatest;
  return begin + place;
}

function pickByWeight(draw: f64, begin: u32, degree: u32, count: u32): u32 {
  if (count == 0) for (let place: u32 = 0; place < degree; place++) left[place] = weights[begin + place];
  const picked = pickByScan(left, 0, degree, draw);
  taken[count] = picked;
  left[picked] = 0;
  if (count == fanOut() - 1) return picked;
  for (let place: u32 = 0; place < degree; place++) if (left[place] > 0) return picked;
  for (let place: u32 = 0; place < degree; place++) left[place] = 1;
  for (let at: u32 = 0; at <= count; at++) left[taken[at]] = 0;
  return picked;
}
