import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { leaseKey, leaseOfKey, leasesPrefix } from './lease-key.ts';

test('reads a lease from its key, and null from other keys', () => {
  const lease = { workers: 12, worker: 0, stretch: 345, holder: '0123abcd' };
  const key = leaseKey('sim-0123abcd', lease);
  assert.equal(leaseOfKey(key), lease);
  assert.ok(key.startsWith(leasesPrefix('sim-0123abcd')));
  for (const other of [
    `${key}-6`,
    `${key}x`,
    key.replace('_gossip', 'graph'),
    'a/_gossip/_lease-1-2',
  ]) {
    assert.is(leaseOfKey(other), null, other);
  }
});

test.run();
