import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  filesBelow,
  gossip,
  graphYaml,
  inFolder,
  simulationYaml,
} from '../../src/apps/cli/command.fixture.ts';

/** One node more than the limit for pictures. */
const STAR = ['0', ...Array.from({ length: 2000 }, (_, leaf) => `${leaf + 1} 0`)];

const isPicture = (path: string) => /\.(gexf|gif|png)$/.test(path);

/** Returns the bytes of each file below a folder, except for timings, which always differ. */
function bytesBelow(folder: string): [path: string, bytes: string][] {
  const paths = Object.keys(filesBelow(folder)).filter((path) => !path.endsWith('timings.csv'));
  return paths.map((path) => [path, readFileSync(join(folder, path), 'base64')]);
}

test('pictures of a run have the same bytes when it is repeated from its manifest, also on processes', () =>
  inFolder({ 'pair.yaml': graphYaml('pair', ['0 1', '1']) }, async (folder) => {
    const [once, again] = ['once', 'again'].map((name) => join(folder, name));
    const { code, stderr } = await gossip(
      'run',
      join(folder, 'pair.yaml'),
      '--algorithm',
      'weighted_factor',
      '--seed',
      '3',
      '--repetitions',
      '1',
      '--history',
      'none',
      '--visualize',
      '--results',
      once,
    );
    assert.is(code, 0, stderr);
    const files = filesBelow(once);
    const manifest = Object.keys(files).find((path) => path.endsWith('manifest.json'))!;
    const [, row] = files[manifest.replace('manifest.json', 'runs.csv')].split('\n');
    const rounds = Number(row.split(',')[9]);
    assert.is(Object.keys(files).filter((path) => path.endsWith('.gexf')).length, rounds + 1);
    assert.is(Object.keys(files).filter(isPicture).length, rounds + 3);
    const processes = ['--on', 'processes', '--processes', '2'];
    const repeated = await gossip(
      'run',
      '--from',
      join(once, manifest),
      '--results',
      again,
      ...processes,
    );
    assert.is(repeated.code, 0, repeated.stderr);
    const before = new Map(bytesBelow(once));
    const after = bytesBelow(again);
    assert.is(after.length, before.size);
    for (const [path, bytes] of after) assert.ok(bytes === before.get(path), path);
  }));

test('runs that are too large or too long for pictures are executed, with one notice', () =>
  inFolder(
    {
      'graphs.yaml': [graphYaml('large', STAR), graphYaml('parts', ['0 1', '1', '2 3', '3'])].join(
        '---\n',
      ),
      'sim.yaml': [['large'], ['parts', 'until: {fixed: 1001}']]
        .map(([graph, ...until]) =>
          simulationYaml(
            `sim-${graph}`,
            'visualize: true',
            'repetitions: 2',
            'maxRounds: 1001',
            'start: source',
            'source: 0',
            ...until,
          ).replace('series: tests', `name: ${graph}`),
        )
        .join('---\n'),
    },
    async (folder) => {
      const results = join(folder, 'results');
      const paths = ['graphs.yaml', 'sim.yaml'].map((name) => join(folder, name));
      const { code, stderr } = await gossip(
        'run',
        ...paths,
        '--seed',
        '1',
        '--history',
        'none',
        '--results',
        results,
      );
      assert.is(code, 0, stderr);
      const said = stderr.split('\n').filter((line) => /pictures|GEXF/.test(line));
      assert.is(said.length, 2, stderr);
      assert.match(
        stderr,
        /^Pictures: .*large-round-0\.gexf and the later rounds, likewise for 1 more run$/m,
      );
      assert.match(said[0], /the graph large has 2001 nodes .* only as GEXF files/);
      assert.match(
        said[1],
        /on the graph parts, runs that took more than 1000 rounds have no GEXF/,
      );
      const files = Object.keys(filesBelow(results));
      for (const path of files.filter(isPicture))
        assert.match(path, /large\/run-.\/rounds\/.*gexf$/);
      assert.ok(files.some(isPicture));
      assert.is(files.filter((path) => path.endsWith('_run.json')).length, 4);
    },
  ));

test('--visualize false overrides a Simulation, and a long name is rejected', () =>
  inFolder(
    {
      'graph.yaml': graphYaml('g', ['0 1', '1']),
      'long.yaml': graphYaml(`${'long.'.repeat(48)}name`, ['0 1', '1']),
      'sim.yaml': simulationYaml('sim', 'visualize: true'),
    },
    async (folder) => {
      const results = join(folder, 'results');
      const [graph, long, sim] = ['graph', 'long', 'sim'].map((name) =>
        join(folder, `${name}.yaml`),
      );
      const { code, stderr } = await gossip(
        'run',
        graph,
        sim,
        '--visualize',
        'false',
        '--results',
        results,
      );
      assert.is(code, 0, stderr);
      assert.equal(Object.keys(filesBelow(results)).filter(isPicture), []);
      const refused = await gossip('run', long, '--visualize', '--results', results);
      assert.is(refused.code, 2);
      assert.match(
        refused.stderr,
        /long\.yaml: the name of the graph has.*the limit is 239 with --visualize/,
      );
    },
  ));

test.run();
