import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { conclusionsOf, saidOf, tablesOf, warningsOf } from '../../answer.fixture.ts';
import { cutUntil, members, NO_CRASH } from '../../data/sample.fixture.ts';
import { compare } from '../../index.ts';

const SAFE = { require: ['false_deaths<0.001'], minimize: 'all_dead_ms' };
const candidatesOf = (samples, asked) => compare(samples, asked).choice.cases[0].candidates;
const verdictsOf = (samples, asked) => candidatesOf(samples, asked).map((one) => one.verdict);

test('no false death meets a limit only from -ln(0.05) / limit node-hours on', () => {
  assert.equal(verdictsOf([members('swim', { hours: 2995 / 12 })], SAFE), ['undecided']);
  assert.equal(verdictsOf([members('swim', { hours: 2997 / 12 })], SAFE), ['meets']);
});

test('too few node-hours are named, with the repetitions and the duration that are enough', () => {
  const comparison = compare([members('swim')], SAFE);
  const answer = saidOf(comparison);
  assert.match(answer, '120 node-hours were observed, but about 3,000 are needed');
  assert.match(answer, /about 300 repetitions may give a verdict.* --duration 25h\./);
  assert.equal(verdictsOf([members('swim', { hours: 25 * 10 })], SAFE), ['meets']);
  assert.is(tablesOf(comparison)[0].rows[0][1], '0 (at most 0.031)');
});

test('the runs that would decide a limit include those without a crash', () => {
  const needed = (of) =>
    candidatesOf([members('swim', { of })], { require: ['detected>=0.9'] })[0].runsToDecide;
  const all = needed(() => ({}));
  assert.ok(all > 12);
  assert.is(
    needed((run) => run % 2 === 0 && NO_CRASH),
    2 * all,
  );
});

test('a longer run is no advice if it would dilute a fault', () => {
  const cut = members('swim', cutUntil());
  const comparison = compare([cut], SAFE);
  assert.not.match(saidOf(comparison), '--duration');
  assert.match(saidOf(comparison), 'rates depend on the duration');
});

test('the fastest that is safe is chosen, and deaths in one burst count as little evidence', () => {
  const hours = 1000;
  const samples = [
    members('hasty', { time: 1000, hours, of: () => ({ false_deaths: 0.01 }) }),
    members('bursty', { time: 2000, hours, of: (run) => run === 1 && { false_deaths: 0.004 } }),
    members('spread', { time: 3000, hours, of: (run) => run === 1 && { false_deaths: 0.001 } }),
    members('slow', { time: 9000, hours }),
  ];
  assert.equal(verdictsOf(samples, SAFE), ['fails', 'undecided', 'meets', 'meets']);
  const fastest = saidOf(compare(samples, { minimize: 'all_dead_ms' }));
  assert.match(
    fastest,
    /hasty has the lowest.* But with the chosen combination, the number of false deaths .* is 0\.01; .*'false_deaths<0\.001'/,
  );
});

test('a setting that misses crashes is never the fastest, and meets no limit on the time', () => {
  const misses = [
    { detected: 0, all_dead_ms: null },
    { crashes: 4, detected: 0.75 },
  ];
  for (const miss of misses) {
    const samples = [members('blind', { time: 10, of: (run) => run < 3 && miss }), members('sure')];
    const asked = { require: ['all_dead_ms<=9s'], minimize: 'all_dead_ms' };
    assert.equal(
      candidatesOf(samples, asked).map(({ name, verdict }) => `${name} ${verdict}`),
      ['sure meets', 'blind fails'],
    );
    const trend = compare(samples, { outcome: 'all_dead_ms' });
    assert.match(conclusionsOf(trend)[0], /^No conclusion for blind: /);
    assert.is(
      conclusionsOf(trend)[1],
      'The mean time until all know of a crash is 5.14 s with sure.',
    );
    assert.match(tablesOf(trend)[0].rows[1][1], / ms \((10 of 12 runs|95\.8 % detected)\)$/);
    const median = compare(samples, { outcome: 'all_dead_ms:median' });
    assert.match(tablesOf(median)[0].rows[1][1], / ms .*% detected\)$/);
  }
});

test('missed crashes get advice that leads to a conclusion', () => {
  const samples = [members('misses', { of: () => ({ detected: 0.97 }) }), members('sure')];
  assert.match(
    saidOf(compare(samples, {})),
    /No conclusion for misses: .* to fix this, compare by --outcome detected instead\./,
  );
  assert.not.match(saidOf(compare(samples, { outcome: 'detected' })), 'No conclusion');
});

test('a setting whose cost is unknown is not called cheaper', () => {
  const blind = (name, hours) =>
    members(name, { hours, of: () => ({ detected: 0, all_dead_ms: null }) });
  const answer = saidOf(compare([blind('a', 1), blind('b', 1000)], SAFE));
  assert.match(answer, /at an unknown cost\..* But a is undecided;/);
});

test('runs without a crash have no time to detect one', () => {
  const quiet = (name, time) => members(name, { time, of: () => NO_CRASH });
  assert.throws(() => compare([quiet('swim')], { outcome: 'all_dead_ms' }), /no node crashes/);
  const samples = [
    quiet('a', 9000),
    quiet('b', 5000),
    members('a', { time: 9000, crash_count: 1 }),
    members('b', { crash_count: 1, of: (run) => run > 8 && NO_CRASH }),
  ];
  const { choice } = compare(samples, { minimize: 'all_dead_ms' });
  assert.is(choice.overall[0].name, 'b');
  assert.is(choice.cases[1].candidates[0].cost.runs, 8);
  assert.is(tablesOf(compare(samples, { outcome: 'all_dead_ms' }))[0].rows[0][1], 'none to detect');
});

test('views that never agreed are told from runs in which no fault ends', () => {
  const cut = cutUntil();
  const samples = [
    members('lost', { ...cut, of: (run) => ({ agreed_ms: run === 1 ? null : 10 }) }),
    members('back', { ...cut, of: (run) => ({ agreed_ms: 900 + run }) }),
  ];
  const trend = compare(samples, { outcome: 'agreed_ms' });
  assert.is(tablesOf(trend)[0].rows[1][1], '10.0 ms (all alike, 11 of 12 runs)');
  assert.match(warningsOf(trend).join(), 'for lost: some of these runs ended before views agreed');
  assert.throws(() => compare([members('swim')], { outcome: 'agreed_ms' }), /no fault ends/);
});

test('shares are percentages that are not rounded to the best value', () => {
  const samples = [members('swim', { of: () => ({ wrong_views: 0.00004, detected: 0.99996 }) })];
  const cell = (outcome) => tablesOf(compare(samples, { outcome }))[0].rows[0].at(-1);
  assert.is(cell('wrong_views'), '0.004 % (all alike)');
  assert.is(cell('detected'), '99.996 % (all alike)');
});

test('candidates are named by their parameters, not by the warm-up that follows from these', () => {
  const samples = [1, 2].map((mult) => ({
    ...members('swim', { time: 1000 * mult, warm_up_ms: 8000 * mult }),
    parameterValues: { suspicionMult: mult },
  }));
  assert.is(candidatesOf(samples, SAFE)[0].name, 'suspicion mult 1');
});

test('the defaults are outcomes that runs without items have', () => {
  const losses = (of) => [0, 0.1].flatMap((loss) => members('swim', { loss, of }));
  assert.is(compare(losses()).trend.statistic.name, 'all_dead_ms');
  const quiet = losses(() => NO_CRASH);
  assert.is(compare(quiet).trend.statistic.name, 'bytes_per_s');
  assert.is(compare(quiet, { require: ['false_deaths<1'] }).choice.cost.name, 'bytes_per_s');
  assert.is(compare(quiet, { minimize: 'bytes_per_s' }).choice.outcome.name, 'datagrams_per_s');
  assert.is(compare(losses(), { require: ['bytes_per_s<1kB'] }).choice.cost.name, 'all_dead_ms');
  assert.throws(() => compare(quiet, { require: ['false_deaths<=0'] }), /'false_deaths<0.001'/);
});

test.run();
