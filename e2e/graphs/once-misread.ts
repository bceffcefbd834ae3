// node e2e/graphs/once-misread.ts: checks the folders of ../shared/cases, whose files were once misread without a
// message. Each file must be read correctly (nodes and edges), or rejected with a message that names it. A folder
// without an entry here is an error.
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { gossip, KARATE } from '../../src/apps/cli/command.fixture.ts';

const CASES = resolve('../shared/cases');
/** Nodes and edges of a graph, or the message if it is rejected. */
type Expected = readonly [nodes: number, edges: number] | RegExp;

/** The expected result for each graph file. */
const GRAPHS: Readonly<Record<string, Expected>> = {
  't06-empty-target.csv': /line 3: column "Target" is empty/,
  'z13-empty-first.tsv': /line 1: column 1 is empty/,
  't05-pandas-index.csv': [3, 3],
  't11-tuple.txt': /line 1: .*bracketed labels/,
  't01-tab-names.txt': [3, 3],
  't02-comma-names.txt': [3, 3],
  'z17-csv-mixed.csv': /line [12]: /,
  't08-cr.csv': [3, 3],
  't09-cr.txt': [4, 4],
  't13-multiline.adjlist': /multiline adjacency list/,
  't14-header-reddit.tsv': [3, 2],
  't15-header-uv.csv': [3, 3],
  'z09-userids.csv': [3, 2],
  'g10-dynamic.gexf': [3, 2],
  'z06-hashtag.csv': /line 1: "#metoo,ann" may be a comment or a label/,
  't65-hash-mid.csv': [3, 2],
  't59-matrix.txt': [3, 2],
  'z05-matrix-labels.csv': [3, 2],
  'z10-adj.csv': /line 2: this line has 2 cells/,
  't20-mtx-rect.edges': [14, 3],
  't55-dot.txt': [3, 3],
  'z20-json-in-csv.csv': /JSON/,
  'x09-ns0.graphml': [2, 1],
  'z03-igraph685.graphml': [2, 1],
  'g06-mutual.gexf': [3, 2],
  'g07-defdirected-all-undirected.gexf': [2, 1],
  'g21-typecase.gexf': [2, 1],
  'x31-directedcase.graphml': [2, 1],
  'y01-directed1.graphml': [3, 2],
  'x26-nestednode-data.graphml': [2, 1],
  'x10-doctype.graphml': [2, 1],
  'x11-cdata-doctype.graphml': [2, 1],
  't03-semi.csv': [3, 2],
  't18-quoted-comma.csv': [3, 2],
  't19-quoted-semi.csv': [4, 3],
  'x14-latin1.graphml': [2, 1],
  'y09-nodejson.json': [2, 1],
};

/** Folders whose README contains the files, or that test more than a graph. */
const COMMANDS: Readonly<Record<string, (folder: string) => Promise<string | null>>> = {
  '08-hyperedge': (folder) =>
    measured(
      folder,
      'x.graphml',
      '<graphml><graph edgedefault="undirected"><node id="a"/><node id="b"/><hyperedge><endpoint node="a"/></hyperedge></graph></graphml>',
      /hyperedge/,
    ),
  '10-adjlist-other-delimiter': (folder) =>
    measured(folder, 'x.adjlist', '0:1:2:\n1:2:\n2:\n', [3, 3]),
  '15-mkdir-hang': () => refused(/\/proc\/x/, 'run', KARATE, '--results', '/proc/x'),
  '16-pandas-recipe': async (folder) => {
    const graphs = ['007', '1e3', 'nan', 'null'];
    const files = graphs.map((name) => join(folder, `${name}.txt`));
    await gossip('run', ...files, '--repetitions', '2', '--results', join(folder, 'r'));
    const { stdout } = await gossip('results', join(folder, 'r'), '--format', 'json');
    const found = new Set((JSON.parse(stdout) as { graph: string }[]).map(({ graph }) => graph));
    return graphs.every((name) => found.has(name)) ? null : [...found].join();
  },
  '17-yaml-source-number': async (folder) => {
    const files = ['t31-ids.txt', 'sim.yaml'].map((name) => join(folder, name));
    await gossip('run', ...files, '--results', join(folder, 'r'));
    const { stdout } = await gossip('results', join(folder, 'r'), '--format', 'json');
    const [{ source }] = JSON.parse(stdout);
    return source === '007' ? null : `source ${source}`;
  },
  '23-strategy-check-exit': async (folder) => {
    for (const name of ['exit', 'loop', 'never', 'timer']) {
      const problem = await refused(
        new RegExp(`${name}\\.ts`),
        'strategies',
        'check',
        join(folder, `${name}.ts`),
      );
      if (problem !== null) return problem;
    }
    return null;
  },
  '25-empty-yaml': (folder) =>
    refused(/empty\.yaml/, 'run', join(folder, 't31-ids.txt'), join(folder, 'empty.yaml')),
  '26-results-empty-string': () => refused(/--results is empty/, 'run', KARATE, '--results', ''),
  '28-verify-undefined': async (folder) => {
    const results = join(folder, 'r');
    await gossip('run', KARATE, '--repetitions', '30', '--seed', '1', '--results', results);
    const table = join(results, readdirSync(results)[0], 'runs.csv');
    writeFileSync(table, `${readFileSync(table, 'utf8').split('\n').slice(0, 20).join('\n')}\n`);
    const { stdout } = await gossip('verify', results, '--sample', '30');
    return /this line/.test(stdout) && !/undefined/.test(stdout) ? null : stdout;
  },
  '29-line-order': async (folder) => {
    const { stderr } = await gossip(
      'run',
      join(folder, 'order-1.txt'),
      '--results',
      join(folder, 'r'),
    );
    return /order-nodes/.test(stderr) ? null : stderr;
  },
  '30-results-unknown-graph': async (folder) => {
    await gossip('run', KARATE, '--repetitions', '1', '--results', join(folder, 'r'));
    return refused(/KARATE/, 'results', join(folder, 'r'), '--graph', 'KARATE', '--format', 'csv');
  },
  '31-output-folder-message': async (folder) => {
    await gossip('run', KARATE, '--repetitions', '1', '--results', join(folder, 'r'));
    const output = ['--format', 'csv', '--output', join(folder, 'nodir/a.csv')];
    return refused(/there is no folder .*nodir/, 'results', join(folder, 'r'), ...output);
  },
  '34-folder-symlink': async (folder) => {
    const links = join(folder, 'l');
    mkdirSync(links);
    writeFileSync(join(links, 'a.txt'), '1 2\n');
    symlinkSync('.', join(links, 'dir.txt'));
    const { code, stderr } = await gossip('measure', links);
    return code === 0 ? null : stderr;
  },
  '35-timed-protocols': async (folder) => {
    const flags = '--nodes 50 --latency 10ms..100ms --repetitions 2 --seed 1 --format json';
    const places = ['--protocols', join(folder, 'protocols'), '--results', join(folder, 'r')];
    const delivered = async (protocol: string): Promise<number> => {
      const { stdout } = await gossip(
        'run',
        '--protocol',
        protocol,
        ...flags.split(' '),
        ...places,
      );
      return JSON.parse(stdout).rows[0].outcomes.delivered.mean;
    };
    const [chunks, before] = [await delivered('chunks'), await delivered('few')];
    writeFileSync(join(folder, 'lib/k.ts'), 'export const K = 8;\n');
    const after = await delivered('few');
    const isRight = chunks > 0.99 && before < 0.3 && after > 0.99;
    return isRight ? null : `chunks delivered ${chunks}, and few ${before} and then ${after}`;
  },
};
/** This case needs a process with a closed standard error; src/apps/cli has a test of it. */
const ELSEWHERE = ['24-stderr-epipe'];

if (!existsSync(CASES)) throw new Error('needs ../shared/cases');
let failures = 0;
for (const name of readdirSync(CASES).sort()) {
  if (ELSEWHERE.includes(name)) continue;
  const folder = mkdtempSync(join(tmpdir(), 'gossip-case-'));
  try {
    cpSync(join(CASES, name), folder, { recursive: true });
    const problem = await (COMMANDS[name] ?? graphsOf)(folder);
    console.log(
      `${problem === null ? 'ok   ' : 'FAIL '} ${name}${problem === null ? '' : `: ${problem}`}`,
    );
    if (problem !== null) failures++;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
process.exitCode = failures === 0 ? 0 : 1;

/** Returns what is wrong with the graphs that are read from a folder, or null. */
async function graphsOf(folder: string): Promise<string | null> {
  const files = readdirSync(folder).filter((file) => file !== 'README');
  if (files.length === 0) return 'no file, and no command here';
  for (const file of files) {
    const expected = GRAPHS[file];
    if (expected === undefined) return `${file} is not known here`;
    const problem = await read(join(folder, file), expected);
    if (problem !== null) return `${file}: ${problem}`;
  }
  return null;
}

async function measured(folder: string, file: string, text: string, expected: Expected) {
  writeFileSync(join(folder, file), text);
  return read(join(folder, file), expected);
}

async function read(path: string, expected: Expected): Promise<string | null> {
  if (expected instanceof RegExp) return refused(expected, 'measure', path);
  const { code, stdout, stderr } = await gossip('measure', path);
  if (code !== 0) return stderr;
  const [{ nodeCount, numEdges }] = Object.values(JSON.parse(stdout)) as Record<string, number>[];
  const isRight = nodeCount === expected[0] && numEdges === expected[1];
  return isRight ? null : `${nodeCount} nodes and ${numEdges} edges`;
}

async function refused(words: RegExp, ...args: string[]): Promise<string | null> {
  const { code, stdout, stderr } = await gossip(...args);
  return code === 2 && words.test(stdout + stderr) ? null : `exit code ${code}: ${stdout}${stderr}`;
}
