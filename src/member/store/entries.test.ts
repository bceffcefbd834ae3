import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  callJson,
  createStorage,
  errorOf,
  LARGEST,
  testCluster,
} from '../../node/cluster.fixture.ts';
import { until } from '../../server/within.fixture.ts';

const YEAR_MS = 365 * 24 * 3_600_000;

/** Starts a write while the clock shows another time. */
function writeAt(time, write) {
  const { now } = Date;
  Date.now = () => time;
  try {
    return write();
  } finally {
    Date.now = now;
  }
}

testCluster('nodes share entries without a turn, and report them', async ({ embed }) => {
  const changes = [];
  const a = await embed('a');
  const b = await embed('b', { onEntry: (...change) => changes.push(change) });
  for (const key of ['p/2', 'q', 'p/1']) await a.put(key, key.toUpperCase());
  await until(() => changes.length === 3);
  assert.equal([...b.entries('p/').values()], ['P/1', 'P/2']);
  assert.equal([b.get('q'), b.get('r'), b.members()], ['Q', undefined, ['a', 'b']]);
  await b.delete('q');
  await until(() => a.get('q') === undefined);
  assert.equal([...a.entries().keys()], ['p/1', 'p/2']);
  assert.equal(changes.slice(2), [
    ['p/1', 'P/1'],
    ['q', undefined],
  ]);
});

testCluster('onEntry may write and fail, and hears nothing of members', async (cluster) => {
  const keys = [];
  async function onEntry(key) {
    keys.push(key);
    if (key === 'echo') throw new Error('broken');
    await a.put('echo', key);
  }
  const a = await cluster.embed('a', { join: ['a:1'], onEntry });
  const b = await cluster.embed('b', { join: ['a:1'] });
  await b.gossip();
  await b.put('k', 'v');
  await until(() => b.get('echo') === 'k');
  assert.equal(
    [keys, [...a.entries().keys()]],
    [
      ['k', 'echo'],
      ['echo', 'k'],
    ],
  );
  assert.match(cluster.logOf('a'), /onEntry failed.*broken/);
});

testCluster('a wrong clock blocks no key', async ({ embed }) => {
  const a = await embed('a');
  const b = await embed('b');
  for (const time of [Date.now() + YEAR_MS, 8.64e15, 0, -YEAR_MS]) {
    await writeAt(time, () => a.put('k', 'wrong clock'));
    await a.gossip();
    await until(() => b.get('k') === 'wrong clock');
    await b.delete('k');
    await until(() => a.get('k') === undefined);
  }
  assert.equal([a.entries().size, b.entries().size], [0, 0]);
});

testCluster('a wrong clock does not raise the stamps of other keys', async ({ embed }) => {
  const a = await embed('a');
  const b = await embed('b');
  await writeAt(Date.now() + YEAR_MS, () => a.put('other', 'v'));
  await Promise.all([
    writeAt(1000, () => a.put('k', 'earlier')),
    writeAt(2000, () => b.put('k', 'later')),
  ]);
  await until(() => a.get('k') === b.get('k'));
  assert.is(a.get('k'), 'later');
});

testCluster('refuses an invalid key or value', async ({ embed }) => {
  const a = await embed('a');
  for (const [key, value, problem] of [
    ['', 'v', 'key is missing or empty'],
    ['é'.repeat(513), 'v', 'key has 1,026 bytes: shorten it to 1,024 bytes'],
    ['k', `${LARGEST.slice(1)}é`, 'value has 65,537 bytes: shorten it to 65,536 bytes'],
    ['k\0', 'v', 'U+0000'],
    ['\uDC00', 'v', 'key has a lone surrogate'],
    ['k', '🙂'[0], 'value has a lone surrogate'],
    ['k', 7, 'value is no string'],
    ['k', undefined, 'value is missing'],
  ]) {
    const error = await errorOf(a.put(key, value));
    assert.match(error.message, problem);
    assert.is(error.code, 'input');
  }
  await a.put('é'.repeat(512), LARGEST);
  assert.is(a.entries().size, 1);
});

testCluster('a full store refuses only local writes that grow it', async ({ embed }) => {
  const a = await embed('a');
  for (let index = 0; index < 255; index++) await a.put(`${index}`, LARGEST);
  const full = await errorOf(a.put('255', LARGEST));
  assert.match(full.message, 'more than 16,777,216 bytes');
  assert.is(full.code, 'failed');
  const b = await embed('b');
  await Promise.all(['x', 'y', 'z'].map((key) => b.put(key, LARGEST)));
  await until(() => a.entries().size === 258);
  await errorOf(a.put('small', ''));
  await a.put('0', LARGEST.toUpperCase());
  for (const key of ['unknown', 'x', 'y', 'z']) await a.delete(key);
  await a.put('small', '');
});

testCluster('refuses an invalid lifetime', async ({ embed }) => {
  const a = await embed('a');
  for (const [options, problem] of [
    ...['30', '0s', '-1s', '', '1d', '87601h', '0.1ms'].map((ttl) => [{ ttl }, `ttl is "${ttl}"`]),
    [{ ttl: 30 }, 'ttl is no string'],
    [{ ttlMs: 30 }, 'unknown field "ttlMs"'],
    [{ ephemeral: 'false' }, 'ephemeral is no boolean'],
    ['30s', 'options is no object'],
    [new Map([['ttl', '30s']]), 'options is no object'],
  ]) {
    const error = await errorOf(a.put('k', 'v', options));
    assert.match(error.message, problem);
    assert.is(error.code, 'input');
  }
  assert.is(a.entries().size, 0);
});

testCluster('a batch applies whole with one save, or not at all', async ({ embed }) => {
  const storage = createStorage();
  const changes = [];
  const a = await embed('a', { storage, onEntry: (...change) => changes.push(change.join()) });
  const toPuts = (keys, value = 'v') => keys.map((key) => ({ key, value }));
  await a.write({ puts: toPuts(['p/1', 'p/2', 'q']) });
  const tooMuch = toPuts(
    Array.from({ length: 256 }, (_, key) => `${key}`),
    LARGEST,
  );
  for (const [batch, problem] of [
    [{ puts: toPuts(['new', '']) }, 'puts[1].key is missing'],
    [{ puts: [{ key: 'k', value: 'v', tll: '1s' }] }, 'puts[0] has the unknown field "tll"'],
    [{ deletes: [{ key: 'q' }, {}] }, 'deletes[1].key is missing'],
    [{ deletes: ['q'] }, 'deletes[0] is no object'],
    [{ puts: tooMuch }, 'more than 16,777,216 bytes'],
    [{ deletes: Array(10_001).fill({ key: 'q' }) }, 'has 10,001 changes'],
    [{ put: [] }, 'unknown field "put"'],
  ])
    assert.match((await errorOf(a.write({ deletes: [{ key: 'q' }], ...batch }))).message, problem);
  await a.write({ puts: toPuts(['p/2', 'p/3'], 'new'), deletes: [{ prefix: 'p/' }] });
  assert.equal(changes.slice(3), ['p/1,', 'p/2,new', 'p/3,new']);
  assert.is(storage.texts.length, 2);
});

testCluster('deletes by a prefix only if that is unambiguous', async ({ embed }) => {
  const a = await embed('a');
  for (const key of ['p', 'p/1', 'p/2', 'q']) await a.put(key, 'v');
  for (const [request, problem] of [
    [{ prefix: 'p/', key: 'q' }, 'key cannot be combined with prefix'],
    [{ prefix: '', key: 'q' }, 'key cannot be combined with prefix'],
    [{ all: true, key: 'q' }, 'key cannot be combined with all'],
    [{ prefix: '' }, 'set all to true'],
    [{ all: 'false' }, 'set all to true'],
    [{ prefix: undefined }, 'key is missing'],
    [undefined, 'key is missing'],
  ])
    assert.match((await errorOf(a.delete(request))).message, problem);
  await a.delete({ prefix: 'p/' });
  assert.equal([...a.entries().keys()], ['p', 'q']);
  await a.delete({ prefix: '', all: true });
  assert.is(a.entries().size, 0);
});

testCluster(
  'a large delete by prefix lets calls through, and spares their keys',
  async ({ embed }) => {
    const a = await embed('a');
    const keys = Array.from({ length: 10_001 }, (_, index) => `p/${10_000 + index}`);
    await a.write({ puts: keys.slice(1).map((key) => ({ key, value: 'old' })) });
    await a.put(keys[0], 'old');
    const refusal = await errorOf(a.write({ deletes: [{ prefix: 'p/' }] }));
    assert.match(refusal.message, 'cover more than 10,000 keys');
    const deleting = a.delete({ prefix: 'p/' });
    await new Promise((resolve) => setTimeout(resolve));
    assert.is(a.get(keys.at(-1)), 'old');
    await a.put(keys.at(-1), 'new');
    await deleting;
    assert.equal([...a.entries()], [[keys.at(-1), 'new']]);
  },
);

testCluster('a write needs an open node that has a period', async ({ embed }) => {
  const a = await embed('a');
  await a.close();
  for (const write of [a.put, a.delete])
    assert.is((await errorOf(write('k', 'v'))).message, 'the node a is closed');
  const b = await embed('b', { period: undefined });
  assert.match((await errorOf(b.put('k', 'v'))).message, 'start b with period');
  assert.throws(() => b.get('k'), /start b with period/);
});

testCluster('a node without neighbors counts its turns', async ({ embed }) => {
  const alone = await embed('a', { join: ['a'], isNew: true });
  for (let turn = 0; turn < 3; turn++) await alone.gossip();
  assert.is((await callJson(alone, 'v1.NodeService/InspectNode')).node.turns, 3);
});

test.run();
