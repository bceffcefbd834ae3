import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parse } from 'yaml';
import { parseGraphResource } from '../../src/graph/formats/index.ts';
import { generate } from '../../src/graph/generators/index.ts';
import type { Graph } from '../../src/graph/graph.ts';
import { measureGraph } from '../../src/graph/measures/measure.ts';
import type { MeasureName } from '../../src/graph/measures/table.ts';

const ESTIMATED = [
  'diameter',
  'averagePathLength',
  'averageBetweennessCentrality',
  'stdevBetweennessCentrality',
  'averageClosenessCentrality',
  'stdevClosenessCentrality',
  'averageEccentricity',
  'stdevEccentricity',
] as const satisfies readonly MeasureName[];

const TRIALS = 200;
const MAX_OUTSIDE = 0.05 * TRIALS;

const graphs: Readonly<Record<string, () => Promise<Graph>>> = {
  'a random graph with tails': async () =>
    generate({
      family: 'erdos-renyi',
      parameters: { nodeCount: 400, numEdges: 420 },
      seed: 1,
      connect: 'edges',
    }).graph,
  'a graph with hubs': async () => {
    const file = fileURLToPath(new URL('../../examples/holme-kim.yaml', import.meta.url));
    return parseGraphResource(parse(readFileSync(file, 'utf8')), file, () => undefined).graph;
  },
};

for (const [what, make] of Object.entries(graphs)) {
  test(`errors of estimates hold in 95 % of cases: ${what}`, async () => {
    const graph = await make();
    const exact = await measureGraph(graph, { seed: 1 }, ESTIMATED);
    const outside = new Map<MeasureName, number>(ESTIMATED.map((name) => [name, 0]));
    for (let seed = 0; seed < TRIALS; seed++) {
      const { findings } = await measureGraph(graph, { seed, sample: 50 }, ESTIMATED);
      for (const [name, { value, error }] of findings) {
        const distance = Math.abs(value! - exact.findings.get(name)!.value!);
        assert.ok(error > 0 || distance === 0, `${name} is reported as exact`);
        if (distance > error) outside.set(name, outside.get(name)! + 1);
      }
    }
    for (const [name, count] of outside) {
      assert.ok(count <= MAX_OUTSIDE, `${name}: ${count} of ${TRIALS} are outside`);
    }
  });
}

test.run();
