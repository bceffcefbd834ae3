/** Staggered rolling restarts, and the stored ones that had exact times. */
import { createHash } from 'node:crypto';
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { EXACT_ROLLOUTS } from '../across-commands/corrected.fixture.ts';
import { filesBelow, gossip, inFolder } from '../command.fixture.ts';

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
const tablesIn = (folder) =>
  Object.entries(filesBelow(folder)).filter(([path]) => path.endsWith('runs.csv'));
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

test('--resume keeps the exact times of a stored rollout, unless the command asks for others', async () => {
  for (const [stored, flags] of STORED)
    await inFolder({}, async (folder) => {
      cpSync(stored, folder, { recursive: true });
      for (const path of Object.keys(filesBelow(folder)))
        if (/runs(\.csv|-\d-2\.jsonl)$/.test(path)) rmSync(join(folder, path));
      const staggered = flags.replace(':wait', ':stagger=1s:wait');
      assert.match((await run(folder, `${staggered} --resume`)).stderr, 'no stored results');
      assert.match((await run(folder, `${flags} --resume`)).stderr, 'keep their exact times');
      assert.equal(tablesIn(folder), tablesIn(stored));
    });
});

test('an interrupted study keeps the exact times, also in a row that never started', () => {
  const faults = { schedule: [{ rollingRestart: { count: 6, at: '50s', wait: '0s' } }] };
  const spec = {
    name: '8-nodes',
    nodes: 8,
    protocol: ['flood', 'swim'],
    faults,
    repetitions: 2,
    seed: 7,
  };
  return inFolder({ 'study.yaml': JSON.stringify(spec) }, async (folder) => {
    const read = (name) => JSON.parse(readFileSync(join(SWEEP, name, 'manifest.json'), 'utf8'));
    const simulations = readdirSync(SWEEP).sort();
    const [first] = simulations;
    cpSync(join(SWEEP, first), join(folder, 'out', first), { recursive: true });
    const content = JSON.stringify([null, null, null, simulations]);
    const id = createHash('sha256').update(content).digest('hex').slice(0, 8);
    const begun = { format: 1, study: spec.name, id, timestamp: read(first).timestamp };
    writeFileSync(
      join(folder, 'out', `${spec.name}-${id}.study.json`),
      JSON.stringify({ ...begun, baseline: null, measures: [], repetitions: 2, simulations }),
    );
    await study(folder);
    assert.equal(tablesIn(join(folder, 'out')), tablesIn(SWEEP));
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
