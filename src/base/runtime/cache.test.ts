import { setImmediate, setTimeout } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createCache } from './cache.ts';

/** Creates a cache of texts with their length as weight, and records the created texts. */
function texts(most: number, age?: number) {
  const made: string[] = [];
  const cache = createCache<string>({ most, sizeOf: ({ length }) => length, age });
  const get = (key: string) =>
    cache.get(key, async () => {
      made.push(key);
      await setImmediate();
      return key;
    });
  return { made, get, cache };
}

test('creates a value once, even for concurrent calls', async () => {
  const { made, get } = texts(10);
  assert.equal(await Promise.all([get('a'), get('a'), get('b')]), ['a', 'a', 'b']);
  await get('a');
  assert.equal(made, ['a', 'b']);
});

test('evicts the least recently used value first, and does not keep values over the limit', async () => {
  const { made, get } = texts(4);
  await get('aa');
  await get('bb');
  await get('aa');
  await get('cc');
  await get('aa');
  assert.equal(made, ['aa', 'bb', 'cc']);
  await get('bb');
  assert.equal(made, ['aa', 'bb', 'cc', 'bb']);
  await get('heavy');
  await get('heavy');
  assert.equal(made.slice(4), ['heavy', 'heavy']);
});

test('does not evict values that are still being created', async () => {
  const { made, get } = texts(1);
  const waiting = get('a');
  await Promise.all([get('b'), get('c'), waiting, get('a')]);
  assert.is(made.filter((key) => key === 'a').length, 1);
});

test('all concurrent calls get an error, and the next call tries again', async () => {
  const cache = createCache<number>({ most: 9, sizeOf: () => 1 });
  let tries = 0;
  const fail = async () => {
    tries++;
    throw new Error('no');
  };
  const results = await Promise.allSettled([cache.get('a', fail), cache.get('a', fail)]);
  assert.equal(
    results.map(({ status }) => status),
    ['rejected', 'rejected'],
  );
  assert.is(tries, 1);
  assert.is(await cache.get('a', async () => 2), 2);
});

test('creates expired values again', async () => {
  const { made, get } = texts(10, 1);
  await get('a');
  await setTimeout(10);
  await get('a');
  assert.equal(made, ['a', 'a']);
});

test.run();
