import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  createAnswer,
  createTable,
  explanations,
  findings,
  warnings,
} from '../../../analysis/answer/answer.ts';
import { numberCell, textCell } from '../../../analysis/answer/format.ts';
import { manyAlgorithms } from '../../../analysis/answer/ranking.fixture.ts';
import { sampleOf } from '../../../analysis/compare/data/sample.fixture.ts';
import { compare, createComparisonAnswers } from '../../../analysis/compare/index.ts';
import { spellFlag } from '../../../simulator/model/notation/to-flags.ts';
import { renderAnswers } from './answer.ts';

const times = (id, priority) => ({
  id,
  label: `${id} time`,
  type: 'number',
  priority,
  definition: `${id}: its definition.`,
  cell: (ms) => numberCell(ms, { dimension: 'time' }, { low: ms - 11, high: ms + 11 }),
});
const name = {
  id: 'name',
  label: 'name',
  type: 'name',
  priority: 1,
  cell: (ms) => textCell('swim', [`preset ${ms}`]),
};
const ANSWER = createAnswer(
  findings('lead', 'First.', 'Second.', 'Third.'),
  () => ({
    tables: [
      createTable(
        '',
        [name, times('a', 1), times('b', 4), times('c', 2), times('d', 1)],
        [100, 200],
      ),
    ],
    notes: [...warnings('late', 'A warning.'), ...explanations('method', 'A method.')],
  }),
  spellFlag,
);

const widest = (text) => Math.max(...text.split('\n').map(({ length }) => length));
const headsOf = (text) => text.match(/\b[a-d](?= time)/g).join('');

test('prints two sentences and the warnings, and the rest only with --explain', () => {
  const short = renderAnswers([ANSWER]);
  assert.match(
    short,
    /^First\.\nSecond\.\n\nname .*\n\nA warning\.\nUse --explain for details\.$/s,
  );
  assert.match(short, /^swim \(preset 100\)( +100 ±11 ms){4}$/m);
  const long = renderAnswers([ANSWER], { explain: true });
  assert.match(long, /Second\.\n\n.*A warning\.\nThird\.\nA method\.\na: its definition/s);
});

test('a narrow table is first transposed, then stacks its cells, then drops columns by priority, and then is split', () => {
  const at = (width) => renderAnswers([ANSWER], { width });
  for (const width of [24, 30, 38, 46, 70]) assert.ok(widest(at(width)) <= width, at(width));
  assert.equal([70, 46, 38, 30, 24].map(at).map(headsOf), ['abcd', 'abcd', 'acd', 'ad', 'ad']);
  assert.match(at(46), /^a time +100 ±11 ms +200 ±11 ms$/m);
  assert.match(at(38), /^swim( +100 ms){3}\n {2}preset 100( +±11 ms){3}$/m);
  assert.not.match(at(46), 'more columns');
  assert.match(at(38), /for details and more\scolumns/);
  assert.is(headsOf(renderAnswers([ANSWER], { width: 38, explain: true })), 'abcd');
  assert.is(at(24).match(/^name/gm).length, 2);
});

test('a ranking fits the usual widths of terminals', () => {
  const names = ['default', 'community_probabilities_complex_memory', 'betweenness_weighted'];
  const samples = names.map((algorithm, at) =>
    sampleOf(
      algorithm,
      [9, 12, 10, 14, 11].map((rounds) => rounds + at),
    ),
  );
  const answers = createComparisonAnswers(compare(samples), spellFlag);
  for (const width of [80, 100, 120]) {
    const text = renderAnswers(answers, { width });
    assert.ok(widest(text) <= width, text);
    assert.is(text.match(/^ *rank /gm).length, 1, text);
  }
});

test('a long ranking is one table with a line per row, within 120 columns', () => {
  const answers = createComparisonAnswers(compare(manyAlgorithms(28)), spellFlag);
  for (const width of [undefined, 120, 200]) {
    const [_headline, table, notes] = renderAnswers(answers, { width }).split('\n\n');
    const lines = table.split('\n');
    assert.is(lines.length, 3 + 28);
    assert.ok(widest(table) <= 120, table);
    assert.match(lines[0], /^ *rank +algorithm +rounds +busiest +speed-up +must know$/);
    assert.match(table, /_01 +3\.33 ±0\.86 +3\.0 +2\.85 \(\S+ to \S+\) +the whole graph$/m);
    assert.match(notes, 'Use --explain for details and more columns.');
  }
  for (const width of [80, 100]) assert.ok(widest(renderAnswers(answers, { width })) <= width);
  assert.match(renderAnswers(answers, { explain: true }), /\bp +wins +SD +median\b/);
});

test('a column of dashes has neither a header nor a definition', () => {
  const [answer] = createComparisonAnswers(compare(manyAlgorithms(3, [...'abc'])), spellFlag);
  const text = renderAnswers([{ ...answer, tables: [answer.tables[0]] }], { explain: true });
  assert.match(text, /^algorithm +speed-up +min +max /m);
  assert.not.match(text, /^rank: /m);
  assert.not.match(renderAnswers([{ ...answer, tables: [answer.tables[0]] }]), 'more columns');
});

test('a second answer does not repeat the sentences of the first', () => {
  assert.is(renderAnswers([ANSWER, ANSWER]).split('A warning.').length, 2);
});

test.run();
