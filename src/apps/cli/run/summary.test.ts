import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { SCHEDULES } from '../../../simulator/model/schedule/schedule.ts';
import { gossip, graphYaml, inFolder, KARATE, simulationYaml } from '../command.fixture.ts';

async function said(results: string, ...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await gossip(
    'run',
    '--results',
    results,
    '--seed',
    '9',
    '--history=none',
    ...args,
  );
  assert.is(code, 0, stderr);
  return stdout;
}

test('has a headline, a table, and one line with the settings that differ from their defaults', () =>
  inFolder({}, async (folder) => {
    for (const schedule of SCHEDULES) {
      const args = [KARATE, '--schedule', schedule, '--algorithm', 'default,default_memory'];
      const [headline, table, notes] = (await said(folder, ...args, '--repetitions', '9')).split(
        '\n\n',
      );
      assert.match(headline, /^On karate, .* fastest: [\d.]+( to [\d.]+)? rounds.*\.(\n.*\.)?$/);
      const lines = table.replace(/ {2,}/g, '|').split('\n');
      assert.is(
        lines[0],
        `algorithm|rounds (95 % CI)|t99|${schedule === 'asynchronous' ? 'time|' : ''}busiest node|speed-up`,
      );
      assert.match(lines[2], /^default\|[\d.]+ \([\d.]+ to [\d.]+\)\|.*\|1$/);
      assert.match(lines[3], /^default_memory\|.*\|\d\.\d\d \(\d\.\d\d to \d\.\d\d\)$/);
      assert.equal(notes.split('\n'), [
        `karate; ${schedule === 'ascending' ? '' : `schedule ${schedule}; `}9 runs each; seed 9.`,
        'Use --explain for details.',
        '',
      ]);
    }
  }));

test('time and t99 keep their columns if runs miss a node, and --explain says why', () =>
  inFolder({}, async (folder) => {
    const rumor = [KARATE, '--schedule', 'asynchronous', '--start', 'source', '--explain'];
    const why = 'leave out the runs that did not get that far.';
    const crashed = await said(folder, ...rumor, '--crash', '0.05@3');
    assert.match(crashed, /^t99 .*\d+ of 30 runs\)\ntime .*\d+ of 30 runs/m);
    assert.match(crashed, `\nThe values of "t99" and "time" ${why}`);
    const lost = await said(
      folder,
      ...rumor,
      '--protocol',
      'push',
      '--interest',
      'blind,counter,9',
    );
    assert.match(lost, /^time .*\(1 of 30 runs\)$/m);
    assert.match(lost, why);
    assert.not.match(await said(folder, ...rumor), why);
  }));

test('shows a setting as a column, or below the table if all rows share it', () =>
  inFolder({}, async (folder) => {
    assert.match(
      await said(folder, KARATE, '--fan-out', '1,2'),
      /\nfan-out +rounds.*\n.*\n +1 .*\n +2 /,
    );
    assert.match(
      await said(folder, KARATE, '--fan-out', '2'),
      '\nkarate; fan-out 2; 30 runs; seed 9.',
    );
  }));

test('prints no interval for fewer than 5 repetitions, and says why', () =>
  inFolder({}, async (folder) => {
    const out = await said(folder, KARATE, '--repetitions', '4', '--start', 'source');
    assert.not.match(out, /\d to \d/);
    assert.match(out, 'Intervals and tests need at least 5 repetitions');
  }));

test('names the baseline, and uses the first combination of a sweep', () =>
  inFolder({}, async (folder) => {
    const args = [KARATE, '--repetitions', '5', '--favor', 'inside', '--factor', '1.5,3'];
    const out = await said(
      folder,
      ...args,
      '--algorithm',
      'weighted_factor,default_memory',
      '--explain',
    );
    const lines = out.split('\n\n')[1].split('\n');
    assert.match(lines[0], /^algorithm +factor .* speed-up$/);
    assert.match(lines[2], / 1$/);
    assert.match(lines[3], /weighted_factor .* \d\.\d\d \(/);
    assert.match(out, 'speed-up: mean rounds of weighted_factor (factor 1.5) divided by the row');

    const chosen = ['--algorithm', 'default,default_memory', '--baseline', 'default_memory'];
    const other = await said(folder, KARATE, '--repetitions', '5', ...chosen, '--explain');
    assert.match(other, /^default_memory .* 1$/m);
    assert.match(other, 'mean rounds of default_memory divided by');
    const json = JSON.parse(
      await said(folder, KARATE, '--repetitions', '5', ...chosen, '--format', 'json'),
    );
    assert.is(json.baseline, 'default_memory');
    assert.equal(
      json.rows.map(({ isBaseline }: { isBaseline: boolean }) => isBaseline),
      [false, true],
    );
  }));

test('rejects an unknown baseline before any run', () =>
  inFolder({}, async (folder) => {
    const results = join(folder, 'results');
    const refused = async (...args: string[]) => {
      const { code, stderr } = await gossip('run', KARATE, '--results', results, ...args);
      assert.is(code, 2);
      assert.is(existsSync(results), false);
      return stderr;
    };
    const algorithms = ['--algorithm', 'weighted_factor,default_memory'];
    assert.match(
      await refused(...algorithms, '--baseline', 'default'),
      '--baseline default: the comparison does not include this algorithm; choose one of weighted_factor, default_memory',
    );
    assert.match(
      await refused('--baseline', 'default', '--format', 'csv'),
      '--baseline requires --format table or --format json',
    );
  }));

test('adds a column for the values that distinguish rows', () =>
  inFolder(
    {
      'square.yaml': graphYaml('square', ['0 1 3', '1 2', '2 3', '3']),
      'a.yaml': simulationYaml('a', 'start: random\n  tolerance: 0.01'),
      'b.yaml': simulationYaml('b', 'start: source\n  tolerance: 0.01'),
      'c.yaml': simulationYaml('c', 'start: source\n  tolerance: 0.02'),
    },
    async (folder) => {
      const [a, b, c] = ['a', 'b', 'c'].map((name) => join(folder, `${name}.yaml`));
      const headOf = async (...files: string[]) =>
        (await said(join(folder, 'results'), join(folder, 'square.yaml'), ...files))
          .split('\n\n')[1]
          .split('\n')[0]
          .split(/ {2,}/);
      assert.is((await headOf(a, b))[0], 'start');
      assert.is((await headOf(b, c))[0], 'folder');
    },
  ));

test('shows that runs can converge although the rumor is lost', () =>
  inFolder({}, async (folder) => {
    // Nodes 1 to 33 are down before the first round, and node 0 has nobody to talk to.
    const source = ['--start', 'source', '--source', '0', '--repetitions', '5'];
    const out = await said(folder, KARATE, ...source, '--crash', '33@1', '--max-rounds', '9');
    assert.match(out, /reached .*\n.*\n.* 2\.9 %/);
  }));

test('marks runs that did not converge in the table and in JSON', () => {
  const lines = Array.from({ length: 20 }, (_, node) => `${node} ${(node + 1) % 20}`);
  return inFolder({ 'ring.yaml': graphYaml('ring', lines) }, async (folder) => {
    const ring = join(folder, 'ring.yaml');
    const args = [ring, '--start', 'source', '--repetitions', '5', '--max-rounds', '2'];
    const out = await said(folder, ...args);
    assert.match(out, '≥2.00 (5 of 5 did not converge: 47.8 to 100 %)');
    const { rows } = JSON.parse(await said(folder, ...args, '--format', 'json'));
    const [row] = rows;
    assert.equal(
      [row.meanRounds, row.interval, row.medianRounds, row.lowerBound, row.converged, row.t99],
      [null, null, null, 2, 0, null],
    );
  });
});

test('the aggregate mean converges to the mean of the start values', () =>
  inFolder(
    { 'graph.yaml': graphYaml('square', ['0 1 3', '1 2', '2 3', '3'], 'valueList: "0,10,20,50"') },
    async (folder) => {
      const args = [join(folder, 'graph.yaml'), '--aggregate', 'mean', '--repetitions', '5'];
      const rows = (await said(folder, ...args, '--format', 'csv')).trim().split('\n').slice(1);
      assert.is(rows.length, 5);
      for (const row of rows) {
        const [, , , , , , , , , , converged, value] = row.split(',');
        assert.is(converged, 'true');
        assert.ok(Math.abs(Number(value) - 20) < 1e-9);
      }
    },
  ));

test('prints nothing but JSON or CSV to standard output', () =>
  inFolder({}, async (folder) => {
    const args = [KARATE, '--repetitions', '2', '--algorithm', 'default,weighted_factor'];
    const { simulations, rows } = JSON.parse(await said(folder, ...args, '--format', 'json'));
    assert.equal(
      simulations.map(({ name, seed }: { name: string; seed: number }) => [name, seed]),
      [
        ['karate-default', 9],
        ['karate-weighted-factor', 9],
      ],
    );
    assert.equal(
      rows.map((row: { algorithm: string; parameters: string }) => [row.algorithm, row.parameters]),
      [
        ['default', ''],
        ['weighted_factor', 'factor=1.5 favor=inside'],
      ],
    );
    const csv = await said(folder, ...args, '--format', 'csv');
    assert.is(csv.split('\n').length, 1 + 4 + 1);
    assert.match(csv, /^simulation,graph,algorithm,/);
  }));

test.run();
