import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesBelow, gossip, graphYaml, inFolder, simulationYaml } from '../command.fixture.ts';

const STAR = ['3 5 7 9', '5', '7', '9'];
const FILES = {
  'plain.yaml': graphYaml('plain', STAR),
  'valued.yaml': graphYaml('valued', STAR, 'valueList: "8,6,7,5"'),
};

/** Runs a simulation on one graph. Returns the start values of each run, the manifest and the output. */
async function started(file: keyof typeof FILES, ...args: string[]) {
  return inFolder(FILES, async (folder) => {
    const results = join(folder, 'results');
    const { code, stdout, stderr } = await gossip(
      'run',
      join(folder, file),
      '--results',
      results,
      '--seed',
      '5',
      '--format',
      'csv',
      ...args,
    );
    assert.is(code, 0, stderr);
    const files = filesBelow(results);
    const histories = Object.keys(files).filter((path) => path.endsWith('_history.json'));
    const first = histories.map((path): number[] =>
      Object.values(JSON.parse(files[path])[0].nodes),
    );
    return { first, stdout, stderr };
  });
}

test('uses the valueList by default', async () => {
  const { first, stderr } = await started('valued.yaml', '--repetitions', '1');
  assert.equal(first, [[8, 6, 7, 5]]);
  assert.not.match(stderr, 'valueList');
});

test('randomInitialization: true draws start values, and warns that the valueList is ignored', async () => {
  const { first, stderr } = await started(
    'valued.yaml',
    '--random-initialization',
    '--repetitions',
    '1',
  );
  assert.not.equal(first, [[8, 6, 7, 5]]);
  assert.match(stderr, 'valued: its valueList is not used, since --random-initialization is set');
});

test('without a valueList, draws values or, with randomInitialization: false, uses node numbers', async () => {
  const drawn = await started('plain.yaml', '--repetitions', '6');
  assert.is(drawn.first.length, 6);
  assert.is(new Set(drawn.first.map(String)).size, 6, 'one draw for each run');
  assert.ok(drawn.first[0].every((value) => Number.isInteger(value) && value >= 0 && value <= 100));
  assert.is(drawn.stderr.includes('valueList'), false);
  const numbers = await started(
    'plain.yaml',
    '--random-initialization',
    'false',
    '--repetitions',
    '1',
  );
  assert.equal(numbers.first, [[3, 5, 7, 9]]);
});

test('start overrides valueList and randomInitialization', async () => {
  const { first, stderr } = await started(
    'valued.yaml',
    '--start',
    'numbers',
    '--repetitions',
    '1',
  );
  assert.equal(first, [[3, 5, 7, 9]]);
  assert.not.match(stderr, 'valueList');
  const values = await started(
    ...([
      'valued.yaml',
      '--start',
      'values',
      '--random-initialization',
      '--repetitions',
      '1',
    ] as const),
  );
  assert.equal(values.first, [[8, 6, 7, 5]]);
});

test('start: source informs one node: by id, by maximum degree, or at random', async () => {
  const at = async (...args: string[]) =>
    (await started('plain.yaml', '--start', 'source', '--repetitions', '8', ...args)).first;
  assert.equal((await at('--source', '7'))[0], [1, 1, 0, 1]);
  assert.equal((await at('--source', 'max-degree'))[0], [0, 1, 1, 1]);
  assert.equal((await at('--source', '7', '--aggregate', 'maximum'))[0], [0, 0, 1, 0]);
  const drawn = await at();
  assert.ok(drawn.every((values) => values.filter((value) => value === 0).length === 1));
  assert.ok(new Set(drawn.map(String)).size > 1);
});

test('redraw: graph draws one start for all runs', async () => {
  const { first } = await started('plain.yaml', '--redraw', 'graph', '--repetitions', '6');
  assert.is(new Set(first.map(String)).size, 1);
});

test('rounds measures to 4 decimals up to 1,000 nodes, and not at all above', () => {
  const ring = (count: number) =>
    Array.from({ length: count }, (_, node) => `${node} ${(node + 1) % count}\n`).join('');
  return inFolder({ 'a.txt': ring(1000), 'b.txt': ring(1001) }, async (folder) => {
    const run = ['run', join(folder, 'a.txt'), join(folder, 'b.txt'), '--max-rounds', '1'];
    const decimals = async (...args: string[]) => {
      const results = join(folder, `results${args}`);
      const { code, stderr } = await gossip(
        ...run,
        '--results',
        results,
        '--repetitions',
        '1',
        '--history',
        'none',
        ...args,
      );
      assert.is(code, 0, stderr);
      const files = filesBelow(results);
      const manifest = Object.keys(files).find((path) => path.endsWith('manifest.json'))!;
      const { graphs } = JSON.parse(files[manifest]);
      return graphs.map((graph: { measureDecimals: number | null }) => graph.measureDecimals);
    };
    assert.equal(await decimals(), [4, null]);
    assert.equal(await decimals('--measure-decimals', '6'), [6, 6]);
  });
});

test('reports how many nodes pick uniformly because all their weights are 0', () => {
  // Only the center of a star lies on shortest paths, so all its neighbors have a betweenness of 0.
  const lines = [`0 ${Array.from({ length: 30 }, (_, leaf) => leaf + 1).join(' ')}`];
  for (let leaf = 1; leaf <= 30; leaf++) lines.push(String(leaf));
  return inFolder({ 'star.yaml': graphYaml('star', lines) }, async (folder) => {
    const args = ['run', join(folder, 'star.yaml'), '--results', join(folder, 'results')];
    const { code, stderr } = await gossip(
      ...args,
      '--algorithm',
      'betweenness_weighted',
      '--weighting-param-a',
      '0',
    );
    assert.is(code, 0, stderr);
    assert.match(
      stderr,
      'star: all neighbor weights are 0 at 1 of 31 nodes, so these nodes pick their partners uniformly',
    );
  });
});

test('defaults to 30 repetitions from flags and 1 from a Simulation, and flags override fields', () =>
  inFolder({ ...FILES, 'sim.yaml': simulationYaml('sim', 'seed: 11') }, async (folder) => {
    const rows = async (...args: string[]) => {
      const { code, stdout, stderr } = await gossip(
        'run',
        join(folder, 'valued.yaml'),
        '--format',
        'csv',
        ...args,
        '--results',
        join(folder, 'results'),
      );
      assert.is(code, 0, stderr);
      return stdout.trim().split('\n').slice(1);
    };
    assert.is((await rows()).length, 30);
    const [only, ...none] = await rows(join(folder, 'sim.yaml'));
    assert.is(none.length, 0);
    assert.match(only, /^sim,valued,default,1\.0,1\.0,1\.0,1,1,11,/);
    const flags = ['--repetitions', '2', '--seed', '12', '--algorithm', 'default,default_memory'];
    const four = await rows(join(folder, 'sim.yaml'), ...flags);
    assert.equal(
      four.map((row) => row.split(',').slice(0, 9).join(',')),
      [
        'sim-default,valued,default,1.0,1.0,1.0,1,1,12',
        'sim-default,valued,default,1.0,1.0,1.0,1,2,12',
        'sim-default-memory,valued,default_memory,1.0,0.5,1.0,1,1,12',
        'sim-default-memory,valued,default_memory,1.0,0.5,1.0,1,2,12',
      ],
    );
  }));

test.run();
