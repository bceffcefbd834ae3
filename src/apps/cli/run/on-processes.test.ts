import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { childrenOf } from '../../../hosts/executor/processes.fixture.ts';
import {
  filesBelow,
  gossip,
  graphYaml,
  inFolder,
  KARATE,
  simulationYaml,
  timeless,
} from '../command.fixture.ts';

const STRATEGIES = fileURLToPath(new URL('../../../../examples/strategies', import.meta.url));
const ALGORITHMS = 'default,community_probabilities_complex_memory,low_degree';

/** Returns the files without timestamps and measured times. */
function reproducible(files: Record<string, string>): Record<string, string> {
  const all = Object.entries(timeless(files));
  return Object.fromEntries(all.filter(([path]) => !path.endsWith('/timings.csv')));
}

const SYNCHRONOUS_MEAN = ['--schedule', 'synchronous', '--aggregate', 'mean'];

slow(test)('writes the same files for one seed in memory, on one process and on four', () =>
  inFolder({}, async (folder) => {
    const simulate = async (name: string, ...more: string[]) => {
      const results = join(folder, name);
      const flags = ['--algorithm', ALGORITHMS, '--strategies', STRATEGIES, '--repetitions', '2'];
      const where = ['--seed', '7', '--results', results, ...more];
      const { code, stdout, stderr } = await gossip('run', KARATE, ...flags, ...where);
      assert.is(code, 0, stderr);
      return { stdout, files: filesBelow(results) };
    };
    const memory = await simulate('memory');
    assert.is(Object.keys(memory.files).filter((path) => path.endsWith('/runs.csv')).length, 3);
    assert.is(Object.keys(memory.files).filter((path) => /history\.json$/.test(path)).length, 6);
    for (const processes of [1, 4]) {
      const there = await simulate(
        `p${processes}`,
        '--on',
        'processes',
        '--processes',
        `${processes}`,
      );
      assert.is(there.stdout, memory.stdout);
      const files = reproducible(there.files);
      const expected = reproducible(memory.files);
      assert.equal(Object.keys(files), Object.keys(expected));
      assert.equal(
        Object.keys(files).filter((path) => files[path] !== expected[path]),
        [],
      );
      const timings = Object.keys(there.files).filter((path) => path.endsWith('/timings.csv'));
      assert.is(timings.length, 3);
      for (const path of timings) checkTimings(there.files[path], processes);
    }
    // A second command finds the finished runs, and keeps their timings.
    const before = filesBelow(join(folder, 'p4'));
    const again = await simulate('p4');
    assert.equal(again.files, before);
    assert.not.ok(Object.keys(memory.files).some((path) => path.endsWith('/timings.csv')));
  }),
);

function checkTimings(text: string, processes: number): void {
  const [header, ...lines] = text.trim().split('\n');
  assert.is(
    header,
    'graph,execution,run,processes,nodes_per_host,runs_at_once,wall_seconds,exchanges_per_second,latency_p50_ms,latency_p99_ms,bytes,retries,replays',
  );
  assert.equal(
    lines.map((line) => line.split(',').slice(0, 6).join(',')),
    [1, 2].map((run) => `karate,1,${run},${processes},1,${processes === 1 ? 14 : 32}`),
  );
  let sent = 0;
  for (const line of lines) {
    const [wall, rate, p50, p99, bytes, retries, replays] = line.split(',').slice(6).map(Number);
    assert.ok(wall > 0 && rate > 0 && p50 > 0 && p99 >= p50, line);
    assert.equal([retries, replays], [0, 0]);
    sent += bytes;
  }
  assert.ok(sent > 2000, String(sent));
}

slow(test)('timings.csv has the bytes of each run, also if runs share processes', () =>
  inFolder({}, async (folder) => {
    for (const atOnce of ['1', '5']) {
      const results = join(folder, atOnce);
      // With one start, all runs send the same values, which then take the same bytes.
      const flags = [
        '--seed',
        '7',
        '--redraw',
        'graph',
        '--repetitions',
        '8',
        '--results',
        results,
      ];
      const on = ['--on', 'processes', '--processes', '2', '--runs-at-once', atOnce];
      const { code, stderr } = await gossip('run', KARATE, ...flags, ...on);
      assert.is(code, 0, stderr);
      const column = (file: string, name: string) => {
        const [, text] = Object.entries(filesBelow(results)).find(([path]) => path.endsWith(file))!;
        const [header, ...rows] = text
          .trim()
          .split('\n')
          .map((line) => line.split(','));
        return rows.map((row) => Number(row[header.indexOf(name)]));
      };
      const exchanges = column('/runs.csv', 'exchanges');
      const each = column('/timings.csv', 'bytes').map((bytes, run) => bytes / exchanges[run]);
      assert.is(each.length, 8);
      // Each node is a host, so each exchange has a request and a reply. Fields that are 0 take no bytes.
      assert.ok(Math.min(...each) > 30 && Math.max(...each) < 1.25 * Math.min(...each), `${each}`);
    }
  }),
);

const FAULTS = `
  faults:
    loss: 0.1
    crash: {rate: 0.02, recover: 3, amnesia: true}
    churn: {share: 0.3, session: {mean: 5}, pause: {mean: 2, distribution: weibull, shape: 0.7}}
    partition: {share: 0.5, from: 2, until: 5}
  maxRounds: 60
  repetitions: 2
  until: {rounds: 2}`;
const FAULTY = simulationYaml('faulty', FAULTS.trim()).replace('series: tests', 'name: karate');

slow(test)('simulated faults are the same in memory and on processes, and delay no host', () =>
  inFolder({ 'faulty.yaml': FAULTY }, async (folder) => {
    const simulate = async (name: string, ...flags: string[]) => {
      const results = join(folder, name);
      const files = [KARATE, join(folder, 'faulty.yaml')];
      const all = ['--seed', '7', '--results', results, '--format', 'csv', ...flags];
      const { code, stdout, stderr } = await gossip('run', ...files, ...all);
      assert.is(code, 0, stderr);
      return { stdout, files: reproducible(filesBelow(results)) };
    };
    for (const flags of [
      ['--schedule', 'asynchronous'],
      ['--aggregate', 'mean', '--protocol', 'flow-updating'],
      ['--aggregate', 'mean', '--schedule', 'synchronous'],
    ]) {
      const memory = await simulate('memory', ...flags);
      const processes = await simulate('there', ...flags, '--on', 'processes', '--processes', '3');
      assert.is(processes.stdout, memory.stdout);
      assert.equal(processes.files, memory.files);
    }
  }),
);

test('rejects contradicting flags and simulations that processes cannot run, before it starts any', () =>
  inFolder(
    {
      'large.yaml': graphYaml('large', [
        ...Array.from({ length: 300 }, (_, node) => `${node} ${node + 1}`),
        '300',
      ]),
    },
    async (folder) => {
      const results = join(folder, 'results');
      const large = join(folder, 'large.yaml');
      const on = ['--on', 'processes'];
      const cases: [string[], RegExp][] = [
        [[KARATE, '--nodes-per-host', '2'], /--nodes-per-host requires --on processes/],
        [[KARATE, '--processes', '2'], /require --on processes/],
        [[KARATE, '--on', 'memory', '--retries', '2'], /require --on processes/],
        [[KARATE, ...on, '--processes', '0'], /--processes .*integer from 1/],
        [[KARATE, ...on, '--nodes-per-host', '0'], /--nodes-per-host .*integer from 1/],
        [[KARATE, '--on', 'sockets'], /one of memory, processes/],
        [
          [large, ...on],
          /301 nodes, at 1 per host, need 301 processes, .* raise --nodes-per-host, or set --processes/,
        ],
        [
          [KARATE, ...on, ...SYNCHRONOUS_MEAN, '--algorithm', 'default,default_memory'],
          /karate-default-memory: .* cannot run default_memory with --schedule synchronous .*--on memory/,
        ],
      ];
      const before = childrenOf(process.pid);
      for (const [args, said] of cases) {
        const { code, stdout, stderr } = await gossip('run', ...args, '--results', results);
        assert.is(code, 2, args.join(' '));
        assert.is(stdout, '');
        assert.match(stderr, said);
        assert.equal(filesBelow(results), {});
        assert.equal(childrenOf(process.pid), before);
      }
    },
  ));

test.run();
