/** Schedules, leaves and rolling restarts, from the command line to the stored results. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { csvRecords } from '../../../simulator/results/index.ts';
import { gossip, inFolder } from '../command.fixture.ts';

const run = (folder, flags, ...more) =>
  gossip('run', ...`--nodes 8 --seed 1 ${flags}`.split(' '), '--results', folder, ...more);

async function rowsOf(folder, flags) {
  const { code, stdout, stderr } = await run(folder, `${flags} --format csv`);
  assert.is(code, 0, stderr);
  const [names, ...rows] = csvRecords(stdout);
  return rows.map((row) => Object.fromEntries(names.map((name, at) => [name, row[at]])));
}

test('repeated flags are one schedule in any order, and commas sweep it', () =>
  inFolder({}, async (folder) => {
    const flags = [
      '--partition name=1@20s-25s',
      '--loss 0,0.3@1s-2s',
      '--loss 0.01',
      '--partition name=0@5s-10s',
    ];
    const simulate = (some) => rowsOf(folder, `--protocol swim --repetitions 1 ${some.join(' ')}`);
    const rows = await simulate(flags);
    assert.equal(
      rows.map(({ loss, fault_schedule }) => [
        loss,
        JSON.parse(fault_schedule).flatMap(Object.keys),
      ]),
      [
        ['0.01', ['partition', 'partition']],
        ['0.01', ['loss', 'partition', 'partition']],
      ],
    );
    assert.equal(
      (await simulate(flags.toReversed())).map(({ id }) => id),
      rows.map(({ id }) => id),
    );
  }));

test('a rolling restart gives the runs of the schedule that it stands for, and lasts as long', () =>
  inFolder({}, async (folder) => {
    const simulate = async (faults) =>
      (await rowsOf(folder, `--protocol swim --loss 0.1 --repetitions 3 ${faults}`)).map(
        ({ duration_ms, bytes_per_s, agreed_ms, all_left_ms }) => [
          duration_ms,
          bytes_per_s,
          agreed_ms,
          all_left_ms,
        ],
      );
    const batches = ['0+1+2', '3+4+5', '6+7'];
    const restarts = batches.map(
      (names, at) => `--restart name=${names}@${1 + 7 * at}s-${6 + 7 * at}s`,
    );
    assert.equal(
      await simulate('--rolling-restart all@1s:batch=3:wait=2s:stagger=0s'),
      await simulate(restarts.join(' ')),
    );
    const leaves = batches.map(
      (names, at) => `--leave name=${names}@${1 + 6 * at}s-${7 + 6 * at}s`,
    );
    assert.equal(
      await simulate('--rolling-restart all@1s:batch=3:wait=0s:leave=true:stagger=0s'),
      await simulate(leaves.join(' ')),
    );
  }));

test('by default, a run outlasts a rolling restart of the nodes of a file or of a selection', () =>
  inFolder({ 'path.txt': 'a b\nb c\nc d\n' }, async (folder) => {
    for (const [nodes, duration] of [
      ['all', '184s'],
      ['name=a+b', '112s'],
    ]) {
      const flags = `--protocol swim --repetitions 1 --rolling-restart ${nodes}@10s`.split(' ');
      const { stdout } = await gossip(
        'run',
        join(folder, 'path.txt'),
        ...flags,
        '--results',
        join(folder, 'out'),
      );
      assert.match(stdout, `duration ${duration};`);
    }
  }));

test('a leave is neither a crash nor a false death, unless nobody hears of it', () =>
  inFolder({}, async (folder) => {
    const outcomes = async (flags) => {
      const [row] = await rowsOf(folder, `${flags} --repetitions 1`);
      return ['crashes', 'leaves', 'leaves_known', 'mistaken_leaves'].map((name) => +row[name]);
    };
    assert.equal(await outcomes('--protocol swim --leave 2@1s'), [0, 2, 1, 0]);
    assert.equal(await outcomes('--protocol plumtree+hyparview --leave 2@1s'), [0, 2, 1, 0]);
    assert.equal(
      await outcomes('--protocol swim --leave name=0@1s --partition name=0@0s-5s'),
      [0, 1, 1, 1],
    );
    // Without a grace period, only what the handler itself sends gets out, and swim merely queues its news.
    assert.equal(await outcomes('--protocol swim --leave 2@1s:grace=0s'), [0, 2, 1, 1]);
    assert.equal(await outcomes('--protocol hyparview --leave 2@1s:grace=0s'), [0, 2, 1, 0]);
    const { stdout } = await run(folder, '--protocol swim --leave 1@1s-5s --repetitions 5');
    assert.match(
      stdout,
      /^No leave was taken for a failure, and all nodes knew of it after \d+ ms/,
    );
    assert.match(
      stdout,
      /false deaths +longest exclusion +load\n.*\n.* 0 \(at most [\d.]+\) +\d+ ±/,
    );
  }));

test('a time until all know says so if it leaves out some leaves', () =>
  inFolder({}, async (folder) => {
    const flags =
      '--protocol swim --leave 1@1s --leave 1@9.95s --duration 10s --repetitions 5 --loss 0,0.01';
    const { stdout } = await run(folder, flags);
    assert.match(stdout, /^The mean share of leaves known to all is 60 %/);
    const trend = await gossip('compare', folder, '--outcome', 'all_left_ms', '--by', 'loss');
    assert.match(
      trend.stdout,
      /^The mean share of leaves known to all is 60 %.*\nNo row has a comparable value.*\d ms \(60 % of leaves known\)/s,
    );
  }));

test('answers about a partition say whether swim reconnects, which decides whether it heals', () =>
  inFolder({}, async (folder) => {
    const flags = '--protocol swim --partition 0.5@0s-20s --duration 150s --repetitions 5';
    const serf = await run(folder, flags);
    const plain = await run(folder, `${flags} --preset memberlist`);
    assert.match(serf.stdout, 'nodes try to reconnect to failed members, as in Serf and Consul');
    assert.not.match(serf.stdout, 'views had not agreed');
    assert.match(plain.stdout, /views had not agreed by the end.*nodes do not reconnect/s);
  }));

test('address=same is the simulation without the option, and address=new is another', () =>
  inFolder({}, async (folder) => {
    for (const [flag, fault] of [
      ['--restart', '2@1s-3s'],
      ['--leave 0 --leave', '2@1s-3s'],
      ['--rolling-restart', '2@1s'],
    ]) {
      const flags = `--protocol swim --repetitions 1 ${flag} ${fault}`;
      const [plain] = await rowsOf(folder, flags);
      const rows = await rowsOf(folder, `${flags}:address=same,${fault}:address=new`);
      assert.equal(
        rows.map(({ id }) => id === plain.id),
        [true, false],
      );
      assert.match(rows[1].faults, 'address new');
    }
  }));

test('errors name the entry', () =>
  inFolder({}, async (folder) => {
    const first = '--protocol flood --restart 1@1s-2s';
    for (const [flags, message] of [
      [`${first} --restart 1@9s-8s`, '--restart 1@9s-8s: the end, 8s, must be after the start, 9s'],
      [`${first} --restart 9@3s-4s`, '--restart 9@3s-4s: 9 nodes are selected'],
      [`${first} --restart name=zed@3s-4s`, '--restart name=zed@3s-4s: "zed" is not a node'],
      [`${first} --restart 1@1s-2s`, '--restart 1@1s-2s: the schedule has this fault twice'],
      [`${first} --loss 2@3s`, '--loss 2@3s: 2 is not valid'],
      [`${first} --crash 1@1s --crash 1@5`, '--crash 1@5: 5 has no unit'],
      [
        `${first} --partition 1@1s-2s --partition 1:inbound@9s-8s`,
        '--partition 1:inbound@9s-8s: the end',
      ],
      [`${first} --leave 1@1s-2s`, 'they only stop after a grace period of 1s'],
      [
        `${first} --rolling-restart all@1s:batch=0`,
        'the option batch of --rolling-restart: 0 is not valid',
      ],
      [
        '--protocol swim --leave 1@1s:address=new',
        'the option address of --leave: only nodes that start again',
      ],
      [`${first} --rolling-restart all@1s:batch=101%`, 'a whole percentage from 1% to 100%'],
      [`${first} --join 1@1s:contact=9`, 'the option contact of --join: 9 is not a node'],
      [`${first} --loss 0.1 --loss 0.2`, '--loss is given twice without times'],
      [`${first} --loss 0.1,0.2@1s`, 'as in 0.1@0s'],
      [
        '--crash 1@1 --crash 1@2',
        'round-based simulation: make the simulation timed by adding --latency 50ms, or use at most one fault of each kind',
      ],
    ]) {
      const { code, stderr } = await run(folder, flags);
      assert.is(code, 2, flags);
      assert.match(stderr, message);
    }
  }));

function writeSimulation(folder, schedule) {
  const spec = { nodes: 8, protocol: 'flood', items: 3, repetitions: 2, faults: { schedule } };
  const file = join(folder, 'incident.yaml');
  const resource = {
    apiVersion: 'gossip.io/v1',
    kind: 'Simulation',
    metadata: { name: 'incident' },
    spec,
  };
  writeFileSync(file, JSON.stringify(resource));
  return file;
}

test('a flag replaces only the entries of its kind in a file', () =>
  inFolder({}, async (folder) => {
    const span = { from: '1s', until: '2s' };
    const file = writeSimulation(folder, [
      { restart: { count: 1, ...span } },
      { loss: { probability: 0.5, ...span } },
    ]);
    const faultsWith = async (...flags) => {
      const { stdout } = await gossip(
        'run',
        file,
        ...flags,
        '--format',
        'csv',
        '--results',
        join(folder, 'out'),
      );
      const [names, row] = csvRecords(stdout);
      return row[names.indexOf('faults')].replace(/, from.*?\)/g, ')');
    };
    assert.is(
      await faultsWith('--loss', '0.1@0s'),
      'schedule (loss (probability 0.1), restart (count 1))',
    );
    assert.is(
      await faultsWith('--loss', '0.1', '--restart', '0'),
      'loss 0.1, schedule (loss (probability 0.5))',
    );
  }));

test('the longest schedule is stored, verified and exported, and a longer one is refused', () =>
  inFolder({}, async (folder) => {
    const results = join(folder, 'out');
    const simulate = (length) => {
      const schedule = Array.from({ length }, (_, at) => ({
        pause: { count: 1, from: `${at}ms`, until: `${at + 1}ms` },
      }));
      return gossip(
        'run',
        writeSimulation(folder, schedule),
        '--format',
        'csv',
        '--results',
        results,
      );
    };
    assert.match((await simulate(2000)).stdout, '""until"":""2s""}}]"');
    assert.ok(readFileSync(join(results, readdirSync(results)[0], 'runs.csv')).length < 10_000);
    assert.is((await gossip('verify', results)).stdout, '2 of 2 equal\n');
    assert.match((await simulate(2001)).stderr, 'more than 2000 entries');
  }));

test('a comparison names the entries in which schedules differ, and the others once', () =>
  inFolder({}, async (folder) => {
    const { stdout } = await run(
      folder,
      '--protocol swim --repetitions 2 --crash 0,1@5s --crash name=0@1s-2s',
    );
    assert.match(stdout, /^fault schedule +no other faults +crash \(count 1, at 5s\)$/m);
    assert.match(stdout, 'shared fault schedule crash (count 1, where name=0, at 1s, until 2s)');
  }));

test.run();
