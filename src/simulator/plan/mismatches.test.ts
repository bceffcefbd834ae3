import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { messageKey } from '../../base/errors/index.ts';
import { registryOfValues } from '../../base/plugins/registry.ts';
import type { Settings } from '../../base/schema/record.ts';
import { STRATEGY } from '../../strategies/algorithms.ts';
import uniform from '../../strategies/builtin/default.ts';
import { createStrategies } from '../model/strategies.ts';
import { parseRequest } from '../requests/parse-request.ts';
import { parseResources } from '../requests/resources.ts';
import { plainSimulation } from '../requests/simulation.ts';
import { planResources } from './plan-resources.ts';

/** Returns a graph in node-link JSON. Edges are [source, target, weight], and `node` has the attributes of each node. */
function nodeLink(edges: readonly number[][], node: object = {}): string {
  const ids = new Set(edges.flatMap((edge) => edge.slice(0, 2)));
  return JSON.stringify({
    nodes: Array.from(ids, (id) => ({ id, ...node })),
    links: edges.map(([source, target, weight]) => ({ source, target, weight })),
  });
}

const triangle = (first: number, weight?: number) => [
  [first, first + 1, 1],
  [first + 1, first + 2, 1],
  [first, first + 2, ...(weight === undefined ? [] : [weight])],
];
const GRAPHS: Record<string, string> = {
  good: nodeLink(triangle(0, 1), { age: 1 }),
  tree: nodeLink([
    [0, 1],
    [1, 2],
  ]),
  twins: nodeLink([...triangle(0, 1), ...triangle(3, 1)]),
  negative: nodeLink(triangle(0, -1)),
  gap: nodeLink(triangle(0)),
  cut: nodeLink([...triangle(0, 1), ...triangle(3, 1), [2, 3, 0]]),
};
const strategies = createStrategies(
  registryOfValues(STRATEGY, 'strategies', [['aged', { ...uniform, attributes: ['age'] }]]),
);

async function plan(names: readonly string[], settings: Settings, baseline?: string) {
  const files = names.map((name) => ({ name: `${name}.json`, content: Buffer.from(GRAPHS[name]) }));
  const { graphs } = await parseResources(files, 1e6);
  const { planned, warnings, problems } = await planResources({
    resources: { graphs, simulations: [plainSimulation('s', '')] },
    request: parseRequest({ seed: 1, ...settings }),
    strategies,
    baseline,
  });
  return {
    plans: planned.map((row) => row.plan),
    warnings: warnings.map(messageKey),
    problems: problems.map(({ error }) => error.message),
  };
}

const CASES: [algorithm: string, graph: string, reason: string, settings?: Settings][] = [
  ['hub_score_weighted', 'tree', 'bipartite'],
  ['eigenvector_weighted', 'twins', 'not unique', { connect: 'none' }],
  ['edge_weighted', 'tree', 'no numeric attributes'],
  ['edge_weighted', 'gap', 'has none'],
  ['edge_weighted', 'negative', 'the weight -1'],
  ['edge_weighted', 'cut', 'the weight 0'],
  ['edge_weighted', 'twins', 'the edges added', { connect: 'edges' }],
  ['aged', 'tree', 'no numeric node attribute "age"'],
];
for (const [algorithm, graph, reason, settings] of CASES) {
  test(`leaves out ${algorithm} on ${graph}, and plans it as if that graph were not given`, async () => {
    const both = await plan(['good', graph], { ...settings, algorithm: ['default', algorithm] });
    assert.equal(both.problems, []);
    assert.is(both.plans[0].graphs.length, 2);
    assert.is(both.plans[1].id, (await plan(['good'], { ...settings, algorithm })).plans[0].id);
    assert.is(both.warnings.length, 1);
    assert.match(both.warnings[0], `${algorithm} is left out on ${graph} (`);
    assert.match(both.warnings[0], reason);
  });
}

test('a graph on which no algorithm can run is an error', async () => {
  for (const algorithm of ['edge_weighted', ['edge_weighted', 'hub_score_weighted']]) {
    const { problems, warnings } = await plan(['good', 'tree'], { algorithm });
    assert.match(problems[0], 'edge_weighted needs the numeric attribute "weight"');
    assert.equal(warnings, []);
  }
});

test('a problem that is not due to the algorithm stays an error', async () => {
  const settings = {
    algorithm: ['default', 'aged'],
    clock: { rate: [1, 'height'] },
    schedule: 'asynchronous',
  };
  const { problems, warnings } = await plan(['good'], settings);
  assert.is(problems.length, 2);
  assert.equal(warnings, []);
});

test('the baseline must apply to some graph', async () => {
  const settings = { algorithm: ['default', 'edge_weighted'] };
  assert.equal((await plan(['good', 'tree'], settings, 'edge_weighted')).problems, []);
  const { problems } = await plan(['tree'], settings, 'EdgeWeighted');
  assert.match(problems[0], /edge_weighted.* applies to none of the graphs.*such as .*default/);
});

test('leaves out strategies that pick the highest weight unless both nodes speak, with one notice', async () => {
  const { plans, warnings, problems } = await plan(['good', 'tree'], {
    algorithm: ['default', 'overdue', 'timetable'],
    protocol: ['push', 'pull', 'push-pull'],
  });
  assert.equal(problems, []);
  assert.equal(
    plans.map(({ protocol, algorithm }) => `${protocol.name} ${algorithm.name}`),
    [
      'push default',
      'pull default',
      'push-pull default',
      'push-pull overdue',
      'push-pull timetable',
    ],
  );
  assert.is(warnings.length, 1);
  assert.match(warnings[0], 'overdue and 1 similar algorithm are left out with push, pull (');
});

test('a single algorithm runs with the protocols that it applies to', async () => {
  const settings = { algorithm: 'overdue', aggregate: 'mean' };
  const protocol = ['push-sum', 'flow-updating'];
  const { plans, warnings } = await plan(['good'], { ...settings, protocol });
  assert.equal(
    plans.map(({ spec }) => spec.protocol),
    ['flow-updating'],
  );
  assert.match(warnings[0], 'overdue is left out with push-sum (');
});

test('a protocol that leaves nothing to run is one error, whose fixes work', async () => {
  const settings = { algorithm: 'overdue', protocol: 'push' };
  const { problems, warnings } = await plan(['good', 'tree'], settings);
  assert.is(problems.length, 1);
  assert.match(problems[0], /both nodes send.*push-pull.*default/);
  assert.equal(warnings, []);
  for (const fix of [{ protocol: 'push-pull' }, { algorithm: 'default' }])
    assert.equal((await plan(['good'], { ...settings, ...fix })).problems, []);
});

test('the baseline must apply to some protocol', async () => {
  const settings = { algorithm: ['default', 'overdue'], protocol: 'pull' };
  const { problems } = await plan(['good'], settings, 'overdue');
  assert.match(problems[0], /overdue.* applies to none of the protocols.*such as .*default/);
});

test.run();
