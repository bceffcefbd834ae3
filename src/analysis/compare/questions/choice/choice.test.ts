import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { conclusionsOf, latexOf, markdownOf, tablesOf } from '../../answer.fixture.ts';
import { sampleOf } from '../../data/sample.fixture.ts';
import { compare, parseCriteria } from '../../index.ts';

/** Returns rounds whose mean is `center`. */
const around = (center, runs = 30) =>
  Array.from({ length: runs }, (_, at) => center + (at % 3) - 1);

/** Returns a sample that sends `fanOut`² messages per round, so that a higher fan-out costs more. */
function sample(
  fanOut,
  rounds,
  { settings = {}, faultSpec = {}, nodes = 9, row = (_) => ({}) } = {},
) {
  const one = sampleOf('default', rounds, {
    folder: JSON.stringify([fanOut, settings]),
    settings: { fan_out: fanOut, ...settings },
    faultSpec,
  });
  return {
    ...one,
    conditions: { ...one.conditions, nodes, fields: { faults: `${settings.loss}` } },
    runs: one.runs.map((run, at) => ({
      ...run,
      messages: fanOut ** 2 * run.num_rounds,
      ...row(at),
    })),
  };
}

const answer = (samples, ...require) => conclusionsOf(compare(samples, { require })).join('\n');
const verdicts = (samples, ...require) =>
  compare(samples, { require }).choice.cases[0].candidates.map(({ verdict }) => verdict);

test('names the cheapest combination that meets the requirements, and nothing else', () => {
  const samples = [sample(3, around(10)), sample(1, around(30)), sample(2, around(15))];
  const comparison = compare(samples, { require: ['rounds <= 20'], minimize: 'messages' });
  assert.equal(conclusionsOf(comparison), [
    'With 95 % confidence, fan-out 2 meets rounds<=20, with the lowest mean messages of those shown to qualify.',
  ]);
  const [table, ...more] = tablesOf(comparison);
  assert.equal(more, []);
  assert.equal(
    table.rows.map((cells) => `${cells[0]} ${cells.at(-1)}`),
    ['1 fails', '2 chosen', '3 meets'],
  );
  assert.equal(JSON.parse(JSON.stringify(comparison.choice)), comparison.choice);
  assert.match(markdownOf(comparison), /^With 95 % confidence, fan-out 2/);
  assert.match(latexOf(comparison), '% With 95 % confidence, fan-out 2');
  assert.ok(compare(samples, { require: ['rounds<=20'], by: 'fan_out' }).trend);
});

test('the number of runs that it names decides a cheaper combination', () => {
  const samples = (runs) => [sample(1, around(19.8, runs)), sample(2, around(10, runs))];
  const [{ runsToDecide }] = compare(samples(30), { require: ['rounds<=20'] }).choice.cases[0]
    .candidates;
  assert.match(
    answer(samples(30), 'rounds<=20'),
    /the cheaper fan-out 1 is undecided; about \d+ rep/,
  );
  assert.equal(verdicts(samples(runsToDecide + 3), 'rounds<=20'), ['meets', 'meets']);
  assert.equal(verdicts(samples(Math.floor(0.8 * runsToDecide)), 'rounds<=20'), [
    'undecided',
    'meets',
  ]);
});

test('a share of 0.99 takes 299 runs without a miss, and 368 among two combinations', () => {
  for (const require of ['reached_all>=0.99', 'converged>0.99', 'rounds:p99<=11']) {
    const all = (runs, count) => [1, 2].slice(0, count).map((one) => sample(one, around(10, runs)));
    assert.equal(verdicts(all(298, 1), require), ['undecided']);
    assert.equal(verdicts(all(299, 1), require), ['meets']);
    assert.equal(verdicts(all(367, 2), require), ['undecided', 'undecided']);
    assert.equal(verdicts(all(368, 2), require), ['meets', 'meets']);
    assert.match(answer(all(30, 1), require), /more runs are needed\..* about 300 repetitions/s);
  }
});

test('all requirements must be met, and a strict limit excludes its value', () => {
  const samples = [sample(1, Array(30).fill(6))];
  assert.equal(verdicts(samples, 'rounds:median<=6'), ['meets']);
  assert.equal(verdicts(samples, 'rounds:median<6'), ['fails']);
  assert.equal(verdicts(samples, 'rounds:median>=6', 'rounds>3'), ['meets']);
  assert.equal(verdicts(samples, 'rounds<=20', 'reached_all>=0.99'), ['undecided']);
  assert.equal(verdicts(samples, 'rounds<=2', 'reached_all>=0.99'), ['fails']);
});

test('runs that are all alike do not show a mean close to their value', () => {
  const samples = [sample(1, Array(30).fill(6), { row: () => ({ residue: 0 }) })];
  assert.equal(verdicts(samples, 'rounds<=6'), ['undecided']);
  assert.equal(verdicts(samples, 'rounds<=6.05'), ['undecided']);
  assert.equal(verdicts(samples, 'rounds<=7'), ['meets']);
  assert.equal(verdicts(samples, 'residue<=0.01'), ['undecided']);
  assert.equal(verdicts(samples, 'residue<=0.2'), ['meets']);
  assert.equal(verdicts([sample(1, Array(9).fill(6))], 'rounds<=100'), ['undecided']);
});

test('allows for rare runs that wait for a node to recover', () => {
  const faultSpec = { crash: { rate: 0.001, recover: 100 } };
  assert.equal(verdicts([sample(1, around(6))], 'rounds<=8'), ['meets']);
  assert.equal(verdicts([sample(1, around(6), { faultSpec })], 'rounds<=8'), ['undecided']);
});

test('a run that did not converge leaves a mean open, and counts against a quantile', () => {
  const samples = [sample(1, [0, ...around(10, 60)])];
  assert.equal(verdicts(samples, 'rounds<=20'), ['undecided']);
  assert.equal(verdicts(samples, 'rounds<=8'), ['fails']);
  assert.equal(verdicts(samples, 'rounds:p90<=20'), ['meets']);
  assert.equal(verdicts(samples, 'rounds:p99<=20'), ['undecided']);
  assert.match(
    answer(samples, 'rounds:p90<=20'),
    'But with the chosen combination, 1 of 61 runs did not converge; to set a limit, add',
  );
});

test('names the nearest combination if none qualifies', () => {
  assert.is(
    answer([sample(1, around(30)), sample(2, around(15))], 'rounds<=5'),
    'No combination meets rounds<=5.\nThe closest is fan-out 2, with rounds 15.00 (14.69 to 15.31).',
  );
});

test('chooses for each fault, and for all of them', () => {
  const samples = [0, 0.3].flatMap((loss) =>
    [1, 2].map((fanOut) =>
      sample(fanOut, around((loss ? 30 : 16) / fanOut), { settings: { loss } }),
    ),
  );
  assert.is(
    answer(samples, 'rounds<=20'),
    'With 95 % confidence, fan-out 2 meets rounds<=20 for both values of loss, with the lowest mean messages of those shown to qualify.\nThe choice for each individual case: fan-out 1 with loss 0; fan-out 2 with loss 0.3.',
  );
});

test('with only a cost, it names the cheapest, its rivals and the frontier', () => {
  const messages = (at) => ({ messages: 31 + 20 * (at % 2 ? 1 : -1) });
  const samples = [
    sample(1, around(30)),
    sample(2, around(15)),
    sample(3, around(40), { row: messages }),
  ];
  const comparison = compare(samples, { minimize: 'messages' });
  assert.match(
    conclusionsOf(comparison).join(' '),
    /^Without requirements, fan-out 1 has the lowest mean messages: 30.00 .* The cost of fan-out 3 is not significantly higher than that of the chosen combination\.$/,
  );
  assert.equal(
    comparison.choice.cases[0].candidates.map(
      ({ name, isOnFrontier }) => `${name} ${isOnFrontier}`,
    ),
    ['fan-out 1 true', 'fan-out 3 false', 'fan-out 2 true'],
  );
  assert.is(parseCriteria({ require: ['messages<=100'] }).cost.name, 'rounds');
});

test('on a large graph, a rounded residue of 0 does not count as reaching all nodes', () => {
  const large = (schedule, row) => [
    sample(1, around(10), {
      nodes: 50_000,
      settings: { schedule, interest_k: 9, source: 'random', sources: 1 },
      row: () => ({ residue: 0, ...row }),
    }),
  ];
  const require = 'reached_all>=0.5';
  assert.equal(verdicts(large('ascending', { useful: 49_999 }), require), ['meets']);
  assert.equal(verdicts(large('ascending', { useful: 49_998 }), require), ['fails']);
  assert.equal(verdicts(large('asynchronous', { time100: 9.5 }), require), ['meets']);
  assert.equal(verdicts(large('asynchronous', { time100: null }), require), ['fails']);
  const unknown = large('synchronous', {});
  assert.throws(
    () => answer(unknown, require),
    /is rounded too coarsely to show a single missed node/,
  );
  assert.equal(verdicts(unknown, 'residue:median<=0'), ['undecided']);
  assert.match(conclusionsOf(compare(unknown))[0], 'reaches over 99.9 % of the nodes');
  assert.equal(tablesOf(compare(unknown))[0].rows[0].slice(2, 4), ['0.0000', 'unknown']);
});

for (const [request, message] of [
  [{ require: ['reached_all'] }, /then a limit, as in \{ require: 'rounds<=20' \}/],
  [{ require: ['rounds=20'] }, /<= or >=/],
  [{ require: ['round<=20'] }, /\{ require: 'round' \}: .*use rounds/],
  [{ require: ['rounds<=many'] }, /must be a number/],
  [{ require: ['reached_all>=99'] }, /from 0 to 1/],
  [{ require: ['reached_all>=1'] }, /no number of runs can prove/],
  [{ require: ['residue<=0'] }, /no number of runs can prove/],
  [{ require: ['rounds>=0'] }, /every possible run meets this/],
  [{ require: Array(17).fill('rounds<=9') }, /at most 16/],
  [{ minimize: 'reached_all' }, /higher values of this outcome are better/],
  [{ minimize: 'traffic' }, /\{ minimize: 'traffic' \}: these runs do not have/],
]) {
  test(`refuses ${JSON.stringify(request)}`, () => {
    assert.throws(() => compare([sample(1, around(9))], request), message);
  });
}

test.run();
