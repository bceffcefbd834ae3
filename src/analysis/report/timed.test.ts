import { parseHTML } from 'linkedom';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import gossipsub from '../../simulator/model/protocols/builtin/gossipsub.ts';
import { sampleOf, timed } from '../compare/data/sample.fixture.ts';
import { compare } from '../compare/index.ts';
import { NOTHING, read } from './figures.fixture.ts';
import { createSpreadCollector, reportText } from './index.ts';

/** Returns the spread of a sample whose runs have these curves. */
function spreadOf({ folder }, ...curves) {
  const collector = createSpreadCollector();
  for (const delivery of curves) collector.add({ delivery });
  return { ...collector.spread(), folder, graph: 'ring', parameters: '' };
}

/** Returns a curve that jumps to a share at 2^power ms. */
const jump = (power, share) => [...Array(16 * power).fill(0), share];

const QUICK = timed('quick', { time: 100, delivered: 0.6, bytes: 3000 });
const NEARLY = timed('quick', { time: 100, delivered: 0.995, bytes: 3000 });
const SLOW = timed('slow', { time: 400, bytes: 8000 });

test('a curve is the mean of its runs, each of which keeps its last share', () => {
  const spreads = [spreadOf(QUICK, jump(6, 0.4), jump(7, 0.8)), spreadOf(SLOW, jump(8, 1))];
  const { cornersOf, texts, figure } = read(compare([QUICK, SLOW]), 'over-time', { spreads });
  const changes = (name) => cornersOf(name).filter(([, y], at, all) => y !== all[at - 1]?.[1]);
  assert.equal(changes('quick').slice(1), [
    [64, 20],
    [130, 60],
  ]);
  assert.equal(cornersOf('quick').at(-1), [300, 60]);
  assert.equal(changes('slow').slice(1), [[260, 100]]);
  assert.equal(texts('.titles text'), ['Delivered: quick 60\u00a0%']);
  assert.not.match(figure.notes.join(' '), 'is logarithmic');
});

test('curves that differ tenfold get a logarithmic axis, and a run may deliver nothing', () => {
  const spreads = [spreadOf(QUICK, jump(4, 1), []), spreadOf(SLOW, jump(11, 1))];
  const { cornersOf, figure } = read(compare([QUICK, SLOW]), 'over-time', { spreads });
  const rise = (name) => cornersOf(name, true).find(([, y]) => y > 0);
  assert.equal([...rise('quick'), ...rise('slow')], [16, 50, 2000, 100]);
  assert.match(figure.notes.join(' '), 'The axis of time is logarithmic.');
});

test('time against bytes has units and intervals, and marks what delivered less', () => {
  const none = timed('none', { time: null, delivered: 0 });
  const { dots, all, at, valueAt, texts, figure } = read(compare([QUICK, SLOW, none]), 'bytes');
  const points = dots.map((dot) => [
    valueAt(dot, '.x-ticks text', 0),
    valueAt(dot, '.y-ticks text', 1),
    dot.parentNode.getAttribute('fill') === '#ffffff',
  ]);
  assert.equal(points, [
    [8, 410, false],
    [3, 100, true],
  ]);
  assert.equal(texts('.x-labels text, .y-label text'), [
    'sent per node and item (kB)',
    'mean time to delivery (ms)',
  ]);
  assert.equal(texts('.point-labels text'), ['slow', 'quick: 60 %']);
  for (const [place, label] of all('.point-labels text').entries())
    assert.ok(Math.hypot(...at(label).map((value, side) => value - at(dots[place])[side])) < 25);
  assert.is(all('.bars path').length, 4);
  assert.match(figure.notes.join(' '), '1 of 3 points are missing');
});

test('points whose names do not fit get numbers, which the legend explains', () => {
  const names = Array.from({ length: 20 }, (_, at) => `protocol_with_a_long_name_${10 + at}`);
  const samples = names.map((name, at) => timed(name, { time: 100 + 10 * at, bytes: 500 + at }));
  const { texts } = read(compare(samples), 'bytes', { isNarrow: true });
  assert.equal(
    texts('.key text'),
    names.map((name, at) => `${at + 1}: ${name}`),
  );
  assert.is(new Set(texts('.point-labels text').map(Number)).size, 20);
});

test('a trend has units on both axes, and no figure shows a time without its share', () => {
  const samples = [
    timed('one', { time: 1500, jitter_ms: 0 }),
    timed('one', { time: 2500, jitter_ms: 40, delivered: 0.97 }),
  ];
  const { dots, valueAt, texts } = read(compare(samples), 'by-jitter-ms');
  assert.equal(texts('.x-labels text, .y-label text'), [
    'jitter (ms)',
    'mean time to delivery (s)',
  ]);
  assert.equal(
    dots.map((dot) => valueAt(dot, '.y-ticks text', 1)),
    [1.5, 2.6],
  );
  assert.equal(texts('.point-labels text'), ['97 %']);
  for (const [request, name] of [
    [{ outcome: 'p99_ms' }, 'p99-ms'],
    [{ require: ['p99_ms<=1s'] }, 'against-bytes-per-item'],
  ])
    assert.equal(read(compare([QUICK, SLOW], request), name).texts('.point-labels text'), ['60 %']);
  assert.ok(
    read(compare([NEARLY, SLOW]), 'speed-up')
      .texts('text')
      .includes('quick, 99.5 % delivered'),
  );
});

async function reportOf(samples) {
  const { document } = parseHTML(await reportText(compare(samples), NOTHING));
  document.querySelector('script').remove();
  return document;
}

test('a report in time never speaks of rounds, and credits only the table that it used', async () => {
  const textOf = async (latency) => {
    const samples = ['a', 'b'].flatMap((graph) =>
      [QUICK, SLOW].map((one) => ({
        ...one,
        settings: { ...one.settings, latency },
        conditions: { ...one.conditions, graph, sha256: graph },
      })),
    );
    return (await reportOf(samples)).body.textContent;
  };
  const shipped = await textOf('regions');
  assert.not.match(shipped, /\bround(?![ -]trip)|converge/i);
  assert.match(shipped, /Azure.*CC BY 4\.0.*The model does not include queue overflows/);
  assert.not.match(await textOf('table:3fa9c1d2'), /Azure|jitter|loss applies/);
});

test('the methods of gossipsub name its seen cache, and its validation if that takes time', async () => {
  const textOf = async (validate) => {
    const sample = timed('gossipsub', { time: 100 });
    const timedKind = { ...sample.timedKind, description: gossipsub.description };
    const parameters = `validate=${validate}`;
    return (await reportOf([{ ...sample, timedKind, parameters, parameterValues: { validate } }]))
      .body.textContent;
  };
  assert.match(await textOf('100ms'), /seen items never expires.*validation never queues/);
  const instant = await textOf('0ms');
  assert.match(instant, 'seen items never expires');
  assert.not.match(instant, 'validation never queues');
});

test('one report has the runs in rounds and those in time', async () => {
  const rounds = [sampleOf('default', [9, 8, 9, 10, 9]), sampleOf('other', [5, 4, 5, 6, 4])];
  const document = await reportOf([...rounds, NEARLY, SLOW]);
  const answers = [...document.querySelectorAll('.answer')].map((one) => one.textContent);
  assert.match(answers[0], 'other is fastest: 4.80 rounds');
  assert.match(answers[1], 'quick is fastest');
  const ids = [...document.querySelectorAll('figure')].map(({ id }) => id);
  assert.equal(
    ids.filter((id) => /speed-up|bytes/.test(id)),
    ['1-ring-speed-up', 'in-time-time-against-bytes', 'in-time-1-ring-speed-up'],
  );
});

test.run();
