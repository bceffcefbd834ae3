import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { inFolder } from '../../apps/cli/command.fixture.ts';
import { parseGraphResource } from '../../graph/formats/index.ts';
import type { Assignment } from '../../simulator/manifests/assignment.ts';
import { simulationSpec } from '../../simulator/model/settings.ts';
import { planOn } from '../../simulator/plan/plan.ts';
import { openStrategies } from '../../simulator/plugins/index.ts';
import { readResources } from '../../simulator/requests/index.ts';
import { createDirectoryStorage, type Storage } from '../../storage/index.ts';
import { readAssignedGraphs } from './graphs.ts';

const resource = (nodeLabels: string[]) => ({
  apiVersion: 'gossip.io/v1',
  kind: 'Graph',
  metadata: { name: 'g' },
  spec: { adjacencyList: ['0 1', '1 2', '2'], nodeLabels },
});

test('recognizes an accepted graph for every order of its nodes', async () => {
  const read = parseGraphResource(resource(['c', 'b', 'a']), 'g', () => undefined);
  for (const orderNodes of [undefined, 'file', 'name']) {
    const spec = simulationSpec.parse({ graphSelector: { matchLabels: {} }, orderNodes });
    const plan = await planOn({ name: 's', spec, place: 's' }, [read], openStrategies(), 1);
    const assignment = {
      simulation: { name: 's', namespace: 'n', uid: '' },
      spec: plan.spec,
      graphs: plan.graphs.map(({ sha256 }) => ({ name: 'g', sha256 })),
    } as unknown as Assignment;
    const graphsIn = (labels: string[]) =>
      readAssignedGraphs(assignment, async () => resource(labels), createDirectoryStorage('.'));
    assert.equal(await graphsIn(['c', 'b', 'a']), [{ ...read, file: 'Graph n/g' }]);
    const error = await graphsIn(['c', 'b', 'd']).catch((error: Error) => error);
    assert.match(String(error), 'was edited after the Simulation was accepted');
  }
});

test('an object in the storage gives the same weighted simulation as its file', () =>
  inFolder({ 'g.csv': 'source,target\na,b\nb,c\na,b\n' }, async (folder) => {
    const reading = { weight: 'count' };
    const spec = simulationSpec.parse({
      graphSelector: { matchLabels: {} },
      algorithm: 'edge_weighted',
    });
    const planOf = (graphs) => planOn({ name: 's', spec, place: 's' }, graphs, openStrategies(), 1);
    const assignment = {
      simulation: { namespace: 'n' },
      spec,
      graphs: [{ name: 'g', sha256: null }],
    };
    const object = { ...resource([]), spec: { source: { object: 'g.csv', nodes: 3, ...reading } } };
    const plan = await planOf(
      await readAssignedGraphs(assignment, async () => object, createDirectoryStorage(folder)),
    );
    assert.equal([...plan.graphs[0].edgeAttributes.weight], [2, 2, 1, 1]);
    assert.is(
      plan.id,
      (await planOf((await readResources([join(folder, 'g.csv')], reading)).graphs)).id,
    );
  }));

test('reads an object without an extension as its resource says', async () => {
  const storage = {
    describe: () => 'bucket',
    get: async () => Buffer.from('1 2 3\n2 3 4\n3 4 2\n'),
  } as unknown as Storage;
  const assignment = {
    simulation: { namespace: 'n' },
    spec: simulationSpec.parse({ graphSelector: { matchLabels: {} } }),
    graphs: [{ name: 'g', sha256: null }],
  } as unknown as Assignment;
  const read = (fields: object) => {
    const spec = { source: { object: 'graphs/contacts', nodes: 3, ...fields } };
    return readAssignedGraphs(assignment, async () => ({ ...resource([]), spec }), storage);
  };
  for (const columns of ['2,3', [2, 3]]) {
    const [{ graph, reading }] = await read({ columns });
    assert.equal([graph.edgeCount, reading], [3, { columns: [2, 3] }]);
  }
  assert.match(await read({ columns: [2] }).catch(String), 'spec.source.columns: it must name 2');
  assert.match(await read({ columns: [2, 9] }).catch(String), 'spec.source.columns: there is no');
  assert.match(await read({ weight: 'km' }).catch(String), '"weight: km" in spec.source: the');
});

test.run();
