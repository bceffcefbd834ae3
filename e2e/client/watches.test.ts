/** Clients of real node processes, which are killed, frozen and restarted. */
import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder } from '../../src/apps/cli/command.fixture.ts';
import { connect } from '../../src/client/index.ts';
import { until } from '../../testing/until.ts';
import { withSites } from '../member/sites.ts';

const IN_MEMORY = { STATE_FILE: 'none' };
const QUIET = { onError() {} };
const toText = (entries) => JSON.stringify([...entries].sort());

function testSites(title: string, count: number, use): void {
  test(title, () => inFolder({}, (folder) => withSites(count, folder, use)));
}

async function start(site, client = connect(site.url, QUIET)) {
  await site.start(IN_MEMORY);
  await client.ready();
  return client;
}

testSites(
  'a mirror equals the cluster after its node is killed and restarts empty',
  2,
  async ([a, b]) => {
    const writer = await start(a);
    const reader = await start(b);
    await writer.write({ puts: ['changed', 'gone', 'same'].map((key) => ({ key, value: 'old' })) });
    const mirror = await reader.mirror();
    const changes = [];
    await until('the mirror is full', () => mirror.size === 3);
    const watching = (async () => {
      for await (const { key, value } of reader.watch()) changes.push(`${key}=${value}`);
    })();
    await until('the watch has begun', () => changes.length === 3);
    await b.stop('SIGKILL');
    await writer.write({ deletes: [{ key: 'gone' }], puts: [{ key: 'changed', value: 'new' }] });
    await b.start(IN_MEMORY);
    const expected = toText(await writer.entries());
    await until('all are equal', () => toText(mirror) === expected && changes.length >= 5);
    await Promise.all([reader.close(), watching]);
    assert.equal(changes.slice(3), ['changed=new', 'gone=undefined']);
  },
);

testSites(
  'a mirror and a write leave a node that is killed, and one that is frozen',
  3,
  async (sites) => {
    const [last, frozen, killed] = sites;
    for (const site of sites) await start(site);
    const client = connect([killed.url, frozen.url, last.url], QUIET);
    const mirror = await client.mirror();
    await killed.stop('SIGKILL');
    await client.put('k', 'first');
    await until('the mirror has it', () => mirror.get('k') === 'first');
    frozen.signal('SIGSTOP');
    await connect([frozen.url, last.url]).put('k', 'second');
    await until('the mirror has moved on', () => mirror.get('k') === 'second');
    await client.close();
  },
);

testSites('100 messages reach each watcher once, and no node that joins later', 4, async (all) => {
  const sites = all.slice(0, -1);
  const late = all.at(-1);
  const clients = [];
  for (const site of sites) clients.push(await start(site));
  const messages = Array.from({ length: 100 }, (_, index) => `${index}`);
  const received = clients.map(async (client) => {
    const values = [];
    let ended = 0;
    for await (const { value } of client.watch('messages/')) {
      if (value !== undefined) values.push(value);
      else if (++ended === messages.length) return values.sort((a, b) => a - b);
    }
  });
  for (const message of messages)
    await clients[0].put(`messages/${crypto.randomUUID()}`, message, { ttl: '10s' });
  for (const values of await Promise.all(received)) assert.equal(values, messages);
  const latecomer = await start(late);
  assert.is((await latecomer.mirror('messages/')).size, 0);
  await latecomer.close();
});

testSites(
  'a write that has waited in the socket of a frozen node is dropped',
  2,
  async ([a, b]) => {
    const other = await start(a);
    await start(b);
    const client = connect([b.url, a.url], QUIET);
    const registration = await client.register('k', 'old', { ttl: '3s' });
    const late = connect(b.url);
    await late.get('k');
    b.signal('SIGSTOP');
    const abandoned = late.put('k', 'abandoned').catch(({ reason }) => reason);
    await registration.close();
    await late.close();
    assert.is(await abandoned, 'unknown');
    await client.put('k', 'new');
    b.signal('SIGCONT');
    await connect(b.url).put('thawed', '');
    await a.untilHas('thawed');
    assert.is(await other.get('k'), 'new');
  },
);

testSites('a rollback waits for a node that has restarted from its file', 2, async ([a, b]) => {
  for (const site of [a, b]) await site.start();
  await connect(a.url).put('app/flags/dark', 'on');
  await b.untilHas('app/flags/dark');
  await b.stop();
  await connect(a.url).put('app/unseen', '');
  a.signal('SIGSTOP');
  await b.start();
  const words = ['import', 'testing/data/backups/version-1.json', '--prune', `--node=${b.url}`];
  const imported = gossip('kv', ...words);
  await sleep(2000);
  a.signal('SIGCONT');
  assert.match((await imported).stderr, 'deleted 1');
});

test.run();
