import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  filesBelow,
  gossip,
  graphYaml,
  inFolder,
  KARATE,
  unstoreGraphs,
} from '../command.fixture.ts';

const DATA = fileURLToPath(new URL('../../../../testing/data', import.meta.url));
/** Columns 1 and 2 are a path of 4 nodes. Columns 2 and 3 are a triangle, and apart from it an edge. */
const TABLE = '1 2 3\n2 3 4\n3 4 2\n1 8 9\n';
const RUN_FLAGS = ['--repetitions', '2', '--seed', '1'];

const run = (folder: string, path: string, ...args: string[]) =>
  gossip('run', join(folder, path), '--results', join(folder, '.results'), ...RUN_FLAGS, ...args);
const firstLine = (folder: string, { stderr }: { stderr: string }) =>
  stderr.split('\n')[0].replaceAll(folder + sep, '');

test('says in one line what was read and is simulated, also if planning fails', () =>
  inFolder({ 'g.dat': TABLE }, async (folder) => {
    const read = 'g.dat: edge list, columns 2 and 3; 5 nodes, 4 edges, 2 components';
    const simulated = await run(folder, 'g.dat', '--columns', '2,3');
    assert.is(firstLine(folder, simulated), `${read}; using the largest, without 2 nodes`);
    assert.not.match(simulated.stderr, 'gossip: ');
    const joined = await run(folder, 'g.dat', '--columns', '2,3', '--connect', 'edges');
    assert.is(firstLine(folder, joined), `${read}; using all, joined by 1 random edge`);
    const failed = await run(folder, 'g.dat', '--columns', '2,3', '--algorithm', 'none');
    assert.equal([failed.code, firstLine(folder, failed)], [2, read]);
    const measured = await gossip('measure', join(folder, 'g.dat'), '--columns', '2,3');
    assert.is(firstLine(folder, measured), read);
  }));

test('sums up many files in one line', () => {
  const files = Array.from({ length: 11 }, (_, i) => [
    `g${i}.yaml`,
    graphYaml(`g${i}`, i < 2 ? ['0 0 1 2', '1', '2'] : ['0 1', '1']),
  ]);
  return inFolder(Object.fromEntries(files), async (folder) => {
    assert.is(
      (await gossip('measure', folder, '--only', 'density')).stderr,
      '11 files: Graph resource (11 graphs); 2 to 3 nodes, 1 to 2 edges, 1 component; dropped some self-loops (2 graphs)\n',
    );
  });
});

test('refuses invalid controls, and reports those without effect', () =>
  inFolder({ 'g.txt': TABLE }, async (folder) => {
    for (const [flag, value, words] of [
      ['--columns', '2', '2 to 100 different columns'],
      ['--columns', '2,2', '2 to 100 different columns'],
      ['--columns', '0,1', 'a number from 1'],
      ['--skip-lines', '-1', 'an integer from 0'],
      ['--separator', 'ab', 'one ASCII character'],
      ['--direction', 'both', 'any" or "mutual'],
      ['--input-format', 'csv', 'edgelist'],
    ]) {
      const { code, stderr } = await run(folder, 'g.txt', flag, value);
      assert.is(code, 2);
      assert.match(stderr, flag);
      assert.match(stderr, words);
    }
    assert.match(
      (await gossip('measure', KARATE, '--no-header')).stderr,
      '--no-header has no effect',
    );
  }));

test('a study takes the controls beside its file, and names them as fields', () => {
  const study = (fields: string) =>
    `graphs:\n  - {file: g.dat, ${fields}}\nalgorithm: default\nrepetitions: 2\n`;
  const files = {
    'g.dat': TABLE,
    'list.yaml': study('columns: [2, "3"]'),
    'text.yaml': study('columns: "2,3"'),
    'weight.yaml': study('columns: [2, 3], weight: cost'),
  };
  return inFolder(files, async (folder) => {
    const simulate = (file: string) =>
      gossip('study', join(folder, file), '--results', join(folder, 'results'));
    for (const file of ['list.yaml', 'text.yaml'])
      assert.match(
        firstLine(folder, await simulate(file)),
        'columns 2 and 3; 5 nodes, 4 edges, 2 components; using',
      );
    assert.match((await simulate('weight.yaml')).stderr, '"weight: cost": the edges have no such');
  });
});

test('a folder stands for files of rarer kinds only if it has no others', () =>
  inFolder({ 'a/g.txt': '0 1\n', 'a/h.sif': 'a pp b\n', 'b/h.sif': 'a pp b\n' }, async (folder) => {
    const measure = (path: string) => gossip('measure', join(folder, path), '--only', 'density');
    const mixed = await measure('a');
    assert.match(mixed.stderr, 'skipped h.sif');
    assert.not.match(mixed.stdout, '"h"');
    const both = await gossip('measure', join(folder, 'a'), join(folder, 'a/h.sif'));
    assert.match(both.stdout, '"h"');
    assert.not.match(both.stderr, 'skipped');
    assert.match((await measure('b')).stdout, '"h"');
  }));

test('the content of a .json file decides its format', () =>
  inFolder({ 'g.json': '0 1\n1 2\n' }, async (folder) => {
    assert.match(firstLine(folder, await run(folder, 'g.json')), /^g.json: edge list.*3 nodes/);
  }));

test('finds a graph that is not stored with the reading in its manifest', () =>
  inFolder({ 'g.dat': TABLE, 'plain.txt': '2 3\n3 4\n4 2\n8 9\n' }, async (folder) => {
    const results = join(folder, '.results');
    await run(folder, 'g.dat', '--columns', '2,3', '--history', 'none');
    const [simulation] = readdirSync(results);
    const manifest = join(results, simulation, 'manifest.json');
    assert.equal(JSON.parse(readFileSync(manifest, 'utf8')).graphs[0].reading, { columns: [2, 3] });
    unstoreGraphs(join(results, simulation), folder);
    const verify = (...args: string[]) => gossip('verify', results, ...args);
    assert.is((await verify()).stdout, '2 of 2 equal\n');
    renameSync(join(folder, 'g.dat'), join(folder, 'moved.dat'));
    assert.is((await verify()).code, 2);
    assert.is((await verify(join(folder, 'moved.dat'))).stdout, '2 of 2 equal\n');
    assert.is((await verify(join(folder, 'plain.txt'))).stdout, '2 of 2 equal\n');
    assert.match((await verify('--columns', '2,3')).stderr, 'add the graph file');
  }));

test('verifies and repeats results on files that an earlier version misread', () =>
  inFolder({}, async (folder) => {
    const results = join(DATA, 'results-without-graphs/results');
    const simulations = readdirSync(results);
    assert.is(simulations.length, 14);
    for (const simulation of simulations) {
      const stored = filesBelow(join(results, simulation));
      const [{ file }] = JSON.parse(stored['manifest.json']).graphs;
      const paths = ['results-without-graphs', 'networks', 'readers'].map((place) =>
        join(DATA, place, file),
      );
      const path = paths.find(existsSync);
      const verified = await gossip('verify', join(results, simulation), path);
      assert.is(verified.stdout, '2 of 2 equal\n', verified.stderr);
      const manifest = join(results, simulation, 'manifest.json');
      await gossip('run', path, '--from', manifest, '--results', folder);
      const repeated = filesBelow(join(folder, simulation));
      for (const [key, text] of Object.entries(stored)) assert.is(repeated[key], text, key);
    }
  }));

test('verifies results whose graph is only in a file that is not UTF-8', async () => {
  const list = 'Zoë €uro\n€uro Al\n';
  const xml =
    '<?xml version="1.0" encoding="ISO-8859-2"?><graphml><graph><node id="Ł"/><node id="b"/><edge source="Ł" target="b"/></graph></graphml>';
  for (const [name, text, bytes] of [
    ['g.txt', list, Buffer.from(list.replaceAll('€', '\x80'), 'latin1')],
    ['g.txt', list, Buffer.from(`\ufeff${list}`, 'utf16le')],
    ['g.txt', list, Buffer.from(`\ufeff${list}`, 'utf16le').swap16()],
    ['g.graphml', xml, Buffer.from(xml.replaceAll('Ł', '\xa3'), 'latin1')],
  ] as const) {
    await inFolder({ [name]: text }, async (folder) => {
      await run(folder, name);
      const results = join(folder, '.results');
      unstoreGraphs(join(results, readdirSync(results)[0]), folder);
      writeFileSync(join(folder, name), bytes);
      for (const paths of [[], [join(folder, name)]]) {
        const { stdout, stderr } = await gossip('verify', results, ...paths);
        assert.is(stdout, '2 of 2 equal\n', stderr);
      }
    });
  }
});

test.run();
