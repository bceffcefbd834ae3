/** The start script of the runtime that runs this file, and the command that it ends with. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip } from '../../../src/apps/cli/command.fixture.ts';
import { needs } from '../../../src/base/needs.fixture.ts';
import { temporaryFolder } from '../../../testing/temporary-folder.ts';
import { until } from '../../../testing/until.ts';

const START = 'Deno' in globalThis ? 'deno task start' : 'npm start --';

function start(results, flags = '--seed 1', cwd = '.') {
  // Deno keeps the folder of an outer task, such as `deno task test`.
  const line = `unset INIT_CWD; ${START} ${flags} --results "${results}"`;
  const { status, stdout, stderr } = spawnSync(line, { shell: true, encoding: 'utf8', cwd });
  assert.is(status, 0, stderr);
  return { stdout, stderr };
}

test('npm start and deno task start are the same command', () => {
  const { scripts } = JSON.parse(readFileSync('package.json', 'utf8'));
  const { tasks } = JSON.parse(readFileSync('deno.json', 'utf8'));
  assert.is(tasks.start, scripts.start.replace(/^node /, 'deno run -A '));
});

test('at least 57 of 60 seeds name a winner', async () => {
  const { scripts } = JSON.parse(readFileSync('package.json', 'utf8'));
  // A seed gives the same runs in memory.
  const words = scripts.start.replace('node-services', 'memory').split(' ').slice(2);
  const flags = [...words, '--history', 'none', '--results', temporaryFolder()];
  let winners = 0;
  for (let seed = 1; seed <= 60; seed++) {
    const { stdout } = await gossip(...flags, '--seed', `${seed}`);
    if (stdout.startsWith('On karate, untold_betweenness is fastest:')) winners++;
  }
  assert.ok(winners >= 57, `only ${winners} do`);
});

needs(test, 'POSIX')('it ranks algorithms on node services, and says how to see them', () => {
  const results = temporaryFolder();
  const first = start(results);
  assert.match(first.stdout, /^On karate, untold_betweenness is fastest/m);
  assert.match(first.stderr, /^Ran 45 runs on 34 node services in [1-4] process/m);
  const second = start(results);
  assert.is(second.stdout, first.stdout);
  assert.match(second.stderr, /^Repeated 3 of 45 runs on 34 node services/m);
  assert.match(second.stderr, /in a browser.*\n {2}(node|deno run -A) bin\/.*\n$/);
});

needs(test, 'POSIX')('its last lines keep the drawn seed, and work in a subfolder', async () => {
  const { stderr } = start(temporaryFolder(), '', 'docs');
  const [, cd, command] = /in a browser.*\n {2}(cd .*)\n {2}(.*)\n$/.exec(stderr);
  const child = spawn('sh', ['-c', `${cd} && exec ${command}`], { cwd: 'docs' });
  const ended = once(child, 'close');
  let printed = '';
  child.stderr.on('data', (text) => (printed += text));
  try {
    const pattern = /step the nodes at (\S+)\n/;
    await until('it prints a URL', () => pattern.test(printed) || child.exitCode !== null);
    assert.match(printed, /^Repeated 3 of 45 runs/m);
    assert.match(printed, 'the 34 node services of karate');
    assert.ok((await fetch(pattern.exec(printed)[1])).ok);
  } finally {
    child.kill('SIGTERM');
    await ended;
  }
});

test.run();
