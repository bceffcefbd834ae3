import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../../base/needs.fixture.ts';
import { floodModule, moduleFromText } from '../../../simulator/programs/programs.fixture.ts';
import { listProtocols } from './catalog.ts';

const folder = mkdtempSync(join(tmpdir(), 'gossip-catalog-'));
test.after(() => rmSync(folder, { recursive: true }));

needs(test, 'Node 24')('lists a program, and only warns of other .wasm files', async () => {
  writeFileSync(join(folder, 'mine.wasm'), await floodModule('', { summary: 'floods' }));
  writeFileSync(join(folder, 'helper.wasm'), await moduleFromText('(module)'));
  writeFileSync(join(folder, 'empty.wasm'), '');
  const warnings = [];
  const rows = await listProtocols([folder], (text) => warnings.push(text));
  assert.equal(rows.slice(0, -1), await listProtocols([]));
  assert.is(rows.at(-1).summary, 'floods');
  assert.is(warnings.length, 2);
  assert.match(warnings[0], /^empty is not listed: .*not a valid WebAssembly module/);
  assert.match(warnings[1], /^helper is not listed: .*does not export _start/);
});

test.run();
