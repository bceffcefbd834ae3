import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { goldenTraces } from './golden.fixture.ts';

const FILE = new URL('./golden.json', import.meta.url);

// If a change of the results is intended, update the traces with UPDATE_GOLDEN=1. Stored runs then no longer verify.
test('a seed gives the same messages and measurements on every runtime and in every release', () => {
  const traces = goldenTraces();
  if (process.env.UPDATE_GOLDEN === '1')
    writeFileSync(FILE, `${JSON.stringify(traces, null, 2)}\n`);
  assert.equal(traces, JSON.parse(readFileSync(FILE, 'utf8')));
});

test.run();
