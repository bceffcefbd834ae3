import { parseHTML } from 'linkedom';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { spellFlag } from '../../simulator/model/notation/to-flags.ts';
import { settingValues } from '../../simulator/model/setting-values.ts';
import { latexOf } from '../compare/answer.fixture.ts';
import { behaviorTexts } from '../compare/data/combination.ts';
import { sampleOf } from '../compare/data/sample.fixture.ts';
import { compare } from '../compare/index.ts';
import { PAPER } from './charts/palette.ts';
import { NOTHING, read } from './figures.fixture.ts';
import { pageFigures, renderFigures, reportText } from './index.ts';

/** Returns six rounds with this mean. */
const around = (mean) =>
  [-1, 0, 1, 1, -1, 0].map((step, run) => mean + (mean % 2 && run > 2 ? -step : step));

/** Returns a sample with these fields of a spec. */
function sample({ algorithm = 'default', loss, ...fields }, rounds, more = {}) {
  const spec = { ...fields, ...(loss && { faults: { loss } }) };
  const one = sampleOf(algorithm, typeof rounds === 'number' ? around(rounds) : rounds, more);
  return {
    ...one,
    settings: settingValues(spec),
    behavior: behaviorTexts(spec),
    folder: JSON.stringify([algorithm, spec]),
    conditions: { ...one.conditions, fields: loss ? { faults: `loss ${loss}` } : {} },
  };
}

const ROW_TICKS = '[font-variant] text';

const PROTOCOLS = compare(
  [
    ['ba', 13, 50, 6],
    ['ws', 20, 31, 10],
  ].flatMap(([graph, usual, push, wide]) => [
    sample({}, usual, { graph }),
    sample({ protocol: 'push' }, push, { graph }),
    sample({ fanOut: 3 }, wide, { graph }),
  ]),
);

test('over graphs, each protocol and fan-out has its own speed-ups', () => {
  const { all, valueAt } = read(PROTOCOLS, 'over-graphs');
  const discs = all('[fill-opacity] circle').map((disc) => valueAt(disc, ROW_TICKS, 0, true));
  assert.equal(discs, [2.2, 2, 0.26, 0.65]);
});

test('by graph measure, each protocol and fan-out has its own rounds', () => {
  const measures = [{ name: 'modularity', values: [0.4, 0.8] }];
  const { heights } = read(PROTOCOLS, 'measures', { measures });
  assert.equal(heights('default (push, fan-out 1)'), [50, 31]);
  assert.equal(heights('default (push-pull, fan-out 3)'), [6, 10]);
});

test('curves are found under the name that the graph has in their own simulation', () => {
  const one = sample({}, 5);
  const other = sample({ protocol: 'push' }, 9);
  const renamed = { ...other, conditions: { ...other.conditions, graph: 'copy' } };
  const spreads = [one, renamed].map(({ folder, conditions: { graph } }) => ({
    folder,
    graph,
    parameters: '',
    kind: 'holding',
    rounds: [0, 1],
    low: [1, 9],
    median: [1, 9],
    high: [1, 9],
  }));
  const { texts } = read(compare([one, renamed]), 'curves', { spreads });
  assert.equal(texts('.titles text'), ['default (push-pull)', 'default (push)']);
});

test('the baseline is named like its row, if other rows have its algorithm', () => {
  const samples = [2, 3].map((factor) =>
    sample({ algorithm: 'weighted' }, 5 * factor, {
      parameters: `factor=${factor}`,
      parameterValues: { factor },
    }),
  );
  assert.is(
    read(compare(samples), 'speed-up').figure.title,
    'Speed-up over weighted (factor 2) on ring',
  );
});

test('discs stand among their runs, and intervals are inside the axis', () => {
  const wide = read(
    compare([sample({}, [3, 3, 3]), sample({ fanOut: 2 }, [6000, 6000])]),
    'rounds',
  );
  const discs = wide.all('[fill-opacity] circle');
  assert.equal(
    discs.map((disc) => wide.valueAt(disc, ROW_TICKS, 0, true)),
    [3, 6000],
  );
  const { all } = read(compare([sample({}, [5, 5, 5, 5, 30])]), 'rounds', { isNarrow: true });
  assert.is(Math.min(...all('line').map((line) => line.getAttribute('x1'))) >= 8, true);
});

test('long names of rows are not cut, since they may differ only at their end', () => {
  const name = 'weighted_by_a_long_name_of_a_custom_strategy_'.repeat(3);
  const comparison = compare(['one', 'two'].map((end) => sample({ algorithm: name + end }, 5)));
  for (const isNarrow of [true, false]) {
    const names = read(comparison, 'rounds', { isNarrow }).texts('text');
    assert.ok(names.some((text) => text.replaceAll(' ', '') === `${name}two`));
  }
});

const LOSS = [
  ...[10, 12, 20].map((rounds, at) => sample({ protocol: 'pull', loss: at / 10 }, rounds)),
  ...[31, 33, 41].map((rounds, at) => sample({ protocol: 'push', loss: at / 10 }, rounds)),
];

test('a trend has a line with a band for each protocol, and states its settings', () => {
  const { figure, heights, texts, all } = read(compare(LOSS), 'rounds-by-loss');
  assert.equal(
    [heights('pull'), heights('push')],
    [
      [10, 12, 20],
      [31, 33, 41],
    ],
  );
  assert.equal(texts('.x-ticks text'), ['0', '0.1', '0.2']);
  assert.is(all('.band').length, 2);
  assert.match(
    figure.setting.join(' '),
    /ring \(9 nodes, 9 edges\).*protocol pull, push; loss 0, 0.1, 0.2/,
  );
  assert.is(pageFigures(compare(LOSS), NOTHING, spellFlag)[0].title, 'Mean rounds by loss');
  assert.match(
    read(compare(LOSS), 'load').figure.setting.join(' '),
    'ring (9 nodes, 9 edges). Varied: protocol',
  );
});

test('a point without a value is a gap, and one without an interval has no band', () => {
  const rounds = [10, [9, 9, 0, 9, 9, 9], 20, [30, 30, 30, 30, 30, 30]];
  const samples = rounds.map((round, at) => sample({ loss: at / 10 }, round));
  const { all, dots, valueAt } = read(compare(samples), 'by-loss');
  assert.equal(
    dots.map((dot) => valueAt(dot, '.y-ticks text', 1)),
    [10, 20, 30],
  );
  assert.match(all('.line path')[0].getAttribute('d'), /^M[^LM]+M[^LM]+L[^LM]+$/);
  assert.equal([all('.band').length, all('.bars path').length], [0, 2]);
});

test('levels that span decades get a logarithmic axis, also with 0', () => {
  const samples = [0, 0.001, 0.01, 0.1].map((loss) => sample({ loss }, 10));
  const { dots, at, figure } = read(compare(samples), 'by-loss');
  const steps = dots.slice(1).map((dot, before) => at(dot)[0] - at(dots[before])[0]);
  assert.ok(Math.max(...steps) - Math.min(...steps) < 0.3, `${steps}`);
  assert.match(figure.notes.join(' '), 'The axis of loss is logarithmic, except for 0.');
});

test('categories get dots without lines; without --by, the best row is first', () => {
  const { all, dotsOf, valueAt } = read(compare(LOSS, { by: 'protocol' }), 'by-protocol');
  assert.is(all('.line').length, 0);
  assert.equal(
    dotsOf('loss 0.2').map((dot) => valueAt(dot, '.x-ticks text', 0)),
    [20, 41],
  );
  const two = [sample({ protocol: 'push' }, 30), sample({ protocol: 'pull' }, 10)];
  assert.equal(read(compare(two, { outcome: 'rounds' }), 'rounds').texts('.rows text'), [
    'pull',
    'push',
  ]);
});

test('30 lines differ also without color, and look the same in all panels', () => {
  const samples = Array.from({ length: 30 }, (_, at) =>
    ['a', 'b'].flatMap((graph) =>
      [0, 0.1].map((loss) => sample({ algorithm: `s${at}`, loss }, 5 + at, { graph })),
    ),
  ).flat();
  const { all, samples: symbols, heights } = read(compare(samples), 'by-loss');
  const gray = symbols.map((dot, at) => [
    dot.getAttribute('d'),
    dot.parentNode.getAttribute('fill') === PAPER.ground,
    all('.line')[at].getAttribute('stroke-dasharray'),
  ]);
  assert.is(new Set(gray.map(String)).size, 30);
  assert.equal(heights('s29'), [34, 34, 34, 34]);
});

test('a choice shows the requirement, the frontier and the chosen combination', () => {
  const runs = (mean) => [0, 1, 2, 3, 4].flatMap(() => around(mean));
  const samples = [30, 14, 12].map((mean, at) => {
    const one = sample({ fanOut: at + 1 }, runs(mean));
    return { ...one, runs: one.runs.map((run) => ({ ...run, messages: 100 * (at + 1) })) };
  });
  const comparison = compare(samples, { require: ['rounds<=20'] });
  const { texts, heights, dotsOf, valueAt } = read(comparison, 'rounds-against-messages');
  assert.equal(texts('.key text').slice(3), ['frontier', 'rounds<=20', 'chosen']);
  assert.equal([heights('fan-out 1'), heights('chosen')], [[30], [14]]);
  assert.is(valueAt(dotsOf('chosen')[0], '.x-ticks text', 0), 200);
});

test('writes at most 12 files, with captions', async () => {
  const many = compare([...'abcdefgh'].map((graph) => sample({}, 5, { graph })));
  assert.is((await renderFigures(many, NOTHING, spellFlag)).size, 12);
  const contents = await renderFigures(compare(LOSS), NOTHING, spellFlag);
  assert.equal(
    [...contents.keys()],
    ['rounds-by-loss-2-columns.svg', 'rounds-by-loss-2-columns.pdf', 'captions.tex', 'captions.md'],
  );
  const captions = contents.get('captions.tex');
  assert.match(
    captions,
    /\{rounds-by-loss-2-columns\.pdf\}\s+\\caption.*Bands are 95~\\% confidence/,
  );
});

test('the LaTeX table of a trend has its settings and methods in notes', () => {
  assert.match(
    latexOf(compare(LOSS)),
    /Notes\..*ring \(9 nodes.*protocol pull, push.*Student's t/m,
  );
});

async function reportOf(comparison) {
  return parseHTML(await reportText(comparison, NOTHING)).document;
}

test('a report shows one figure and one table, and folds the rest within a limit', async () => {
  const samples = Array.from({ length: 40 }, (_, at) => at).flatMap((at) =>
    ['push', 'pull'].map((protocol) => sample({ protocol, loss: at / 50 }, 5 + at)),
  );
  const document = await reportOf(compare(samples));
  const [figures, tables] = ['figure', 'table'].map((name) => [...document.querySelectorAll(name)]);
  const isShown = (element) => element.closest('details') === null;
  assert.equal(
    figures.filter(isShown).map(({ id }) => id),
    ['rounds-by-loss'],
  );
  assert.is(tables.filter(isShown).length, 1);
  assert.is(document.querySelectorAll('.ranking table').length, 40);
  assert.ok(figures.length < 90);
  assert.match(document.body.textContent, 'add --figures figures --all-figures');
});

test('the methods of a trend name the tests and intervals that it used', async () => {
  const methodsOf = async (...asked) =>
    (await reportOf(compare(...asked))).querySelectorAll('section')[1].textContent;
  const means = await methodsOf(LOSS);
  assert.match(means, /protocol pull, push.*Student's t.*paired t-tests.*Fieller/s);
  assert.not.match(means, /Welch's t-test|Clopper|Ranks/);
  const apart = await methodsOf(LOSS.map((one) => ({ ...one, seed: null })));
  assert.match(apart, /Welch's t-test.*independent runs/s);
  assert.not.match(apart, 'paired');
  const shares = await methodsOf(LOSS, { outcome: 'converged' });
  assert.match(shares, /Clopper.*overlap/s);
  assert.not.match(shares, /Student|t-test|Fieller/);
});

test.run();
