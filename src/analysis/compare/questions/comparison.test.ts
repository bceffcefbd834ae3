import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { settingValues } from '../../../simulator/model/setting-values.ts';
import { OUTCOME } from '../../../simulator/record/outcomes.ts';
import { captionOf, conclusionsOf, headlineOf, tablesOf, warningsOf } from '../answer.fixture.ts';
import { behaviorTexts } from '../data/combination.ts';
import { sampleOf } from '../data/sample.fixture.ts';
import { compare, compareByRounds } from './comparison.ts';

const SLOW = [20, 22, 19, 21, 18, 23, 20, 21];
const FAST = [10, 12, 9, 10, 10, 11, 10, 11];
const ALIKE = [10, 11, 10, 10, 9, 11, 11, 11];
const THREE = [sampleOf('default', SLOW), sampleOf('fast', FAST), sampleOf('alike', ALIKE)];

test('rows are ordered by mean, and algorithms without a significant difference share ranks', () => {
  const [{ rows, fastest, comparisons, runsForDifference }] = compare(THREE).graphs;
  assert.equal(
    rows.map(({ algorithm, ranks }) => [algorithm, ranks!.first, ranks!.last]),
    [
      ['fast', 1, 2],
      ['alike', 1, 2],
      ['default', 3, 3],
    ],
  );
  assert.equal([fastest, comparisons], [[0, 1], 2]);
  assert.ok(runsForDifference! > 8);
  const { interval, probability, pairs, superiority } = rows[0].contrast!;
  assert.ok(interval!.low > 1 && probability! < 0.05);
  assert.equal([pairs, superiority], [8, 1]);
  assert.match(
    conclusionsOf(compare(THREE))[0],
    /^On ring, fast and alike may each be the fastest/,
  );
});

test('a comparison is plain JSON', () => {
  const comparison = compare([...THREE, sampleOf('endless', [5, 0, 5, 5, 5])]);
  assert.equal(JSON.parse(JSON.stringify(comparison)), comparison);
});

test('an algorithm with a run that did not converge has no mean, speed-up or rank, and is named', () => {
  const comparison = compare([...THREE, sampleOf('endless', [5, 0, 5, 5, 5])]);
  const last = comparison.graphs[0].rows.at(-1)!;
  assert.equal(
    [last.algorithm, last.meanRounds, last.contrast, last.ranks, last.rounds[1]],
    ['endless', null, null, null, null],
  );
  assert.match(warningsOf(comparison).join('\n'), /ring: endless: some runs did not converge/);
  assert.match(
    tablesOf(comparison)[0].rows.at(-1)!.join(' '),
    '≥24.00 (1 of 5 did not converge: 0.5 to 71.7 %)',
  );
});

test('an algorithm with fewer than 5 runs has no rank and is not in the answer', () => {
  const comparison = compare([...THREE, sampleOf('hasty', [2, 3])]);
  const [{ rows, fastest }] = comparison.graphs;
  assert.equal([rows[0].algorithm, rows[0].ranks, fastest], ['hasty', null, [1, 2]]);
  assert.match(
    conclusionsOf(comparison)[0],
    /^On ring, among the rows with a comparable value, fast and alike/,
  );
});

test('names algorithms with unpaired, missing or identical runs', () => {
  const later = sampleOf('later', FAST);
  const comparison = compare([
    ...THREE.slice(0, 2),
    sampleOf('seeded', FAST, { seed: 2 }),
    sampleOf('begun', FAST, { planned: 30 }),
    sampleOf('twin', SLOW),
    { ...later, runs: later.runs.map((run) => ({ ...run, run: run.run + 100 })) },
  ]);
  const rows = new Map(comparison.graphs[0].rows.map((row) => [row.algorithm, row]));
  assert.is(rows.get('seeded')!.contrast!.pairs, null);
  assert.ok(rows.get('seeded')!.contrast!.probability! < 0.05);
  const twin = rows.get('twin')!.contrast!;
  assert.equal([twin.isSame, twin.probability, twin.interval], [true, null, null]);
  const text = [...warningsOf(comparison), ...captionOf(comparison)].join('\n');
  assert.match(text, /seeded.* and later.*: runs are compared with those of default/);
  assert.match(text, 'begun: only 8 of 30 runs are finished');
  assert.match(text, 'twin: runs are identical to those of default');
});

test('different graphs with the same name, and different conditions, have separate tables', () => {
  const other = sampleOf('default', SLOW);
  const renamed = { ...other, conditions: { ...other.conditions, sha256: 'other' } };
  const shuffled = {
    ...other,
    conditions: { ...other.conditions, fields: { schedule: 'shuffled' } },
  };
  const comparison = compare([...THREE, renamed, shuffled]);
  assert.equal(
    comparison.graphs.map(({ rows }) => rows.length),
    [3, 1, 1],
  );
  assert.match(warningsOf(comparison).join('\n'), '2 different graphs are named ring');
  assert.match(tablesOf(comparison).at(-1)!.title, 'schedule shuffled');
});

test('over several graphs, each graph counts as one value, and intervals need 5 graphs', () => {
  const over = (count: number) => {
    const graphs = Array.from({ length: count }, (_, index) => `g${index}`);
    return compare(
      graphs.flatMap((graph, index) => [
        sampleOf('default', SLOW, { graph }),
        sampleOf('fast', index % 2 === 0 ? FAST : ALIKE.map((rounds) => rounds + 2), { graph }),
      ]),
    );
  };
  const [{ rows }] = over(6).series;
  assert.equal([rows[0].algorithm, rows[0].ranks], ['fast', { first: 1, last: 1 }]);
  assert.ok(rows[0].interval!.low > 1 && rows[0].probability! < 0.05);
  assert.is(rows[0].isHeterogeneous, true);
  const few = over(3);
  assert.equal([few.series[0].rows[0].interval, few.series[0].rows[0].ranks], [null, null]);
  assert.match(conclusionsOf(over(6))[0], /^Over 6 graphs, fast is fastest: .* on average, and /);
  assert.match(conclusionsOf(few)[0], /^On all 3 graphs, fast is fastest: /);
  assert.match(warningsOf(few).join('\n'), 'need at least 5 graphs');
  const alike = compare(
    ['a', 'b', 'c', 'd', 'e'].flatMap((graph) =>
      ['twin', 'default'].map((algorithm) => sampleOf(algorithm, SLOW, { graph })),
    ),
  );
  assert.match(
    conclusionsOf(alike)[0],
    /^Over 5 graphs, twin and default may each be the fastest, with no significant difference\.$/,
  );
});

test('answers and tables over several graphs name the conditions in which they differ', () => {
  const under = (schedule: string) =>
    ['a', 'b'].flatMap((graph) =>
      [sampleOf('default', SLOW, { graph }), sampleOf('fast', FAST, { graph })].map((sample) => ({
        ...sample,
        conditions: { ...sample.conditions, fields: { schedule, aggregate: 'minimum' } },
      })),
    );
  const both = compare([...under('ascending'), ...under('random')]);
  const titles = ['2 graphs (schedule ascending)', '2 graphs (schedule random)'];
  assert.equal(
    tablesOf(both)
      .slice(0, 2)
      .map(({ title }) => title),
    titles,
  );
  assert.match(conclusionsOf(both)[0], /^In all 4 tables, fast .*is fastest/);
  assert.is(tablesOf(compare(under('random')))[0].title, '2 graphs');
  // Further sentences would repeat the tables: one per graph.
  assert.is(conclusionsOf(both).length, 2, conclusionsOf(both).join('\n'));
});

test('rejects missing runs, an unknown baseline and too many samples', () => {
  assert.throws(() => compare([]), /no finished runs/);
  assert.throws(
    () => compare(THREE, { baseline: 'none' }),
    /\{ baseline: 'none' \}: .* choose one of default, fast/,
  );
  const many = Array.from({ length: 12_000 }, () => THREE[0]);
  assert.throws(() => compare(many), /ring: too many results to compare/);
});

const having = (spec) => ({ behavior: behaviorTexts(spec), settings: settingValues(spec) });
const PLAIN = having({});
const PUSH = having({ protocol: 'push' });
const TIRED = having({ interest: { after: 'feedback', by: 'counter', k: 2 } });

test('names protocols if they differ, and compares them with the plain exchange', () => {
  const push = sampleOf('default', SLOW, { folder: 'a', ...PUSH });
  const comparison = compare([push, sampleOf('default', FAST, { folder: 'b', ...PLAIN })]);
  assert.is(comparison.baseline, 'default (push-pull)');
  assert.match(conclusionsOf(comparison)[0], 'On ring, push-pull is fastest: 10.38 rounds.');
  const [{ head, rows }] = tablesOf(comparison);
  assert.equal(
    rows.map((cells) => [
      cells[head.indexOf('algorithm')],
      cells[head.indexOf('messages per node')],
    ]),
    [
      ['default (push-pull)', '20.8'],
      ['default (push)', '41.0'],
    ],
  );
  assert.is(compare([push]).baseline, 'default');
  assert.match(captionOf(compare([push])).join(' '), 'Fixed: algorithm default; protocol push;');
  const chosen = compare([push, sampleOf('default', FAST, { folder: 'b', ...PLAIN })], {
    preferred: push,
  });
  assert.is(chosen.baseline, 'default (push)');
});

test('joins tables that have one row each, with a column for all that differs', () => {
  const plain = sampleOf('default', FAST, { graph: 'path', ...PLAIN });
  const [{ head, rows }] = tablesOf(
    compare([plain, sampleOf('default', SLOW, { folder: 'b', ...PUSH })]),
  );
  assert.equal(
    [head, ...rows].map((cells) => cells.slice(0, 2)),
    [
      ['protocol', 'graph'],
      ['push', 'ring'],
      ['push-pull', 'path'],
    ],
  );
});

test('shows how many nodes hold the final value under faults', () => {
  const sample = sampleOf('default', FAST);
  const runs = sample.runs.map((run) => ({ ...run, reached: 0.25 }));
  const comparison = compare([{ ...sample, runs }]);
  const [{ head, rows }] = tablesOf(comparison);
  assert.is(rows[0][head.indexOf('reached')], '25 %');
  assert.match(captionOf(comparison).join(' '), 'reached: share of all nodes');
});

test('compares rumors in which nodes lose interest by what they reach, not by rounds', () => {
  const tired = sampleOf('default', FAST, { folder: 'a', ...TIRED });
  const runs = tired.runs.map((run) => ({
    ...run,
    messages: 90,
    residue: 0.25,
    traffic: 3,
    t_last: 7,
  }));
  const comparison = compare([
    { ...tired, runs },
    sampleOf('default', SLOW, { folder: 'b', ...PLAIN }),
  ]);
  assert.is(
    headlineOf(comparison).join(' '),
    'On ring, no loss of interest has the lowest mean share of nodes never reached: 0 %. Nodes send 4.1 times as many messages with no loss of interest as with loss of interest.',
  );
  const [{ rows }] = comparison.graphs;
  assert.ok(rows.every(({ ranks, contrast }) => ranks === null && contrast === null));
  const [{ head, rows: lines }] = tablesOf(comparison);
  assert.not.ok(head.some((text) => /rank|speed-up/.test(text)));
  assert.match(lines[1].join(' '), '7.0 0.2500 (all alike) 0 % (0 to 36.9) 10.0 3.00');
  assert.match(captionOf(comparison).join(' '), 'or until no node spreads the rumor');
});

test('the headline of runs with and without a fault is what it costs', () => {
  const { conditions, runs, settings, ...rest } = sampleOf('default', SLOW, { folder: 'lossy' });
  const lossy = {
    ...rest,
    settings: { ...settings, loss: 0.2 },
    conditions: { ...conditions, fields: { ...conditions.fields, faults: 'loss 0.2' } },
    runs: runs.map((run) => ({ ...run, reached: 1 })),
  };
  const comparison = compareByRounds([lossy, sampleOf('default', FAST)], { baseline: 'default' });
  assert.match(conclusionsOf(comparison)[0], /^On ring, default takes 1\.98 .* with loss 0\.2 as/);
});

test('states the effect of faults only if nothing else differs and all nodes are reached', () => {
  const answer = (reached: number, more = {}) => {
    const { conditions, runs, ...rest } = sampleOf('default', SLOW, { folder: 'lossy' });
    const end = 'until all nodes that are up agree';
    const fields = { ...conditions.fields, faults: 'loss 0.2', end, ...more };
    const lossy = {
      ...rest,
      conditions: { ...conditions, fields },
      runs: runs.map((run) => ({ ...run, reached })),
    };
    return conclusionsOf(compare([lossy, sampleOf('default', FAST)])).join('\n');
  };
  // The sums of the rounds are 164 and 83.
  assert.match(
    answer(1),
    /^On ring, default takes 1\.98 \(1\.\d+ to 2\.\d+\) times as many rounds with loss 0\.2 as/m,
  );
  for (const other of [
    answer(0.9),
    answer(1, { schedule: 'random' }),
    answer(1, { end: 'until round 9' }),
  ]) {
    assert.not.match(other, 'times as many');
  }
});

/** Returns a sample whose runs took SLOW rounds and have these values of one more outcome. */
function withOutcome(algorithm: string, name: string, values: readonly number[], graph = 'ring') {
  const sample = sampleOf(algorithm, SLOW, { graph });
  return { ...sample, runs: sample.runs.map((run, index) => ({ ...run, [name]: values[index] })) };
}

test('compares another outcome as it compares rounds, whether less or more is better', () => {
  const byRounds = compare(THREE).graphs[0];
  const verdicts = ({ rows, fastest }: typeof byRounds) => [
    fastest,
    rows.map(({ algorithm, ranks, contrast }) => [algorithm, ranks, contrast]),
  ];
  const lists = Object.entries({ default: SLOW, fast: FAST, alike: ALIKE });
  const loads = lists.map(([algorithm, values]) => withOutcome(algorithm, 'max_load', values));
  assert.equal(
    verdicts(compare(loads, { rankedBy: OUTCOME.max_load }).graphs[0]),
    verdicts(byRounds),
  );

  // Powers of 2 scale without rounding. The sums are 164 and 83.
  const reaching = (algorithm: string, values: readonly number[]) =>
    withOutcome(
      algorithm,
      'reached',
      values.map((value) => value / 32),
    );
  const [{ rows, fastest }] = compare([reaching('default', FAST), reaching('far', SLOW)], {
    rankedBy: OUTCOME.reached,
  }).graphs;
  assert.equal([rows[0].algorithm, rows[0].ranks, fastest], ['far', { first: 1, last: 1 }, [0]]);
  const { ratio, interval, superiority, isSame } = rows[0].contrast!;
  assert.equal([ratio, superiority, isSame], [164 / 83, 1, false]);
  const two = compare(THREE.slice(0, 2)).graphs[0];
  assert.equal(interval, two.rows[0].contrast!.interval);
});

test('over several graphs, the best is first also if more is better', () => {
  const samples = [2, 4, 8, 16, 32].flatMap((factor) => [
    withOutcome(
      'default',
      'reached',
      SLOW.map((value) => value / 1024),
      `g${factor}`,
    ),
    withOutcome(
      'far',
      'reached',
      SLOW.map((value) => (factor * value) / 1024),
      `g${factor}`,
    ),
  ]);
  const [best] = compare(samples, { rankedBy: OUTCOME.reached }).series[0].rows;
  assert.equal(
    [best.algorithm, best.ranks, best.range],
    ['far', { first: 1, last: 1 }, { low: 2, high: 32 }],
  );
  assert.is(best.ratio.toFixed(9), '8.000000000');
});

test('rumors can be ranked by their residue, but no runs by an outcome that they lack or that has no better side', () => {
  const rumors = [
    withOutcome(
      'default',
      'residue',
      SLOW.map((n) => n / 32),
    ),
    withOutcome(
      'far',
      'residue',
      FAST.map((n) => n / 32),
    ),
  ];
  const [best] = compare(rumors, { rankedBy: OUTCOME.residue }).graphs[0].rows;
  assert.equal([best.algorithm, best.contrast!.ratio], ['far', 164 / 83]);
  const [{ rows }] = compare(THREE, { rankedBy: OUTCOME.residue }).graphs;
  assert.ok(rows.every(({ ranks, contrast }) => ranks === null && contrast === null));
  assert.throws(
    () => compare(THREE, { rankedBy: OUTCOME.useful }),
    /neither lower nor higher values of this outcome are better/,
  );
});

test.run();
