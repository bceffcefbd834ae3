import { rmSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { archiveOf, type Entry } from '../../../analysis/results/archive/archive.fixture.ts';
import { runMarked } from '../across-commands/marked-strategy.fixture.ts';
import { filesBelow, gossip } from '../command.fixture.ts';

const { folder, objects: honest, top } = await runMarked();
const results = join(folder, 'results');
test.after(() => rm(folder, { recursive: true, maxRetries: 5 }));

/** Imports an archive and returns the result. All written files are in `results`. */
async function imported(bytes: Uint8Array) {
  const archive = join(folder, 'archive.tar.gz');
  writeFileSync(archive, bytes);
  const before = filesBelow(folder);
  const said = await gossip('results', 'import', archive, '--results', results);
  const written = filesBelow(results);
  rmSync(results, { recursive: true, force: true });
  assert.equal(filesBelow(folder), before);
  return { ...said, written };
}

/** Returns the valid archive with additional entries at its end. */
const more = (...entries: Entry[]) => archiveOf([...Object.entries(honest), ...entries]);
/** Returns the valid archive with an additional object. */
const withKey = (key: string, content = 'x') => more([key, content]);

/** Returns the valid archive with a change in the object whose key has this ending. */
function changed(end: string, change: (text: string) => string | Uint8Array) {
  const entries = Object.entries(honest);
  const index = entries.findIndex(([key]) => key.endsWith(end));
  const [key, text] = entries[index];
  assert.is.not(change(text), text, `${key} is as it was`);
  return archiveOf(entries.with(index, [key, change(text)] as [string, string]));
}

const inManifest = (from: string | RegExp, to: string) =>
  changed('manifest.json', (text) => text.replace(from, to));

const HOSTILE: Readonly<Record<string, [make: () => Promise<Uint8Array>, says: string | RegExp]>> =
  {
    'a path that leads out': [() => withKey('../x'), 'is not a valid object key'],
    'a path that leads out from inside': [
      () => withKey(`${top}/../../x`),
      'is not a valid object key',
    ],
    'an absolute path': [() => withKey('/tmp/x'), 'is not a valid object key'],
    'a path of Windows': [() => withKey(`${top}/a\\..\\..\\x`), 'is not a valid object key'],
    'an empty folder name': [() => withKey(`${top}//x`), 'is not a valid object key'],
    'a long name': [() => withKey(`${top}/${'y'.repeat(2000)}`), 'is not a valid object key'],
    'a name with control characters': [
      () => withKey(`${top}/ring/\u001b[2J`),
      'does not belong to the simulation',
    ],
    'a name with a right-to-left override': [
      () => withKey(`${top}/ring/\u202egnp`),
      'does not belong to the simulation',
    ],
    'a name that differs in its case': [
      () => withKey(`${top}/RUNS.csv`),
      'does not belong to the simulation',
    ],
    'the name of a temporary file': [
      () => withKey(`${top}/.gossip-01234567-1-0123456789ab.tmp`),
      'does not belong to the simulation',
    ],
    'an object outside of the folder': [() => withKey('x'), 'is not in the folder'],
    'a second simulation': [
      () => withKey('other-1/manifest.json', honest[`${top}/manifest.json`]),
      'is not in the folder',
    ],
    'code in the folder': [() => withKey(`${top}/second.js`), 'does not belong to the simulation'],
    'code beside the strategy': [
      () => withKey(`${top}/_gossip/_strategies/second.js`),
      'does not belong to the simulation',
    ],
    'settings for the strategy': [
      () => withKey(`${top}/_gossip/_strategies/package.json`),
      'does not belong to the simulation',
    ],
    'a lease': [
      () => withKey(`${top}/_gossip/_lease-1-0-0-01234567`),
      'does not belong to the simulation',
    ],
    'an unused graph': [
      () => withKey(`${top}/_gossip/star/graph.json`),
      'does not belong to the simulation',
    ],
    'a run outside the simulation': [
      () => withKey(`${top}/ring/run-3/ring-first_summary.json`),
      'does not belong to the simulation',
    ],
    'a run under another number': [
      () => withKey(`${top}/ring/run-01/ring-first_summary.json`),
      'does not belong to the simulation',
    ],
    'a run from another simulation': [
      () => withKey(`${top}/ring/run-1/other_summary.json`),
      'does not belong to the simulation',
    ],
    'an object twice': [() => withKey(`${top}/runs.csv`), 'twice'],
    'a symbolic link': [
      () => more([{ name: `${top}/ring`, type: 'symlink', linkname: '/' }]),
      'is not a file',
    ],
    'a hard link': [
      () => more([{ name: `${top}/x`, type: 'link', linkname: '/etc/passwd' }]),
      'is not a file',
    ],
    'a pipe': [() => more([{ name: `${top}/x`, type: 'fifo' }]), 'is not a file'],
    'a device': [() => more([{ name: `${top}/x`, type: 'block-device' }]), 'is not a file'],
    'no manifest': [
      () => archiveOf(Object.entries(honest).filter(([key]) => !key.endsWith('manifest.json'))),
      'does not belong to the simulation',
    ],
    'a run without manifest and summary': [
      () => {
        const left = /manifest|first\.js$|run-1\/ring-first_summary/;
        return archiveOf(Object.entries(honest).filter(([key]) => !left.test(key)));
      },
      'nor a manifest',
    ],
    'an invalid manifest': [() => changed('manifest.json', () => '{}'), 'is not a valid manifest'],
    'a manifest of another folder': [
      () => inManifest(/"id": "\w+"/, '"id": "01234567"'),
      'the folder in the archive is',
    ],
    'a path as the name of the simulation': [
      () => inManifest('"ring-first"', '"../ring-first"'),
      'simulation: it must be a name',
    ],
    'a path as the name of a graph': [
      () => inManifest('"name": "ring"', '"name": ".."'),
      'name: it must be a name',
    ],
    'a strategy with the same name as another file': [
      () => inManifest('first.js', '.bashrc'),
      'strategy.file',
    ],
    'a strategy that was edited': [
      () => changed('first.js', (code) => `${code};`),
      'does not match the hash that the manifest records for this strategy',
    ],
    'a row that is not JSON': [
      () => changed('run-2/ring-first_run.json', (text) => text.slice(9)),
      'is not JSON',
    ],
    'a row of another run': [
      () => changed('run-2/ring-first_run.json', (text) => text.replace('"run":2', '"run":1')),
      'expected run 2',
    ],
    'a row of a different seed': [
      () => changed('run-2/ring-first_run.json', (text) => text.replace('"seed":1', '"seed":2')),
      'seed 2',
    ],
    'an invalid summary': [
      () => changed('run-1/ring-first_summary.json', () => '[]'),
      'is not a valid run summary',
    ],
    'an incomplete table': [() => changed('runs.csv', (text) => text.slice(0, -20)), 'is invalid'],
    'binary data instead of text': [
      () => changed('history.json', () => Buffer.alloc(9)),
      'is not text',
    ],
    'names of several megabytes': [
      () => more([{ name: `${top}/x`, pax: { comment: 'x'.repeat(3e6) } }]),
      'too much overhead (data outside its files',
    ],
    'data after its end': [
      async () => gzipSync(Buffer.concat([gunzipSync(await more()), Buffer.alloc(3e6)])),
      'too much overhead (data outside its files',
    ],
    'a missing end': [
      async () => (await more()).subarray(0, -100),
      'is incomplete, or was not created by the command',
    ],
    'the content of a script': [
      async () => Buffer.from('#!/bin/sh\n'),
      'is incomplete, or was not created by the command',
    ],
  };

test('imports a valid archive completely without running its strategy', async () => {
  const { code, stderr, written } = await imported(await more());
  assert.is(code, 0, stderr);
  assert.equal(written, honest);
});

for (const [what, [make, says]] of Object.entries(HOSTILE)) {
  test(`rejects an archive with ${what}, and writes and runs nothing of it`, async () => {
    const { code, stdout, stderr, written } = await imported(await make());
    assert.equal([code, stdout, written], [2, '', {}], stderr);
    assert.match(stderr, says);
    assert.is(stderr.trimEnd().split('\n').length, 1, stderr);
  });
}

test.run();
