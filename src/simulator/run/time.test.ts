import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parquetReadObjects } from 'hyparquet';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  filesBelow,
  gossip,
  gossipWithThreads,
  inFolder,
  timeless,
} from '../../apps/cli/command.fixture.ts';

const PROTOCOLS = fileURLToPath(
  new URL('../../../testing/data/results/inputs/protocols', import.meta.url),
);
const FILES = { 'path.txt': 'ann bob\nbob cid\n' };
const SEED = ['--seed', '1'];
const FLOOD = ['--protocol', 'flood', '--latency', '10ms', '--items', '1', '--source', 'ann'];
const ANNOUNCE = ['--protocols', PROTOCOLS, '--protocol', 'announce', '--items', '2'];

/** Runs a command that must succeed, and returns its output. */
async function output(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await gossip(...args);
  assert.is(code, 0, stderr);
  return stdout;
}

/** Returns the arguments that run twice on the path, into the folder `results`. */
function onPath(folder: string, ...flags: string[]): string[] {
  const places = [join(folder, 'path.txt'), '--results', join(folder, 'results')];
  return ['run', ...places, ...SEED, '--repetitions', '2', '--format', 'csv', ...flags];
}

const headerOf = (csv: string) => csv.split('\n', 1)[0].split(',');

test('a table in time has no column of rounds, and gossip results prints the same', () =>
  inFolder(FILES, async (folder) => {
    const csv = await output(...onPath(folder, ...FLOOD));
    assert.is(await output('results', join(folder, 'results'), '--format', 'csv'), csv);
    const header = headerOf(csv);
    const meaningless =
      'num_rounds t99 messages residue max_rounds tolerance schedule aggregate value factor fan_out interest until clock_rate sources';
    assert.equal(
      meaningless.split(' ').filter((name) => header.includes(name)),
      [],
    );
    const cells = csv.split('\n')[1].split(',');
    const row = Object.fromEntries(header.map((name, index) => [name, cells[index]]));
    assert.equal(
      [row.converged, row.delivered, row.mean_ms, row.max_ms, row.latency_ms],
      ['true', '1', '15', '20', '10'],
    );
    const [, record] = Object.entries(filesBelow(folder)).find(([path]) =>
      path.endsWith('runs-1-1.jsonl'),
    );
    const { delivery } = JSON.parse(record);
    // 10 ms and 20 ms are the entries 52 and 68.
    assert.equal(
      [delivery[51], delivery[52], delivery[67], delivery.slice(68)],
      [0, 0.5, 0.5, [1]],
    );
  }));

test('an export of rounds and time has the outcomes of both, without the code of a protocol', () =>
  inFolder(FILES, async (folder) => {
    await output(...onPath(folder, '--name', 'a'));
    await output(...onPath(folder, '--name', 'b', ...ANNOUNCE));
    await output(...onPath(folder, '--name', 'c', '--latency', '5ms'));
    const results = join(folder, 'results');
    const rows = JSON.parse(await output('results', results, '--format', 'json'));
    const has = (name: string) => rows.map((row) => Number(row[name] !== null)).join('');
    const names = [
      'num_rounds',
      'messages',
      'lost',
      'delivered',
      'requests',
      'bytes_per_s_want',
      'period_ms',
    ];
    assert.equal(names.map(has), [
      '110000',
      '110000',
      '110000',
      '001111',
      '001100',
      '001100',
      '000011',
    ]);
    const file = join(folder, 'runs.parquet');
    await output('results', results, '--format', 'parquet', '--output', file);
    const typed = await parquetReadObjects({ file: new Uint8Array(readFileSync(file)).buffer });
    assert.equal(
      typed.map((row) => row.requests),
      rows.map((row) => row.requests),
    );
    assert.match(
      await output('results', results, '--format', 'table'),
      / num .* delivered .* delivery .*\n.* p99 /,
    );
    await output(...onPath(folder, '--name', 'b', ...FLOOD));
    assert.match(await output('results', results), / protocol=flood latency=10ms\n/);
    assert.is(await output('verify', results, '--protocols', PROTOCOLS), '8 of 8 equal\n');
  }));

test('a record must have exactly the outcomes of its simulation', () =>
  inFolder(FILES, async (folder) => {
    await output(...onPath(folder, ...ANNOUNCE));
    const files = Object.entries(filesBelow(join(folder, 'results')));
    const kept = Object.fromEntries(files.filter(([path]) => !path.endsWith('runs.csv')));
    const [path, text] = files.find(([name]) => name.endsWith('.jsonl'));
    const edits = [
      ['"requests"', '"answers"', /requests/],
      ['"run":', '"num_rounds":3,"run":', /num_rounds/],
      [
        '"delivery":[',
        '"delivery":[2,',
        /field delivery: it must be a list of numbers from 0 to 1/,
      ],
    ];
    for (const [from, to, problem] of edits) {
      await inFolder({ ...kept, [path]: text.replace(from, to) }, async (edited) => {
        const { code, stderr } = await gossip('results', edited, '--format', 'csv');
        assert.is(code, 2);
        assert.match(stderr, problem);
      });
    }
  }));

test('threads write the same bytes, and so does a resumed simulation', () =>
  inFolder({}, async (folder) => {
    // Just enough work for threads.
    const run = [
      'run',
      '--nodes',
      '500',
      '--protocol',
      'flood',
      '--items',
      '26',
      '--repetitions',
      '2',
      '--loss',
      '0.05',
      '--latency',
      'regions',
      ...SEED,
      '--format',
      'csv',
    ];
    const [one, two] = ['1', '2'].map((name) => join(folder, name));
    await output(...run, '--jobs', '1', '--results', one);
    await output(...run, '--jobs', '2', '--results', two);
    const expected = timeless(filesBelow(one));
    assert.equal(timeless(filesBelow(two)), expected);
    for (const path of Object.keys(expected))
      if (/runs(-2-2\.jsonl|\.csv)$/.test(path)) rmSync(join(two, path));
    const { stderr } = await gossip(...run, '--results', two);
    assert.match(stderr, 'skipped 1 of 2 runs');
    assert.equal(timeless(filesBelow(two)), expected);
  }));

const THROWS = `export default {
  summary: 'throws',
  parameters: { bad: { type: 'integer', description: 'whether it throws', default: 0 } },
  publish(node) { if (node.parameters.bad) throw new Error('no luck'); },
  receive() {},
};`;

for (const jobs of ['1', '2']) {
  test(`with --jobs ${jobs}, the error of a handler arrives whole, and finished runs stay`, () =>
    inFolder({ 'code/throws.js': THROWS }, async (folder) => {
      const { code, stderr } = await gossipWithThreads(
        'run',
        '--nodes',
        '1000',
        '--protocols',
        join(folder, 'code'),
        '--protocol',
        'throws',
        '--parameter',
        'bad=0,1',
        '--repetitions',
        '7',
        '--source',
        '7',
        '--jobs',
        jobs,
        ...SEED,
        '--results',
        join(folder, 'results'),
      );
      assert.is(code, 2, stderr);
      assert.match(stderr, /execution 2: .*throws\.js.*node 7.* 0ms in run \d: no luck/);
      const stored = Object.keys(filesBelow(folder)).filter((path) => path.endsWith('.jsonl'));
      // The other thread may not have finished its run.
      assert.ok(stored.length > 7 - Number(jobs), stderr);
      assert.match(stderr, `${stored.length} of 14 runs are finished and stored`);
    }));
}

test('a counter cannot have the name of another column', async () => {
  for (const name of [
    'run',
    'delivered',
    'lost',
    'loss',
    'jitter_ms',
    'bytes_per_s_x',
    'delivery',
  ]) {
    const code = THROWS.replace('parameters:', `counters: { ${name}: 'x' }, parameters:`);
    await inFolder({ ...FILES, 'code/own.js': code }, async (folder) => {
      const own = ['--protocols', join(folder, 'code'), '--protocol', 'own'];
      assert.match(
        (await gossip(...onPath(folder, ...own))).stderr,
        `the counter ${name} has the same name`,
      );
    });
  }
});

test('what only rounds have is refused by name, before anything is stored', () =>
  inFolder(FILES, async (folder) => {
    const cases = [
      [['--history', 'changes'], /--history changes .* is a timed simulation/],
      [['--on', 'processes'], /is a timed simulation.* without --on processes/],
      [
        ['--on', 'kubernetes', '--deployment', 'hosts'],
        /is a timed simulation.* --deployment memory/,
      ],
      [['--on', 'kubernetes', '--trace', join(folder, 'trace')], /--trace requires --on memory/],
    ];
    for (const [flags, problem] of cases) {
      const { code, stderr } = await gossip(...onPath(folder, ...FLOOD, ...flags));
      assert.is(code, 2);
      assert.match(stderr, problem);
    }
    const { stderr } = await gossip(...onPath(folder, '--trace', join(folder, 'trace')));
    assert.match(stderr, /--trace only works for timed simulations: add --latency/);
    assert.equal(filesBelow(folder), FILES);
  }));

test('--trace writes the messages of the first run, also of a stored one, and replaces only traces', () =>
  inFolder(FILES, async (folder) => {
    await output(...onPath(folder, ...FLOOD));
    const before = filesBelow(folder);
    const traced = (file: string) =>
      gossip(...onPath(folder, ...FLOOD, '--trace', join(folder, file)));
    for (let again = 0; again < 2; again++) {
      assert.match(
        (await traced('trace.jsonl')).stderr,
        /trace\.jsonl contains the 2 messages of run 1 of path-\S+ on path\n/,
      );
    }
    assert.match((await traced('path.txt')).stderr, /path\.txt: this file is an input/);
    assert.match((await traced('no/folder')).stderr, /--trace .*folder: there is no folder/);
    const { 'trace.jsonl': trace, ...others } = filesBelow(folder);
    assert.equal(others, before);
    const lines = trace
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line));
    const { bytes, kind } = lines[0];
    const same = { kind, bytes, transport: 'stream', message: 0 };
    assert.equal(lines, [
      { sent_ms: 0, left_ms: 0, arrives_ms: 10, from: 'ann', to: 'bob', ...same },
      { sent_ms: 10, left_ms: 10, arrives_ms: 20, from: 'bob', to: 'cid', ...same },
    ]);
  }));

test('gossip plan counts events, and says nothing of rounds', () =>
  inFolder(FILES, async (folder) => {
    const plan = ['plan', join(folder, 'path.txt'), ...FLOOD];
    const text = await output(...plan);
    assert.match(text, /events +3 per run +counted in 3 pilot runs/);
    assert.not.match(text, /round/);
    const [needs] = JSON.parse(await output(...plan, '--format', 'json')).simulations;
    assert.equal(
      [needs.runs, needs.rounds, needs.events.byGraph, needs.results.objects],
      [30, undefined, [3], 33],
    );
    const large = await output('plan', '--nodes', '250000', '--latency', '50ms');
    assert.match(large, /events .* rough guess .* too large for a pilot run/);
  }));

test.run();
