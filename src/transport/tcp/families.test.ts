import dns, { type LookupOptions } from 'node:dns';
import { isIP } from 'node:net';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../base/needs.fixture.ts';
import { listenOn } from '../../server/listening.ts';
import { createTcpClient } from './client.ts';
import { createTcpServer } from './server.ts';

const MESSAGE = { name: 'a', value: 1 };

/**
 * Exchanges with a partner that listens on one address, and whose name has these addresses. Returns the reply, and the
 * families that were looked up.
 */
async function exchange(listening: string, addresses: readonly string[]) {
  const { server, close } = createTcpServer((message) => message);
  const port = await listenOn(server, { host: listening, port: 0 }, '');
  const client = createTcpClient();
  const { lookup } = dns;
  const families: unknown[] = [];
  dns.lookup = ((name: string, { family, all }: LookupOptions, done) => {
    families.push(family);
    const address = addresses.find((each) => isIP(each) === family);
    if (address === undefined) setImmediate(done, new Error(`getaddrinfo ENOTFOUND ${name}`));
    else setImmediate(done, null, all ? [{ address, family }] : address, family);
  }) as typeof lookup;
  const reply = await client.exchange({ host: 'partner.invalid', port }, MESSAGE);
  dns.lookup = lookup;
  client.close();
  await close();
  return { reply, families };
}

test('a partner whose name has both families is called over IPv4, after one lookup', async () => {
  assert.equal(await exchange('127.0.0.1', ['::1', '127.0.0.1']), {
    reply: { kind: 'reply', message: MESSAGE },
    families: [4],
  });
});

needs(test, 'IPv6')('a partner whose name has only IPv6 is called over IPv6', async () => {
  assert.equal((await exchange('::', ['::1'])).reply, { kind: 'reply', message: MESSAGE });
});

test('a partner whose name has no address is unreachable', async () => {
  assert.equal((await exchange('127.0.0.1', [])).reply, {
    kind: 'unreachable',
    reason: 'getaddrinfo ENOTFOUND partner.invalid',
  });
});

test.run();
