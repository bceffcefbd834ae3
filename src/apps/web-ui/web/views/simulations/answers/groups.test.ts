import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  createGroupLink,
  describeGroupConditions,
  type Grouped,
  groupSimulations,
  groupTitle,
  mainGroups,
} from './groups.ts';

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
    faults: [],
    hasManifest: true,
    ...changes,
  };
}

const foldersOf = (all: readonly Grouped[]) =>
  groupSimulations(all).map(({ members }) => members.map(({ folder }) => folder));

test('groups simulations that differ only in their strategy', () => {
  const weighted = { schedule: 'ascending', factor: '1.5' };
  const all = [
    simulation({ algorithm: 'weighted_factor', timestamp: '2', fields: weighted }),
    simulation(),
    simulation({ algorithm: 'a', timestamp: '3', fields: { schedule: 'random', factor: '-' } }),
    simulation({ algorithm: 'b', seed: 2n }),
    simulation({ algorithm: 'c', graphs: ['ring'] }),
  ];
  assert.equal(foldersOf(all), [['default-1', 'weighted_factor-2']]);
});

test('links to whole simulations, in the order of gossip compare', () => {
  const all = ['b', 'a', 'default'].map((algorithm) =>
    simulation({ algorithm, graphs: ['x', 'y'] }),
  );
  assert.equal(groupSimulations(all).map(createGroupLink), [
    '#/compare?with=a-1&with=b-1&with=default-1',
  ]);
});

test('sorts groups by their latest simulation', () => {
  const on = (graph: string, timestamp: string) =>
    ['default', 'b'].map((algorithm) => simulation({ algorithm, timestamp, graphs: [graph] }));
  const groups = groupSimulations([...on('old', '1'), ...on('new', '3'), ...on('middle', '2')]);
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
  assert.equal(foldersOf(all), [['b-1', 'default-2']]);
});

test('omits strategies that cannot be compared with another one', () => {
  assert.equal(groupSimulations([simulation(), simulation({ timestamp: '2' })]), []);
  assert.equal(groupSimulations([]), []);
});

/** Returns simulations of two strategies with each of these fields, as separate commands would play them. */
function sweep(all: readonly Grouped['fields'][], timestamp?: string): Grouped[] {
  return all.flatMap((fields, at) =>
    ['default', 'b'].map((algorithm) =>
      simulation({
        algorithm,
        fields,
        faults: fields.faults === 'loss 0.1' ? ['10 % loss'] : [],
        folder: `${algorithm}-${at}`,
        timestamp: timestamp ?? `${at}`,
      }),
    ),
  );
}

function titlesOf(all: readonly Grouped[]): string[] {
  const groups = groupSimulations(all);
  const apart = describeGroupConditions(groups);
  return groups.map((group) => groupTitle(group, apart.get(group)));
}

test('tells groups apart by faults, protocol and fan-out', () => {
  const all = sweep([{}, { protocol: 'push', faults: 'loss 0.1' }, { fan_out: '2' }]);
  assert.equal(titlesOf(all), [
    'karate · 6 simulations by algorithm, protocol, faults, fan-out',
    'karate · 2 algorithms · fan-out 2',
    'karate · 2 algorithms · push · 10 % loss',
    'karate · 2 algorithms',
  ]);
});

test('never calls the order of a running cluster just shuffled', () => {
  const levels = ['0', '4', '40'].map((rounds) => ({ schedule: 'shuffled', running_for: rounds }));
  assert.equal(titlesOf(sweep(levels, '1')).sort(), [
    'karate · 2 algorithms · shuffled once per run · running for 0 rounds',
    'karate · 2 algorithms · shuffled once per run · running for 4 rounds',
    'karate · 2 algorithms · shuffled once per run · running for 40 rounds',
    'karate · 6 simulations by algorithm, running for',
  ]);
});

test('groups that differ only in long seeds show their first digits', () => {
  const seeded = (seed: bigint) => sweep([{}]).map((one) => ({ ...one, seed }));
  assert.equal(titlesOf([...seeded(4821937465019283n), ...seeded(7n)]), [
    'karate · 2 algorithms · seed 4821…',
    'karate · 2 algorithms · seed 7',
  ]);
});

test('ranks a simulation with faults against the same without them', () => {
  const lossy = simulation({ folder: 'a', fields: { faults: 'loss 0.1' } });
  const plain = simulation({ fields: {} });
  assert.equal(groupSimulations([lossy, plain]), [
    { differ: 'faults', members: [plain, lossy], graphs: ['karate'] },
  ]);
});

test('a sweep has all its simulations, and stands for its parts', () => {
  const all = sweep(Array.from({ length: 20 }, (_, at) => ({ faults: `loss 0.${at + 10}` })));
  const main = mainGroups(groupSimulations(all), 3);
  assert.equal(
    main.map(({ differ, members }) => [differ, members.length]),
    [['settings', 40]],
  );
});

test('other conditions form a sweep only if one command has played them', () => {
  const schedules = [{ schedule: 'ascending' }, { schedule: 'random' }];
  assert.is(titlesOf(sweep(schedules, '1'))[0], 'karate · 4 simulations by algorithm, schedule');
  assert.equal(
    groupSimulations(sweep(schedules)).map(({ differ }) => differ),
    ['strategies', 'strategies'],
  );
});

test('groups timed simulations apart from those in rounds, and names what varies in all of them', () => {
  const timed = (protocol: string, own = {}, timestamp = '1') =>
    simulation({
      folder: protocol,
      isTimed: true,
      timestamp,
      fields: { protocol, latency: '50ms', ...own },
    });
  const all = [simulation(), timed('flood'), timed('gossipsub', { d: '6', warm_up_ms: '9' }, '2')];
  assert.equal(foldersOf(all), [['flood', 'gossipsub']]);
  assert.equal(titlesOf(all), ['karate · 2 simulations by protocol']);
});

test('a parameter that one strategy has does not make a sweep', () => {
  const fields = { schedule: 'ascending', factor: '-', patience: '0.4' };
  const [group, ...others] = groupSimulations([
    simulation(),
    simulation({ algorithm: 'timetable', fields }),
  ]);
  assert.equal([groupTitle(group), others], ['karate · 2 algorithms', []]);
});

test.run();
