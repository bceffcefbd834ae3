import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { readSvg } from '../../../analysis/report/figures.fixture.ts';
import { gossip, inFolder, KARATE } from '../command.fixture.ts';
import { summarizeRows } from './rows.fixture.ts';

const SMALL = ['--nodes', '30', '--seed', '1', '--jobs', '1', '--repetitions', '5'];

async function printed(...args) {
  const { code, stdout, stderr } = await gossip(...args);
  assert.is(code, 0, stderr);
  return stdout;
}

const json = async (...args) => JSON.parse(await printed(...args, '--format', 'json'));
const cellsOf = (line) => line.trim().split(/ {2,}/);

test('exchanges and broadcasts share one table, whose caption states both workloads', () =>
  inFolder({}, async (results) => {
    const run = ['run', ...SMALL, '--latency', '50ms', '--loss', '0,0.05'];
    run.push('--protocol', 'push-pull,flood,plumtree', '--results', results);
    const [, table, continued, caption] = (await printed(...run, '--explain')).split('\n\n');
    const lines = table.split('\n');
    assert.equal(
      [...cellsOf(lines[0]), ...cellsOf(continued.split('\n')[0]).slice(2)],
      [
        'protocol',
        'loss',
        'mean',
        'p50',
        'p99',
        'max',
        'delivered',
        'bytes/item',
        'messages/item',
        'duplicates',
      ],
    );
    assert.is(lines.length, 2 + 6);
    // 20 of the 29 other nodes are peers of the source, and the rest are two hops away.
    assert.match(table, /^flood +0 .* 50\.0 ms +100 ms +100 ms$/m);
    assert.match(continued, /^flood +0 +100 % /m);
    assert.match(caption, 'With push-pull, each node knows all others');
    assert.match(caption, 'real nodes keep sending');
    assert.match(caption, 'each node has 20 peers, and a run of 13s has 1 item');

    const { rows } = await json(...run, '--baseline', 'flood');
    const [flood, plumtree] = ['flood', 'plumtree'].map((name) =>
      rows.find((row) => row.name === name),
    );
    assert.ok(flood.isBaseline);
    assert.is(plumtree.speedUp.ratio, flood.outcomes.mean_ms.mean / plumtree.outcomes.mean_ms.mean);

    const { graphs } = await json('compare', results, '--baseline', 'flood');
    assert.equal(
      graphs.map((graph) => graph.rows.length),
      [3, 3],
    );
    assert.is(graphs[0].rows.find(({ name }) => name === 'push-pull').contrast.pairs, 5);
  }));

test('the duplicates of the first item are shown apart', async () => {
  const { text } = await summarizeRows('--nodes 30 --repetitions 5 --protocol plumtree --items 4');
  assert.match(text, /^duplicates .* later \(first item 18\.\d+\)$/m);
});

test('a caption speaks of one peer in the singular', async () => {
  const { text } = await summarizeRows('--nodes 2 --protocol flood --explain');
  assert.match(text, 'each node has 1 peer, and');
});

test('a duration is a numeric axis, defaults that follow are no variables, and protocols have outcomes of their own', () =>
  inFolder({}, async (results) => {
    const sweep = ['--parameter', 'd=4,8', '--parameter', 'heartbeat=700ms,1s', '--items', '2'];
    await printed(
      'run',
      ...SMALL,
      '--protocol',
      'gossipsub',
      '--warm-up',
      '5s',
      ...sweep,
      '--results',
      results,
    );
    const asked = ['compare', results, '--by', 'heartbeat', '--outcome', 'mesh_degree'];
    const { by, ofLines, ofPanels, panels, setting } = (await json(...asked)).trend;
    assert.equal([by.name, by.unit, by.levels], ['heartbeat_ms', 'ms', [700, 1000]]);
    assert.equal(
      [...ofPanels, ...ofLines].map(({ name }) => name),
      ['d'],
    );
    const [few, many] = panels[0].lines.map(({ points }) => points[0].value);
    assert.ok(few < 6 && many > 6, `${few}, ${many}`);
    assert.match(
      setting.join(' '),
      'also change along with the varied settings: d low, d high, d out',
    );
    assert.match(await printed(...asked), /heartbeat 700ms +heartbeat 1s/);
    assert.equal((await json('compare', results, '--by', 'dLow')).trend.by.levels, [3, 6]);
  }));

test('rounds and time get separate answers, and a kind that cannot answer says why', () =>
  inFolder({}, async (folder) => {
    const mixed = join(folder, 'mixed');
    const timed = join(folder, 'timed');
    const run = ['run', KARATE, '--seed', '1', '--jobs', '1', '--repetitions', '5', '--results'];
    await printed(...run, mixed);
    const alone = await json('compare', mixed);
    for (const results of [mixed, timed]) await printed(...run, results, '--latency', '20ms');
    const { inTime, ...inRounds } = await json('compare', mixed);
    assert.equal(inRounds, alone);
    assert.equal(inTime, await json('compare', timed));
    assert.match(
      await printed('compare', mixed),
      /^On karate, default takes .* rounds\.\n.*\n\nOn karate, push-pull delivers/s,
    );
    const csv = (await printed('compare', mixed, '--format', 'csv')).trim().split('\n');
    assert.is(csv.length, 3);
    assert.match(csv[0], /,mean_rounds,.*,mean_ms,/);
    assert.match(
      await printed('compare', mixed, '--outcome', 'p99_ms'),
      'The runs in rounds are left out: --outcome p99_ms: these runs are round-based',
    );
    for (const [args, message] of [
      [
        [timed, '--outcome', 'rounds'],
        'these runs are timed, but this outcome exists only in round-based runs',
      ],
      [[timed, '--outcome', 'p99'], 'there is no such outcome; use p99_ms'],
      [[timed, '--outcome', 'mean_error'], 'which needs --aggregate mean'],
      [[timed, '--require', 'p99_ms<=2kB'], 'optionally with a unit, such as 0.5s'],
      [[timed, '--baseline', 'flood'], 'choose one of push-pull, default'],
      [[KARATE, '--results', timed, '--outcome', 'p99_ms'], 'run them with --latency'],
      [
        [KARATE, '--results', timed, '--latency', '1ms', '--minimize', 'messages'],
        'outcome exists only in round-based runs',
      ],
    ]) {
      const { code, stderr } = await gossip('compare', ...args);
      assert.is(code, 2);
      assert.match(stderr, message);
    }
  }));

const STUDY = `nodes: 30
protocol: [flood, plumtree]
latency: 10ms..150ms
items: 3
baseline: plumtree
until: {ratioCI: 10 %, atLeast: 20, atMost: 80}
require: [p99_ms<=2s, delivered>=90%]
`;

test('a study in time finds its repetitions, and the cheapest protocol', () =>
  inFolder({ 'study.yaml': STUDY }, async (folder) => {
    const args = [join(folder, 'study.yaml'), '--results', join(folder, 'results'), '--jobs', '1'];
    const { code, stdout, stderr } = await gossip('study', ...args);
    assert.is(code, 0, stderr);
    assert.match(stdout, 'plumtree meets p99_ms<=2000 (as a mean over items) and delivered>=0.9');
    assert.match(stderr, /\d+ repetitions: all speed-ups are accurate to ±/);
  }));

test('the figure of deliveries has the stored curves, also beside a trend', () =>
  inFolder({}, async (results) => {
    const figures = join(results, 'figures');
    const flood = ['--protocol', 'flood', '--items', '2', '--outcome', 'hops'];
    await printed('compare', ...SMALL, ...flood, '--results', results, '--figures', figures);
    const svg = await readFile(join(figures, 'delivery-over-time-2-columns.svg'), 'utf8');
    const corners = readSvg(svg).cornersOf('flood');
    // 20 of the 29 other nodes are peers of the source, and the rest are two hops away.
    assert.equal(
      corners.filter(([, share], at) => at > 0 && share !== corners[at - 1][1]),
      [
        [50, 69],
        [100, 100],
      ],
    );
  }));

test.run();
