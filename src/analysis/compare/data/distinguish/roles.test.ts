import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { defaultValues } from '../../../../simulator/model/setting-values.ts';
import { headlineOf, saidOf, summaryOf } from '../../answer.fixture.ts';
import { compare } from '../../index.ts';
import { judgeComparison } from '../../questions/comparison.ts';
import { sampleOf, timed } from '../sample.fixture.ts';
import { roleOfColumn } from './roles.ts';

const LIMIT = { require: ['mean_ms<=200'] };
const withSeed = (seed, sample) => ({ ...sample, seed, folder: `${sample.folder}-${seed}` });

test('every column has a declared role, and an undeclared one is never a choice', () => {
  const choices = Object.keys(defaultValues()).filter(
    (column) => roleOfColumn(column).role === 'compared',
  );
  assert.equal(choices.sort(), [
    'algorithm',
    'communities',
    'factor',
    'fan_out',
    'favor',
    'peers',
    'period_ms',
    'prior_partner_factor',
    'protocol',
    'stream_timeout_ms',
    'streams',
    'weighting_param_a',
  ]);
  assert.is(roleOfColumn('rolling_restart_down_ms').role, 'fault');
  assert.throws(() => roleOfColumn('weather_report'), /no declared role/);
});

test('a limit must hold for each seed, warm-up, duration and read interval', () => {
  const pairs = {
    seed: [withSeed(1, timed('a', { time: 100 })), withSeed(2, timed('a', { time: 400 }))],
    warm_up_ms: [
      timed('a', { time: 100, warm_up_ms: 1e4 }),
      timed('a', { time: 400, warm_up_ms: 3e5 }),
    ],
    max_duration_ms: [timed('a', { time: 100 }), timed('a', { time: 400, max_duration_ms: 6e4 })],
    read_interval_ms: [timed('a', { time: 100 }), timed('a', { time: 400, read_interval_ms: 1 })],
  };
  for (const [name, samples] of Object.entries(pairs)) {
    assert.is(judgeComparison(compare(samples.slice(0, 1), LIMIT)), 'meets', name);
    const comparison = compare(samples, LIMIT);
    assert.is(judgeComparison(comparison), 'fails', name);
    assert.equal(
      comparison.choice.ofCases.map((variable) => [variable.name, variable.role]),
      [[name, 'condition']],
    );
  }
});

test('streams and the parameters of a custom protocol stay choices', () => {
  const tuned = (wait, time) => ({
    ...timed('a', { time }),
    folder: wait,
    parameterValues: { wait },
  });
  for (const samples of [
    [timed('a', { time: 100, streams: 'quic' }), timed('a', { time: 400, streams: 'tcp' })],
    [tuned('5ms', 100), tuned('1s', 400)],
  ])
    assert.is(judgeComparison(compare(samples, LIMIT)), 'meets');
});

test('a combination need not have run with the seeds of other commands', () => {
  const samples = [
    withSeed(1, timed('slow', { time: 400 })),
    withSeed(2, timed('slow', { time: 400 })),
    withSeed(3, timed('quick', { time: 100 })),
  ];
  const comparison = compare(samples, LIMIT);
  assert.is(judgeComparison(comparison), 'meets');
  assert.match(
    headlineOf(comparison)[0],
    'quick meets mean_ms<=200 with all seeds that it ran with',
  );
  assert.is(compare(samples).graphs.length, 1);
});

test('seeds that fix the start are neither pooled nor optional', () => {
  const started = (seed, protocol, time) =>
    withSeed(seed, timed(protocol, { time, start: 'random', redraw: 'graph' }));
  const partial = compare(
    [started(1, 'a', 400), started(2, 'a', 400), started(2, 'b', 100)],
    LIMIT,
  );
  assert.is(judgeComparison(partial), 'undecided');
  assert.match(saidOf(partial), 'Since b did not run with both seeds, it cannot qualify.');

  const reversed = [
    started(1, 'a', 100),
    started(1, 'b', 400),
    started(2, 'a', 200),
    started(2, 'b', 100),
  ];
  const [first, second] = summaryOf(reversed).headline;
  assert.match(first, /^With seed 1, a is fastest/);
  assert.match(second, /^With seed 2, b is fastest/);

  const settings = { start: 'random', redraw: 'graph' };
  const apart = [
    [6, 'default', 3],
    [3, 'other', 5],
  ].map(([seed, algorithm, rounds]) => {
    const sample = sampleOf(
      algorithm,
      [1, 2, 1, 2, 1, 2].map((more) => rounds + more),
      { seed, settings },
    );
    return {
      ...sample,
      conditions: { ...sample.conditions, fields: { 'seed of the start': `${seed}` } },
    };
  });
  const headline = headlineOf(compare(apart));
  assert.not.match(headline.join(), 'fastest');
  assert.match(headline[1], 'different seeds and so different starts');
});

test('no headline ranks seeds', () => {
  const seeds = [100, 200, 300].map((time, seed) => withSeed(seed, timed('a', { time })));
  const rivals = seeds.map(({ seed }) => withSeed(seed, timed('b', { time: 900 })));
  for (const headline of [(all) => summaryOf(all).headline, (all) => headlineOf(compare(all))]) {
    assert.equal(headline(seeds), ['Over 3 seeds, the mean time to delivery is 103 ms to 308 ms.']);
    assert.equal(headline([...seeds, ...rivals]), [
      'The mean time to delivery is 205 ms with a and 923 ms with b.',
    ]);
  }
});

test.run();
