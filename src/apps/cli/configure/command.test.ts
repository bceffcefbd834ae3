import { exec, execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parse, parseAllDocuments } from 'yaml';
import { needs } from '../../../base/needs.fixture.ts';
import { until } from '../../../hosts/server/live.fixture.ts';
import { readNodeOptions } from '../../../node/environment.ts';
import { serveTestNode } from '../../../node/served-node.fixture.ts';
import { timedTest, within } from '../../../server/within.fixture.ts';
import { createMemoryTransport } from '../../../transport/memory.ts';
import {
  filesBelow,
  gossip,
  gossipWith,
  inFolder,
  withCurrentVersion,
} from '../command.fixture.ts';
import { readVariables } from '../node/variables.ts';

const STORED = fileURLToPath(new URL('../../../../testing/data/deployments', import.meta.url));
const GRAPH = join(STORED, 'labels.csv');
const LABELS = ['Jean Valjean', 'a,b', `$HOME \${x}`, 'no', "Éponine's `id`", '"#1"'];
const CUSTOM = {
  'my code/odd.js': `export default {
    summary: 'costs $5',
    parameters: {
      mode: { type: 'string', description: 'a word', enum: ["a,b='$c'", '1'], default: "a,b='$c'" },
      power: { type: 'number', description: 'an exponent', default: 1 },
    },
    measures: ['degree'],
    weigh(view, { power }, out) {
      for (let k = 0; k < view.degree; k++) out[k] = view.measures.degree[k] ** power;
    },
  };`,
};
const customFlags = (folder) => ['--strategies', join(folder, 'my code'), '--algorithm', 'odd'];

async function succeed(...args) {
  const { code, stdout, stderr } = await gossip(...args);
  assert.is(code, 0, stderr);
  return stdout;
}

/** Starts the nodes of a folder in this process, and runs its simulation on them. `changes` apply to node 2. */
async function runFolder(folder, flags, changes = {}) {
  const transport = createMemoryTransport();
  const nodes = [];
  try {
    for (const file of readdirSync(folder).filter((name) => name.endsWith('.env'))) {
      const variables = {
        ...(await readVariables(join(folder, file), {}))[0],
        ...(file === 'node-2.env' && changes),
      };
      nodes.unshift(await serveTestNode(variables, { transport, log() {} }));
    }
    const hosts = nodes.map(({ port }) => `127.0.0.1:${port}`).join();
    return await gossip(
      'runner',
      join(folder, 'simulation.yaml'),
      '--deployment',
      'node-services',
      '--hosts',
      hosts,
      ...flags,
    );
  } finally {
    await Promise.all(nodes.map((node) => node.stop()));
  }
}

/** Returns the path and text of runs.csv. The path has the simulation's id. */
const readRuns = (results) =>
  Object.entries(filesBelow(results)).find(([path]) => path.endsWith('/runs.csv')) ??
  assert.unreachable();

/** New runs differ from the stored ones only in the version that they name. */
function readStoredRuns() {
  const [path, text] = readRuns(join(STORED, 'results'));
  return [path, withCurrentVersion(text)];
}

timedTest('stored files still give their stored results, which verify', () =>
  inFolder({}, async (results) => {
    const { code, stderr } = await runFolder(join(STORED, 'env'), ['--results', results]);
    assert.is(code, 0, stderr);
    assert.equal(readRuns(results), readStoredRuns());
    await succeed('verify', join(STORED, 'results'));
  }),
);

test('stored resources for Kubernetes give the stored results with redraw: graph', () =>
  inFolder({}, async (results) => {
    await succeed(
      'run',
      join(STORED, 'kubernetes.yaml'),
      '--on',
      'memory',
      '--redraw',
      'graph',
      '--results',
      results,
    );
    assert.equal(readRuns(results), readStoredRuns());
  }));

for (const [what, flagsIn] of [
  [
    'a sweep of a custom strategy',
    (folder) => [GRAPH, ...customFlags(folder), '--parameter', 'power=-3,2'],
  ],
  [
    'a rumor among sorted nodes',
    () => [GRAPH, '--start', 'source', '--source', 'no', '--order-nodes', 'name'],
  ],
  ['a round limit and a long name', () => [GRAPH, '--max-rounds', '1', '--name', 'n'.repeat(70)]],
  [
    'equal weights without a graph file',
    () => ['--nodes', '3', '--algorithm', 'weighted_factor_memory'],
  ],
]) {
  timedTest(`${what}: the nodes give the id and the runs of memory`, () =>
    inFolder(CUSTOM, async (folder) => {
      const [env, inMemory, onNodes] = ['env', 'a', 'b'].map((name) => join(folder, name));
      const flags = [...flagsIn(folder), '--seed', '2', '--repetitions', '2'];
      await succeed('configure', ...flags, '--format', 'env', '--output', env);
      await succeed('run', ...flags, '--results', inMemory);
      const { code, stderr } = await runFolder(env, [
        '--results',
        onNodes,
        ...customFlags(folder).slice(0, 2),
      ]);
      assert.is(code, 0, stderr);
      assert.equal(readRuns(onNodes), readRuns(inMemory));
    }),
  );
}

for (const [changes, message] of [
  [{ NODE_VALUE: '-1' }, 'the start value -1'],
  [{ FACTOR: '2,4' }, 'the parameters {"factor":2'],
  [{ BETWEENNESS_CENTRALITIES_NEIGHBORS: '1,0,0' }, 'the weights'],
]) {
  timedTest(`the runner stores no run of a node with ${Object.keys(changes)} changed`, () =>
    inFolder({}, async (results) => {
      const { code, stderr } = await runFolder(
        join(STORED, 'env'),
        ['--results', results],
        changes,
      );
      assert.match(stderr, `the node "HOME-x-n2" has ${message}`);
      assert.is(code, 2);
      assert.not.match(Object.keys(filesBelow(results)).join(), 'run.json');
    }),
  );
}

test('Compose and JSON have the same variables, and labels and code as text', () =>
  inFolder(CUSTOM, async (folder) => {
    const flags = ['configure', GRAPH, ...customFlags(folder), '--seed', '1'];
    const { nodes, resources } = JSON.parse(
      await succeed(...flags, '--format', 'json', '--host-names', 'node-{index}'),
    );
    assert.equal(
      nodes.map(({ label }) => label),
      LABELS,
    );
    const { services, configs } = parse(await succeed(...flags), { version: '1.1' });
    const expand = (text) => text.replace(/\$(\$)?/g, (_, escaped) => escaped ?? 'expanded');
    for (const [index, { label, variables }] of nodes.entries()) {
      const { labels, environment } = services[`node-${index}`];
      assert.is(expand(labels['io.gossip.label']), label);
      assert.equal(JSON.parse(expand(JSON.stringify(environment))), {
        ...variables,
        STRATEGY_DIR: '/code/strategies',
      });
    }
    assert.equal(
      Object.values(configs).map(({ content }) => expand(content)),
      [resources, CUSTOM['my code/odd.js']],
    );
  }));

needs(test, 'bash')('a shell reads the same variables from the files', () =>
  inFolder(CUSTOM, async (folder) => {
    const flags = ['configure', GRAPH, ...customFlags(folder), '--seed', '1', '--format'];
    const { nodes } = JSON.parse(await succeed(...flags, 'json'));
    await succeed(...flags, 'env', '--output', join(folder, 'env'));
    for (const [index, { variables }] of nodes.entries()) {
      const script = `set -ae; . env/node-${index}.env; env`;
      const lines = execFileSync('bash', ['-c', script], { cwd: folder, encoding: 'utf8' }).split(
        '\n',
      );
      for (const [name, value] of Object.entries(variables))
        assert.ok(lines.includes(`${name}=${value}`), name);
    }
  }),
);

test('a file of variables may have an empty value, and may be saved on Windows', () =>
  inFolder({}, async (folder) => {
    const file = join(folder, 'node.env');
    const text = '\ufeffHOSTNAME=a\r\nCOMMUNITY_NEIGHBORS=\r\nSEED=1\r\n';
    writeFileSync(file, text);
    const [{ HOSTNAME, COMMUNITY_NEIGHBORS, SEED }] = await readVariables(file, {});
    assert.equal([HOSTNAME, COMMUNITY_NEIGHBORS, SEED], ['a', '', '1']);
    writeFileSync(file, text, 'utf16le');
    assert.match(await readVariables(file, {}).catch(String), 'not UTF-8 text');
  }));

test('the environment can turn off framing for a file of variables', async () => {
  process.env.PEER_FRAMING = 'False';
  try {
    const [variables] = await readVariables(join(STORED, 'env', 'node-0.env'), {});
    assert.is(readNodeOptions(variables).peerFraming, false);
  } finally {
    delete process.env.PEER_FRAMING;
  }
});

test('refuses what one set of nodes cannot run, and a folder with files', () =>
  inFolder({ 'node-0.env': 'mine' }, async (folder) => {
    for (const [flags, message] of [
      [['--algorithm', 'default,default_memory'], 'there are 2 simulations'],
      [
        ['--loss', '0.1'],
        'do not support faults: leave that out, or simulate it with gossip run --deployment memory',
      ],
      [['--format', 'json', '--host-names', 'node'], 'contains {index}'],
      [['--format', 'env', '--output', folder], 'add --force to replace it'],
      [['--keep', '1min'], '--keep does not apply to --format compose'],
      [['--format', 'kubernetes', '--results', 's3://runs'], 'use --format compose or env'],
      [['--format', 'kubernetes', '--name', 'n'.repeat(70)], 'Kubernetes allows at most 63'],
      [['--results', 'folder'], 'write it as s3://bucket'],
      [['--project-name', 'My Nodes'], 'only lowercase letters'],
      [['--format', 'json', '--first-port', '64531'], 'give at most 64530'],
    ]) {
      const { code, stderr } = await gossip('configure', GRAPH, ...flags);
      assert.match(stderr, message);
      assert.is(code, 2);
    }
    assert.equal(filesBelow(folder), { 'node-0.env': 'mine' });
  }));

test('refuses a graph of one node before anything starts', () =>
  inFolder({ 'one.json': '{"nodes":[{"id":"a"}],"links":[]}' }, async (folder) => {
    const run = ['run', '--deployment', 'node-services', '--results', join(folder, 'results')];
    for (const command of [['configure'], run]) {
      const { code, stderr } = await gossip(...command, join(folder, 'one.json'));
      assert.match(stderr, 'has 1 node, but a node service needs a neighbor');
      assert.is(code, 2);
    }
    assert.equal(Object.keys(filesBelow(folder)), ['one.json']);
  }));

test('the help omits what node services refuse, whose defaults are still accepted', async () => {
  const help = await succeed('configure', '--help');
  for (const flag of ['--protocol', '--fan-out', '--loss', '--latency', '--items', '--until'])
    assert.not.match(help, `\n  ${flag} `);
  for (const flag of ['--factor', '--parameter', '--start', '--max-rounds', '--columns'])
    assert.match(help, `\n  ${flag} `);
  const defaults =
    '--protocol push-pull --aggregate minimum --fan-out 1 --schedule ascending --loss 0 --join 0 --jitter 0ms --upload unlimited --uplink fair --until up --live false';
  await succeed('configure', GRAPH, ...defaults.split(' '));
  assert.not.match((await gossip('cluster', '--loss')).stderr, 'gossip configure');
});

test('--first-port moves all ports on the machine', async () => {
  const flags = ['configure', GRAPH, '--first-port', '7000'];
  async function readLastNode(...more) {
    const { nodes } = JSON.parse(await succeed(...flags, '--format', 'json', ...more));
    const { address, variables } = nodes.at(-1);
    return [address, variables.GRPC_PORT, variables.PEER_PORT];
  }
  assert.equal(await readLastNode(), ['127.0.0.1:7005', '7005', '8005']);
  assert.equal(await readLastNode('--host-names', 'n{index}'), ['n5:7000', '7000', '7001']);
  const { services } = parse(await succeed(...flags));
  assert.equal(
    Object.values(services).flatMap(({ ports = [] }) => ports),
    ['127.0.0.1:7000:8080', '127.0.0.1:7001:50051'],
  );
  assert.ok(services.web.command.includes('--public-url=http://localhost:7000'));
});

test('--results reaches the runner and the web UI, and no secret is written', () =>
  inFolder({}, async (folder) => {
    const flags = ['configure', GRAPH, '--results', 's3://runs/first'];
    const { stdout } = await gossipWith({ MINIO_PASSWORD: 'my-secret' }, ...flags);
    assert.not.match(stdout, 'my-secret');
    const { services, volumes } = parse(stdout);
    assert.is(volumes, undefined);
    for (const { command, environment } of [services.runner, services.web]) {
      assert.ok(command.includes('--results=s3://runs/first'));
      assert.ok(environment.includes('MINIO_PASSWORD'));
    }
    const advice = await succeed(...flags, '--format', 'env', '--output', folder);
    assert.match(advice, /gossip runner .* --results s3:\/\/runs\/first /);
  }));

test('names the ports and the peer ports of the nodes', () =>
  inFolder({ 'path.txt': 'a b\nb c\n' }, async (folder) => {
    for (const [flags, clients, peers] of [
      [[], 'ports 8101 to 8103', 'ports 9101 to 9103'],
      [['--period', '1s', '--first-port', '7000'], 'ports 7000 to 7002', 'ports 8000 to 8002'],
      [['--period', '1s', '--host-names', '{name}.example.org'], 'port 50051', 'port 50052'],
    ]) {
      const output = ['--format', 'env', '--output', join(folder, 'out'), '--force'];
      const advice = await succeed('configure', join(folder, 'path.txt'), ...output, ...flags);
      assert.match(advice, `for clients on ${clients}, and for each other on the peer ${peers}.`);
    }
  }));

test("warns if a Compose file has the project of the checkout's compose.yaml", () =>
  inFolder({ 'Gossip/keep': '', 'other/keep': '' }, async (folder) => {
    const { name: taken } = parse(readFileSync(join(STORED, '../../../compose.yaml'), 'utf8'));
    for (const [parent, name, isShared] of [
      ['Gossip', undefined, true],
      ['Gossip', 'friends', false],
      ['other', undefined, false],
      ['other', taken, true],
    ]) {
      const file = join(folder, parent, 'nodes.yaml');
      const flags = name ? ['--project-name', name] : [];
      const { stderr } = await gossip('configure', GRAPH, '--output', file, '--force', ...flags);
      assert.is(stderr.includes('--project-name'), isShared, stderr);
      assert.is(parse(readFileSync(file, 'utf8')).name, name);
    }
  }));

test('warns about what docker --env-file would misread', () => {
  const star = Array.from({ length: 300 }, (_, leaf) => `hub ${'n'.repeat(200)}${leaf}\n`);
  return inFolder({ ...CUSTOM, 'star.txt': star.join('') }, async (folder) => {
    for (const [index, [flags, warning]] of [
      [[GRAPH], null],
      [[GRAPH, ...customFlags(folder)], 'keep the quotes around STRATEGY_DIR'],
      [[join(folder, 'star.txt')], 'reject 1 file with a line of more than 65,535 bytes'],
    ].entries()) {
      const output = ['--format', 'env', '--output', join(folder, `${index}`)];
      const { code, stderr } = await gossip('configure', ...flags, ...output);
      assert.is(code, 0, stderr);
      assert.is(stderr.includes(warning ?? 'docker'), warning !== null, stderr);
    }
  });
});

test('YAML escapes a line separator in a label', () =>
  inFolder({ 'graph.json': '[["a", "b"], ["b", "Main\\u2028Street"]]' }, async (folder) => {
    for (const format of ['compose', 'kubernetes']) {
      const text = await succeed('configure', join(folder, 'graph.json'), '--format', format);
      assert.not.match(text, '\u2028');
      assert.match(text, '"Main\\u2028Street"');
    }
  }));

test('resources for Kubernetes have the deployment and the code, and the id of memory', () =>
  inFolder(CUSTOM, async (folder) => {
    const [file, fromFile, inMemory] = ['all.yaml', 'a', 'b'].map((name) => join(folder, name));
    const flags = [GRAPH, ...customFlags(folder), '--seed', '2', '--repetitions', '2'];
    const deployment = '--format kubernetes --keep 10min --tls --nodes-per-host 3'.split(' ');
    await succeed('configure', ...flags, ...deployment, '--output', file);
    const [graph, configMap, { spec }] = parseAllDocuments(readFileSync(file, 'utf8'), {
      version: '1.1',
    }).map((document) => document.toJS());
    assert.equal(spec.graphSelector.matchLabels, { name: graph.metadata.name });
    assert.equal(configMap.data, { 'odd.js': CUSTOM['my code/odd.js'] });
    assert.equal(
      [spec.deployment, spec.keep, spec.tls, spec.nodesPerHost, spec.strategies],
      ['node-services', '10min', true, 3, configMap.metadata.name],
    );
    const strategies = customFlags(folder).slice(0, 2);
    await succeed('run', file, ...strategies, '--on', 'memory', '--results', fromFile);
    await succeed('run', ...flags, '--results', inMemory);
    assert.equal(readRuns(fromFile), readRuns(inMemory));
  }));

test('a line that could be misread is refused', async () => {
  for (const line of ['FACTOR: 1,2', 'GOSSIP_TOKEN=a#b', 'SEED="1']) {
    const error = await inFolder({ file: `A='a#b' # fine\n${line}\n` }, (folder) =>
      readVariables(join(folder, 'file'), {}).catch(String),
    );
    assert.match(error, 'line 2: write NAME=value');
  }
});

test('a large Compose file gets a notice of its memory, and about one health check per second', async () => {
  const configure = (nodes) => gossip('configure', '--nodes', nodes, '--project-name', 'test');
  const small = await configure('10');
  const large = await configure('200');
  assert.not.match(small.stderr, 'memory');
  assert.match(large.stderr, /200 containers .* about 15 GiB of memory: .* --nodes-per-host/);
  const intervals = [small, large].map(({ stdout }) => /interval: (.*)/.exec(stdout)[1]);
  assert.equal(intervals, ['60s', '200s']);
});

needs(
  test,
  'bash',
  'curl',
)('with --period, nodes spread the news of the printed command, without a runner', () =>
  inFolder({}, async (folder) => {
    const flags = ['--period', '20 ms', '--seed', '1', '--format', 'env', '--output', folder];
    const advice = await succeed('configure', GRAPH, '--algorithm', 'untold', ...flags);
    assert.not.match(advice, 'runner');
    const files = readdirSync(folder).sort();
    assert.equal(
      files,
      LABELS.map((_, node) => `node-${node}.env`),
    );
    const transport = createMemoryTransport();
    const nodes = [];
    const starts = [];
    try {
      for (const file of files) {
        const [variables] = await readVariables(join(folder, file), {});
        starts.push(Number(variables.NODE_VALUE));
        nodes.push(await serveTestNode(variables, { transport, log() {} }));
      }
      const curl = /curl .*/.exec(advice)[0].replace(':8101/', `:${nodes[0].port}/`);
      const { stdout } = await promisify(exec)(curl, { shell: 'bash' });
      const news = Math.min(...starts) - 1;
      assert.is(stdout, `{"value":${news}}\n`);
      for (const { controller } of nodes) controller.start();
      const hasSpread = () => nodes.every(({ controller }) => controller.node.value() === news);
      await within('the news spreads', until(hasSpread));
    } finally {
      await Promise.all(nodes.map((node) => node.stop()));
    }
  }),
);

test('with --period, Compose and JSON have nothing of a runner or of results', () =>
  inFolder(CUSTOM, async (folder) => {
    const flags = ['configure', GRAPH, ...customFlags(folder), '--seed', '1', '--period', '0.2s'];
    const { nodes, ...others } = JSON.parse(await succeed(...flags, '--format', 'json'));
    assert.equal(others, { seed: 1 });
    const text = await succeed(...flags, '--first-port', '7000');
    assert.not.match(text, /runner|simulation|results|allow-step|depends_on|REPETITIONS/);
    assert.match(
      text,
      /^# .* curl .* http:\/\/127.0.0.1:7001\/gossip.v1.NewsService\/OfferValue$/m,
    );
    const { services, configs } = parse(text);
    assert.equal(Object.keys(configs), ['strategy-0']);
    for (const [index, { variables }] of nodes.entries()) {
      assert.is(variables.GOSSIP_PERIOD, '200ms');
      assert.is(services[`node-${index}`].environment.GOSSIP_PERIOD, '200ms');
    }
  }));

test("with --period, the nodes of a Compose file save in a volume at the image's working directory", async () => {
  const { services, volumes } = parse(await succeed('configure', GRAPH, '--period', '1s'));
  const image = readFileSync(join(STORED, '../../../Dockerfile'), 'utf8');
  const folder = image.match(/(?<=^WORKDIR ).*/gm).at(-1);
  assert.match(image, `\nVOLUME ${folder}\n`);
  assert.equal(volumes, { entries: {} });
  for (const index of LABELS.keys())
    assert.equal(services[`node-${index}`].volumes, [`entries:${folder}`]);
});

test('with --period, refuses what needs a runner', async () => {
  for (const [flags, message] of [
    ['--period 1ms', 'a duration from 10ms to 1h'],
    ['--period manual', 'a duration from 10ms to 1h'],
    ['--period 1s,2s', 'a duration from 10ms to 1h'],
    ['--period 1s --latency 5ms', "'--latency'; it is a flag of gossip run"],
    ['--period 1s --algorithm weighted_factor --factor 1,2', 'only one value for factor'],
    ...[
      '--repetitions 2',
      '--redraw run',
      '--max-rounds 5',
      '--tolerance 0.1',
      '--visualize',
      '--name a',
      '--results s3://runs',
    ].map((flag) => [
      `--period 1s ${flag}`,
      `${flag.split(' ')[0]} does not apply to nodes with --period`,
    ]),
  ]) {
    const { code, stderr } = await gossip('configure', GRAPH, ...flags.split(' '));
    assert.match(stderr, message);
    assert.is(code, 2);
  }
});

test("with --period, warns of a timetable, and of a Simulation's fields for runs", () =>
  inFolder({}, async (folder) => {
    await succeed('configure', GRAPH, '--format', 'env', '--output', folder);
    for (const [args, warnings] of [
      [[GRAPH], []],
      [[GRAPH, '--algorithm', 'timetable'], ['has no plan']],
      [[join(folder, 'simulation.yaml')], ['they ignore']],
    ]) {
      const { code, stderr } = await gossip('configure', ...args, '--period', '1s');
      assert.is(code, 0, stderr);
      assert.equal([...(stderr.match(/has no plan|they ignore/g) ?? [])], warnings);
    }
  }));

test.run();
