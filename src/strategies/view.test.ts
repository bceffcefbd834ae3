import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { graphFromEdges } from '../graph/index.ts';
import type { Measure } from './index.ts';
import { createView } from './view.ts';

/** Two triangles, 0 1 2 and 3 4 5, joined by the edge 2-3. */
const twoTriangles = graphFromEdges(
  6,
  Uint32Array.of(0, 0, 1, 3, 3, 4, 2),
  Uint32Array.of(1, 2, 2, 4, 5, 5, 3),
);

test("a view shows every measure of the current node's neighbors", () => {
  const values = Float64Array.of(0.11111, 0.22222, 0.33333, 0.44444, 0.55555, 0.66666);
  const measures: Measure[] = [
    'degree',
    'community',
    'sameCommunity',
    'communityProbability',
    'betweenness',
    'eigenvector',
    'hubScore',
  ];
  const data = {
    communities: Uint32Array.of(0, 0, 0, 1, 1, 1),
    betweenness: values,
    eigenvector: values.map((value) => value / 2),
    hubScore: values.map((value) => value / 3),
    decimals: 2,
  };
  const { view, moveTo } = createView(twoTriangles, { measures }, data);
  const shown = (measure: Measure) => [...view.measures[measure].subarray(0, view.degree)];
  moveTo(2); // 0, 1, 3
  assert.is(view.degree, 3);
  assert.equal(shown('degree'), [2, 2, 3]);
  assert.equal(shown('community'), [0, 0, 1]);
  assert.equal(shown('sameCommunity'), [1, 1, 0]);
  assert.equal(shown('communityProbability'), [1, 1, 0.33]);
  assert.equal(shown('betweenness'), [0.11, 0.22, 0.44]);
  assert.equal(shown('eigenvector'), [0.06, 0.11, 0.22]);
  assert.equal(shown('hubScore'), [0.04, 0.07, 0.15]);
  moveTo(5); // 3, 4
  assert.is(view.degree, 2);
  assert.equal(shown('degree'), [3, 2]);
  assert.equal(shown('communityProbability'), [0.67, 1]);
  const exact = createView(
    twoTriangles,
    { measures: ['betweenness'] },
    { ...data, decimals: null },
  );
  exact.moveTo(0);
  assert.equal([...exact.view.measures.betweenness.subarray(0, 2)], [0.22222, 0.33333]);
  assert.is(exact.view.measures.degree, undefined, 'not asked for');
  assert.throws(
    () => createView(twoTriangles, { measures: ['hubScore'] }, { decimals: 4 }),
    /hubScore/,
  );
});

test.run();
