import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey } from '../base/random/index.ts';
import { readResources } from '../simulator/requests/index.ts';
import { contentHash, sourceHash } from './content-hash.ts';
import { erdosRenyi } from './generators/families/erdos-renyi.ts';
import type { GraphSource } from './source.ts';
import { WRITERS } from './writers.ts';

const folder = mkdtempSync(join(tmpdir(), 'gossip-writers-'));
test.after(() => rmSync(folder, { recursive: true }));

function sourceOf(nodeCount: number, seed: number, planted: boolean): GraphSource {
  return {
    name: 'made',
    labels: { series: 'some' },
    graph: erdosRenyi(nodeCount, 0.5, deriveKey([seed])),
    graphType: 'erdos-renyi',
    valueList: '3,1,2',
    ...(planted && { communities: new Array(nodeCount).fill(3).join() }),
    properties: { nodeCount, odd: true, probability: 0.5, words: 'yes: "no"' },
    adjacencyText: null,
    file: 'made',
    warnings: [],
  };
}

const cases = fc.record({
  nodeCount: fc.integer({ min: 1, max: 12 }),
  seed: fc.nat(),
  planted: fc.boolean(),
});

for (const [format, write] of Object.entries(WRITERS)) {
  test(`${format}: writes a file that is read as the same graph, or rejects the graph`, async () => {
    await fc.assert(
      fc.asyncProperty(cases, async ({ nodeCount, seed, planted }) => {
        const source = sourceOf(nodeCount, seed, planted);
        const { offsets } = source.graph;
        const isAlone = offsets.some((offset, node) => node > 0 && offset === offsets[node - 1]);
        if (format === 'edgelist' && isAlone) {
          assert.throws(() => [...write(source)], /has no neighbor/);
          return;
        }
        const file = join(folder, `made.${format}`);
        writeFileSync(file, [...write(source)].join(''));
        const { graphs } = await readResources([file]);
        assert.equal(contentHash(graphs[0].graph), contentHash(source.graph));
        if (format === 'yaml') assert.is(sourceHash(graphs[0]), sourceHash(source));
      }),
      { seed: 1, numRuns: 60 },
    );
  });
}

test.run();
