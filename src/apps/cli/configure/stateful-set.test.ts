import { execFileSync } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parseAllDocuments } from 'yaml';
import { needs } from '../../../base/needs.fixture.ts';
import { readNodeOptions } from '../../../node/environment.ts';
import { gossip, inFolder } from '../command.fixture.ts';

const TOKENS = { GOSSIP_TOKEN: 'a'.repeat(16), PEER_TOKEN: 'b'.repeat(16) };
const ZONE = 'topology.kubernetes.io/zone';
const FILES = {
  'sites.csv': 'from,to\nSão Paulo,Lima\nLima,Quito\n',
  'code/even.js': `export default {
    summary: 'prefers nobody',
    parameters: {},
    measures: [],
    weigh: (view, _, out) => out.fill(1),
  };`,
};

/** certificates.test.ts has the tests with TLS. */
const configure = (...args) =>
  gossip('configure', ...args, '--period', '1s', '--format', 'kubernetes', '--no-tls');

/** Returns the objects by kind and name. */
async function readObjects(...args) {
  const { code, stdout, stderr } = await configure(...args);
  assert.is(code, 0, stderr);
  const objects = parseAllDocuments(stdout, { version: '1.1' }).map((document) => document.toJS());
  return Object.fromEntries(
    objects.map((object) => [`${object.kind}/${object.metadata.name}`, object]),
  );
}

test('the pods of --nodes join through the headless Service, and only name their tokens', async () => {
  const objects = await readObjects('--nodes', '5', '--algorithm', 'untold', '--image', 'mine:1');
  assert.equal(Object.keys(objects), [
    'Service/gossip',
    'Service/gossip-peers',
    'NetworkPolicy/gossip',
    'PodDisruptionBudget/gossip',
    'StatefulSet/gossip',
  ]);
  const { replicas, template } = objects['StatefulSet/gossip'].spec;
  const [{ image, env }] = template.spec.containers;
  assert.equal([replicas, image], [5, 'mine:1']);
  const variables = Object.fromEntries(env.map(({ name, value }) => [name, value]));
  assert.throws(() => readNodeOptions(variables), /GOSSIP_TOKEN is missing/);
  const options = readNodeOptions({ ...variables, ...TOKENS, HOSTNAME: 'gossip-0' });
  assert.equal([options.join, options.algorithm], [['gossip-peers'], 'untold']);
  assert.is(options.founder, 'gossip-0');
});

test('the pods may look up names over UDP and TCP, also on OpenShift', async () => {
  const { egress } = (await readObjects('--nodes', '3'))['NetworkPolicy/gossip'].spec;
  const ports = egress.at(-1).ports.map(({ protocol, port }) => `${protocol} ${port}`);
  for (const port of ['UDP 53', 'TCP 53', 'UDP 5353', 'TCP 5353'])
    assert.ok(ports.includes(port), port);
});

test('another number of nodes changes only the replicas', async () => {
  const five = await readObjects('--nodes', '5');
  const most = await readObjects('--nodes', '2048');
  five['StatefulSet/gossip'].spec.replicas = 2048;
  assert.equal(five, most);
});

test('the pods prefer other zones, and keep the default spread over machines', async () => {
  const { selector, template } = (await readObjects('--nodes', '3'))['StatefulSet/gossip'].spec;
  const { topologySpreadConstraints, affinity } = template.spec;
  assert.is(topologySpreadConstraints, undefined);
  const podAffinityTerm = { labelSelector: selector, topologyKey: ZONE };
  assert.equal(affinity.podAntiAffinity, {
    preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm }],
  });
});

test("a node has the zone in its pod's label, and none if that is missing", async () => {
  const { template } = (await readObjects('--nodes', '3'))['StatefulSet/gossip'].spec;
  const [{ env }] = template.spec.containers;
  const { valueFrom } = env.find(({ name }) => name === 'ZONE');
  assert.is(valueFrom.fieldRef.fieldPath, `metadata.labels['${ZONE}']`);
  const variables = Object.fromEntries(env.map(({ name, value }) => [name, value]));
  const read = (ZONE) => readNodeOptions({ ...variables, ...TOKENS, HOSTNAME: 'a', ZONE }).zone;
  assert.equal(['eu-west-1a', ''].map(read), ['eu-west-1a', undefined]);
});

test("in a graph, each pod has a file with its label, and its node has the pod's name", () =>
  inFolder(FILES, async (folder) => {
    const objects = await readObjects(join(folder, 'sites.csv'), '--name', 'web');
    const { data } = objects['ConfigMap/web-variables'];
    assert.equal(Object.keys(data), ['web-0.env', 'web-1.env', 'web-2.env']);
    assert.match(data['web-0.env'], /^# "São Paulo"\n/);
    const { name, neighbors } = readNodeOptions({ ...parseEnv(data['web-0.env']), ...TOKENS });
    assert.equal([name, neighbors], ['web-0', ['web-1=web-1.web-peers:50052']]);
  }));

test('only a change of the graph or of the code replaces the pods', () =>
  inFolder(FILES, async (folder) => {
    const code = ['--strategies', join(folder, 'code'), '--algorithm', 'even'];
    const write = () => readObjects(join(folder, 'sites.csv'), ...code);
    let before = await write();
    assert.equal(before['ConfigMap/sites-strategies'].data, { 'even.js': FILES['code/even.js'] });
    assert.equal(await write(), before);
    for (const [file, text] of [
      ['sites.csv', 'Quito,São Paulo\n'],
      ['code/even.js', '// changed'],
    ]) {
      appendFileSync(join(folder, file), text);
      const after = await write();
      const [older, newer] = [before, after].map((objects) => objects['StatefulSet/sites'].spec);
      assert.not.equal(newer.template, older.template);
      assert.equal({ ...newer, template: null }, { ...older, template: null });
      before = after;
    }
  }));

needs(
  test,
  'POSIX',
  'openssl',
)('the printed command pipes three tokens to kubectl', async () => {
  const { stdout, stderr } = await configure('--nodes', '3');
  const [command] = /printf .*/.exec(stderr);
  assert.match(stdout, command);
  const script = `kubectl() { echo "$@"; cat; }; ${command}`;
  assert.match(
    execFileSync('sh', ['-c', script], { encoding: 'utf8' }),
    /^create secret generic gossip-tokens \S+\nGOSSIP_TOKEN=\w{32}\nPEER_TOKEN=\w{32}\nREAD_TOKEN=\w{32}\n$/,
  );
});

test('warns of a file that kubectl apply may refuse, and refuses one that no ConfigMap holds', () => {
  const star = Array.from({ length: 999 }, (_, leaf) => `hub leaf${leaf}\n`);
  const dense = star.map((_, leaf) => `leaf${leaf} a b c d e f g h i j k l m n o p q r s t\n`);
  const files = { 'star.txt': star.join(''), 'dense.adjlist': dense.slice(0, 900).join('') };
  return inFolder(files, async (folder) => {
    const large = await configure(join(folder, 'star.txt'), '--name', 'a-longer-name');
    assert.match(large.stderr, 'kubectl apply --server-side');
    assert.is(large.code, 0);
    const { code, stderr } = await configure(join(folder, 'dense.adjlist'));
    assert.match(stderr, 'a ConfigMap holds at most 1,048,576 bytes');
    assert.is(code, 2);
  });
});

test('refuses what the pods could not do, or would ignore', async () => {
  for (const [flags, message] of [
    ['--nodes 2049', 'at most 2,048 pods'],
    ['--nodes 20000', 'at most 2,048 pods'],
    ['--nodes 3 --algorithm community_based', 'needs measures of a graph'],
    ['--nodes 3 --seed 1', '--seed does not apply to the pods of --nodes'],
    ['--nodes 3 --start numbers', '--start does not apply to the pods of --nodes'],
    ['--nodes 3 --order-nodes name', '--order-nodes does not apply to the pods of --nodes'],
    ['--nodes 3 --keep 1min', '--keep does not apply to nodes with --period'],
    ['--nodes 3 --nodes-per-host 2', '--nodes-per-host does not apply to nodes with --period'],
    ['--nodes 3 --namespace Mine', 'lowercase letters and digits'],
    ['--nodes 3 --first-port 80', '--first-port does not apply to --format kubernetes'],
    ['--nodes 3 --name 3d', 'begins with a letter'],
    [`--nodes 3 --name ${'n'.repeat(53)}`, 'at most 52'],
  ]) {
    const { code, stderr } = await configure(...flags.split(' '));
    assert.match(stderr, message);
    assert.is(code, 2);
  }
  const flags = '--nodes 3 --format kubernetes --image mine:1'.split(' ');
  assert.match((await gossip('configure', ...flags)).stderr, 'remove the flag, or add --period');
});

test.run();
