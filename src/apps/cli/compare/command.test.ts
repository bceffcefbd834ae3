import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder, KARATE } from '../command.fixture.ts';

const RUN_FLAGS = ['--seed', '1', '--algorithm', 'default,default_memory,betweenness_weighted'];

test('gives the same comparison for new and stored runs, in every format', () =>
  inFolder({}, async (folder) => {
    const results = join(folder, 'results');
    const simulated = await gossip('compare', KARATE, ...RUN_FLAGS, '--results', results);
    assert.is(simulated.code, 0, simulated.stderr);
    assert.match(simulated.stdout, /^On karate, betweenness_weighted is fastest: /);
    assert.match(simulated.stdout, 'each node must know the whole graph');
    const stored = await gossip('compare', results);
    // Stored simulations are sorted by the names of their folders, so the lines have another order.
    assert.equal(stored.stdout.split('\n').sort(), simulated.stdout.split('\n').sort());

    const twice = await gossip('compare', results, results);
    assert.equal([twice.code, twice.stdout], [0, stored.stdout], twice.stderr);

    const markdown = await gossip('compare', results, '--format', 'markdown');
    assert.match(
      markdown.stdout,
      /^\| algorithm \| betweenness\\_weighted \|.*\n.*\n\| rank \| 1 \|/m,
    );
    const latex = await gossip('compare', results, '--format', 'latex');
    assert.match(latex.stdout, /^ {2}1 & betweenness\\_\\allowbreak\{\}weighted & /m);
    assert.match(latex.stdout, /\\bottomrule/);
    const csv = await gossip('compare', results, '--format', 'csv');
    assert.match(csv.stdout, /^graph,graph_hash,algorithm,.*\nkarate,.*\nkarate,.*\nkarate,.*\n$/);

    const json = await gossip('compare', results, '--format', 'json');
    const comparison = JSON.parse(json.stdout);
    // gossip run prints the same numbers for the same runs.
    const run = await gossip('run', KARATE, ...RUN_FLAGS, '--results', results, '--format', 'json');
    const speedUps = JSON.parse(run.stdout).rows.map(
      (row: { algorithm: string; speedUp: { interval: unknown } }) => [
        row.algorithm,
        row.speedUp.interval,
      ],
    );
    for (const { algorithm, contrast } of comparison.graphs[0].rows) {
      assert.equal(Object.fromEntries(speedUps)[algorithm], contrast?.interval ?? null);
    }
  }));

test('does not pair runs of the published system, which have no manifest', () =>
  inFolder({}, async (folder) => {
    const kept = ['--history', 'summaries', '--results', folder];
    assert.is((await gossip('run', KARATE, ...RUN_FLAGS, ...kept)).code, 0);
    for (const simulation of readdirSync(folder)) {
      rmSync(join(folder, simulation, '_gossip'), { recursive: true, force: true });
      for (const file of ['manifest.json', 'runs.csv']) {
        rmSync(join(folder, simulation, file), { force: true });
      }
    }
    const { code, stdout, stderr } = await gossip('compare', folder, '--explain');
    assert.is(code, 0, stderr);
    assert.match(stdout, 'runs are compared with those of default');
    assert.match(stdout, 'karate: some results have no manifest');
  }));

test('rejects flags that contradict the arguments', () =>
  inFolder({}, async (folder) => {
    assert.is((await gossip('run', KARATE, '--repetitions', '5', '--results', folder)).code, 0);
    const cases: [string[], string][] = [
      [
        [folder, KARATE],
        `${KARATE} contains no results, but the other arguments include stored results`,
      ],
      [[folder, '--repetitions', '9'], '--repetitions applies to new runs only'],
      [[folder, '--algorithm', 'none'], 'there is no simulation with none'],
      [[folder, '--baseline', 'none'], '--baseline none'],
      [[KARATE, '--graph', 'karate'], '--graph requires stored results'],
      [[KARATE, '--report', join(folder, 'none', 'x.html')], 'there is no folder'],
    ];
    for (const [args, message] of cases) {
      const { code, stderr } = await gossip('compare', ...args);
      assert.is(code, 2, args.join(' '));
      assert.match(stderr, message);
    }
  }));

test('does not promise that further runs reach all nodes if 30 runs did', () => {
  const edges = Array.from({ length: 200 }, (_, node) =>
    Array.from({ length: node }, (_, other) => `${other} ${node}\n`).join(''),
  );
  return inFolder({ 'k200.txt': edges.join('') }, async (folder) => {
    const flags = [
      join(folder, 'k200.txt'),
      '--results',
      join(folder, 'results'),
      '--seed',
      '7',
      '--protocol',
      'push',
      '--fan-out',
      '3',
      '--interest',
      'blind,counter,9',
      '--loss',
      '0.05',
      '--schedule',
      'asynchronous',
      '--start',
      'source',
      '--repetitions',
      '30',
    ];
    const { stdout } = await gossip('compare', ...flags, '--explain');
    assert.match(stdout, 'reaches all nodes in 30 of 30 runs (88.4 to 100 %)');
    assert.match(stdout, '0.0000 (all alike)');
    assert.match(stdout, 'up to 11.6 % of further runs may still differ');
    assert.not.match(stdout, 'also apply');
    assert.match((await gossip('run', ...flags)).stdout, '100 % (88.4 to 100)');
  });
});

test('takes requirements as flags and from a study, and checks them before any run', () => {
  const study = (limit) =>
    `graphs: ${KARATE}\nprotocol: [push, push-pull]\nstart: source\nseed: 1\nrepetitions: 40\nrequire: [${limit}, reached_all>=0.9]\nminimize: messages\n`;
  const files = { 'good.yaml': study('rounds<=12'), 'bad.yaml': study('rounds=12') };
  return inFolder(files, async (folder) => {
    const results = join(folder, 'results');
    for (const words of [
      ['study', join(folder, 'bad.yaml')],
      ['compare', KARATE, '--require', 'rounds=12'],
    ]) {
      const { code, stderr } = await gossip(...words, '--results', results);
      assert.is(code, 2);
      assert.match(stderr, /rounds=12"?: write an outcome/);
    }
    assert.not.ok(readdirSync(folder).includes('results'));
    const answer = 'With 95 % confidence, push-pull meets rounds<=12 and reached_all>=0.9, with';
    assert.match(
      (await gossip('study', join(folder, 'good.yaml'), '--results', results)).stdout,
      answer,
    );
    const flags = ['--require', 'rounds<=12', '--require', 'reached_all>=0.9'];
    assert.match((await gossip('compare', results, ...flags)).stdout, answer);
  });
});

test.run();
