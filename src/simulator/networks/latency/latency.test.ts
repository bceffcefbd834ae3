import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesBelow, gossip, inFolder } from '../../../apps/cli/command.fixture.ts';
import { simulate } from '../../../apps/library/index.ts';
import { render, spellError } from '../../../base/errors/index.ts';
import { spellFlag } from '../../model/notation/to-flags.ts';
import { simulationSpec } from '../../model/settings.ts';
import { SHIPPED_REGIONS } from '../../model/time/regions.ts';
import { planResources } from '../../plan/index.ts';
import { openStrategies } from '../../plugins/index.ts';
import { parseResources, plainSimulation } from '../../requests/index.ts';

/** Plans flooding on a file. Returns the plan, or throws its first problem. */
async function planOf(name: string, text: string, fields: object) {
  const { graphs } = await parseResources([{ name, content: Buffer.from(text) }], 1e6);
  const plain = plainSimulation('s', 'test');
  const spec = simulationSpec.parse({ ...plain.spec, protocol: 'flood', seed: 1, ...fields });
  const resources = { graphs, simulations: [{ ...plain, spec }] };
  const { planned, problems } = await planResources({ resources, strategies: openStrategies() });
  if (problems.length > 0) throw spellError(problems[0].error, spellFlag);
  const [{ plan }] = planned;
  return { ...plan, warnings: plan.warnings.map((warning) => render(warning, spellFlag)) };
}

const problemOf = (work: Promise<unknown>) => work.then(() => 'no error', String);

/** Returns a path of nodes with these attributes, as GML. */
const gml = (...nodes: string[]) =>
  `graph [\n${nodes.map((node, id) => `node [ id ${id} ${node} ]\n`).join('')}${nodes
    .slice(1)
    .map((_, id) => `edge [ source ${id} target ${id + 1} ]\n`)
    .join('')}]\n`;
const PLACES = gml('Latitude 0 Longitude 0', 'Latitude 0 Longitude 90');
const PATH = '0 1\n1 2\n2 3\n';

test('an edge has its number, however often it is listed', async () => {
  const edges = { latency: 'edges' };
  const plan = (rows: string) => planOf('g.csv', `source,target,weight\n${rows}`, edges);
  const once = await plan('0,1,10\n1,2,0.5\n');
  assert.equal([...once.graphs[0].latency.delays], [10_000, 10_000, 500, 500]);
  const repeated = await plan('0,1,10\n1,0,10\n1,2,0.5\n1,2,0.5\n');
  assert.equal([repeated.id, repeated.warnings], [once.id, []]);
  const different = await plan('0,1,30\n1,0,10\n1,2,0.5\n');
  assert.is(different.id, once.id);
  assert.match(different.warnings[0], /between "1" and "0".*smallest.*10 ms/);
  assert.is.not((await plan('0,1,11\n1,2,0.5\n')).id, once.id);
  const listed = await planOf('g.txt', '0 1 10\n0 1 10\n1 2 0.5\n', edges);
  assert.equal(listed.graphs[0].latency, once.graphs[0].latency);
});

test('weights are still added when they are latencies too', async () => {
  const fields = { latency: 'edges', protocol: 'push-pull', algorithm: 'edge_weighted' };
  const [graph] = (await planOf('g.csv', 'source,target,weight\n0,1,10\n0,1,10\n1,2,4\n', fields))
    .graphs;
  assert.equal([graph.edgeAttributes.weight[0], graph.latency.delays[0]], [20, 10_000]);
});

test('names the edge or the node that lacks what the latency needs', async () => {
  const table = 'source,target,delay\na,b,5\nb,c,';
  for (const [name, text, latency, problem] of [
    ['g.csv', `${table}-1\n`, 'edges:delay', /between "b" and "c" of the graph g has -1/],
    ['g.csv', `${table}\n`, 'edges:delay', /between "b" and "c" of the graph g has none/],
    ['g.csv', `${table}7\n`, 'edges:ms', /only "delay".*--latency edges:delay/],
    ['g.txt', PATH, 'edges', /have no numeric attributes/],
    ['g.txt', PATH, 'distance', /attributes "latitude" and "longitude"/],
    ['g.gml', gml('lat 1 lon 2', 'lat 1'), 'distance', /longitude.*node "1".*has none/],
    ['g.gml', gml('lat 1 lng 2', 'lat 91 lng 2'), 'distance', /node "1".*has 91/],
    ['g.gml', gml('region "eastus"', 'region "mars"'), 'regions', /node "1".*"mars".*East US/],
    ['g.gml', gml('region "eastus"', ''), 'regions', /node "1" of the graph g has no region/],
    ['g.txt', PATH, 'regions:eastus,mars', /unknown region "mars": choose from East US, West/],
    ['g.txt', PATH, 'regions:eastus,East US', /East US is named twice/],
    [
      'g.txt',
      PATH,
      'package.json',
      /path of a latency table is accepted only on the command line and in studies/,
    ],
  ])
    assert.match(await problemOf(planOf(name, text, { latency })), problem);
});

test('regions have halves of the published round trips, and equal shares', async () => {
  const { spec, graphs, id } = await planOf('g.txt', PATH, {
    latency: 'regions:eastus,west-europe',
  });
  assert.is(spec.latency, 'regions:East US,West Europe');
  assert.equal([...graphs[0].latency.delays], [1000, 42_500, 43_500, 1000]);
  assert.equal([...graphs[0].latency.regionOf], [0, 0, 1, 1]);
  assert.is((await planOf('g.txt', PATH, { latency: spec.latency })).id, id);
  const named = gml('Region "Brazil South"', 'Region "west-us-2"');
  const { latency } = (await planOf('g.gml', named, { latency: 'regions' })).graphs[0];
  assert.equal([...latency.regionOf], [2, 1]);
  assert.equal([latency.delays[1], latency.delays[2]], [38_000, 60_500]);
});

test('converts the numbers of edges as their name says, unless settings do', async () => {
  for (const [column, cell, fields, ms] of [
    ['rtt_ms', '80', {}, 40],
    ['delay_s', '0.03', {}, 30],
    ['delay_s', '30 ms', {}, 30],
    ['latencyUs', '1500', {}, 1.5],
    ['RTT', '14396 us', {}, 7.198],
    ['LinkDelay', '10', {}, 10],
    ['rtt_ms', '80', { roundTrip: false }, 80],
    ['latency', '0.2', { roundTrip: true, latencyUnit: 's' }, 100],
    ['min_ms,avg_ms,jitter_ms', '1,2,3', {}, 2],
    ['min_ms,avg_ms', '1,2', { latencyColumn: 'min_ms' }, 1],
    ['weight,rtt', '80,80', {}, 40],
    ['latency', '30 ms', { latencyUnit: 's' }, 30],
    ['delay_s', '30 ms', { latencyUnit: 'ms' }, 30],
  ]) {
    const text = `source,target,${column}\na,b,${cell}\n`;
    const { graphs } = await planOf('g.csv', text, { latency: 'edges', ...fields });
    assert.is(graphs[0].latency.delays[0], 1000 * ms, text);
  }
  const titled = await planOf('g.txt', '# round trips in seconds\na b 0.1\n', { latency: 'edges' });
  assert.is(titled.graphs[0].latency.delays[0], 50_000);
  const ambiguous = planOf('g.csv', 'source,target,rtt_a,rtt_b\na,b,1,2\n', { latency: 'edges' });
  assert.match(await problemOf(ambiguous), /"rtt_a", "rtt_b".*--latency edges:rtt_a/);
  const lossy = planOf('g.csv', 'source,target,packet_loss\na,b,0.1\n', { latency: 'edges' });
  assert.not.match(await problemOf(lossy), 'edges:packet_loss');
  const { warnings, spec } = await planOf('g.txt', PATH, { latency: '50ms', roundTrip: true });
  assert.match(warnings[0], /--round-trip.*no effect with the latency 50ms/);
  assert.is(spec.roundTrip, undefined);
});

test('the unit in a cell wins over the title, and a mix with other units is refused', async () => {
  const edges = { latency: 'edges' };
  const head = '# in microseconds\nsource,target,latency\n';
  const { graphs } = await planOf('g.csv', `${head}a,b,1500 us\n`, edges);
  assert.is(graphs[0].latency.delays[0], 1500);
  const mixed = `${head}a,b,1500 us\nb,c,1500\n`;
  assert.match(await problemOf(planOf('g.csv', mixed, edges)), /plain numbers in us: write all/);
  const inMs = await planOf('g.csv', mixed, { ...edges, latencyUnit: 'ms' });
  assert.equal([...inMs.graphs[0].latency.delays], [1500, 1500, 1_500_000, 1_500_000]);
});

test('says what it assumes about the numbers of edges, and only that', async () => {
  const plan = (title: string) =>
    planOf('g.csv', `${title}source,target,latency\na,b,300\n`, { latency: 'edges' });
  const silent = await plan('');
  assert.match(
    render(silent.graphs[0].latencySummary, spellFlag),
    'taken as ms (--latency-unit), not halved (--',
  );
  const stated = await plan('# one-way times in ms\n');
  assert.match(stated.graphs[0].latencySummary, 'in ms, not halved');
  assert.is(stated.graphs[0].latencyRange, '300 ms one way');
  assert.equal([stated.warnings, stated.id], [[], silent.id]);
});

test('places nodes without coordinates on the great circle between their neighbors', async () => {
  const west = 'lat 60 lon 170';
  const east = 'lat 60 lon -170';
  const { graphs, warnings } = await planOf('g.gml', gml(west, '', east, '', ''), {
    latency: 'distance',
  });
  const { latitudes, longitudes } = graphs[0].latency;
  // atan(tan 60° / cos 10°)
  assert.equal([...latitudes], [60, 60.3783, 60, 60, 60]);
  assert.equal([...longitudes].map(Math.abs), [170, 180, 170, 170, 170]);
  assert.match(warnings[0], /3 of its 5 nodes have no coordinates.*"1", "3", "4"/);
});

test('places nodes that are named after regions, and records that only if it matters', async () => {
  const regions = {
    names: ['a', 'B 1', 'c'],
    ms: [
      [0, 1, 2],
      [1, 0, 3],
      [2, 3, 0],
    ],
  };
  const named = await planOf('g.txt', 'c a\na b-1\n', { regions });
  assert.equal(
    [[...named.graphs[0].latency.regionOf], named.spec.regions.byName],
    [[2, 0, 1], true],
  );
  assert.is((await planOf('g.txt', 'a b1\nb1 c\n', { regions })).spec.regions.byName, undefined);
  const byAttribute = await planOf('g.gml', gml('name "c"', 'name "c"', 'name "a"'), { regions });
  assert.equal([...byAttribute.graphs[0].latency.regionOf], [2, 2, 0]);
  assert.match(
    await problemOf(planOf('g.txt', 'c a\na d\n', { regions })),
    /node "d".*not a region in the latency table/,
  );
});

const FLOOD = ['--protocol', 'flood', '--items', '1', '--seed', '1', '--repetitions', '1'];

/** Executes a command into a folder, and returns the row of its first run. */
async function rowOf(results: string, ...args: string[]) {
  const { code, stderr } = await gossip(...args, '--results', results);
  assert.is(code, 0, stderr);
  return JSON.parse((await gossip('results', results, '--format', 'json')).stdout)[0];
}

const SAMPLES = fileURLToPath(new URL('../../../../testing/data/latencies', import.meta.url));
const [, ...EXPECTED] = readFileSync(join(SAMPLES, 'expected.tsv'), 'utf8').trimEnd().split('\n');

for (const [file, flags, ms, said = ''] of EXPECTED.map((line) => line.split('\t'))) {
  test(`${file}: the last delivery takes ${ms} ms, and its results verify`, () =>
    inFolder({}, async (results) => {
      const args = flags
        .split(' ')
        .map((word) => (/-a\.\w+$/.test(word) ? join(SAMPLES, word) : word));
      const { code, stderr } = await gossip('run', ...args, ...FLOOD, '--results', results);
      assert.is(code, 0, stderr);
      assert.ok(stderr.includes(said), stderr);
      const [row] = JSON.parse((await gossip('results', results, '--format', 'json')).stdout);
      assert.ok(Math.abs(row.max_ms / Number(ms) - 1) < 0.005, `${row.max_ms}`);
      assert.is((await gossip('verify', results)).stdout, '1 of 1 equal\n');
    }));
}

test('a Simulation resource has at most 100 regions, and says so', async () => {
  const names = Array.from({ length: 101 }, (_, region) => `r${region}`);
  const spec = { nodes: 4, regions: { names, ms: names.map(() => names.map(() => 1)) } };
  const resource = {
    apiVersion: 'gossip.io/v1',
    kind: 'Simulation',
    metadata: { name: 's' },
    spec,
  };
  const read = parseResources(
    [{ name: 's.yaml', content: Buffer.from(JSON.stringify(resource)) }],
    1e6,
  );
  assert.match(await problemOf(read), /at most 100 regions.*up to 2500/);
  const { rows } = await simulate({ ...spec, protocol: 'flood', repetitions: 1 });
  assert.is(rows[0].max_ms, 1);
});

test('results verify and repeat after their files are gone, and after an update of the shipped table', async () => {
  for (const [name, text, latency, ms] of [
    ['g.txt', '0 1 10\n0 1 10\n1 2 5\n', 'edges', 15],
    // A quarter of the equator.
    ['g.gml', PLACES, 'distance', 50],
    ['g.gml', gml('lat 0 lon 0', '', 'lat 0 lon 90'), 'distance', 50],
    ['g.csv', 'source,target,rtt_s\n0,1,0.08\n', 'edges', 40],
    ['g.gml', gml('name "b"', 'name "a"', 'name "a"'), 't.csv', 10],
    ['g.gml', gml('region "Japan East"', 'region "East US"'), 'regions', 85.5],
    ['g.gml', gml('region "b"', 'region "a"'), 't.csv', 9],
  ]) {
    await inFolder({ [`in/${name}`]: text, 'in/t.csv': 'a,b,7\nb,a,9\n' }, async (folder) => {
      const [inputs, first, again] = ['in', 'first', 'again'].map((one) => join(folder, one));
      const value = latency === 't.csv' ? join(inputs, latency) : latency;
      const flags = [...FLOOD, '--source', '0', '--latency', value];
      const row = await rowOf(first, 'run', join(inputs, name), ...flags);
      assert.ok(Math.abs(row.max_ms - ms) < 0.1, `${latency}: ${row.max_ms}`);
      rmSync(inputs, { recursive: true });
      SHIPPED_REGIONS.ms[6][0] += 10;
      try {
        assert.is((await gossip('verify', first)).stdout, '1 of 1 equal\n');
        await rowOf(again, 'run', '--from', join(first, readdirSync(first)[0], 'manifest.json'));
      } finally {
        SHIPPED_REGIONS.ms[6][0] -= 10;
      }
      const runs = (results: string) =>
        Object.entries(filesBelow(results)).filter(([path]) => !path.endsWith('timings.csv'));
      assert.equal(runs(again), runs(first));
    });
  }
});

test('the id has the content of a table, not its path, for flags, studies and the library', () =>
  inFolder(
    {
      'g.txt': PATH,
      'one.csv': 'a,b,7\n',
      'other.csv': 'a,b,8\n',
      'study/two.csv': ',a,b\na,1,7\nb,7,1\n',
      'study/s.yaml':
        'graphs: ../g.txt\nlatency: two.csv\nprotocol: flood\nitems: 1\nrepetitions: 1\n',
    },
    async (folder) => {
      const at = (path: string) => join(folder, path);
      const run = (table: string) =>
        rowOf(at(`${table}-results`), 'run', at('g.txt'), ...FLOOD, '--latency', at(table));
      const one = await run('one.csv');
      const other = await run('other.csv');
      assert.is.not(other.id, one.id);
      assert.is.not(other.latency, one.latency);
      assert.is((await rowOf(at('r'), 'study', at('study/s.yaml'))).id, one.id);
      const regions = {
        names: ['a', 'b'],
        ms: [
          [1, 7],
          [7, 1],
        ],
      };
      const options = { regions, protocol: 'flood', items: 1, seed: 1, repetitions: 1 };
      const [row] = (await simulate(PATH, options)).rows;
      assert.is(row.latency, one.latency);
    },
  ));

test('a membership protocol takes the latencies of the edges if every pair has one', () =>
  inFolder(
    { 'all.csv': 'a,b,10\na,c,20\nb,c,15\n', 'some.csv': 'a,b,10\na,c,20\n' },
    async (folder) => {
      const flags =
        '--latency edges --protocol flood+swim --items 1 --source a --repetitions 1 --format json';
      const run = (name) =>
        gossip('run', join(folder, name), ...flags.split(' '), '--results', folder);
      assert.is((await run('all.csv')).code, 0);
      assert.is(
        JSON.parse((await gossip('results', folder, '--format', 'json')).stdout)[0].max_ms,
        20,
      );
      assert.match(
        (await run('some.csv')).stderr,
        'gives only 2 of the 3 pairs of nodes in some a latency',
      );
    },
  ));

test("YAML's True is true, also for a parameter", () =>
  inFolder({}, async (folder) => {
    const ids = [];
    for (const value of ['true', 'True', 'TRUE']) {
      const spec = `{nodes: 8, protocol: gossipsub, parameters: {floodPublish: ${value}}, items: 1, repetitions: 1, seed: 1}`;
      const file = join(folder, 's.yaml');
      writeFileSync(
        file,
        `apiVersion: gossip.io/v1\nkind: Simulation\nmetadata: {name: s}\nspec: ${spec}\n`,
      );
      const { code, stderr } = await gossip('run', file, '--results', join(folder, 'results'));
      assert.is(code, 0, stderr);
      ids.push(/s-\w{8}/.exec(stderr.split('Results:')[1])[0]);
    }
    assert.is(new Set(ids).size, 1);
  }));

test.run();
