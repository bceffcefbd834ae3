import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { formatValue, percentText } from '../../answer/format.ts';
import {
  conclusionsOf,
  latexOf,
  saidOf,
  summaryOf,
  tablesOf,
  warningsOf,
} from '../answer.fixture.ts';
import { timed } from '../data/sample.fixture.ts';
import { compare, parseCriteria } from '../index.ts';
import { formatComparisonCsv } from '../output/csv.ts';
import { timedRows } from './timed-rows.ts';

const HASTY = timed('hasty', { time: 100, delivered: 0.6, bytes: 300 });
const THOROUGH = timed('thorough', { time: 400 });

test('only 1 is 100 %, and amounts have three digits in a readable unit', () => {
  assert.equal([1, 0.99996, 1 - 1e-12, 0.9986, 0.623, 0].map(percentText), [
    '100 %',
    '99.996 %',
    '99.9999999999 %',
    '99.86 %',
    '62.3 %',
    '0 %',
  ]);
  assert.is(formatValue(999.4, { dimension: 'time' }), '999 ms');
  assert.is(
    formatValue(999.6, { dimension: 'time' }, { low: 950, high: 1049 }),
    '1.00 s (0.95 to 1.05)',
  );
  assert.is(formatValue(412, { dimension: 'time' }, { low: 405, high: 419 }), '412 ±7 ms');
  assert.is(percentText(0.000_012), '0.0012 %');
  assert.is(formatValue(12_345_678, { dimension: 'byte rate' }), '12.3 MB/s');
});

test('a protocol that delivers less never wins by time', () => {
  const ranking = compare([HASTY, THOROUGH]);
  assert.match(
    conclusionsOf(ranking)[0],
    'No conclusion for hasty: 60 % were delivered, compared with 100 %',
  );
  assert.match(conclusionsOf(ranking)[1], 'only thorough has a comparable mean time to delivery');
  assert.match(latexOf(ranking), /hasty & .* & 60 \\%/);
  const trend = compare([HASTY, THOROUGH], { outcome: 'p99_ms' });
  assert.match(conclusionsOf(trend)[1], /^The mean p99 time per item is \d+ ms with thorough\.$/);
  assert.match(tablesOf(trend)[0].rows[1][1], /±\d+ ms \(60 % delivered\)$/);
  assert.match(latexOf(trend), String.raw`scriptsize 60 \% delivered`);
  assert.match(
    formatComparisonCsv(trend),
    /^protocol,runs,unfinished,delivered,p99_ms.*\nhasty,12,0,0\.[56]/,
  );
});

test('what holds in all tables is said once', () => {
  const samples = ['a', 'b', 'c'].flatMap((graph) =>
    [timed('quick', { time: 100, bytes: 900 }), timed('cheap', { time: 400, bytes: 300 })].map(
      (sample) => ({
        ...sample,
        conditions: { ...sample.conditions, graph, sha256: graph, fields: { graph } },
      }),
    ),
  );
  const [lead, bytes, ...others] = conclusionsOf(compare(samples));
  assert.is(lead, 'On all 3 graphs, quick is fastest: a mean time of 103 ms.');
  assert.is(bytes, 'Nodes send 3 times as many bytes with quick as with cheap.');
  assert.equal(others, []);
});

test('a choice says what the cheapest leaves undelivered, and a limit on that excludes it', () => {
  const loose = compare([HASTY, THOROUGH], { require: ['p99_ms:mean<=1s'] });
  assert.is(loose.choice.cost.name, 'bytes_per_item');
  assert.match(conclusionsOf(loose)[0], 'No verdict for hasty: 60 % were delivered');
  const lenient = compare([HASTY, THOROUGH], { require: ['p99_ms:mean<=1s', 'delivered>=0.2'] });
  assert.match(
    saidOf(lenient),
    /hasty meets .* With the chosen combination, the mean share delivered is 60 %/,
  );
  assert.equal(
    tablesOf(loose)[0].rows.map((cells) => cells[1]),
    ['60 %', '100 %'],
  );
  const often = [HASTY, THOROUGH].map((sample) => ({
    ...sample,
    runs: Array(10).fill(sample.runs).flat(),
  }));
  const strict = compare(often, { require: ['p99_ms:mean<=1s', 'delivered>=0.9'] });
  assert.equal(
    strict.choice.cases[0].candidates.map(({ verdict }) => verdict),
    ['fails', 'meets'],
  );
});

test('limits have units, and a limit on bytes makes time the cost', () => {
  const limits = ['p99_ms<=0.5s', 'bytes_per_item<2KiB', 'bytes_per_s<=2kB/s', 'delivered>=99.9%'];
  const { requirements } = parseCriteria({ require: limits }, [HASTY]);
  assert.equal(
    requirements.map(({ limit }) => limit),
    [500, 2048, 2000, 0.999],
  );
  assert.is(parseCriteria({ require: ['bytes_per_s<=2kB'] }, [HASTY]).cost.name, 'mean_ms');
});

test('runs that deliver nothing or take no time have no speed-up', () => {
  const odd = [timed('mute', { time: null, delivered: 0 }), timed('instant', { time: 0 })];
  const comparison = compare([THOROUGH, ...odd]);
  assert.not.match(
    JSON.stringify([conclusionsOf(comparison), tablesOf(comparison)]),
    /NaN|Infinity/,
  );
  assert.match(conclusionsOf(comparison)[1], /instant is fastest: a mean time of 0 ms/);
  const rows = timedRows([THOROUGH, ...odd]);
  assert.equal(
    rows.slice(1).map(({ speedUp }) => speedUp),
    [null, null],
  );
});

test('times that never vary are still ranked', () => {
  // The times of a protocol with seven letters are all alike.
  const alike = [timed('slowest', { time: 150 }), timed('fastest', { time: 100 })];
  assert.match(conclusionsOf(compare(alike))[0], 'fastest is fastest: a mean time of 100 ms');
  const tied = compare([alike[1], timed('another', { time: 100 })]);
  assert.match(
    conclusionsOf(tied)[0],
    'may each be the fastest: a mean time of 100 ms, with no significant difference',
  );
});

test('an unlimited uplink and a latency that is no number are levels beside amounts', () => {
  const samples = [
    timed('flood', { time: 100 }),
    timed('flood', { time: 200, upload_mbit: 20, latency_ms: undefined, latency: 'regions' }),
  ];
  const { head, rows } = summaryOf(samples);
  assert.equal(
    [head, ...rows].map((cells) => cells.slice(0, 2)),
    [
      ['latency', 'upload'],
      ['50ms', 'unlimited'],
      ['regions', '20Mbit'],
    ],
  );
});

test('runs that deliver nothing are not called unfinished, and have no rounds', () => {
  const mute = timed('mute', { time: null, delivered: 0 });
  const trend = compare([THOROUGH, mute], { outcome: 'p99_ms' });
  assert.is(tablesOf(trend)[0].rows[1][1], '- (0 of 12 runs)');
  assert.match(warningsOf(trend).join(' '), 'for mute: some of these runs delivered nothing.');
  assert.is(trend.graphs[0].rows[0].lowerBound, null);
});

test('a limit on the mean of delivered says which rare runs it misses', () => {
  const caption = (limit) => saidOf(compare([HASTY, THOROUGH], { require: [limit] }));
  assert.match(caption('delivered>=0.999'), 'if 1 run in 120 delivered nothing, 12 runs would');
  assert.not.match(caption('converged>=0.5'), 'delivered nothing');
});

test('each workload is ranked by itself, and an exchange only against one item', () => {
  const samples = [2, 6].flatMap((items) =>
    ['flood', 'tree'].map((protocol) => ({
      ...timed(protocol, { time: 20 * items * protocol.length, items }),
      conditions: THOROUGH.conditions,
    })),
  );
  const ranking = compare(samples, { details: true });
  assert.is(ranking.baseline, 'flood');
  assert.equal(
    tablesOf(ranking)
      .slice(1)
      .map(({ title, rows }) => [title, ...rows.map((cells) => cells[1])]),
    [
      ['ring (items 2)', 'tree', 'flood'],
      ['ring (items 6)', 'tree', 'flood'],
    ],
  );
  const exchange = { ...HASTY, timedKind: { ...HASTY.timedKind, isBroadcast: false } };
  const single = { ...timed('flood', { time: 20 }), conditions: THOROUGH.conditions };
  const { graphs } = compare([...samples, single, exchange]);
  assert.equal(
    graphs.map(({ conditions, rows }) => [conditions.fields.items, rows.length]),
    [
      ['2', 2],
      ['6', 2],
      ['1', 2],
    ],
  );
});

test('a ranking in LaTeX saves width: intervals are below values, and the baseline is in the notes', () => {
  const latex = latexOf(compare([timed('quick', { time: 100 }), THOROUGH]));
  assert.match(latex, String.raw`ms\\[-2pt]\scriptsize $\pm$`);
  assert.match(latex, String.raw`\shortstack[r]{speed-up\\{}(95~\% CI)}`);
  assert.match(latex, /Notes\..*speed-up: mean time to delivery of quick/);
});

test('a comparison of times says who agrees on a wrong mean', () => {
  const erring = (sample, mean_error) => ({
    ...sample,
    conditions: { ...sample.conditions, fields: { tolerance: '0.001' } },
    timedKind: { ...sample.timedKind, isMean: true },
    runs: sample.runs.map((run) => ({ ...run, mean_error })),
  });
  const comparison = compare([erring(timed('quick', { time: 9 }), 0.012), erring(THOROUGH, 1e-4)]);
  assert.match(saidOf(comparison), /With quick, nodes can agree on a wrong .* 1\.2 % /);
  assert.not.ok(tablesOf(comparison)[0].head.includes('p99'));
});

test.run();
