import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../base/needs.fixture.ts';
import { listenOn } from '../../server/listening.ts';
import { type Answer, HANGS, withNames } from '../../server/lookup.fixture.ts';
import { createTcpClient } from './client.ts';
import { readPlain, readSealed } from './messages.ts';
import { createTcpServer } from './server.ts';

const PLAIN = { name: 'a', value: 1 };
const SEALED = { name: 'a', sealed: 'AAAA' };

let count = 0;

/**
 * Exchanges once for each answer of the name server, with a partner that listens on one address. Returns the last reply,
 * and the families that were looked up.
 */
async function exchange(listening: string, answers: Answer[], message = PLAIN, deadline?: number) {
  const read = 'sealed' in message ? readSealed : readPlain;
  const { server, close } = createTcpServer((message) => message, undefined, read);
  const port = await listenOn(server, { host: listening, port: 0 }, '');
  const host = `partner-${++count}.invalid`;
  const names = {};
  return withNames(names, async (queries) => {
    let reply: unknown;
    for (const answer of answers) {
      names[host] = answer;
      const client = createTcpClient(deadline);
      reply = await client.exchange({ host, port }, message);
      client.close();
    }
    await close();
    return { reply, families: queries.map(({ family }) => family) };
  });
}

test('a partner whose name has both families is called over IPv4, after one lookup', async () => {
  assert.equal(await exchange('127.0.0.1', [['::1', '127.0.0.1']]), {
    reply: { kind: 'reply', message: PLAIN },
    families: [4],
  });
});

needs(test, 'IPv6')('a partner whose name has only IPv6 is called over IPv6', async () => {
  assert.equal((await exchange('::', [['::1']])).reply, { kind: 'reply', message: PLAIN });
});

test('a partner whose name has no address is unreachable', async () => {
  assert.equal((await exchange('127.0.0.1', [[]])).reply, {
    kind: 'unreachable',
    reason: `getaddrinfo ENOTFOUND partner-${count}.invalid`,
  });
});

test('a sealed message goes to the last known address while the lookup hangs', async () => {
  const { reply } = await exchange('127.0.0.1', [['127.0.0.1'], HANGS], SEALED);
  assert.equal(reply, { kind: 'reply', message: SEALED });
});

test('a plain message never goes to an address that another node may have by now', async () => {
  assert.equal((await exchange('127.0.0.1', [['127.0.0.1'], HANGS], PLAIN, 500)).reply, {
    kind: 'unreachable',
    reason: `no answer to the lookup of partner-${count}.invalid in 500 ms`,
  });
});

test('the reason names each address that failed', async () => {
  const addresses = ['127.0.0.1', '127.0.0.1'];
  const { reason } = await withNames({ 'closed.invalid': addresses }, () =>
    createTcpClient(60_000).exchange({ host: 'closed.invalid', port: 1 }, PLAIN),
  );
  assert.is(reason, addresses.map((address) => `connect ECONNREFUSED ${address}:1`).join('; '));
});

test.run();
