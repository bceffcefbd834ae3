import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { test } from 'uvu';
import * as assert from 'uvu/assert';

test('connects half a million parts with little memory', async () => {
  const limit = '--max-old-space-size=64';
  const runtime = 'Deno' in globalThis ? ['run', '-A', `--v8-flags=${limit}`] : [limit];
  const program = fileURLToPath(new URL('many-parts.fixture.ts', import.meta.url));
  const { stdout } = await promisify(execFile)(process.execPath, [...runtime, program]);
  assert.is(stdout.trim(), '1 part, 499999 edges added');
});

test.run();
