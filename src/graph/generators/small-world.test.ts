import * as fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { checkSimple, rows } from './check-simple.fixture.ts';
import { type FamilyParameters, generate } from './generate.ts';

const make = (family: string, parameters: FamilyParameters, seed = 1) =>
  generate({ family, parameters, seed, connect: 'none' }).graph;

test('moves edges without losing any, and keeps the ring if shortcuts are added', () => {
  fc.assert(
    fc.property(
      fc.integer({ min: 3, max: 30 }),
      fc.integer({ min: 1, max: 8 }),
      fc.double({ min: 0, max: 1, noNaN: true }),
      fc.nat(1000),
      (nodeCount, side, probability, seed) => {
        const neighbors = 2 * side;
        fc.pre(2 * neighbors <= nodeCount + 1);
        const parameters = { nodeCount, neighbors, probability };
        const moved = make('watts-strogatz', parameters, seed);
        const added = make('newman-watts', parameters, seed);
        for (const graph of [moved, added]) checkSimple(graph);
        assert.is(moved.edgeCount, nodeCount * side);
        const all = rows(added);
        for (let node = 0; node < nodeCount; node++) {
          for (let step = 1; step <= side; step++)
            assert.ok(all[node].includes((node + step) % nodeCount));
        }
      },
    ),
    { seed: 1, numRuns: 300 },
  );
});

test('returns the ring without shortcuts', () => {
  for (const family of ['watts-strogatz', 'newman-watts']) {
    const ring = rows(make(family, { nodeCount: 9, neighbors: 4, probability: 0 }));
    assert.equal(ring[0], [1, 2, 7, 8], family);
  }
});

test('rejects odd and too large numbers of neighbors', () => {
  const parameters = { nodeCount: 9, probability: 0.5 };
  assert.throws(() => make('watts-strogatz', { ...parameters, neighbors: 3 }), /must be even/);
  assert.throws(() => make('watts-strogatz', { ...parameters, neighbors: 6 }), /at most 4/);
});

test.run();
