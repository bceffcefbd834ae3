import { networkInterfaces } from 'node:os';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { chooseOwnHost } from './own-address.ts';

test('a node advertises an address beyond loopback, and replaces one that its machine has lost', () => {
  for (const [current, seen, chosen] of [
    [undefined, '::ffff:127.0.0.1', '127.0.0.1'],
    ['127.0.0.1', '::1', '127.0.0.1'],
    ['127.0.0.1', '203.0.113.1', '203.0.113.1'],
    ['203.0.113.1', '127.0.0.1', '203.0.113.1'],
    ['203.0.113.1', undefined, '203.0.113.1'],
    ['203.0.113.1', '203.0.113.2', '203.0.113.2'],
  ])
    assert.is(chooseOwnHost(current, seen), chosen);
});

test('a node keeps an address that its machine still has', () => {
  for (const { address, internal } of Object.values(networkInterfaces()).flat()) {
    if (!internal) assert.is(chooseOwnHost(address, '203.0.113.2'), address);
  }
});

test.run();
