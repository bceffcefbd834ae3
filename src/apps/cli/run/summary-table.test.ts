import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { SCHEDULES } from '../../../model/schedule/schedule.ts';
import { gossip, graphYaml, inFolder, KARATE, simulationYaml } from '../command.fixture.ts';
import { summaryTable } from './summary-table.ts';

async function said(results: string, ...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await gossip(
    'run',
    '--results',
    results,
    '--seed',
    '9',
    ...args,
  );
  assert.is(code, 0, stderr);
  return stdout;
}

test('explains the columns, the schedule and the intervals below the table', () =>
  inFolder({}, async (folder) => {
    for (const schedule of SCHEDULES) {
      const args = [KARATE, '--schedule', schedule, '--algorithm', 'default,default_memory'];
      const lines = (await said(folder, ...args, '--repetitions', '5')).split('\n');
      assert.is(
        lines[0].replace(/ {2,}/g, '|'),
        `graph|algorithm|schedule|runs|rounds (95 % CI)|${schedule === 'asynchronous' ? 'time|' : ''}t99|busiest node|speed-up over default`,
      );
      assert.match(lines[1], /^─+ {2}─/);
      assert.match(
        lines[2].replace(/ {2,}/g, '|'),
        new RegExp(
          `^karate\\|default\\|${schedule}\\|5\\|[\\d.]+ \\([\\d.]+ to [\\d.]+\\)\\|.*\\|1$`,
        ),
      );
      assert.match(lines[3], /karate +default_memory .* \d\.\d\d \(\d\.\d\d to \d\.\d\d\)$/);
      assert.match(lines[4], /^ +priorPartnerFactor=0\.5$/);
      const caption = lines.slice(5).join('\n');
      assert.match(caption, 'Seed 9; aggregate minimum; start random.');
      assert.match(caption, 'further runs on the same graph with the same start values');
    }
  }));

test('time and t99 keep their columns if a run misses a node, and the caption says why', () =>
  inFolder({}, async (folder) => {
    const rumor = [KARATE, '--schedule', 'asynchronous', '--start', 'source'];
    const why = 'is left out (-) if a run never gets that far.';
    const crashed = await said(folder, ...rumor, '--crash', '0.05@3');
    assert.match(crashed, /\) +time +t99 .*\n.*\n.*\) +- +- /);
    assert.match(crashed, `\ntime ${why}`);
    assert.match(crashed, `\nt99 ${why}`);
    const explained = await said(folder, ...rumor, '--crash', '0.05@3', '--explain');
    assert.match(explained, `a round is a unit of time. It ${why}`);
    assert.match(explained, `99 % of nodes hold the final value. It ${why}`);
    const lost = await said(
      folder,
      ...rumor,
      '--protocol',
      'push',
      '--interest',
      'blind,counter,9',
    );
    assert.match(lost, /\) +time +residue/);
    assert.match(lost, why);
    assert.not.match(await said(folder, ...rumor), why);
  }));

test('shows a further condition as a column, or below the table if all rows share it', () =>
  inFolder({}, async (folder) => {
    const [row] = JSON.parse(await said(folder, KARATE, '--format', 'json')).rows;
    const delayed = { ...row, conditions: { delay: '2' } };
    assert.match(
      summaryTable([row, delayed], 'default'),
      /delay +runs.*\n.*\n.* default +30 .*\n.* 2 +30 /,
    );
    assert.match(summaryTable([delayed], 'default'), 'start random; delay 2.');
  }));

test('prints no interval for fewer than 5 repetitions, and says why', () =>
  inFolder({}, async (folder) => {
    const out = await said(folder, KARATE, '--repetitions', '4', '--start', 'source');
    assert.not.match(out, / to /);
    assert.match(out, 'Intervals need at least 5 repetitions.');
  }));

test('names the baseline in the head, and uses the first combination of a sweep', () =>
  inFolder({}, async (folder) => {
    const args = [KARATE, '--repetitions', '5', '--favor', 'inside', '--factor', '1.5,3'];
    const out = await said(folder, ...args, '--algorithm', 'weighted_factor,default_memory');
    const lines = out.split('\n');
    assert.match(lines[0], /speed-up over weighted_factor$/);
    assert.match(lines[2], / 1$/);
    assert.match(lines[5], /weighted_factor .* \d\.\d\d \(/);
    assert.match(out, 'mean rounds of weighted_factor with factor=1.5 favor=inside / mean rounds');

    const chosen = ['--algorithm', 'default,default_memory', '--baseline', 'default_memory'];
    const other = await said(folder, KARATE, '--repetitions', '5', ...chosen, '--explain');
    assert.match(other, /speed-up over default_memory\n/);
    assert.match(other, 'mean rounds of default_memory / mean rounds');
    const json = JSON.parse(
      await said(folder, KARATE, '--repetitions', '5', ...chosen, '--format', 'json'),
    );
    assert.is(json.baseline, 'default_memory');
    assert.equal(
      json.rows.map(({ isBaseline }: { isBaseline: boolean }) => isBaseline),
      [false, true],
    );
  }));

test('fits a narrow terminal, with shared values below the table', () =>
  inFolder({}, async (folder) => {
    const algorithms = 'default,default_complex_memory,weighted_factor';
    const args = [KARATE, '--repetitions', '5', '--algorithm', algorithms];
    const { rows, baseline } = JSON.parse(await said(folder, ...args, '--format', 'json'));
    const widest = (text: string) => Math.max(...text.split('\n').map(({ length }) => length));
    const wide = summaryTable(rows, baseline);
    assert.ok(widest(wide) > 100);
    assert.is(summaryTable(rows, baseline, widest(wide)), wide);
    const narrow = summaryTable(rows, baseline, 80);
    assert.ok(widest(narrow) <= 80, narrow);
    assert.match(
      narrow,
      'Graph karate; schedule ascending; seed 9; aggregate minimum; start random; runs',
    );
    const numbers = (text: string) =>
      text
        .split('\n\n')[0]
        .match(/\d+\.\d+/g)!
        .sort();
    assert.equal(numbers(narrow), numbers(wide));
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
      '--baseline requires --format table or json',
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
          .split('\n')[0]
          .split(/ {2,}/);
      assert.equal((await headOf(a, b)).slice(0, 5), [
        'graph',
        'algorithm',
        'schedule',
        'start',
        'runs',
      ]);
      assert.equal((await headOf(b, c)).slice(0, 3), ['simulation', 'graph', 'algorithm']);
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
    assert.match(out, /> 2 .*\n.*5 of 5 not converged \(47\.8 to 100 %\)\n.*mean at least 2\.0/);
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
