import * as fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey, sequence } from '../../base/random/index.ts';
import { checkSimple, rows } from './check-simple.fixture.ts';
import { type FamilyParameters, generate } from './generate.ts';
import { graphFromDegrees, realizeDegrees } from './graph-from-degrees.ts';
import { powerLawDegrees } from './power-law.ts';

const make = (family: string, parameters: FamilyParameters, seed = 1) =>
  generate({ family, parameters, seed, connect: 'none' }).graph;

test('finds a random graph for the degrees of any graph', () => {
  fc.assert(
    fc.property(
      fc.integer({ min: 2, max: 25 }),
      fc.double({ min: 0, max: 1, noNaN: true }),
      fc.nat(1000),
      (nodeCount, probability, seed) => {
        const other = make('erdos-renyi', { nodeCount, probability }, seed);
        const degrees = rows(other).map((row) => row.length);
        const graph = make('configuration', { degrees: degrees.join(',') }, seed);
        checkSimple(graph);
        assert.equal(
          rows(graph).map((row) => row.length),
          degrees,
        );
      },
    ),
    { seed: 1, numRuns: 500 },
  );
});

test('finds a star, and rejects impossible degrees', () => {
  const leaves = new Array(1000).fill(1).join(',');
  assert.is(rows(make('configuration', { degrees: `1000,${leaves}` }))[0].length, 1000);
  for (const degrees of [
    '3,3,2,1',
    '3,3,1,1',
    '1',
    `1002,${leaves},1,1,0,0,0`.replace(',1,', ',3,'),
  ])
    assert.throws(() => make('configuration', { degrees }), /no graph has these degrees/, degrees);
  assert.throws(() => make('configuration', { degrees: '3,x' }), /integers separated by commas/);
  assert.throws(() => make('configuration', { degrees: '1,1', nodeCount: 2 }), /give either/);
  const law = { exponent: 2.1, averageDegree: 50, maximumDegree: 99, nodeCount: 99 };
  assert.throws(() => make('chung-lu', law), /below nodeCount/);
  assert.throws(
    () => make('chung-lu', { ...law, averageDegree: 1, maximumDegree: 90 }),
    /from 1.8/,
  );
});

test('quickly finds the only graph with some degrees', () => {
  // 110 nodes are joined with all other nodes, and the rest only with these.
  const degrees = Uint32Array.from({ length: 400 }, (_, node) => (node < 110 ? 399 : 110));
  const random = sequence(deriveKey([1]));
  let draws = 0;
  const draw = () => {
    draws++;
    return random();
  };
  const graph = graphFromDegrees(degrees, draw);
  checkSimple(graph);
  assert.equal(
    rows(graph).map((row) => row.length),
    [...degrees],
  );
  assert.ok(draws < 1e7, `${draws} draws`);
});

test('finds a graph exactly if one with these degrees exists', () => {
  const degreesOf = (numbers: readonly number[]) =>
    Uint32Array.from([0, ...numbers]).map((_, node, all) =>
      all.subarray(0, node + 1).reduce((sum, degree) => sum + degree, 0),
    );
  fc.assert(
    fc.property(fc.array(fc.nat(9), { minLength: 1, maxLength: 12 }), (degrees) => {
      fc.pre(degrees.reduce((sum, degree) => sum + degree, 0) % 2 === 0);
      const offsets = degreesOf(degrees);
      const neighbors = realizeDegrees(offsets);
      const nodeCount = degrees.length;
      const edgeCount = offsets[nodeCount] / 2;
      const graph = { nodeCount, edgeCount, offsets, numbers: null, labels: null };
      if (neighbors !== null) checkSimple({ ...graph, neighbors });
      assert.is(neighbors !== null, isGraphical(degrees));
    }),
    { seed: 1, numRuns: 2000 },
  );
});

/** Checks the condition of Erdős and Gallai directly. */
function isGraphical(degrees: readonly number[]): boolean {
  const sorted = degrees.toSorted((a, b) => b - a);
  return sorted.every((_, last) => {
    const k = last + 1;
    const needed = sorted.slice(0, k).reduce((sum, degree) => sum + degree, 0);
    const others = sorted.slice(k).reduce((sum, degree) => sum + Math.min(degree, k), 0);
    return needed <= k * (k - 1) + others;
  });
}

test('joins many nodes of low degree quickly', () => {
  const nodeCount = 400_001;
  const degree = 4;
  // The first node is joined with all others.
  const offsets = Uint32Array.from({ length: nodeCount + 1 }, (_, place) =>
    place === 0 ? 0 : nodeCount - 1 + (place - 1) * degree,
  );
  const neighbors = realizeDegrees(offsets)!;
  assert.is(neighbors.length, offsets[nodeCount]);
  assert.equal([...neighbors.subarray(0, 3)], [1, 2, 3]);
});

test('draws power-law degrees with the given average, maximum and exponent', () => {
  for (const exponent of [1.7, 2, 2.5, 3, 6]) {
    const law = { exponent, averageDegree: 5, maximumDegree: 1000 };
    const degrees = powerLawDegrees(100_000, law);
    const mean = degrees.reduce((sum, degree) => sum + degree, 0) / degrees.length;
    assert.ok(Math.abs(mean - 5) < 0.05, `${exponent}: ${mean}`);
    assert.ok(degrees[0] === 1000, `${exponent}: ${degrees[0]}`);
    // The number of nodes above degree k is proportional to k^(1 - exponent) - 1000^(1 - exponent).
    const above = (k: number) => degrees.findIndex((degree) => degree <= k);
    const share = (k: number) => k ** (1 - exponent) - 1000 ** (1 - exponent);
    const ratio = above(10) / above(20);
    if (above(20) > 100)
      assert.ok(Math.abs(ratio / (share(10) / share(20)) - 1) < 0.05, `${ratio}`);
  }
});

test.run();
