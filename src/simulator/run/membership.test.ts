import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesBelow, gossip, inFolder, timeless } from '../../apps/cli/command.fixture.ts';
import { onMembership, simulate } from '../../apps/library/index.ts';
import { slow } from '../../base/slow.fixture.ts';
import { OUTCOME, UNRESERVED } from '../record/outcomes.ts';

/** Runs a command that must succeed, and returns its output. */
async function output(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await gossip(...args);
  assert.is(code, 0, stderr);
  return stdout;
}

const runIn = (results: string, flags: string, ...more: string[]) =>
  output('run', ...`--seed 1 ${flags}`.split(' '), '--results', results, ...more);

/** Floods, and counts under these names. */
const flooding = (counters: readonly string[]) => `const counters = ${JSON.stringify(counters)};
function spread(node, item) {
  for (const name of counters) node.count(name, node.random());
  for (const peer of node.neighbors()) if (node.random() < node.parameters.share) node.send(peer, item, 9);
}
export default {
  summary: 'floods',
  parameters: { share: { type: 'number', description: 'of the neighbors', default: 1 } },
  counters: Object.fromEntries(counters.map((name) => [name, 'a count'])),
  publish: spread,
  receive: (node, from, item) => node.deliver(item, from) && spread(node, item),
};`;

const RING = {
  summary: 'a ring',
  membership: { views: 'partial' },
  start: (node) => {
    for (const step of [1, node.nodeCount - 1])
      node.believe((node.id + step) % node.nodeCount, 'alive');
  },
  receive: () => {},
};
const CODE = {
  'own/relay.js': flooding([]),
  'own/ring.js': `export default { ...${JSON.stringify(RING)}, start: ${RING.start}, receive() {} };`,
};

test('a list of protocols does the same work, in one table', () =>
  inFolder({}, async (folder) => {
    const flags = '--nodes 12 --repetitions 1 --crash 1@30s --peers 4 --protocol';
    const table = await runIn(folder, `${flags} swim,flood,flood+swim`);
    assert.is(table.match(/^─/gm).length, 1);
    const rows = JSON.parse(await output('results', folder, '--format', 'json'));
    assert.equal(
      rows.map((row) => [row.items, row.item_bytes, row.max_duration_ms]),
      [70_000, 90_000, 90_000].map((duration) => [20, 200, duration]),
    );
  }));

test('swim simulates all parts of a graph, and is exported beside runs with items', () =>
  inFolder({ 'parts.txt': 'a b\nb c\nd e\n' }, async (folder) => {
    const [graph, results, trace] = ['parts.txt', 'results', 'trace'].map((one) =>
      join(folder, one),
    );
    const args = ['run', graph, '--results', results, '--repetitions', '1', '--seed', '1'];
    const { stderr } = await gossip(...args, '--name', 'a', '--protocol', 'swim', '--trace', trace);
    assert.match(stderr, 'swim ignores the edges');
    assert.match(readFileSync(trace, 'utf8'), /"from":"a","to":"e","kind":"ping"/);
    const [header] = (await output('results', results, '--format', 'csv')).split('\n');
    assert.not.match(header, /,(delivered|source|item_interval_ms|peers),/);
    await output(...args, '--name', 'b', '--protocol', 'flood');
    const rows = JSON.parse(await output('results', results, '--format', 'json'));
    assert.equal(
      rows.map((row) => [row.nodes, row.delivered, row.false_deaths]),
      [
        [5, null, 0],
        [3, 1, null],
      ],
    );
    // Without the stored graph, its file is found again.
    const stored = Object.keys(filesBelow(results)).filter((path) => path.endsWith('graph.json'));
    for (const path of stored) rmSync(join(results, path));
    assert.is(await output('verify', results, graph), '2 of 2 equal\n');
  }));

for (const protocol of ['relay+hyparview', 'plumtree+ring', 'ring']) {
  slow(test)(`${protocol}: threads write the same files, which are verified and resumed`, () =>
    inFolder(CODE, async (folder) => {
      const [one, two, own] = ['one', 'two', 'own'].map((name) => join(folder, name));
      // Runs this long get threads, and without shuffles they have few events.
      const quiet = protocol.endsWith('hyparview') ? ' --parameter shuffleInterval=100h' : '';
      const flags = `--nodes 20 --duration 48h --items 2 --repetitions 2 --protocol ${protocol}${quiet}`;
      await runIn(one, `${flags} --jobs 1`, '--protocols', own);
      await runIn(two, `${flags} --jobs 2`, '--protocols', own);
      const whole = timeless(filesBelow(one));
      assert.equal(timeless(filesBelow(two)), whole);
      const stored = join(two, readdirSync(two)[0], '_gossip/_protocols');
      assert.match((await gossip('verify', two)).stderr, /: (relay|ring) is a custom protocol/);
      assert.is(await output('verify', two, '--protocols', stored), '2 of 2 equal\n');
      for (const path of Object.keys(whole).filter((key) => /runs(\.csv|-2-2\.jsonl)$/.test(key)))
        rmSync(join(two, path));
      await runIn(two, `${flags} --resume`, '--protocols', own);
      assert.equal(timeless(filesBelow(two)), whole);
    }),
  );
}

test('the library runs swim, and two custom protocols as one', async () => {
  const faults = { crash: { count: 1, at: '5s' } };
  const [row] = (await simulate({ nodes: 20, protocol: 'swim', faults, seed: 1, repetitions: 1 }))
    .rows;
  assert.equal([row.detected, row.delivered], [1, undefined]);
  const spread = (node, item) => node.neighbors().map((peer) => node.send(peer, item, 1));
  const receive = (node, from, item) => node.deliver(item, from) && spread(node, item);
  const both = onMembership({ summary: 'floods', publish: spread, receive }, RING);
  const { rows } = await simulate({
    nodes: 10,
    protocol: 'both',
    protocols: { both },
    seed: 1,
    repetitions: 1,
  });
  assert.equal([rows[0].max_hops, rows[0].view_size], [5, 2]);
});

test('a run that cannot fit is refused before anything is written', () =>
  inFolder({}, async (folder) => {
    const results = join(folder, 'results');
    const args = ['--nodes', '40000', '--protocol', 'swim', '--results', results];
    const { code, stderr } = await gossip('run', ...args, '--trace', join(folder, 'trace'));
    assert.equal([code, existsSync(results), readdirSync(folder)], [2, false, []]);
    assert.match(stderr, /use at most [\d,]+ nodes/);
    assert.match((await gossip('plan', ...args)).stdout, /Does not fit: a run of swim/);
    const error = await simulate({ nodes: 40_000, protocol: 'swim' }).catch((thrown) => thrown);
    assert.match(error.message, /use at most [\d,]+ nodes/);
  }));

test('a custom protocol may have the name of a membership protocol, and count under the names of its outcomes', async () => {
  // A counter with the name of an added outcome takes its place: see added-outcome.test.ts.
  const names = UNRESERVED.filter((name) => !OUTCOME[name].isAdded);
  /** Returns all that is printed of a protocol. The text hides the ending of its names. */
  const printed = (end: string) => {
    const other = (name: string) => name + end;
    const files = { [`own/${other('swim')}.js`]: flooding(names.map(other)) };
    return inFolder(files, async (folder) => {
      const results = join(folder, 'results');
      // With a window, only the protocol without a counter backlog_bytes would have that outcome.
      const flags = `--streams retransmitted --nodes 12 --peers 4 --items 1 --repetitions 5 --crash 1@1s --parameter share=0.5,1 --protocol ${other('swim')}`;
      const texts = [await runIn(results, flags, '--protocols', join(folder, 'own'))];
      const [dead, deaths, detected] = ['all_dead_ms', 'false_deaths', 'detected'].map(other);
      for (const args of [
        [],
        ['--format', 'csv'],
        ['--outcome', dead],
        ['--outcome', deaths],
        ['--minimize', dead, '--require', `${detected}<2`, '--no-exit-code'],
      ]) {
        texts.push(await output('compare', results, ...args));
      }
      texts.push(await output('results', results, '--format', 'table'));
      return texts
        .join('\n')
        .toLowerCase()
        .replace(/qq|-[0-9a-f]{8}\b/g, '')
        .replaceAll('_', ' ')
        .replace(/([ ─])+/g, '$1');
    });
  };
  assert.ok(UNRESERVED.includes('view_size') && !UNRESERVED.includes('delivered'));
  assert.is(await printed(''), await printed('qq'));
});

test.run();
