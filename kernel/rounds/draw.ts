import { keys, lanes, lowWords, words } from './layout';

/** The multipliers of `mix` in src/base/random. As exported variables they stay in registers, which constants do not. */
export let FIRST: u32 = 0x21f0aaad;
export let SECOND: u32 = 0xd35a2d97;
/** Distance from the k0 of a lane to its k1. */
const K1: usize = 128;
/** What each further attempt adds to k1. */
const ATTEMPT: u32 = 0x9e3779b9;

/** Does the first step of `mix`, which is linear: fold(a ^ b) = fold(a) ^ fold(b). */
@inline
function fold(x: v128): v128 {
  return v128.xor(x, i32x4.shr_u(x, 16));
}

/** Does the steps of `mix` after its first multiplication. */
@inline
function stir(x: v128, second: v128): v128 {
  x = i32x4.mul(v128.xor(x, i32x4.shr_u(x, 15)), second);
  return v128.xor(x, i32x4.shr_u(x, 15));
}

/** Finishes `word` of src/base/random after its first `mix`. */
@inline
function finish(half: v128, k1: v128, first: v128, second: v128): v128 {
  return i32x4.add(stir(i32x4.mul(fold(i32x4.add(half, k1)), first), second), half);
}

/**
 * Writes `word(k0, k1, node, 0)` of src/base/random to `words`, by node and lane, and attempt 1 to `lowWords` if that area
 * exists. A block must begin at a multiple of 16, and not cross a multiple of 2^16. The words of nodes after its end and of
 * lanes without a bit mean nothing.
 */
export function draw(from: u32, to: u32, bits: u32): void {
  const end = words + (((to - from) * lanes) << 2);
  const high = i32x4.splat(from >> 16);
  if (lanes == 1) {
    const nodes = i32x4.add(i32x4.splat(from), i32x4(0, 1, 2, 3));
    const k0 = v128.xor(fold(v128.load32_splat(keys)), high);
    drawVectors(words, end, 16, nodes, 4, k0, v128.load32_splat(keys, K1));
    return;
  }
  for (let lane: u32 = 0; lane < lanes; lane += 4) {
    if (((bits >> lane) & 0xf) == 0) continue;
    const key = keys + (lane << 2);
    const k0 = v128.xor(fold(v128.load(key)), high);
    drawVectors(words + (lane << 2), end, lanes << 2, i32x4.splat(from), 1, k0, v128.load(key, K1));
  }
}

/**
 * Draws four vectors at a time. Their nodes differ only in two bits, so they share most of the first product.
 *
 * @param stride distance between two vectors in bytes
 * @param step distance between their nodes
 */
@inline
function drawVectors(begin: usize, end: usize, stride: usize, nodes: v128, step: u32, k0: v128, k1: v128): void {
  const first = i32x4.splat(FIRST);
  const second = i32x4.splat(SECOND);
  const own = v128.and(k0, i32x4.splat(3 * step));
  const a = i32x4.mul(own, first);
  const b = i32x4.mul(v128.xor(own, i32x4.splat(step)), first);
  const c = i32x4.mul(v128.xor(own, i32x4.splat(2 * step)), first);
  const d = i32x4.mul(v128.xor(own, i32x4.splat(3 * step)), first);
  const rest = v128.xor(k0, own);
  // Derived from a variable, so that it stays in a register.
  const four = i32x4.splat(4 * step * <u32>(lanes > 0));
  // Made one turn ahead, so that the other multiplications need not wait for it.
  let ahead = i32x4.mul(v128.xor(nodes, rest), first);
  for (let at = begin; at < end; at += 4 * stride) {
    const shared = ahead;
    nodes = i32x4.add(nodes, four);
    ahead = i32x4.mul(v128.xor(nodes, rest), first);
    v128.store(at, stir(i32x4.add(shared, a), second));
    v128.store(at + stride, stir(i32x4.add(shared, b), second));
    v128.store(at + 2 * stride, stir(i32x4.add(shared, c), second));
    v128.store(at + 3 * stride, stir(i32x4.add(shared, d), second));
  }
  if (lowWords != 0) {
    const next = i32x4.add(k1, i32x4.splat(ATTEMPT));
    const shift = lowWords - words;
    for (let at = begin; at < end; at += stride) v128.store(at + shift, finish(v128.load(at), next, first, second));
  }
  for (let at = begin; at < end; at += stride) v128.store(at, finish(v128.load(at), k1, first, second));
}

/** Joins two words to a number in [0, 1), as `unit` of src/base/random does. */
@inline
export function toUnit(high: u32, low: u32): f64 {
  return <f64>(((<i64>high) << 21) | (low >> 11)) * (1.0 / 9007199254740992.0);
}

/** Returns `unit(k0, k1, node, attempt)` of src/base/random for a lane. */
export function drawUnit(node: u32, lane: u32, attempt: u32): f64 {
  const first = i32x4.splat(FIRST);
  const second = i32x4.splat(SECOND);
  const key = keys + (lane << 2);
  const half = stir(i32x4.mul(fold(i32x4.splat(node ^ load<u32>(key))), first), second);
  const k1 = load<u32>(key, K1) + 2 * attempt * ATTEMPT;
  const both = finish(half, i32x4.replace_lane(i32x4.splat(k1), 1, k1 + ATTEMPT), first, second);
  return toUnit(i32x4.extract_lane(both, 0), i32x4.extract_lane(both, 1));
}
