/** The MTU and the limit of UDP, from the command line to stored results and comparisons. */
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesBelow, gossip, inFolder } from '../command.fixture.ts';

const BULKY = `export default {
  summary: 'sends large heartbeats, and gives up on silent peers',
  membership: { views: 'full' },
  presets: { whole: {}, tcp: {} },
  tcpPresets: ['tcp'],
  defaults: (_, preset) => ({ items: 0, ...(preset !== 'whole' && { mtu: 1200 }) }),
  start(node) {
    node.setTimer(1000, 0);
    return Array(node.nodeCount).fill(0);
  },
  timeout(node) {
    for (const [peer, heard] of node.state.entries()) {
      if (peer === node.id) continue;
      node.believe(peer, node.now - heard > 3000 ? 'dead' : 'alive');
      node.sendDatagram(peer, 0, 5000);
    }
    node.setTimer(1000, 0);
  },
  receive(node, from) {
    node.state[from] = node.now;
  },
};`;
const SPREADING = BULKY.replace('start(node)', 'publish() {},\n  start(node)');
const OVERSIZED = SPREADING.replace('0, 5000)', '0, 65508)');
const FLAGS = '--nodes 4 --loss 0.2 --crash 1@5s --seed 1 --repetitions 2';

/** Declares a test that gets a folder of results, and functions that run commands on it and read its manifests. */
function testWithBulky(name: string, use: (tools) => Promise<void>): void {
  test(name, () =>
    inFolder({ 'code/bulky.js': BULKY, 'code/spreading.js': SPREADING }, (folder) => {
      const results = join(folder, 'results');
      async function call(...words: string[]): Promise<string> {
        const { code, stdout, stderr } = await gossip(
          ...words,
          '--protocols',
          join(folder, 'code'),
        );
        assert.is(code, 0, stderr);
        return stdout + stderr;
      }
      const simulate = (line: string) =>
        call(...`${line} ${FLAGS}`.split(' '), '--results', results);
      const stored = () =>
        Object.entries(filesBelow(results))
          .filter(([path]) => path.endsWith('manifest.json'))
          .map(([, text]) => JSON.parse(text).spec)
          .map(({ protocol, mtu }) => `${protocol} ${mtu}`)
          .sort();
      return use({ results, call, simulate, stored });
    }),
  );
}

const RANKED = 'speed-up';

testWithBulky(
  'listed protocols share a default MTU, and are ranked together',
  async ({ simulate, stored }) => {
    const said = await simulate('compare --protocol swim,bulky');
    assert.equal(stored(), ['bulky 1200B', 'swim 1200B']);
    assert.match(said, 'swim runs with --mtu 1200B');
    assert.match(said, '; MTU 1200B;');
    assert.match(said, RANKED);
  },
);

testWithBulky(
  '"none" overrides every default, and is stored',
  async ({ results, call, simulate, stored }) => {
    const command = 'compare --protocol swim,bulky --mtu none';
    assert.match(await simulate(command), RANKED);
    await simulate(`${command} --resume`);
    await call('verify', results);
    assert.equal(stored(), ['bulky none', 'swim none']);
  },
);

testWithBulky(
  'stored runs with different MTUs are not ranked together',
  async ({ results, simulate }) => {
    await simulate('run --protocol swim');
    await simulate('run --protocol bulky');
    const { stdout } = await gossip('compare', results);
    assert.match(stdout, 'MTU');
    assert.not.match(stdout, RANKED);
  },
);

testWithBulky(
  'the default depends on the preset, and passes through a layer',
  async ({ simulate, stored }) => {
    await simulate('run --protocol bulky --preset whole');
    await simulate('run --protocol flood+bulky');
    assert.equal(stored(), ['bulky 1500B', 'flood+bulky 1200B']);
  },
);

/** Counts the stored runs of a protocol, and how many of them differ in their numbers. */
async function countRuns(results: string, protocol: string) {
  const numbers = JSON.parse((await gossip('results', results, '--format', 'json')).stdout)
    .filter((row) => row.protocol === protocol)
    .map((row) => `${[row.mean_ms, row.bytes_per_s, row.false_deaths]}`);
  return { all: numbers.length, distinct: new Set(numbers).size };
}

testWithBulky(
  'mimir has the same numbers with and without an MTU, and is still ranked',
  async ({ results, simulate, stored }) => {
    const items = '--items 5 --item-size 20kB';
    const both = `compare --protocol swim,scuttlebutt --preset mimir,quickwit ${items}`;
    assert.match(await simulate(both), RANKED);
    await simulate(`run --protocol swim --preset mimir --mtu none ${items}`);
    assert.equal(stored(), ['scuttlebutt 1500B', 'swim 1500B', 'swim none']);
    assert.equal(await countRuns(results, 'swim'), { all: 4, distinct: 2 });
  },
);

testWithBulky(
  'an MTU spares the tcpPresets of a custom protocol, but not of a stack',
  async ({ results, simulate }) => {
    await simulate('run --protocol spreading,flood+spreading --preset tcp --mtu none,1500B');
    assert.equal(await countRuns(results, 'spreading'), { all: 4, distinct: 2 });
    assert.equal(await countRuns(results, 'flood+spreading'), { all: 4, distinct: 4 });
  },
);

testWithBulky('a sweep has one column for the MTU', async ({ simulate }) => {
  const [header] = (await simulate('run --protocol bulky --mtu none,1500B --format csv')).split(
    '\n',
  );
  assert.equal(header.match(/mtu\w*/g), ['mtu_bytes']);
});

/** Runs a command in a folder that has the protocol `oversized`. */
const runOnce = (line: string) =>
  inFolder({ 'code/oversized.js': OVERSIZED }, (folder) =>
    gossip(
      ...`${line} --seed 1 --format json`.split(' '),
      '--protocols',
      join(folder, 'code'),
      '--results',
      join(folder, 'results'),
    ),
  );

test('a large datagram is fragmented by default', async () => {
  async function meanTime(flags: string): Promise<number> {
    const { stdout } = await runOnce(
      `run --nodes 50 --latency 50ms --start source --item-size 60kB --loss 0.05 --repetitions 3${flags}`,
    );
    return JSON.parse(stdout).rows[0].outcomes.mean_ms.mean;
  }
  const byDefault = await meanTime('');
  assert.is(byDefault, await meanTime(' --mtu 1500B'));
  assert.ok(byDefault > 5 * (await meanTime(' --mtu none')));
});

test('an item that fits no datagram is refused before any run', async () => {
  const flags = '--nodes 4 --protocol flood,push-pull --item-size';
  const { code, stderr } = await runOnce(`plan ${flags} 65508B`);
  assert.is(code, 2);
  assert.match(stderr, /push-pull sends an item in one datagram.*--mtu none/);
  for (const fix of ['65507B', '65508B --mtu none'])
    assert.is((await runOnce(`run ${flags} ${fix} --repetitions 1`)).code, 0);
});

test("a protocol's datagram that UDP cannot carry is refused when it is sent", async () => {
  const command = 'run --nodes 4 --protocol oversized --repetitions 1';
  const { code, stderr } = await runOnce(command);
  assert.is(code, 2);
  assert.match(stderr, /a datagram has 65508 bytes.*--mtu none/);
  for (const fix of ['--mtu none', '--preset tcp']) {
    const fixed = await runOnce(`${command} ${fix}`);
    assert.is(fixed.code, 0, fixed.stderr);
  }
});

test('a manifest repeats the refusal', () =>
  inFolder({ 'code/oversized.js': OVERSIZED }, async (folder) => {
    const places = ['--protocols', join(folder, 'code'), '--results', join(folder, 'results')];
    const { stderr } = await gossip('run', '--nodes', '4', '--protocol', 'oversized', ...places);
    const [, manifest] = /--from '?(.*manifest\.json)/.exec(stderr)!;
    assert.match((await gossip('run', '--from', manifest, ...places)).stderr, 'a datagram has');
  }));

test('an MTU needs a unit, and has limits', async () => {
  const refuse = async (mtu: string) =>
    (await gossip('plan', '--nodes', '4', '--protocol', 'swim', '--mtu', mtu)).stderr;
  assert.match(await refuse('1500'), 'add a unit');
  assert.match(await refuse('67B'), 'from 68B to 64KiB');
});

test.run();
