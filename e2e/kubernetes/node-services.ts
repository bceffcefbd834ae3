// node e2e/kubernetes/node-services.ts: checks `deployment: node-services` on the cluster that KUBECONFIG names, with
// deploy/try. It runs the commands that the Simulation prints, so ports 18101 to 18110 must be free.
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { filesBelow, gossip } from '../../src/apps/cli/command.fixture.ts';
import { launchChromium } from '../../testing/chromium.ts';
import { killed, podsOf } from '../../testing/kubernetes/faults.ts';
import {
  apply,
  ended,
  kubectl,
  leftOf,
  NAMESPACE,
  notComplete,
  objectsInCluster,
  objectsInMemory,
  PATIENCE,
  read,
  remove,
  simulation,
  until,
} from '../../testing/kubernetes/kubectl.ts';
import { differences } from '../../testing/objects.ts';
import { check, exitCode } from '../../testing/report.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';
import { auditPage } from '../apps/web-ui/audit-page.ts';
import { selectNode } from '../apps/web-ui/nodes-screen.ts';
import { inContext, WIDE } from '../apps/web-ui/tab.ts';

const EXAMPLE = 'examples/kubernetes/node-services/kite.yaml';
const SERIES = 'series-low-degree';
const grpcurl = execFileSync(
  'testing/go-tool',
  ['github.com/fullstorydev/grpcurl/cmd/grpcurl@v1.9.4'],
  { encoding: 'utf8' },
).trim();
const runsDone = () => simulation('kite').status?.runs?.done ?? 0;
const runnerLog = () =>
  kubectl(['-n', NAMESPACE, 'logs', '--tail=-1', '-l', podsOf('kite', 'runner')]);

async function checkExample() {
  apply(EXAMPLE);
  await until('a run is stored', PATIENCE, () => runsDone() > 0);
  killed(podsOf('kite', 'host'));
  await until('the runner has all nodes again', PATIENCE, () =>
    /retrying the run.*are ready/s.test(runnerLog()),
  );
  killed(podsOf('kite', 'runner'));
  const done = await ended('kite', PATIENCE);
  assert.deepEqual(notComplete(done), []);
  const expected = await objectsInMemory([EXAMPLE], 1, ['--deployment', 'memory']);
  assert(expected.size > 100);
  return differences(await objectsInCluster(done), expected);
}

/** The cluster for tests does not enforce policies, so this applies their selectors to the real pods. */
async function checkPolicies() {
  const select = ({ matchLabels = {}, matchExpressions = [] }) => {
    const terms = [
      ...Object.entries(matchLabels).map((pair) => pair.join('=')),
      ...matchExpressions.map(({ key, values }) => `${key} in (${values})`),
    ];
    const names = read('get', 'pods', '-l', terms.join()).items.map(
      ({ metadata: { labels } }) =>
        `${labels['gossip.io/simulation']} ${labels['app.kubernetes.io/component']}`,
    );
    return [...new Set(names)].join();
  };
  const describe = (rules) =>
    rules.map(
      ({ from, to, ports }) =>
        `${(from ?? to)?.map(({ podSelector }) => select(podSelector)) ?? 'any'}: ${ports.map(({ port }) => port)}`,
    );
  const [{ spec }, ...others] = read('get', 'networkpolicies').items.filter(({ spec }) =>
    select(spec.podSelector).includes('kite host'),
  );
  assert.deepEqual(others, []);
  assert.deepEqual(spec.policyTypes, ['Ingress', 'Egress']);
  assert.deepEqual(describe(spec.ingress), ['kite runner: 50051', 'kite host: 50052']);
  assert.deepEqual(describe(spec.egress), [
    'kite host: 50052',
    'kite runner: 8443',
    'any: 53,5353,8053,53,5353,8053',
  ]);
  assert.match(
    describe(read('get', 'networkpolicy', 'gossip-runner').spec.ingress)[1],
    /kite host.*: 8080,8443/,
  );
  return [];
}

async function checkAccess() {
  const script = `grpcurl() { ${grpcurl} "$@"; }
    gossip() { node bin/gossip.js "$@" --port 0 --results ${temporaryFolder()}; }
    ${simulation('kite').status.kept.commands}`;
  const browser = await launchChromium();
  const shell = spawn('bash', ['-ec', script], {
    env: { ...process.env, TMPDIR: temporaryFolder() },
    detached: true,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  let printed = '';
  shell.stdout.on('data', (text) => (printed += text));
  try {
    await until(
      'the web UI starts',
      PATIENCE,
      () => printed.includes('Gossip is at') || shell.exitCode !== null,
    );
    const [history, url] = printed.trim().split('Gossip is at ');
    assert(JSON.parse(history).valueEntries.length > 1);
    assert.match(
      `${spawnSync(grpcurl, ['-insecure', '127.0.0.1:18101', 'gossip.Gossip/History']).stderr}`,
      /PermissionDenied/,
    );
    const context = await browser.newContext({ viewport: WIDE, ignoreHTTPSErrors: true });
    const tab = await inContext(context, `${url}#/hosts`);
    for (let node = 0; node < 10; node++)
      await selectNode(tab.page, `${node}`, 'betweenness_weighted factor=4', 'in run 50');
    return [...(await auditPage(tab, 'node-pods')), ...tab.complaints];
  } finally {
    process.kill(-shell.pid, 'SIGKILL');
    await browser.close();
  }
}

async function checkCommand() {
  const path = join(temporaryFolder(), 'path-n3.txt');
  writeFileSync(path, 'a b\nb c\n');
  const line = `run testing/data/deployments/labels.csv ${path} --name series --strategies examples/strategies --algorithm low_degree --parameter power=1,4 --repetitions 3 --seed 1`;
  async function run(more) {
    const results = temporaryFolder();
    const { code, stdout, stderr } = await gossip(
      ...`${line} ${more}`.split(' '),
      '--results',
      results,
    );
    assert.equal(code, 0, stderr);
    return {
      stderr,
      answer: [
        stdout,
        Object.entries(filesBelow(results)).find(([key]) => key.endsWith('/runs.csv')),
      ],
    };
  }
  const onPods = await run(
    `--on kubernetes --namespace ${NAMESPACE} --deployment node-services --keep 20s`,
  );
  assert.deepEqual(onPods.answer, (await run('--on memory')).answer);
  assert.match(onPods.stderr, /stay up until.*seq 0 2\b.*get secret/s);
  await until('only the logs of the runners are left', PATIENCE, () =>
    leftOf(SERIES).every((name) => name.includes('-runner')),
  );
  assert.equal(simulation(SERIES).status.kept, undefined);
  return [];
}

async function checkConfigured() {
  const [graph, file] = ['streets.json', 'streets.yaml'].map((name) =>
    join(temporaryFolder(), name),
  );
  // The YAML 1.1 of kubectl would change each of these labels, and with them the id.
  writeFileSync(
    graph,
    JSON.stringify([
      ['no', '1:30'],
      ['1:30', 'Main \u2028 Street\x85'],
    ]),
  );
  const strategies = ['--strategies', 'examples/strategies'];
  const flags = [
    graph,
    ...strategies,
    ...'--algorithm low_degree --repetitions 3 --seed 1'.split(' '),
  ];
  const deployment = '--format kubernetes --keep 10min --nodes-per-host 2'.split(' ');
  assert.equal((await gossip('configure', ...flags, ...deployment, '--output', file)).code, 0);
  async function readRuns(...args) {
    const results = temporaryFolder();
    const { code, stderr } = await gossip('run', ...args, '--results', results);
    assert.equal(code, 0, stderr);
    return Object.entries(filesBelow(results)).find(([key]) => key.endsWith('/runs.csv'));
  }
  kubectl(['-n', NAMESPACE, 'apply', '-f', file]);
  try {
    const done = await ended('streets-low-degree', PATIENCE);
    assert.deepEqual(notComplete(done), []);
    assert.match(done.status.kept.commands, /--tls-ca/);
    assert.deepEqual(
      await readRuns(file, ...strategies, '--on', 'kubernetes', '--namespace', NAMESPACE),
      await readRuns(...flags),
    );
    return [];
  } finally {
    kubectl(['-n', NAMESPACE, 'delete', '--cascade=foreground', '-f', file]);
  }
}

try {
  await check(
    'the example stores the objects of memory, although a node and the runner are deleted',
    checkExample,
  );
  await check(
    'only the nodes may reach the peer port, and only the runner the other',
    checkPolicies,
  );
  await check(
    'the printed commands show the kept pods in grpcurl and Chromium, only with a certificate',
    checkAccess,
  );
  await check('deleting the Simulation leaves nothing', async () => {
    assert(leftOf('kite').length > 10);
    await remove('kite');
    return leftOf('kite');
  });
  await check('gossip run: a custom strategy on two graphs, and the end of --keep', checkCommand);
  await check('the resources of gossip configure give the runs of memory', checkConfigured);
} finally {
  await remove('kite', SERIES);
  kubectl([
    '-n',
    NAMESPACE,
    'delete',
    'graph',
    '--ignore-not-found',
    'kite-n10',
    'labels',
    'path-n3',
  ]);
}
process.exitCode = exitCode();
