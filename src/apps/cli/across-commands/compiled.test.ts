import { execFile, execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../../base/needs.fixture.ts';
import { slow } from '../../../base/slow.fixture.ts';
import { commandLine, inFolder } from '../command.fixture.ts';

needs(test, 'POSIX')(
  'caches compiled code in the home folder, where other users cannot write',
  () =>
    inFolder({ 'home/here': '', 'temporary/here': '' }, async (folder) => {
      const home = join(folder, 'home');
      const temporary = join(folder, 'temporary');
      const [program, args] = commandLine('node', '--help');
      const env = { PATH: process.env.PATH, HOME: home, TMPDIR: temporary };
      // On Deno, execFileSync adds this process's variables, which may name another cache.
      await promisify(execFile)(program, args, { env });
      assert.equal(readdirSync(temporary), ['here']);
      // Deno has its own cache, which is also in the home folder.
      assert.ok(readdirSync(home).includes('.cache'));
    }),
);

const CACHED_STRATEGY = `import module from 'node:module';
if (!('Deno' in globalThis) && !module.getCompileCacheDir()) throw new Error('no compile cache');
export default { summary: 's', measures: [], parameters: {}, weigh(view, _, out) { out.fill(1, 0, view.degree); } };`;

slow(test)('worker threads use the cache too', () =>
  inFolder({ 'cached.js': CACHED_STRATEGY }, async (folder) => {
    const env = { PATH: process.env.PATH, HOME: folder };
    const output = execFileSync(...commandLine('strategies', 'check', join(folder, 'cached.js')), {
      env,
    });
    assert.match(String(output), 'no problems found');
  }),
);

test.run();
