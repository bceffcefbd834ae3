import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { simulate } from '../../library/index.ts';
import { gossip, inFolder } from '../command.fixture.ts';

const GROUPS =
  'name,count,class,region,upload\nhome,6,home,West Europe,8Mbit\ndc,2,dc,East US,1Gbit\n';
const FILES = {
  'groups.csv': GROUPS,
  'path.txt': 'a b\nb c\nc d\nx y\n',
  'path.csv':
    'Nodes of our lab;;\nnode;class;upload (Mbit/s)\na;slow;0,8\nb;fast;800\nc;fast;800\nd;slow;8\nx;slow;8\n',
  'named.gml': `graph [ ${['ann', 'bob', 'bob', 'c=d'].map((name, id) => `node [ id ${id} name "${name}" rank ${id}.50 tier "${id < 2 ? 'a, b' : 'c'}" ]`).join(' ')} ${[1, 2, 3].map((id) => `edge [ source ${id - 1} target ${id} ]`).join(' ')} ]`,
  'versions.csv': 'version,count\n1.1,2\n1.10,3\n',
  'ids.csv': 'id,region\n3,East US\n1,West Europe\n2,West Europe\n',
};
const ONCE = '--seed 1 --repetitions 1';

/** Runs a command among the files. Then deletes them, and checks that its results verify. Returns its rows and messages. */
const run = (flags: string, more = {}) =>
  inFolder({ ...FILES, ...more }, async (folder) => {
    const files = Object.keys({ ...FILES, ...more });
    const inPlace = (word: string) => (files.includes(word) ? join(folder, word) : word);
    const args = flags.split(' ').map((word) => word.split(',').map(inPlace).join());
    const results = join(folder, 'results');
    const { code, stderr, stdout } = await gossip(...args, '--results', results);
    if (code !== 0) return { rows: [], stderr };
    for (const file of files) rmSync(join(folder, file));
    const verified = await gossip('verify', results);
    assert.match(verified.stdout, /^(\d+) of \1 equal\n$/, verified.stderr);
    const rows = JSON.parse((await gossip('results', results, '--format', 'json')).stdout);
    const [name] = readdirSync(results).filter((entry) => !entry.endsWith('.json'));
    const { spec } = JSON.parse(readFileSync(join(results, name, 'manifest.json'), 'utf8'));
    return { rows, stderr, stdout, spec };
  });
const flood = (flags: string, more = {}) =>
  run(`run --protocol flood --items 1 ${ONCE} ${flags}`, more);

test('groups become nodes with their regions and uplinks', async () => {
  const common =
    '--node-table groups.csv --latency regions --upload nodes --item-size 10kB --streams retransmitted';
  const { rows } = await flood(`${common} --source class=home,class=dc`);
  const bySource = Object.fromEntries(rows.map((row) => [row.source, row]));
  assert.equal([rows[0].nodes, rows[0].upload], [8, 'nodes']);
  // Seven copies of about 10 kB share 8 Mbit/s for 70 ms, or 1 Gbit/s for 0.56 ms.
  assert.ok(Math.abs(bySource['class=home'].max_ms - (70 + 43.5)) < 0.5);
  assert.ok(Math.abs(bySource['class=dc'].max_ms - (0.56 + 42.5)) < 0.05);
});

test('a table gives the nodes of a graph their attributes, also if only a part is used', async () => {
  const { rows, spec } = await flood(
    'path.txt --node-table path.csv --source a --latency 0 --upload nodes --item-size 10kB --streams retransmitted',
  );
  assert.ok(Math.abs(rows[0].max_ms - 100.4) < 0.1, `${rows[0].max_ms}`);
  assert.match(spec.nodeTable, /^node,class,upload \(Mbit\/s\)\na,slow,0.8\n/);
});

test('a table names a node with the quote that spreadsheets need before a formula', async () => {
  const more = { 'signs.txt': '+a b\nb c\n', 'signs.csv': "node,class\n'+a,x\nb,y\n" };
  const { spec, stderr } = await flood('signs.txt --node-table signs.csv --source class=x', more);
  assert.is(spec?.nodeTable, 'node,class\n+a,x\nb,y\n', stderr);
});

test("Shadow's bandwidths are uplinks", async () => {
  const nodes = ['8 Mbit', '1000 Kibit'].map(
    (rate, id) => `node [ id ${id} host_bandwidth_up "${rate}" ]`,
  );
  const more = {
    'shadow.gml': `graph [ ${nodes.join(' ')} edge [ source 0 target 1 latency "5 ms" ] ]`,
  };
  const { rows } = await flood(
    'shadow.gml --latency edges --upload nodes --item-size 128kB --streams retransmitted --source 1',
    more,
  );
  assert.ok(Math.abs(rows[0].max_ms - 1005) < 0.5, `${rows[0].max_ms}`);
});

test('numbers in a table without a graph are the names of its nodes', async () => {
  const { rows } = await flood('--node-table ids.csv --latency regions --source 3');
  assert.is(rows[0].max_ms, 42.5);
});

test('flags, studies, resources and the library give a table the same id, and another table another', async () => {
  const fields = 'protocol: flood\nitems: 1\nrepetitions: 1\nseed: 1\nupload: nodes\n';
  const spec = `${fields}nodes: 8\nnodeTable: |\n${GROUPS.replace(/^(?=.)/gm, '  ')}`;
  const more = {
    'study.yaml': `${fields}nodeTable: groups.csv\n`,
    'resource.yaml': `apiVersion: gossip.io/v1\nkind: Simulation\nmetadata: {name: s}\nspec:\n${spec.replace(/^(?=.)/gm, '  ')}`,
    'other.csv': GROUPS.replace('8Mbit', '9Mbit'),
  };
  const [{ id, node_table }] = (await flood('--node-table groups.csv --upload nodes')).rows;
  for (const command of ['study study.yaml', 'run resource.yaml'])
    assert.is((await run(command, more)).rows[0].id, id, command);
  const nodeTable = [
    { name: 'home', count: 6, class: 'home', region: 'West Europe', upload: '8Mbit' },
    { name: 'dc', count: 2, class: 'dc', region: 'East US', upload: '1Gbit' },
  ];
  const options = {
    nodeTable,
    protocol: 'flood',
    items: 1,
    repetitions: 1,
    seed: 1,
    upload: 'nodes',
  };
  assert.is((await simulate(options)).rows[0].id, id);
  const { rows } = await flood('--node-table groups.csv,other.csv --upload nodes', more);
  assert.equal(
    rows.map((row) => [row.id === id, row.node_table === node_table]),
    [
      [true, true],
      [false, false],
    ],
  );
});

test('protocols are ranked for each table and each upload apart', async () => {
  const more = { 'other.csv': GROUPS.replace('8Mbit', '1Mbit') };
  const compare =
    'compare --protocol flood,plumtree --items 1 --seed 1 --repetitions 2 --node-table';
  for (const [flags, headings] of [
    ['groups.csv,other.csv --upload nodes', /^8 nodes.*node table \w+\.csv/gm],
    ['groups.csv --upload nodes,5Mbit', /^8 nodes.*upload (nodes|5 ?Mbit)/gm],
  ]) {
    const { stdout } = await run(`${compare} ${flags}`, more);
    assert.is(new Set(stdout.match(headings)).size, 2, stdout);
    assert.is(stdout.match(/^protocol /gm).length, 2, stdout);
  }
});

test('columns give communities, start values and clocks', async () => {
  const more = { 't.csv': 'count,class,load\n3,a,1\n3,b,2\n' };
  const flags =
    '--communities class --values load --aggregate maximum --schedule asynchronous --clock load';
  const { rows, stderr } = await run(`run --node-table t.csv ${flags} ${ONCE}`, more);
  assert.is(rows[0]?.value, 2, stderr);
});

test('uses the regions and the uploads of a table, unless flags replace them', async () => {
  const { stderr, rows } = await flood('--node-table groups.csv');
  assert.match(stderr, `groups.csv is called ${rows[0].node_table} in results`);
  const stated = await flood('--node-table groups.csv --latency regions --upload nodes');
  assert.is(rows[0].id, stated.rows[0].id);
  const plain = await flood('--node-table groups.csv --latency 50ms --upload unlimited');
  assert.is(plain.rows[0].max_ms, 50);
  const named = await run(`run --node-table t.csv --protocol flood ${ONCE}`, {
    't.csv': 'region\nnorth\nsouth\n',
  });
  assert.match(named.stderr, 'regions are not built in, so all nodes are 50ms apart');
});

test('selects by attribute, by region and by name, and records how many', async () => {
  for (const [flags, where, count] of [
    ['--node-table groups.csv --crash class=dc@1s', 'class=dc', 2],
    ['--node-table groups.csv --crash name=dc+home-1@1s', 'name=dc+home-1', 3],
    ['--node-table groups.csv --crash region!=west-europe@1s', 'region!=west-europe', 2],
    [
      '--nodes 16 --latency regions --crash region=eastus+japan-east@1s',
      'region=eastus+japan-east',
      4,
    ],
    ['named.gml --crash name=bob@1s', 'name=1+2', 2],
    ['--node-table versions.csv --crash version=1.10@1s', 'version=1.10', 3],
    ['named.gml --crash tier=c@1s', 'tier=c', 2],
    ['named.gml --crash rank=1.5@1s', 'rank=1.5', 1],
    ['path.txt --node-table path.csv --crash class=slow@1s', 'class=slow', 2],
  ]) {
    const { rows, stderr } = await flood(flags);
    assert.equal([rows[0]?.crash_where, rows[0]?.crash_count], [where, count], stderr);
  }
});

test('every fault takes a selection, and durations as Go writes them', async () => {
  const faults =
    '--crash name=1@1m30s --pause name=2:1s/1m30s@1s-9s --churn name=3:1s/9s --restart name=4@1s-1m1.5s --slow name=5:2s --join name=6@1s --partition name=7:one-way:name=0+1@1s-2s';
  const { spec, stderr } = await flood(`--nodes 10 ${faults}`);
  assert.equal(
    Object.values(spec.faults).map(({ count }) => count),
    [1, 1, 1, 1, 1, 1, 1],
    stderr,
  );
  const { crash, pause, restart, partition } = spec.faults;
  assert.equal([crash.at, pause.every, restart.until], ['90s', '90s', '61.5s']);
  assert.equal([partition.where, partition.oneWay, partition.peers], ['name=7', true, 'name=0+1']);
});

test('in rounds, a selection is the same as the list of its nodes, and an exact name wins', async () => {
  const rounds = (source: string) => run(`run named.gml --start source ${ONCE} --source ${source}`);
  const selected = await rounds('tier=c');
  const listed = await rounds('2,3');
  assert.equal([selected.spec.sources, selected.rows[0].exchanges], [2, listed.rows[0].exchanges]);
  assert.is((await rounds('c=d')).spec.source, '3');
});

test('the source of an item is drawn among more selected nodes than there are items', async () => {
  const { rows } = await run(
    'run --node-table ids.csv --latency regions --protocol flood --items 1 --source name=1+3 --seed 1 --repetitions 20',
  );
  assert.equal(new Set(rows.map((row) => row.max_ms)), new Set([42.5, 43.5]));
});

test('a partition blocks only what it names', async () => {
  for (const [source, cut, delivered] of [
    ['0', 'name=1:inbound', 2 / 3],
    ['1', 'name=1:inbound', 1],
    ['0', 'name=1:datagrams', 1],
    ['0', 'name=0:name=1+2', 1],
    ['0', 'name=0+3:name=1+2', 1 / 3],
    ['0', 'name=0+1:all', 0],
  ]) {
    const { rows } = await flood(
      `--nodes 4 --duration 5s --source ${source} --partition ${cut}@0s-1min`,
    );
    assert.ok(Math.abs(rows[0].delivered - delivered) < 1e-4, `${cut}: ${rows[0].delivered}`);
  }
});

test('without UDP, only the fallback to TCP keeps a node alive, and only the selected node is faulty', async () => {
  const swim = `run --nodes 8 --protocol swim ${ONCE} --duration 1m --partition`;
  const { rows } = await run(`${swim} name=0:datagrams@0s-1m --parameter tcpFallback=true,false`);
  assert.equal(
    rows.map((row) => row.false_deaths > 0),
    [false, true],
  );
  const [cut] = (await run(`${swim} name=0:name!=0@0s-1m`)).rows;
  const [plain] = (await run(`${swim} name=0@0s-1m`)).rows;
  assert.equal([cut.healthy_deaths, cut.false_deaths], [plain.healthy_deaths, plain.false_deaths]);
  assert.ok(cut.false_deaths > cut.healthy_deaths);
});

test('an alias gives the same simulation as the name of its parameter', async () => {
  const swim = `run --nodes 8 --protocol swim ${ONCE} --duration 5s --parameter`;
  const [named] = (await run(`${swim} probeInterval=90s --parameter retransmitMult=2`)).rows;
  assert.is(
    (await run(`${swim} probe_interval=1m30s --parameter retransmit_factor=2`)).rows[0].id,
    named.id,
  );
  const study =
    'nodes: 8\nprotocol: swim\nrepetitions: 1\nduration: 5s\nparameters: {probe_interval: 1m30s, RetransmitMult: 2}\n';
  assert.is((await run('study s.yaml', { 's.yaml': study })).rows[0].id, named.id);
  assert.match(
    (await run(`${swim} probe_interval=1s --parameter probeInterval=2s`)).stderr,
    /are the same parameter of swim/,
  );
});

test('names what is wrong with a table or a selection', async () => {
  for (const [flags, table, problem] of [
    ['', 'a,5\nb,6\n', /line 1: "5" is not a valid column/],
    ['', 'count,class\n1.5,a\n', /t.csv, line 2: the count is "1.5"/],
    ['', 'class,count\na,2\nb,3\nTotal,5\n', /line 4: the row "Total" looks like a total of/],
    ['', 'node;upload_mbit\na;8,5\nb;1.000\n', /"1.000" has a point, but "8,5"/],
    ['', 'count\n2000000\n', /the limit is 1000000/],
    ['', 'node,class\na,x\n', /at least 2/],
    ['', 'node,class\na,x\na,y\n', /two nodes are called "a"/],
    ['--nodes 5', 'count\n4\n', /--nodes is set to 5, but --node-table has 4/],
    ['path.txt', 'node,class\nz,x\n', /z is not a node of the graph path/],
    ['path.txt', 'count,class\n6,x\n', /each row must describe one node of that graph/],
    [
      '--upload nodes',
      'node,upload\na,20\nb,1Gbit\n',
      /node "a".*upload "20": give each node a rate with a unit/,
    ],
    ['--upload nodes', 'count,upload_MBps\n4,9\n', /needs the node attribute "upload"/],
    ['--upload nodes', 'count\n4\n', /needs the node attribute "upload"/],
    ['--latency distance', 'node,lat,lon\na,1,2\nb,,\n', /node "b".*has none/],
    [
      '--source class=hom',
      GROUPS,
      /has the value "hom" for the attribute class: choose from "home", "dc"/,
    ],
    ['--crash tier=a@1s', GROUPS, /no attribute "tier"/],
    ['--crash class!=home+dc@1s', GROUPS, /selects no node/],
    ['--partition 1:inbound:one-way@1s-2s', GROUPS, /remove both/],
    ['--partition 1:inbound:udp@1s-2s', GROUPS, /not valid: use :one-way/],
  ])
    assert.match(
      (await flood(`--node-table t.csv ${flags}`.trim(), { 't.csv': table })).stderr,
      problem,
    );
});

test.run();
