import { setImmediate } from 'node:timers/promises';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { takeTurns } from './turns.ts';

test('each node sees its exchanges one at a time and in order, however long they take', () =>
  fc.assert(
    fc.asyncProperty(
      fc.array(fc.tuple(fc.nat(), fc.nat(5)), { maxLength: 80, size: 'max' }),
      async (turns) => {
        const partners = turns.map(([partner]) => partner % turns.length);
        const events = [];
        await takeTurns(partners, async (turn) => {
          events.push(turn);
          for (let delay = 0; delay < turns[turn][1]; delay++) await setImmediate();
          events.push(turn);
        });
        const sequential = partners.flatMap((_, turn) => [turn, turn]);
        for (const node of partners.keys()) {
          const involves = (turn) => turn === node || partners[turn] === node;
          assert.equal(events.filter(involves), sequential.filter(involves));
        }
      },
    ),
    { seed: 1 },
  ));

test('turns overlap only if all partners are known, and at most 32 do', async () => {
  const pairs = Array.from({ length: 100 }, (_, node) => (node + 50) % 100);
  for (const [partners, expected] of [
    [pairs, 32],
    [pairs.with(99, undefined), 1],
  ]) {
    let running = 0;
    let peak = 0;
    await takeTurns(partners, async () => {
      peak = Math.max(peak, ++running);
      await setImmediate();
      running--;
    });
    assert.is(peak, expected);
  }
});

test('a failure is thrown after the independent turns have ended', async () => {
  const ended = [];
  const error = await takeTurns([1, 0, 3, 2], async (node) => {
    if (node === 0) throw new Error('lost');
    await setImmediate();
    ended.push(node);
  }).catch(String);
  assert.equal([error, ended], ['Error: lost', [2, 3]]);
});

test.run();
