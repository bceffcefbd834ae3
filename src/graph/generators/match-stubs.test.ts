import * as fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey } from '../../base/random/index.ts';
import { checkSimple, rows as rowsOf } from './check-simple.fixture.ts';
import { createRows, graphFromRows, matchStubs } from './match-stubs.ts';

/** Makes a graph with these degrees, except for edges that cannot be placed. */
function matched(degrees: number[], seed: number, apart: Uint32Array | null = null) {
  const rows = createRows(Uint32Array.from(degrees));
  matchStubs(rows, 0, degrees.length, apart, deriveKey([seed]));
  return graphFromRows([rows]);
}

test('makes simple graphs with the degrees of an existing one, sparse or dense', () => {
  fc.assert(
    fc.property(
      fc.integer({ min: 2, max: 40 }),
      fc.double({ min: 0, max: 1, noNaN: true }),
      fc.integer({ min: 1, max: 2 ** 31 - 1 }),
      (nodeCount, density, seed) => {
        // These are the degrees of a random graph, so a solution exists.
        const degrees = new Array(nodeCount).fill(0);
        let state = seed;
        for (let a = 0; a < nodeCount; a++) {
          for (let b = 0; b < a; b++) {
            state = (Math.imul(state, 48271) >>> 0) % 2147483647;
            if (state / 2147483647 >= density) continue;
            degrees[a]++;
            degrees[b]++;
          }
        }
        const graph = matched(degrees, seed);
        checkSimple(graph);
        assert.equal(
          rowsOf(graph).map((row) => row.length),
          degrees,
        );
      },
    ),
    { seed: 1, numRuns: 500 },
  );
});

test('does not join nodes of the same group', () => {
  const apart = Uint32Array.from({ length: 60 }, (_, node) => node % 2);
  const graph = matched(new Array(60).fill(7), 3, apart);
  checkSimple(graph);
  rowsOf(graph).forEach((row, node) => {
    assert.is(row.length, 7);
    assert.ok(row.every((neighbor) => apart[neighbor] !== apart[node]));
  });
});

test('leaves out edges that cannot be placed', () => {
  assert.is(matched([3, 3], 1).edgeCount, 1);
  assert.is(matched([1, 1, 1], 1).edgeCount, 1);
  assert.is(matched([2, 2, 2], 1, new Uint32Array(3)).edgeCount, 0);
});

test('draws all graphs of degrees 2, 2, 2, 1, 1 with similar frequencies: from half to twice the expected share', () => {
  const counts = new Map<string, number>();
  for (let seed = 0; seed < 7000; seed++) {
    const text = JSON.stringify(rowsOf(matched([2, 2, 2, 1, 1], seed)));
    counts.set(text, (counts.get(text) ?? 0) + 1);
  }
  assert.is(counts.size, 7);
  for (const count of counts.values()) assert.ok(count > 500 && count < 2000, `${count}`);
});

test.run();
