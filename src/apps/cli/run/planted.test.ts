import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder } from '../command.fixture.ts';

const folder = mkdtempSync(join(tmpdir(), 'gossip-planted-'));
test.after(() => rmSync(folder, { recursive: true }));

/**
 * Runs a ring of six nodes whose resource has this line. Returns the communities in the manifest, or the error message.
 */
async function simulate(name: string, line: string, ...flags: string[]): Promise<string> {
  const file = join(folder, `${name}.yaml`);
  const list = ['0 1 5', '1 2', '2 3', '3 4', '4 5', '5'].map((text) => `"${text}"`).join(', ');
  writeFileSync(
    file,
    `apiVersion: gossip.io/v1
kind: Graph
metadata: {name: ${name}}
spec:
  adjacencyList: [${list}]
${line}`,
  );
  const results = join(folder, name);
  const run = ['run', file, '--algorithm', 'community_based', '--seed', '1', '--repetitions', '1'];
  const { code, stderr } = await gossip(...run, '--results', results, ...flags);
  if (code !== 0) return stderr;
  const [simulation] = readdirSync(results);
  return JSON.parse(readFileSync(join(results, simulation, 'manifest.json'), 'utf8')).graphs[0]
    .communities;
}

test('strategies use planted communities if they are requested', async () => {
  const own = '  communities: 0,1,0,1,0,1\n';
  assert.is(await simulate('planted', own, '--communities', 'planted'), '0 1 0 1 0 1');
  // Like a valueList, the list may end in a comma.
  const ended = own.replace('\n', ',\n');
  assert.is(await simulate('ended', ended, '--communities', 'planted'), '0 1 0 1 0 1');
  assert.is.not(await simulate('louvain', own), '0 1 0 1 0 1');
});

test('rejects missing and incomplete planted communities', async () => {
  const planted = ['--communities', 'planted'];
  assert.match(
    await simulate('none', '', ...planted),
    /planted", but the graph none has no communities/,
  );
  assert.match(
    await simulate('far', '  communities: 0,1,999999999,0,0,0\n', ...planted),
    /has "999999999" among its communities: each must be an integer from 0 to 9999999/,
  );
  assert.match(
    await simulate('few', '  communities: 0,1\n', ...planted),
    /has 2 community entries for 6 nodes/,
  );
  assert.match(
    await simulate('wrong', '  communities: 0,1,x,0,0,0\n', ...planted),
    /has "x" among its communities/,
  );
});

const GEXF = `<gexf xmlns="http://www.gexf.net/1.2draft" version="1.2"><graph defaultedgetype="undirected">
<attributes class="node"><attribute id="0" title="community" type="long" /></attributes><nodes>
${[0, 1, 0, 1].map((community, node) => `<node id="${node}"><attvalues><attvalue for="0" value="${community}" /></attvalues></node>`).join('\n')}
</nodes><edges><edge source="0" target="1" /><edge source="1" target="2" /><edge source="2" target="3" /><edge source="3" target="0" /></edges></graph></gexf>`;
const BOTH = ['--algorithm', 'default,community_based', '--seed', '1', '--repetitions', '2'];

/** Runs a command that must succeed, and returns its output. */
async function said(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await gossip(...args);
  assert.is(code, 0, stderr);
  return stdout + stderr;
}

test('attributes do not change simulations that do not use them', () =>
  inFolder({ 'clubs.gexf': GEXF }, async (folder) => {
    const results = join(folder, 'results');
    const flags = [...BOTH, '--redraw', 'graph', '--results', results];
    await said('run', join(folder, 'clubs.gexf'), ...flags);
    // These are the ids from before attributes were supported.
    assert.equal(readdirSync(results).sort(), [
      'clubs-community-based-f4692c55',
      'clubs-default-c638492e',
    ]);
  }));

test('gives the same runs on a generated graph from every format with communities', () =>
  inFolder({}, async (folder) => {
    const family = ['simple-popularity', '--node-count', '40', '--community-count', '4'];
    const edges = '--probability-intra-community-edge 0.5 --probability-inter-community-edge 0.05';
    const graph = [...family, ...edges.split(' '), '--seed', '3'];
    const rounds: unknown[] = [];
    for (const format of ['yaml', 'gexf', 'graphml', 'json', 'edgelist', 'adjlist']) {
      const file = join(folder, `${format}.${format}`);
      await said('generate', ...graph, '--output', file);
      const flags = ['--communities', 'planted', '--format', 'json', '--results', folder];
      const { code, stdout, stderr } = await gossip('run', file, ...BOTH, ...flags);
      if (/list$/.test(format)) {
        assert.is(code, 2);
        assert.match(
          stderr,
          /has no communities: .* --communities FILE .* DOT, Pajek .* not in edge lists, adjacency lists or MatrixMarket/,
        );
        continue;
      }
      assert.is(code, 0, stderr);
      rounds.push(stdout.replaceAll(/"(simulation|graph|name|id|file|folder)": ".*"/g, ''));
      const stored = readdirSync(folder).find((name) => name.startsWith(`${format}-community`))!;
      const { graphs } = JSON.parse(readFileSync(join(folder, stored, 'manifest.json'), 'utf8'));
      assert.match(graphs[0].communities, /^(0 ){10}(1 ){10}(2 ){10}(3 ?){10}$/);
    }
    for (const one of rounds) assert.equal(one, rounds[0]);
  }));

test.run();
