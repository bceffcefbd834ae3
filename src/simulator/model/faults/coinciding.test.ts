import { isDeepStrictEqual } from 'node:util';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { strategiesWith } from '../../../apps/library/plugins.ts';
import { resolveTarget } from '../../fuzz/target.ts';
import { executeTimedRun } from '../../run/executors/execute-run.ts';
import { mayCoincideWithReset } from './coinciding.ts';
import { faultSpec } from './fault-spec.ts';

const where = 'name=1';
const mayCoincide = (faults) => mayCoincideWithReset(faultSpec.parse(faults), 4);
const listKinds = (from, until) => [
  { pause: { where, from, until } },
  { restart: { where, from, until } },
  { crash: { where, at: from, until } },
  { leave: { where, at: from, until, grace: '500ms' } },
  { join: { where, at: until } },
  { rollingRestart: { at: from, down: '1s', wait: '0s', stagger: '0s', batch: 2 } },
  { rollingRestart: { at: from, down: '1s', wait: '0s', stagger: '0s', batch: 2, leave: true } },
  { rollingRestart: { at: from, down: '1s', wait: '0s', stagger: '1s', batch: '50%' } },
];

test('finds every pair of faults whose run depends on the order of resets', async () => {
  const settings = { protocol: 'swim', nodes: 4, seed: 1, duration: '8s' };
  const { plan } = await resolveTarget({ settings }, strategiesWith({}));
  const all = [...listKinds('1s', '2s'), ...listKinds('2s', '3s')];
  let differing = 0;
  for (const faults of all.flatMap((a) => all.map((b) => ({ ...a, schedule: [b] })))) {
    const { host } = await plan({ ...settings, faults });
    const late = { ...host, time: { ...host.time, hasLateResets: true } };
    if (isDeepStrictEqual(await executeTimedRun(host, 1, {}), await executeTimedRun(late, 1, {})))
      continue;
    differing++;
    assert.ok(mayCoincide(faults), JSON.stringify(faults));
  }
  assert.ok(differing > 0);
});

test('a pause coincides with a rollout only if it ends with one of the batches', () => {
  const rollingRestart = { at: '10s', down: '5s', wait: '5s' };
  const ends = [5, 10, 15, 20, 25, 45, 55].filter((end) =>
    mayCoincide({ rollingRestart, pause: { where, from: '0s', until: `${end}s` } }),
  );
  assert.equal(ends, [15, 25, 45]);
});

test('one fault, or faults that reset no node, never coincide', () => {
  const kinds = listKinds('1s', '2s');
  assert.equal(kinds.filter(mayCoincide), []);
  assert.not(mayCoincide({ ...kinds[0], ...kinds[2] }));
});

test.run();
