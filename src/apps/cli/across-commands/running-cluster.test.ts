// What the commands do with --running-for. The engine's tests cover the runs themselves.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder } from '../command.fixture.ts';

/** A complete graph with the mean degree 5. */
const SMALL = '--nodes 6 --repetitions 5 --seed 1';
const YOUNG = /may not have settled.*--running-for 20 or more/s;
const LEARNER = `export default {
  summary: 'learns nothing', parameters: {}, measures: [],
  learning: { numbers: { told: 0, node: 0, neighbor: 0 } },
  weigh({ degree }, _, out) { out.fill(1, 0, degree); },
};`;

const run = (folder: string, flags: string, ...more: string[]) =>
  gossip('run', ...`${SMALL} ${flags}`.split(' '), ...more, '--results', join(folder, 'results'));

for (const flags of [
  '--on processes',
  '--deployment node-services',
  '--protocol sir --beta 0.2 --gamma 0.2',
  '--protocol push-pull,sir --beta 0.2 --gamma 0.2',
  '--protocol push-pull,flood',
  '--latency 10ms',
  '--live --on processes',
  '--schedule ascending',
  '--clock degree',
]) {
  test(`${flags} refuses a running cluster by name, and stores nothing`, () =>
    inFolder({}, async (folder) => {
      const { code, stderr } = await run(folder, `--running-for 0 ${flags}`);
      assert.is(code, 2, stderr);
      assert.match(stderr, '--running-for');
      assert.not.match(stderr, /shuffled|--schedule synchronous|add --live/);
      assert.not.ok(existsSync(join(folder, 'results')));
    }));
}

test('answers tell a kept order from a new one in each round', () =>
  inFolder({}, async (folder) => {
    const { stdout } = await run(folder, '--running-for 40');
    assert.match(stdout, 'schedule shuffled once per run; running for 40 rounds');
    assert.not.match((await run(folder, '--schedule shuffled --explain')).stdout, 'once per run');
    const both = await gossip('compare', join(folder, 'results'), '--explain');
    assert.match(both.stdout, 'schedule shuffled (once per run in a running cluster)');
    assert.match(both.stdout, 'no running cluster');
  }));

test('answers say that a source which is down is replaced', () =>
  inFolder({}, async (folder) => {
    const explain = async (flags: string) =>
      (await run(folder, `--start source --redraw graph --explain ${flags}`)).stdout;
    for (const fault of ['--crash 1@1', '--pause 1@1-3'])
      assert.match(await explain(`--running-for 0 ${fault}`), 'replaces a source that is down');
    for (const flags of [
      '--crash 1@1',
      '--running-for 0',
      '--running-for 0 --crash 1@1 --source 0',
    ])
      assert.not.match(await explain(flags), 'replace');
  }));

test('warns of few earlier rounds only if a strategy has state', () =>
  inFolder({}, async (folder) => {
    for (const [flags, warns] of [
      ['untold --running-for 19', true],
      ['default_memory --running-for 1', true],
      ['untold --running-for 20', false],
      ['untold --running-for 0', false],
      ['default --running-for 1', false],
    ] as const)
      assert.is(YOUNG.test((await run(folder, `--algorithm ${flags}`)).stdout), warns, flags);
  }));

test('warns of stored results of a custom strategy that learns, without its file', () =>
  inFolder({ 'own/mine.mjs': LEARNER }, async (folder) => {
    await run(folder, '--algorithm mine --running-for 3', '--strategies', join(folder, 'own'));
    assert.match((await gossip('compare', join(folder, 'results'))).stdout, YOUNG);
  }));

test('a plan counts the earlier rounds of a strategy with state, and shortens its pilot runs', async () => {
  const plan = async (algorithm: string) => {
    const flags = `--nodes 100 --algorithm ${algorithm} --running-for 1000000 --seed 1`;
    return (await gossip('plan', ...flags.split(' '))).stdout;
  };
  assert.match(await plan('untold'), /after 1,000,000 earlier rounds.*\ntime +[\d.]+ (min|h)/);
  assert.not.match(await plan('default'), 'earlier');
});

test.run();
