/** Rounds of nodes with memory, in one lane. Each pick depends on the exchange before it. */
import { FADED, rescale } from '../rescale';
import { LARGE_DEGREE, REJECTIONS, scan } from '../scan';
import { drawUnit, toUnit } from './draw';
import { receive } from './exchange';
import {
  codeBytes, factor, informed, isForgetful, lowWords, neighbors, offsets, records, reverse, startWeights, sums, useful,
  weights, words,
} from './layout';
import { pickByAlias } from './pick';
import { spill } from './runs';

@inline
function pickByScan(unit: f64, begin: u32, degree: u32): u32 {
  return begin + scan(weights + (begin << 3), sums, degree, unit);
}

/** Does the same as pickByRejection in src/strategies/partners/sampling.ts. */
function pickByRejection(node: u32, begin: u32, degree: u32): u32 {
  for (let attempt: u32 = 0; attempt < REJECTIONS; attempt++) {
    const slot = pickByAlias(drawUnit(node, 0, 2 * attempt), begin, degree);
    const drawn = drawUnit(node, 0, 2 * attempt + 1) * load<f64>(startWeights + (slot << 3));
    if (drawn < load<f64>(weights + (slot << 3))) return slot;
  }
  return pickByScan(drawUnit(node, 0, 2 * REJECTIONS), begin, degree);
}

/** @param at the position of the node's draw in `words` */
@inline
function pickSlot(node: u32, at: usize, begin: u32, degree: u32): u32 {
  if (degree == 1) return begin;
  if (degree >= LARGE_DEGREE) return pickByRejection(node, begin, degree);
  return pickByScan(toUnit(load<u32>(words + at), load<u32>(lowWords + at)), begin, degree);
}

@inline
function forget(node: u32): void {
  const start = startWeights;
  const current = weights;
  const end = load<u32>(offsets + (node << 2), 4) << 3;
  for (let at = load<u32>(offsets + (node << 2)) << 3; at < end; at += 8) {
    store<f64>(current + at, load<f64>(start + at));
  }
}

@inline
function lower(node: u32, slot: u32, old: f64): void {
  const weight = old * factor;
  store<f64>(weights + (slot << 3), weight);
  if (weight <= FADED && isForgetful) rescale(weights, startWeights, offsets + (node << 2), slot, old);
}

/** Picks the partners of a block and makes its exchanges, as src/simulator/engine/rounds/general.ts does. */
export function remember(from: u32, to: u32): void {
  if (codeBytes == 1) rememberAs<u8>(from, to);
  else if (codeBytes == 2) rememberAs<u16>(from, to);
  else rememberAs<u32>(from, to);
}

function rememberAs<T>(from: u32, to: u32): void {
  // Plain memory lowers a weight only once, so it always lowers the start weight.
  const lowered = isForgetful ? weights : startWeights;
  let changed: u32 = 0;
  let kept: u32 = 0;
  for (let node = from; node < to; node++) {
    const begin = load<u32>(offsets + (node << 2));
    const degree = load<u32>(offsets + (node << 2), 4) - begin;
    if (degree == 0) continue;
    const slot = pickSlot(node, (node - from) << 2, begin, degree);
    const back = load<u32>(reverse + (slot << 2));
    const initiator = records + node * 2 * sizeof<T>();
    const partner = load<u32>(neighbors + (slot << 2));
    const own = <u32>load<T>(initiator);
    const other = <u32>load<T>(partner);
    kept += max(own, other);
    if (own != other) {
      changed++;
      const behind = select(initiator, partner, own < other);
      store<T>(behind, max(own, other));
      if (isForgetful) forget(<u32>((behind - records) / (2 * sizeof<T>())));
    }
    lower(node, slot, load<f64>(lowered + (slot << 3)));
    lower(<u32>((<usize>partner - records) / (2 * sizeof<T>())), back, load<f64>(lowered + (back << 3)));
    if (receive<T>(partner + sizeof<T>())) spill<T>(partner);
  }
  store<u32>(useful, load<u32>(useful) + changed);
  store<u32>(informed, load<u32>(informed) + kept);
}
