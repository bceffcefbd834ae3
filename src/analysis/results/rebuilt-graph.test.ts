import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { sourceHash } from '../../graph/content-hash.ts';
import { parseGraphResource } from '../../graph/formats/index.ts';
import type { Manifest } from '../../simulator/manifests/index.ts';
import { graphKey } from '../../simulator/results/index.ts';
import { rebuildGraph } from './rebuilt-graph.ts';
import { memoryStorage } from './storage.fixture.ts';

test('does not generate graphs for untrusted results', async () => {
  const found = async (spec: object) => {
    const value = { apiVersion: 'gossip.io/v1', kind: 'Graph', metadata: { name: 'a' }, spec };
    const key = graphKey({ folder: 'own', graph: 'a' });
    const { storage } = memoryStorage({ [key]: JSON.stringify(value) });
    const sha256 = sourceHash(parseGraphResource(value, 'a', () => undefined));
    return rebuildGraph(
      storage,
      { spec: {}, graphs: [{ name: 'a', sha256 }] } as Manifest,
      'own',
      0,
    );
  };
  assert.is((await found({ adjacencyList: ['0 1', '1'] }))?.graph.nodeCount, 2);
  assert.is(await found({ generate: { family: 'path', nodeCount: 2 } }), null);
});

test.run();
