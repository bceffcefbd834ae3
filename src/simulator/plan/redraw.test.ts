import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder, KARATE } from '../../apps/cli/command.fixture.ts';
import { readGraph, simulate } from '../../apps/library/index.ts';
import type { Settings } from '../../base/schema/record.ts';
import { openStrategies } from '../plugins/index.ts';
import { parseRequest, plainSimulation, readResources } from '../requests/index.ts';
import { planResources } from './plan-resources.ts';

const KITE = join(KARATE, '../networks/kite.txt');
const ONE_START = 'this rests on one random start (--redraw run tries many).';
const FILES = {
  'study.yaml': `graphs: ${JSON.stringify(KARATE)}\nrepetitions: 30\nseed: 1\n`,
  'resource.yaml':
    'apiVersion: gossip.io/v1\nkind: Simulation\nmetadata: {name: s}\nspec: {graphSelector: {matchLabels: {name: karate}}, repetitions: 30}\n',
};

/** Runs a command, in which `@` stands for the folder of `FILES`. */
const run = (...args: string[]) =>
  inFolder(FILES, (folder) =>
    gossip(
      ...args.map((word) => (word.startsWith('@') ? join(folder, word.slice(1)) : word)),
      '--results',
      join(folder, 'results'),
    ),
  );

async function headlineOf(command: string, file: string, flags: string): Promise<string> {
  const { code, stdout, stderr } = await run(command, file, ...flags.split(' '));
  assert.is(code, 0, stderr);
  return stdout.split('\n')[0];
}

const { graphs } = await readResources([KARATE]);
const DEFAULTS: [Settings, string][] = [
  [{}, 'run'],
  [{ algorithm: 'all' }, 'run'],
  [{ aggregate: 'mean' }, 'run'],
  [{ start: 'source' }, 'run'],
  [{ start: 'source', sources: 2 }, 'run'],
  [{ protocol: 'si', beta: 0.5 }, 'run'],
  [{ latency: '10ms' }, 'run'],
  [{ latency: '10ms', source: 2 }, 'graph'],
  [{ protocol: 'flood' }, 'graph'],
  [{ start: 'source', source: 'max-degree' }, 'graph'],
  [{ start: 'source', source: 2 }, 'graph'],
  [{ start: 'numbers' }, 'graph'],
  [{ redraw: 'graph' }, 'graph'],
];
for (const [settings, redraw] of DEFAULTS) {
  test(`${JSON.stringify(settings)} has redraw ${redraw}, also as a resource`, async () => {
    const { planned, problems } = await planResources({
      resources: { graphs, simulations: [plainSimulation('s', '')] },
      strategies: openStrategies(),
      request: parseRequest({ seed: 1, ...settings }),
    });
    assert.equal(problems, []);
    for (const { plan, simulation } of planned)
      assert.equal([plan.spec.redraw, simulation.spec.redraw], [redraw, redraw]);
  });
}

test('flags, studies, resources and the library draw a start for each run', async () => {
  const expected = 'On karate, default takes 5.17 (4.65 to 5.69) rounds.';
  assert.is(await headlineOf('run', KARATE, '--seed 1'), expected);
  assert.is(await headlineOf('study', '@study.yaml', '--jobs 1'), expected);
  assert.match((await run('run', KARATE, '@resource.yaml', '--seed', '1')).stdout, expected);
  const graph = await readGraph(readFileSync(KARATE, 'utf8'), 'karate.yaml');
  const { rows } = await simulate(graph, { seed: 1 });
  const total = rows.reduce((sum, row) => sum + row.num_rounds, 0);
  assert.is((total / rows.length).toFixed(2), '5.17');
});

test('no lucky start decides a ranking or a limit', async () => {
  const ranking = await headlineOf('run', KITE, '--algorithm default,untold --seed 18');
  assert.not.match(ranking, 'default is fastest');
  const flags = '--seed 1 --repetitions 200 --history none --require rounds<=4.6';
  assert.match((await run('compare', KARATE, ...flags.split(' '))).stdout, 'fails');
});

test('--redraw graph keeps one start, and the headline says so', async () => {
  const expected = `On karate, default takes 4.00 (3.63 to 4.37) rounds; ${ONE_START}`;
  assert.is(await headlineOf('run', KARATE, '--seed 1 --redraw graph'), expected);
  assert.is(await headlineOf('compare', KARATE, '--seed 1 --redraw graph'), expected);
});

for (const flags of [
  '--latency 1ms',
  '--latency 1ms --start source --deadline 1s',
  '--protocol push --start source --interest blind,coin,2',
]) {
  test(`with ${flags}, the headline of a single row names the one start`, async () => {
    assert.match(await headlineOf('run', KARATE, `--seed 1 --redraw graph ${flags}`), ONE_START);
  });
}

test('beside a fixed start, redraw tells no rows apart', async () => {
  const flags = '--seed 1 --repetitions 3 --start random,numbers';
  assert.not.match((await run('compare', KARATE, ...flags.split(' '))).stdout, 'redraw');
});

test.run();
