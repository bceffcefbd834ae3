import { join } from 'node:path';
import * as fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { inFolder } from '../../apps/cli/command.fixture.ts';
import { planFromFlags } from '../../apps/cli/run/plan-from-flags.ts';
import { prepare } from '../../apps/web-ui/server/jobs/prepare.ts';
import { GossipError } from '../../base/errors/index.ts';
import { GRAPH } from '../../kubernetes/api/kinds.ts';
import { accept } from '../../kubernetes/operator/accept/accept.ts';
import { readGraphs } from '../../kubernetes/operator/accept/read-graphs.ts';
import { clientFixture } from '../../kubernetes/operator/client.fixture.ts';
import { parseRawSimulation } from '../../kubernetes/operator/simulation.ts';
import { openStrategies } from '../plugins/index.ts';
import { parseResources } from '../requests/resources.ts';
import { planResources } from './plan-resources.ts';

const NAMESPACE = 'n';
const FILE = 'all.yaml';

const graph = (name: string, spec: object) => ({
  apiVersion: 'gossip.io/v1',
  kind: 'Graph',
  metadata: { name, namespace: NAMESPACE, labels: { series: name.slice(0, 1) } },
  spec,
});
/** Graphs that are not sorted by name. */
const GRAPHS = [
  graph('path-b', { adjacencyList: ['0 1', '1 2', '2'], valueList: '3,1,2' }),
  graph('path-a', { adjacencyList: ['0 1', '1'] }),
  graph('two-parts', { adjacencyList: ['0 1', '1', '2 3', '3'] }),
  graph('alone', { adjacencyList: ['0 1', '1', '2'] }),
  graph('wrong-values', { adjacencyList: ['0 1', '1'], valueList: '1' }),
];

const simulation = (spec: object) => ({
  apiVersion: 'gossip.io/v1',
  kind: 'Simulation',
  metadata: { name: 'sim' },
  spec: { graphSelector: { matchLabels: { series: 'p' } }, seed: 7, ...spec },
});
type SimulationResource = ReturnType<typeof simulation>;

/** The outcome for a Simulation: its results folder, or the problem without its place, and the field. */
type Outcome = { readonly folder?: string; readonly problem?: string; readonly field?: string };

function outcomeOf(message: string): Outcome {
  return {
    problem: message.replace(/^(all\.yaml(, line \d+)?|Graph [a-z-]+|spec(\.algorithm)?): /, ''),
  };
}

const textOf = (resource: SimulationResource) =>
  [...GRAPHS, resource].map((one) => JSON.stringify(one)).join('\n---\n');

async function onCommandLine(resource: SimulationResource): Promise<Outcome> {
  const { error } = console;
  console.error = () => {};
  try {
    return await inFolder({ [FILE]: textOf(resource) }, async (folder) => {
      const path = join(folder, FILE);
      const flags = { jobs: 1, format: 'table' } as const;
      try {
        const [{ plan }] = await planFromFlags([path], flags);
        return { folder: plan.folder };
      } catch (error) {
        if (!(error instanceof GossipError)) throw error;
        return { ...outcomeOf(error.message.replaceAll(path, FILE)), field: error.field ?? '' };
      }
    });
  } finally {
    console.error = error;
  }
}

async function onPage(resource: SimulationResource): Promise<Outcome> {
  const files = [{ name: FILE, content: new TextEncoder().encode(textOf(resource)) }];
  const nothing = { examples: [], graphs: [], strategies: [], protocols: [], jobs: 1 };
  const preparation = await prepare({ files, ...nothing });
  return 'problems' in preparation
    ? { field: preparation.problems[0].field }
    : { folder: preparation.simulations[0].folder };
}

async function inCluster(resource: SimulationResource): Promise<Outcome> {
  const cluster = clientFixture();
  for (const one of GRAPHS) cluster.put(GRAPH, one);
  const { requested, name } = parseRawSimulation(resource);
  if (typeof requested === 'string') return outcomeOf(requested);
  const { matchLabels } = requested.spec.graphSelector;
  const selected = await readGraphs(cluster, NAMESPACE, matchLabels);
  const limits = { hosts: 100 };
  const acceptance = await accept({ name, namespace: NAMESPACE, ...requested, selected, limits });
  return acceptance.accepted
    ? { folder: acceptance.folder!(resource.spec.seed) }
    : outcomeOf(acceptance.message);
}

async function everywhere(spec: object): Promise<Outcome> {
  const resource = simulation(spec);
  const { field, ...outcome } = await onCommandLine(resource);
  // The page spells settings as the labels of its form, so only the field is the same.
  assert.equal(
    await onPage(resource),
    field === undefined ? outcome : { field },
    'the page differs',
  );
  assert.equal(await inCluster(resource), outcome, 'a cluster differs');
  return outcome;
}

const of = (series: string) => ({ graphSelector: { matchLabels: { series } } });

test('the command line, the page and a cluster make the same plan', async () => {
  const specs = [
    {},
    { algorithm: 'weighted_factor_memory', factor: [1.5, 2], priorPartnerFactor: [0] },
    { algorithm: 'CommunityProbabilities' },
    { factor: [2] },
    { graphSelector: { matchLabels: { name: 'path-b' } }, start: 'source', source: 2 },
    { ...of('t'), maxRounds: 9, visualize: true },
    of('t'),
    { ...of('t'), connect: 'edges' },
    { ...of('t'), start: 'source', source: 3 },
  ];
  const folders = new Set<string>();
  for (const spec of specs) {
    const outcome = await everywhere(spec);
    assert.ok('folder' in outcome, JSON.stringify(outcome));
    folders.add(outcome.folder);
  }
  // A field that no algorithm uses does not change the folder.
  assert.is(folders.size, specs.length - 1);
});

for (const [what, spec, words] of [
  ['an unknown algorithm', { algorithm: 'defualt' }, /did you mean default/],
  ['a parameter of no algorithm', { parameters: { depth: 1 } }, /no parameter "depth"/],
  [
    'a parameter out of bounds',
    { algorithm: 'weighted_factor', favor: 'inside', parameters: { factor: -1 } },
    /factor is -1/,
  ],
  [
    'a parameter given twice',
    { factor: [2], parameters: { factor: 3 } },
    /factor"? is also given under/,
  ],
  ['a source without neighbors', { ...of('a'), start: 'source', source: 2 }, /no neighbors/],
  ['a valueList of the wrong length', of('w'), /has 1 values/],
  ['a source that is not a node', { start: 'source', source: 9 }, /source 9 is not a node/],
  ['a source without start: source', { source: 1 }, /add "start: source"/],
] as const) {
  test(`the command line, the page and a cluster refuse ${what} alike`, async () => {
    const outcome = await everywhere(spec);
    assert.match('problem' in outcome ? outcome.problem : 'it was planned', words);
  });
}

test('the command line, the page and a cluster agree on any Simulation', async () => {
  const spec = fc.record(
    {
      algorithm: fc.constantFrom(
        'default',
        'default_memory',
        'weighted_factor',
        'betweenness_weighted',
        'no',
      ),
      graphSelector: fc.constantFrom('p', 'p', 't', 'w').map((series) => of(series).graphSelector),
      factor: fc.constantFrom([1], [1, 2], [2, 1]),
      parameters: fc.constantFrom({}, { factor: 2 }, { depth: 1 }),
      start: fc.constantFrom('values', 'numbers', 'random', 'source'),
      source: fc.constantFrom(0, 2, 'random'),
      aggregate: fc.constantFrom('minimum', 'mean'),
      maxRounds: fc.constant(5),
      orderNodes: fc.constant('name'),
    },
    { requiredKeys: [] },
  );
  await fc.assert(
    fc.asyncProperty(spec, async (fields) => {
      await everywhere(fields);
    }),
    { numRuns: 60, seed: 1 },
  );
});

test('reports all problems, and plans the other Simulations', async () => {
  const text = [
    ...GRAPHS,
    ...[{}, { algorithm: 'no' }, { source: 1 }].map((spec, i) => ({
      ...simulation(spec),
      metadata: { name: `sim-${i}` },
    })),
  ]
    .map((one) => JSON.stringify(one))
    .join('\n---\n');
  const content = new TextEncoder().encode(text);
  const resources = await parseResources([{ name: FILE, content }], 2 ** 20);
  const { planned, problems } = await planResources({ resources, strategies: openStrategies() });
  assert.equal(
    planned.map(({ plan }) => plan.name),
    ['sim-0'],
  );
  assert.equal(
    problems.map(({ simulation }) => simulation?.name),
    ['sim-1', 'sim-2'],
  );
});

test.run();
