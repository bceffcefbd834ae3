/**
 * The rules of src/strategies/overdue-rule.ts, untold-rule.ts and builtin/timetable.ts, with the ties of `pickHighest`.
 * src/simulator/engine/rounds/fast-learning.ts describes their arrays.
 */
import { REPLY, REQUEST } from './exchange';
import {
  backoff, estimates, importance, lastMet, numbers, penalties, planned, ranks, reverse, slopes, slopeValues, tieBreakers,
  told, unanswered, values,
} from './layout';
import { Exchange } from './list';
import { hasFaults, hasSlopes, Learning, learning } from './settings';

const OVERDUE_MIN_SILENCE: f64 = 1.0 / 1048576.0;
const UNTOLD_MIN_SILENCE: f64 = 0.25;
const URGENCY: f64 = 12;
const MAX_URGENT_CALLS: u32 = 4;
const RETRY_INTERVAL: u32 = 4;
const PLANNED: f64 = 1e100;
/** An estimate is off by at most three roundings to f32, so the highest weight has at least this share of the highest one. */
const ESTIMATE_MARGIN: f32 = 1 - 1.0 / 2097152.0;

let round: u32 = 0;

@inline
export function beginLearning(number: u32): void {
  round = number;
}

/** Compares weights by their bits, which have the same order, because only a choice between integers needs no branch. */
@inline
export function pickHighest(node: u32, begin: u32, degree: u32): u32 {
  const retried = findRetried(node, begin, degree);
  const value = values[node];
  let best = begin;
  let bestRank: i32 = 0;
  let highest: i64 = -2;
  let limit: f32 = 0;
  if (hasSlopes()) {
    limit = ESTIMATE_MARGIN * estimateWeights(node, begin, degree, retried);
    const first = skipLower(0, limit);
    best += first;
    // The exact weight is in arrays that are rarely in the cache.
    if (skipLower(first + 1, limit) == degree) return best;
  }
  for (let slot = best, end = begin + degree; slot < end; slot++) {
    if (hasSlopes()) {
      slot = begin + skipLower(slot - begin, limit);
      if (slot == end) break;
    }
    const bits = learning() == Learning.UNTOLD ? weighUntold(slot, retried, value) : weighOverdue(slot, retried);
    const rank = ranks[slot];
    const wins = bits + <i64>(rank > bestRank) > highest;
    best = select(slot, best, wins);
    bestRank = select(rank, bestRank, wins);
    highest = select(bits, highest, wins);
  }
  return best;
}

/**
 * Writes an estimate of the weight of each of a node's slots to `estimates`, and returns one of the highest. A weight is
 * the neighbor's silence times a slope, which only a call or a new value changes. NaN marks a slot without an estimate.
 */
@inline
function estimateWeights(node: u32, begin: u32, degree: u32, retried: u32): f32 {
  if (slopeValues[node] != values[node]) {
    slopeValues[node] = values[node];
    for (let slot = begin; slot < begin + degree; slot++) updateSlope(node, slot);
  }
  const now = i32x4.splat(round);
  const least = f32x4.splat(<f32>UNTOLD_MIN_SILENCE);
  let met = lastMet.at(begin), slope = slopes.at(begin), out = estimates.at(0);
  let highest = f32x4.splat(0);
  let weights = highest;
  // The last four may be partly another node's, so they do not count for the highest.
  for (const end = estimates.at(degree); out <= end; met += 16, slope += 16, out += 16) {
    highest = i32x4.max_s(highest, weights);
    const silence = f32x4.add(f32x4.convert_i32x4_s(i32x4.sub(now, v128.load(met))), least);
    weights = f32x4.mul(silence, v128.load(slope));
    v128.store(out, weights);
  }
  // This ends `skipLower`.
  estimates[degree] = NaN;
  if (retried - begin < degree) estimates[retried - begin] = NaN;
  const low = max(f32x4.extract_lane(highest, 0), f32x4.extract_lane(highest, 1));
  return max(low, max(f32x4.extract_lane(highest, 2), f32x4.extract_lane(highest, 3)));
}

/** Returns the first place in `estimates` from `place` on that is not below the limit, or the degree. */
@inline
function skipLower(place: u32, limit: f32): u32 {
  const limits = f32x4.splat(limit);
  let at = estimates.at(place);
  while (findLower(at, limits) == 15) at += 16;
  return <u32>((at - estimates.at(0)) >> 2) + ctz(~findLower(at, limits));
}

@inline
function findLower(at: usize, limits: v128): i32 {
  return i32x4.bitmask(f32x4.lt(v128.load(at), limits));
}

@inline
function updateSlope(node: u32, slot: u32): void {
  slopes[slot] = <f32>(reinterpret<f64>(weighUntold(slot, -1, slopeValues[node])) / untoldSilence(slot));
}

@inline
function untoldSilence(slot: u32): f64 {
  return <f64>round + UNTOLD_MIN_SILENCE - <f64>lastMet[slot];
}

/** Returns the slot whose unanswered calls the node ignores in this round, or one that is not the node's. */
@inline
function findRetried(node: u32, begin: u32, degree: u32): u32 {
  if (!hasFaults() || round % RETRY_INTERVAL != 0) return -1;
  const retries = round / RETRY_INTERVAL;
  if (learning() != Learning.UNTOLD) return begin + (retries % degree);
  return begin + <u32>(<i64>(<f64>retries + numbers[node]) % <i64>degree);
}

@inline
function weighOverdue(slot: u32, retried: u32): i64 {
  let weight = importance[slot] * (<f64>round + OVERDUE_MIN_SILENCE - <f64>lastMet[slot]);
  if (hasFaults() && slot != retried) weight *= penalties[slot];
  const bits = reinterpret<i64>(weight);
  if (learning() != Learning.TIMETABLE) return bits;
  const bit: u32 = round <= 32 ? 1 << (round - 1) : 0;
  return select(reinterpret<i64>(PLANNED), bits, planned[slot] & bit);
}

@inline
function weighUntold(slot: u32, retried: u32, value: f64): i64 {
  const calm = untoldSilence(slot) * importance[slot];
  const missed = hasFaults() ? unanswered[slot] : 0;
  const isUrgent = <u32>(told[slot] != value) & <u32>(missed < MAX_URGENT_CALLS);
  let weight = reinterpret<f64>(select(reinterpret<i64>(calm * URGENCY), reinterpret<i64>(calm), isUrgent));
  if (hasFaults()) {
    const calls = <f64>select<u32>(1, 1 + missed, slot == retried);
    weight /= calls * calls;
  }
  return reinterpret<i64>(weight * tieBreakers[slot]);
}

/** Both nodes note the call over `slot`. */
@inline
export function noteCall(slot: u32, flags: u32): void {
  if (flags & REQUEST) noteMessage(reverse[slot]);
  if (flags & REPLY) return noteMessage(slot);
  unanswered[slot]++;
  if (learning() != Learning.UNTOLD) penalties[slot] = raise(backoff, unanswered[slot]);
}

@inline
function noteMessage(slot: u32): void {
  lastMet[slot] = round;
  if (!hasFaults()) return;
  unanswered[slot] = 0;
  if (learning() != Learning.UNTOLD) penalties[slot] = 1;
}

@inline
function raise(base: f64, exponent: u32): f64 {
  let power: f64 = 1;
  for (let rest = exponent, square = base; rest > 0; rest >>= 1, square *= square) {
    if (rest & 1) power *= square;
  }
  return power;
}

/** Each node that has heard the other notes its own value after the exchange. */
@inline
export function noteValues(exchange: Exchange): void {
  const flags = hasFaults() ? exchange.flags : REQUEST | REPLY;
  if (flags & REQUEST) told[reverse[exchange.slot]] = values[exchange.partner];
  if (flags & REPLY) told[exchange.slot] = values[exchange.node];
  if (!hasSlopes()) return;
  updateSlope(exchange.partner, reverse[exchange.slot]);
  updateSlope(exchange.node, exchange.slot);
}

/** Reads what a turn needs of a slot, for `readAhead`. */
@inline
export function readLearned(slot: u32): u32 {
  const all = ranks[slot] | load<u32>(importance.at(slot)) | lastMet[slot];
  if (learning() != Learning.UNTOLD) return hasFaults() ? all | load<u32>(penalties.at(slot)) : all;
  return all | load<u32>(told.at(slot)) | load<u32>(tieBreakers.at(slot)) | (hasFaults() ? unanswered[slot] : 0);
}
