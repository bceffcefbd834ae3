import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../base/needs.fixture.ts';
import { floodModule } from '../../simulator/programs/programs.fixture.ts';
import { compare, GossipError, simulate } from '../library/index.ts';
import { loadProgram } from './programs.ts';

const bytes = await floodModule();
const folder = mkdtempSync(join(tmpdir(), 'gossip-programs-'));
const file = join(folder, 'mine.wasm');
writeFileSync(file, bytes);
test.after(() => rmSync(folder, { recursive: true }));

const OPTIONS = { nodes: 12, latency: '20ms', items: 2, repetitions: 2, seed: 1 };

needs(test, 'Node 24')(
  'a path, a URL and bytes give the same rows, without unknown duplicates',
  async () => {
    const all = [];
    for (const source of [file, pathToFileURL(file), bytes, bytes.slice().buffer]) {
      const protocols = { mine: await loadProgram(source) };
      all.push((await simulate({ ...OPTIONS, protocol: 'mine', protocols })).rows);
    }
    for (const rows of all) assert.equal(rows, all[0]);
    assert.is(all[0][0].delivered, 1);
    assert.not('duplicates' in all[0][0]);
  },
);

needs(test, 'Node 24')('compares a program with a built-in protocol', async () => {
  const protocols = { mine: await loadProgram(bytes) };
  const { rows } = await compare({ ...OPTIONS, protocol: ['mine', 'flood'], protocols });
  assert.equal(
    rows.map(({ duplicates }) => typeof duplicates),
    ['undefined', 'undefined', 'number', 'number'],
  );
});

for (const [source, message] of [
  [join(folder, 'absent.wasm'), /absent\.wasm cannot be loaded: .*no such file/i],
  [new Uint8Array(3), /^the module cannot be loaded: it is not a valid WebAssembly module/],
  [undefined, /needs the path, the file URL or the bytes/],
]) {
  needs(test, 'Node 24')(`rejects with ${message}`, async () => {
    const error = await loadProgram(source).catch((thrown) => thrown);
    assert.instance(error, GossipError);
    assert.match(error.message, message);
  });
}

test.run();
