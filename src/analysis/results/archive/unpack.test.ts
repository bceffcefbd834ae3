import { createWriteStream, mkdtempSync, readdirSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { pack as packTar } from 'tar-stream';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { leaseKey, runsCsv, runsCsvKey } from '../../../simulator/results/index.ts';
import type { Storage } from '../../../storage/index.ts';
import { findSimulations } from '../simulations.ts';
import { all, memoryStorage, ownObjects, publishedObjects } from '../storage.fixture.ts';
import { archiveOf, type Entry } from './archive.fixture.ts';
import { readArchive } from './archive.ts';
import { packInto } from './pack.ts';
import { unpackSimulation } from './unpack.ts';

const MAX = 1e8;
const never = new AbortController().signal;
const folder = mkdtempSync(join(tmpdir(), 'gossip-archive-'));
test.after(() => rm(folder, { recursive: true, maxRetries: 5 }));

let files = 0;
const newFile = () => join(folder, `${files++}.tar.gz`);

/** Writes an archive with these entries, which may be invalid or hostile. */
async function archive(...entries: Entry[]): Promise<string> {
  const file = newFile();
  writeFileSync(file, await archiveOf(entries));
  return file;
}

function whole() {
  const { folder: top, objects, rows } = ownObjects('own', ['a', 'b'], 2);
  return { top, objects: { ...objects, [runsCsvKey(top)]: runsCsv(rows) } };
}

/** Packs the simulation in a folder, and returns the number of its objects. */
async function pack(
  storage: Storage,
  top: string,
  file: string,
  notice: (text: string) => void = assert.unreachable,
) {
  const wanted = { folder: top, simulations: null, algorithms: null };
  const [simulation] = await all(findSimulations(storage, wanted, assert.unreachable));
  return packInto(storage, simulation, createWriteStream(file), { signal: never, notice });
}

async function packed(objects: Record<string, string>, top: string): Promise<string> {
  const file = newFile();
  const count = await pack(memoryStorage(objects).storage, top, file);
  assert.is(count, Object.keys(objects).length);
  return file;
}

const texts = (held: ReadonlyMap<string, Uint8Array>) =>
  Object.fromEntries([...held].map(([key, bytes]) => [key, Buffer.from(bytes).toString()]));

async function refused(file: string, storage: Storage, ...words: (string | RegExp)[]) {
  const error = await unpackSimulation(file, storage, MAX).then(
    () => assert.unreachable(`${words} must be refused`),
    (error) => error,
  );
  assert.is(error.code, 'input', String(error.stack));
  for (const word of words) assert.match(error.message, word);
}

test('restores our simulations and published ones unchanged, including large objects', async () => {
  const { top, objects } = whole();
  const large = {
    ...objects,
    [`${top}/a/run-1/own_node_value_history.json`]: 'é '.repeat(1_000_000),
  };
  const published = 'sim-wf-18946627-0e7d-45dd-8abb-66cb11d4e211';
  for (const [name, of] of [
    [top, large],
    [published, publishedObjects(published)],
  ] as const) {
    const { storage, held } = memoryStorage();
    const file = await packed(of, name);
    const count = Object.keys(of).length;
    const first = await unpackSimulation(file, storage, MAX);
    assert.equal([first.folder, first.written, first.found], [name, count, 0]);
    assert.equal(texts(held), of);
    const second = await unpackSimulation(file, storage, MAX);
    assert.equal([second.written, second.found], [0, count]);
  }
  assert.ok(readdirSync(folder).every((name) => name.endsWith('.tar.gz')));
});

test('packs only the given simulation', async () => {
  const { top, objects } = whole();
  const file = newFile();
  const lease = leaseKey(top, { workers: 3, worker: 1, stretch: 0, holder: '0123abcd' });
  const note = `${top}/a/note.txt`;
  const more = { [`${top}-2/x`]: 'x', x: 'x', [lease]: '', [note]: 'x' };
  const { storage } = memoryStorage({ ...objects, ...more });
  const notices: string[] = [];
  const count = await pack(storage, top, file, (text) => void notices.push(text));
  assert.is(count, Object.keys(objects).length);
  assert.equal(notices, [`${note} is not packed: it is not part of a simulation's results`]);
});

test('packing a simulation during a run includes a mark only with the objects of its run', async () => {
  const { folder: top, objects, rows } = ownObjects('own', ['0', 'a'], 2);
  const table = { [runsCsvKey(top)]: runsCsv(rows) };
  const everything = Object.entries({ ...objects, ...table });
  // The order of a runner: the mark of a run after its objects, and runs.csv at the end.
  const rank = ([key]: Entry) =>
    `${key}`.endsWith('runs.csv') ? 2 : /_run/.test(`${key}`) ? 1 : 0;
  const late = everything
    .filter(([key]) => /run-2|runs\.csv/.test(key))
    .sort((a, b) => rank(a) - rank(b));
  for (let moment = 0; moment < 40; moment++) {
    const { storage } = memoryStorage(
      Object.fromEntries(everything.filter((of) => !late.includes(of))),
    );
    let now = 0;
    const tick = async () => {
      if (now++ !== moment) return;
      for (const [key, text] of late) await storage.put(key, text);
    };
    const simulated: Storage = {
      ...storage,
      async get(key) {
        await tick();
        return storage.get(key);
      },
      async *list(prefix) {
        let last = '';
        // Simulates a listing in pages: it includes new keys after the current page, but not before it.
        for (;;) {
          await tick();
          const next = await first(storage.list(prefix), (key) => key > last);
          if (next === null) return;
          last = next;
          yield next;
        }
      },
    };
    const file = newFile();
    await pack(simulated, top, file);
    const { storage: there, held } = memoryStorage();
    await unpackSimulation(file, there, MAX);
    for (const [key] of everything) {
      if (!held.has(key)) continue;
      if (key.endsWith('_run.json')) {
        assert.ok(held.has(key.replace('_gossip/', '').replace('_run.json', '_summary.json')), key);
      }
      if (key.endsWith('runs.csv')) assert.is(held.size, everything.length);
    }
    assert.ok(held.size >= everything.length - late.length);
  }
});

async function first(keys: AsyncIterable<string>, is: (key: string) => boolean) {
  for await (const key of keys) if (is(key)) return key;
  return null;
}

test('writes marks after the objects of their runs, regardless of the order in the archive', async () => {
  const { top, objects } = whole();
  const entries = Object.entries(objects);
  for (const order of [entries, entries.toReversed(), entries.toSorted()]) {
    const { storage } = memoryStorage();
    const written: string[] = [];
    await unpackSimulation(
      await archive(...order),
      {
        ...storage,
        put(key, ...more) {
          written.push(key);
          return storage.put(key, ...more);
        },
      },
      MAX,
    );
    assert.is(written[0], `${top}/manifest.json`);
    assert.is(written.at(-1), runsCsvKey(top));
    const kinds = written.map((key) => (key.endsWith('_run.json') ? 'mark' : 'other'));
    assert.is(kinds.indexOf('mark'), written.length - 1 - 4);
    assert.is(kinds.lastIndexOf('other'), written.length - 1);
  }
});

test('an interrupted import is listed as incomplete, and the next import completes it', async () => {
  const { top, objects } = whole();
  const file = await packed(objects, top);
  const count = Object.keys(objects).length;
  for (let end = 0; end < count; end++) {
    const { storage, held } = memoryStorage();
    let left = end;
    const broken: Storage = {
      ...storage,
      async put(...what) {
        if (left-- <= 0) throw new Error('the power is off');
        return storage.put(...what);
      },
    };
    await unpackSimulation(file, broken, MAX).then(
      () => assert.unreachable(),
      () => {},
    );
    for (const key of held.keys()) {
      if (!key.endsWith('_run.json')) continue;
      const summary = key.replace('_gossip/', '').replace('_run.json', '_summary.json');
      assert.ok(held.has(summary), `${key} without ${summary}`);
    }
    const wanted = { folder: null, simulations: null, algorithms: null };
    const listed = await all(findSimulations(storage, wanted, assert.unreachable));
    const marks = [...held.keys()].filter((key) => key.endsWith('_run.json')).length;
    assert.equal(
      listed.map(({ finished, runs, hasRunsCsv }) => [finished, runs, hasRunsCsv]),
      end === 0 ? [] : [[marks, 4, false]],
    );
    await unpackSimulation(file, storage, MAX);
    assert.equal(texts(held), objects);
  }
});

test('an import never replaces an existing object by a different one', async () => {
  const { top, objects } = whole();
  const file = await packed(objects, top);
  for (const key of Object.keys(objects)) {
    const { storage, held } = memoryStorage({ [key]: 'mine' });
    await refused(file, storage, key, 'differs', 'nothing was overwritten');
    assert.equal(texts(held), { [key]: 'mine' });
  }
  const times = { [`${top}/timings.csv`]: '1' };
  const { storage, held } = memoryStorage({ [`${top}/timings.csv`]: '2' });
  await unpackSimulation(await packed({ ...objects, ...times }, top), storage, MAX);
  assert.is(texts(held)[`${top}/timings.csv`], '2');
});

test('rejects hostile archives without writing any object', async () => {
  const { top, objects } = whole();
  const honest: Entry[] = Object.entries(objects);
  const { storage, held } = memoryStorage();
  const bad = async (entries: Entry[], ...words: (string | RegExp)[]) => {
    // At the start and at the end, since valid objects before it must not be written either.
    await refused(await archive(...entries, ...honest), storage, ...words);
    await refused(await archive(...honest, ...entries), storage, ...words);
  };
  for (const name of [
    '../x',
    `${top}/../../x`,
    '/etc/x',
    `${top}//x`,
    `${top}/./x`,
    `../${top}/x`,
  ]) {
    await bad([[name, 'x']], 'is not a valid object key');
  }
  for (const name of [`${top}/a\\..\\x`, `${top}/${'y'.repeat(1100)}`]) {
    await bad([[name, 'x']], 'is not a valid object key');
  }
  for (const type of ['symlink', 'link', 'fifo', 'character-device', 'block-device'] as const) {
    await bad([[{ name: `${top}/x`, type, linkname: '/etc/passwd' }]], 'is not a file', type);
  }
  await bad([['elsewhere/x', 'x']], 'is not in the folder');
  await bad([['x', 'x']], 'is not in the folder');
  assert.is(held.size, 0);
});

test('rejects files that are not archives of exactly one simulation', async () => {
  const { top, objects } = whole();
  const { storage, held } = memoryStorage();
  await refused(await archive(), storage, 'contains no simulation');
  await refused(await archive([`${top}/x`, 'x']), storage, 'contains no simulation');
  const renamed = Object.entries(objects).map(
    ([key, text]): Entry => [key.replace(top, 'new'), text],
  );
  await refused(await archive(...renamed), storage, '"new"', top);
  await refused(await archive(['other-1/g/sim_summary.json', '{}']), storage, '"other-1"');
  const file = newFile();
  for (const bytes of [Buffer.from('x'), Buffer.alloc(0), gzipSync('x'.repeat(2000))]) {
    writeFileSync(file, bytes);
    await refused(file, storage, 'is incomplete, or was not created by the command');
  }
  await refused(join(folder, 'none'), storage, 'there is no such file');
  assert.is(held.size, 0);
});

test('rejects an archive that was truncated anywhere', async () => {
  const { top, objects } = whole();
  const bytes = gunzipSync(await readAll(await packed(objects, top)));
  const { storage, held } = memoryStorage();
  const file = newFile();
  const compressed = gzipSync(bytes);
  for (const part of [0.2, 0.5, 0.9, 0.999]) {
    writeFileSync(file, compressed.subarray(0, Math.floor(part * compressed.length)));
    await refused(file, storage, 'is incomplete, or was not created by the command');
    writeFileSync(
      file,
      gzipSync(bytes.subarray(0, Math.floor((part * bytes.length) / 512) * 512 - 100)),
    );
    await refused(file, storage, 'is incomplete, or was not created by the command');
  }
  assert.is(held.size, 0);
});

test('stops unpacking a file at the size limit', async () => {
  const { top, objects } = whole();
  const { storage, held } = memoryStorage();
  const large = { [`${top}/a/run-1/own_node_value_history.json`]: 'x'.repeat(3e6) };
  const bomb = await archive(...Object.entries({ ...objects, ...large }));
  const error = await unpackSimulation(bomb, storage, 2e6).catch((error) => error);
  assert.match(error.message, /unpacks to more than 0\.002 GB.*"maxSize"/);
  // Also for bytes after the end of the archive.
  const tail = newFile();
  const tar = gunzipSync(await readAll(await packed(objects, top)));
  writeFileSync(tail, gzipSync(Buffer.concat([tar, Buffer.alloc(30e6)])));
  await refused(tail, storage, 'too much overhead (data outside its files');
  // Also for a false size in the header.
  const claim = packTar();
  claim.entry({ name: `${top}/x`, size: 2 ** 33 });
  for await (const header of claim) {
    writeFileSync(tail, gzipSync(header as Buffer));
    break;
  }
  await refused(tail, storage, 'bytes, but a file in an archive can have at most');
  assert.is(held.size, 0);
  await unpackSimulation(bomb, storage, MAX);
});

test('skips objects of an archive that are not read', async () => {
  const file = await archive(
    ['a/b', 'x'.repeat(5000)],
    [{ name: 'a/c', type: 'directory' }],
    ['a/d', 'y'],
  );
  const keys: string[] = [];
  for await (const object of readArchive(file, MAX)) {
    keys.push(object.key);
    if (object.key === 'a/d')
      assert.is(Buffer.concat(await Array.fromAsync(object.pieces)).toString(), 'y');
  }
  assert.equal(keys, ['a/b', 'a/d']);
  for await (const { key } of readArchive(file, MAX)) {
    assert.is(key, 'a/b');
    break;
  }
});

async function readAll(file: string): Promise<Buffer> {
  const { readFile } = await import('node:fs/promises');
  return readFile(file);
}

test.run();
