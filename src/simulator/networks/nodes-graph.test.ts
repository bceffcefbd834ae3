import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesBelow, gossip, inFolder, KARATE } from '../../apps/cli/command.fixture.ts';
import { slow } from '../../base/slow.fixture.ts';
import { components, degreeOf } from '../../graph/index.ts';
import { plannedSetup, planResources, withSeed } from '../plan/index.ts';
import { openStrategies } from '../plugins/index.ts';
import { parseRequest, plainSimulation } from '../requests/index.ts';

/** Returns the plan of these fields without a graph, or the message of its first problem. */
async function planOf(fields: object, mostBytes?: number) {
  const { planned, problems } = await planResources({
    resources: { graphs: [], simulations: [plainSimulation('s', 'test')] },
    strategies: openStrategies(),
    request: parseRequest({ seed: 1, ...fields }),
    maxBytes: mostBytes,
  });
  return problems[0]?.error.message ?? planned[0].plan;
}

test('a broadcast gets a connected regular graph from its seed', async () => {
  for (const [nodes, peers, degree] of [
    [201, undefined, 20],
    [7, undefined, 6],
    [2, undefined, 1],
    [50, 5, 5],
  ]) {
    const { spec, graphs } = await planOf({ nodes, peers, protocol: 'flood' });
    const { graph, name } = graphs[0].source;
    assert.equal([name, spec.peers, components(graph).count], [`${nodes}-nodes`, degree, 1]);
    for (let node = 0; node < nodes; node++) assert.is(degreeOf(graph, node), degree);
  }
  const [one, other] = await Promise.all(
    [1, 2].map((seed) => planOf({ nodes: 50, protocol: 'flood', seed })),
  );
  assert.not.equal(one.graphs[0].words, other.graphs[0].words);
  assert.equal(withSeed(one, 2).graphs, other.graphs);
  assert.is(withSeed(one, 2).id, other.id);
});

test('exchanges list the pairs only if something reads them', async () => {
  for (const [fields, edges] of [
    [{ nodes: 1_000_000, latency: '50ms' }, 0],
    [{ nodes: 10, latency: '50ms', algorithm: 'default_memory' }, 45],
    [{ nodes: 10, period: '1s', schedule: 'asynchronous', clock: { rate: 'degree' } }, 45],
    [{ nodes: 10, latency: '50ms', protocol: 'flow-updating', aggregate: 'mean' }, 45],
    [{ nodes: 10 }, 45],
  ]) {
    const plan = await planOf(fields);
    const { graph, time } = plannedSetup(plan, plan.graphs[0]);
    assert.equal([graph.nodeCount, graph.edgeCount, plan.warnings], [fields.nodes, edges, []]);
    assert.is(time?.workload.isComplete ?? false, edges === 0);
  }
});

test('in time, an update spreads from a new source in each run, unless something else is asked for', async () => {
  for (const [fields, start, redraw] of [
    [{}, 'source', 'run'],
    [{ redraw: 'graph' }, 'source', 'graph'],
    [{ source: 3 }, 'source', 'graph'],
    [{ aggregate: 'mean' }, 'random', 'run'],
    [{ start: 'numbers' }, 'numbers', 'graph'],
    [{ latency: undefined }, 'random', 'run'],
  ]) {
    const { graphs, spec } = await planOf({ nodes: 10, latency: '5ms', ...fields });
    assert.equal([graphs[0].start.kind, spec.redraw], [start, redraw]);
  }
});

test('explains graphs that cannot be', async () => {
  const flood = { protocol: 'flood' };
  assert.match(
    await planOf({ ...flood, nodes: 9, peers: 3 }),
    /even; use { peers: 4 } or { nodes: 10 }/,
  );
  assert.match(await planOf({ ...flood, nodes: 9, peers: 9 }), /from 2 to 8/);
  assert.match(await planOf({ ...flood, nodes: 10, peers: 1 }), /from 2 to 9/);
  assert.match(await planOf({ ...flood, nodes: 10_000_000 }), /at most 100000000/);
  assert.match(await planOf({ nodes: 10_001 }), /limited to 10000 nodes/);
  assert.match(await planOf({ nodes: 1000 }, 1e6), /too large to generate here/);
  assert.match(
    (await gossip('plan', KARATE, '--nodes', '9')).stderr,
    /--nodes .* karate is also given/,
  );
  const { stderr } = await gossip('plan', KARATE, '--protocol', 'flood', '--peers', '4');
  assert.match(stderr, /--peers applies only to a generated graph.*remove it/);
});

slow(test)(
  'graphs that are not stored are generated again to verify, repeat and resume',
  async () => {
    for (const [flags, edges] of [
      [['--nodes', '1100'], 604_450],
      [['--nodes', '300', '--latency', '5ms'], 44_850],
      [['--nodes', '1100', '--peers', '1000', '--protocol', 'flood', '--items', '1'], 550_000],
    ]) {
      await inFolder({}, async (folder) => {
        const [first, again] = ['first', 'again'].map((one) => join(folder, one));
        const run = [
          'run',
          ...flags,
          '--repetitions',
          '1',
          '--history',
          'none',
          '--results',
          first,
        ];
        assert.is((await gossip(...run)).code, 0);
        assert.not(Object.keys(filesBelow(first)).some((path) => path.endsWith('graph.json')));
        const [row] = JSON.parse((await gossip('results', first, '--format', 'json')).stdout);
        assert.is(row.edges, edges);
        assert.is((await gossip('verify', first)).stdout, '1 of 1 equal\n');
        const [simulation] = readdirSync(first);
        await gossip('run', '--from', join(first, simulation, 'manifest.json'), '--results', again);
        assert.is(
          filesBelow(again)[`${simulation}/runs.csv`],
          filesBelow(first)[`${simulation}/runs.csv`],
        );
        assert.is((await gossip(...run, '--resume')).code, 0);
        assert.equal(readdirSync(first), [simulation]);
      });
    }
  },
);

test('flags, studies and Simulations take nodes', () =>
  inFolder(
    {
      'study.yaml': 'nodes: [10, 20]\nrepetitions: 2\n',
      'both.yaml': `nodes: 10\ngraphs: ${KARATE}\n`,
      'simulation.yaml':
        'apiVersion: gossip.io/v1\nkind: Simulation\nmetadata: {name: s}\nspec: {nodes: 10, repetitions: 2, redraw: run, seed: 1}\n',
    },
    async (folder) => {
      async function idsOf(name: string, ...args: string[]) {
        const { code, stderr } = await gossip(...args, '--results', join(folder, name));
        assert.is(code, 0, stderr);
        return readdirSync(join(folder, name))
          .filter((one) => !one.endsWith('.json'))
          .sort()
          .map((one) => one.slice(-8));
      }
      const flags = ['--nodes', '10,20', '--repetitions', '2', '--seed', '1', '--history', 'none'];
      const ids = await idsOf('run', 'run', ...flags);
      assert.is(ids.length, 2);
      assert.equal(await idsOf('compare', 'compare', ...flags), ids);
      assert.equal(await idsOf('study', 'study', join(folder, 'study.yaml')), ids);
      assert.equal(await idsOf('resource', 'run', join(folder, 'simulation.yaml')), [ids[0]]);
      const { stderr } = await gossip('study', join(folder, 'both.yaml'));
      assert.match(stderr, /both.yaml, line 1.*karate is also given/);
    },
  ));

test('measures are those of the graph that was simulated', () =>
  inFolder({}, async (folder) => {
    const run = [
      'run',
      '--nodes',
      '11',
      '--latency',
      '5ms',
      '--repetitions',
      '1',
      '--results',
      folder,
    ];
    const measured = ['--with-measures', 'density', '--format', 'json'];
    assert.match((await gossip(...run, ...measured)).stdout, /"density": 1\b/);
    const both = await gossip(...run, ...measured, '--protocol', 'push,flood', '--peers', '4');
    assert.match(
      both.stderr,
      /11-nodes is not measured, because the name refers to several graphs/,
    );
    const rows = JSON.parse((await gossip('results', folder, ...measured)).stdout);
    assert.equal(rows.map(({ density }) => density).sort(), [0.4, 1, 1]);
  }));

test.run();
