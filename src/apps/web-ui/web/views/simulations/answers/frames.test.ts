import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { HistoryBeginning } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { MAX_FRAMES, selectFrames } from './frames.ts';

/** A history of 10 nodes, of which this many hold the final value, 0, after each round. */
function history(holding: readonly number[]) {
  return {
    beginning: { nodes: 10, final: 0 } as HistoryBeginning,
    rounds: holding.map((holding, round) => ({ round, holding, distinct: 2, spread: 1 })),
    codes: (round: number) =>
      Uint8Array.from({ length: 10 }, (_, i) => (i < holding[round] ? 0 : 1)),
    valueOf: (code: number) => code,
  };
}

test('shows all rounds of a short run, and which nodes changed', () => {
  const frames = selectFrames(history([1, 2, 10]));
  assert.equal(
    frames.map(({ round, informed }) => [round, informed]),
    [
      [0, 1],
      [1, 2],
      [2, 10],
    ],
  );
  assert.equal([...frames[1].states], [1, 2, 0, 0, 0, 0, 0, 0, 0, 0]);
});

test('shows a few rounds of a long run, with its start and its end', () => {
  const late = Array.from({ length: 101 }, (_, round) => (round < 95 ? 1 : round - 90));
  const frames = selectFrames(history(late));
  assert.ok(frames.length <= MAX_FRAMES);
  assert.equal([frames[0].round, frames.at(-1)!.round], [0, 100]);
  assert.ok(frames.filter(({ round }) => round >= 90).length >= 3);
  assert.is(selectFrames(history([10])).length, 1);
});

test.run();
