import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { median } from '../src/base/statistics/index.ts';
import { type FamilyParameters, generate } from '../src/graph/generators/index.ts';
import { betweenness, measureGraph } from '../src/graph/measures/index.ts';

/** How often each library runs a task, alternately with ours. */
const TIMES = 3;

const draw = (family: string, parameters: FamilyParameters) =>
  generate({ family, parameters, seed: 1, connect: 'none' }).graph;

const sparse = draw('erdos-renyi', { nodeCount: 10_000, numEdges: 40_000 });
const clustered = draw('holme-kim', { nodeCount: 1000, newEdges: 2, triangleProbability: 0.3 });
const lfr = { averageDegree: 15, maximumDegree: 50, mixing: 0.2 };
const sizes = { minimumCommunitySize: 20, maximumCommunitySize: 50 };

/** The compared tasks, with their names in graphs.py. */
const TASKS: Readonly<Record<string, readonly [what: string, task: () => unknown]>> = {
  'erdos-renyi': [
    'Erdős-Rényi, 10^6 nodes, 4 10^6 edges',
    () => draw('erdos-renyi', { nodeCount: 1_000_000, probability: 8e-6 }),
  ],
  'barabasi-albert': [
    'Barabási-Albert, 10^6 nodes, 4 edges each',
    () => draw('barabasi-albert', { nodeCount: 1_000_000, newEdges: 4 }),
  ],
  'holme-kim': [
    'Holme-Kim, 10^5 nodes, 4 edges each',
    () => draw('holme-kim', { nodeCount: 100_000, newEdges: 4, triangleProbability: 0.5 }),
  ],
  lfr: ['LFR, 10^5 nodes', () => draw('lfr', { nodeCount: 100_000, ...lfr, ...sizes })],
  'lfr-small': ['LFR, 10^4 nodes', () => draw('lfr', { nodeCount: 10_000, ...lfr, ...sizes })],
  betweenness: ['betweenness, 10^4 nodes, 4 10^4 edges', () => betweenness(sparse, { jobs: 1 })],
  measures: ['all measures of 10^3 nodes', () => measureGraph(clustered, { seed: 1, jobs: 1 })],
};

/** Prints how long creating and measuring graphs takes here and in Python libraries, and the ratio. */
export async function compareGraphs(): Promise<void> {
  console.log(
    `Seconds, medians of ${TIMES}, ours and the library's in turn; ratio: of the two in each turn, the library's over ours.\n`,
  );
  console.log('library\ttask\tours\ttheirs\tratio');
  for (const library of ['igraph', 'networkit', 'networkx']) {
    const other = await openLibrary(library);
    if (other === null) {
      console.log(`${library}\tnot compared: PYTHON or python3 does not have it`);
      continue;
    }
    for (const name of other.tasks) {
      const [what, task] = TASKS[name];
      const pairs: { ours: number; theirs: number }[] = [];
      for (let turn = 0; turn < TIMES; turn++)
        pairs.push({ theirs: await other.time(name), ours: await timeOf(task) });
      const cells = [
        median(pairs.map(({ ours }) => ours)),
        median(pairs.map(({ theirs }) => theirs)),
        median(pairs.map(({ ours, theirs }) => theirs / ours)),
      ];
      console.log([library, what, ...cells.map((cell) => cell.toPrecision(3))].join('\t'));
    }
    other.close();
  }
}

async function timeOf(task: () => unknown): Promise<number> {
  const begin = performance.now();
  await task();
  return (performance.now() - begin) / 1000;
}

/** Starts a Python library; null if it is not installed. */
async function openLibrary(library: string) {
  const { PYTHON = 'python3' } = process.env;
  const child: ChildProcess = spawn(PYTHON, ['-B', 'bench/graphs.py', library], {
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  const answers = createInterface({ input: child.stdout! })[Symbol.asyncIterator]();
  const ask = async (name: string): Promise<string | null> => {
    child.stdin!.write(`${name}\n`);
    const { value, done } = await answers.next();
    return done === true ? null : value;
  };
  child.stdin!.on('error', () => {});
  const tasks = await ask('tasks');
  if (tasks === null) return null;
  return {
    tasks: tasks.split(' '),
    time: async (name: string) => Number(await ask(name)),
    close: () => child.stdin!.end(),
  };
}
