import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { headText } from './answer.ts';
import { arrangeTable, condenseTable, sortTables } from './arrange.ts';
import { EMPTY_CELL, numberCell, PLAIN, textCell } from './format.ts';

function tableOf(names, outcomes, deciding = []) {
  const columns = outcomes.map((id) => ({ id, label: id, type: 'number', priority: 3 }));
  return {
    title: '',
    deciding,
    columns: [{ id: 'd', label: 'd', type: 'name', priority: 1 }, ...columns],
    rows: names.map((name) =>
      [name, ...outcomes.map((id) => `${id} ${name}`)].map((text) => textCell(text)),
    ),
  };
}

const linesOf = ({ columns, rows }) => [
  columns.map(({ label }) => label).join('|'),
  ...rows.map((cells) => cells.map(({ text }) => text).join('|')),
];

const OUTCOMES = ['mean', 'load', 'late', 'lost'];

test('the deciding outcomes follow the names, and the first one is never dropped', () => {
  const table = arrangeTable(tableOf(['4'], OUTCOMES, ['lost', 'load']));
  assert.equal(linesOf(table), ['d|lost|load|mean|late', '4|lost 4|load 4|mean 4|late 4']);
  assert.equal(
    table.columns.map(({ priority }) => priority),
    [1, 1, 3, 3, 3],
  );
});

test('a table is transposed only if it is too wide, and then fits', () => {
  const table = tableOf(['4', '8'], OUTCOMES, ['lost']);
  assert.equal(
    [33, 32, 20, 19].map((width) => arrangeTable(table, width).transposed !== undefined),
    [false, true, true, false],
  );
  assert.equal(linesOf(arrangeTable(table, 30)).slice(0, 3), [
    'd|4|8',
    'lost|lost 4|lost 8',
    'mean|mean 4|mean 8',
  ]);
  assert.is(arrangeTable(table, 30).transposed[0].id, 'lost');
});

/** Returns a table of one row, in which every column announces intervals. */
function announcing(cells) {
  const column = (label) => ({ id: label, label, hint: '95 % CI', type: 'number', priority: 1 });
  return {
    title: 'Means (95 % CI)',
    columns: Object.keys(cells).map(column),
    rows: [Object.values(cells)],
  };
}

test('a column of dashes is left out, but not one whose cells say why they have no value', () => {
  const table = announcing({
    dash: EMPTY_CELL,
    bound: textCell('≥12', [], null),
    unfinished: textCell('-', ['0 of 5 runs'], null),
    alike: numberCell(3, PLAIN, { low: 3, high: 3 }),
  });
  const { title, columns } = arrangeTable(table);
  assert.equal([title, ...columns.map(headText)], ['Means', 'bound', 'unfinished', 'alike']);
});

test('only a column that prints intervals announces them', () => {
  const mean = numberCell(5, PLAIN, { low: 4, high: 6 });
  const table = announcing({
    mean,
    partial: { value: null, text: mean.text, lines: mean.lines },
    time: numberCell(5, { dimension: 'time' }, { low: 4, high: 6 }),
    hidden: { ...numberCell(5), interval: mean.interval },
  });
  const { title, columns } = arrangeTable(table);
  assert.is(title, 'Means (95 % CI)');
  assert.equal(
    columns.filter(({ hint }) => hint).map(({ id }) => id),
    ['mean', 'partial', 'time'],
  );
});

test('a condensed table writes only symmetric intervals with ±', () => {
  const table = announcing({
    mean: numberCell(5.4, PLAIN, { low: 5.2, high: 5.6 }, ['97 % delivered']),
    large: numberCell(2000, PLAIN, { low: 1900, high: 2100 }),
    ratio: numberCell(2, PLAIN, { low: 1, high: 4 }),
    alike: numberCell(3, PLAIN, { low: 3, high: 3 }),
  });
  assert.is(
    linesOf(condenseTable(table, () => true))[1],
    '5.40 ±0.20 (97 % delivered)|2000 ±100|2.00 (1.00 to 4.00)|3.00 (all alike)',
  );
});

test('a secondary table comes last', () => {
  const tables = [{ title: 'a', isSecondary: true }, { title: 'b' }, { title: 'c' }];
  assert.equal(
    sortTables({ tables }).map(({ title }) => title),
    ['b', 'c', 'a'],
  );
});

test.run();
