import { readFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { readGraph, simulate } from '../../apps/library/index.ts';
import { render, spellOption } from '../../base/errors/index.ts';
import { toGraphResource } from '../../graph/formats/index.ts';
import { planResources } from '../plan/index.ts';
import { openStrategies } from '../plugins/index.ts';
import { parseResources } from '../requests/index.ts';

const FRIENDS = readFileSync('testing/data/networks/friends.csv', 'utf8');
const friends = await readGraph(FRIENDS, 'friends.csv');

/** Returns a path whose nodes n0, n1 … have these names. */
async function named(name: string, names: string[]) {
  const path = names.slice(1).map((_, at) => `n${at} n${at + 1}\n`);
  const source = await readGraph(path.join(''), `${name}.txt`);
  const texts = new Map(names.map((text, at) => [`n${at}`, text]));
  return { ...source, labels: { all: 'yes' }, attributes: new Map([['name', texts]]) };
}

/** Plans a Simulation with these fields, in YAML. Returns its plan, or else the problem. */
async function planned(fields: string, ...graphs: Awaited<ReturnType<typeof readGraph>>[]) {
  const yaml = `{apiVersion: gossip.io/v1, kind: Simulation, metadata: {name: s},
  spec: {graphSelector: {matchLabels: {all: "yes"}}, seed: 1, ${fields}}}`;
  const { simulations } = await parseResources(
    [{ name: 's.yaml', content: Buffer.from(yaml) }],
    1e6,
  );
  const { planned, problems } = await planResources({
    resources: {
      graphs: graphs.map((graph) => ({ ...graph, labels: { all: 'yes' } })),
      simulations,
    },
    strategies: openStrategies(),
  });
  return { ...planned[0], problem: problems[0]?.error.message };
}

test('a rumor starts at all named nodes, in the fast and the general loop', async () => {
  for (const fanOut of [1, 2]) {
    const options = { start: 'source', source: ['fay', 'bob'], seed: 1, fanOut } as const;
    const { rounds, rows } = await simulate(friends, { ...options, repetitions: 2, rounds: true });
    for (const run of rounds) assert.equal([...run[0]], [1, 0, 1, 1, 1, 0]);
    assert.equal([rows[0].source, rows[0].sources], ['bob,fay', 2]);
  }
});

test('the same nodes give the same simulation, however they are named', async () => {
  const graph = await named('g', ['ann', 'bob', 'cid']);
  const ids = new Set();
  for (const source of ['"ann,cid"', '[cid, ann]', '"n2, n0, ann"', '[n0, cid], sources: 2']) {
    const { plan, simulation } = await planned(`start: source, source: ${source}`, graph);
    assert.is(simulation.spec.source, 'n0,n2');
    ids.add(plan.id);
  }
  assert.is(ids.size, 1);
});

test('a cluster, whose graph has no names, plans the same simulation', async () => {
  const graph = await named('g', ['ann', 'bob', 'cid']);
  const fields = 'start: source, source: [ann, bob], faults: {crash: {nodes: cid, at: 2}}';
  const { plan, simulation } = await planned(fields, graph);
  assert.equal(
    plan.warnings.slice(0, 2).map((warning) => render(warning, spellOption)),
    [
      '"source": ann is the node n0, bob is the node n1',
      '"faults.crash.nodes": cid is the node n2',
    ],
  );
  const bare = await readGraph(JSON.stringify(toGraphResource(graph)), 'g.yaml');
  for (const spec of [simulation.spec, plan.spec]) {
    const resources = { graphs: [bare], simulations: [{ ...simulation, spec }] };
    const again = await planResources({ resources, strategies: openStrategies() });
    assert.is(again.planned[0].plan.id, plan.id);
  }
});

test('a list never reads as a label with a comma, nor a name as a keyword', async () => {
  const graph = await readGraph('source,target\na,b\nb,"a,b"\nb,random\n', 'g.csv');
  const withName = { ...graph, attributes: new Map([['name', new Map([['random', 'ray']])]]) };
  for (const [source, expected] of [
    ['"a,b"', { node: 2 }],
    ['[a, b]', { nodes: [0, 1] }],
    ['ray', { node: 3 }],
    ['[random]', 'random'],
  ]) {
    const { plan } = await planned(`start: source, source: ${source}`, withName);
    assert.equal(plan.graphs[0].start.source, expected);
  }
});

test('refuses names that do not mean one node', async () => {
  const graph = await named('g', ['anna', 'bob', 'bob']);
  const other = await named('h', ['cid', 'anna']);
  for (const [fields, problem, ...more] of [
    ['start: source, source: "anna,ana"', /"source" ana is not a node .* nearest name is "anna"/],
    ['start: source, source: ","', /"source" , is not a node/],
    ['start: source, source: bob', /"source" bob names 2 nodes .* ids are "n1", "n2"/],
    ['start: source, source: [n0, n1], sources: 3', /n0,n1 selects 2 nodes, but "sources" is 3/],
    ['source: zoe', /"source" is set to zoe, but "start" is "random"/],
    ['faults: {crash: {nodes: [zoe], at: 1}}', /"faults.crash.nodes": zoe is not a node/],
    ['start: source, source: anna', /"source" refers to n0 in g, but to n1 in h/, other],
  ] as const) {
    assert.match((await planned(fields, graph, ...more)).problem, problem);
  }
});

test('one value is a list of one', async () => {
  for (const fields of [
    'algorithm: weighted_factor_memory, factor: [2.5], priorPartnerFactor: [0.2]',
    'algorithm: betweenness_community_probabilities, weightingParamA: [0.2]',
    'start: source, source: [bob], faults: {pause: {nodes: [ann], from: 1, until: 3}}',
    'pod: {tolerations: [{key: a}], imagePullSecrets: [{name: b}]}',
  ]) {
    const list = await planned(fields, friends);
    const one = await planned(fields.replace(/[[\]]/g, ''), friends);
    assert.is(one.plan.id, list.plan.id);
    assert.equal(one.simulation.deployment, list.simulation.deployment);
  }
  const messageOf = (fields: string) => planned(fields, friends).catch(({ message }) => message);
  assert.match(await messageOf('factor: 0'), /spec\.factor: Too small/);
  assert.match(await messageOf('pod: {tolerations: {kay: a}}'), /tolerations\.kay: .*mean key\?/);
});

test.run();
