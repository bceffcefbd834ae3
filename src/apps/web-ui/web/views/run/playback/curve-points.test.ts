import { create } from '@bufbuild/protobuf';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { Aggregate } from '../../../../../../base/gen/gossip/v1/host_pb.ts';
import { HistoryPartSchema } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { createHistoryDecoder } from '../../../../replay/history-decoder.ts';
import { ROUNDS } from '../../../playback/scales.ts';
import { computeRoundPoints, exchangePoints, toCurvePath } from './curve-points.ts';

/** Four nodes, of which one knows a rumor; the others hear it in two rounds. */
function rumor() {
  const decoder = createHistoryDecoder();
  const figures = { distinct: 2, spread: 1 };
  decoder.add(
    create(HistoryPartSchema, {
      beginning: {
        nodes: 4,
        aggregate: Aggregate.MINIMUM,
        levels: [0, 1],
        least: 0,
        greatest: 1,
        final: 0,
      },
      rounds: [
        { round: 0, changed: [0, 1, 1, 1], levels: [0, 1, 1, 1], holding: 1, ...figures },
        { round: 1, changed: [1], levels: [0], holding: 2, ...figures },
        { round: 2, changed: [2, 1], levels: [0, 0], holding: 4, ...figures },
      ],
    }),
  );
  return decoder;
}

const exchangesOf = (round: number) => {
  const isFirst = round === 1;
  return {
    initiators: isFirst ? [0, 2] : [0, 1],
    partners: isFirst ? [1, 3] : [2, 3],
    initiatorsBefore: isFirst ? [0, 1] : [0, 0],
    partnersBefore: [1, 1],
    initiatorsAfter: isFirst ? [0, 1] : [0, 0],
    partnersAfter: isFirst ? [0, 1] : [0, 0],
    fates: [],
  };
};

test('the curve is the share of nodes by round', () => {
  assert.equal(computeRoundPoints(rumor(), false), [
    [0, 0.25],
    [1, 0.5],
    [2, 1],
  ]);
});

test('with known exchanges, the curve has a point for each of them', () => {
  assert.equal(exchangePoints(rumor(), exchangesOf), [
    [0, 0.25],
    [0.5, 0.5],
    [1, 0.5],
    [1.5, 0.75],
    [2, 1],
  ]);
  assert.is(
    exchangePoints(rumor(), (round) => (round === 1 ? exchangesOf(1) : undefined)),
    null,
  );
});

test('the path ends at the last round', () => {
  assert.is(
    toCurvePath(
      [
        [0, 0],
        [2, 1],
      ],
      4,
    ),
    'M0.0 100.0L500.0 0.0',
  );
});

test('labels about a dozen rounds at most, and fewer on a phone', () => {
  const labeledRounds = (last: number, width = 1000) =>
    ROUNDS.listTicks(last, width).map(([round]) => round);
  assert.equal(labeledRounds(4), [0, 1, 2, 3, 4]);
  assert.is(labeledRounds(10_000).length, 11);
  assert.equal(labeledRounds(0), [0]);
  assert.equal(labeledRounds(12, 190), [0, 5, 10]);
});

test.run();
