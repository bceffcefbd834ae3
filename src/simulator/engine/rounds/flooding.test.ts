import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { ring } from '../../../graph/generators/index.ts';
import { graphFromEdges } from '../../../graph/index.ts';
import { BASE, configurations } from '../../model/configuration.fixture.ts';
import { PLAIN } from '../../model/node/settings.ts';
import { executeRun } from '../../run/executors/execute-run.ts';
import { createHost } from '../host.ts';
import { countFloodingRounds } from './flooding.ts';

const FROM_0 = { ...BASE, graph: ring(20), start: { kind: 'source', source: { node: 0 } } };

test('on a ring, a rumor takes one ascending round, or a synchronous round for each hop', () => {
  assert.equal(countFloodingRounds(FROM_0, 2, 100), [1, 1]);
  assert.equal(countFloodingRounds({ ...FROM_0, schedule: 'synchronous' }, 1, 100), [10]);
});

test('there is no bound for a mean, outages or a custom protocol', () => {
  const custom = { ...PLAIN.origin, protocol: { name: 'x', file: 'x.ts', sha256: 'ab' } };
  const faults = { loss: 0, outages: [{}], partitions: [] };
  for (const more of [{ aggregate: 'mean' }, { faults }, { behavior: custom }])
    assert.is(countFloodingRounds({ ...FROM_0, ...more }, 1, 100), null);
});

test('no run of any strategy, protocol or schedule beats the bound', async () => {
  const seen = { bounded: 0, tight: 0 };
  // A random tree keeps the graph connected, and gives it long paths.
  const usual = fc
    .tuple(configurations, fc.array(fc.nat(), { minLength: 13, maxLength: 13 }))
    .map(([{ until: _, rates: __, ...configuration }, parents]) => {
      const children = Uint32Array.from(parents, (_, index) => index + 1);
      const graph = graphFromEdges(
        14,
        children,
        children.map((child) => parents[child - 1] % child),
      );
      return { ...configuration, graph, weights: null };
    });
  const property = fc.asyncProperty(usual, async (configuration) => {
    const setup = { ...configuration, behavior: configuration.behavior?.origin };
    const bounds = countFloodingRounds(setup, 5, 50);
    const host = createHost();
    await host.configure(configuration);
    for (const [index, bound] of bounds?.entries() ?? []) {
      const { rounds } = await executeRun(host, { ...configuration, maxRounds: 50 }, index + 1);
      assert.ok(rounds >= bound, `${rounds} rounds, but the bound is ${bound}`);
      seen.bounded++;
      seen.tight += +(rounds === bound && bound > 1);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
  assert.ok(seen.bounded > 100 && seen.tight > 0, JSON.stringify(seen));
});

test.run();
