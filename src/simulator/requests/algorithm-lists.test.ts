import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { registryOfValues } from '../../base/plugins/registry.ts';
import type { Settings } from '../../base/schema/record.ts';
import { STRATEGY } from '../../strategies/algorithms.ts';
import uniform from '../../strategies/builtin/default.ts';
import { listAlgorithmNames } from '../../strategies/name.ts';
import { createStrategies } from '../model/strategies.ts';
import { planResources } from '../plan/plan-resources.ts';
import { parseRequest } from './parse-request.ts';
import { parseResources } from './resources.ts';
import { plainSimulation } from './simulation.ts';

const { graphs } = await parseResources(
  [{ name: 'g.txt', content: Buffer.from('0 1\n1 2\n0 2\n2 3\n') }],
  1e6,
);

const MIXED = ['betweenness', 'eigenvector', 'hub_score'];
const ORIGINAL = [
  ...[
    'default',
    'weighted_factor',
    'community_probabilities',
    ...MIXED.map((measure) => `${measure}_weighted`),
    ...MIXED.map((measure) => `${measure}_community_probabilities`),
  ].flatMap((base) => [base, `${base}_memory`, `${base}_complex_memory`]),
  'community_based',
];

async function plan(settings: Settings, custom: readonly string[] = []) {
  const values = custom.map((name) => [name, uniform] as const);
  const { planned, problems } = await planResources({
    resources: { graphs, simulations: [plainSimulation('g', '')] },
    strategies: createStrategies(registryOfValues(STRATEGY, 'strategies', values)),
    request: parseRequest({ seed: 1, ...settings }),
  });
  const plans = planned.map((row) => row.plan);
  return {
    plans,
    names: plans.map(({ spec }) => spec.algorithm),
    folders: plans.map(({ folder }) => folder),
    problem: problems.map(({ error }) => error.message).join('\n'),
  };
}

test('all is the 28 algorithms of the original, and the custom ones', async () => {
  assert.is(ORIGINAL.length, 28);
  assert.equal((await plan({ algorithm: 'all' })).names, ORIGINAL);
  const { names } = await plan({ algorithm: 'All' }, ['edge_weighted']);
  assert.equal(names.slice(28), [
    'edge_weighted',
    'edge_weighted_memory',
    'edge_weighted_complex_memory',
  ]);
});

const REDRAWS: [Settings, string][] = [
  [{}, 'run'],
  [{ start: 'source' }, 'run'],
  [{ start: 'source', sources: 2 }, 'run'],
  [{ latency: '10ms' }, 'run'],
  [{ start: 'source', source: 'max-degree' }, 'graph'],
  [{ start: 'source', source: 2 }, 'graph'],
  [{ start: 'numbers' }, 'graph'],
  [{ redraw: 'graph' }, 'graph'],
];
for (const [settings, redraw] of REDRAWS) {
  test(`all with ${JSON.stringify(settings)} has the ids of the names with redraw ${redraw}`, async () => {
    const all = await plan({ ...settings, algorithm: 'all' });
    assert.is(all.folders.length, 28, all.problem);
    assert.equal(all.folders, (await plan({ ...settings, algorithm: ORIGINAL, redraw })).folders);
  });
}

test('all in a list adds what the list lacks', async () => {
  const algorithm = [
    'Baseline',
    'all',
    'community_label_propagation',
    { algorithm: 'WeightedFactor', factor: 2 },
  ];
  const { names, plans } = await plan({ algorithm });
  assert.equal(names.toSorted(), [...ORIGINAL, 'community_label_propagation'].sort());
  assert.is(
    plans.find(({ spec }) => spec.algorithm === 'weighted_factor')!.executions[0].factor,
    2,
  );
  assert.ok(plans.every(({ spec }) => spec.redraw === 'run'));
});

test('a warning that several algorithms share appears once', async () => {
  const { plans } = await plan({ algorithm: 'all', start: 'numbers', redraw: 'run' });
  assert.is(plans.flatMap(({ warnings }) => warnings).length, 1);
});

test('other spellings give the folder of the canonical name', async () => {
  const spellings = {
    Baseline: 'default',
    baseline_memory: 'default_memory',
    'Baseline-ComplexMemory': 'default_complex_memory',
    WeightedFactor: 'weighted_factor',
    WeightedFactorComplexMemory: 'weighted_factor_complex_memory',
    CommunityProbabilities: 'community_probabilities',
    'HUB-SCORE-WEIGHTED': 'hub_score_weighted',
    MyOwn: 'my_own',
  };
  const given = await plan({ algorithm: Object.keys(spellings) }, ['my_own']);
  assert.equal(given.names, Object.values(spellings));
  assert.equal(given.folders, (await plan({ algorithm: given.names }, ['my_own'])).folders);
});

test('an exact custom name wins', async () => {
  const custom = ['all', 'baseline', 'weightedfactor'];
  const { names } = await plan({ algorithm: custom }, custom);
  assert.equal(names, custom);
});

test('a custom strategy hides a newer built-in one in every spelling, and has memory', async () => {
  const spellings = ['timetable', 'TimeTable', 'time-table', 'timetable_memory'];
  for (const custom of ['timetable', 'time_table']) {
    for (const algorithm of spellings) {
      const { names, plans, problem } = await plan({ algorithm }, [custom]);
      assert.equal(names, [algorithm.endsWith('memory') ? `${custom}_memory` : custom], problem);
      assert.is(plans[0].algorithm.strategy, uniform);
    }
  }
});

test('all lists a custom strategy with a newer built-in name among the other custom ones', async () => {
  const { names } = await plan({ algorithm: 'all' }, ['mine', 'overdue']);
  assert.equal(
    names.slice(28),
    ['mine', 'overdue'].flatMap((base) => listAlgorithmNames(base)),
  );
});

test('an established strategy stays beside a custom one in another spelling', async () => {
  const algorithm = ['community_label_propagation', 'communitylabelpropagation'];
  assert.equal((await plan({ algorithm }, [algorithm[1]])).names, algorithm);
  const { problem } = await plan({ algorithm: 'EdgeWeighted' }, ['edgeweighted']);
  assert.match(problem, 'write edge_weighted or edgeweighted');
});

test('results of a hidden built-in strategy get the built-in code, never the custom one', async () => {
  for (const custom of ['timetable', 'time_table']) {
    const { load } = createStrategies(
      registryOfValues(STRATEGY, 'strategies', [[custom, uniform]]),
    );
    assert.is((await load('timetable', null)).strategy, STRATEGY.builtin.timetable);
  }
  const error = await createStrategies().load('timetable', 'a'.repeat(64)).catch(String);
  assert.match(error, 'timetable is a built-in strategy, but a custom file');
});

const REFUSALS = {
  Baseline: '"Baseline" is ambiguous: write default or baseline',
  ComplexMemory:
    'a suffix that adds memory to a strategy: use a name such as default_complex_memory',
  Memory: 'such as default_memory',
  WeigthedFactor: 'did you mean weighted_factor?',
  CommunityProbability: 'did you mean community_probabilities?',
  CommunityBasedMemory: 'has no version with memory',
  overdue_memory: 'overdue has no version with memory (it already avoids recent partners',
  TimetableComplexMemory: 'slower); use timetable',
  nonsense:
    'all except community_based, overdue, overdue_betweenness, overdue_reach, timetable, untold, untold_betweenness also',
};
for (const [algorithm, message] of Object.entries(REFUSALS)) {
  test(`explains ${algorithm}`, async () => {
    assert.match((await plan({ algorithm }, ['baseline'])).problem, message);
  });
}

test.run();
