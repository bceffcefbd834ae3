import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { liveTimeText } from '../../../simulator/estimate/index.ts';
import { realTimeText } from '../../../simulator/estimate/live.ts';
import { drawMeasurement, withMeasurement } from '../../../simulator/plan/index.ts';
import { createDirectoryStorage } from '../../../storage/index.ts';
import { simulate } from '../../library/index.ts';
import { gossip, graphYaml, inFolder, simulationYaml } from '../command.fixture.ts';
import { createProgressBar } from '../terminal/progress-bar.ts';
import { resolveProcessSettings } from './command.ts';
import { openCountdown } from './live.ts';
import { planFromFlags } from './plan-from-flags.ts';

const LIVE = ['--live', '--on', 'processes'];

async function plansOf(flags: object, ...paths: string[]) {
  return (await planFromFlags(paths, { jobs: 1, format: 'table', ...flags })).map(
    ({ plan }) => plan,
  );
}

/** Plans a Simulation with these lines on a path of three nodes. */
function planOfFile(lines: readonly string[], flags: object = {}) {
  const files = {
    'g.yaml': graphYaml('g', ['0 1', '1 2', '2']),
    's.yaml': simulationYaml('s', ...lines),
  };
  return inFolder(files, async (folder) => (await plansOf(flags, folder))[0]);
}

test('the simulations of a command share a measurement, and a repeat has another', async () => {
  const flags = { nodes: 10, live: true, seed: 1, protocol: ['push-pull', 'flood'] };
  const first = await plansOf(flags);
  const again = await plansOf(flags);
  const { measurement } = first[0].spec;
  assert.match(measurement, /^\d{8}-\d{6}-[0-9a-f]{8}$/);
  assert.is(first[1].spec.measurement, measurement);
  assert.is.not(again[0].id, first[0].id);
  assert.is(withMeasurement(again[0], measurement).id, first[0].id);
  assert.match(drawMeasurement(new Date('2026-01-02T03:04:05Z')), /^20260102-030405-/);
});

test('a Simulation keeps the measurement that it names, and has none unless it is live', async () => {
  const named = await planOfFile(['live: true', 'measurement: monday']);
  assert.is(named.spec.measurement, 'monday');
  assert.is((await planOfFile(['latency: 5ms'])).spec.measurement, undefined);
  const problem = await planOfFile(['latency: 5ms', 'measurement: monday']).catch(String);
  assert.match(problem, 'measurement applies only to live');
});

test('live simulations have 5 repetitions unless a flag or their file says otherwise', async () => {
  const plans = [
    ...(await plansOf({ nodes: 10, live: true })),
    ...(await plansOf({ nodes: 10, live: true, repetitions: 30 })),
    ...(await plansOf({ nodes: 10, live: false })),
    await planOfFile(['live: true']),
    await planOfFile([], { live: true }),
    await planOfFile(['repetitions: 1'], { live: true }),
    await planOfFile(['live: true', 'repetitions: 1']),
    await planOfFile([]),
  ];
  assert.equal(
    plans.map(({ spec }) => spec.repetitions),
    [5, 30, 30, 5, 5, 1, 1, 1],
  );
});

test('a list of live protocols emulates no latency unless one is given', async () => {
  const flags = { nodes: 10, live: true, protocol: ['push-pull', 'flood', 'swim'] };
  const latencies = async (more: object) =>
    (await plansOf({ ...flags, ...more })).map(({ spec }) => spec.latency);
  assert.equal(await latencies({}), ['0ms', '0ms', '0ms']);
  assert.equal(await latencies({ latency: '7ms' }), ['7ms', '7ms', '7ms']);
});

test('says how long live runs take, and never rounds down', async () => {
  const flags = { nodes: 10, live: true, warmUp: '2s', duration: '28s' };
  const [flood] = await plansOf({ ...flags, protocol: 'flood' });
  const [exchange] = await plansOf(flags);
  assert.is(liveTimeText([flood]), '5 live runs take 2 min 30 s, plus the time to set them up');
  assert.match(liveTimeText([flood, exchange]), /^10 live runs take at most 5 min, .*nodes agree$/);
  assert.is(
    liveTimeText([flood, exchange], (plan) => (plan === flood ? 1 : 0)),
    '1 live run takes 30 s, plus the time to set it up',
  );
  assert.is(liveTimeText(await plansOf({ nodes: 10, protocol: 'flood' })), null);
  assert.equal(
    [0, 0.2, 0.1 * 30, 59.5, 3605].map((seconds) => realTimeText({ seconds, mayEndEarly: false })),
    ['0 s', '1 s', '3 s', '1 min', '1 h 5 s'],
  );
});

test('the time that is left follows the runs of each simulation', () =>
  inFolder({}, async (folder) => {
    const flags = { nodes: 10, live: true, repetitions: 1, duration: '10s' };
    const plans = await plansOf({ ...flags, protocol: ['push-pull', 'flood'] });
    const countdown = await openCountdown(plans, createDirectoryStorage(folder));
    assert.is(countdown.left(0.1), 'at most 19 s');
    countdown.step();
    assert.is(countdown.left(0.5), '5 s');
  }));

test('the bar shows the time that is known to be left', async () => {
  const { write, isTTY, columns } = process.stderr;
  let shown = '';
  const keep = (text: unknown) => {
    shown += text;
    return true;
  };
  Object.assign(process.stderr, { isTTY: true, columns: 200, write: keep });
  try {
    const bar = createProgressBar(5);
    bar.move(0.5, 'at most 9 s');
    for (let tries = 0; tries < 1000 && !shown.includes('9 s'); tries++) await sleep(20);
    bar.stop();
  } finally {
    Object.assign(process.stderr, { write, isTTY, columns });
  }
  assert.match(shown, '0 of 5 runs, at most 9 s left');
});

test('live runs have at least two processes by default, and flags decide otherwise', async () => {
  const plans = await plansOf({ nodes: 1000, live: true });
  const processesWith = (flags: object) =>
    resolveProcessSettings(plans, { on: 'processes', ...flags }, () => {}).processes;
  assert.ok(processesWith({}) >= 2 && processesWith({}) <= 100);
  assert.is(processesWith({ processes: 1 }), 1);
  assert.is(processesWith({ nodesPerHost: 250 }), null);
});

test('gossip plan states the real time of live runs', async () => {
  const flags = ['--nodes', '10', '--protocol', 'flood', '--duration', '1h', '--format', 'json'];
  const { code, stdout, stderr } = await gossip('plan', ...flags, ...LIVE, '--items', '1');
  assert.is(code, 0, stderr);
  const [{ time, notes }] = JSON.parse(stdout).simulations;
  assert.is(time.playing, 5 * 3600);
  assert.equal(notes, ['5 live runs take 5 h, plus the time to set them up']);
});

const REFUSED: readonly [flags: readonly string[], problem: RegExp][] = [
  [['--live'], /is live, so its nodes need hosts: use --on processes .* or remove --live to/],
  [['--live', '--on', 'memory'], /use --on processes/],
  [['--protocol', 'flood', '--on', 'processes'], /add --live/],
  [[...LIVE, '--processes', '101'], /101 processes, but a live run can have at most 100/],
  [[...LIVE, '--nodes-per-host', '1'], /200 processes, .*use --processes 100 or fewer/],
  [[...LIVE, '--runs-at-once', '2'], /--runs-at-once cannot be combined with --live/],
  [[...LIVE, '--item-size', '16MiB'], /--item-size 16383KiB/],
  [[...LIVE, '--protocol', 'flood', '--items', '2000'], /15,000,000 .*room for 8,388,608/],
  [[...LIVE, '--protocol', 'swim', '--duration', '24h'], /room for 8,388,608/],
  [[...LIVE, '--trace', 'x.jsonl'], /--trace cannot .*_trace\.csv\.gz/],
  [['--live', '--on', 'kubernetes', '--trace', 'x.jsonl'], /--trace cannot .*_trace\.csv\.gz/],
  [[...LIVE, '--protocol', 'hyparview', '--overlay', 'x.txt'], /--overlay cannot/],
  [
    [...LIVE, '--max-rounds', '3'],
    /--max-rounds applies only to round-based simulations, but this simulation is timed/,
  ],
];

test('refuses what cannot be simulated live before it writes anything', () =>
  inFolder({}, async (folder) => {
    for (const [flags, problem] of REFUSED) {
      const results = ['--results', join(folder, 'results')];
      const { code, stderr } = await gossip('run', '--nodes', '200', ...flags, ...results);
      assert.is(code, 2, stderr);
      assert.match(stderr, problem);
      assert.equal(readdirSync(folder), []);
    }
  }));

test('studies and simulate name the command that measures', () =>
  inFolder({ 's.yaml': 'nodes: 10\nlive: true\n' }, async (folder) => {
    const { code, stderr } = await gossip('study', join(folder, 's.yaml'));
    assert.is(code, 2);
    assert.match(stderr, /line 2: "live": .*gossip run --live/);
    assert.match(await simulate({ nodes: 10, live: true }).catch(String), 'gossip run --live');
  }));

test.run();
