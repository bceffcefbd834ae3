import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Command } from 'commander';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { inFolder, KARATE } from '../../apps/cli/command.fixture.ts';
import { runOptions } from '../../apps/cli/flags/run-flags.ts';
import { planFromFlags } from '../../apps/cli/run/plan-from-flags.ts';
import { openStudy } from '../../apps/cli/study/open-study.ts';

async function plans(flags: string, path = KARATE) {
  const command = runOptions(new Command()).exitOverride();
  command.parse(`--seed 1 ${flags}`.split(' '), { from: 'user' });
  return (await planFromFlags([path], command.opts())).map(({ plan }) => plan);
}

const names = async (flags: string) =>
  (await plans(flags)).map(({ name }) => name.replace(/^karate-|-default$/g, '')).join(' ');
const problemOf = (flags: string) => plans(flags).catch((error) => error.message);

test('a range and a list of regions are each one latency', async () => {
  const planned = await plans('--latency 50ms,regions:eastus,westeurope,10ms..150ms,regions');
  assert.equal(
    planned.map(({ spec }) => spec.latency),
    ['50ms', 'regions:East US,West Europe', '10ms..150ms', 'regions'],
  );
  assert.is(await names('--period 1s --jitter 0,5ms'), 'jitter-0ms jitter-5ms');
  assert.match(await problemOf('--latency 50'), /^"latency": "50" is not valid: add a unit/);
  assert.match(await problemOf('--latency 50ms,0.05s'), 'list each value only once');
});

test('an unlimited uplink can be listed, and is the same as none', async () => {
  const [unlimited, limited] = await plans('--protocol flood --seed 1 --upload unlimited,1Mbit');
  const [usual] = await plans('--protocol flood --seed 1');
  assert.equal([unlimited.id, unlimited.spec.upload], [usual.id, undefined]);
  assert.is(limited.spec.upload, '1Mbit');
});

test('says how a range and a preset are written', async () => {
  assert.match(await problemOf('--latency 10..150ms'), 'a range as 10ms..150ms');
  assert.match(
    await problemOf('--protocol gossipsub --parameter preset=ethereum'),
    'use --preset instead',
  );
});

test('the flags of faults take durations', async () => {
  const [{ spec }] = await plans('--protocol flood --crash 0.3@0s --partition 5@0-1.5min');
  const { crash, partition } = spec.faults;
  assert.equal(
    [crash.share, crash.at, partition.from, partition.until],
    [0.3, '0ms', '0ms', '90s'],
  );
  assert.match(
    await problemOf('--protocol flood --crash 1@0'),
    'for the start of a timed simulation, write 0s',
  );
});

test('each protocol of a list is simulated once with each value that it uses', async () => {
  const all = '--protocol push-pull,gossipsub,flood';
  const cases = {
    '--period 1s,2s': 'push-pull-period-1s push-pull-period-2s gossipsub flood',
    '--fan-out 1,2': 'push-pull-fanout-1 push-pull-fanout-2 gossipsub flood',
    '--items 1,2': 'push-pull gossipsub-items-1 gossipsub-items-2 flood-items-1 flood-items-2',
    '--preset default,ethereum':
      'push-pull gossipsub-preset-default gossipsub-preset-ethereum flood',
    '--algorithm default,weighted_factor --factor 2 --parameter d=4,8':
      'push-pull push-pull-weighted-factor gossipsub flood',
    '--algorithm default_memory': 'push-pull-default-memory gossipsub flood',
    '--start random --source 3': 'push-pull gossipsub flood',
  };
  for (const [flags, expected] of Object.entries(cases)) {
    assert.is(await names(`${all} ${flags}`), expected, flags);
  }
  const [, gossipsub] = await plans(`${all} --parameter d=4,8 --period 1s --aggregate maximum`);
  assert.is(gossipsub.id, (await plans('--protocol gossipsub --parameter d=4,8 --items 1'))[0].id);
});

test('beside a broadcast, exchanges spread an update in time, with the same latency', async () => {
  const [exchanges, flood] = await plans('--protocol push-pull,flood');
  assert.equal([exchanges.spec.latency, flood.spec.latency], ['50ms', '50ms']);
  assert.is(exchanges.id, (await plans('--latency 50ms --start source --redraw run'))[0].id);
  const [mean] = await plans('--protocol push-sum,flood --aggregate mean');
  assert.is(mean.graphs[0].start.kind, 'random');
});

test('what no protocol of a list uses is refused', async () => {
  const cases = {
    'push-pull,flood --max-rounds 9': '--max-rounds applies only to round-based simulations',
    'push-pull,flood --preset ethereum': '--preset has no meaning',
    'push-pull,flood --parameter d=4': 'each of push-pull, flood has no parameter "d"',
    'gossipsub,flood --period 1s': '--period has no meaning',
    'gossipsub,flood --algorithm default_memory': '--algorithm has no meaning',
    'gossipsub,flod': 'did you mean flood?',
  };
  for (const [flags, problem] of Object.entries(cases)) {
    assert.match(await problemOf(`--protocol ${flags}`), problem);
  }
});

test('a study and a Simulation give the simulations of the same flags', () =>
  inFolder({}, async (folder) => {
    const file = join(folder, 'karate.yaml');
    const ids = (planned) => planned.map(({ id }) => id);
    const fields = [
      'protocol: [push-pull, gossipsub]',
      'latency: [50ms, 10ms..150ms]',
      'parameters: {d: 4..5, idontwant: [true, false]}',
      'faults: {crash: {count: [0, 1], at: [1s, 0.5min]}}',
    ];
    writeFileSync(file, [`graphs: ${KARATE}`, ...fields].join('\n'));
    const { simulations } = await openStudy(file, {});
    const flags =
      '--protocol push-pull,gossipsub --latency 50ms,10ms..150ms --parameter d=4,5 --parameter idontwant=1,0 --crash 0,1@1s,1@30s';
    assert.equal(ids(simulations.map(({ plan }) => plan)), ids(await plans(flags)));
    assert.is(simulations.length, 12);

    writeFileSync(file, `graphs: ${KARATE}\nlatency: 50\nfaults: {crash: {count: 1, at: 3x}}`);
    const error = await openStudy(file, {}).catch((thrown) => thrown);
    const messages = [error, ...error.others].map(({ message }) => message).join('\n');
    assert.match(messages, /line 2: "latency": 50 is not valid: add a unit/);
    assert.match(messages, /line 3: "faults.crash.at": .* it must be a number with a unit/);

    const spec = '{nodes: 30, repetitions: 30, items: 3, period: 1s, parameters: {d: 4}}';
    const resource = `{apiVersion: gossip.io/v1, kind: Simulation, metadata: {name: s}, spec: ${spec}}`;
    writeFileSync(file, resource);
    assert.equal(
      (await plans('--protocol push,gossipsub', file)).map(({ spec, executions }) =>
        [spec.items, spec.period, executions[0].d].join(),
      ),
      [',1s,', '3,,4'],
    );
  }));

test.run();
