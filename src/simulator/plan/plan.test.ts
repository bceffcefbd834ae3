import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { simulationSpec } from '../model/settings.ts';
import { openStrategies } from '../plugins/index.ts';
import { readResources } from '../requests/resources.ts';
import { planOne } from './plan.fixture.ts';

const KARATE = fileURLToPath(new URL('../../../examples/karate.yaml', import.meta.url));

test('a source as a number and as text gives the same id', async () => {
  const { graphs } = await readResources([KARATE]);
  const idOf = async (source: number | string) => {
    const graphSelector = { matchLabels: { name: 'karate' } };
    const spec = simulationSpec.parse({ graphSelector, start: 'source', source });
    const simulation = { name: 'one', spec, place: 'a test' };
    return (await planOne(simulation, graphs, openStrategies(), 1)).id;
  };
  assert.is(await idOf(16), await idOf('16'));
  assert.is.not(await idOf(16), await idOf(17));
});

test('communities: louvain gives the same id as no communities', async () => {
  const { graphs } = await readResources([KARATE]);
  const idOf = async (fields: object) => {
    const spec = simulationSpec.parse({ graphSelector: { matchLabels: {} }, ...fields });
    const simulation = { name: 'one', spec, place: 'a test' };
    return (await planOne(simulation, graphs, openStrategies(), 1)).id;
  };
  assert.is(await idOf({ communities: 'louvain' }), await idOf({}));
});

test('sorts graphs by name, whether or not they are selected by labels', async () => {
  const { graphs } = await readResources([KARATE]);
  const named = ['b', 'a', 'c'].map((name) => ({ ...graphs[0], name, labels: { series: 's' } }));
  const orderOf = async (matchLabels: Record<string, string>) => {
    const spec = simulationSpec.parse({ graphSelector: { matchLabels } });
    const simulation = { name: 'one', spec, place: 'a test' };
    const plan = await planOne(simulation, named, openStrategies(), 1);
    return plan.graphs.map(({ source }) => source.name).join('');
  };
  assert.is(await orderOf({ series: 's' }), 'abc');
  assert.is(await orderOf({}), 'abc');
});

test('the order of keys in maps does not change the id', async () => {
  const { graphs } = await readResources([KARATE]);
  const planOf = async (simulationProperties: Record<string, string>) => {
    const spec = simulationSpec.parse({
      graphSelector: { matchLabels: { name: 'karate' } },
      simulationProperties,
    });
    return planOne({ name: 'one', spec, place: 'a test' }, graphs, openStrategies(), 1);
  };
  const one = await planOf({ b: '1', a: '2' });
  const two = await planOf({ a: '2', b: '1' });
  assert.is(one.id, two.id);
  assert.is(JSON.stringify(one.spec), JSON.stringify(two.spec));
});

test.run();
