// The steps of docs/project/recipes.md for a new timed outcome: its declaration is all that the commands need.
import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { inFolder } from '../command.fixture.ts';

const path = (relative: string) => fileURLToPath(new URL(relative, import.meta.url));
const PROGRAM = [...('Deno' in globalThis ? ['run', '-A'] : []), path('added-outcome.fixture.ts')];

function gossip(command: string, ...paths: string[]) {
  const args = [...PROGRAM, ...command.split(' '), ...paths];
  return spawnSync(process.execPath, args, { encoding: 'utf8' });
}

function ask(command: string, ...paths: string[]): string {
  const { status, stdout, stderr } = gossip(command, ...paths);
  assert.is(status, 0, stderr);
  return stdout;
}

const FLAGS = '--nodes 30 --latency regions --repetitions 10 --seed 1 --jobs 1';

slow(test)('a new outcome reaches the table, requirements, the report and CSV', () =>
  inFolder({}, async (folder) => {
    const table = ask(`run ${FLAGS} --protocol flood,gossipsub --results`, folder);
    assert.match(table, /^tail +\d/m);
    const report = join(folder, 'report.html');
    const choice = ask('compare --require tail_ms<=1s --report', report, folder);
    assert.match(choice, 'gossipsub meets tail_ms<=1000');
    assert.match(readFileSync(report, 'utf8'), 'time from the median delivery to the last');
    const [head, line] = ask('results --format csv', folder).split('\n');
    assert.match(head, /,tail_ms$/);
    const cell = (name: string) => Number(line.split(',')[head.split(',').indexOf(name)]);
    assert.ok(Math.abs(cell('tail_ms') - (cell('max_ms') - cell('p50_ms'))) < 1e-3);
  }),
);

slow(test)('results from before it are compared, verified and continued without it', () =>
  inFolder({}, async (folder) => {
    const stored = path('../../../../testing/data/results');
    cpSync(join(stored, 'format-2/time-half-finished'), folder, { recursive: true });
    const manifest = join(folder, 'calls-default-c8fc32f5/manifest.json');
    assert.not.match(ask('run --jobs 1 --from', manifest, '--results', folder), /(?<!de)tail/);
    assert.not.match(ask('compare', folder), /(?<!de)tail/);
    assert.match(ask('verify --jobs 1', join(folder, 'calls-default-c8fc32f5')), '5 of 5 equal');
    const { stderr } = gossip('compare --outcome tail_ms', folder);
    assert.match(stderr, 'these runs were stored before Gossip recorded this outcome');
  }),
);

slow(test)('a counter of a custom protocol keeps the name', () => {
  const counted = `export default {
    summary: 'counts what it publishes',
    counters: { tail_ms: 'published items' },
    publish: (node) => node.count('tail_ms', 30),
    receive() {},
  };`;
  return inFolder({ 'p/counted.ts': counted }, async (folder) => {
    const flags = `${FLAGS} --items 2 --protocol counted --format json --protocols`;
    const json = ask(`run ${flags}`, join(folder, 'p'), '--results', join(folder, 'r'));
    assert.is(JSON.parse(json).rows[0].outcomes.tail_ms.mean, 2);
  });
});

test.run();
