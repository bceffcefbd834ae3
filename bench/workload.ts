import { deriveKey, sequence } from '../src/base/random/index.ts';
import { contentHash } from '../src/graph/content-hash.ts';
import { randomRegular } from '../src/graph/generators/index.ts';
import type { Graph } from '../src/graph/graph.ts';
import type { HostConfiguration } from '../src/simulator/model/index.ts';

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

/** Returns the settings of `gossip run`: minimum, ascending, random start values from 0 to 100. */
export function benchConfiguration(graph: Graph): HostConfiguration {
  return {
    graph,
    graphWords: [...contentHash(graph)],
    seed: SEED,
    weights: null,
    memory: 'none',
    priorPartnerFactor: 0.5,
    aggregate: 'minimum',
    schedule: 'ascending',
    start: { kind: 'random' },
    redraw: 'graph',
    tolerance: 0,
  };
}

/** Returns the processor time of this thread in seconds, which other load on the machine does not change. */
export function processorSeconds(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1e6;
}

/** Returns million exchanges per second. */
export function speed(run: { readonly exchanges: number; readonly seconds: number }): number {
  return run.exchanges / run.seconds / 1e6;
}
