import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { requireCheckable } from './checkable.ts';

const BROADCAST = {
  spec: { items: 1 },
  protocol: { name: 'mine', protocol: {} },
  timedKind: { isBroadcast: true },
};
const MEMBERSHIP = {
  ...BROADCAST,
  spec: { items: 0 },
  protocol: { name: 'mine', protocol: { receive() {}, membership: { views: 'full' } } },
};

test('accepts a simulation that has what the property is about', () => {
  assert.not.throws(() => requireCheckable(BROADCAST, 'delivery'));
  assert.not.throws(() => requireCheckable(MEMBERSHIP, 'views'));
});

test('says what any other simulation lacks', () => {
  for (const [plan, property, problem] of [
    [{ ...BROADCAST, timedKind: null }, 'delivery', /mine is an exchange protocol/],
    [{ ...BROADCAST, spec: { live: true } }, 'delivery', /runs that can be repeated/],
    [BROADCAST, 'views', /mine has no views/],
    [MEMBERSHIP, 'recovery', /needs items/],
  ])
    assert.throws(() => requireCheckable(plan, property), problem);
});

test.run();
