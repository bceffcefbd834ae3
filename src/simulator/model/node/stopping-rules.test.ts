import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { BASE } from '../configuration.fixture.ts';
import { createStoppingRules } from './stopping-rules.ts';

test('a run ends when exactly the wanted share of nodes holds the final value', () => {
  const values = new Float64Array(25);
  const beginning = { values, final: 1, allowed: 0 };
  const state = { values, beginning, faults: null, isStuck: false };
  // 0.28 * 25 is 7.000000000000001.
  const { judge } = createStoppingRules({ ...BASE, until: { kind: 'coverage', share: 0.28 } })!;
  assert.is(judge({ converged: false, holding: 6 }, state).converged, false);
  assert.is(judge({ converged: false, holding: 7 }, state).converged, true);
});

test.run();
