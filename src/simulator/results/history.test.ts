import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { historyWriter } from './history.ts';

const value = fc.oneof(
  fc.double({ noNaN: true, noDefaultInfinity: true }),
  fc.integer(),
  fc.constantFrom(-0, 0, 9, 10, 999, 1000, 1e9, 2 ** 31 - 1, 2 ** 31, 1e21),
);

test('a history is the text of JSON.stringify, for any values and wherever its pieces end', () => {
  const pools = fc.array(value, { minLength: 1 });
  const nodeCounts = fc.constantFrom(0, 1, 7, 300, 9000);
  fc.assert(
    fc.property(pools, nodeCounts, fc.nat(400), (pool, nodeCount, rounds) => {
      const numbers = Array.from({ length: nodeCount }, (_, node) => node ** 3);
      const writer = historyWriter(numbers);
      const expected = Array.from({ length: Math.min(rounds, 2e4 / nodeCount) }, (_, round) => {
        const values = numbers.map((_, node) => pool[(node + round) % pool.length]);
        writer.add(values);
        // Asking for the text so far must not change it.
        if (round === 0) writer.pieces();
        const nodes = Object.fromEntries(numbers.map((number, node) => [number, values[node]]));
        return { round_num: round, nodes };
      });
      assert.ok(`${Buffer.concat(writer.pieces())}` === JSON.stringify(expected, null, 2));
    }),
    { seed: 1, numRuns: 40 },
  );
});

test.run();
