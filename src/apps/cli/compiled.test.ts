import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { commandLine, inFolder } from './command.fixture.ts';

test('caches compiled code in the home folder, where other users cannot write', () =>
  inFolder({ 'home/here': '', 'temporary/here': '' }, async (folder) => {
    const home = join(folder, 'home');
    const temporary = join(folder, 'temporary');
    const [program, args] = commandLine('--version');
    execFileSync(program, args, { env: { PATH: process.env.PATH, HOME: home, TMPDIR: temporary } });
    assert.equal(readdirSync(temporary), ['here']);
    // Deno has its own cache, which is also in the home folder.
    assert.ok(readdirSync(home).includes('.cache'));
  }));

test.run();
