import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { filesBelow, gossip, inFolder, KARATE, unstoreGraphs } from '../command.fixture.ts';

const table = (...lines: string[]) => `source,target,weight\n${lines.join('\n')}\n`;
const CALLS = table('a,b,1', 'b,c,5', 'c,d,0.5', 'd,e,2', 'e,a,9', 'b,d,3', 'x,y,');
const WEIGHTED = ['--algorithm', 'edge_weighted', '--seed', '3'];
/** Weighs as edge_weighted does, at each turn. */
const LEARNER = `export default {
  summary: 'reads weights', parameters: {}, measures: [], edgeAttributes: ['weight'],
  learning: { numbers: { told: 0, node: 0, neighbor: 0 } },
  weigh(view, _, out) { for (let k = 0; k < view.degree; k++) out[k] = view.edgeAttributes.weight[k]; },
};`;

async function succeed(...args: string[]) {
  const ended = await gossip(...args);
  assert.is(ended.code, 0, ended.stdout + ended.stderr);
  return ended;
}

function filesNamed(folder: string, ending: string): string[] {
  const files = Object.entries(filesBelow(folder));
  return files.filter(([path]) => path.endsWith(ending)).map(([, text]) => text);
}

slow(test)(
  'weights give the same runs in threads and on processes, and verify without their file',
  () =>
    inFolder({ 'calls.csv': CALLS, 'own/learner.js': LEARNER }, async (folder) => {
      const file = join(folder, 'calls.csv');
      const own = ['--strategies', join(folder, 'own')];
      await succeed('strategies', 'check', join(folder, 'own/learner.js'));
      const simulate = async (name: string, ...flags: string[]) => {
        const results = join(folder, name);
        const all = [
          '--algorithm',
          'edge_weighted_complex_memory,learner',
          '--seed',
          '3',
          ...flags,
        ];
        await succeed('run', file, ...own, ...all, '--repetitions', '4', '--results', results);
        return filesNamed(results, 'runs.csv');
      };
      const rows = await simulate('one', '--jobs', '1');
      assert.is(rows.length, 2);
      assert.equal(await simulate('two', '--jobs', '2'), rows);
      assert.equal(await simulate('processes', '--on', 'processes', '--processes', '2'), rows);
      rmSync(file);
      assert.match((await succeed('verify', join(folder, 'one'), ...own)).stdout, '8 of 8 equal');
    }),
);

test('a graph that is not stored verifies with its file, but not with other weights', () =>
  inFolder({ 'calls.csv': CALLS }, async (folder) => {
    const file = join(folder, 'calls.csv');
    const results = join(folder, 'results');
    await succeed('run', file, ...WEIGHTED, '--results', results);
    unstoreGraphs(join(results, readdirSync(results)[0]), folder);
    await succeed('verify', results);
    writeFileSync(file, CALLS.replace('b,c,5', 'b,c,6'));
    assert.match((await gossip('verify', results)).stderr, 'is missing or has changed');
  }));

test('algorithms with and without weights are compared on the same graph', () =>
  inFolder({ 'calls.csv': CALLS }, async (folder) => {
    const file = join(folder, 'calls.csv');
    const results = join(folder, 'results');
    await succeed('run', file, '--algorithm', 'default,edge_weighted', '--results', results);
    const { stdout } = await succeed('compare', results, '--format', 'csv');
    const [names, ...rows] = stdout
      .trim()
      .split('\n')
      .map((line) => line.split(','));
    const hashes = rows.map((row) => row[names.indexOf('graph_hash')]);
    assert.match(hashes[0], /^[0-9a-f]{8}/);
    assert.equal(hashes, [hashes[0], hashes[0]]);
    const [plain, weighted] = filesNamed(results, 'graph.json').map(
      (text) => JSON.parse(text).spec,
    );
    assert.equal(
      [plain.edgeAttributes, weighted.edgeAttributes],
      [undefined, { weight: '1,9,5,3,0.5,2' }],
    );
  }));

test('the flags that a graph without weights is refused with give it weights', () =>
  inFolder({ 'g.csv': 'source,target,km\na,b,2\nb,c,7\na,b,3\n' }, async (folder) => {
    const run = (results: string) => [
      'run',
      join(folder, 'g.csv'),
      ...WEIGHTED,
      '--results',
      results,
    ];
    const { stderr } = await gossip(...run(join(folder, 'none')));
    const stored = [];
    for (const [flag, name] of stderr.matchAll(/--weight ([^\s"]+)/g)) {
      await succeed(...run(join(folder, name)), ...flag.split(' '));
      stored.push(JSON.parse(filesNamed(join(folder, name), 'graph.json')[0]).spec.edgeAttributes);
    }
    assert.equal(stored, [{ weight: '5,7' }, { weight: '2,1' }]);
  }));

test('measure --published keeps weights', () =>
  inFolder({ 'calls.csv': table('a,b,1', 'b,c,5', 'c,a,2') }, async (folder) => {
    const { stdout } = await succeed('measure', join(folder, 'calls.csv'), '--published');
    assert.match(stdout, 'edgeAttributes:\n    weight: 1,2,5\n');
  }));

test("a user's own edge_weighted replaces the built-in one", () => {
  const own = `export default { summary: 's', parameters: {}, measures: [], weigh(_, __, out) { out.fill(1); } };`;
  return inFolder({ 'g.txt': '0 1\n1 2\n', 'own/edge_weighted.js': own }, async (folder) => {
    const flags = ['--strategies', join(folder, 'own'), '--results', join(folder, 'results')];
    await succeed('run', join(folder, 'g.txt'), ...WEIGHTED, ...flags);
  });
});

const REFUSED: [what: string, text: string, message: RegExp, flags?: string[]][] = [
  [
    'no numeric attributes',
    'source,target\na,b\n',
    /have no numeric attributes: --weight count weights each edge by the number of times/,
  ],
  ['other numbers', 'source,target,km\na,b,2\n', /have only "km": --weight km uses that attribute/],
  [
    'an edge without a number',
    table('a,b,1', 'b,c,'),
    /between "b" and "c" of the graph g has none/,
  ],
  ['a negative weight', table('a,b,1', 'b,c,-1'), /between "b" and "c" .* has the weight -1/],
  ['a bridge of weight 0', table('a,b,1', 'b,c,0', 'c,d,1'), /"b" and "c" .* into 2 components/],
  [
    'a node that nobody pushes to',
    table('a,b,1', 'b,c,0'),
    /into 2 components/,
    ['--protocol', 'push'],
  ],
  [
    'added edges',
    table('a,b,1', 'c,d,1'),
    /edges added to join the components/,
    ['--connect', 'edges'],
  ],
];

for (const [what, text, message, flags = []] of REFUSED) {
  test(`edge_weighted refuses ${what}`, () =>
    inFolder({ 'g.csv': text }, async (folder) => {
      const all = [...WEIGHTED, ...flags, '--results', join(folder, 'results')];
      const { code, stderr } = await gossip('run', join(folder, 'g.csv'), ...all);
      assert.is(code, 2, stderr);
      assert.match(stderr, message);
    }));
}

test('--latency edges does not blame the file for an edge that --connect has added', () =>
  inFolder({ 'g.csv': 'source,target,latency\na,b,5\nc,d,7\n' }, async (folder) => {
    const flags = ['--latency', 'edges', '--connect', 'edges'];
    const { code, stderr } = await gossip('plan', join(folder, 'g.csv'), ...flags);
    assert.is(code, 2);
    assert.match(stderr, /edges added to join the components of g have none: .* --connect largest/);
  }));

test('advises no flags for a Graph resource, on which they have no effect', async () => {
  const { stderr } = await gossip('plan', KARATE, ...WEIGHTED);
  assert.match(
    stderr,
    /have no numeric attributes: add the missing attribute to edgeAttributes in a Graph resource\n$/,
  );
});

test('weights of 0 are allowed if values can get around them, or with a limit of rounds; sums are noted', () => {
  const files = {
    'leaf.csv': table('a,b,1', 'a,b,2', 'b,c,0'),
    'cut.csv': table('a,b,1', 'b,c,0', 'c,d,1'),
  };
  return inFolder(files, async (folder) => {
    const flags = [...WEIGHTED, '--results', join(folder, 'results')];
    const { stderr } = await succeed('run', join(folder, 'leaf.csv'), ...flags);
    assert.match(stderr, '1 of 2 edges are listed more than once');
    assert.match(stderr, 'all neighbor weights are 0 at 1 of 3 nodes');
    const endless = await gossip('run', join(folder, 'cut.csv'), ...flags);
    assert.match(endless.stderr, /limit the rounds with --max-rounds$/m);
    const cut = await gossip('run', join(folder, 'cut.csv'), ...flags, '--max-rounds', '5');
    assert.match(cut.stderr, 'values may never reach all nodes');
    assert.match(cut.stdout, '≥5.00 (30 of 30 did not converge');
  });
});

test.run();
