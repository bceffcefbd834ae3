/** Limits as gates of scripts: their exit code, and the nodes that they cover. */
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder } from '../command.fixture.ts';

const FILES = {
  'split.txt': 'a b\nb c\nc a\nx y\n',
  'study.yaml': 'graphs: [split.txt]\nseed: 1\nrepetitions: 30\nrequire: rounds>=50\n',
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
const compare = (flags: string) => call('compare', 'split.txt', `--seed 1 ${flags}`);

test('a limit sets the exit code, unless that is turned off', async () => {
  for (const [flags, expected] of [
    ['--repetitions 30 --require rounds<=50', 0],
    ['--repetitions 30 --require rounds>=50', 1],
    ['--repetitions 30 --require rounds>=50 --exit-code', 1],
    ['--repetitions 30 --require rounds>=50 --no-exit-code', 0],
    ['--repetitions 2 --require rounds<=50', 3],
    ['--repetitions 2 --minimize rounds', 0],
  ] as const)
    assert.is((await compare(flags)).code, expected, flags);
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

test('other limits cover the simulated component', async () => {
  const limits = 'published:median>=0.9,delivery_max_ms<1s';
  assert.is((await compare(`--protocol flood --repetitions 30 --require ${limits}`)).code, 0);
});

test.run();
