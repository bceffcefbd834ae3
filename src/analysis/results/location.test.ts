import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { Storage } from '../../storage/index.ts';
import { openResults } from './location.ts';
import { memoryStorage, ownObjects, publishedObjects } from './storage.fixture.ts';

const PUBLISHED = 'sim-wf-18946627-0e7d-45dd-8abb-66cb11d4e211';
const own = ownObjects('own', ['a'], 2);
const unfinished = Object.fromEntries(
  Object.entries(own.objects).filter(([key]) => !key.endsWith('manifest.json')),
);

/** Opens paths below one storage. */
function opener(root: string, objects: Readonly<Record<string, string>>) {
  return async (where: string): Promise<Storage> => {
    const path = where.replace(/\/+$/, '');
    const below = (key: string) => `${root}/${key}`.startsWith(`${path}/`);
    const inside = Object.entries(objects).filter(([key]) => below(key));
    const relative = inside.map(([key, text]) => [`${root}/${key}`.slice(path.length + 1), text]);
    return { ...memoryStorage(Object.fromEntries(relative)).storage, describe: () => where };
  };
}

async function opened(where: string, root: string, objects: Readonly<Record<string, string>>) {
  const { storage, folder } = await openResults(where, opener(root, objects));
  return [storage.describe(), folder];
}

test('distinguishes a storage from the folder of one simulation', async () => {
  const objects = { ...own.objects, ...publishedObjects(PUBLISHED) };
  for (const root of ['results', './some/results', '/results', 's3://bucket', 's3://bucket/a/b']) {
    assert.equal(await opened(root, root, objects), [root, null]);
    assert.equal(await opened(`${root}/${own.folder}`, root, objects), [root, own.folder]);
    assert.equal(await opened(`${root}/${PUBLISHED}/`, root, objects), [root, PUBLISHED]);
    assert.equal(await opened(`${root}/none`, root, objects), [`${root}/none`, null]);
  }
});

test('recognizes storages and simulations by their contents, not by their names', async () => {
  for (const root of ['own-results', 'own-12345678', 'sim-wf-20261123']) {
    for (const objects of [own.objects, unfinished, publishedObjects(PUBLISHED)]) {
      assert.equal(await opened(root, root, objects), [root, null]);
    }
  }
  const renamed = { 'mine/manifest.json': '{}' };
  assert.equal(await opened('results/mine', 'results', renamed), ['results', 'mine']);
  assert.equal(await opened(`results/${own.folder}`, 'results', unfinished), [
    'results',
    own.folder,
  ]);
  // A bucket that directly contains a simulation cannot contain another one.
  assert.equal(await opened('s3://mine', 's3:/', renamed), ['s3://mine', null]);
});

test.run();
