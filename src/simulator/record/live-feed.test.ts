import { setTimeout } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { memoryStorage } from '../../analysis/results/storage.fixture.ts';
import { createFeedReader, createLiveFeed } from './live-feed.ts';

const RUN = { folder: 'club-1a2b3c4d', graph: 'karate', execution: 1, run: 2 };
const HOSTS = [{ first: 0, end: 2, latencies: [40] }];
const fact = (time) => Float64Array.of(time, 0, 0, 1, 0, 200);
const keysOf = (storage) => Array.fromAsync(storage.list(''));

/** Offers a trace until the storage has this many pieces. */
async function feedUntil(pieces, storage, feed, trace) {
  while ((await keysOf(storage)).length < pieces) {
    feed.add(RUN, () => trace);
    await setTimeout(10);
  }
}

test('passes on each fact once, and leaves nothing behind, not even of a killed runner', async () => {
  const { storage } = memoryStorage();
  await storage.put(`.live.${RUN.folder}.1000000000000.0000000`, 'left');
  const feed = createLiveFeed(storage);
  const facts = [fact(5)];
  await feedUntil(2, storage, feed, { hosts: HOSTS, facts, until: 6 });
  facts.push(fact(7), fact(8));
  await feedUntil(3, storage, feed, { hosts: HOSTS, facts, until: 9 });
  const reader = createFeedReader(storage);
  const read = await reader.read(RUN);
  assert.equal(
    [read.hosts, read.until, read.facts.flatMap((piece) => [...piece])],
    [HOSTS, 9, facts.flatMap((fact) => [...fact])],
  );
  assert.equal([await reader.list(), await reader.read({ ...RUN, run: 1 })], [[RUN], null]);
  await feed.clear();
  assert.equal([await keysOf(storage), await reader.read(RUN)], [[], null]);
});

test('ignores feeds that are stale, damaged or lack a piece', async () => {
  const piece = (changes) =>
    `${JSON.stringify({ ...RUN, hosts: HOSTS, until: 1, written: Date.now() + 1e6, ...changes })}\n`;
  const read = async (content, number = '0000000') => {
    const { storage } = memoryStorage();
    await storage.put(`.live.${RUN.folder}.1.${number}`, content);
    return createFeedReader(storage).read(RUN);
  };
  assert.ok(await read(piece({})));
  for (const content of [
    piece({ written: Date.now() - 60_000 }),
    piece({ hosts: 3 }),
    `${piece({})}odd`,
    '{\n',
    '',
  ]) {
    assert.is(await read(content), null, content);
  }
  assert.is(await read(piece({}), '0000001'), null);
});

test('lets no failure of the storage reach a run or a page', async () => {
  const fail = () => Promise.reject(new Error('full'));
  const storage = { put: fail, list: () => ({ [Symbol.asyncIterator]: () => ({ next: fail }) }) };
  const feed = createLiveFeed(storage);
  feed.add(RUN, () => ({ hosts: HOSTS, facts: [], until: 0 }));
  await feed.clear();
  assert.equal(await createFeedReader(storage).list(), []);
});

test.run();
