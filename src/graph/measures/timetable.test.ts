import { createHash } from 'node:crypto';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey, sequence } from '../../base/random/index.ts';
import { graphFromEdges } from '../csr.ts';
import { randomRegular, star } from '../generators/index.ts';
import { degreeOf } from '../graph.ts';
import { allNodes } from './pivots.ts';
import { countTimetableSources, PLANNED_ROUNDS, planTimetable } from './timetable.ts';

const KEY = deriveKey([1]);

/** Follows a timetable with plain sets, and checks that each turn makes a call of the highest gain, if it has any. */
function assertGreedy(graph) {
  const { nodeCount, offsets, neighbors } = graph;
  const planned = planTimetable(graph, KEY);
  const known = Array.from({ length: nodeCount }, (_, node) => new Set([node]));
  const gainOf = (from, to) => degreeOf(graph, to) * known[from].difference(known[to]).size;
  for (let round = 0; round < PLANNED_ROUNDS; round++) {
    for (let node = 0; node < nodeCount; node++) {
      const row = [...neighbors.subarray(offsets[node], offsets[node + 1])];
      const gain = (other) => gainOf(node, other) + gainOf(other, node);
      const highest = Math.max(0, ...row.map(gain));
      const called = row.filter((_, k) => planned[offsets[node] + k] & (1 << round));
      assert.equal(called.map(gain), highest === 0 ? [] : [highest]);
      for (const other of called) {
        known[node] = known[node].union(known[other]);
        known[other] = known[node];
      }
    }
  }
  assert.ok(planned.every((rounds) => rounds < 2 ** 31));
}

test('every call has the highest gain, also on disconnected graphs', () => {
  const edges = fc.array(fc.tuple(fc.nat(39), fc.nat(39)), { maxLength: 100, size: 'max' });
  const property = fc.property(edges, (pairs) => {
    const ends = [0, 1].map((end) => Uint32Array.from(pairs, (pair) => pair[end]));
    assertGreedy(graphFromEdges(40, ...ends));
  });
  fc.assert(property, { seed: 1, numRuns: 25 });
});

test('a path that needs more rounds gets the first 31', () => {
  const path = graphFromEdges(80, ...[0, 1].map((end) => allNodes(79).map((node) => node + end)));
  assertGreedy(path);
  assert.ok(planTimetable(path, KEY).some((rounds) => rounds >= 2 ** 30));
});

test('ties are broken uniformly', () => {
  const calls = [0, 0, 0];
  for (let seed = 0; seed < 900; seed++)
    calls[planTimetable(star(4), deriveKey([seed])).findIndex((rounds) => rounds & 1)]++;
  assert.ok(
    calls.every((count) => Math.abs(count - 300) < 50),
    `${calls}`,
  );
});

// Ids do not cover this code, so stored results verify only as long as these timetables stay the same.
test('the released timetables do not change, from all nodes and from a sample', () => {
  assert.equal([10_000, 10_001].map(countTimetableSources), [10_000, 1024]);
  const digests = [2000, 10_002].map((nodeCount) => {
    const planned = planTimetable(randomRegular(nodeCount, 3, sequence(KEY)), KEY);
    return createHash('sha256').update(planned.join()).digest('hex').slice(0, 16);
  });
  assert.equal(digests, ['ec6411204890b347', 'a2a65396c902f396']);
});

test.run();
