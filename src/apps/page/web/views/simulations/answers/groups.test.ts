import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { type Grouped, groupsOf } from './groups.ts';

function simulation(changes: Partial<Grouped> = {}): Grouped {
  const { algorithm = 'default', timestamp = '1' } = changes;
  return {
    folder: `${algorithm}-${timestamp}`,
    algorithm,
    graphs: ['karate'],
    seed: 1n,
    finished: 30,
    timestamp,
    fields: { schedule: 'ascending', factor: '-' },
    hasManifest: true,
    ...changes,
  };
}

const foldersOf = (all: readonly Grouped[]) =>
  groupsOf(all).map(({ members }) => members.map(({ folder }) => folder));

test('groups simulations that differ only in their strategy, with default first', () => {
  const weighted = { schedule: 'ascending', factor: '1.5' };
  const all = [
    simulation({ algorithm: 'weighted_factor', timestamp: '2', fields: weighted }),
    simulation(),
    simulation({ algorithm: 'a', fields: { schedule: 'random', factor: '-' } }),
    simulation({ algorithm: 'b', seed: 2n }),
    simulation({ algorithm: 'c', graphs: ['ring'] }),
  ];
  assert.equal(foldersOf(all), [['default-1', 'weighted_factor-2']]);
});

test('sorts groups by their latest simulation', () => {
  const on = (graph: string, timestamp: string) =>
    ['default', 'b'].map((algorithm) => simulation({ algorithm, timestamp, graphs: [graph] }));
  const groups = groupsOf([...on('old', '1'), ...on('new', '3'), ...on('middle', '2')]);
  assert.equal(
    groups.map(({ graphs }) => graphs[0]),
    ['new', 'middle', 'old'],
  );
});

test('uses the newest simulation of each strategy, and only those with finished runs', () => {
  const all = [
    simulation(),
    simulation({ timestamp: '2' }),
    simulation({ algorithm: 'b' }),
    simulation({ algorithm: 'c', finished: 0 }),
    simulation({ algorithm: 'd', hasManifest: false }),
  ];
  assert.equal(foldersOf(all), [['default-2', 'b-1']]);
});

test('omits strategies that cannot be compared with another one', () => {
  assert.equal(groupsOf([simulation(), simulation({ timestamp: '2' })]), []);
  assert.equal(groupsOf([]), []);
});

test.run();
