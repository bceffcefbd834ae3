/** How a node with a period uses its storage. */
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GossipError } from '../../base/errors/index.ts';
import {
  callJson,
  createStorage,
  errorOf,
  LARGEST,
  testCluster,
} from '../../node/cluster.fixture.ts';
import { until } from '../../server/within.fixture.ts';
import { createMemoryTransport } from '../../transport/memory.ts';
import { DISK_FULL } from './saver.ts';

const JOIN = { join: ['b:1'] };
const readSaved = (name) => readFileSync(`testing/data/saved-nodes/${name}.json`, 'utf8');
const put = (node, value) =>
  callJson(node, 'v1.EntryService/Put', { key: 'k', value }, { 'gossip-token': 'secret' });

testCluster('writes are saved before their answers, and share a save', async ({ embed }) => {
  await embed('b');
  const { texts, load } = createStorage();
  const save = (text) => sleep(10).then(() => texts.push(text));
  const a = await embed('a', { token: 'secret', storage: { load, save } });
  await put(a, 'called');
  assert.match(load(), 'called');
  await a.delete('k');
  assert.not.match(load(), 'called');
  await Promise.all(Array.from({ length: 100 }, (_, index) => a.put(`key${index}`, 'v')));
  assert.match(load(), 'key99');
  assert.is(texts.length, 3);
});

testCluster('an idle turn saves nothing, also after a restart', async ({ embed }) => {
  const storage = createStorage();
  const b = await embed('b');
  let a = await embed('a', { storage });
  await b.put('k', 'merged');
  await until(() => storage.load()?.includes('merged'));
  const { length } = storage.texts;
  for (let start = 0; start < 2; start++) {
    for (const node of [a, b, a, b]) await node.gossip();
    await a.close();
    a = await embed('a', { storage });
  }
  assert.is(storage.texts.length, length);
});

testCluster('a write fails with its save, which the next turn tries again', async ({ embed }) => {
  await embed('b');
  const storage = createStorage();
  const { save } = storage;
  const a = await embed('a', { token: 'secret', storage });
  storage.save = () => Promise.reject(new Error('full'));
  assert.match((await errorOf(a.put('k', 'first'))).message, 'could not save');
  assert.is((await put(a, 'second')).code, 'unavailable');
  storage.save = save;
  await a.gossip();
  assert.match(storage.load(), 'first');
  assert.is(a.get('k'), 'first', 'while it could not save, it has refused writes');
});

testCluster('no change of settings discards entries or tombstones', async ({ embed }) => {
  const storage = createStorage();
  await embed('b', JOIN);
  const first = await embed('a', { storage });
  await first.put('k', 'v');
  await first.delete('gone');
  await first.close();
  for (const options of [
    { value: 7, algorithm: 'untold', neighbors: ['b', 'c'] },
    JOIN,
    { period: undefined },
    { period: undefined, value: 8 },
    { neighbors: ['b'] },
  ]) {
    const a = await embed('a', { ...options, storage });
    await a.offer(1);
    if (options === JOIN) await a.gossip();
    await a.close();
    assert.match(storage.load(), /\["k","v",.*\["gone",null,/);
  }
  assert.equal([...(await embed('a', { storage })).entries()], [['k', 'v']]);
});

for (const algorithm of ['default_complex_memory', 'untold']) {
  testCluster(`${algorithm}: a node whose neighbors have changed continues`, async ({ embed }) => {
    const options = { algorithm, storage: createStorage() };
    const a = await embed('a', options);
    const c = await embed('c');
    for (const node of [c, a]) await node.gossip();
    assert.equal(a.members(), ['a', 'b', 'c']);
    await a.put('k', 'v');
    await a.offer(3);
    await a.close();
    const restored = await embed('a', options);
    for (const node of [await embed('b'), restored]) await node.gossip();
    assert.equal([restored.value(), restored.get('k')], [3, 'v']);
  });
}

for (const [file, value] of [
  ['version-1', 10],
  ['version-1-value', 20],
  ['version-1-learned', 5],
  ['version-1-untold', 10],
  ['version-1-period', -1],
]) {
  testCluster(`${file} opens with its value on a node with a period`, async ({ embed }) => {
    const storage = createStorage(readSaved(file));
    const options = { value: undefined, ...JSON.parse(storage.load()).settings, storage };
    const join = [options.neighbors[0]];
    const neighbor = await embed(join[0], { join, period: '10ms', isNew: true });
    await neighbor.ready();
    const a = await embed('a', options);
    assert.is(a.value(), value);
    await a.put('k', 'v');
    await a.close();
    const again = await embed('a', options);
    await neighbor.close();
    assert.equal([again.value(), again.get('k')], [value, 'v']);
  });
}

testCluster('version 2 opens with entries, tombstones and members', async ({ embed }) => {
  const storage = createStorage(readSaved('version-2'));
  const a = await embed('a', { ...JOIN, storage });
  assert.equal([a.value(), a.members()], [3, ['a']], 'it has not heard of b yet');
  const { node } = await callJson(a, 'v1.NodeService/InspectNode');
  assert.is(node.neighbors[0].name, 'b');
  assert.equal(Object.fromEntries(a.entries()), { color: 'blue 🙂', empty: '' });
  const older = JSON.parse(readSaved('version-2'));
  older.name = 'b';
  older.entries = { writes: [['gone', 'old', 1, 1, 1]], heads: [] };
  const b = await embed('b', { ...JOIN, storage: createStorage(JSON.stringify(older)) });
  await a.gossip();
  assert.equal([...b.entries()], [...a.entries()]);
  assert.is(b.get('gone'), undefined);
});

/** A medium that holds at most `capacity` characters, counting the new text of a save beside the old one. */
function createDisk() {
  const disk = { text: null, capacity: Infinity, rewrites: 0, cutsBack: true };
  function take(more) {
    if ((disk.text ?? '').length + more.length > disk.capacity)
      throw new GossipError('failed', 'the disk is full', { reason: DISK_FULL });
    return more;
  }
  return Object.assign(disk, {
    load: () => disk.text,
    save(text) {
      disk.rewrites++;
      disk.text = take(text);
    },
    append: (text) => (disk.text += take(text)),
  });
}

testCluster(
  'a disk without room for a second copy takes writes, also after a restart',
  async ({ embed }) => {
    const storage = createDisk();
    const a = await embed('a', { storage });
    for (let key = 0; key < 20; key++) await a.put(`${key}`, LARGEST);
    storage.capacity = storage.text.length + 1000;
    assert.match((await errorOf(a.put('large', LARGEST))).message, 'the disk is full');
    // The save after its broadcast must fail too, or the next put would share it.
    await sleep(0);
    storage.capacity += 400_000;
    await a.put('small', 'v');
    const again = await embed('a', { storage, transport: createMemoryTransport() });
    await again.offer(3);
    const { rewrites } = storage;
    for (let key = 0; key < 20; key++) await again.delete(`${key}`);
    assert.is(storage.rewrites, rewrites);
    const last = await embed('a', { storage, transport: createMemoryTransport() });
    assert.equal([last.value(), ...last.entries().keys()], [3, 'large', 'small']);
  },
);

testCluster('a storage whose append has failed gets the whole text', async ({ embed }) => {
  const storage = createStorage();
  const a = await embed('a', { storage });
  await a.put('first', 'v');
  storage.append = (text) => {
    storage.texts.push(storage.load() + text.slice(0, 9));
    throw new Error('broken');
  };
  await a.put('second', 'v');
  const again = await embed('a', { storage, transport: createMemoryTransport() });
  assert.equal([...again.entries().keys()], ['first', 'second']);
});

test.run();
