import fc from 'fast-check';
import { mix } from '../../src/base/random/index.ts';
import { generate } from '../../src/graph/generators/index.ts';
import { createHost, createLanes, loadRoundsKernel } from '../../src/simulator/engine/index.ts';
import { BASE, randomWeights } from '../../src/simulator/model/configuration.fixture.ts';
import type { HostConfiguration } from '../../src/simulator/model/index.ts';
import {
  executeInLanes,
  executeRun,
  type OnRound,
} from '../../src/simulator/run/executors/execute-run.ts';

/** Limits nodes times repetitions, since large cases take long in JavaScript. */
const MAX_NODES = 40_000;
const FAMILIES: Readonly<Record<string, (nodeCount: number) => Record<string, number>>> = {
  'barabasi-albert': (nodeCount) => ({ nodeCount: Math.max(4, nodeCount), newEdges: 3 }),
  'erdos-renyi': (nodeCount) => ({ nodeCount, probability: Math.min(1, 9 / nodeCount) }),
  star: (nodeCount) => ({ nodeCount }),
};

const cases = fc.record({
  family: fc.constantFrom(...Object.keys(FAMILIES)),
  nodes: fc.oneof(fc.integer({ min: 2, max: 200 }), fc.integer({ min: 2, max: 5000 })),
  runs: fc.integer({ min: 1, max: 200 }),
  isWeighted: fc.boolean(),
  lanes: fc.constantFrom(1, 16, 32),
  memory: fc.constantFrom('none', 'none', 'plain', 'complex'),
  seed: fc.nat(),
  aggregate: fc.constantFrom('minimum', 'maximum'),
  schedule: fc.constantFrom('ascending', 'synchronous'),
  redraw: fc.constantFrom('graph', 'run'),
  start: fc.constantFrom<HostConfiguration['start']>(
    { kind: 'random' },
    { kind: 'numbers' },
    { kind: 'source', source: 'random' },
  ),
});

/**
 * Executes random simulations in lanes, and checks all outcomes and rounds against a host. Returns a checksum for each.
 *
 * @throws Error if this engine has no lanes, or if a run differs
 */
export async function roundsInLanes(count: number): Promise<number[]> {
  const kernel = loadRoundsKernel();
  if (kernel === null) throw new Error('this engine does not support WebAssembly with SIMD');
  const checksums: number[] = [];
  for (const one of fc.sample(cases, { seed: 1, numRuns: count })) {
    const { family, nodes, runs, isWeighted, lanes, ...fields } = one;
    const { seed, aggregate } = fields;
    const { graph } = generate({
      family,
      parameters: FAMILIES[family](nodes),
      seed,
      connect: 'none',
    });
    const weights = isWeighted ? randomWeights(graph, seed) : null;
    const memory = fields.schedule === 'ascending' ? fields.memory : 'none';
    const configuration = { ...BASE, ...fields, graph, weights, memory, priorPartnerFactor: 0.3 };
    const host = createHost();
    await host.configure(configuration);
    const settings = { maxRounds: 15, aggregate };
    const repetitions = Array.from({ length: Math.min(runs, MAX_NODES / nodes) }, (_, i) => i + 1);
    const inLanes: number[] = [];
    const alone: number[] = [];
    await executeInLanes(
      createLanes(kernel, configuration, lanes)!,
      settings,
      repetitions,
      async (run, outcome) => {
        const result = await executeRun(host, settings, run, undefined, hashInto(alone, run));
        // Without a rumor, this count has no meaning, and no row has it.
        const rumors = fields.start.kind === 'source' ? result.counts.rumors : 0;
        const expected = { ...result, counts: { ...result.counts, rumors } };
        if (inLanes[run] === alone[run] && JSON.stringify(outcome) === JSON.stringify(expected))
          return;
        throw new Error(`run ${run} differs: ${JSON.stringify(one)}`);
      },
      (run) => hashInto(inLanes, run),
    );
    checksums.push(inLanes.reduce((all, hash) => mix(all ^ hash)));
  }
  return checksums;
}

/** Returns a listener that keeps a hash of all rounds of a run. */
function hashInto(hashes: number[], run: number): OnRound {
  return (_, values) => {
    hashes[run] = values.reduce((hash, value) => mix(hash + value + 1), hashes[run] ?? 0);
  };
}
