/** `gossip cluster` with real processes. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient } from '@connectrpc/connect';
import { createConnectTransport } from '@connectrpc/connect-node';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { commandLine, inFolder, wordsOf } from '../../../src/apps/cli/command.fixture.ts';
import { SimulationService } from '../../../src/base/gen/gossip/v1/simulation_pb.ts';
import { needs } from '../../../src/base/needs.fixture.ts';
import { until } from '../../../testing/until.ts';

const TEMPORARY = 'my files';
const failingIf = (condition) =>
  `export default { summary: 's', measures: [], parameters: {}, learning: { numbers: { told: 0, node: 0, neighbor: 0 } }, weigh(view, _, out) { if (${condition}) throw new Error('boom'); out.fill(1, 0, view.degree); } };`;
const FILES = {
  'ring.txt': 'a b\nb c\nc d\nd a\n',
  'path.txt': 'a b\nb c\nc d\nd e\ne f\n',
  'mine/alike.js': `export default { summary: 's', measures: [], parameters: {}, weigh(view, _, out) { out.fill(1, 0, view.degree); } };`,
  'mine/broken.js': failingIf('true'),
  // Only the nodes' processes have this variable.
  'mine/unportable.js': failingIf('process.env.REQUIRE_TOKEN'),
  [`${TEMPORARY}/other`]: '',
};

/** Starts a command in a folder with `FILES`, and kills it after `use`. */
function withCommand(line, use) {
  return inFolder(FILES, async (folder) => {
    const env = { ...process.env, TMPDIR: join(folder, TEMPORARY) };
    const child = spawn(...commandLine(...line.split(' ')), { cwd: folder, env });
    const said = { stdout: '', stderr: '' };
    for (const name of Object.keys(said)) child[name].on('data', (text) => (said[name] += text));
    const ended = once(child, 'close').then(([code]) => code);
    try {
      return await use({ child, said, ended, folder });
    } finally {
      child.kill('SIGKILL');
      await ended;
    }
  });
}

const outputOf = (line) =>
  withCommand(line, async ({ said, ended }) => {
    assert.is(await ended, 0, said.stderr);
    return said;
  });

/** Returns the ids of a process's children. */
function listChildren({ pid }) {
  const rows = execFileSync('ps', ['-A', '-o', 'pid=,ppid='], { encoding: 'utf8' }).split('\n');
  const pairs = rows.map((row) => row.trim().split(/\s+/).map(Number));
  return pairs.filter(([, parent]) => parent === pid).map(([child]) => child);
}

function assertNothingIsLeft(folder, children) {
  for (const pid of children) assert.throws(() => process.kill(pid, 0));
  assert.equal(readdirSync(folder).sort(), ['mine', TEMPORARY, 'path.txt', 'ring.txt']);
  const temporary = readdirSync(join(folder, TEMPORARY));
  assert.not(temporary.some((name) => name.startsWith('gossip-')));
}

needs(
  test,
  'POSIX',
  'curl',
)('the printed curl lines put an entry and give news, also beside a dead node', () =>
  withCommand('cluster ring.txt --period 50ms', async ({ child, said, ended, folder }) => {
    await until('it prints curl', () => /Put\n/.test(said.stderr));
    const [curl, put] = said.stderr.match(/curl .*/g);
    const headers = readFileSync(/'@(.*?)'/.exec(curl)[1], 'utf8');
    const [, token] = /gossip-token: (.+)/.exec(headers);
    const shell = (line) => JSON.parse(execFileSync('sh', ['-c', line], { stdio: 'pipe' }));
    const offer = (value) => shell(curl.replace('"value":-1', `"value":${value}`)).value;
    assert.equal(shell(put), {});
    const get = put.replace('/Put', '/Get').replace(',"value":"blue"', '');
    assert.equal(shell(get), { key: 'color', value: 'blue' });
    assert.ok(offer(2 ** 31 - 1) > -1);
    assert.equal(shell(curl), { value: -1 });
    assert.ok((await fetch(/watch the nodes at (.*)/.exec(said.stderr)[1])).ok);

    const children = listChildren(child);
    assert.is(children.length, 4);
    process.kill(children[2], 'SIGKILL');
    await until('it reports the node', () => /is down: its process was killed/.test(said.stderr));
    assert.is(offer(-2), -2);

    child.kill('SIGINT');
    assert.is(await ended, 130);
    assert.is(said.stderr.match(/is down/g).length, 1);
    assert.not.match(said.stdout + said.stderr, token);
    assert.not.match(said.stderr, 'does not answer');
    assertNothingIsLeft(folder, children);
  }),
);

needs(test, 'POSIX')('ends when all nodes are down', () =>
  withCommand('cluster ring.txt --nodes-per-host 4', async ({ child, said, ended, folder }) => {
    await until('it prints curl', () => /curl /.test(said.stderr));
    const children = listChildren(child);
    process.kill(children[0], 'SIGKILL');
    assert.is(await ended, 1);
    assert.match(said.stderr, /3 other nodes are down: .*\ngossip: all nodes are down\n$/);
    assertNothingIsLeft(folder, children);
  }),
);

/** Calls ClusterService at the URL that the command has printed, by default with the token in that URL. */
function callCluster(said, method, node, shown) {
  const [, url, token] = /nodes at (.*)#.*token=(.*)/.exec(said.stderr);
  const headers = { 'content-type': 'application/json', 'gossip-token': shown ?? token };
  const request = { method: 'POST', headers, body: JSON.stringify({ node }) };
  return fetch(`${url}gossip.v1.ClusterService/${method}`, request);
}

needs(test, 'POSIX')('the token of the web UI stops and restarts nodes that share a process', () =>
  withCommand('cluster ring.txt --nodes-per-host 4', async ({ child, said, ended, folder }) => {
    await until('it prints curl', () => /curl /.test(said.stderr));
    const call = async (...args) => (await callCluster(said, ...args)).status;
    for (const method of ['SendNews', 'StopNode', 'RestartNode']) {
      assert.is(await call(method, 'a', ''), 401);
      assert.is(await call(method, `${listChildren(child)[0]}`), 400);
    }
    assert.not.match(said.stderr, 'is down');

    assert.is(await call('StopNode', 'a'), 200);
    await until('it reports the node', () => /"a" is down: it was stopped/.test(said.stderr));
    assert.equal([await call('SendNews', 'a'), await call('SendNews', 'b')], [400, 200]);
    // The web UI has just failed to connect to it.
    assert.equal([await call('RestartNode', 'a'), await call('StopNode', 'a')], [200, 200]);
    // Their process ends with the last one, but the command waits for a restart.
    for (const node of 'abcd') assert.is(await call('StopNode', node), 200);
    for (const node of 'aab') assert.is(await call('RestartNode', node), 200);
    assert.is(await call('SendNews', 'a'), 200);

    const children = listChildren(child);
    child.kill('SIGINT');
    assert.is(await ended, 130);
    assert.is(said.stderr.match(/ down: /g).length, 6);
    assertNothingIsLeft(folder, children);
  }),
);

/** Returns the first report that a new viewer of the web UI gets. */
async function viewNodes(said) {
  const [, baseUrl, token] = /nodes at (.*)#.*token=(.*)/.exec(said.stderr);
  const transport = createConnectTransport({ baseUrl, httpVersion: '1.1' });
  const messages = createClient(SimulationService, transport).watchHosts(
    { includesDownNodes: true },
    { headers: { 'gossip-token': token } },
  );
  for await (const { nodeServices } of messages) if (nodeServices) return nodeServices;
}

needs(test, 'POSIX')('the web UI has the nodes that went down before its first viewer', () =>
  withCommand('cluster ring.txt --nodes-per-host 2', async ({ child, said }) => {
    await until('it prints curl', () => /curl /.test(said.stderr));
    process.kill(listChildren(child)[0], 'SIGKILL');
    await until('it reports the nodes', () => /1 other node are down/.test(said.stderr));
    const { graph } = await viewNodes(said);
    assert.equal([graph.names, graph.sources.length], [[...'abcd'], 4]);
    // The first report can be from the last poll before the kill.
    const countDown = async () => (await viewNodes(said)).isDown.filter(Boolean).length;
    await until('two nodes are down', async () => (await countDown()) === 2);
  }),
);

needs(test, 'POSIX')('13 nodes share processes, and stopping one leaves the others up', () =>
  withCommand('cluster --nodes 13', async ({ said }) => {
    await until('it prints curl', () => /curl /.test(said.stderr));
    assert.match(said.stderr, /13 node services in [1-4] process/);
    const call = async (...args) => (await callCluster(said, ...args)).status;
    assert.is(await call('StopNode', '0'), 200);
    for (let node = 1; node < 13; node++) assert.is(await call('SendNews', `${node}`), 200);
    assert.equal([await call('RestartNode', '0'), await call('SendNews', '0')], [200, 200]);
    assert.is(said.stderr.match(/ down: /g).length, 1);
  }),
);

needs(test, 'POSIX')('does not advise killing a frozen process that has all nodes', () =>
  withCommand('cluster ring.txt --nodes-per-host 4', async ({ child, said }) => {
    await until('it prints curl', () => /curl /.test(said.stderr));
    const [only] = listChildren(child);
    process.kill(only, 'SIGSTOP');
    const response = await callCluster(said, 'StopNode', 'a').finally(() =>
      process.kill(only, 'SIGKILL'),
    );
    assert.match((await response.json()).message, /try again, or start the cluster again$/);
  }),
);

needs(test, 'POSIX')(
  'a frozen node restarts once its process is killed, as the error advises',
  () =>
    withCommand('cluster ring.txt --nodes-per-host 2', async ({ child, said }) => {
      await until('it prints curl', () => /curl /.test(said.stderr));
      const [first] = listChildren(child).sort((a, b) => a - b);
      process.kill(first, 'SIGSTOP');
      const response = await callCluster(said, 'RestartNode', 'a').finally(() =>
        process.kill(first, 'SIGKILL'),
      );
      const advice = `kill its process, ${first}, and then restart all 2 nodes`;
      assert.match((await response.json()).message, advice);
      await until('it reports the nodes', () => /1 other node are down/.test(said.stderr));
      assert.is((await callCluster(said, 'RestartNode', 'a')).status, 200);
    }),
);

test('times each algorithm in the same starts, among the survivors that news can reach', async () => {
  const { stdout, stderr } = await outputOf(
    'cluster path.txt --algorithm alike,timetable --strategies mine --news 6 --down 1 --period 20ms --running-for 5 --nodes-per-host 3 --seed 1 --format json',
  );
  assert.match(stderr, 'timetable has no plan');
  assert.not.match(stderr, /file's order|takes at least/);
  const progress = stderr.match(/(start \d+ of \d+: timing|predicting) \w+/g);
  assert.is(progress.length, 12);
  assert.equal(progress.slice(8), [
    'start 9 of 10: timing alike',
    'start 10 of 10: timing timetable',
    'predicting alike',
    'predicting timetable',
  ]);
  const { algorithms, starts, baseline, processes } = JSON.parse(stdout);
  assert.equal([baseline, processes], ['alike', 2]);
  assert.ok(starts.every(({ down }) => down.length === 1));
  assert.ok(starts.some(({ cutOff }) => cutOff.length > 0));
  for (const { pieces, periods, interval, predicted } of algorithms) {
    assert.equal(
      pieces.map(({ length }) => length),
      [2, 1, 1, 1, 1],
    );
    assert.ok(pieces[0][1].age > pieces[0][0].age);
    assert.ok(interval.low < periods && periods < interval.high && predicted > 0);
  }
});

test('starts no node if every draw leaves nobody to tell, and says so', async () => {
  const { stdout } = await outputOf('cluster path.txt --news 1 --down 4 --seed 1 --format json');
  const { headline, isolatedStarts, algorithms } = JSON.parse(stdout);
  assert.match(headline[0], 'news could reach nobody in 1 of 1 start');
  assert.equal([isolatedStarts, algorithms], [1, []]);
});

needs(test, 'POSIX')('fails if a node dies while it times news', () =>
  withCommand('cluster --nodes 2 --news 1 --running-for 10000', async (running) => {
    const { child, said, ended, folder } = running;
    await until('it has two children', () => listChildren(child).length === 2);
    const children = listChildren(child);
    // An earlier death fails the start of the nodes instead.
    await sleep(3000);
    process.kill(children[1], 'SIGKILL');
    assert.is(await ended, 1);
    assert.match(said.stderr, 'timing news takes at least 2000 s, for 1 start with');
    assert.match(said.stderr, 'process was killed by SIGKILL');
    assert.is(said.stdout, '');
    assertNothingIsLeft(folder, children);
  }),
);

test('the last line of gossip best --running-for runs', async () => {
  const best = await outputOf('best path.txt --running-for 5 --crash 1@1 --effort 0.05 --seed 1');
  const [program, ...args] = wordsOf(best.stdout.trimEnd().split('\n').at(-1).trim());
  assert.equal([program, args[0]], ['gossip', 'cluster']);
  const { stdout } = await outputOf(`${args.join(' ')} --period 10ms --nodes-per-host 6`);
  assert.match(stdout, /^default +\d/m);
  assert.match(stdout, 'over 20 pieces of news in 5 starts');
});

test('reports a strategy that fails on the nodes', () =>
  withCommand(
    'cluster ring.txt --strategies mine --algorithm unportable --period 20ms --nodes-per-host 4',
    ({ said }) =>
      until('it reports the strategy', () => /the strategy of \w failed: .*boom/.test(said.stderr)),
  ));

for (const [algorithm, message] of [
  ['unportable', /cannot time unportable, because the strategy of \w failed: .*boom/],
  // With this period, an error that came only after the measurement would take days.
  ['default,broken --period 1h', /boom\n.*broken\.js/],
]) {
  test(`times nothing with ${algorithm}`, () =>
    withCommand(
      `cluster ring.txt --strategies mine --news 1 --nodes-per-host 4 --algorithm ${algorithm}`,
      async ({ said, ended }) => {
        await until('it fails', () => message.test(said.stderr));
        assert.is.not(await ended, 0);
        assert.is(said.stdout, '');
      },
    ));
}

test.run();
