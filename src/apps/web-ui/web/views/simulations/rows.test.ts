import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  type Faceted,
  filterGraphs,
  filterRows,
  findFacets,
  getFacetSelection,
  parseSort,
  sortBy,
  sortParam,
  sortRows,
  withFacetSelection,
  withRemarks,
} from './rows.ts';

function row(name: string, fields: Partial<ReturnType<typeof plain>> = {}) {
  return { ...plain(name), ...fields };
}

function plain(name: string) {
  return {
    folder: `${name}-00000001`,
    name,
    algorithm: 'default',
    graphs: ['karate'],
    seed: 7n as bigint | undefined,
    finished: 30,
    timestamp: '2026-01-01-00-00-00',
    fields: { schedule: 'ascending' } as Record<string, string>,
  };
}

const names = (rows: readonly { name: string }[]) => rows.map(({ name }) => name);

test('a filter matches rows that contain all its words in any field, ignoring case', () => {
  const rows = [
    row('club', { algorithm: 'weighted_factor' }),
    row('net', { graphs: ['Gnutella', 'ring'], seed: 1234n }),
    row('old', { seed: undefined, fields: { schedule: 'random' } }),
  ];
  for (const [filter, expected] of [
    ['schedule=random', ['old']],
    ['schedule=rand', []],
    ['seed 1234', ['net']],
    ['seed 23', []],
    ['strategy=Weighted_Factor graph=karate', ['club']],
    ['constructor=a', []],
    ['', ['club', 'net', 'old']],
    ['  ', ['club', 'net', 'old']],
    ['CLUB', ['club']],
    ['factor karate', ['club']],
    ['karate factor', ['club']],
    ['gnutella 234', ['net']],
    ['undefined', []],
    ['karate gnutella', []],
    ['00000001 old', ['old']],
  ] as const) {
    assert.equal(names(filterRows(rows, filter)), expected, filter);
  }
});

test('sorts by each column, numbers as numbers, in both directions', () => {
  const rows = [
    row('b', { seed: 10n, finished: 9, graphs: ['z'], timestamp: '2026-02-01-00-00-00' }),
    row('a', { seed: 9n, finished: 100, graphs: ['y'], algorithm: 'x' }),
    row('c', { seed: undefined, finished: 10, graphs: ['a', 'b'], algorithm: 'e' }),
  ];
  for (const [sort, expected] of [
    ['name', 'abc'],
    ['-name', 'cba'],
    ['seed', 'cab'],
    ['-seed', 'bac'],
    ['runs', 'bca'],
    ['graphs', 'cab'],
    ['algorithm', 'bca'],
    ['began', 'acb'],
    ['-began', 'bac'],
  ] as const) {
    assert.is(names(sortRows(rows, parseSort(sort))).join(''), expected, sort);
  }
  assert.equal(names(rows), ['b', 'a', 'c'], 'the rows given stay as it is');
});

test('the URL contains the sort order, except for the default', () => {
  for (const text of ['name', '-name', 'began', 'runs', '-seed']) {
    assert.is(sortParam(parseSort(text)), text);
  }
  for (const text of [null, '', '-began', 'color', '__proto__', '-', '--name', 'name\n']) {
    assert.is(sortParam(parseSort(text)), '', String(text));
  }
});

test('a second click on a column reverses the order', () => {
  const usual = parseSort(null);
  assert.is(sortParam(sortBy('began', usual)), 'began');
  assert.is(sortParam(sortBy('name', usual)), 'name');
  assert.is(sortParam(sortBy('name', parseSort('name'))), '-name');
  assert.is(sortParam(sortBy('runs', usual)), '-runs');
});

test('a filter selects the graphs that it names, and otherwise all', () => {
  const graphs = ['karate', 'Kite', 'ring-20'];
  for (const [filter, expected] of [
    ['graph=kite', ['Kite']],
    ['default KITE', ['Kite']],
    ['ring', ['ring-20']],
    ['kite karate', ['karate', 'Kite']],
    ['rate ring', ['ring-20']],
    ['default', graphs],
    ['', graphs],
  ] as const) {
    assert.equal(filterGraphs(row('karate-kite', { graphs }), filter), expected, filter);
  }
});

test('a filter finds the words below the name of a row', () => {
  const remembering = (name: string, factor: string) => ({
    ...row(name, { algorithm: 'default_memory', fields: { prior_partner_factor: factor } }),
    search: name === 'weak' ? '0123456789abcdef' : '',
  });
  const rows = withRemarks([
    row('cold'),
    row('warm', { fields: { running_for: '40' } }),
    remembering('weak', '0.5'),
    remembering('strong', '0.001'),
  ] as never);
  assert.equal(names(filterRows(rows, 'Running')), ['warm']);
  assert.match(rows[3].remarks[0], 'factor');
  assert.equal(names(filterRows(rows, rows[3].remarks[0])), ['strong']);
  assert.equal(names(filterRows(rows, 'best')), ['weak']);
});

test('a filter ignores accents', () => {
  const rows = [row('swiss', { graphs: ['zurich'], fields: { source: 'Genève' } }), row('club')];
  for (const filter of ['Zürich', 'source=geneve'])
    assert.equal(names(filterRows(rows, filter)), ['swiss'], filter);
});

test.run();

const ONE: Faceted = {
  algorithm: 'default',
  graphs: ['karate'],
  fields: { schedule: 'ascending', start: 'random', tolerance: '0.1', 'graph karate': 'a' },
};

test('offers strategy, graph and other fields that differ', () => {
  const other = { ...ONE, algorithm: 'b', fields: { ...ONE.fields, schedule: 'random' } };
  assert.equal(findFacets([ONE, other]), [
    { name: 'strategy', values: ['b', 'default'], texts: ['b', 'default'] },
    {
      name: 'schedule',
      values: ['ascending', 'random'],
      texts: ['ascending schedule', 'random schedule'],
    },
  ]);
  assert.equal(findFacets([ONE, ONE]), []);
  assert.equal(findFacets([ONE, { ...ONE, fields: { ...ONE.fields, tolerance: '1' } }]), []);
});

test('offers and selects faults, and settings at their defaults', () => {
  const all = [
    row('plain'),
    row('lossy', { fields: { faults: 'loss 0.1', protocol: 'push' }, faults: ['10 % loss'] }),
  ];
  assert.equal(findFacets(all), [
    { name: 'protocol', values: ['push', 'push-pull'], texts: ['push', 'push-pull'] },
    { name: 'faults', values: ['loss_0.1', 'none'], texts: ['10 % loss', 'no faults'] },
  ]);
  assert.equal(filterRows(all, 'faults=loss_0.1'), [all[1]]);
  assert.equal(filterRows(all, 'protocol=push-pull'), [all[0]]);
});

test('filters timed simulations and those in rounds by their kind', () => {
  const all = [row('plain'), row('timed', { isTimed: true })];
  assert.equal(findFacets(all)[0].values, ['rounds', 'timed']);
  assert.equal(filterRows(all, 'kind=timed'), [all[1]]);
});

test('changes one field of a filter and keeps the other words', () => {
  const filter = withFacetSelection('club graph=karate', 'strategy', 'default');
  assert.is(filter, 'club graph=karate strategy=default');
  assert.is(getFacetSelection(filter, 'graph'), 'karate');
  assert.is(getFacetSelection(filter, 'schedule'), '');
  assert.is(withFacetSelection(filter, 'graph', ''), 'club strategy=default');
  assert.is(withFacetSelection('', 'graph', 'ring'), 'graph=ring');
});

test('a filter ignores accents', () => {
  const rows = [row('swiss', { graphs: ['zurich'], fields: { source: 'Genève' } }), row('club')];
  for (const filter of ['Zürich', 'source=geneve'])
    assert.equal(names(filterRows(rows, filter)), ['swiss'], filter);
});

test.run();
