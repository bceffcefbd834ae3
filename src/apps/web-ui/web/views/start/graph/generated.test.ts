import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { nameProblem } from '../../../../../../graph/formats/name.ts';
import { generateSpec } from '../../../../../../graph/generators/index.ts';
import { graphParam, parseGraph } from '../form.ts';
import { generatedGraph, generatedResource, PAGE_FAMILIES } from './generated.ts';

test('generates valid graphs at both ends of each slider', () => {
  for (const family of PAGE_FAMILIES) {
    for (const end of ['defaultValue', 'low', 'high'] as const) {
      const given = Object.fromEntries(family.sliders.map((slider) => [slider.name, slider[end]]));
      const graph = generatedGraph(family, given);
      assert.is(nameProblem(graph.name), null, graph.name);
      const { generate } = generatedResource(graph).spec;
      assert.not.throws(() => generateSpec.parse(generate), graph.name);
      assert.equal(parseGraph(graphParam(graph)), graph);
    }
  }
});

test('ignores unknown families, parameters and values in a URL', () => {
  for (const text of [
    'generated/unknown/nodeCount=20',
    'generated/grid/rows=1000',
    'generated/grid/rows=-2',
    'generated/grid/rows=1e1',
    'generated/grid/other=2',
    'generated/grid/rows=3/x',
  ]) {
    assert.is(parseGraph(text), null, text);
  }
  assert.is(parseGraph('generated/grid')?.name, 'grid-8-12');
});

test.run();
