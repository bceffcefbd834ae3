/**
 * Computes the same as src/graph/measures/betweenness/brandes.ts, to the last bit. `npm run kernel` compiles this
 * AssemblyScript to src/gen/kernel.ts. Variables are the addresses of the areas that fast-brandes.ts describes.
 */
export let offsets: usize = 0;
export let neighbors: usize = 0;
export let depths: usize = 0;
export let numbers: usize = 0;
export let sums: usize = 0;
export let order: usize = 0;
export let steps: usize = 0;

/** Where a node's dependency follows its number of paths, and a step's farther node its nearer one. */
const DEPENDENCY: usize = 8;
const FARTHER: usize = 4;

let orderEnd: usize = 0;
let stepsEnd: usize = 0;

/** Adds the dependencies of a source to `sums`. Returns false if there are more paths than a double can count. */
export function addDependencies(source: u32): bool {
  search(source);
  store<f64>(numbers + (source << 4), 1);
  if (!countPaths()) countManyPaths();
  findDependencies();
  store<f64>(numbers + (source << 4), 0, DEPENDENCY);
  let isCounted = true;
  for (let at = order; at < orderEnd; at += 4) {
    const node = load<u32>(at);
    const own = numbers + (node << 4);
    if (load<f64>(own) == Infinity) isCounted = false;
    store<f64>(sums + (node << 3), load<f64>(sums + (node << 3)) + load<f64>(own, DEPENDENCY));
    v128.store(own, f64x2.splat(0));
    store<i32>(depths + (node << 2), -1);
  }
  return isCounted;
}

/**
 * Writes the edges of a part of `order` to `out` in the form of steps, and returns their end. One loop over this list is
 * faster than a short loop for each node. Copies 8 edges at a time, so it reads and writes up to 8 too many.
 */
@inline
function listEdges(head: usize, tail: usize, out: usize): usize {
  for (; head < tail; head += 4) {
    const node = load<u32>(head);
    const nodes = i32x4.splat(node);
    const end = neighbors + (load<u32>(offsets + (node << 2), 4) << 2);
    let slot = neighbors + (load<u32>(offsets + (node << 2)) << 2);
    let to = out;
    out += (end - slot) << 1;
    do {
      writePairs(to, v128.load(slot), nodes);
      writePairs(to + 32, v128.load(slot, 16), nodes);
      to += 64;
    } while ((slot += 32) < end);
  }
  return out;
}

@inline
function writePairs(to: usize, firsts: v128, seconds: v128): void {
  v128.store(to, i32x4.shuffle(firsts, seconds, 0, 4, 1, 5));
  v128.store(to, i32x4.shuffle(firsts, seconds, 2, 6, 3, 7), 16);
}

/** Searches breadth first. No branch depends on a neighbor's depth, since the processor could not predict it. */
function search(source: u32): void {
  const depthOf = depths;
  let tail = order + 4;
  let step = steps;
  store<u32>(order, source);
  store<u32>(depthOf + (source << 2), 0);
  for (let head = order, own: u32 = 0; head < tail; own++) {
    const end = listEdges(head, tail, step);
    head = tail;
    for (let at = step; at < end; at += 8) {
      const edge = load<u64>(at);
      const neighbor = <u32>edge;
      const depth = load<u32>(depthOf + (neighbor << 2));
      store<u32>(depthOf + (neighbor << 2), min(depth, own + 1));
      store<u32>(tail, neighbor);
      tail += (depth >> 31) << 2;
      store<u64>(step, edge);
      step += (<u32>(depth < own)) << 3;
    }
  }
  orderEnd = tail;
  stepsEnd = step;
}

/** Counts the shortest paths to each node. Returns false if a count is too large to be exact. */
function countPaths(): bool {
  const base = numbers;
  for (let step = steps, end = stepsEnd; step < end; step += 8) {
    const farther = base + (load<u32>(step, FARTHER) << 4);
    const count = load<f64>(farther) + load<f64>(base + (load<u32>(step) << 4));
    if (count > f64.MAX_SAFE_INTEGER) return false;
    store<f64>(farther, count);
  }
  return true;
}

/** Counts in the order of the search, as the reference does, since the order decides the rounding. */
function countManyPaths(): void {
  for (let at = order + 4; at < orderEnd; at += 4) store<f64>(numbers + (load<u32>(at) << 4), 0);
  for (let at = order; at < orderEnd; at += 4) {
    const node = load<u32>(at);
    const own = load<u32>(depths + (node << 2));
    const count = load<f64>(numbers + (node << 4));
    const end = neighbors + (load<u32>(offsets + (node << 2), 4) << 2);
    for (let slot = neighbors + (load<u32>(offsets + (node << 2)) << 2); slot < end; slot += 4) {
      const neighbor = load<u32>(slot);
      if (load<u32>(depths + (neighbor << 2)) <= own) continue;
      store<f64>(numbers + (neighbor << 4), load<f64>(numbers + (neighbor << 4)) + count);
    }
  }
}

function findDependencies(): void {
  const base = numbers;
  for (let step = stepsEnd - 8, first = steps; step >= first; step -= 8) {
    const nearer = base + (load<u32>(step) << 4);
    const farther = base + (load<u32>(step, FARTHER) << 4);
    const share = (1 + load<f64>(farther, DEPENDENCY)) / load<f64>(farther);
    store<f64>(nearer, load<f64>(nearer, DEPENDENCY) + load<f64>(nearer) * share, DEPENDENCY);
  }
}
