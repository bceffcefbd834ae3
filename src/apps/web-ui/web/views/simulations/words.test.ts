import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { exampleTitle, resultTexts } from './words.ts';

const cell = (value, ...lines) => ({ value, lines, text: lines.join(' ') });
const columns = [
  { label: 'rounds', priority: 1 },
  { label: 't99', priority: 2 },
];
const results = (...cells) => resultTexts({ columns, rows: cells.map((first) => [first, first]) });

test('shows the main outcomes, or their range', () => {
  assert.equal(results(cell(4, '4.00', '(3 to 5)')), [['rounds', '4.00']]);
  assert.equal(results(cell(10, '10.00'), cell(2.5, '2.50'), cell(4, '4.00')), [
    ['rounds', '2.50 to 10.00'],
  ]);
});

test('shows no range if the runs do not establish a value', () => {
  assert.equal(results(cell(3, '3.00'), cell(null, '≥ 9', '2 not converged')), [
    ['rounds', '≥ 9 2 not converged'],
  ]);
});

test('a title does not repeat the name of the example', () => {
  assert.is(exampleTitle('karate-default-complex-memory.yaml', 'karate'), 'default complex memory');
  assert.is(exampleTitle('default_memory.yaml', 'karate'), 'default memory');
  assert.is(exampleTitle('karate.yaml', 'karate'), 'karate');
});

test.run();
