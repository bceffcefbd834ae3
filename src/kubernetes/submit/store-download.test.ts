import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { archiveOf } from '../../analysis/results/archive/archive.fixture.ts';
import { memoryStorage, ownObjects } from '../../analysis/results/storage.fixture.ts';
import { render, spellOption } from '../../base/errors/index.ts';
import { manifestKey, runsCsv, runsCsvKey } from '../../simulator/results/index.ts';
import { storeDownload } from './store-download.ts';

const { folder, objects, rows } = ownObjects('own', ['a'], 2);
const MANIFEST = manifestKey(folder);
const RUNS = runsCsvKey(folder);
const IN_CLUSTER = { ...objects, [RUNS]: runsCsv(rows) };
const UNFINISHED = { ...objects, [MANIFEST]: `${objects[MANIFEST]}\n` };

/** Downloads into a storage that has `local`, and returns what was said and the manifest afterward. */
async function download(local) {
  const temporary = mkdtempSync(join(tmpdir(), 'gossip-download-'));
  const file = join(temporary, 'results.tar.gz');
  const storage = memoryStorage(local).storage;
  const said = [];
  writeFileSync(file, await archiveOf(Object.entries(IN_CLUSTER)));
  await storeDownload(file, storage, { notice: (text) => said.push(render(text, spellOption)) })
    .catch((error) => said.push(`${error.code}: ${error.message}`))
    .finally(() => rmSync(temporary, { recursive: true }));
  return { said: said.join(), manifest: new TextDecoder().decode(await storage.get(MANIFEST)) };
}

test('a first, a repeated and an interrupted download store the archive', async () => {
  for (const local of [{}, IN_CLUSTER, objects])
    assert.equal(await download(local), { said: '', manifest: objects[MANIFEST] });
});

test('a local simulation with the same outcomes is kept', async () => {
  const { said, manifest } = await download({ ...UNFINISHED, [RUNS]: runsCsv(rows) });
  assert.match(said, /^kept .* same outcomes/);
  assert.is(manifest, UNFINISHED[MANIFEST]);
});

test('unfinished or different local runs are an error, and stay as they are', async () => {
  for (const local of [UNFINISHED, { ...UNFINISHED, [RUNS]: runsCsv(rows.slice(1)) }]) {
    const { said, manifest } = await download(local);
    assert.match(said, /^input: .* nothing was overwritten.* "results"$/);
    assert.is(manifest, UNFINISHED[MANIFEST]);
  }
});

test.run();
