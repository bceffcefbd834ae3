import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { RoundFigures } from '../../replay/history-decoder.ts';
import { JUST_NOW, markNews } from './paint.ts';

test('a value is new only if the round before is known, and the node lacked it then', () => {
  const history = {
    rounds: [0, 1, 3].map((round) => ({ round }) as RoundFigures),
    codes: () => Uint8Array.of(7, 9, 9),
    valueOf: (code: number) => code,
  };
  const newsAfter = (round: number) => {
    const held = Uint8Array.of(1, 1, 0);
    markNews(held, history, round, 7);
    return [...held];
  };
  assert.equal(newsAfter(1), [1, JUST_NOW, 0]);
  assert.equal(newsAfter(3), [1, 1, 0]);
});

test.run();
