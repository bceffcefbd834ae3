import { readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { publishedObjects } from '../../../analysis/results/storage.fixture.ts';
import { slow } from '../../../base/slow.fixture.ts';
import {
  filesBelow,
  gossip,
  graphYaml,
  inFolder,
  simulationYaml,
  unstoreGraphs,
  wordsOf,
} from '../command.fixture.ts';

const FILES = {
  'values.yaml': graphYaml(
    'values',
    ['0 1', '1 2', '2 3', '3 4', '4 0'],
    'valueList: "5,4,3,2,1"',
    'graphType: ring',
    'graphProperties: {density: "0.5", n: 5}',
  ),
  'plain.yaml': graphYaml('plain', ['7 1', '1', '2 7', '3 7', '10 7']),
  'sim.yaml': simulationYaml(
    'sim',
    'algorithm: weighted_factor_memory',
    'repetitions: 4',
    'randomInitialization: false',
    'factor: [1.5, 3]',
    'favor: inside',
  ),
};
const STRATEGY = `export default {
  summary: 'by degree', measures: ['degree'], parameters: {},
  weigh(view, parameters, out) { for (let i = 0; i < view.degree; i++) out[i] = view.measures.degree[i]; } };`;

async function simulate(folder: string, ...args: string[]): Promise<string> {
  const results = join(folder, 'results');
  const { code, stderr } = await gossip('run', ...args, '--seed', '3', '--results', results);
  assert.is(code, 0, stderr);
  return results;
}

const simulateFiles = (folder: string, ...more: string[]) =>
  simulate(folder, ...Object.keys(FILES).map((name) => join(folder, name)), ...more);

/** Runs gossip verify and returns the printed lines. */
async function verified(expectedCode: number, ...args: string[]): Promise<string[]> {
  const { code, stdout, stderr } = await gossip('verify', ...args);
  assert.is(code, expectedCode, stdout + stderr);
  return stdout.trimEnd().split('\n');
}

/** Changes an object and returns its path. */
function spoil(results: string, pattern: RegExp, change: (text: string) => string): string {
  const [path, text] = Object.entries(filesBelow(results)).find(([key]) => pattern.test(key))!;
  assert.is.not(change(text), text);
  writeFileSync(join(results, path), change(text));
  return path;
}

test('reports unchanged runs as equal, for a sample, all runs or one simulation', () =>
  inFolder(FILES, async (folder) => {
    const results = await simulateFiles(folder);
    assert.equal(await verified(0, results), ['16 of 16 equal']);
    assert.equal(await verified(0, results, '--sample', '5', '--seed', '1'), ['5 of 5 equal']);
    const [manifest] = Object.keys(filesBelow(results)).filter((path) => /manifest/.test(path));
    const one = join(results, manifest, '..');
    assert.equal(await verified(0, one, '--sample', '2'), ['2 of 2 equal']);
  }));

test('prints the first difference with object, round, node and both values', () =>
  inFolder(FILES, async (folder) => {
    const results = await simulateFiles(folder);
    const history = spoil(results, /values\/exec-2\/run-3\/.*history/, (text) =>
      text.replace(/("round_num": 1,[^}]*"3": )\d+/, '$177'),
    );
    // The summary and row also differ, but only the first difference is printed.
    spoil(results, /values\/exec-2\/run-3\/.*(summary|run)\.json/, (text) => `${text} `);
    const lines = await verified(1, results);
    assert.is(lines.length, 2);
    assert.match(lines[0], new RegExp(`^${history}, round 1, node 3: stored 77, repeated \\d$`));
    assert.is(lines[1], '15 of 16 equal');
  }));

test('compares the summary, the row and the line in runs.csv of each run', () =>
  inFolder(FILES, async (folder) => {
    const results = await simulateFiles(folder, '--history', 'changes');
    const at = (place: string) => new RegExp(`plain/${place}`);
    const rounds = (text: string) => text.replace(/"num_rounds": \d+/, '"num_rounds": 99');
    const summary = spoil(results, at('exec-1/run-1/sim_summary'), rounds);
    const row = spoil(results, at('exec-1/run-2/sim_run'), (text) =>
      text.replace(/"useful":\d+/, '"useful":98'),
    );
    const changes = spoil(results, at('exec-1/run-3/sim_changes'), () => '');
    const table = spoil(results, /runs\.csv/, (text) =>
      text.replace(/\nsim,values.*\n/, '\nsim\n'),
    );
    const missing = Object.keys(filesBelow(results)).find((path) =>
      at('exec-1/run-4/sim_summary').test(path),
    )!;
    rmSync(join(results, missing));
    const lines = await verified(1, results);
    const expected = [
      [changes, 'stored nothing'],
      [missing, 'stored nothing'],
      [row, 'field useful: stored 98, repeated'],
      [summary, 'field num_rounds: stored 99, repeated'],
      [table, 'line 10: stored 1 fields'],
    ];
    for (const [path, words] of expected) {
      assert.ok(
        lines.some((line) => line.startsWith(path) && line.includes(words)),
        words,
      );
    }
    assert.is(lines.length, 6);
    assert.is(lines.at(-1), '11 of 16 equal');
  }));

slow(test)('compares pictures', () =>
  inFolder({ 'pair.yaml': graphYaml('pair', ['0 1', '1']) }, async (folder) => {
    const pair = join(folder, 'pair.yaml');
    const results = await simulate(folder, pair, '--repetitions', '1', '--visualize');
    assert.equal(await verified(0, results), ['1 of 1 equal']);
    const drawn = spoil(results, /pair\/.*round-1\.gexf/, (text) =>
      text.replace('value="', 'value="9'),
    );
    const lines = await verified(1, results);
    assert.is(lines.length, 2);
    assert.ok(lines[0].startsWith(`${drawn}, line `), lines[0]);
  }),
);

test('rebuilds graphs from the results, even if the original file has changed', () =>
  inFolder(
    { ...FILES, 'friends.txt': 'Ann "Bob, B"\n"Bob, B" Cid\nCid Dan\nAnn Dan\n' },
    async (folder) => {
      for (const history of ['rounds', 'changes']) {
        await simulateFiles(folder, '--history', history, '--name', `n-${history}`);
      }
      const results = await simulate(folder, join(folder, 'friends.txt'), '--repetitions', '2');
      for (const name of ['values.yaml', 'plain.yaml', 'friends.txt']) rmSync(join(folder, name));
      const away = join(folder, 'away');
      renameSync(results, away);
      assert.equal(await verified(0, away, '--sample', '100'), ['34 of 34 equal']);
    },
  ));

test("reads graphs that the results lack from the manifest's paths or from the arguments", () =>
  inFolder(FILES, async (folder) => {
    const results = await simulateFiles(folder, '--history', 'none');
    unstoreGraphs(join(results, readdirSync(results)[0]), folder);
    assert.equal(await verified(0, results), ['16 of 16 equal']);
    renameSync(join(folder, 'values.yaml'), join(folder, 'moved.yaml'));
    const { code, stderr } = await gossip('verify', results);
    assert.is(code, 2);
    assert.match(stderr, /the graph values of sim-\w+ is not stored.*values\.yaml/);
    const moved = [join(folder, 'moved.yaml'), join(folder, 'plain.yaml')];
    assert.equal(await verified(0, results, ...moved), ['16 of 16 equal']);
    writeFileSync(moved[0], FILES['values.yaml'].replace('5,4', '4,5'));
    const edited = await gossip('verify', results, ...moved);
    assert.is(edited.code, 2);
    assert.match(edited.stderr, 'SHA-256');
  }));

test('reports the line of a damaged runs.csv, and runs without objects', () =>
  inFolder(FILES, async (folder) => {
    const properties = '  simulationProperties: {note: "two\\nlines"}\n';
    writeFileSync(join(folder, 'sim.yaml'), `${FILES['sim.yaml'].trimEnd()}\n${properties}`);
    const results = await simulateFiles(folder, '--history', 'none');
    const [path, whole] = Object.entries(filesBelow(results)).find(([key]) =>
      /runs\.csv/.test(key),
    )!;
    const lines = whole.split('\n');
    const differs = async (text: string, words: string) => {
      writeFileSync(join(results, path), text);
      const [first] = await verified(1, results);
      assert.ok(first.startsWith(`${path}, ${words}`), first);
    };
    // A quoted field with a line break makes each run two lines long.
    await differs(`${lines.slice(0, 3).join('\n')}\n`, 'line 4: stored nothing: this line');
    await differs(
      whole.slice(0, -3),
      'line 32: stored an incomplete line: a closing quote or the line break is missing',
    );
    await differs(
      `${whole}${lines.slice(-3).join('\n')}`,
      'line 34: stored a run, repeated nothing',
    );
    const edited = lines.with(5, lines[5].replace('true', 'false')).join('\n');
    await differs(edited, 'line 6, column converged: stored "false", repeated "true"');
    writeFileSync(join(results, path), whole);
    const block = Object.keys(filesBelow(results)).find((key) => key.endsWith('.jsonl'))!;
    rmSync(join(results, block));
    const { code, stdout, stderr } = await gossip('verify', results);
    assert.equal([code, stdout], [1, '15 of 15 equal\n']);
    assert.match(stderr, 'the stored records of 1 of its 16 runs are missing');
    await gossip(...wordsOf(/gossip (run --from .*)/.exec(stderr)[1]));
    assert.is((await gossip('verify', results)).stdout, '16 of 16 equal\n');
  }));

test('runs a custom strategy only if its folder is named', () =>
  inFolder({ ...FILES, 'mine/by_degree.js': STRATEGY }, async (folder) => {
    const mine = ['--strategies', join(folder, 'mine')];
    const graph = join(folder, 'plain.yaml');
    const results = await simulate(folder, graph, '--algorithm', 'by_degree', ...mine);
    const { code, stderr } = await gossip('verify', results);
    assert.is(code, 2);
    assert.match(stderr, /by_degree is a custom strategy.*--strategies/);
    assert.equal(await verified(0, results, '--sample', '3', ...mine), ['3 of 3 equal']);
  }));

test('reports edited manifests, unknown seeds and missing runs', () =>
  inFolder(FILES, async (folder) => {
    const results = await simulateFiles(folder);
    const published = Object.entries(publishedObjects('sim-wf-18946627')).map(
      ([key, text]) => [`published/${key}`, text] as const,
    );
    await inFolder(Object.fromEntries(published), async (other) => {
      const { code, stderr } = await gossip('verify', join(other, 'published'));
      assert.is(code, 2);
      assert.match(stderr, 'the seed is unknown');
      assert.match(stderr, 'no finished run');
    });
    spoil(results, /manifest/, (text) => text.replace(/"seed": 3/g, '"seed": 4'));
    const { code, stderr } = await gossip('verify', results);
    assert.is(code, 2);
    assert.match(
      stderr,
      /manifest\.json: the id \w+ in the manifest does not match the id computed from its content/,
    );
  }));

test.run();
