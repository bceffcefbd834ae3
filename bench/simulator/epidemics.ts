/** Measures whole runs of sir and cascade beside graph-tool and cynetdiff. */
import { spawn, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { mean, median } from '../../src/base/statistics/index.ts';
import { HERE, startExecutor, writeGraph } from './rounds.ts';
import { DEGREE } from './workload.ts';

const { PYTHON = 'python3' } = process.env;
const SIZES = [10_000, 100_000];
const SOURCES = '0,1,2,3,4,5,6,7,8,9';
const PAIRS = 15;
/** `library` is the name of a Python module. */
const CASES = [
  { name: 'sir', beta: 0.1, gamma: 0.3, library: 'graph_tool' },
  { name: 'cascade', beta: 0.2, gamma: 1, library: 'graph_tool' },
  { name: 'cascade', beta: 0.2, gamma: 1, library: 'cynetdiff' },
] as const;

/** The processor time of some runs in seconds, and the final size of each. */
interface Runs {
  readonly seconds: number;
  readonly sizes: readonly number[];
}

/** Prints the processor time per run, and the final sizes, which show that both sides do the same work. */
export async function compareEpidemics(folder: string): Promise<void> {
  console.log(
    `Whole runs from 10 sources on a random graph of degree ${DEGREE}, without start-up and storage.\n` +
      `Milliseconds of processor time per run, medians of ${PAIRS} alternating pairs.`,
  );
  const table = [];
  for (const model of CASES) {
    if (spawnSync(PYTHON, ['-c', `import ${model.library}`]).status !== 0) {
      console.log(`${model.library}: not compared, because PYTHON or python3 does not have it`);
      continue;
    }
    for (const nodes of SIZES)
      table.push({ ...model, nodes, ...(await measure(model, nodes, folder)) });
  }
  console.table(table);
}

async function measure(
  { name, beta, gamma, library }: (typeof CASES)[number],
  nodes: number,
  folder: string,
) {
  const row = {
    name,
    flags: `--protocol ${name} --beta ${beta} --gamma ${gamma} --source ${SOURCES}`,
  };
  const graph = writeGraph(nodes, row, folder);
  await using executor = await startExecutor(HERE, row, nodes, [join(folder, 'rounds.bin'), graph]);
  using peer = startPeer([library, graph, SOURCES, `${beta}`, `${gamma}`]);
  await peer.simulate(1);
  const ours: Runs[] = [];
  const theirs: Runs[] = [];
  for (let pair = 0; pair < PAIRS; pair++) {
    const { seconds, results } = await executor.simulate();
    ours.push({ seconds, sizes: results.map(({ holding }) => holding) });
    theirs.push(await peer.simulate(results.length));
  }
  const middle = (values: number[]) => Number(median(values).toPrecision(3));
  const time = (all: Runs[]) =>
    middle(all.map(({ seconds, sizes }) => (1000 * seconds) / sizes.length));
  const size = (all: Runs[]) => Math.round(mean(all.flatMap(({ sizes }) => sizes)));
  return {
    ours: time(ours),
    theirs: time(theirs),
    'times as fast': middle(ours.map(({ seconds }, pair) => theirs[pair].seconds / seconds)),
    'our size': size(ours),
    'their size': size(theirs),
  };
}

function startPeer(args: readonly string[]) {
  const child = spawn(PYTHON, ['-B', join(HERE, 'bench/simulator/epidemics.py'), ...args], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  return {
    async simulate(runs: number): Promise<Runs> {
      child.stdin.write(`${runs}\n`);
      const { done, value } = await lines.next();
      if (done) throw new Error(`${args[0]} has failed`);
      return JSON.parse(value);
    },
    [Symbol.dispose]: () => void child.stdin.end(),
  };
}
