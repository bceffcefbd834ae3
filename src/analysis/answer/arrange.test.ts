import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { arrangeTable, sortTables } from './arrange.ts';
import { textCell } from './format.ts';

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

test('a secondary table comes last', () => {
  const tables = [{ title: 'a', isSecondary: true }, { title: 'b' }, { title: 'c' }];
  assert.equal(
    sortTables({ tables }).map(({ title }) => title),
    ['b', 'c', 'a'],
  );
});

test.run();
