import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createEnding } from './ending.ts';

test('a run ends when exactly the wanted share of nodes holds the final value', () => {
  const values = new Float64Array(25);
  const beginning = { values, final: 1, allowed: 0 };
  // 0.28 * 25 is 7.000000000000001.
  const { judge } = createEnding({ kind: 'coverage', share: 0.28 }, 'maximum');
  assert.is(judge({ converged: false, holding: 6 }, values, beginning).converged, false);
  assert.is(judge({ converged: false, holding: 7 }, values, beginning).converged, true);
});

test.run();
