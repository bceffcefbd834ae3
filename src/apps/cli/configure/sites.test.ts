import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { readNodeOptions } from '../../../node/environment.ts';
import { filesBelow, gossip, inFolder, KARATE } from '../command.fixture.ts';

const BY_LABEL = ['--host-names', '{name}.example.org'];
const SITES = [...BY_LABEL, '--period', '1s'];
const RING = 'ash elm\nelm fir\nfir oak\noak yew\nyew ash\n';
const TOKENS = { GOSSIP_TOKEN: 'a'.repeat(16), PEER_TOKEN: 'b'.repeat(16) };

function configure(folder, graph, flags) {
  const file = join(folder, 'graph.txt');
  writeFileSync(file, graph);
  const output = ['--format', 'env', '--output', join(folder, 'out'), '--force'];
  return gossip('configure', file, ...output, ...flags);
}

/** Returns the text of each file that the folder then has. */
async function write(folder, graph, flags = SITES) {
  const { code, stderr } = await configure(folder, graph, flags);
  assert.is(code, 0, stderr);
  return filesBelow(join(folder, 'out'));
}

function listChanged(before, after) {
  const names = Object.keys({ ...before, ...after });
  return names.filter((name) => before[name] !== after[name]).sort();
}

for (const more of [[], ['--algorithm', 'untold'], ['--seed', '7']]) {
  test(`a site changes only its file and those of its neighbors ${more.join(' ')}`, () =>
    inFolder({}, async (folder) => {
      const flags = [...SITES, ...more];
      const ring = await write(folder, RING, flags);
      const reordered = await write(folder, 'oak yew\nfir oak\nash yew\nfir elm\nelm ash\n', flags);
      assert.equal(reordered, ring);
      const added = await write(folder, `box fir\n${RING}`, flags);
      assert.equal(listChanged(ring, added), [
        'node-box.env',
        'node-box.key',
        'node-box.pem',
        'node-fir.env',
      ]);
      await write(folder, RING, flags);
      const removed = await write(folder, 'ash elm\noak yew\nyew ash\n', flags);
      assert.equal(listChanged(ring, removed), [
        'node-elm.env',
        'node-fir.env',
        'node-fir.key',
        'node-fir.pem',
        'node-oak.env',
      ]);
      assert.is(removed['node-fir.env'], undefined);
    }));
}

test('a site has nothing drawn, and the printed offer is below what it can draw', () =>
  inFolder({}, async (folder) => {
    assert.match((await configure(folder, RING, SITES)).stdout, '{"value":-1}');
    // Deno's parseEnv returns an object without a prototype.
    const variables = { ...parseEnv((await write(folder, RING))['node-ash.env']) };
    assert.equal(variables, {
      HOSTNAME: 'ash',
      NEIGHBORS: 'elm=elm.example.org:50052,yew=yew.example.org:50052',
      ALGORITHM: 'default',
      GRPC_PORT: '50051',
      PEER_PORT: '50052',
      REQUIRE_TOKEN: 'True',
      GOSSIP_PERIOD: '1s',
    });
  }));

test('a given seed and given start values reach the nodes', () =>
  inFolder({}, async (folder) => {
    const flags = [...SITES, '--seed', '7', '--start', 'source', '--source', 'elm'];
    const files = await write(folder, RING, flags);
    const [ash, elm] = ['ash', 'elm'].map((name) =>
      readNodeOptions({ ...parseEnv(files[`node-${name}.env`]), ...TOKENS }),
    );
    assert.equal([ash.seed, ash.value, elm.seed, elm.value], [7, 1, 7, 0]);
    assert.is.not(ash.index, elm.index);
  }));

test('measures follow the sorted neighbors, and communities are the same each time', async () => {
  await inFolder({}, async (folder) => {
    const graph = 'hub yew\nhub ash\nyew a\nyew b\n';
    const files = await write(folder, graph, [...SITES, '--algorithm', 'betweenness_weighted']);
    const { NEIGHBORS, BETWEENNESS_CENTRALITIES_NEIGHBORS } = parseEnv(files['node-hub.env']);
    assert.match(NEIGHBORS, /^ash=.*,yew=/);
    assert.is(BETWEENNESS_CENTRALITIES_NEIGHBORS, '0,0.8333');
  });
  const args = [KARATE, ...SITES, '--algorithm', 'community_based', '--no-tls', '--format', 'json'];
  const { stdout } = await gossip('configure', ...args);
  assert.equal(Object.keys(JSON.parse(stdout)), ['nodes']);
  assert.is((await gossip('configure', ...args)).stdout, stdout);
});

test("the folder keeps its tokens and a user's files, whatever the labels", () =>
  inFolder({ 'out/node-mine.env': 'A=1\n', 'out/node-7.env': 'A=1\n' }, async (folder) => {
    const before = await write(folder, 'ash Elm\nash tokens\n');
    copyFileSync(join(folder, 'out/node-ash.env'), join(folder, 'out/node-ash.old.env'));
    const after = await write(folder, 'ash elm\n');
    assert.is(after['tokens.env'], before['tokens.env']);
    assert.equal(Object.keys(after).sort(), [
      'ca.key',
      'ca.pem',
      'node-7.env',
      'node-ash.env',
      'node-ash.key',
      'node-ash.old.env',
      'node-ash.pem',
      'node-elm.env',
      'node-elm.key',
      'node-elm.pem',
      'node-mine.env',
      'tokens.env',
    ]);
  }));

test('nodes that a runner drives keep their draws', () =>
  inFolder({}, async (folder) => {
    const files = await write(folder, RING, BY_LABEL);
    for (const name of ['NODE_INDEX', 'NODE_VALUE', 'SEED', 'GRAPH_HASH', 'PEER_HOST'])
      assert.match(files['node-ash.env'], `\n${name}=`);
  }));

test('refuses what would leave a site without a lasting identity', () =>
  inFolder({}, async (folder) => {
    for (const [graph, flags, message] of [
      ['ash élm\n', SITES, 'the label "élm" does not fit into a host name'],
      ['ash a/b\n', SITES, 'the label "a/b" does not fit'],
      [`ash ${'e'.repeat(64)}\n`, SITES, 'does not fit'],
      ['ash Ash\n', SITES, '"Ash" names the same host as "ash"'],
      [`${RING}box bay\n`, SITES, 'only the largest with --connect largest'],
      [RING, [...SITES, '--start', 'source'], 'name one with --source'],
      [RING, ['--host-names', '{name}-{index}'], '{index} or else {name}'],
    ]) {
      const { code, stderr } = await configure(folder, graph, flags);
      assert.match(stderr, message);
      assert.is(code, 2);
    }
    await write(folder, `${RING}box bay\n`, [...SITES, '--connect', 'largest']);
  }));

test.run();
