import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesBelow, gossip, inFolder, KARATE } from '../command.fixture.ts';
import { withoutKubernetes } from './no-kubernetes.fixture.ts';

const ON_KUBERNETES = ['plan', KARATE, '--seed', '1', '--on', 'kubernetes'];

withoutKubernetes(test);

/** Returns the line of a table that begins with a word. */
function lineOf(stdout: string, what: string): string {
  return stdout.split('\n').find((line) => line.startsWith(what)) ?? '';
}

test('estimates the needs of runs in memory without storing any', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-plan-'));
  try {
    const { code, stdout, stderr } = await gossip(
      'plan',
      KARATE,
      '--results',
      join(folder, 'results'),
    );
    assert.is(code, 0);
    assert.is(stderr, `${KARATE}: Graph resource; 34 nodes, 78 edges, 1 component\n`);
    assert.match(stdout, /^karate-default: 30 runs on a graph of 34 nodes, in memory$/m);
    assert.match(lineOf(stdout, 'results'), / 94 objects /);
    assert.match(lineOf(stdout, 'rounds'), / estimated from 3 pilot runs in memory$/);
    assert.match(lineOf(stdout, 'time'), / s /);
    assert.match(stdout, /^It fits\.$/m);
    assert.equal(readdirSync(folder), []);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

const PROTOCOLS = fileURLToPath(new URL('../../../../examples/protocols', import.meta.url));
const HEAR_TWICE = '--protocol hear-twice';

test('names the loop that runs, and estimates its time', async () => {
  const cases = [
    ['lanes', ''],
    ['fast', '--repetitions 1'],
    ['fast', '--loss 0.1'],
    ['fast', '--loss 0.1 --aggregate mean'],
    ['fast', '--crash 1@2'],
    ['fast', '--fan-out 2'],
    ['fast', HEAR_TWICE],
    ['fast-learning', '--algorithm overdue_reach'],
    ['fast-learning', '--algorithm untold --loss 0.1 --running-for 5'],
    ['learning', '--algorithm untold --fan-out 2'],
    ['general', `${HEAR_TWICE} --algorithm default_memory`],
    ['shards', '--on processes --nodes-per-host 17'],
  ];
  for (const [loop, flags] of cases) {
    const { stdout } = await gossip(
      'plan',
      KARATE,
      '--protocols',
      PROTOCOLS,
      ...flags.split(' ').filter(Boolean),
    );
    assert.match(lineOf(stdout, 'loop'), new RegExp(`^loop +${loop} `), flags);
  }
  const runTime = async (...flags: string[]) => {
    const fixed = ['--until', 'fixed=1000', '--history', 'none', '--format', 'json'];
    const { stdout } = await gossip('plan', KARATE, ...fixed, ...flags);
    // The ratio does not depend on the speed of the machine.
    const { playing, storing } = JSON.parse(stdout).simulations[0].time;
    return playing / storing;
  };
  const untold = ['--algorithm', 'untold'];
  assert.ok((await runTime(...untold, '--fan-out', '2')) > 4 * (await runTime(...untold)));
  const general = `${HEAR_TWICE} --algorithm default_memory`.split(' ');
  assert.ok(
    (await runTime('--protocols', PROTOCOLS, ...general)) > 4 * (await runTime('--crash', '1@2')),
  );
});

test('estimates the number of stored objects exactly', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-plan-'));
  try {
    const rows = [
      [],
      ['--repetitions', '1', '--history', 'none'],
      [
        '--algorithm',
        'weighted_factor',
        '--favor',
        'inside',
        '--factor',
        '1,2',
        '--repetitions',
        '3',
      ],
    ];
    for (const [index, flags] of rows.entries()) {
      const results = join(folder, String(index));
      const { stdout } = await gossip('plan', KARATE, '--seed', '1', '--format', 'json', ...flags);
      const [{ results: planned }] = JSON.parse(stdout).simulations;
      await gossip('run', KARATE, '--seed', '1', '--results', results, ...flags);
      const files = readdirSync(results, { recursive: true, withFileTypes: true }).filter((entry) =>
        entry.isFile(),
      );
      assert.is(planned.objects, files.length, flags.join(' '));
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test('counts pods on Kubernetes, and reports what does not fit', async () => {
  const fits = await gossip(...ON_KUBERNETES, '--nodes-per-host', '10');
  assert.is(fits.code, 0);
  assert.match(lineOf(fits.stdout, 'node service pods'), / 4 pods {2}10 nodes each; /);
  for (const flags of [
    [KARATE, '--deployment', 'hosts'],
    [KARATE, '--fan-out', '2'],
    ['--nodes', '34', '--algorithm', 'default'],
  ]) {
    const { stdout } = await gossip('plan', ...flags, '--on', 'kubernetes');
    assert.match(lineOf(stdout, 'hosts'), / 34 pods /, flags.join(' '));
  }
  assert.match(
    lineOf(fits.stdout, 'API objects'),
    /5 Pods, 2 Jobs, 1 Service, 1 EndpointSlice, 1 Secret, 1 NetworkPolicy$/,
  );
  const tooMany = await gossip(...ON_KUBERNETES, '--max-pods', '20');
  assert.is(tooMany.code, 2);
  assert.match(
    tooMany.stdout,
    /^Does not fit: it needs 35 pods, but the limit is 20 pods: set --nodes-per-host 2 or more\.$/m,
  );
  assert.is((await gossip(...ON_KUBERNETES, '--max-pods', '20', '--nodes-per-host', '2')).code, 0);
  assert.is((await gossip(...ON_KUBERNETES, '--memory', '100Mi')).code, 2);
  assert.is((await gossip(...ON_KUBERNETES, '--cpu', '0.1')).code, 2);
});

test('uses the deployment of a Simulation, which flags override', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-plan-'));
  try {
    const file = join(folder, 'simulation.yaml');
    const spec =
      '{ graphSelector: { matchLabels: { name: karate } }, nodesPerHost: 17, tls: true }';
    writeFileSync(
      file,
      `apiVersion: gossip.io/v1\nkind: Simulation\nmetadata: { name: s }\nspec: ${spec}\n`,
    );
    const hosts = async (...flags: string[]) =>
      lineOf((await gossip(...ON_KUBERNETES, file, ...flags)).stdout, 'hosts');
    assert.match(await hosts(), / 2 pods /);
    assert.match(await hosts('--nodes-per-host', '1'), / 34 pods /);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test('counts processes with --on processes', async () => {
  const { code, stdout } = await gossip('plan', KARATE, '--on', 'processes', '--processes', '4');
  assert.is(code, 0);
  assert.match(lineOf(stdout, 'processes'), / 4 /);
  assert.is((await gossip('plan', KARATE, '--on', 'processes', '--memory', '1Mi')).code, 2);
});

test('rejects flags that have no effect on a plan', async () => {
  const rows: [string[], RegExp][] = [
    [[], /no graphs were given: pass/],
    [[KARATE, '--resume'], /--resume is not supported by gossip plan/],
    [[KARATE, '--format', 'csv'], /--format csv is not supported by gossip plan/],
    [[KARATE, '--max-pods', '3'], /--max-pods requires --on kubernetes/],
    [[KARATE, '--machines', '3'], /--machines requires --on kubernetes/],
    [[KARATE, '--cpu', '3'], /--cpu requires --on kubernetes/],
    [[KARATE, '--deployment', 'hosts'], /--deployment hosts requires --on kubernetes/],
    [[KARATE, '--memory', 'much'], /such as 500M or 16Gi/],
    [
      [KARATE, '--on', 'kubernetes', '--processes', '3'],
      /--processes cannot be combined with --on kubernetes/,
    ],
    [[KARATE, '--algorithm', 'nobody'], /nobody/],
  ];
  for (const [args, words] of rows) {
    const { code, stderr } = await gossip('plan', ...args);
    assert.is(code, 2, args.join(' '));
    assert.match(stderr, words);
  }
});

const needsOf = async (...args) =>
  JSON.parse((await gossip('plan', ...args, '--format', 'json')).stdout).simulations[0];

test('the size of the results bounds the changes of a mean, and includes custom code', () =>
  inFolder(
    {
      'path.txt': Array.from({ length: 30 }, (_, node) => `${node} ${node + 1}\n`).join(''),
      'code/large.ts': `// ${'x'.repeat(100_000)}\nexport default { summary: 'x', publish() {}, receive() {} };`,
    },
    async (folder) => {
      for (const [index, flags] of [
        [
          join(folder, 'path.txt'),
          ...'--aggregate mean --max-rounds 200 --history changes'.split(' '),
        ],
        ['--protocols', join(folder, 'code'), ...'--nodes 3 --protocol large --items 1'.split(' ')],
      ].entries()) {
        const all = [...flags, '--seed', '1', '--repetitions', '2'];
        const results = join(folder, `results-${index}`);
        await gossip('run', ...all, '--results', results);
        const ratio =
          (await needsOf(...all)).results.bytes /
          Object.values(filesBelow(results)).join('').length;
        assert.ok(ratio >= 1 && ratio < 1.5, `${ratio}`);
      }
    },
  ));

test('the memory includes what queues in the uplinks', async () => {
  const flags =
    '--nodes 100 --protocol flood --item-size 100kB --items 20 --item-interval 100ms --duration 1min --repetitions 1 --seed 1';
  const free = await needsOf(...flags.split(' '));
  const limited = await needsOf(...flags.split(' '), '--upload', '10Mbit');
  // The 20 items wait on each of 2,000 links, with hundreds of bytes each.
  assert.ok(limited.memory - free.memory > 4e6, `${limited.memory} and ${free.memory}`);
});

test.run();
