import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder } from '../command.fixture.ts';
import { measure } from './live.fixture.ts';

const TINY = '--nodes 8 --items 2 --item-interval 100ms --duration 500ms --warm-up 0s --seed 1';
const FLOOD = `${TINY} --protocol flood --latency 20ms`;
/** Timers that fire so many microseconds late make a run late. */
const LATE = 30_000;

async function compare(...args: string[]) {
  const said = await gossip('compare', ...args, '--no-exit-code');
  assert.is(said.code, 0, said.stderr);
  return said;
}

const jsonOf = async (...args: string[]) =>
  JSON.parse((await compare(...args, '--format', 'json')).stdout);

/** Returns a report without its fonts and its script. */
const contentOf = (file: string) => /<body>.*?<script/s.exec(readFileSync(file, 'utf8'))![0];

function near(actual: number, expected: number, margin = 1e-3): void {
  assert.ok(Math.abs(actual - expected) <= margin, `${actual} is not ${expected}`);
}

test('each run is predicted with the latencies that it measured, on top of the emulated ones', () =>
  inFolder({}, async (folder) => {
    await measure(folder, `${FLOOD} --repetitions 5`, { latency: (_a, _b, run) => 1000 * run });
    const { live } = await jsonOf(folder);
    const [{ outcomes, ...row }] = live;
    assert.equal([live.length, row.runs, row.isLate, row.processes], [1, 5, false, 3]);
    assert.equal(row.latenciesMs[0], [3, 3, 3]);
    assert.equal(row.emulated, { latency: '20ms' });
    // Both have 21 to 25 ms: a standard error of 1 ms, and 8 degrees of freedom.
    const { measured, predicted, difference, interval } = outcomes.mean_ms;
    assert.equal([measured, predicted, difference], [23, 23, 0]);
    near(interval.high, 2.306);
    near(interval.low, -2.306);
    assert.is(outcomes.bytes_per_item.interval, null);
    assert.not('is_late' in outcomes);
    const { stdout } = await compare(folder);
    assert.match(stdout, /mean +23\.0 ms +23\.0 ms +0\.00 ms \(-2\.31 to \+2\.31\) +0\.0 %/);
    assert.match(stdout, /bytes\/item .* 0 B \(no variation\)/);
    assert.match(stdout, 'on 3 hosts, with median one-way latencies of 3 ms between hosts');
    assert.match(stdout, 'Emulated on top: latency 20ms.');
    assert.not.match(stdout, /Datagrams|late run|prediction leaves out/);
    assert.not.match(stdout, /delivered: |predicted: |timers fired/);
    assert.match(stdout, /\nUse --explain for details\.\n$/);
    const explained = (await compare(folder, '--explain')).stdout;
    for (const text of [
      'With flood, each',
      'delivered: share of',
      'p99: 99th percentile',
      'timers fired',
    ])
      assert.is(explained.split(text).length, 2, text);
  }));

test('very short times come with the reason why they differ from their prediction', () =>
  inFolder({}, async (folder) => {
    await measure(folder, `${TINY} --protocol flood --repetitions 1`, { latency: () => 200 });
    assert.match((await compare(folder)).stdout, 'The prediction leaves out the time that hosts');
  }));

test('the values of runs that ended too early are marked as lower bounds', () =>
  inFolder({}, async (folder) => {
    const flags = '--protocol flood --peers 2 --latency 200ms --repetitions 1';
    await measure(folder, `${TINY} ${flags}`);
    const { stdout } = await compare(folder);
    assert.match(stdout, /\ndelivered +≥[\d.]+ %/);
    assert.match(stdout, '≥: a lower bound');
  }));

test('one run has a difference without an interval, and datagrams are said to use TCP', () =>
  inFolder({}, async (folder) => {
    await measure(folder, '--nodes 8 --protocol push-pull --seed 1 --repetitions 1');
    const { stdout } = await compare(folder);
    assert.match(stdout, /push-pull: 1 run\n.*?\nmean [^(\n]* [-+]?[\d.]+ ms +\S+ %\n/s);
    assert.match(stdout, /Nothing was emulated\..*?Datagrams traveled over TCP/s);
    assert.match(stdout, 'Intervals need at least 3 runs');
  }));

test('3 runs have an interval, and 2 late ones only a difference of their own', () =>
  inFolder({}, async (folder) => {
    await measure(folder, `${FLOOD} --repetitions 5`, {
      latency: (_a, _b, run) => 1000 * run,
      delayOf: (run) => (run > 3 ? LATE : 0),
    });
    const [onTime, late] = (await jsonOf(folder)).live.map(({ outcomes }) => outcomes.mean_ms);
    // Both have 21 to 23 ms, and t is 2.776 with 4 degrees of freedom.
    assert.is(onTime.difference, 0);
    near(onTime.interval.high, 2.776 * Math.sqrt(2 / 3));
    assert.equal([late.predicted, late.interval], [24.5, null]);
    near(late.difference, late.measured - 24.5);
    assert.ok(late.difference >= LATE / 1000);
  }));

test('late runs are shown apart, and enter no ranking or curve', () =>
  inFolder({}, async (folder) => {
    const delayOf = (run, protocol) => (protocol === 'plumtree' || run === 6 ? LATE : 100 * run);
    const flags = `${TINY} --protocol flood,plumtree --latency 20ms --repetitions 6`;
    await measure(`${folder}/r`, flags, { delayOf });
    const { graphs, live, late } = await jsonOf(`${folder}/r`);
    const [flood] = graphs[0].rows;
    assert.equal([graphs[0].rows.length, flood.name, flood.runs], [1, 'flood', 5]);
    assert.match(late, '7 of 12 live runs');
    assert.equal(
      live.map(({ name, runs, isLate, outcomes }) => [
        name,
        runs,
        isLate,
        outcomes.mean_ms.difference > 25,
      ]),
      [
        ['flood', 5, false, false],
        ['flood', 1, true, true],
        ['plumtree', 6, true, true],
      ],
    );
    assert.is(flood.outcomes.mean_ms.mean, live[0].outcomes.mean_ms.measured);
    assert.ok(live[1].outcomes.mean_ms.measured > 45);
    const { stdout } = await compare(
      `${folder}/r`,
      '--require',
      'p99_ms<=10s',
      '--report',
      `${folder}/r.html`,
    );
    const [answer, tables] = stdout.split('flood: 5 runs');
    assert.match(
      answer,
      /^No conclusion for plumtree: hosts were too busy to keep up with real time/,
    );
    assert.not.match(answer, /\n.*plumtree|are finished/);
    assert.match(
      tables,
      /plumtree: 6 late runs\n\noutcome +measured \(late\) +predicted +difference/,
    );
    assert.match(
      tables,
      /For late runs, the difference from the prediction includes delays caused by overloaded hosts/,
    );
    const report = contentOf(`${folder}/r.html`);
    for (const text of ['live-outcomes', 'live-differences', 'live-delivery', 'measured, late'])
      assert.match(report, text);
    assert.not.match(report, /NaN|undefined|repeats the runs|common random|discrete-event/);
    const asked = await gossip('compare', `${folder}/r`, '--baseline', 'plumtree');
    assert.is(asked.code, 2);
    assert.match(
      asked.stderr,
      /--baseline plumtree.*?7 of 12 live runs, since their hosts were too busy to keep up with real time/s,
    );
  }));

test('if all runs are late, each format has only their numbers and what to change', () =>
  inFolder({}, async (folder) => {
    await measure(`${folder}/r`, `${FLOOD} --repetitions 5`, { delayOf: () => LATE });
    const written = ['--report', `${folder}/r.html`];
    for (const format of ['table', 'markdown', 'latex', 'csv', 'json']) {
      const more = format === 'table' ? written : [];
      const said = await compare(
        `${folder}/r`,
        '--require',
        'p99_ms<=10s',
        '--format',
        format,
        ...more,
      );
      assert.match(
        format === 'table' ? said.stdout : said.stderr,
        /All 5 runs were late.*?stop other programs/s,
      );
      assert.not.match(said.stdout, /cheapest|meets|fastest/);
      if (format === 'json') assert.equal(Object.keys(JSON.parse(said.stdout)), ['live']);
      if (format === 'csv') assert.match(said.stdout, /,5,1,mean_ms,[\d.]+,[\d.]+,[\d.]+,/);
    }
    const report = contentOf(`${folder}/r.html`);
    assert.match(report, 'All 5 runs were late');
    assert.match(
      report,
      /For late runs, the difference from the prediction includes.*live-differences/s,
    );
    assert.not.match(report, 'NaN');
  }));

test('live runs are not paired, and neither repeats nor simulations share their table', () =>
  inFolder({}, async (folder) => {
    const flags = `${TINY} --protocol flood,plumtree --latency 10ms..30ms --repetitions 5`;
    await measure(folder, flags);
    await measure(folder, flags);
    await gossip('run', ...flags.split(' '), '--results', folder);
    const { graphs, live } = await jsonOf(folder, '--baseline', 'flood');
    assert.is(new Set(live.map(({ name }) => name)).size, 4);
    const tables = graphs.map(({ conditions, rows }) => [
      conditions.fields.live === 'true',
      rows.map(({ runs }) => runs),
      rows.find(({ contrast }) => contrast).contrast.pairs,
    ]);
    assert.equal(tables.sort(), [
      [false, [5, 5], 5],
      [true, [5, 5], null],
      [true, [5, 5], null],
    ]);
    assert.match((await compare(folder)).stdout, /^8 nodes \(measurement /m);
    const { trend } = await jsonOf(folder, '--outcome', 'mean_ms', '--baseline', 'flood');
    assert.equal(
      trend.panels.map(({ lines }) => lines.find(({ versus }) => versus).versus.means.isPaired),
      [true, false, false],
    );
  }));

test('a copy of a measurement counts once, but other runs under its name are refused', () =>
  inFolder({}, async (folder) => {
    const [first] = await measure(`${folder}/a`, `${FLOOD} --repetitions 1`);
    cpSync(`${folder}/a`, `${folder}/b`, { recursive: true });
    assert.is((await jsonOf(`${folder}/a`, `${folder}/b`)).live.length, 1);
    writeFileSync(`${folder}/b/${basename(first)}/_gossip/8-nodes/other`, '');
    const said = await gossip('compare', `${folder}/a`, `${folder}/b`);
    assert.is(said.code, 2);
    assert.match(said.stderr, 'compare on each folder separately');
  }));

const CUSTOM = `export default {
  summary: 'the source tells its neighbors',
  publish(node, item) { for (const peer of node.neighbors()) node.send(peer, item, 100); },
  receive(node, from, item) { node.deliver(item, from); },
};`;

test('a custom protocol is predicted only from a folder that the user names', () =>
  inFolder({ 'code/tell.js': CUSTOM }, async (folder) => {
    const code = ['--protocols', `${folder}/code`];
    await measure(
      `${folder}/r`,
      `${TINY} --protocol tell --repetitions 1 --protocols '${folder}/code'`,
    );
    const said = await compare(`${folder}/r`, '--report', `${folder}/r.html`);
    assert.match(said.stderr, /no prediction: .* tell is a custom protocol.* add --protocols /);
    assert.match(said.stdout, /\noutcome +measured\n/);
    assert.is((await jsonOf(`${folder}/r`, ...code)).live[0].outcomes.mean_ms.difference, 0);
  }));

test('saved latencies are the medians of runs that kept time, and predict 10,000 nodes', () =>
  inFolder({}, async (folder) => {
    const file = `${folder}/latency.csv`;
    await measure(`${folder}/r`, `${FLOOD} --repetitions 4`, {
      latency: (a, b, run) => (a === b ? 12 : [0, 7001, 7003, 9000, 50_000][run]),
      delayOf: (run) => (run === 4 ? LATE : 0),
    });
    await compare(`${folder}/r`, '--save-latency', file);
    const lines = readFileSync(file, 'utf8').trimEnd().split('\n');
    assert.equal(lines.slice(0, 3), ['from,to,ms', 'host-1,host-1,0.012', 'host-1,host-2,7.003']);
    assert.is(lines.length, 10);
    const large =
      '--nodes 10000 --peers 3 --protocol flood --items 1 --repetitions 1 --seed 1 --format json';
    const said = await gossip(
      'run',
      ...large.split(' '),
      '--latency',
      file,
      '--results',
      `${folder}/p`,
    );
    const [{ outcomes }] = JSON.parse(said.stdout).rows;
    assert.is(outcomes.delivered.mean, 1);
    assert.ok(outcomes.cross_region_bytes_per_s.mean > 0);
    assert.ok(outcomes.mean_ms.mean > 7 && outcomes.mean_ms.mean < 7.003 * outcomes.hops.mean);

    await measure(`${folder}/r`, `${FLOOD} --repetitions 1`);
    const { stderr } = await compare(`${folder}/r`, '--save-latency', file);
    assert.match(
      stderr,
      'the runs may have had different hosts, so the table has only the latencies from',
    );
  }));

test('--save-latency is refused before any run without --live or a file to write', () =>
  inFolder({ file: '' }, async (folder) => {
    const live = ['--live', '--on', 'processes'];
    for (const [file, more, problem] of [
      [`${folder}/l.csv`, [], 'requires live runs'],
      [`${folder}/none/l.csv`, live, 'there is no folder'],
      [`${folder}/file/l.csv`, live, 'there is no folder'],
      [folder, live, 'this is a folder'],
    ] as const) {
      const flags = [...FLOOD.split(' '), ...more, '--results', `${folder}/r`];
      const said = await gossip('run', ...flags, '--save-latency', file);
      assert.is(said.code, 2);
      assert.match(said.stderr, problem);
    }
    assert.not(existsSync(`${folder}/r`));
  }));

test('gossip run marks late runs in each format, and gives them no speed-up', () =>
  inFolder({}, async (folder) => {
    const flags = `${TINY} --protocol flood,plumtree --latency 20ms --repetitions 2`;
    const delayOf = (run, protocol) => (protocol === 'plumtree' || run === 2 ? LATE : 0);
    await measure(folder, flags, { delayOf });
    const resume = '--live --on processes --processes 1 --resume --results';
    const run = (...more) => gossip('run', ...`${flags} ${resume}`.split(' '), folder, ...more);
    const json = await run('--format', 'json', '--baseline', 'flood');
    assert.match(json.stderr, '3 of 4 runs were late');
    const { rows, live } = JSON.parse(json.stdout);
    assert.equal(
      rows.map(({ runs, lateRuns }) => [runs, lateRuns]),
      [
        [2, 1],
        [2, 2],
      ],
    );
    assert.is(rows[0].outcomes.mean_ms.mean, live[0].outcomes.mean_ms.measured);
    assert.is(rows[1].speedUp, null);
    const csv = await run('--format', 'csv');
    assert.match(csv.stderr, '3 of 4 runs were late');
    assert.is(csv.stdout.trimEnd().split('\n').length, 5);
    const { stdout } = await run('--baseline', 'flood');
    assert.not.match(stdout.split('flood: 1 run')[0], 'plumtree');
    assert.match(stdout, /3 of 4 runs were late.*plumtree: 2 late runs/s);
  }));

test('--live is refused before anything is announced or written', () =>
  inFolder({}, async (folder) => {
    const results = `${folder}/results`;
    const { code, stderr } = await gossip(
      'compare',
      ...FLOOD.split(' '),
      '--live',
      '--results',
      results,
    );
    assert.is(code, 2);
    assert.match(stderr, /^gossip: --live needs hosts.* gossip run --live --on processes.*\n$/);
    assert.not(existsSync(results));
  }));

test.run();
