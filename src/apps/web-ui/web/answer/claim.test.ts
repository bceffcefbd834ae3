import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { splitClaim } from './claim.ts';

test('a claim ends where its numbers or caveats begin', () => {
  for (const parts of [
    ['On ring, push is fastest:', ' 4.00 rounds; this rests on one start.'],
    ['Rounds rise from 4 to 6;', ' this rests on one start ("Draw for each: run" tries many).'],
    ['With "Outcome: rounds", swim (crash 1; loss 0) meets p99:max<=5.', ''],
    ['An unclosed ( keeps all: of it.', ''],
  ])
    assert.equal(splitClaim(parts.join('')), parts);
});

test.run();
