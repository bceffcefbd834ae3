import { deriveKey, sequence } from '../../src/base/random/index.ts';
import { randomRegular } from '../../src/graph/generators/index.ts';
import type { Graph } from '../../src/graph/graph.ts';

export const DEGREE = 8;
const SEED = 1;
export const REPETITION = 1;

/** Creates a graph for the benchmark: random, with the same degree for every node. */
export function benchGraph(nodeCount: number): Graph {
  return randomRegular(nodeCount, DEGREE, sequence(deriveKey([SEED])));
}

/** Returns random weights in [0, 1), the least predictable ones for a strategy. */
export function randomWeights(graph: Graph): Float64Array {
  const draw = sequence(deriveKey([SEED, 1]));
  return new Float64Array(graph.neighbors.length).map(draw);
}

/** Returns the processor time of this thread in seconds, which other load on the machine does not change. */
export function processorSeconds(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1e6;
}
