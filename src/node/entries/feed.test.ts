import { Code, createClient } from '@connectrpc/connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { EntryService } from '../../base/gen/gossip/v1/entries_pb.ts';
import { MemberService } from '../../base/gen/gossip/v1/members_pb.ts';
import { errorOf, testCluster } from '../cluster.fixture.ts';
import { createFeed } from './feed.ts';

const NEVER = new AbortController().signal;
const overGrpc = ({ port }, service = EntryService) =>
  createClient(service, createGrpcTransport({ baseUrl: `http://127.0.0.1:${port}` }));

function readNext(items) {
  const iterator = items[Symbol.asyncIterator]();
  return async () => (await iterator.next()).value;
}

/** Returns a feed without current items, and the function that changes a key. */
function createEmptyFeed() {
  let listener: ((item: object) => void) | undefined;
  const watch = (given) => {
    listener = given;
    return () => (listener = undefined);
  };
  const feed = createFeed(
    { subject: 'keys', keyOf: ({ key }) => key, list: () => [], watch },
    NEVER,
  );
  return { feed, change: (key, value?) => listener({ key, value }) };
}

test('each reader gets the latest change of each of its keys, in their order', async () => {
  const prefixes = ['', 'a', 'ab', 'b'];
  const step = fc.oneof(fc.constantFrom('a', 'ab', 'abc', 'b', 'c'), fc.nat(prefixes.length - 1));
  const property = fc.asyncProperty(
    fc.array(step, { maxLength: 80, size: 'max' }),
    async (steps) => {
      const { feed, change } = createEmptyFeed();
      const readers = prefixes.map((prefix) => ({
        prefix,
        next: readNext(feed(prefix, NEVER)),
        unread: new Map(),
      }));
      for (const { next } of readers) assert.is(await next(), 'synced');
      for (const [index, key] of steps.entries()) {
        if (typeof key === 'string') {
          change(key, index);
          for (const { prefix, unread } of readers) {
            unread.delete(key);
            if (key.startsWith(prefix)) unread.set(key, { key, value: index });
          }
        } else if (readers[key].unread.size > 0) {
          const [oldest] = readers[key].unread.values();
          assert.equal(await readers[key].next(), oldest);
          readers[key].unread.delete(oldest.key);
        }
      }
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 300 });
});

test('only a reader that has missed a change is ended', async () => {
  const { feed, change } = createEmptyFeed();
  const [slow, other] = ['large/', 'quiet'].map((prefix) => readNext(feed(prefix, NEVER)));
  await Promise.all([slow(), other()]);
  for (let index = 0; index < 17_000; index++) change(`large/${index}`.padEnd(1000));
  change('quiet', 1);
  assert.is((await errorOf(slow())).status, 'ResourceExhausted');
  assert.equal(await other(), { key: 'quiet', value: 1 });
});

test('a reader beyond the limit is refused, until another leaves', async () => {
  const { feed } = createEmptyFeed();
  const leaving = Array.from({ length: 1000 }, () => new AbortController());
  for (const { signal } of leaving) await feed('', signal).next();
  assert.is((await errorOf(feed('', NEVER).next())).status, 'ResourceExhausted');
  leaving[0].abort();
  assert.is((await feed('', NEVER).next()).value, 'synced');
});

testCluster(
  'a connection carries 256 watches and other calls, and refuses more',
  async ({ serve }) => {
    const client = overGrpc(await serve('a'));
    const leaving = Array.from({ length: 256 }, () => new AbortController());
    const watches = leaving.map(({ signal }) => readNext(client.watch({}, { signal })));
    for (const { synced } of await Promise.all(watches.map((next) => next()))) assert.ok(synced);
    assert.is((await errorOf(readNext(client.watch({}))())).code, Code.ResourceExhausted);
    await client.put({ key: 'k', value: 'v' });
    for (const { value } of await Promise.all(watches.map((next) => next()))) assert.is(value, 'v');
    leaving[0].abort();
    await client.get({ key: 'k' });
    assert.is((await readNext(client.watch({}))()).value, 'v');
  },
);

testCluster('only a watch that asks for heartbeats gets them', async ({ serve }) => {
  const node = await serve('a');
  const plain = readNext(overGrpc(node).watch({}));
  assert.ok((await plain()).synced);
  const afterSilence = plain();
  for (const messages of [EntryService, MemberService].map(async (service) => {
    for await (const message of overGrpc(node, service).watch({ heartbeat: true }))
      if (message.heartbeat) return message;
  }))
    assert.not((await messages).synced);
  node.controller.entries.put('k', 'v');
  assert.is((await afterSilence).key, 'k');
});

test.run();
