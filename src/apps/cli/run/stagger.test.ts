import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { EXACT_ROLLOUTS } from '../across-commands/corrected.fixture.ts';
import { gossip, inFolder } from '../command.fixture.ts';

const RESULTS = fileURLToPath(new URL('../../../../testing/data/results', import.meta.url));
const SWEEP = join(RESULTS, 'sweeps/rollouts');
const STORED = [
  [SWEEP, EXACT_ROLLOUTS],
  [
    join(RESULTS, 'format-2/time-rollout'),
    '--nodes 8 --protocol swim --loss 0.1 --repetitions 2 --rolling-restart all@2s:batch=2:down=3s:wait=2s:leave=true --leave 1@30s',
  ],
];
const LOCKSTEP = `nodes: 30
protocol: swim
latency: 1ms
items: 80
faults: {rollingRestart: {at: 1s, down: [1s, 1037ms], wait: 0s}}
repetitions: 5
seed: 1
outcome: mean_ms
`;

const run = (folder, flags) => gossip('run', ...flags.split(' '), '--results', folder);
const study = (folder) =>
  gossip('study', join(folder, 'study.yaml'), '--results', join(folder, 'out'));
const withExactTimes = (flags) => flags.replace(':wait', ':stagger=0s:wait');

slow(test)('round times put timers in lockstep only without a stagger', async () => {
  const answer = async (text) => (await inFolder({ 'study.yaml': text }, study)).stdout;
  assert.match(await answer(LOCKSTEP), /^.* 2\d\d ms .* 2\d\d ms .*no significant difference/);
  assert.match(await answer(LOCKSTEP.replace('wait', 'stagger: 0s, wait')), /343 ±.* 234 ±/);
});

test('stagger=0s gives the stored numbers', async () => {
  const read = async (folder) =>
    JSON.parse((await gossip('results', folder, '--format', 'json')).stdout)
      .map((row) => `${[row.duration_ms, row.bytes_per_s, row.mean_ms, row.agreed_ms]}`)
      .sort();
  for (const [stored, flags] of STORED)
    await inFolder({}, async (folder) => {
      await run(folder, `${withExactTimes(flags)} --seed 7`);
      assert.equal(await read(folder), await read(stored));
    });
});

test('a rollout that its delays may push past the end runs, but does not pass', () =>
  inFolder({}, async (folder) => {
    const flags =
      '--nodes 8 --protocol swim --seed 1 --repetitions 5 --duration 14s --rolling-restart all@1s:down=1s:wait=0s';
    const { code, stderr } = await run(folder, flags);
    assert.is(code, 0);
    assert.match(stderr, 'may last until 17s, but runs end at 14s');
    const ask = (some, name) =>
      gossip(
        'compare',
        ...some.split(' '),
        '--require',
        'false_deaths<1000',
        '--results',
        join(folder, name),
      );
    assert.match((await ask(flags, 'late')).stdout, 'the latest start of the last batch');
    assert.not.match((await ask(withExactTimes(flags), 'exact')).stdout, 'last batch');
  }));

test.run();
