import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { blockAtPosition, blockKey, blockObject, parseBlock, parseBlockKey } from './run-block.ts';
import type { RunRecord } from './run-record.ts';

const GRAPH = { folder: 'sim-0a1b2c3d', graph: 'karate' };

function record(run: number): RunRecord {
  return {
    simulation: 'sim',
    graph: 'karate',
    algorithm: 'default',
    execution: 1,
    run,
    seed: 7,
    factor: null,
    prior_partner_factor: null,
    weighting_param_a: null,
    num_rounds: 4,
    converged: true,
    value: 0,
    exchanges: 9,
    useful: 3,
    t50: 2,
    t90: 3,
    t99: 4,
    max_load: 2.5,
    holding: [1, 2, 9, 34],
  };
}

test('every run is in one block, whose key has the numbers of its runs', () => {
  fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 500 }),
      fc.integer({ min: 1, max: 500 }),
      (size, runs) => {
        const keys = new Set<string>();
        let covered = 0;
        for (let place = 1; place <= runs; place++) {
          const block = blockAtPosition(GRAPH, place, size, runs);
          assert.ok(block.first <= place && place <= block.last);
          assert.equal(parseBlockKey(blockKey(block)), block);
          if (!keys.has(blockKey(block))) covered += block.last - block.first + 1;
          keys.add(blockKey(block));
        }
        assert.is(covered, runs);
        assert.is(keys.size, Math.ceil(runs / size));
      },
    ),
    { seed: 3 },
  );
  for (const key of [
    'a/_gossip/g/runs-2-1.jsonl',
    'a/_gossip/g/runs-0-1.jsonl',
    'a/g/runs-1-2.jsonl',
  ]) {
    assert.is(parseBlockKey(key), null, key);
  }
});

test('reads a block back unchanged, and rejects an incomplete block with the line', () => {
  const block = { ...GRAPH, first: 5, last: 7 };
  const records = [5, 6, 7].map(record);
  const text = blockObject(records);
  assert.equal(parseBlock(Buffer.from(text), block, 9, 'k'), records);
  const refused = (part: string, pattern: RegExp) =>
    assert.throws(() => parseBlock(Buffer.from(part), block, 9, 'a/runs-5-7.jsonl'), pattern);
  refused(text.slice(0, -1), /^a\/runs-5-7\.jsonl has 2 complete lines instead of 3; remove/);
  refused(blockObject(records.slice(1)), /has 2 complete lines/);
  refused(text.replace('"run":6', '"run":"six"'), /, line 2, field run/);
  refused(
    text.replace('"run":6', '"run":5'),
    /, line 2: expected run 6 of execution 1 on karate, found /,
  );
  assert.throws(
    () => parseBlock(Buffer.from(text), block, 6, 'k'),
    /line 3: expected run 1 of execution 2 /,
  );
  refused(text.replace('{', '['), /, line 1 is not JSON/);
  // Hostile input must not use memory for each of its lines and numbers.
  refused(text + '\n'.repeat(2e7), /has 4 or more complete lines/);
  const curve = Array(2e6).fill('-1').join();
  refused(text.replace('[1,2,9,34]', `[${curve}]`), /, line 1, field holding: it must be a list/);
  refused(text.replace('[1,2,9,34]', `[${curve.repeat(3)}]`), /, line 1 is too long for a run/);
});

test.run();
