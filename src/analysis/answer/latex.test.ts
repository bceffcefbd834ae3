import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { latexOf } from '../compare/answer.fixture.ts';
import { compare } from '../compare/index.ts';
import { latexCaption } from './latex.ts';
import { manyAlgorithms } from './ranking.fixture.ts';

test('opens and closes quotes, and escapes what LaTeX would interpret', () => {
  assert.is(
    latexCaption({ title: '"at most" 5 % ("a_b")', legend: '', setup: '' }),
    "\\caption{``at most'' 5 \\% (``a\\_\\allowbreak{}b'')}",
  );
});

const countOf = (text, part) => text.split(part).length - 1;

test('a long ranking has its intervals beside the values, and is continued without losing a row', () => {
  const latex = latexOf(compare(manyAlgorithms(60)));
  assert.ok(countOf(latex, String.raw`\begin{table}`) > 1);
  assert.is(latex.match(/ & \d+\.\d\d \$\\pm\$\d\.\d\d & /g).length, 60);
  assert.is(countOf(latex, 'Notes.'), 1);
  assert.is(countOf(latexOf(compare(manyAlgorithms(16))), String.raw`\begin{table}`), 1);
});

test('notes are under the first table to which they apply', () => {
  const latex = latexOf(compare(manyAlgorithms(3, [...'abc'])));
  const [_comments, series, ...graphs] = latex.split(String.raw`\begin{table}`);
  assert.match(series, /Notes\..*Fixed: .*geometric mean/);
  assert.not.match(series, 'rank:');
  assert.match(graphs[0], 'rank:');
  for (const table of graphs) assert.match(table, 'See also the notes under the preceding tables.');
  assert.is(countOf(latex, 'Fixed: '), 1);
});

test.run();
