import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { createDiskCache } from './disk-cache.ts';

const test = suite('disk cache', { folder: '' });

test.before.each((context) => {
  context.folder = mkdtempSync(join(tmpdir(), 'gossip-cache-'));
});
test.after.each(({ folder }) => rmSync(folder, { recursive: true }));

test('reads a value back unchanged, even in another process', ({ folder }) => {
  const below = join(folder, 'not', 'there');
  const value = { scores: Float64Array.of(0.1, 2.5), by: Uint32Array.of(7), reason: null };
  createDiskCache(below, 1e6).write('a key', value);
  const read = createDiskCache(below, 1e6).read('a key') as typeof value;
  assert.equal(read, value);
  assert.is(read.scores.buffer.byteLength, 16, 'an array has a buffer of its own');
  assert.is(createDiskCache(below, 1e6).read('another key'), undefined);
});

test('treats truncated and changed files as missing', ({ folder }) => {
  const cache = createDiskCache(folder, 1e6);
  cache.write('key', new Float64Array(100));
  const file = join(folder, readdirSync(folder)[0]);
  const bytes = readFileSync(file);
  const changed = Buffer.from(bytes);
  changed[500] ^= 1;
  for (const wrong of [changed, bytes.subarray(0, 700), bytes.subarray(0, 5), Buffer.alloc(0)]) {
    writeFileSync(file, wrong);
    assert.is(cache.read('key'), undefined);
  }
  cache.write('key', 'again');
  assert.is(cache.read('key'), 'again');
});

test('removes the least recently used value, and keeps unrelated files', ({ folder }) => {
  const cache = createDiskCache(folder, 3000);
  const own = join(folder, 'thesis.txt');
  writeFileSync(own, 'x'.repeat(5000));
  const isThere = (key: string) => cache.read(key) !== undefined;
  const thousand = new Uint8Array(900);
  for (const key of ['a', 'b', 'c']) cache.write(key, thousand);
  for (const name of readdirSync(folder)) utimesSync(join(folder, name), 1, 1);
  assert.ok(isThere('a'));
  assert.ok(isThere('c'));
  cache.write('d', thousand);
  assert.equal(['a', 'b', 'c', 'd'].map(isThere), [true, false, true, true]);
  cache.write('too large', new Uint8Array(3000));
  assert.equal(['a', 'c', 'd', 'too large'].map(isThere), [true, true, true, false]);
  assert.ok(existsSync(own));
  assert.is(readdirSync(folder).length, 4, 'nothing is left half written');
});

test('ignores a folder that is not writable', ({ folder }) => {
  writeFileSync(join(folder, 'file'), '');
  const cache = createDiskCache(join(folder, 'file', 'below'), 1e6);
  cache.write('key', 1);
  assert.is(cache.read('key'), undefined);
});

test.run();
