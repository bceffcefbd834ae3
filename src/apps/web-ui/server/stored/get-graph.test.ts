import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { ring } from '../../../../graph/generators/index.ts';
import { createPreviewGraph } from './get-graph.ts';
import { createGraphAnalyzer } from './graph-analyzer.ts';
import { doGraphWork } from './graph-work.ts';
import { karate } from './reading.fixture.ts';

test('draws and measures a small graph', async () => {
  const preview = createPreviewGraph(createGraphAnalyzer(doGraphWork));
  const { graph, measures } = await preview(await karate());
  assert.equal([graph!.names!.length, graph!.x!.length, graph!.sources!.length], [34, 34, 78]);
  const values = new Map(measures!.map(({ name, value }) => [name, value]));
  assert.equal([values.get('nodeCount'), values.get('diameter')], [34, 5]);
});

test('only measures a large graph', async () => {
  const wanted: string[] = [];
  const analyzer = createGraphAnalyzer(async (work) => {
    wanted.push(work.wanted);
    return work.wanted === 'community'
      ? { communities: new Uint32Array(work.graph.nodeCount) }
      : { measures: { findings: new Map(), remarks: ['estimated'] } };
  });
  const source = { ...(await karate()), graph: ring(2001) };
  const { graph, remarks } = await createPreviewGraph(analyzer)(source);
  assert.is(graph, undefined);
  assert.equal(remarks, ['estimated']);
  assert.not(wanted.includes('layout'));
});

test.run();
