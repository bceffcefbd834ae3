import * as fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey } from '../../base/random/index.ts';
import { seededDraw } from '../../base/statistics/seeded-draw.fixture.ts';
import { checkSimple, rows } from './check-simple.fixture.ts';
import { complete } from './families/complete.ts';
import { erdosRenyi } from './families/erdos-renyi.ts';
import { randomRegular } from './families/random-regular.ts';
import { ring } from './families/ring.ts';
import { star } from './families/star.ts';

test('makes complete graphs, rings and stars', () => {
  assert.equal(rows(complete(4)), [
    [1, 2, 3],
    [0, 2, 3],
    [0, 1, 3],
    [0, 1, 2],
  ]);
  assert.equal(rows(ring(5)), [
    [1, 4],
    [0, 2],
    [1, 3],
    [2, 4],
    [0, 3],
  ]);
  assert.equal(rows(star(4)), [[1, 2, 3], [0], [0], [0]]);
  for (const graph of [complete(30), ring(3), star(2), complete(1)]) checkSimple(graph);
});

test('makes simple and regular graphs, sparse or dense', () => {
  fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 40 }),
      fc.nat(39),
      fc.integer({ min: 1 }),
      (nodeCount, d, seed) => {
        const degree = d % nodeCount;
        fc.pre((nodeCount * degree) % 2 === 0);
        const graph = randomRegular(nodeCount, degree, seededDraw(seed));
        checkSimple(graph);
        assert.ok(rows(graph).every((row) => row.length === degree));
      },
    ),
    { seed: 1, numRuns: 300 },
  );
});

test('makes random regular graphs without preferred neighbors: chi-square for node 0, level 0.001', () => {
  const counts = new Array(10).fill(0);
  const draw = seededDraw(7);
  for (let i = 0; i < 3000; i++) {
    for (const neighbor of rows(randomRegular(10, 3, draw))[0]) counts[neighbor]++;
  }
  assert.is(counts[0], 0);
  const expected = (3000 * 3) / 9;
  // Each draw gives three distinct neighbors, so the counts vary 1 - 3/9 times as much as a multinomial's, scaled by
  // 9/8.
  const chiSquare =
    counts.slice(1).reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0) /
    ((1 - 3 / 9) * (9 / 8));
  assert.ok(chiSquare < 26.12, `${chiSquare}, 8 degrees of freedom`);
});

test('makes Erdos-Renyi graphs with the right number of edges: binomial, level 0.001', () => {
  const n = 400;
  for (const probability of [0.001, 0.1, 0.9]) {
    const graph = erdosRenyi(n, probability, deriveKey([11]));
    checkSimple(graph);
    const pairs = (n * (n - 1)) / 2;
    const deviation = Math.sqrt(pairs * probability * (1 - probability));
    assert.ok(Math.abs(graph.edgeCount - pairs * probability) < 3.29 * deviation);
  }
  for (const never of [0, 1e-17]) assert.is(erdosRenyi(20, never, deriveKey([1])).edgeCount, 0);
  assert.is(erdosRenyi(20, 1, deriveKey([1])).edgeCount, 190);
  for (const least of [1e-17, Number.MIN_VALUE])
    assert.is(erdosRenyi(20, least, deriveKey([1])).edgeCount, 0);
});

test('makes the same graph from the same draws', () => {
  for (const make of [
    () => randomRegular(50, 4, seededDraw(3)),
    () => erdosRenyi(50, 0.1, deriveKey([3])),
  ]) {
    assert.equal(make(), make());
  }
});

test('rejects impossible parameters', () => {
  const draw = seededDraw(1);
  assert.throws(() => randomRegular(5, 3, draw), /nodes times the degree must be even/);
  assert.throws(() => randomRegular(5, 5, draw), /from 0 to 4/);
  assert.throws(() => ring(2), /3 to/);
  assert.throws(() => star(1.5), /integer/);
  assert.throws(() => complete(70000), /65536/);
});

test.run();
