// Files that a reader must use as a whole, or say what it left out. testing/data/readers has those that once failed.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { commandLine, gossip, inFolder, wordsOf } from '../command.fixture.ts';

const READERS = fileURLToPath(new URL('../../../../testing/data/readers', import.meta.url));
const FLOOD = '--protocol flood --items 1 --repetitions 1 --seed 1';

/** Floods, and returns the run and the messages. A word with `@` is a file: one of `files`, or else one in READERS. */
function flood(flags: string, files = {}) {
  return inFolder(files, async (folder) => {
    const results = join(folder, 'results');
    const toPath = (name) => join(name in files ? folder : READERS, name);
    const args = wordsOf(`${flags} ${FLOOD}`).map((word) =>
      word.replace(/^@(.*)/, (_, name) => toPath(name)),
    );
    const { code, stderr } = await gossip('run', ...args, '--results', results);
    const said = stderr.replace(/\s+/g, ' ');
    if (code !== 0) return { said };
    assert.is((await gossip('verify', results)).stdout, '1 of 1 equal\n');
    const [row] = JSON.parse((await gossip('results', results, '--format', 'json')).stdout);
    return { said, ms: row.max_ms, id: row.id };
  });
}

for (const [file, size, warning] of [
  ['single-peer.yaml', '4 nodes, 5 edges'],
  ['false-peer.json', '3 nodes, 2 edges'],
  [
    'second-node-list.yaml',
    '4 nodes, 5 edges',
    '"bootnodes" (line 1) has the same form as "nodes"',
  ],
  ['node-named-metadata.yaml', '4 nodes, 4 edges'],
  ['matrix-rows-by-key.json', '4 nodes, 3 edges'],
  ['isolated-vertex.json', '4 nodes, 2 edges, 2 components'],
  ['string-nodes.json', '3 nodes, 2 edges'],
  ['unlisted-node.json', '3 nodes, 2 edges', 'first in links[1]: "gw"'],
  ['repeated-id.json', '2 nodes, 1 edge', 'repeated, first in nodes[2]: "1"'],
  ['folder-with-latencies', '4 nodes, 3 edges', 'latency.json: skipped'],
]) {
  test(`${file} has ${size}`, async () => {
    const { said, ms } = await flood(`@${file}`);
    assert.ok(ms > 0, said);
    assert.match(said, size);
    if (warning) assert.match(said, warning);
    else assert.not.match(said, /left out|Remove/);
  });
}

for (const [flags, ms, text] of [
  ['@metric-per-record.json', 30, '10 to 30 ms one way'],
  ['@metric-per-record.json', 30, 'left out the numbers whose "metric" is "loss"'],
  ['@unit-per-record.json', 25.2, '0.2 to 30 ms one way'],
  ['@samples-in-record.json --latency-column samples', 30, '10 to 30 ms one way'],
  ['@negative-missing.csv', 30, 'read as not measured, such as -0.5 in line 2'],
]) {
  test(`--latency ${flags}: ${text}`, async () => {
    const run = await flood(`--nodes 3 --source 0 --latency ${flags}`);
    assert.match(run.said, text);
    assert.is(run.ms, ms);
  });
}

test('the sites beside a matrix name its rows', async () => {
  const nodes = { 'n.csv': 'node,region\np,z\nq,y\n' };
  assert.is((await flood('--node-table @n.csv --latency @sites-beside-matrix.json', nodes)).ms, 25);
});

test('a port is not the latency', async () => {
  const { said } = await flood('--nodes 3 --latency @samples-in-record.json');
  assert.match(said, /"samples" and "port" could be the latency.*use --latency-column samples/);
});

test('whole degrees are two coordinates', async () => {
  const apart = { 'n.csv': 'name,lat,lon\na,10,20\nb,30,40\n' };
  const { ms } = await flood('--node-table @n.csv --latency distance', apart);
  assert.ok(ms > 15);
  assert.is((await flood('--node-table @whole-degrees.csv --latency distance')).ms, ms);
});

test('a jitter of 0 does not suggest that there is no edge', async () => {
  const { said, ms } = await flood('@zero-jitter.csv --source a --latency edges');
  assert.is(ms, 25);
  assert.not.match(said, 'is 0');
});

test('a run uses the latencies on the edges, and names them if a flag replaces them', async () => {
  assert.is((await flood('@unused-latency.csv --source a')).ms, 400);
  const { said, ms } = await flood('@unused-latency.csv --source a --latency 50ms');
  assert.is(ms, 100);
  assert.match(said, 'to use the latencies, set --latency edges');
  for (const [header, expected] of [
    ['source,target,weight,rtt', 3],
    ['# latency in ms\nsource,target,weight,year', 3],
    ['# length of contacts in seconds\nsource,target,weight,year', 50],
    ['source,target,weight,jitter_ms', 50],
  ])
    assert.is((await flood('@g.csv', { 'g.csv': `${header}\na,b,3,6\n` })).ms, expected, header);
});

test('units and kinds in the data apply to tables and to edges, in each format', async () => {
  for (const [header, ...rows] of [
    ['latency,unit', '200,us', '0.03,s', '25,'],
    ['latency,unit', '200,us', '30000,us', '25000,us'],
    ['value,kind', '0.4,rtt', '30,one-way', '50,round trip'],
    ['value,type', '0.4,RTT', '60,RTT', '50,RTT'],
    ['rtt,round_trip', '0.2,false', '60,true', '50,'],
    ['latency,is_rtt', '0.2,0', '60,1', '50,1'],
    ['latency,latency_unit', '200,uS', '30,milli-seconds', '25,mS'],
    ['value,metric', '400,rtt_us', '30,latency_ms', '0.025,delay_s'],
  ]) {
    const lines = ['from,to', 'x,y', 'x,z', 'y,z'].map(
      (ends, at) => `${ends},${[header, ...rows][at]}`,
    );
    const [names, ...cells] = lines.map((line) => line.split(','));
    const json = JSON.stringify(
      cells.map((row) => Object.fromEntries(names.map((name, at) => [name, row[at]]))),
    );
    const files = { 't.csv': lines.join('\n'), 't.json': json, 't.yaml': json };
    for (const name of Object.keys(files)) {
      for (const flags of [
        `--nodes 3 --source 0 --latency @${name}`,
        `@${name} --source x --latency edges:${names[2]}`,
      ]) {
        const { said, ms } = await flood(flags, files);
        assert.is(ms, 25.2, `${flags} ${header}: ${said}`);
      }
    }
  }
});

test('a field that is about something else changes no latency', async () => {
  for (const [warning, ...rows] of [
    ['', 'latency,label', '10,ping', '20,ping'],
    ['', 'latency,metric', '10,delay', '20,igp'],
    ['', 'latency,rate,unit', '10,5,packets per second', '20,5,packets per second'],
    ['left out "type"', 'latency,type', '10,ping', '20,tcp'],
    ['left out "unit"', 'latency_ms,jitter,unit', '10,100,us', '20,1,ms'],
    ['left out "time_unit"', 'latency,duration,time_unit', '10,60,s', '20,60,s'],
  ]) {
    const files = {
      't.csv': `from,to,${rows[0]}\nx,y,${rows[1]}\nx,z,${rows[2]}\ny,z,${rows[2]}\n`,
    };
    for (const flags of [
      '--nodes 3 --source 0 --latency @t.csv',
      '@t.csv --source x --latency edges',
    ]) {
      const { said, ms } = await flood(flags, files);
      assert.is(ms, 20, `${flags} ${rows[0]}: ${said}`);
      assert.is(/left out "\w+"/.exec(said)?.[0] ?? '', warning);
    }
  }
  const roads = { 'g.csv': 'from,to,latency,oneway\nx,y,10,yes\nx,z,20,no\n' };
  assert.is((await flood('@g.csv --source x --latency edges', roads)).ms, 20);
});

test('only the rows of one metric are latencies, wherever they are in the file', async () => {
  const losses = 'x,y,loss,0.5,%\n'.repeat(1200);
  const files = { 't.csv': `from,to,metric,value,unit\n${losses}x,y,latency,0.02,s\n` };
  assert.is((await flood('--nodes 2 --latency @t.csv', files)).ms, 20);
  assert.is((await flood('@t.csv --latency edges', files)).ms, 20);
  const unknown = { 't.csv': files['t.csv'].replaceAll('loss,0.5,%', 'cpu,3,') };
  assert.match((await flood('--nodes 2 --latency @t.csv', unknown)).said, /line 1202: .*keep only/);
  const two = { 't.csv': 'from,to,metric,value\nx,y,dns_latency,5\nx,y,tcp_latency,9\n' };
  assert.match(
    (await flood('--nodes 2 --latency @t.csv', two)).said,
    '--latency-column dns_latency',
  );
  assert.is((await flood('--nodes 2 --latency @t.csv --latency-column tcp_latency', two)).ms, 9);
});

test('a unit that all rows share gives the same simulation as the flag', async () => {
  const files = { 'g.csv': 'from,to,latency,unit\nx,y,200,us\n' };
  const { id } = await flood('@g.csv --latency edges --latency-unit us', files);
  assert.is((await flood('@g.csv --latency edges', files)).id, id);
});

test('a negative latency on an edge is an error', async () => {
  const { said } = await flood('@g.csv --latency edges', { 'g.csv': 'from,to,latency\nx,y,-2\n' });
  assert.match(said, 'has -2');
});

test('a folder keeps a sparse graph whose name mentions latencies, and a table that is alone in it', async () => {
  const table = readFileSync(join(READERS, 'folder-with-latencies/latency.json'));
  for (const files of [
    { 'latency.json': table },
    { 'a.txt': 'a b', 'latency.txt': 'a b 1\nb c 2\nc d 3' },
  ]) {
    const { stdout } = await inFolder(files, (folder) => gossip('measure', folder));
    assert.is(Object.keys(JSON.parse(stdout)).length, Object.keys(files).length);
  }
});

// Deno does not tell a program the size of its old space.
(globalThis.Deno ? test.skip : test)('JSON that does not fit into the heap is refused', () => {
  const names = Array.from({ length: 60_000 }, (_, node) => `n${node}`);
  const files = {
    'peers.json': JSON.stringify(
      names.map((name, at) => ({ name, peers: names.slice(at, at + 9) })),
    ),
    'nodes.json': `{"links": [], "nodes": [${names.map((id) => `{"id": "${id}"},`.repeat(8)).join('')} {}]}`,
  };
  return inFolder(files, async (folder) => {
    for (const name of Object.keys(files)) {
      const env = { ...process.env, NODE_OPTIONS: '--max-old-space-size=128' };
      const { status, stderr } = spawnSync(...commandLine('measure', join(folder, name)), { env });
      assert.is(status, 2, `${stderr}`);
      assert.match(`${stderr}`, /too large for the \d+ MiB/);
    }
  });
});

test.run();
