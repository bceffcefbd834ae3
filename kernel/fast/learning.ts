/**
 * The rules of src/strategies/overdue-rule.ts, untold-rule.ts and builtin/timetable.ts, with the ties of `pickHighest`.
 * src/simulator/engine/rounds/fast-learning.ts describes their arrays.
 */
import { REPLY, REQUEST } from './exchange';
import {
  backoff, importance, lastMet, numbers, penalties, planned, ranks, reverse, tieBreakers, told, unanswered, values,
} from './layout';
import { Exchange } from './list';
import { hasFaults, Learning, learning } from './settings';

const OVERDUE_MIN_SILENCE: f64 = 1.0 / 1048576.0;
const UNTOLD_MIN_SILENCE: f64 = 0.25;
const URGENCY: f64 = 12;
const MAX_URGENT_CALLS: u32 = 4;
const RETRY_INTERVAL: u32 = 4;
const PLANNED: f64 = 1e100;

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
  for (let slot = begin, end = begin + degree; slot < end; slot++) {
    const bits = learning() == Learning.UNTOLD ? weighUntold(slot, retried, value) : weighOverdue(slot, retried);
    const rank = ranks[slot];
    const wins = bits + <i64>(rank > bestRank) > highest;
    best = select(slot, best, wins);
    bestRank = select(rank, bestRank, wins);
    highest = select(bits, highest, wins);
  }
  return best;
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
  let weight = importance[slot] * (<f64>round + OVERDUE_MIN_SILENCE - lastMet[slot]);
  if (hasFaults() && slot != retried) weight *= penalties[slot];
  const bits = reinterpret<i64>(weight);
  if (learning() != Learning.TIMETABLE) return bits;
  const bit: u32 = round <= 32 ? 1 << (round - 1) : 0;
  return select(reinterpret<i64>(PLANNED), bits, planned[slot] & bit);
}

@inline
function weighUntold(slot: u32, retried: u32, value: f64): i64 {
  const calm = (<f64>round + UNTOLD_MIN_SILENCE - lastMet[slot]) * importance[slot];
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
  lastMet[slot] = <f64>round;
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
}

/** Reads what a turn needs of a slot, for `readAhead`. */
@inline
export function readLearned(slot: u32): u32 {
  const all = ranks[slot] | load<u32>(importance.at(slot)) | load<u32>(lastMet.at(slot));
  if (learning() != Learning.UNTOLD) return hasFaults() ? all | load<u32>(penalties.at(slot)) : all;
  return all | load<u32>(told.at(slot)) | load<u32>(tieBreakers.at(slot)) | (hasFaults() ? unanswered[slot] : 0);
}
