import { createHash } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { startS3Server } from '../../../storage/s3-server.fixture.ts';
import {
  filesBelow,
  gossip,
  gossipWith,
  graphYaml,
  inFolder,
  simulationYaml,
  wordsOf,
} from '../command.fixture.ts';

const GRAPHS = {
  'a.yaml': graphYaml(
    'ring',
    ['0 1', '1 2', '2 3', '3 4', '4 0'],
    'valueList: "5,4,3,2,1"',
    'origin: {family: ring, parameters: {nodeCount: 5}, seed: 1, connect: none, generator: 1}',
  ),
  'b.yaml': graphYaml('star', ['7 1', '1', '2 7', '3 7', '10 7']),
};
const STRATEGY = `export default {
  summary: 'by degree', measures: ['degree'],
  parameters: { power: { type: 'number', description: 'the exponent', default: 1, minimum: 0 } },
  weigh(view, { power }, out) { for (let i = 0; i < view.degree; i++) out[i] = view.measures.degree[i] ** power; } };`;
const FILES = {
  ...GRAPHS,
  'sim.yaml': simulationYaml(
    'sim',
    'algorithm: by_degree_memory',
    'repetitions: 2',
    'priorPartnerFactor: [0.5, 0.25]',
    'parameters: {power: [1, 2]}',
    'simulationProperties: {z: "1", a: "2"}',
  ),
  'mine/by_degree.js': STRATEGY,
};

/** Runs FILES, and returns the path of the manifest and all written files. */
async function simulated(
  folder: string,
): Promise<{ manifest: string; files: Record<string, string> }> {
  const results = join(folder, 'results');
  const paths = ['a.yaml', 'b.yaml', 'sim.yaml'].map((name) => join(folder, name));
  const { code, stderr } = await gossip(
    'run',
    ...paths,
    '--strategies',
    join(folder, 'mine'),
    '--results',
    results,
  );
  assert.is(code, 0, stderr);
  const files = filesBelow(results);
  const manifest = Object.keys(files).find((path) => path.endsWith('manifest.json'))!;
  return { manifest: join(results, manifest), files };
}

/** The flag for the custom strategy, which does not run without it. */
const mine = (folder: string) => ['--strategies', join(folder, 'mine')];

test('--from writes the same bytes for every object', () =>
  inFolder(FILES, async (folder) => {
    const { manifest, files } = await simulated(folder);
    const again = join(folder, 'again');
    const args = ['run', '--from', manifest, '--results', again, ...mine(folder)];
    const { code, stderr } = await gossip(...args);
    assert.is(code, 0, stderr);
    const repeated = filesBelow(again);
    assert.equal(Object.keys(repeated), Object.keys(files));
    assert.equal(
      Object.keys(files).filter((path) => repeated[path] !== files[path]),
      [],
    );
  }));

test('--from continues an interrupted simulation, and accepts other paths of its graphs', () =>
  inFolder(
    { ...FILES, 'elsewhere/all.yaml': `${GRAPHS['b.yaml']}---\n${GRAPHS['a.yaml']}` },
    async (folder) => {
      const { manifest, files } = await simulated(folder);
      writeFileSync(join(folder, 'a.yaml'), 'gone: true');
      const { code, stderr } = await gossip(
        'run',
        '--from',
        manifest,
        '--results',
        join(folder, 'results'),
        join(folder, 'elsewhere'),
        ...mine(folder),
      );
      assert.is(code, 0, stderr);
      assert.match(stderr, '16 of 16 runs, which were already finished');
      assert.equal(filesBelow(join(folder, 'results')), files);
    },
  ));

/** Adds a test that --from fails after a change. */
function refuses(
  what: string,
  change: (folder: string, manifest: string) => string[] | undefined,
  ...words: string[]
) {
  test(`--from fails ${what}`, () =>
    inFolder(FILES, async (folder) => {
      const { manifest } = await simulated(folder);
      const more = change(folder, manifest) ?? [];
      const results = join(folder, 'again');
      const args = ['run', '--from', manifest, '--results', results, ...mine(folder), ...more];
      const { code, stderr } = await gossip(...args);
      assert.is(code, 2, stderr);
      for (const word of words) assert.match(stderr, word);
      assert.equal(Object.keys(filesBelow(results)), []);
    }));
}

/** Edits a graph file, and returns the paths of all graph files. */
function given(file: string, from: string, to: string) {
  return (folder: string) => {
    const text = FILES[file as keyof typeof FILES].replace(from, to);
    writeFileSync(join(folder, file), text);
    return [join(folder, 'a.yaml'), join(folder, 'b.yaml')];
  };
}

refuses('if a given graph was edited', given('b.yaml', '2 7', '2 7 3'), 'star', 'SHA-256');
refuses(
  'if a given graph is not part of the simulation',
  (folder) => {
    const other = join(folder, 'other.yaml');
    writeFileSync(other, graphYaml('other', ['0 1', '1']));
    return [other];
  },
  'other.yaml: contains none of the graphs of',
);
refuses('if start values were edited', given('a.yaml', '5,4', '4,5'), 'ring', 'SHA-256');

test('--from uses the graph in the results if its file was edited or deleted', () =>
  inFolder(FILES, async (folder) => {
    const { manifest, files } = await simulated(folder);
    writeFileSync(join(folder, 'b.yaml'), 'gone: true');
    rmSync(join(folder, 'a.yaml'));
    const again = join(folder, 'again');
    const args = ['run', '--from', manifest, '--results', again, ...mine(folder)];
    const { code, stderr } = await gossip(...args);
    assert.is(code, 0, stderr);
    assert.equal(filesBelow(again), files);
  }));

refuses('with a flag that changes the simulation', () => ['--seed', '3'], '--seed', '--from');
refuses(
  'if the manifest is not JSON',
  (_, manifest) => void writeFileSync(manifest, 'no'),
  'manifest.json',
);
refuses(
  'if the manifest has an unknown field',
  (_, manifest) => void writeFileSync(manifest, '{"format": 1}'),
  'manifest.json',
  'versions',
);
refuses(
  'if the manifest stores runs with histories in blocks',
  (_, manifest) => {
    const text = readFileSync(manifest, 'utf8');
    writeFileSync(manifest, text.replace('"runsPerBlock": null', '"runsPerBlock": 3'));
    return undefined;
  },
  'runsPerBlock: it must be null',
);
refuses(
  'if the strategy was edited, without running it',
  (folder) =>
    void writeFileSync(join(folder, 'mine/by_degree.js'), "throw new Error('it was run');"),
  'by_degree.js was not run',
  'SHA-256',
);

test('--from does not run the custom strategy of a manifest unless --strategies names its folder', () =>
  inFolder(FILES, async (folder) => {
    const { manifest, files } = await simulated(folder);
    const again = ['run', '--from', manifest, '--results', join(folder, 'again')];
    const { code, stderr } = await gossip(...again);
    assert.is(code, 2);
    const sha256 = createHash('sha256').update(STRATEGY).digest('hex');
    const stored = join(dirname(manifest), '_gossip/_strategies');
    assert.match(
      stderr,
      `review ${join(stored, 'by_degree.js')} (SHA-256 ${sha256}), then add --strategies`,
    );
    assert.equal(filesBelow(join(folder, 'again')), {});
    const allowed = await gossip(...again, ...wordsOf(/add (--strategies .*)/.exec(stderr)![1]));
    assert.is(allowed.code, 0, allowed.stderr);
    assert.equal(filesBelow(join(folder, 'again')), files);
  }));

for (const [kind, flags, where] of [
  ['simulation', '--history none', ''],
  [
    'measurement',
    '--live --protocol flood --items 1 --duration 200ms',
    '--on processes --processes 1',
  ],
])
  test(`--from continues a ${kind} in a bucket`, async () => {
    const { environment, objects, stop } = await startS3Server('honored');
    const run = (line: string) => gossipWith(environment, ...wordsOf(`${line} ${where}`));
    const listKeys = () => [...objects.keys()].sort();
    try {
      const command = `run --nodes 4 ${flags} --seed 1 --results s3://bucket/a`;
      await run(`${command} --repetitions 2`);
      const whole = listKeys();
      for (const key of whole) if (/runs(\.csv|-2-2\.jsonl)$/.test(key)) objects.delete(key);
      const refused = await run(`${command} --repetitions 3 --resume`);
      const { code, stderr } = await run(/gossip (run --from .*)/.exec(refused.stderr)[1]);
      assert.is(code, 0, stderr);
      assert.match(stderr, '1 of 2 runs');
      assert.equal(listKeys(), whole);
      assert.match(
        (await run('run --from s3://bucket/a/b/manifest.json')).stderr,
        'no such object',
      );
    } finally {
      await stop();
    }
  });

test('--from rejects a folder and asks for its manifest.json', () =>
  inFolder({}, async (folder) => {
    const { code, stderr } = await gossip('run', '--from', folder);
    assert.is(code, 2);
    assert.match(stderr, 'is a folder: pass the manifest.json');
  }));

test.run();
