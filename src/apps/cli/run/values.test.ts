import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { readGraph, simulate } from '../../library/index.ts';
import { filesBelow, gossip, inFolder } from '../command.fixture.ts';

const [VALUE, FRIENDS, VALUES] = ['value.graphml', 'friends.csv', 'values.csv'].map((name) =>
  join('testing/data/networks', name),
);
const MEAN = ['--aggregate', 'mean', '--seed', '1', '--repetitions', '2'];

/** Runs a command that must succeed, and returns its output. */
async function said(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await gossip(...args);
  assert.is(code, 0, stderr);
  return stdout;
}

/** Returns the first row of a simulation. */
const rowOf = (...args: string[]) =>
  inFolder({}, async (folder) => {
    await said('run', ...args, '--results', folder);
    const files = filesBelow(folder);
    const [names, row] = files[Object.keys(files).find((path) => path.endsWith('runs.csv'))!]
      .split('\n')
      .map((line) => line.split(','));
    return Object.fromEntries(names.map((name, at) => [name, row[at]]));
  });

test('starts from a node attribute only if asked to', async () => {
  assert.is((await rowOf(VALUE, ...MEAN)).start, 'random');
  const row = await rowOf(VALUE, ...MEAN, '--start', 'values');
  assert.ok(Math.abs(row.value - 0.4) < 1e-9, row.value);
  assert.is((await rowOf(VALUE, ...MEAN, '--values', 'value')).id, row.id);
});

test('flags, a study and the library give the same simulation for the same values', async () => {
  const row = await rowOf(FRIENDS, ...MEAN, '--values', VALUES);
  assert.ok(Math.abs(row.value - 35) < 1e-9, row.value);
  const files = {
    'friends.csv': readFileSync(FRIENDS, 'utf8'),
    'v.csv': readFileSync(VALUES, 'utf8'),
    'friends.yaml': `graphs: {file: friends.csv, values: v.csv}
algorithm: default
aggregate: mean
repetitions: 2`,
  };
  await inFolder(files, async (folder) => {
    await said('study', join(folder, 'friends.yaml'), '--results', join(folder, 'r'));
    assert.ok(Object.keys(filesBelow(folder)).some((path) => path.includes(row.id)));
  });
  const graph = await readGraph(files['friends.csv'], 'friends.csv');
  const values = { fay: 60, ann: 10, bob: 20, cid: 30, dan: 40, eva: 50 };
  const options = { aggregate: 'mean', seed: 1, repetitions: 2 } as const;
  for (const given of [values, new Map(Object.entries(values))])
    assert.is((await simulate(graph, { ...options, values: given })).rows[0].id, row.id);
});

test('verifies and repeats a graph that is too large for the results, without its table', () => {
  const nodes = Array.from({ length: 90_000 }, (_, node) => node);
  const edges = nodes.map((node) => `${node} ${(node + 1) % nodes.length}\n`).join('');
  const values = nodes.map((node) => `${node},${node / 4}\n`).join('');
  return inFolder({ 'ring.txt': edges, 'v.csv': values }, async (folder) => {
    const [graph, file, results] = ['ring.txt', 'v.csv', 'r'].map((name) => join(folder, name));
    const flags = ['--values', file, '--max-rounds', '1', '--results', results];
    await said('run', graph, ...MEAN, ...flags);
    rmSync(file);
    const paths = Object.keys(filesBelow(results));
    assert.not(paths.some((path) => path.endsWith('graph.json')));
    assert.match(await said('verify', results), /2 of 2 equal/);
    const manifest = paths.find((path) => path.endsWith('manifest.json'))!;
    await said('run', '--from', join(results, manifest), '--results', join(folder, 'again'));
    assert.is(filesBelow(join(folder, 'again'))[manifest], filesBelow(results)[manifest]);
  });
});

const GML = `graph [ node [ id 0 side 7 age 30 ] node [ id 1 side 8 age 40 ] node [ id 2 side 7 ]
edge [ source 0 target 1 ] edge [ source 1 target 2 ] ]`;

test('reads communities from a named attribute, and says which attributes exist', () =>
  inFolder(
    { 'g.gml': GML, 's.yaml': 'graphs: {file: g.gml, communities: side}\nalgorithm: default' },
    async (folder) => {
      const run = ['run', join(folder, 'g.gml'), '--results', join(folder, 'r')];
      await said(...run, '--communities', 'side');
      await said('study', join(folder, 's.yaml'), '--results', join(folder, 'r'));
      const manifests = Object.entries(filesBelow(folder)).filter(([path]) =>
        /-.*manifest.json$/.test(path),
      );
      assert.is(manifests.filter(([, text]) => text.includes('"communities": "7 8 7"')).length, 2);
      const graph = await readGraph(GML, 'g.gml');
      const { warnings } = await simulate(graph, { communities: 'side' });
      assert.match(warnings.join(), 'communities are read from the node attribute "side"');
      for (const [flags, problem] of [
        [
          '--communities planted',
          /the graph g has the node attributes side, age; gossip run --communities NAME/,
        ],
        ['--communities sid', /no such file; .* the graph g has the node attributes side, age/],
        ['--start values', /with --values; the graph g has the numeric node attributes side, age/],
        ['--values age', /node "2" of graph g has no value: set its attribute "age"/],
        ['--values side --start random', /--values cannot be combined with --start random/],
      ] as const) {
        const { code, stderr } = await gossip(...run, ...flags.split(' '));
        assert.is(code, 2);
        assert.match(stderr, problem);
      }
    },
  ));

test('verifies a simulation whose source was given by name, without its file', () =>
  inFolder(
    { 'g.graphml': readFileSync('testing/data/networks/igraph.graphml', 'utf8') },
    async (folder) => {
      const graph = join(folder, 'g.graphml');
      const results = join(folder, 'r');
      const run = ['run', graph, '--start', 'source', '--seed', '1', '--results', results];
      assert.match(await said(...run, '--source', 'fay,ann'), 'source n0,n5; sources 2');
      await said(...run, '--source', 'n0,fay', '--resume');
      rmSync(graph);
      assert.match(await said('verify', results), /^20 of 20 equal/);
    },
  ));

test.run();
