import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { ring } from '../../graph/generators/index.ts';
import type { GraphSource } from '../../graph/index.ts';
import { simulationSpec } from '../model/settings.ts';
import { planOn } from '../plan/index.ts';
import { openStrategies } from '../plugins/index.ts';
import { announceBetweenness, createMeasurer } from './measures.ts';

const source = { name: 'ring', graph: ring(5) } as GraphSource;

/** Returns the notices for betweenness that takes a number of seconds. */
function said(seconds: number, exact: boolean): string[] {
  const texts: string[] = [];
  const notice = (text: string) => texts.push(text);
  announceBetweenness(source, { jobs: 1, exact, notice }, () => seconds);
  return texts;
}

test('refuses betweenness that takes over ten minutes without --exact', () => {
  assert.throws(() => said(601, false), /ring: .*about 10 min; pass "exact" .* \{ sample: 1000 \}/);
  assert.equal(said(601, true), ['ring: computing betweenness takes about 10 min']);
  assert.equal(said(599, false), ['ring: computing betweenness takes about 10 min']);
});

test('does not announce short computations', () => {
  assert.equal(said(4, false), []);
});

test('simulations on the same graph share its measures, however they prepare it', async () => {
  const given: GraphSource = {
    name: 'ring',
    labels: {},
    graphType: 'undefined',
    properties: {},
    valueList: null,
    adjacencyText: null,
    file: 'ring.gml',
    warnings: [],
    communities: '0,0,0,1,1',
    graph: { ...ring(5), labels: ['e', 'd', 'c', 'b', 'a'] },
    numericAttributes: new Map([['speed', new Float64Array(5).fill(2)]]),
  };
  const preparations = [
    {},
    { orderNodes: 'name' },
    { communities: 'planted' },
    { schedule: 'asynchronous', clock: { rate: 'speed' } },
  ];
  for (const fields of preparations) {
    const measurer = createMeasurer({ jobs: 1, exact: true, sample: null, notice() {} });
    const spec = simulationSpec.parse({
      graphSelector: { matchLabels: {} },
      algorithm: 'default',
      ...fields,
    });
    const measure = async (name: string) => {
      const { graphs } = await planOn({ name, spec, place: name }, [given], openStrategies([]), 1);
      return (await measurer.measure(graphs[0], ['betweenness'], 1)).betweenness;
    };
    assert.is(await measure('first'), await measure('second'), JSON.stringify(fields));
  }
});

test.run();
