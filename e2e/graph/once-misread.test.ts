// Inputs that were once misread without a message. Each must be read correctly, or rejected with the cause.
import { cpSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder, KARATE } from '../../src/apps/cli/command.fixture.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';

const CASES = 'testing/data/unusual-graphs';
/** The numbers of nodes and edges in each file, or the message that rejects it. */
const GRAPHS = {
  'empty-target.csv': /line 3: column "Target" is empty/,
  'empty-first.tsv': /line 1: column 1 is empty/,
  'pandas-index.csv': [3, 3],
  'tuple.txt': /line 1: .*bracketed labels/,
  'tab-names.txt': [3, 3],
  'comma-names.txt': [3, 3],
  'csv-mixed.csv': /line [12]: /,
  'cr.csv': [3, 3],
  'cr.txt': [4, 4],
  'multiline.adjlist': /multiline adjacency list/,
  'header-reddit.tsv': [3, 2],
  'header-uv.csv': [3, 3],
  'userids.csv': [3, 2],
  'dynamic.gexf': [3, 2],
  'hashtag.csv': /line 1: "#metoo,ann" may be a comment or a label/,
  'hash-mid.csv': [3, 2],
  'matrix.txt': [3, 2],
  'matrix-labels.csv': [3, 2],
  'adj.csv': /line 2: this line has 2 cells/,
  'mtx-rect.edges': [14, 3],
  'dot.txt': [3, 3],
  'json-in-csv.csv': /JSON/,
  'ns0.graphml': [2, 1],
  'igraph685.graphml': [2, 1],
  'mutual.gexf': [3, 2],
  'defdirected-all-undirected.gexf': [2, 1],
  'typecase.gexf': [2, 1],
  'directedcase.graphml': [2, 1],
  'directed1.graphml': [3, 2],
  'nestednode-data.graphml': [2, 1],
  'doctype.graphml': [2, 1],
  'cdata-doctype.graphml': [2, 1],
  'semi.csv': [3, 2],
  'quoted-comma.csv': [3, 2],
  'quoted-semi.csv': [4, 3],
  'latin1.graphml': /not UTF-8 text/,
  'nodejson.json': [2, 1],
  'hyperedge.graphml': /hyperedge(?!\.graphml)/,
  'colons.adjlist': [3, 3],
};
const STRATEGIES = {
  'exit.ts': 'process.exit(0);',
  'loop.ts': 'while (true) {}',
  'never.ts': 'await new Promise(() => {});',
  'timer.ts': `setInterval(() => {}, 1000);\n${readFileSync('examples/strategies/low_degree.ts')}`,
};

async function succeed(...args) {
  const output = await gossip(...args);
  assert.is(output.code, 0, output.stderr);
  return output;
}

async function assertRefused(message, ...args) {
  const { code, stdout, stderr } = await gossip(...args);
  assert.is(code, 2, stdout + stderr);
  assert.match(stdout + stderr, message);
}

async function run(...args) {
  const results = temporaryFolder();
  return { results, ...(await succeed('run', ...args, '--results', results)) };
}

async function runAndExport(...args) {
  const { results } = await run(...args);
  return JSON.parse((await succeed('results', results, '--format', 'json')).stdout);
}

for (const [file, expected] of Object.entries(GRAPHS)) {
  const path = join(CASES, file);
  if (expected instanceof RegExp) {
    test(`rejects ${file}`, () => assertRefused(expected, 'measure', path));
    continue;
  }
  test(`reads ${file}`, async () => {
    const { stdout } = await succeed('measure', path);
    const [{ nodeCount, numEdges }] = Object.values(JSON.parse(stdout));
    assert.equal([nodeCount, numEdges], expected);
  });
}

for (const [file, code] of Object.entries(STRATEGIES)) {
  test(`the check of strategies rejects ${file}`, () =>
    inFolder({ [file]: code }, (folder) =>
      assertRefused(file, 'strategies', 'check', join(folder, file)),
    ));
}

test('rejects a results folder that cannot be created or has no name', async () => {
  await assertRefused('/proc/x', 'run', KARATE, '--results', '/proc/x');
  await assertRefused('--results is empty', 'run', KARATE, '--results', '');
});

test('graph names that look like numbers stay text', () => {
  const names = ['007', '1e3', 'nan', 'null'];
  const files = Object.fromEntries(names.map((name) => [`${name}.txt`, '1 2\n2 3\n']));
  return inFolder(files, async (folder) => {
    const rows = await runAndExport(folder, '--repetitions', '1');
    assert.equal(rows.map(({ graph }) => graph).sort(), names);
  });
});

test('a source in YAML that looks like a number stays text', async () => {
  const [{ source }] = await runAndExport(
    `${CASES}/ids.txt`,
    `${CASES}/source-007.yaml`,
    '--missing',
    'none',
  );
  assert.is(source, '007');
});

test('rejects an empty YAML file', () =>
  inFolder({ 'empty.yaml': '' }, (folder) =>
    assertRefused('empty.yaml', 'run', `${CASES}/ids.txt`, join(folder, 'empty.yaml')),
  ));

test('verify reports the lines that runs.csv lacks', async () => {
  const { results } = await run(KARATE, '--repetitions', '30', '--seed', '1');
  const table = join(results, readdirSync(results)[0], 'runs.csv');
  writeFileSync(table, `${readFileSync(table, 'utf8').split('\n').slice(0, 20).join('\n')}\n`);
  const { stdout } = await gossip('verify', results, '--sample', '30');
  assert.match(stdout, 'this line');
  assert.not.match(stdout, 'undefined');
});

test('says before a ranking that the order of lines decides the order of nodes', async () => {
  const { stderr } = await run(`${CASES}/line-order.txt`, '--algorithm', 'default,default_memory');
  assert.match(stderr, 'order-nodes');
});

test('an export rejects an unknown graph and a missing folder', async () => {
  const { results } = await run(KARATE, '--repetitions', '1');
  const command = ['results', results, '--format', 'csv'];
  await assertRefused('KARATE', ...command, '--graph', 'KARATE');
  await assertRefused(
    /there is no folder .*nodir/,
    ...command,
    '--output',
    `${results}/nodir/a.csv`,
  );
});

test('a link to a folder is not read as a graph file', () =>
  inFolder({ 'a.txt': '1 2\n' }, (folder) => {
    symlinkSync('.', join(folder, 'dir.txt'));
    return succeed('measure', folder);
  }));

test('protocols can forward parts of items, and run again if an import changes', async () => {
  const folder = temporaryFolder();
  cpSync('testing/data/plugins', folder, { recursive: true });
  const flags = '--nodes 50 --latency 10ms..100ms --repetitions 2 --seed 1 --format json'.split(
    ' ',
  );
  const places = ['--protocols', join(folder, 'protocols'), '--results', join(folder, 'results')];
  const delivered = async (protocol) => {
    const { stdout } = await succeed('run', '--protocol', protocol, ...flags, ...places);
    return JSON.parse(stdout).rows[0].outcomes.delivered.mean;
  };
  assert.ok((await delivered('chunks')) > 0.99);
  assert.ok((await delivered('few')) < 0.3);
  writeFileSync(join(folder, 'lib/k.ts'), 'export const K = 8;\n');
  assert.ok((await delivered('few')) > 0.99);
});

test.run();
