import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { describeConditions, filterOverview } from './search-rows.ts';

const search = (id: string, conditions: string[], headline = 'untold is fastest') => ({
  id,
  graph: 'servers',
  conditions,
  command: 'gossip best servers.yaml',
  headline,
});

const row = (algorithm: string, search: string) => ({
  folder: `${algorithm}-${search}`,
  name: algorithm,
  algorithm,
  graphs: ['servers'],
  seed: 1n,
  finished: 30,
  timestamp: '',
  fields: {},
  faults: [],
  isTimed: false,
  tableFiles: {},
  search,
});

test('a filter finds a search together with its finalists', () => {
  const searches = [search('a', ['running for: 40']), search('b', [], 'timetable is fastest')];
  const rows = [row('untold', 'a'), row('overdue', 'a'), row('timetable', 'b'), row('overdue', '')];
  for (const [filter, expected] of [
    ['running', 'a untold-a overdue-a'],
    ['overdue', 'a overdue-a overdue-'],
    ['strategy=timetable', 'b timetable-b'],
    ['untold', 'a untold-a'],
    ['nothing', ''],
  ]) {
    const found = filterOverview(filter, searches, rows, ({ headline }) => headline);
    const names = [
      ...found.searches.map(({ id }) => id),
      ...found.rows.map(({ folder }) => folder),
    ];
    assert.is(names.join(' '), expected, filter);
  }
});

test('finished searches that would read the same are numbered', () => {
  const all = [
    search('a', ['seed 1'], ''),
    search('b', ['seed 1']),
    search('c', ['seed 2']),
    search('d', ['seed 1']),
  ];
  assert.equal(
    all.map((listed) => describeConditions(listed, all)),
    [
      'seed 1',
      'seed 1 · search 2 of 2 with these settings, the latest',
      'seed 2',
      'seed 1 · search 1 of 2 with these settings',
    ],
  );
});

test.run();
