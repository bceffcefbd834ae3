// A broadcast without a graph file draws a random graph for each run.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { mean, standardDeviation } from '../../../base/statistics/index.ts';
import { gossip, gossipWithThreads, inFolder } from '../command.fixture.ts';

const FLOOD = '--nodes 50 --peers 4 --latency regions --protocol flood --items 2 --seed 17';
/** With one source and equal delays, the times of a run depend only on its graph. */
const FIXED = '--nodes 30 --peers 3 --source 0 --items 1 --seed 1 --repetitions 4';

const FILES = {
  'ring.txt': '0 1\n1 2\n2 3\n3 0\n',
  'nodes.csv': `name\n${[...'abcdefghijkl'].join('\n')}\n`,
  'flood.yaml': `
apiVersion: gossip.io/v1
kind: Simulation
metadata: { name: flood }
spec: { nodes: 50, peers: 4, protocol: flood, items: 2, repetitions: 3, seed: 1 }`,
  'protocols/relay.js': `
export default {
  summary: 'passes each item to a few picked neighbors',
  picks: true,
  publish: (node, item) => node.send(node.pick(), { item }, 100),
  receive(node, from, { item }) {
    if (node.deliver(item, from)) node.send(node.pick(), { item }, 100);
  },
};`,
};

const inInputs = (use) =>
  inFolder(FILES, (folder) => {
    const results = join(folder, 'results');
    const toWord = (word) => (word.startsWith('./') ? join(folder, word) : word);
    const toWords = (line) => [...line.split(' ').map(toWord), '--results', results];
    async function print(line) {
      const { code, stdout, stderr } = await gossip(...toWords(line));
      assert.is(code, 0, stderr);
      return stdout;
    }
    const listRuns = async (flags) => parseCsv(await print(`run ${flags} --format csv`));
    return use({ folder, results, toWords, print, listRuns });
  });

function parseCsv(text) {
  const [names, ...rows] = text
    .trim()
    .split('\n')
    .map((line) => line.split(','));
  return rows.map((cells) => Object.fromEntries(names.map((name, at) => [name, cells[at]])));
}

const column = (rows, name) => rows.map((row) => Number(row[name]));
const countValues = (rows, name) => new Set(column(rows, name)).size;

test('the interval covers the mean over graphs for nearly all seeds', () =>
  inInputs(async ({ listRuns }) => {
    const seeds = [];
    for (let seed = 1; seed <= 12; seed++) {
      const flags = `--nodes 50 --peers 4 --latency regions --protocol flood --items 4 --seed ${seed}`;
      seeds.push(column(await listRuns(flags), 'mean_ms'));
    }
    const truth = mean(seeds.flat());
    const covers = (runs) =>
      Math.abs(mean(runs) - truth) <= (2.093 * standardDeviation(runs)) / Math.sqrt(runs.length);
    assert.ok(seeds.filter(covers).length >= 11);
  }));

test('--redraw graph keeps the graph of the first run, and the answer says so', () =>
  inInputs(async ({ listRuns, print }) => {
    const drawn = await listRuns(`${FIXED} --protocol flood`);
    const kept = await listRuns(`${FIXED} --protocol flood --redraw graph`);
    assert.is(countValues(drawn, 'mean_ms'), 4);
    assert.equal(column(kept, 'mean_ms'), Array(4).fill(Number(drawn[0].mean_ms)));
    assert.is(drawn[0].redraw, 'run');
    assert.not.match(await print(`run ${FLOOD}`), 'one random');
    assert.match(await print(`run ${FLOOD} --redraw graph`), /one\srandom\sgraph/);
  }));

test('a resource draws a graph for each run, unless it is told otherwise', () =>
  inInputs(async ({ print }) => {
    assert.match(await print('run ./flood.yaml --redraw graph'), /one\srandom\sgraph/);
    assert.not.match(await print('run ./flood.yaml'), 'one random');
  }));

test('a complete graph is no random draw', () =>
  inInputs(async ({ print }) => {
    const flags = '--nodes 10 --protocol flood --items 1 --seed 1';
    assert.not.match(await print(`run ${flags} --redraw graph`), 'one random');
  }));

test('all rows of a run have the same graph, whose measures the row shows', () =>
  inInputs(async ({ listRuns, print, results }) => {
    const measured = '--with-measures averagePathLength';
    const rows = await listRuns(
      `${FIXED} --protocol flood,plumtree --latency 10ms,20ms ${measured}`,
    );
    for (const same of Map.groupBy(rows, ({ run }) => run).values()) {
      assert.is(countValues(same, 'hops'), 1);
      assert.is(countValues(same, 'averagePathLength'), 1);
    }
    assert.is(countValues(rows, 'averagePathLength'), 4);
    const stored = await gossip('results', results, ...measured.split(' '), '--format', 'csv');
    const lengths = column(rows, 'averagePathLength');
    assert.equal(column(parseCsv(stored.stdout), 'averagePathLength'), lengths);
    const line = `run ${FIXED} --protocol flood ${measured}`;
    const [summary] = JSON.parse(await print(`${line} --format json`)).rows;
    assert.is(summary.averagePathLength, mean(lengths.slice(0, 4)));
    assert.match(await print(line), 'mean of 4 graphs');
  }));

test('threads, verify and --from draw the same graphs, also for a node table', () =>
  inInputs(async ({ folder, results, toWords }) => {
    const flags =
      '--node-table ./nodes.csv --peers 3 --protocol flood --source c --items 1 --seed 1';
    const threaded = await gossipWithThreads(...toWords(`run ${flags} --jobs 2 --format csv`));
    assert.ok(countValues(parseCsv(threaded.stdout), 'mean_ms') > 1);
    assert.is((await gossip('verify', results)).stdout, '20 of 20 equal\n');
    const manifest = join(results, readdirSync(results)[0], 'manifest.json');
    const from = ['--from', manifest, '--results', join(folder, 'again'), '--format', 'csv'];
    assert.is((await gossip('run', ...from)).stdout, threaded.stdout);

    const { runGraphs, ...others } = JSON.parse(readFileSync(manifest, 'utf8'));
    assert.is(runGraphs, 1);
    writeFileSync(manifest, JSON.stringify(others));
    assert.match((await gossip('run', ...from)).stderr, 'does not match the id');
  }));

test('--redraw run is refused where a broadcast has one graph, unless another row uses it', () =>
  inInputs(async ({ toWords, print }) => {
    const relay = '--nodes 30 --peers 4 --protocols ./protocols --protocol relay --items 1';
    for (const [flags, reason] of [
      ['./ring.txt --protocol flood', 'its edges are not random'],
      ['--nodes 30 --protocol swim', 'its edges are not random'],
      ['--nodes 30 --protocol flood --live', 'live runs share one graph'],
      [
        `${relay} --algorithm betweenness_weighted`,
        'betweenness_weighted computes its weights for one graph',
      ],
    ]) {
      const { code, stderr } = await gossip(...toWords(`run ${flags} --redraw run`));
      assert.is(code, 2, flags);
      assert.match(stderr, reason);
    }
    await print('run ./ring.txt --protocol flood,push-pull --redraw run --repetitions 2');
    const { rows } = JSON.parse(
      await print(`run ${relay} --algorithm default,betweenness_weighted --format json`),
    );
    assert.equal(
      rows.map(({ settings }) => settings.redraw),
      ['graph', 'graph'],
    );
  }));

test.run();
