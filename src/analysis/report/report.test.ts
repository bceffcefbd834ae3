import { parseHTML } from 'linkedom';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../base/slow.fixture.ts';
import { spellFlag } from '../../simulator/model/notation/to-flags.ts';
import { sampleOf } from '../compare/data/sample.fixture.ts';
import { type Comparison, compare } from '../compare/index.ts';
import { type ReportData, renderFigures, reportText } from './index.ts';

const NOTHING = { spreads: [], measures: [], command: 'gossip compare', spell: spellFlag };
const SLOW = [9, 8, 9, 10, 9, 8];
const FAST = [5, 4, 5, 6, 4, 5];

async function reportOf(comparison: Comparison, reported: ReportData) {
  const text = await reportText(comparison, reported);
  return { text, document: parseHTML(text).document };
}

test('a report has the answer first, then its table, figures and the command', async () => {
  const comparison = compare([sampleOf('default', SLOW), sampleOf('quick', FAST)]);
  const { text, document } = await reportOf(comparison, { ...NOTHING, command: 'gossip x < y' });
  const first = document.querySelector('p')!.textContent!;
  assert.match(first, /^On ring, quick is fastest: 4\.83 rounds/);
  assert.is(document.querySelector('pre')!.textContent, 'gossip x < y');
  const titles = [...document.querySelectorAll('h3')].map(({ textContent }) => textContent);
  assert.equal(titles.slice(0, 4), [
    'Results of 2 algorithms on ring',
    'Rounds on ring',
    'Speed-up over default on ring',
    'Load of the busiest node on ring',
  ]);
  assert.not.match(text, /https?:\/\/(?!www\.w3\.org)/, 'nothing is elsewhere');
});

test('figures over several graphs name the conditions in which they differ', async () => {
  const samples = ['ascending', 'random'].flatMap((schedule) =>
    ['a', 'b'].flatMap((graph) =>
      [sampleOf('default', SLOW, { graph }), sampleOf('quick', FAST, { graph })].map((sample) => ({
        ...sample,
        conditions: { ...sample.conditions, fields: { schedule } },
      })),
    ),
  );
  const measures = [{ name: 'modularity', values: [0.1, 0.2, 0.1, 0.2] }];
  const { document } = await reportOf(compare(samples), { ...NOTHING, measures });
  const titles = [...document.querySelectorAll('h2, h3')].map(({ textContent }) => textContent);
  assert.is(new Set(titles).size, titles.length, titles.join('\n'));
  assert.ok(titles.includes('Rounds by graph measure on 2 graphs (schedule random)'));
});

test('escapes markup in names', async () => {
  const name = '</title><script>alert(1)</script>\u202e"\' onload=x';
  const samples = [sampleOf('default', SLOW), sampleOf('quick', FAST)];
  const comparison = compare(
    [name, 'other'].flatMap((graph) =>
      samples.map((sample) => ({
        ...sample,
        parameters: `a=${name.replaceAll(' ', '')}${sample.algorithm}`,
        conditions: { ...sample.conditions, graph, sha256: graph },
      })),
    ),
  );
  const { text, document } = await reportOf(comparison, NOTHING);
  assert.is(document.querySelectorAll('script').length, 1);
  assert.not.match(text, /<script>alert|\u202e/);
  assert.is(document.querySelectorAll('[onload]').length, 0);
  assert.ok(document.body.textContent!.includes('<script>alert(1)</script>'));
});

test('escapes control characters in the name of the baseline, which SVG does not allow', async () => {
  const comparison = compare([sampleOf('de\u0001fault', SLOW), sampleOf('quick', FAST)]);
  const { text } = await reportOf(comparison, NOTHING);
  assert.not.match(text, '\u0001');
  assert.match(text, 'times as fast as de\\u0001fault');
});

test('the methods mention only the tests that were used', async () => {
  const methodsOf = async (...samples: ReturnType<typeof sampleOf>[]) => {
    const { document } = await reportOf(compare(samples), NOTHING);
    const heads = [...document.querySelectorAll('h2')];
    return heads.find(({ textContent }) => textContent === 'Methods')!.parentElement!.textContent!;
  };
  const paired = await methodsOf(sampleOf('default', SLOW), sampleOf('quick', FAST));
  assert.match(paired, '6 runs of each of 2 algorithm configurations');
  assert.match(paired, /paired t-tests.*Fieller/s);
  assert.not.match(paired, /Welch|several graphs|did not converge/);
  const apart = await methodsOf(sampleOf('default', SLOW), sampleOf('quick', FAST, { seed: 2 }));
  assert.match(apart, "Welch's t-test");
  assert.not.match(apart, 'paired');
  const few = await methodsOf(sampleOf('default', [3, 4]), sampleOf('quick', [2, 0]));
  assert.match(few, '1 of which did not converge');
  assert.not.match(few, /test|intervals|Ranks/);
});

test('renders all figures as SVG and PDF in two widths with their font', async () => {
  const comparison = compare([sampleOf('default', SLOW), sampleOf('quick', FAST)]);
  const contents = await renderFigures(comparison, NOTHING, spellFlag, true);
  const files = [...contents.keys()];
  assert.equal(files.splice(-2), ['captions.tex', 'captions.md']);
  assert.is(files.length, 12);
  for (const file of files) {
    const text = contents.get(file)!.toString('latin1');
    assert.match(text, file.endsWith('.pdf') ? /^%PDF.*\/FontFile2/s : /^<svg .*@font-face/s);
    if (file.endsWith('.svg')) assert.match(text, /width="(249\.3|510)pt"/);
  }
});

slow(test)('draws 150,000 runs', async () => {
  const rounds = Array.from({ length: 150_000 }, (_, run) => 4 + (run % 5));
  const { document } = await reportOf(compare([sampleOf('default', rounds)]), NOTHING);
  assert.match(document.querySelectorAll('h3')[1].textContent!, 'Rounds on ring');
});

test('a report without converged runs has no figure of rounds', async () => {
  const comparison = compare([sampleOf('default', [0, 0, 0, 0, 0])]);
  const { document } = await reportOf(comparison, NOTHING);
  assert.is(document.querySelectorAll('figure').length, 1);
});

test.run();
