import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesBelow, gossip, inFolder } from '../../../apps/cli/command.fixture.ts';
import { simulate } from '../../../apps/library/index.ts';
import { SHIPPED_REGIONS } from '../../../model/time/regions.ts';
import { openStrategies } from '../../plugins/index.ts';
import { parseResources, plainSimulation, planResources, simulationSpec } from '../index.ts';
import { readLatencyTables } from './read-regions.ts';

/** Plans flooding on a file. Returns the plan, or throws its first problem. */
async function planOf(name: string, text: string, fields: object) {
  const { graphs } = await parseResources([{ name, content: Buffer.from(text) }], 1e6);
  const plain = plainSimulation('s', 'test');
  const spec = simulationSpec.parse({ ...plain.spec, protocol: 'flood', seed: 1, ...fields });
  const resources = { graphs, simulations: [{ ...plain, spec }] };
  const { planned, problems } = await planResources({ resources, strategies: openStrategies() });
  if (problems.length > 0) throw problems[0].error;
  return planned[0].plan;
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
    ['g.txt', PATH, 'edges', /have no numbers/],
    ['g.txt', PATH, 'distance', /attributes latitude and longitude/],
    ['g.gml', gml('lat 1 lon 2', 'lat 1'), 'distance', /longitude.*node "1".*has none/],
    ['g.gml', gml('lat 1 lng 2', 'lat 91 lng 2'), 'distance', /node "1".*has 91/],
    ['g.gml', gml('region "eastus"', 'region "mars"'), 'regions', /node "1".*"mars".*East US/],
    ['g.gml', gml('region "eastus"', ''), 'regions', /node "1" of the graph g has no region/],
    ['g.txt', PATH, 'regions:eastus,mars', /unknown region "mars": choose from East US, West/],
    ['g.txt', PATH, 'regions:eastus,East US', /East US is named twice/],
    ['g.txt', PATH, 'package.json', /only the command line and studies can name a file/],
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

const tableOf = (text: string) =>
  inFolder({ 't.csv': text }, async (folder) => {
    const tables = await readLatencyTables(
      't.csv',
      (path) => join(folder, path),
      () => {},
    );
    return tables.get('t.csv');
  });

test('reads a table in each of its forms', async () => {
  for (const text of [
    'from,to,ms\na,b,42.5\n',
    'a,b,42.5\nB,A,42.5\n',
    'a b 42.5ms\n',
    'Latencies,,,\n,,,\nfrom,,to,ms\na,,b,42.5\n',
    '\uFEFFlatency (ms);source;target\r\n42,5;a;b\r\n',
    ',from,to,ms\n0,a,b,42.5\n',
    ',a,b\na,,42.5\nb,,\n',
    'region\ta\tb\nb\t42.5\t-\na\t1\t42.5\n',
  ])
    assert.equal(
      await tableOf(text),
      {
        names: ['a', 'b'],
        ms: [
          [1, 42.5],
          [42.5, 1],
        ],
      },
      text,
    );
  const { ms } = await tableOf('from,a,b,c\na,0,1,2\nb,3,4,5\nc,6,7,8\n');
  assert.equal(ms, [
    [0, 1, 2],
    [3, 4, 5],
    [6, 7, 8],
  ]);
});

test('says what is wrong with a table, and where', async () => {
  const many = Array.from({ length: 101 }, (_, region) => `r${region},r${region},1\n`).join('');
  for (const [text, problem] of [
    ['', /empty: write rows of from,to,ms/],
    ['from,to,ms\n', /has no latencies/],
    ['1,2\n3,4\n', /no table of latencies/],
    ['a,b,5\nb,c,6\n', /no latency between "a" and "c"/],
    ['a,b,5\na,c,-6\n', /t.csv, line 2.*from "a" to "c" is "-6"/],
    ['a,b,5\na,b,6\n', /t.csv, line 2.*is 6, but 5 in line 1/],
    ['a,b,"1,234"\n', /without thousands separators/],
    ['a,b,5\na,,5\n', /"" is no name/],
    ['from,to,rtt_ms\na,b,80\n', /one-way milliseconds/],
    ['from,to,latency (s)\na,b,0.08\n', /one-way milliseconds/],
    [',a,b\na,1,2\nbb,3,4\n', /line 3: the row "bb" has no column/],
    ['a,b,slow\nb,a,5\n', /line 1.*is "slow"/],
    [many, /more than 100 regions/],
  ])
    assert.match(await problemOf(tableOf(text)), problem);
});

const FLOOD = ['--protocol', 'flood', '--items', '1', '--seed', '1', '--repetitions', '1'];

/** Plays a command into a folder, and returns the row of its first run. */
async function rowOf(results: string, ...args: string[]) {
  const { code, stderr } = await gossip(...args, '--results', results);
  assert.is(code, 0, stderr);
  return JSON.parse((await gossip('results', results, '--format', 'json')).stdout)[0];
}

test('results verify and repeat after their files are gone, and after an update of the shipped table', async () => {
  for (const [name, text, latency, ms] of [
    ['g.txt', '0 1 10\n0 1 10\n1 2 5\n', 'edges', 15],
    // A quarter of the equator.
    ['g.gml', PLACES, 'distance', 50],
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
      const [one, other] = [await run('one.csv'), await run('other.csv')];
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

test.run();
