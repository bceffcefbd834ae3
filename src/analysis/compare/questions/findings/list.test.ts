import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { headlineOf, summaryOf } from '../../answer.fixture.ts';
import { members, NO_CRASH, timed } from '../../data/sample.fixture.ts';
import { compare } from '../../index.ts';

const headline = (...samples) => summaryOf(samples).headline;
const withRuns = (sample, count) => ({
  ...sample,
  planned: count,
  runs: sample.runs.slice(0, count),
});

/** A sample without crashes, in which run `run` has `deaths(run)` false deaths. */
const flapping = (settings, deaths, hours = 10) =>
  members('swim', {
    ...settings,
    of: (run) => ({ ...NO_CRASH, node_hours: hours, false_deaths: deaths(run) / hours }),
  });

test('a tie is followed by a great difference in cost, however the question is put', () => {
  const pair = (settings) => [
    timed('aa', { time: 100, ...settings }),
    timed('bb', { time: 100, bytes: 20_000, ...settings }),
  ];
  const crossed = [...pair({ latency_ms: 10 }), ...pair({ latency_ms: 20 })];
  for (const samples of [pair(), crossed]) {
    const answers = [
      headline(...samples),
      headlineOf(compare(samples)),
      headlineOf(compare(samples, { outcome: 'p99_ms' })),
    ];
    for (const [, cost] of answers)
      assert.match(cost, /send 20 times as many bytes with bb as with aa\.$/);
  }
});

test('only the cost of the winner speaks against it', () => {
  const race = (bytes) =>
    headline(timed('quick', { time: 100, bytes }), timed('slow', { time: 400, bytes: 3000 }));
  assert.equal(race(1000), [
    'The mean time to delivery is 103 ms with quick and 411 ms with slow.',
  ]);
  assert.is(race(4000).length, 1);
  assert.is(race(9000)[1], 'Nodes send 3 times as many bytes with quick as with slow.');
});

test('a row that delivers less is not called faster', () => {
  assert.equal(
    headline(timed('hasty', { time: 100, delivered: 0.6 }), timed('slow', { time: 400 })),
    [
      'The mean share delivered is 100 % with slow and 60 % with hasty.',
      'The mean time to delivery is 411 ms with slow.',
    ],
  );
});

test('a difference that may be chance names no winner', () => {
  const a = timed('a', { time: 100 });
  const b = timed('bbb', { time: 100.5 });
  const c = timed('c', { time: 300 });
  assert.match(headline(a, b)[0], /with no significant difference\.$/);
  assert.match(
    headline(a, b, c)[0],
    /lowest with a, .* but not significantly lower than with bbb\.$/,
  );
  assert.match(headline(withRuns(a, 4), withRuns(c, 4))[0], /^In these few runs, /);
  const rare = headline(
    flapping({ loss: 0 }, () => 0),
    flapping({ loss: 0.1 }, (run) => Number(run === 3)),
  );
  assert.match(rare[0], /which may be chance: about 150 repetitions would decide it\.$/);
});

test('a value rises or falls only if it does so at every step', () => {
  const sweep = (...times) =>
    headline(...times.map((time, at) => timed('a', { time, latency_ms: 10 + at })))[0];
  assert.match(
    sweep(100, 200, 300),
    /rises from 103 ms with latency 10ms to 308 ms with latency 12ms/,
  );
  assert.match(sweep(300, 200, 100), /falls from 308 ms/);
  assert.match(sweep(200, 100, 300), /lowest with latency 11ms, .* highest with latency 12ms/);
});

test('a threshold ends before the first level that fails', () => {
  const samples = [0, 0, 0, 9, 0].map((deaths, at) => flapping({ loss: at / 10 }, () => deaths));
  assert.is(
    headline(...samples)[0],
    'Up to loss 0.2, no running node was declared dead, but with loss 0.3, 0.9 were per node and hour.',
  );
});

test('a longer run does not win on the false deaths of a passing fault', () => {
  const burst = (until, hours) =>
    members('swim', {
      faults: { slow: { count: 1, delay: '1s', from: '1s', until: `${until}ms` } },
      of: () => ({ node_hours: hours, false_deaths: 4 / hours }),
    });
  assert.match(
    headline(burst(5000, 2), burst(9000, 8))[1],
    /false deaths per run is 4 with .*5s and with .*9s\.$/,
  );
});

test('many graphs are compared together', () => {
  const samples = [...'abcd'].flatMap((graph) =>
    [timed('quick', { time: 100 }), timed('slow', { time: 400 })].map((sample) => ({
      ...sample,
      conditions: { ...sample.conditions, graph, sha256: graph },
    })),
  );
  assert.match(
    headline(...samples)[0],
    /^Over all 4 graphs, .* 103 ms with quick and 411 ms with slow/,
  );
});

test.run();
