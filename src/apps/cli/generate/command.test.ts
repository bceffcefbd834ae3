import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parse } from 'yaml';
import { gossip } from '../command.fixture.ts';

let folder = '';
test.before.each(() => {
  folder = mkdtempSync(join(tmpdir(), 'gossip-generate-'));
});
test.after.each(() => rmSync(folder, { recursive: true }));

const random = ['generate', 'erdos-renyi', '--node-count', '20', '--seed', '5'];

test('prints a graph as a resource with its origin', async () => {
  const { code, stdout, stderr } = await gossip(...random, '--probability', '0.3');
  assert.is(code, 0);
  assert.match(stdout, /kind: Graph\n.*\n {2}name: erdos-renyi-20-0.3\n/);
  assert.match(stdout, /graphType: erdos-renyi\n/);
  assert.match(stdout, /nodeCount: 20\n.*probability: 0.3\n.*seed: 5\n/);
  assert.match(stderr, /generated 1 graph; repeat with --seed 5/);
  assert.is((await gossip(...random, '--probability', '0.3')).stdout, stdout);
});

test('writes a folder of graphs for a range of parameters, which can be checked and used', async () => {
  const graphs = join(folder, 'graphs');
  const made = [
    '--probability',
    '0.2..0.4',
    '--count',
    '3',
    '--output',
    graphs,
    '--series',
    'dense',
  ];
  assert.is((await gossip(...random, ...made)).code, 0);
  const names = ['erdos-renyi-20-0.2', 'erdos-renyi-20-0.3', 'erdos-renyi-20-0.4'];
  assert.equal(
    readdirSync(graphs).sort(),
    names.map((name) => `${name}.yaml`),
  );
  const checked = await gossip('generate', '--check', graphs);
  assert.is(checked.code, 0);
  assert.match(checked.stdout, /erdos-renyi-20-0.4 equals the erdos-renyi graph with seed 7/);
  const simulated = await gossip(
    'run',
    graphs,
    '--repetitions',
    '2',
    '--results',
    join(folder, 'results'),
  );
  assert.match(simulated.stdout, /all 3 graphs/);
});

test('--check reports a graph that was edited', async () => {
  const file = join(folder, 'ring.yaml');
  await gossip('generate', 'ring', '--node-count', '5', '--output', file);
  writeFileSync(file, readFileSync(file, 'utf8').replace('"0 1 4,"', '"0 1 3 4,"'));
  const { code, stdout } = await gossip('generate', '--check', file);
  assert.is(code, 1);
  assert.match(stdout, /ring-5 differs from the ring graph/);
});

test('--check names graphs that cannot be generated again, and checks the others', async () => {
  const file = join(folder, 'rings.yaml');
  await gossip('generate', 'ring', '--node-count', '5,6,7', '--output', file);
  const text = readFileSync(file, 'utf8');
  writeFileSync(
    file,
    text.replace('generator: 1', 'generator: 9').replace('family: ring', 'family: x'),
  );
  const { code, stdout } = await gossip('generate', '--check', file);
  assert.is(code, 1);
  assert.match(
    stdout,
    /^ring-5 cannot be generated again: this graph was made with generator version 9/,
  );
  assert.match(stdout, /\nring-6 equals the ring graph .*\nring-7 equals the ring graph/);
  writeFileSync(file, text.replace('family: ring', 'family: x'));
  assert.match(
    (await gossip('generate', '--check', file)).stdout,
    /^ring-5 .*: unknown family "x"/,
  );
});

test('chooses the format by the extension of the file', async () => {
  const file = join(folder, 'path.edgelist.gz');
  await gossip('generate', 'path', '--node-count', '4', '--output', file);
  assert.is(gunzipSync(readFileSync(file)).toString(), '0 1\n1 2\n2 3\n');
});

test('rejects an output file in an unsupported format', async () => {
  for (const name of ['a.yml', 'a.txt', 'a.csv.gz', 'a.YAML']) {
    const output = join(folder, name);
    const { code, stderr } = await gossip(
      'generate',
      'path',
      '--node-count',
      '4',
      '--output',
      output,
    );
    assert.is(code, 2);
    assert.match(stderr, /a\.\S+: it must be a folder, or end in one of \.yaml, \.edgelist/, name);
  }
  assert.equal(readdirSync(folder), []);
});

test('accepts lists and random ranges of parameters, and numbers graphs with the same name', async () => {
  const names = async (...flags: string[]) =>
    [...(await gossip('generate', ...flags)).stdout.matchAll(/^ {2}name: (.*)$/gm)].map(
      (match) => match[1],
    );
  const ring = ['ring', '--seed', '1', '--node-count'];
  assert.equal(await names(...ring, '5,9'), ['ring-5', 'ring-9']);
  assert.equal(await names(...ring, '5,9', '--count', '2x2'), [
    'ring-5',
    'ring-5-1',
    'ring-9',
    'ring-9-1',
  ]);
  assert.equal(await names(...ring, '5..9', '--count', '3'), ['ring-5', 'ring-7', 'ring-9']);
  const drawn = await names(...ring, '5..9?', '--count', '40', '--name', 'some');
  assert.equal([drawn[0], drawn[39]], ['some', 'some-39']);
  for (const range of ['5..9?', '9..5?']) {
    const sizes = new Set(await names(...ring, range, '--count', '400x1'));
    assert.ok(
      ['ring-5', 'ring-9'].every((name) => sizes.has(name)),
      range,
    );
  }
});

test('creates names that are valid for resources', async () => {
  const blocks = ['stochastic-block', '--sizes', '9,9', '--probabilities', '.5,.1;.1,.5'];
  const { stdout } = await gossip('generate', ...blocks, '--seed', '1');
  assert.match(stdout, /^ {2}name: stochastic-block-9-9.5.1.1.5$/m);
  const ring = ['generate', 'ring', '--node-count', '5'];
  const refused = await gossip(...ring, '--name', 'My Graph', '--output', join(folder, 'new'));
  assert.match(refused.stderr, /--name: "My Graph" is not a valid name: use lowercase letters/);
  assert.equal(readdirSync(folder), []);
});

test('rejects a name that is too long', async () => {
  const named = ['ring', '--node-count', '5', '--name', 'x'.repeat(64)];
  assert.match(
    (await gossip('generate', ...named)).stderr,
    /--name has 64 characters: use at most 63/,
  );
});

test('--near keeps the graphs whose measure is nearest to the value', async () => {
  const edges = async (...flags: string[]) => {
    const { stdout } = await gossip(...random, '--probability', '0.1..0.5', ...flags);
    return [...stdout.matchAll(/^ {4}probability: (.*)$/gm)].map((match) => Number(match[1]));
  };
  assert.equal(await edges('--count', '5', '--near', 'density=0.31'), [0.3]);
  assert.equal(await edges('--count', '2/5x1', '--near', 'density=0'), [0.1, 0.2]);
});

test('stores the measure that selected a graph in its origin, including custom ones', async () => {
  const measures = fileURLToPath(new URL('../../../../examples/measures', import.meta.url));
  const trees = ['generate', 'tree', '--node-count', '20', '--branching', '1..4', '--count', '4'];
  const own = ['--near', 'leafShare=0.7', '--measures', measures];
  const { spec } = parse((await gossip(...trees, ...own)).stdout);
  const { sha256, ...near } = spec.origin.near;
  assert.equal(near, { measure: 'leafShare', value: 0.7 });
  assert.match(sha256, /^[0-9a-f]{64}$/);
  const { code, stderr } = await gossip(...trees, '--measures', measures);
  assert.is(code, 2);
  assert.match(stderr, /--measures requires --near/);
});

test('connects a disconnected graph as --connect says, and reports the changes', async () => {
  const sparse = [
    'generate',
    'erdos-renyi',
    '--node-count',
    '50',
    '--probability',
    '0.02',
    '--seed',
    '1',
  ];
  assert.match((await gossip(...sparse)).stderr, /added \d+ edges to make each graph connected/);
  assert.match((await gossip(...sparse, '--connect', 'largest')).stderr, /removed \d+ nodes/);
  // Published graphs have these names in graphProperties, too.
  const largest = (await gossip(...sparse, '--connect', 'largest')).stdout;
  const nodes = largest.match(/^ {2}- "/gm)!.length;
  assert.ok(nodes < 50);
  assert.match(largest, new RegExp(`graphProperties:\\n {4}nodeCount: ${nodes}\\n`));
  const few = ['generate', 'erdos-renyi', '--node-count', '9', '--num-edges', '2', '--seed', '1'];
  assert.match(
    (await gossip(...few)).stdout,
    /graphProperties:\n {4}nodeCount: 9\n {4}numEdges: 8/,
  );
  const left = await gossip(...sparse, '--connect', 'none', '--format', 'edgelist');
  assert.match(left.stderr, /node \d+ has no neighbor, so it cannot be in an edge list/);
});

test('rejects invalid arguments and writes no file', async () => {
  const output = join(folder, 'none.yaml');
  const gexf = ['--format', 'gexf', '--output', folder];
  const ones = new Array(5002).fill(1).join();
  const cases: [RegExp, ...string[]][] = [
    [/unknown family "rng": did you mean ring\?/, 'rng'],
    [/ring: nodeCount: it must be at least 3/, 'ring', '--node-count', '2'],
    [/--node-count is missing: number of nodes/, 'ring'],
    [/--node-count x: it must be a number, a list/, 'ring', '--node-count', 'x'],
    [/--node-count 5,,7: it must be a number, a list/, 'ring', '--node-count', '5,,7'],
    [/--node-count 5,: it must be a number, a list/, 'ring', '--node-count', '5,'],
    [
      /--values is not supported by the format "gexf": use --format yaml/,
      'ring',
      '--node-count',
      '5',
      '--values',
      ...gexf,
    ],
    [
      /--series is not supported by the format "gexf": use --format yaml/,
      'ring',
      '--node-count',
      '5',
      '--series',
      'a',
      ...gexf,
    ],
    [/degrees: it must have at most 10000 characters/, 'configuration', '--degrees', ones],
    [
      /--count 5\/2 would keep 5 of only 4 graphs/,
      'ring',
      '--node-count',
      '5,6',
      '--count',
      '5/2',
      '--near',
      'density=0',
    ],
    [
      /--near assortativity=0: this measure has no value for any of the generated graphs/,
      'ring',
      '--node-count',
      '5..6',
      '--count',
      '2',
      '--near',
      'assortativity=0',
    ],
    [/--count 0: it must be N \(N graphs/, 'ring', '--node-count', '5', '--count', '0'],
    [/has 2 values for 3 parameter sets/, 'ring', '--node-count', '5,6', '--count', '3x1'],
    [/give either probability or numEdges/, 'erdos-renyi', '--node-count', '5'],
    [/nodes times the degree must be even/, 'random-regular', '--node-count', '5', '--degree', '3'],
    [
      /--format gexf contradicts --output, which ends in .yaml/,
      'ring',
      '--node-count',
      '5',
      '--format',
      'gexf',
    ],
    [
      /--torus maybe: it must be true or false/,
      'grid',
      '--rows',
      '2',
      '--columns',
      '2',
      '--torus',
      'maybe',
    ],
  ];
  for (const [said, ...args] of cases) {
    const { code, stderr } = await gossip(
      'generate',
      ...args,
      ...(args.length === 1 || args.includes('--output') ? [] : ['--output', output]),
    );
    assert.is(code, 2, args.join(' '));
    assert.match(stderr, said);
  }
  assert.not(existsSync(output));
});

test('--check does not generate a graph that is far larger than its file', async () => {
  const file = join(folder, 'small.yaml');
  const flags = '--node-count 10 --probability 0.5 --connect largest --seed 1'.split(' ');
  await gossip('generate', 'erdos-renyi', ...flags, '--output', file);
  writeFileSync(file, readFileSync(file, 'utf8').replace('nodeCount: 10', 'nodeCount: 12000'));
  const { code, stdout } = await gossip('generate', '--check', file);
  assert.is(code, 1);
  assert.match(stdout, 'its origin describes 12000 nodes');
});

test.run();
