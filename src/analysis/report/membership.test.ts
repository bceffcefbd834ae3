import { parseHTML } from 'linkedom';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { spellFlag } from '../../simulator/model/notation/to-flags.ts';
import { findBuiltIn } from '../../simulator/model/protocols/protocols.ts';
import { cutUntil, timed } from '../compare/data/sample.fixture.ts';
import { compare } from '../compare/index.ts';
import { NOTHING, read } from './figures.fixture.ts';
import { createFigures } from './figures.ts';
import { reportText } from './index.ts';

/** Returns 12 runs of one node-hour each, without items. `dead` is the time until a crash is known to all, by run. */
function swim(protocol, { deaths = 0, dead = null, ...settings } = {}) {
  const base = timed(protocol, { time: null, items: 0, ...settings });
  return {
    ...base,
    timedKind: {
      ...base.timedKind,
      views: 'full',
      isWithoutItems: true,
      description: findBuiltIn('swim').description,
    },
    runs: base.runs.map(({ run }) => {
      const ms = dead?.(run) ?? null;
      return {
        run,
        converged: true,
        value: null,
        duration_ms: 1000,
        bytes_per_s: 100 + run,
        crashes: dead ? 1 : 0,
        detected: dead && Number(ms !== null),
        agreed_ms: null,
        first_suspect_ms: dead && 2000,
        first_dead_ms: ms && ms - 1000,
        all_dead_ms: ms,
        node_hours: 1,
        false_suspicions: 2,
        false_deaths: deaths,
        healthy_deaths: deaths,
      };
    }),
  };
}

/** The upper end of the interval of no events in 12 node-hours: 3.69 / 12. */
const BOUND = 0.31;
const namesOf = (comparison) => {
  const { answers, overviews, rankings } = createFigures(comparison, NOTHING, spellFlag);
  return [...answers, ...overviews, ...rankings.flat()].map(({ name }) => name);
};

test('a rate without events is drawn at its upper bound, with an arrow, in every figure', () => {
  const both = [swim('calm'), swim('flappy', { deaths: 3 })];
  const alarms = read(compare(both), 'false-alarms');
  assert.equal(
    alarms.dotsOf('false deaths').map((dot) => alarms.valueAt(dot, '.x-ticks text', 0, true)),
    [BOUND, 3],
  );
  const levels = [0, 10, 20].map((ms) => swim('swim', { jitter_ms: ms, deaths: ms / 10 }));
  const trend = read(compare(levels), 'by-jitter-ms');
  const choice = read(compare(both, { require: ['false_deaths<=1'] }), 'against-bytes-per-s');
  for (const { dots, valueAt, isLog } of [trend, { ...choice, isLog: true }])
    assert.is(Math.min(...dots.map((dot) => valueAt(dot, '.y-ticks text', 1, isLog))), BOUND);
  for (const { all, figure } of [alarms, trend, choice]) {
    assert.is(all('.bounds path').length, 1);
    assert.match(figure.notes.join(' '), 'An arrow means that no events');
  }
  assert.is(trend.all('.line path').at(-1).getAttribute('d').match(/,/g).length, 2);
});

test('false alarms are drawn as healthy nodes hold them, if the runs record that', () => {
  const recorded = (sample) => ({
    ...sample,
    timedKind: { ...sample.timedKind, addedOutcomes: ['deaths_among_healthy'] },
    runs: sample.runs.map((run) => ({ ...run, deaths_among_healthy: 0 })),
  });
  const samples = [swim('calm'), swim('lonely', { deaths: 3 })].map(recorded);
  const { dotsOf, valueAt } = read(compare(samples), 'false-alarms');
  assert.equal(
    dotsOf('deaths among healthy').map((dot) => valueAt(dot, '.x-ticks text', 0, true)),
    [BOUND, BOUND],
  );
});

test('a time that leaves out crashes is hollow, and has the share detected', () => {
  const samples = [
    swim('sure', { dead: () => 5000 }),
    swim('unsure', { dead: (run) => (run > 3 ? 8000 : null) }),
  ];
  const { dots, valueAt, texts } = read(compare(samples), 'time-to-notice-a-crash');
  const drawn = (isHollow) =>
    dots
      .filter((dot) => (dot.parentNode.getAttribute('fill') === '#ffffff') === isHollow)
      .map((dot) => valueAt(dot, '.x-ticks text', 0));
  assert.equal(drawn(false), [2, 4, 5]);
  assert.equal(drawn(true), [2, 7, 8]);
  assert.equal(texts('.point-labels text'), ['75 % detected']);
  const median = read(compare(samples, { outcome: 'all_dead_ms:median' }), 'median');
  assert.equal(median.texts('.point-labels text'), ['75 % detected']);
});

test('no figure and no panel is empty, and only a ratio of times is a speed-up', () => {
  assert.equal(namesOf(compare([swim('one', { deaths: 1 }), swim('other', { deaths: 3 })])), [
    'false-alarms',
    'traffic',
  ]);
  const missed = [0, 10].map((ms) => swim('swim', { jitter_ms: ms, dead: () => null }));
  assert.not(namesOf(compare(missed)).some((name) => name.includes('by-jitter')));
  const lossy = missed.map((_, at) =>
    swim('swim', { jitter_ms: 10 * at, loss: 0.1, dead: (run) => 5000 + run }),
  );
  const calm = missed.map((_, at) =>
    swim('swim', { jitter_ms: 10 * at, loss: 0, dead: () => null }),
  );
  const { all, figure } = read(compare([...calm, ...lossy], { by: 'jitter_ms' }), 'by-jitter-ms');
  assert.is(all('.frames rect').length, 1);
  assert.match(figure.notes.join(' '), 'A point is missing');
});

test('the methods describe the protocols that were simulated, and no items if there were none', async () => {
  const textOf = async (sample) => {
    const { document } = parseHTML(await reportText(compare([sample]), NOTHING));
    return document.querySelectorAll('main section')[1].textContent;
  };
  const text = await textOf({ ...swim('swim'), parameterValues: { lifeguard: 'false' } });
  assert.match(text, /ended with the right views.*Motivala 2002.*Without Lifeguard.*Garwood/s);
  assert.not.match(text, /deliver|HyParView|With Lifeguard|random regular/);
  const upper = timed('plumtree+hyparview', { time: 100 });
  const runs = upper.runs.map((run) => ({
    ...run,
    crashes: 0,
    detected: null,
    first_dead_ms: null,
    all_dead_ms: null,
    view_size: 5,
    one_sided: 0,
    largest_part: 1,
    bytes_per_s: 50,
  }));
  const other = await textOf({
    ...upper,
    runs,
    timedKind: {
      ...upper.timedKind,
      views: 'partial',
      description: findBuiltIn('plumtree+hyparview').description,
    },
  });
  assert.match(other, /connected overlay.*Rodrigues 2007.*delivered share/s);
  assert.not.match(other, /SWIM|false death/);
});

test('false alarms after a passing fault are said to depend on the duration', () => {
  const captionOf = (given) =>
    read(
      compare([swim('a', given), swim('b', { ...given, deaths: 3 })]),
      'false-alarms',
    ).figure.notes.join(' ');
  assert.match(captionOf(cutUntil()), 'on the duration');
  assert.not.match(captionOf({}), 'on the duration');
});

test('the cells of a wide table can put their intervals on a second line', async () => {
  const dead = (run) => 5000 + run;
  const page = await reportText(
    compare([...'abcdefgh'].map((name, deaths) => swim(name, { dead, deaths }))),
    NOTHING,
  );
  assert.match(page, '0 <wbr>(at most 0.31)');
});

test.run();
