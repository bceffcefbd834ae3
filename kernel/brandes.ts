/**
 * Computes the same as src/graph/measures/betweenness/brandes.ts, to the last bit. `npm run kernel` compiles this
 * AssemblyScript to src/base/gen/kernel.ts. Variables are the addresses of the areas that createFastBrandes describes.
 * A node is the address of its marks.
 *
 * Sources go one by one. A node adds up its dependency in the order of the search, which is another for each source, so
 * several sources in one pass would round differently.
 */
export let offsets: usize = 0;
export let neighbors: usize = 0;
export let marks: usize = 0;
export let numbers: usize = 0;
export let sums: usize = 0;
export let order: usize = 0;
export let steps: usize = 0;

/** Where a node's dependency follows its number of paths, and a step's farther node its nearer one. */
const DEPENDENCY: usize = 8;
const FARTHER: usize = 4;

/**
 * The marks of a node: its depth modulo 2^16, and two bytes that say how far a list grows when the search meets it.
 * FRESH is 4 until the node is in `order`. DONE is 8 once its depth has been searched, so that edges to it are steps.
 */
const FRESH: u32 = 2;
const DONE: u32 = 3;

let orderEnd: usize = 0;
let stepsEnd: usize = 0;

/** Returns the address of a node's entry in an area whose entries have 4 << shift bytes. */
@inline
function find(area: usize, node: u32, shift: u32): usize {
  return area + ((<usize>node - marks) << shift);
}

/** Adds the dependencies of a source (by index) to `sums`. Returns false if there are more paths than a double can count. */
export function addDependencies(index: u32): bool {
  const source = <u32>marks + (index << 2);
  search(source);
  store<f64>(find(numbers, source, 2), 1);
  const isCounted = countPaths() || countManyPaths();
  findDependencies();
  store<f64>(find(numbers, source, 2), 0, DEPENDENCY);
  const firstNumbers = find(numbers, 0, 2);
  const firstSum = find(sums, 0, 1);
  for (let at = order, end = orderEnd; at < end; at += 4) {
    const node = load<u32>(at);
    const own = firstNumbers + (node << 2);
    const sum = firstSum + (node << 1);
    store<f64>(sum, load<f64>(sum) + load<f64>(own, DEPENDENCY));
    v128.store(own, f64x2.splat(0));
    store<u32>(node, 4 << (8 * FRESH));
  }
  return isCounted;
}

/**
 * Writes the edges of a part of `order` to `out` in the form of steps, and returns their end. One loop over this list is
 * faster than a short loop for each node. Copies 8 edges at a time, so it reads and writes up to 8 too many.
 */
@inline
function listEdges(head: usize, tail: usize, out: usize): usize {
  const firstOffset = find(offsets, 0, 0);
  const slots = neighbors;
  for (; head < tail; head += 4) {
    const node = load<u32>(head);
    const nodes = i32x4.splat(node);
    const end = slots + (load<u32>(firstOffset + node, 4) << 2);
    let slot = slots + (load<u32>(firstOffset + node) << 2);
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
  let tail = order + 4;
  let step = steps;
  store<u32>(order, source);
  store<u8>(source, 0, FRESH);
  for (let head = order, depth: u32 = 0; head < tail; depth++) {
    const last = tail;
    for (let at = step, end = listEdges(head, last, step); at < end; at += 8) {
      const edge = load<u64>(at);
      const neighbor = <u32>edge;
      const fresh = load<u8>(neighbor, FRESH);
      const done = load<u8>(neighbor, DONE);
      store<u8>(neighbor, 0, FRESH);
      store<u32>(tail, neighbor);
      store<u64>(step, edge);
      tail += fresh;
      step += done;
    }
    const searched = (depth & 0xffff) | (8 << (8 * DONE));
    for (; head < last; head += 4) store<u32>(load<u32>(head), searched);
  }
  orderEnd = tail;
  stepsEnd = step;
}

/** Counts the shortest paths to each node. Returns false if a count is too large to be exact. */
function countPaths(): bool {
  const base = find(numbers, 0, 2);
  for (let step = steps, end = stepsEnd; step < end; step += 8) {
    const farther = base + (load<u32>(step, FARTHER) << 2);
    const count = load<f64>(farther) + load<f64>(base + (load<u32>(step) << 2));
    if (count > f64.MAX_SAFE_INTEGER) return false;
    store<f64>(farther, count);
  }
  return true;
}

/**
 * Counts in the order of the search, as the reference does, since the order decides the rounding. Returns false if a count
 * is too large for a double.
 */
function countManyPaths(): bool {
  for (let at = order + 4; at < orderEnd; at += 4) store<f64>(find(numbers, load<u32>(at), 2), 0);
  for (let at = order; at < orderEnd; at += 4) {
    const node = load<u32>(at);
    const next = <u16>(load<u16>(node) + 1);
    const count = load<f64>(find(numbers, node, 2));
    if (count == Infinity) return false;
    const end = neighbors + (load<u32>(find(offsets, node, 0), 4) << 2);
    for (let slot = neighbors + (load<u32>(find(offsets, node, 0)) << 2); slot < end; slot += 4) {
      const neighbor = load<u32>(slot);
      if (load<u16>(neighbor) != next) continue;
      store<f64>(find(numbers, neighbor, 2), load<f64>(find(numbers, neighbor, 2)) + count);
    }
  }
  return true;
}

function findDependencies(): void {
  const base = find(numbers, 0, 2);
  for (let step = stepsEnd - 8, first = steps; step >= first; step -= 8) {
    const nearer = base + (load<u32>(step) << 2);
    const farther = base + (load<u32>(step, FARTHER) << 2);
    const share = (1 + load<f64>(farther, DEPENDENCY)) / load<f64>(farther);
    store<f64>(nearer, share * load<f64>(nearer) + load<f64>(nearer, DEPENDENCY), DEPENDENCY);
  }
}
