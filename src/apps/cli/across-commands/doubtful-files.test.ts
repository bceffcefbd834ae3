// A doubtful file gets no answer until a setting selects a reading, and what a file plainly states is used.
import { globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { readGraph, simulate } from '../../library/index.ts';
import { prepare } from '../../web-ui/server/jobs/prepare.ts';
import { gossip, inFolder, wordsOf } from '../command.fixture.ts';

const FILES = {
  'arcs.dot': 'digraph { a -> hub; b -> hub; c -> hub; d -> hub; e -> hub }',
  'bip.csv': 'user,movie\n1,1\n1,2\n2,1\n3,2\n2,3\n',
  'both.csv': 'source,target,weight,latency\na,b,1,40\n',
  'links.csv': 'source,target,latency_ms\na,b,200\nb,c,200\nc,d,200\n',
  'no-link.csv': ',p,q,r,s\np,0,2,9999,9999\nq,2,0,5,9999\nr,9999,5,0,1\ns,9999,9999,1,0\n',
  'million.csv': ',p,q,r\np,0,2,1000000\nq,2,0,5\nr,1000000,5,0\n',
  'nodes.csv': 'node,region,upload\na,East US,1Mbit\nb,Japan East,1Mbit\n',
  'other-fields.json':
    '{"links_seen": [{"nearIP": "a", "farIP": "b"}, {"nearIP": "b", "farIP": "c"}]}',
  'pandas.csv': '0,1\nann,bob\nbob,cy\ncy,dee\n',
  'pandas-ids.csv': '0,1\n11,12\n12,13\n13,14\n',
  'rtt.csv': 'from,to,ms\nparis,ohio,90\nparis,tokyo,220\nohio,tokyo,150\n',
  'seconds.csv': 'from,to,latency\nparis,ohio,0.045\nparis,tokyo,0.110\nohio,tokyo,0.075\n',
};
const FLOOD = '--protocol flood --items 1';

/** Runs a command among FILES, and passes the folder of its results to `inspect`. */
function call(command, files = {}, inspect = async (_results) => {}) {
  const all = { ...FILES, ...files };
  return inFolder(all, async (folder) => {
    const args = wordsOf(command).map((word) => (word in all ? join(folder, word) : word));
    const results = join(folder, 'results');
    const once = args[0] === 'run' ? ['--repetitions', '1', '--seed', '1'] : [];
    const { code, stderr } = await gossip(...args, ...once, '--results', results);
    if (code !== 0) return { stderr, rows: [] };
    await inspect(results);
    assert.match((await gossip('verify', results)).stdout, /^(\d+) of \1 equal/);
    return {
      stderr,
      rows: JSON.parse((await gossip('results', results, '--format', 'json')).stdout),
    };
  });
}

for (const [command, column, readings] of [
  [
    `--nodes 3 --source 0 ${FLOOD} --latency seconds.csv`,
    'max_ms',
    { '--latency-unit s': 110, '--latency-unit ms': 0.11 },
  ],
  [
    `seconds.csv --source paris ${FLOOD}`,
    'max_ms',
    { '--latency-unit s': 110, '--latency-unit ms': 0.11 },
  ],
  [
    `--nodes 3 --source 0 ${FLOOD} --latency rtt.csv`,
    'max_ms',
    { '--round-trip': 110, '--round-trip false': 220 },
  ],
  [
    `both.csv ${FLOOD} --latency edges`,
    'max_ms',
    { '--latency edges:weight': 1, '--latency edges:latency': 40 },
  ],
  ['bip.csv', 'nodes', { '--input-format bipartite': 6, '--input-format edgelist': 3 }],
  ['pandas.csv --connect none --start source', 'edges', { '--header': 3, '--no-header': 4 }],
  ['pandas-ids.csv --connect none --start source', 'edges', { '--header': 3, '--no-header': 4 }],
  ['million.csv', 'edges', { '--missing 1000000': 2, '--missing none': 3 }],
  ['no-link.csv', 'edges', { '--missing 9999': 3, '--missing none': 6 }],
  [
    'arcs.dot --protocol si --beta 1 --source a --connect none',
    'edges',
    { '--direction any': 5, '--direction mutual': 0 },
  ],
]) {
  test(`run ${command} needs ${Object.keys(readings).join(' or ')}`, async () => {
    const refused = await call(`run ${command}`);
    assert.equal(refused.rows, []);
    for (const [flags, expected] of Object.entries(readings)) {
      assert.match(refused.stderr, flags);
      const chosen = flags.includes('edges:') ? command.replace(' --latency edges', '') : command;
      const { rows, stderr } = await call(`run ${chosen} ${flags}`);
      assert.is(rows[0]?.[column], expected, stderr);
    }
  });
}

for (const [shape, rows] of Object.entries({
  ring: 'sw1,eth1,sw2,eth2\nsw2,eth3,sw3,eth4\nsw3,eth5,sw4,eth6\nsw4,eth7,sw1,eth8\n',
  star: 'core,eth1,sw1,eth0\ncore,eth2,sw2,eth0\ncore,eth3,sw3,eth0\n',
})) {
  test(`the advice for the cable table of a ${shape} reads its devices`, async () => {
    const files = { 'cables.csv': `device_a,port_a,device_b,port_b\n${rows}` };
    const { stderr } = await call('run cables.csv', files);
    const [, flags] = /use (--columns 1,3( --header)?)/.exec(stderr) ?? assert.unreachable(stderr);
    assert.is((await call(`run cables.csv ${flags}`, files)).rows[0]?.nodes, 4);
  });
}

test('a containerlab file is told how to write its links', async () => {
  const nodes = '  nodes: {r1: {kind: linux}, r2: {kind: linux}}\n';
  const run = (topology) => call('run lab.yml', { 'lab.yml': `name: lab\ntopology:\n${topology}` });
  const { stderr } = await run(`${nodes}  links:\n  - endpoints: ["r1:eth1", "r2:eth1"]\n`);
  assert.match(stderr, /keep only one .* edges whose "source" and "target" name nodes/);
  assert.is((await run('  links:\n  - {source: r1, target: r2}\n')).rows[0].nodes, 2);
});

test('JSON with unknown fields gets the flag that names them', async () => {
  assert.match((await call('run other-fields.json')).stderr, '--columns');
  assert.is((await call('run other-fields.json --columns nearIP,farIP')).rows[0].edges, 2);
});

test('all protocols of a timed list get the latencies on the edges', async () => {
  const { rows } = await call('run links.csv --source a --protocol flood,push-pull');
  assert.equal(
    rows.map(({ latency }) => latency),
    ['edges', 'edges'],
  );
  assert.is(rows.find(({ protocol }) => protocol === 'flood').max_ms, 600);
});

test('in a matrix, inf is no edge, and a power of ten near the other weights is one', async () => {
  for (const [entry, edges] of [
    ['inf', 2],
    ['10000', 3],
  ]) {
    const matrix = `,p,q,r\np,0,200,${entry}\nq,200,0,500\nr,${entry},500,0\n`;
    assert.is((await call('run m.csv', { 'm.csv': matrix })).rows[0].edges, edges);
  }
});

test('delays in days are no latencies', async () => {
  const files = { 'days.csv': 'from,to,delay_days\na,b,3\n' };
  assert.is((await call(`run days.csv ${FLOOD}`, files)).rows[0].max_ms, 50);
});

test('an edge without a latency gets a flag that ignores the others', async () => {
  const files = { 'gap.csv': 'from,to,latency_ms\na,b,3\nb,c,\n' };
  assert.match((await call(`run gap.csv ${FLOOD}`, files)).stderr, '--latency 50ms');
  assert.is((await call(`run gap.csv ${FLOOD} --latency 50ms`, files)).rows.length, 1);
});

test('graphs that differ in their latencies get no default', async () => {
  const { stderr } = await call(`run links.csv arcs.dot ${FLOOD}`);
  assert.match(stderr, 'use --latency 50ms or --latency edges');
});

test('a manifest records whether the uploads of a node table were used', async () => {
  for (const [flags, upload] of [
    ['', 'nodes'],
    ['--upload unlimited', 'unlimited'],
  ]) {
    const { rows } = await call(
      `run --node-table nodes.csv ${FLOOD} ${flags}`,
      {},
      async (results) => {
        const [file] = globSync(join(results, '*/manifest.json'));
        const { spec } = JSON.parse(readFileSync(file, 'utf8'));
        assert.equal([spec.latency, spec.upload], ['regions', upload]);
      },
    );
    assert.is(rows.length, 1);
  }
});

test('results verify if they have neither their graph nor the flag that its file now needs', async () => {
  for (const [flags, reading] of [
    ['bip.csv --input-format edgelist', undefined],
    // The option once had no effect on a matrix.
    ['no-link.csv --missing none', { missing: ['9999'] }],
  ]) {
    const { rows } = await call(`run ${flags}`, {}, async (results) => {
      const [file] = globSync(join(results, '*/manifest.json'));
      const manifest = JSON.parse(readFileSync(file, 'utf8'));
      Object.assign(manifest.graphs[0], { reading, file: join(results, '..', wordsOf(flags)[0]) });
      writeFileSync(file, JSON.stringify(manifest));
      const [graph] = globSync(join(results, '*/_gossip/*/graph.json'));
      rmSync(graph);
    });
    assert.is(rows.length, 1);
  }
});

test('a study selects a reading with fields', async () => {
  const study = (fields) => call('study s.yaml', { 's.yaml': `repetitions: 1\n${fields}` });
  assert.match((await study('graphs: [{file: no-link.csv}]')).stderr, 'missing');
  assert.is((await study('graphs: [{file: no-link.csv, missing: 9999}]')).rows[0].edges, 3);
  const table = 'nodes: 3\nsource: 0\nprotocol: flood\nlatency: rtt.csv\n';
  assert.match((await study(table)).stderr, 'roundTrip');
  assert.is((await study(`${table}roundTrip: false`)).rows[0].max_ms, 220);
});

test('the library selects a reading with options', async () => {
  assert.match(await readGraph(FILES['bip.csv']).catch(String), "inputFormat: 'bipartite'");
  const graph = await readGraph(FILES['seconds.csv']);
  const settings = { protocol: 'flood', source: 'paris', items: 1, repetitions: 1 };
  assert.match(await simulate(graph, settings).catch(String), "latencyUnit: 's'");
  assert.is((await simulate(graph, { ...settings, latencyUnit: 's' })).rows[0].max_ms, 110);
  const epidemic = { protocol: 'si', beta: 1, repetitions: 1 };
  const arcs = await readGraph(FILES['arcs.dot']);
  assert.match(await simulate(arcs, epidemic).catch(String), "direction: 'any'");
  const edges = await readGraph(FILES['arcs.dot'], 'arcs.dot', { direction: 'any' });
  assert.is((await simulate(edges, epidemic)).rows.length, 1);
});

test('an upload to the web UI selects a reading with fields', async () => {
  const isRefused = async (name, reading, settings = {}) =>
    'problems' in
    (await prepare({
      settings: JSON.stringify(settings),
      files: [{ name, content: Buffer.from(FILES[name]), reading }],
      examples: [],
      graphs: [],
      strategies: [],
      protocols: [],
      jobs: 1,
    }));
  assert.ok(await isRefused('no-link.csv', {}));
  assert.not(await isRefused('no-link.csv', { missing: ['9999'] }));
  assert.ok(await isRefused('arcs.dot', {}, { protocol: 'si', beta: 1 }));
  assert.not(await isRefused('arcs.dot', { direction: 'any' }, { protocol: 'si', beta: 1 }));
  assert.ok(await isRefused('rtt.csv', {}, { protocol: 'flood' }));
  assert.not(await isRefused('rtt.csv', {}, { protocol: 'flood', roundTrip: false }));
});

test.run();
