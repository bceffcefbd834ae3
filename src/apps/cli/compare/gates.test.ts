/** Limits as gates of scripts: their exit code, and the nodes that they cover. */
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder } from '../command.fixture.ts';

const FILES = {
  'split.txt': 'a b\nb c\nc a\nx y\n',
  'triangle.txt': 'a b\nb c\nc a\n',
  'two-parts.txt': 'a b\nb c\nc d\nx y\ny z\n',
  'nearly-whole.txt': `${Array.from({ length: 400 }, (_, node) => `${node} ${(node + 1) % 400}\n${node} ${(7 * node + 3) % 400}\n`).join('')}x y\n`,
  'study.yaml': 'graphs: [triangle.txt]\nseed: 1\nrepetitions: 30\nrequire: rounds>=50\n',
};

const call = (command: string, file: string, flags: string) =>
  inFolder(FILES, (folder) =>
    gossip(
      command,
      join(folder, file),
      ...`${flags} --format json --results`.trim().split(' '),
      join(folder, 'results'),
    ),
  );
const compare = (flags: string, file = 'split.txt') => call('compare', file, `--seed 1 ${flags}`);

test('a limit sets the exit code, unless that is turned off', async () => {
  for (const [flags, expected] of [
    ['--repetitions 30 --require rounds<=50', 0],
    ['--repetitions 30 --require rounds>=50', 1],
    ['--repetitions 30 --require rounds>=50 --exit-code', 1],
    ['--repetitions 30 --require rounds>=50 --no-exit-code', 0],
    ['--repetitions 2 --require rounds<=50', 3],
    ['--repetitions 2 --minimize rounds', 0],
  ] as const)
    assert.is((await compare(flags, 'triangle.txt')).code, expected, flags);
});

test('so does a limit in a study file', async () => {
  assert.is((await call('study', 'study.yaml', '')).code, 1);
  assert.is((await call('study', 'study.yaml', '--no-exit-code')).code, 0);
});

for (const [flags, limit, expected] of [
  ['--start source', 'reached_all>=0.9', 0],
  ['--start source', 'reached>=0.9', 3 / 5],
  ['--start source', 'residue<=0.1', 2 / 5],
  ['--start source', 'cut_off<=0.1', 2 / 5],
  ['--start source', 'converged>=0.9', 0],
  ['--protocol si --beta 1', 'reached>=0.9', 3 / 5],
  ['--protocol sir --beta 1 --gamma 1', 'residue<=0.1', 2 / 5],
  ['--latency 5ms', 'delivered>=0.9', 2 / 4],
  ['--protocol flood', 'converged>=0.9', 0],
  ['--protocol flood', 'delivered_to_survivors>=0.9', 2 / 4],
  ['--protocol flood --deadline 1s', 'delivered_in_time>=0.9', 2 / 4],
] as const) {
  test(`${limit} with ${flags} counts the nodes that were left out as not reached`, async () => {
    const { stdout } = await compare(`${flags} --repetitions 40 --require ${limit}`);
    const [{ verdict, checks }] = JSON.parse(stdout).choice.cases[0].candidates;
    assert.equal([verdict, checks[0].value.toFixed(6)], ['fails', expected.toFixed(6)]);
  });
}

for (const [flags, limits] of [
  ['', 't99<=10 t90:p90<=10 rounds<=10 messages<=1000'],
  ['--start source --source a', 't50<=10 t50<=10,reached>=0.4'],
  ['--start source --source a --schedule asynchronous', 'time100<=20 time90<=20 time50<=20'],
  ['--start source --source a --until coverage=0.9', 'rounds<=20'],
  ['--source a --protocol si --beta 1', 't99<=20 final_size>=3 final_size>=6'],
  ['--source a --protocol sir --beta 1 --gamma 1', 'rounds:median<=20 final_size>=6'],
  ['--source a --protocol flood', 'delivery_max_ms<1s delivery_p99_ms<1s delivery_p90_ms<1s'],
  ['--source a --protocol flood', 'delivery_p50_ms<1s mean_ms:median<1s published:median>=0.9'],
  ['--source a --latency 5ms', 'delivery_p99_ms<60s duration_ms:median<60s'],
])
  for (const limit of limits.split(' ')) {
    test(`${limit} ${flags} has the same verdict for the largest component as for all nodes`, async () => {
      const judge = (connect: string) =>
        compare(
          `--algorithm default --repetitions 40 --require ${limit} --connect ${connect} ${flags}`.trim(),
          'two-parts.txt',
        );
      const whole = await judge('none');
      assert.is.not(whole.code, 2, whole.stderr);
      assert.is((await judge('largest')).code, whole.code);
    });
  }

test('a share that needs more of the component passes only if a later moment does', async () => {
  const judge = (flags: string) =>
    compare(`--algorithm default --start source --source 0 ${flags}`, 'nearly-whole.txt');
  // Half of the component has the value after 5 or 6 rounds, and 90 % after 7.
  const { code, stdout } = await judge('--require t50:median<=6');
  assert.equal([code, stdout.includes('--connect none')], [3, true]);
  assert.is((await judge('--require t50:median<=6 --connect none')).code, 0);
  assert.is((await judge('--require t99<=100')).code, 0);
});

test('nothing else passes as if the component were the whole graph', async () => {
  const cascade = await compare(
    '--protocol cascade --beta 1 --require rounds<=10',
    'two-parts.txt',
  );
  assert.match(cascade.stdout, 'reaches 57.1 % of the nodes');
  const mean = '--algorithm default --aggregate mean --require mean_error:median<=0.5';
  assert.is((await compare(mean, 'two-parts.txt')).code, 3);
  assert.is((await compare(mean, 'triangle.txt')).code, 0);
  const check = '--seed 1 --protocol flood --repetitions 2 --check delivery';
  assert.is((await call('run', 'two-parts.txt', check)).code, 3);
  assert.is((await call('run', 'triangle.txt', check)).code, 0);
});

test('runs that end before their source returns fail no limit', async () => {
  const flags =
    '--algorithm default --start source --source a --pause name=a@1-3 --require rounds:median<=100';
  const { code, stdout } = await compare(flags, 'triangle.txt');
  assert.equal([code, stdout.includes('--until all')], [3, true]);
  assert.is((await compare(`${flags} --until all`, 'triangle.txt')).code, 0);
});

test.run();
