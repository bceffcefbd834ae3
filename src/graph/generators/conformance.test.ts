import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { components } from '../components.ts';
import { contentHash } from '../content-hash.ts';
import { checkSimple } from './check-simple.fixture.ts';
import { EXAMPLES } from './examples.fixture.ts';
import { FAMILIES } from './families/index.ts';
import { checkParameters, generate } from './generate.ts';
import { getParameterTraits } from './parameters.ts';

test('gives every family an example, a summary and descriptions', () => {
  for (const [name, { summary, parameters }] of Object.entries(FAMILIES)) {
    assert.ok(
      EXAMPLES.some(([family]) => family === name),
      name,
    );
    assert.ok(summary.length > 10 && !summary.endsWith('.'), name);
    for (const [parameter, schema] of Object.entries(parameters.shape))
      assert.ok(getParameterTraits(schema).description !== '', `${name}: ${parameter}`);
  }
});

for (const [family, parameters, golden] of EXAMPLES) {
  const what = `${family} ${JSON.stringify(parameters)}`;
  const made = (seed: number) => generate({ family, parameters, seed, connect: 'edges' });

  test(`${what}: makes a connected simple graph, the same on every engine`, () => {
    const { graph, communities } = made(1);
    checkSimple(graph);
    assert.is(components(graph).count, 1);
    const size = FAMILIES[family].sizeOf(checkParameters(FAMILIES[family], parameters, family));
    assert.is(graph.nodeCount, size.nodes);
    assert.ok(graph.edgeCount <= 1.2 * size.edges + 8, `${size.edges} edges`);
    if (communities !== undefined) assert.is(communities.length, graph.nodeCount);
    assert.is(Buffer.from(contentHash(graph)).toString('hex').slice(0, 16), golden);
    assert.equal(made(1), { ...made(1), graph });
  });
}

test.run();
