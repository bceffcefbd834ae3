/** Measures the speed of this machine, so that the times in costs.ts can be scaled to it. */
import { PROBE } from './costs.ts';

/** How long the probe is repeated, in milliseconds. Its first repetitions include compilation, and others are interrupted. */
const DURATION_MS = 200;

let slowdown: number | undefined;

/** Returns how many times as long work takes on this machine as costs.ts says. A process measures this once. */
export function measureSlowdown(): number {
  slowdown ??= timeProbe() / PROBE;
  return slowdown;
}

/** Returns the shortest time of the probe, in seconds. */
function timeProbe(): number {
  let fastest = Infinity;
  for (const end = performance.now() + DURATION_MS; performance.now() < end; ) {
    const begin = performance.now();
    probe();
    fastest = Math.min(fastest, performance.now() - begin);
  }
  return fastest / 1000;
}

/** A fixed mix of arithmetic, allocation, hashing and text. It uses no engine, so that tuning one does not change it. */
function probe(): number {
  const nodes = new Map<number, { readonly id: number; readonly peers: number[] }>();
  for (let step = 0, word = 1; step < 10_000; step++) {
    word = (Math.imul(word, 1_664_525) + 1_013_904_223) | 0;
    const id = word >>> 22;
    if (!nodes.has(id)) nodes.set(id, { id, peers: [] });
    nodes.get(id)!.peers.push(step);
  }
  return JSON.stringify([...nodes.values()]).length;
}
