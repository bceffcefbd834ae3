import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  captionOf,
  conclusionsOf,
  headlineOf,
  latexOf,
  summaryOf,
  tablesOf,
} from '../answer.fixture.ts';
import { mainOutcomes } from '../data/kinds/main-outcomes.ts';
import { cutUntil, members, NO_CRASH, timed } from '../data/sample.fixture.ts';
import { compare } from '../index.ts';
import { formatComparisonCsv } from '../output/csv.ts';

const MISSED = { detected: 0, all_dead_ms: null, converged: false };
const quiet = (name, given = {}, more = (_run) => ({})) =>
  members(name, { ...given, of: (run) => ({ ...NO_CRASH, ...more(run) }) });

function cellOf({ head, rows }, row, column) {
  assert.ok(head.includes(column), `${column} is not listed in the "kinds" field of ${head}`);
  return rows[row][head.indexOf(column)];
}

test('samples are ranked by an outcome that all of them have', () => {
  const flood = timed('flood', { time: 100 });
  for (const [samples, ranked] of [
    [[members('a'), quiet('b')], 'all_dead_ms'],
    [[flood], 'mean_ms'],
    [[flood, members('a')], 'bytes_per_s'],
    [[quiet('a', cutUntil())], 'agreed_ms'],
    [[quiet('a', cutUntil(9e9))], 'bytes_per_s'],
    [[quiet('a'), quiet('b', {}, () => ({ false_deaths: 0.1 }))], 'false_deaths'],
  ])
    assert.is(mainOutcomes(samples).ranked, ranked);
});

test('the fastest detection is named with its false deaths, and with the fewest', () => {
  const deaths = (run) => ({ false_deaths: run % 2, healthy_deaths: run % 2 });
  const comparison = compare([members('calm'), members('hasty', { time: 2000, of: deaths })]);
  const [lead, failure] = headlineOf(comparison);
  assert.match(lead, /hasty has the lowest mean time until all know of a crash: 2\.0\d s/);
  assert.is(
    failure,
    'Nodes send 2.5 times as many bytes with hasty as with calm; with calm, no running node was declared dead, but with hasty, 0.5 were per node and hour.',
  );
});

test('a ratio of bytes is not called a speed-up', () => {
  const comparison = compare([quiet('a'), quiet('b', { time: 1000 })]);
  assert.match(conclusionsOf(comparison)[0], 'a has the lowest mean number of bytes per second');
  assert.not.match(latexOf(comparison), /speed-up/i);
});

test('a run that missed the crash is named, blanks no row, and gets no rank', () => {
  const flaky = members('flaky', { time: 1000, of: (run) => (run === 3 ? MISSED : {}) });
  const comparison = compare([flaky, members('a'), members('b', { time: 9000 })]);
  const [table] = tablesOf(comparison);
  assert.match(cellOf(table, 2, 'dead for all'), /^1\.0\d ±0\.0\d s \(11 of 12 runs\)$/);
  assert.equal([cellOf(table, 2, 'detected').slice(0, 4), cellOf(table, 2, 'rank')], ['91.7', '-']);
  assert.match(
    conclusionsOf(comparison).join(' '),
    /flaky: 91.7 % were detected.* among the rows with a comparable value, a has the lowest/,
  );
  assert.match(captionOf(comparison).join(), 'leave out the runs in which no crash got that far');
  const [head, , , last] = formatComparisonCsv(comparison)
    .split('\n')
    .map((line) => line.replace(/".*"/, 'quoted').split(','));
  assert.equal(
    ['all_dead_ms', 'all_dead_ms_partial_runs'].map((name) => last[head.indexOf(name)]),
    ['', '11'],
  );
  assert.match(summaryOf([flaky]).headline[0], 'Only 91.7 % of the crashes became known to all');
  const blind = [members('a', { of: () => MISSED }), members('b', { of: () => MISSED })];
  assert.match(
    summaryOf([blind[0]]).headline[0],
    'No crash became known to all nodes before the run ended',
  );
  assert.equal(headlineOf(compare(blind)), [
    'The mean share of crashes detected is 0 % with a and with b.',
    'No row has a comparable value for the mean time until all know of a crash.',
  ]);
});

test('runs that missed the crash read alike in a summary, a ranking, a trend and a choice', () => {
  const flaky = members('flaky', { time: 1000, of: (run) => (run > 4 ? MISSED : {}) });
  const expected = cellOf(summaryOf([flaky]), 0, 'dead for all');
  assert.match(expected, /^1\.0\d s \(4 of 12 runs\)$/);
  for (const question of [{}, { outcome: 'all_dead_ms' }, { require: ['all_dead_ms<=9s'] }]) {
    const [{ rows }] = tablesOf(compare([flaky, members('a')], question));
    assert.ok(rows.flat().includes(expected), JSON.stringify(rows));
  }
});

test('a run that delivered nothing blanks no row either', () => {
  const sample = timed('flood', { time: 100 });
  const lost = { delivered: 0, mean_ms: null, p50_ms: null, p99_ms: null, max_ms: null };
  sample.runs[0] = { ...sample.runs[0], ...lost };
  const table = summaryOf([sample]);
  assert.match(cellOf(table, 0, 'mean p99'), / ms \(11 of 12 runs\)$/);
  assert.match(table.text, 'leave out the runs that delivered nothing');
});

test('false deaths are counted for a day, unless a passing fault causes them', () => {
  const deaths = () => ({ false_deaths: 0.5, healthy_deaths: 0.1 });
  const textOf = (given) => summaryOf([quiet('a', given, deaths)]).text;
  // 0.5 per hour at each of 9 nodes.
  assert.match(
    textOf({ faults: { slow: { count: 1, delay: '1s' } } }),
    '108 a day in the whole cluster.',
  );
  const cut = textOf(cutUntil());
  assert.match(cut, 'declared dead 5 times per run');
  assert.match(cut, /In 12 of 12 runs, views had not agreed by the end.* A longer --duration/);
});

test('rows with a passing fault have the number of false deaths, whatever their lengths', () => {
  const cut = (until, hours) =>
    quiet('a', { ...cutUntil(until), hours }, () => ({
      false_deaths: 4 / hours,
    }));
  const table = summaryOf([cut(5000, 2), cut(9000, 8)]);
  assert.equal(
    [0, 1].map((row) => cellOf(table, row, 'false deaths/run')),
    ['4', '4'],
  );
  assert.match(table.text, 'so longer runs have lower rates');
  const steady = summaryOf([quiet('a'), quiet('b')]);
  assert.not.ok(steady.head.includes('false deaths/run'));
});

test('views that did not agree are explained by the faults', () => {
  const textOf = (given) => summaryOf([quiet('a', given)]).text;
  const cut = cutUntil();
  assert.match(textOf(cut), 'gives these runs more time.');
  assert.match(textOf({ ...cut, loss: 0.3 }), 'may never agree while loss');
  assert.match(
    textOf({ faults: { pause: { count: 1, length: '5s', every: '1min' } } }),
    'no fault had ended yet, or views',
  );
});

test('wrong views after one crash are said to depend on the duration', () => {
  const once = (at) =>
    members('a', { faults: { crash: { count: 1, at } }, of: () => ({ wrong_views: 0.01 }) });
  const { choice } = compare([once('1s')], { minimize: 'wrong_views' });
  assert.match(choice.setting.join(' '), 'wrong_views is a mean over whole runs');
});

test('a ranking names an overlay that fell apart', () => {
  const overlay = (name, part) => {
    const sample = quiet(name, {}, () => ({ largest_part: part, view_size: 4 }));
    return { ...sample, timedKind: { ...sample.timedKind, views: 'partial' } };
  };
  const textOf = (part) => headlineOf(compare([overlay('a', 1), overlay('b', part)])).join(' ');
  assert.match(textOf(0.5), 'nodes connected is 100 % with a and 50 % with b');
  assert.not.match(textOf(1), 'connected');
});

test.run();
