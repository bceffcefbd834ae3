import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { strategiesWith } from '../../apps/library/plugins.ts';
import { resolveTarget } from '../fuzz/target.ts';
import { checkRun } from './check-run.ts';

const SPIN = new URL('../../../testing/protocols/spin.ts', import.meta.url).href;

test('a handler that does not return is a violation at its node', async () => {
  const { default: spin } = await import(SPIN);
  const settings = { protocol: 'spin', nodes: 2, source: 0, seed: 1 };
  const { plan } = await resolveTarget({ settings }, strategiesWith({ protocols: { spin } }));
  const { violations, isStuck } = await checkRun(await plan(settings), { limitShare: 0.2 });
  assert.equal([isStuck, violations[0].kind, violations[0].node], [true, 'error', 1]);
  assert.match(violations[0].text, 'receive of node 1 failed at 50ms in run 1: it did not return');
});

test.run();
