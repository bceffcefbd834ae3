import { create } from '@bufbuild/protobuf';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { Aggregate } from '../../../../../../base/gen/gossip/v1/host_pb.ts';
import { HistoryPartSchema } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { createHistoryDecoder } from '../../../../replay/history-decoder.ts';
import type { Exchanges } from '../playback/exchanges.ts';
import { valuesAt, valuesOfNode } from './shown-values.ts';

/** Three nodes hold 9, 2 and 5; in round 1 the first two exchange, in round 2 the last two. */
function threeNodes() {
  const decoder = createHistoryDecoder();
  const figures = { holding: 1, distinct: 3, spread: 7 };
  decoder.add(
    create(HistoryPartSchema, {
      beginning: {
        nodes: 3,
        aggregate: Aggregate.MINIMUM,
        levels: [2, 5, 9],
        least: 2,
        greatest: 9,
        final: 2,
      },
      rounds: [
        { round: 0, changed: [0, 1, 1], levels: [2, 0, 1], ...figures },
        { round: 1, changed: [0], levels: [0], ...figures },
        { round: 2, changed: [2], levels: [0], ...figures },
      ],
    }),
  );
  return decoder;
}

const SECOND: Exchanges = {
  initiators: [0, 1],
  partners: [1, 2],
  initiatorsBefore: [2, 2],
  partnersBefore: [2, 5],
  initiatorsAfter: [2, 2],
  partnersAfter: [2, 2],
  fates: [],
};

function at(
  round: number,
  exchange: number | null,
  exchanges?: Exchanges,
  atOnce = false,
): number[] {
  const out = new Float64Array(3);
  valuesAt(threeNodes(), { round, exchange }, exchanges, atOnce, out);
  return [...out];
}

test('returns the values after a round', () => {
  assert.equal(at(0, null), [9, 2, 5]);
  assert.equal(at(1, null), [2, 2, 5]);
  assert.equal(at(2, null), [2, 2, 2]);
});

test('applies the exchanges of a round in progress', () => {
  assert.equal(at(2, 1, SECOND), [2, 2, 5]);
  assert.equal(at(2, 2, SECOND), [2, 2, 2]);
  assert.equal(at(2, 99, SECOND), [2, 2, 2]);
});

test('returns the values before the round if exchanges are unknown or simultaneous', () => {
  assert.equal(at(2, 2), [2, 2, 5]);
  assert.equal(at(2, 2, SECOND, true), [2, 2, 5]);
});

test('returns the values of a node by round', () => {
  assert.equal(valuesOfNode(threeNodes(), 0), [9, 2, 2]);
  assert.equal(valuesOfNode(createHistoryDecoder(), 0), []);
});

test('a node with amnesia has its start value during the round in which it comes back', () => {
  const decoder = threeNodes();
  const affected = { restarted: Uint8Array.of(0b100) };
  decoder.add(create(HistoryPartSchema, { rounds: [{ round: 3, affected }] }));
  const values = new Float64Array(3);
  valuesAt(decoder, { round: 3, exchange: 1 }, SECOND, false, values);
  assert.equal([...values], [2, 2, 5]);
});

test.run();
