import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { graphFromEdges } from '../../graph/index.ts';
import { drawScenarios } from './scenario.ts';

const ends = (count, toNode) => Uint32Array.from({ length: count }, (_, edge) => toNode(edge));
const PATH = graphFromEdges(
  10,
  ends(9, (edge) => edge),
  ends(9, (edge) => edge + 1),
);
const STAR = graphFromEdges(
  4,
  ends(3, () => 0),
  ends(3, (edge) => edge + 1),
);

test('divides news evenly among at least five starts if it can, with at most five each', () => {
  const divide = (news) => drawScenarios(PATH, news, 0, 1).map(({ sources }) => sources.length);
  assert.equal(divide(1), [1]);
  assert.equal(divide(2), [1, 1]);
  assert.equal(divide(7), [2, 2, 1, 1, 1]);
  assert.equal(divide(26), [5, 5, 4, 4, 4, 4]);
  assert.equal(divide(40), Array(8).fill(5));
});

test('the seed decides all draws, which differ between starts', () => {
  const scenarios = drawScenarios(PATH, 40, 2, 1);
  assert.equal(drawScenarios(PATH, 40, 2, 1), scenarios);
  assert.not.equal(drawScenarios(PATH, 40, 2, 2), scenarios);
  assert.is(new Set(scenarios.map(({ seed }) => seed)).size, 8);
  assert.ok(new Set(scenarios.map(({ down }) => down.join())).size > 4);
});

test('news begins in the largest component of the survivors', () => {
  for (const { down, reachable, sources } of drawScenarios(PATH, 100, 1, 1)) {
    const isLarger = (node) => (down[0] < 5 ? node > down[0] : node < down[0]);
    assert.equal(reachable, [...Array(10).keys()].filter(isLarger));
    assert.ok(sources.every(isLarger));
  }
});

test('keeps a draw that leaves nobody to tell, without news', () => {
  const scenarios = drawScenarios(STAR, 100, 2, 1);
  assert.ok(scenarios.some(({ down }) => down.includes(0)));
  for (const { down, reachable, sources } of scenarios)
    assert.equal([reachable.length, sources.length], down.includes(0) ? [0, 0] : [2, 5]);
});

test.run();
