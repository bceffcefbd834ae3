import { parseHTML } from 'linkedom';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { spellFlag } from '../../simulator/model/notation/to-flags.ts';
import { captionText } from '../answer/caption.ts';
import { manyAlgorithms } from '../answer/ranking.fixture.ts';
import { latexOf, markdownOf } from '../compare/answer.fixture.ts';
import { members, sampleOf, timed } from '../compare/data/sample.fixture.ts';
import { compare } from '../compare/index.ts';
import { NOTHING, read } from './figures.fixture.ts';
import { createFigures } from './figures.ts';
import { pageFigures, reportText } from './index.ts';

const THREE_GRAPHS = manyAlgorithms(3, [...'abc']);
const DATA = { ...NOTHING, measures: [{ name: 'modularity', values: [0.2, 0.4, 0.8] }] };

const COMPARISONS = {
  ranking: compare(manyAlgorithms(3)),
  series: compare(THREE_GRAPHS),
  trend: compare(THREE_GRAPHS, { by: 'graph' }),
  choice: compare(manyAlgorithms(3), { require: ['rounds<=8'], minimize: 'max_load' }),
  unconverged: compare([sampleOf('default', [4, 0, 5]), sampleOf('other', [3, 4, 5])]),
  broadcast: compare([timed('quick', { time: 100, delivered: 0.9 }), timed('slow', { time: 300 })]),
  membership: compare([members('swim'), members('other', { time: 9000 })]),
};

function listFigures(comparison) {
  const { answers, overviews, rankings } = createFigures(comparison, DATA, spellFlag);
  return [...answers, ...overviews, ...rankings.flat()];
}

async function reportOf(comparison) {
  return parseHTML(await reportText(comparison, DATA)).document;
}

for (const [kind, comparison] of Object.entries(COMPARISONS)) {
  test(`${kind}: each caption has at most three sentences, with the runs and the seed`, async () => {
    const report = await reportOf(comparison);
    const inLatex = [...latexOf(comparison).matchAll(/\\caption\[.*?\]\{(.*)\}\\smallskip/g)];
    const ofFigures = listFigures(comparison).map(
      (figure) => `${figure.title}. ${captionText(figure)}`,
    );
    const inReport = [...report.querySelectorAll('figure, .shown')].map(
      (element) =>
        `${element.querySelector('h3').textContent}. ${element.querySelector('p').textContent}`,
    );
    for (const captions of [inLatex.map(([, text]) => text), ofFigures, inReport]) {
      assert.ok(captions.length > 0);
      for (const caption of captions) {
        assert.ok(caption.match(/\.( |$)/g).length <= 3, caption);
        assert.match(caption, /\d+ runs each; seed 1\.$/);
      }
    }
  });
}

test('a table of three graphs has no ranks, no p-values and no intervals in any format', async () => {
  const { series } = COMPARISONS;
  assert.match(markdownOf(series), '| algorithm | speed-up | min | max |');
  assert.match(latexOf(series), /toprule\n {2}algorithm & speed-up & min & max /);
  const shown = (await reportOf(series)).querySelector('.shown');
  assert.equal(
    [...shown.querySelectorAll('th')].map(({ textContent }) => textContent).slice(0, 4),
    ['algorithm', 'speed-up', 'min', 'max'],
  );
  assert.not.match(shown.textContent, '95 %');
});

test('figures mention intervals only if they have some', () => {
  const few = compare([sampleOf('default', [4, 6]), sampleOf('other', [3, 4])]);
  for (const figure of listFigures(few))
    assert.not.match([figure.legend, ...figure.notes].join(' '), 'interval');
  assert.ok(read(few, 'speed-up').texts('text').includes('speed-up'));
});

test('the figures of a long ranking name every row at both widths, also in the web UI', () => {
  const samples = manyAlgorithms(40);
  const comparison = compare(samples);
  const [inPage] = pageFigures(comparison, NOTHING, spellFlag);
  for (const isNarrow of [true, false]) {
    for (const name of ['rounds', 'speed-up', 'load']) {
      const texts = read(comparison, name, { isNarrow }).texts('text');
      for (const { algorithm } of samples) assert.ok(texts.includes(algorithm), algorithm);
    }
    for (const { algorithm } of samples)
      assert.match(inPage[isNarrow ? 'narrow' : 'wide'], algorithm);
  }
});

test('a figure over graphs says which algorithm it lacks, and the main figures still show it', async () => {
  const { algorithm } = THREE_GRAPHS.at(-1);
  const comparison = compare(THREE_GRAPHS.slice(0, -1));
  const { main } = createFigures(comparison, NOTHING, spellFlag);
  assert.is(main[0].title, 'Speed-up over default on 3 graphs (2 of 3 algorithms)');
  assert.match(main[0].notes.join(' '), algorithm);
  assert.ok(
    read(comparison, main[1].name).texts('text').join('').replaceAll(' ', '').includes(algorithm),
  );
  assert.match((await reportOf(comparison)).querySelectorAll('section')[1].textContent, algorithm);
});

test('the methods say what intervals generalize to, and the report says it once', async () => {
  const report = await reportOf(COMPARISONS.ranking);
  const scope = '95 % intervals generalize to further runs on the same graph.';
  assert.match(report.querySelectorAll('section')[1].textContent, scope);
  assert.is(report.body.textContent.split(scope).length, 2);
});

test.run();
