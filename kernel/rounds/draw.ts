import { keys, lanes, lowWords, words } from './layout';

/** The multipliers of `mix` in src/random. As exported variables they stay in registers, which constants do not. */
export let FIRST: u32 = 0x21f0aaad;
export let SECOND: u32 = 0xd35a2d97;
/** Distance from the k0 of a lane to its k1. */
const K1: usize = 64;
/** What each further attempt adds to k1. */
const ATTEMPT: u32 = 0x9e3779b9;

/** Does the first step of `mix`, which is linear: fold(a ^ b) = fold(a) ^ fold(b). */
@inline
function fold(x: v128): v128 {
  return v128.xor(x, i32x4.shr_u(x, 16));
}

/** Does the other steps of `mix`. */
@inline
function stir(x: v128, first: v128, second: v128): v128 {
  x = i32x4.mul(x, first);
  x = i32x4.mul(v128.xor(x, i32x4.shr_u(x, 15)), second);
  return v128.xor(x, i32x4.shr_u(x, 15));
}

/** Finishes `word` of src/random after its first `mix`. */
@inline
function finish(half: v128, k1: v128, first: v128, second: v128): v128 {
  return i32x4.add(stir(fold(i32x4.add(half, k1)), first, second), half);
}

/**
 * Writes `word(k0, k1, node, 0)` of src/random to `words`, by node and lane, and attempt 1 to `lowWords` if that area
 * exists. A block must not cross a multiple of 2^16.
 */
export function draw(from: u32, to: u32): void {
  const end = words + (((to - from) * lanes) << 2);
  const high = i32x4.splat(from >> 16);
  if (lanes == 1) {
    const nodes = i32x4.add(i32x4.splat(from), i32x4(0, 1, 2, 3));
    const k0 = v128.xor(fold(v128.load32_splat(keys)), high);
    drawVectors(words, end, 16, nodes, i32x4.splat(4), k0, v128.load32_splat(keys, K1));
    return;
  }
  for (let at: usize = 0; at < lanes << 2; at += 16) {
    const k0 = v128.xor(fold(v128.load(keys + at)), high);
    drawVectors(words + at, end, lanes << 2, i32x4.splat(from), i32x4.splat(1), k0, v128.load(keys + at, K1));
  }
}

function drawVectors(begin: usize, end: usize, stride: usize, nodes: v128, step: v128, k0: v128, k1: v128): void {
  const first = i32x4.splat(FIRST);
  const second = i32x4.splat(SECOND);
  for (let at = begin; at < end; at += stride) {
    v128.store(at, stir(v128.xor(nodes, k0), first, second));
    nodes = i32x4.add(nodes, step);
  }
  if (lowWords != 0) {
    const next = i32x4.add(k1, i32x4.splat(ATTEMPT));
    const shift = lowWords - words;
    for (let at = begin; at < end; at += stride) v128.store(at + shift, finish(v128.load(at), next, first, second));
  }
  for (let at = begin; at < end; at += stride) v128.store(at, finish(v128.load(at), k1, first, second));
}

/** Joins two words to a number in [0, 1), as `unit` of src/random does. */
@inline
export function toUnit(high: u32, low: u32): f64 {
  return <f64>(((<i64>high) << 21) | (low >> 11)) * (1.0 / 9007199254740992.0);
}

/** Returns `unit(k0, k1, node, attempt)` of src/random for a lane. */
export function drawUnit(node: u32, lane: u32, attempt: u32): f64 {
  const first = i32x4.splat(FIRST);
  const second = i32x4.splat(SECOND);
  const key = keys + (lane << 2);
  const half = stir(fold(i32x4.splat(node ^ load<u32>(key))), first, second);
  const k1 = load<u32>(key, K1) + 2 * attempt * ATTEMPT;
  const both = finish(half, i32x4.replace_lane(i32x4.splat(k1), 1, k1 + ATTEMPT), first, second);
  return toUnit(i32x4.extract_lane(both, 0), i32x4.extract_lane(both, 1));
}
