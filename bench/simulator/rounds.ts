/** Measures whole runs in rounds, a row for each kind of simulation, beside loops in C and another checkout. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { median } from '../../src/base/statistics/index.ts';
import { type CLoop, compile, describeC } from './c-loop.ts';
import type { Batch } from './rounds-executor.ts';
import { benchGraph, DEGREE, randomWeights } from './workload.ts';

/** The path of this checkout. */
export const HERE = fileURLToPath(new URL('../..', import.meta.url));
const EXECUTOR = join(HERE, 'bench/simulator/rounds-executor.ts');
const COMMON = '--start source --jobs 1 --history none';

/** A kind of simulation. */
export interface Row {
  readonly name: string;
  /** Those of `gossip run`. */
  readonly flags: string;
  /** The switches of rounds.c; absent if it cannot execute the row. */
  readonly c?: readonly string[];
  /** Whether lanes execute it, whose speed depends on the number of runs. */
  readonly hasLanes?: true;
  /** Whether the edges have random weights. */
  readonly isWeighted?: true;
}

/** The rows of the daily table. */
export const ROWS: readonly Row[] = [
  { name: 'default', flags: '', c: [], hasLanes: true },
  { name: 'shuffled', flags: '--schedule shuffled', c: ['SHUFFLED'] },
  { name: 'loss', flags: '--loss 0.1', c: ['LOSS=0.1'] },
  { name: 'asynchronous', flags: '--schedule asynchronous', c: ['CLOCKS'] },
  { name: 'push', flags: '--protocol push', c: ['PUSH'] },
  { name: 'fan-out', flags: '--fan-out 3', c: ['FAN_OUT=3'] },
  { name: 'push-sum', flags: '--protocol push-sum --aggregate mean', c: ['PUSH_SUM'] },
  { name: 'crash', flags: '--crash 0.05@2', c: ['CRASH=0.05', 'AT=2'] },
  {
    name: 'interest',
    flags: '--protocol push --interest feedback,counter,4',
    c: ['PUSH', 'INTEREST=4'],
  },
  { name: 'custom', flags: '--protocols examples/protocols --protocol hear-twice', c: ['TWICE'] },
];

/** The rows that are only simulated on request. */
export const MORE_ROWS: readonly Row[] = [
  { name: 'mean', flags: '--aggregate mean', c: ['MEAN'] },
  { name: 'weights', flags: '--algorithm edge_weighted', hasLanes: true, isWeighted: true },
  { name: 'memory', flags: '--algorithm default_complex_memory' },
  { name: 'memory-shuffled', flags: '--algorithm default_complex_memory --schedule shuffled' },
  { name: 'synchronous', flags: '--schedule synchronous', hasLanes: true },
  { name: 'synchronous-push', flags: '--schedule synchronous --protocol push' },
  { name: 'flow-updating', flags: '--protocol flow-updating --aggregate mean' },
  { name: 'churn', flags: '--churn 0.1:5/50' },
];

/** What to measure. */
export interface Table {
  readonly rows: readonly Row[];
  /** Numbers of nodes. */
  readonly sizes: readonly number[];
  /** The time for the pairs of one row and size, in seconds. */
  readonly seconds: number;
  /** The absolute path of another checkout. */
  readonly beside?: string;
}

/** The processor time that a batch of runs should take, in seconds. */
const BATCH = 0.05;
/** The processor time of the runs before the first pair, in seconds. */
const WARM_UP = 0.25;
/** A row gets this many pairs even if they take longer than its time, but not if they take LONGEST times as long. */
const FEWEST_PAIRS = 3;
const LONGEST = 4;
/** The nodes of all runs of a batch in lanes. A fixed number gives two checkouts the same lanes, equally full. */
const NODES_IN_LANES = 2 ** 19;
const LANES = 16;
const SLOTS_PER_WRITE = 2 ** 16;

/** Prints a table for each size. Throws if a C loop or the other checkout has other results. */
export async function measureRounds(table: Table, folder: string): Promise<void> {
  const { rows, sizes, beside } = table;
  console.log(
    `\nRounds. Whole runs of gossip run ${COMMON} on a random graph of degree ${DEGREE},\n` +
      'without start-up and storage. Million exchanges a second of processor time, medians of alternating pairs.\n' +
      describeC(
        'a plain loop for each row. It must end each run with the same counts; it records no curve.',
      ),
  );
  if (beside) console.log(`beside: ${beside}, which must have the same results.`);
  const loops = rows.map(({ c }) => (c === undefined ? null : compile(folder, 'rounds', c)));
  const firstRatios: number[] = [];
  for (const [place, nodes] of sizes.entries()) {
    const print = (name: string, flags: string, cells: string[], kept: string, other: string[]) => {
      const all = [...cells, ...(place > 0 ? [kept] : []), ...(beside ? other : [])];
      const padded = all.map((cell) => cell.padStart(Math.max(8, cell.length + 2)));
      console.log(`${name.padEnd(16)}${padded.join('')}  ${flags}`.trimEnd());
    };
    console.log();
    if (place > 0)
      console.log(`kept: ours/C as a share of that on ${sizes[0].toLocaleString('en')} nodes.`);
    const heads = ['pairs', 'ours', 'C', 'ours/C', 'least', 'most'];
    print(`${nodes.toLocaleString('en')} nodes`, 'flags', heads, 'kept', [
      'beside',
      'times as fast',
    ]);
    for (const [index, row] of rows.entries()) {
      const { ours, c, other } = await measure(row, loops[index], nodes, table, folder);
      const over = (speeds: number[]) => speeds.map((speed, pair) => ours[pair] / speed);
      const ratios = over(c).sort((a, b) => a - b);
      firstRatios[index] ??= middle(ratios);
      const cells = [
        shown(ours.length, 0),
        shown(middle(ours), 1),
        shown(middle(c), 1),
        ...[middle(ratios), ratios[0], ratios.at(-1)].map((ratio) => shown(ratio, 2)),
      ];
      print(row.name, row.flags, cells, shown(middle(ratios) / firstRatios[index], 2), [
        shown(middle(other), 1),
        shown(middle(over(other)), 2).padStart(13),
      ]);
    }
  }
}

const middle = (all: readonly number[]): number => (all.length > 0 ? median(all) : Number.NaN);

const shown = (figure: number | undefined, decimals: number): string =>
  Number.isFinite(figure) ? figure!.toFixed(decimals) : '-';

/** Writes a graph as a list of edges unless the folder has it, and returns its path. */
export function writeGraph(nodes: number, { isWeighted }: Row, folder: string): string {
  const file = join(folder, `${isWeighted ? 'weighted' : 'plain'}-${nodes}.edgelist`);
  if (existsSync(file)) return file;
  const graph = benchGraph(nodes);
  const weights = isWeighted && randomWeights(graph);
  const { neighbors } = graph;
  for (let first = 0; first < neighbors.length; first += SLOTS_PER_WRITE) {
    let lines = '';
    for (let slot = first; slot < Math.min(first + SLOTS_PER_WRITE, neighbors.length); slot++) {
      const node = Math.floor(slot / DEGREE);
      if (node > neighbors[slot]) continue;
      lines += `${node} ${neighbors[slot]}${weights ? ` ${weights[slot].toFixed(6)}` : ''}\n`;
    }
    appendFileSync(file, lines);
  }
  return file;
}

/** Returns the million exchanges per second of each pair: of ours, of the C loop and of the other checkout. */
async function measure(row: Row, loop: CLoop | null, nodes: number, table: Table, folder: string) {
  const input = join(folder, 'rounds.bin');
  const files = [input, writeGraph(nodes, row, folder)];
  const speeds = { ours: [] as number[], c: [] as number[], other: [] as number[] };
  await using other = table.beside ? await startExecutor(table.beside, row, nodes, files) : null;
  await using ours = await startExecutor(HERE, row, nodes, files);
  const start = performance.now();
  do {
    const batch = await ours.simulate();
    speeds.ours.push(speedOf(batch));
    if (loop !== null) {
      const [seconds, ...counts] = loop(input, `${batch.results.length}`);
      requireCounts(row, batch, counts);
      speeds.c.push(speedOf({ ...batch, seconds }));
    }
    if (other !== null) {
      const theirs = await other.simulate();
      requireResults(row, batch, theirs);
      speeds.other.push(speedOf(theirs));
    }
  } while (
    performance.now() - start <
    1000 * table.seconds * (speeds.ours.length < FEWEST_PAIRS ? LONGEST : 1)
  );
  return speeds;
}

/** Returns the million exchanges per second of a batch. */
export function speedOf({ results, seconds }: Batch): number {
  return results.reduce((sum, { counts }) => sum + counts.exchanges, 0) / seconds / 1e6;
}

/** Starts the process of a row and warms it up. Each has its own, since V8 optimizes for what it has seen. */
export async function startExecutor(
  checkout: string,
  row: Row,
  nodes: number,
  files: readonly string[],
) {
  const flags = `${COMMON} --seed 1 ${row.flags}`.trim().split(' ');
  // rounds.c draws one source for all runs.
  if (row.c !== undefined) flags.push('--redraw', 'graph');
  const child = fork(EXECUTOR, [checkout, ...files, ...flags], {
    cwd: HERE,
    serialization: 'advanced',
    stdio: ['ignore', 'inherit', 'pipe', 'ipc'],
  });
  const ended = Promise.all([text(child.stderr!), once(child, 'exit')]);
  async function answer(): Promise<Batch> {
    const failure = ended.then(([errors]) => {
      throw new Error(`${checkout} could not play the row ${row.name}:\n${errors.trim()}`);
    });
    return (await Promise.race([once(child, 'message'), failure]))[0];
  }
  const isFixed = row.hasLanes && nodes <= NODES_IN_LANES;
  let runs = isFixed ? LANES * Math.ceil(NODES_IN_LANES / nodes / LANES) : 1;
  function simulate(): Promise<Batch> {
    child.send(runs);
    return answer();
  }
  await answer();
  for (let spent = 0; spent < WARM_UP; ) {
    const { seconds } = await simulate();
    spent += seconds;
    if (!isFixed) runs = Math.ceil(runs * Math.min(4, BATCH / seconds));
  }
  async function stop(): Promise<void> {
    // A process that ends by itself writes the profile of --cpu-prof.
    if (child.connected) child.disconnect();
    await ended;
  }
  return { simulate, [Symbol.asyncDispose]: stop };
}

function requireCounts({ name }: Row, { results }: Batch, all: readonly number[]): void {
  for (const [index, { rounds, counts, maxLoad }] of results.entries()) {
    const busiest = Math.round(maxLoad * rounds);
    const ours = [rounds, counts.exchanges, counts.useful, counts.lost, busiest];
    const c = all.slice(index * ours.length, (index + 1) * ours.length);
    if (isDeepStrictEqual(ours, c)) continue;
    throw new Error(
      `rounds.c did other work than ours in run ${index + 1} of the row ${name}. Rounds, exchanges, useful ones, ` +
        `lost messages and those of the busiest node: ${c.join(', ')} in C, but ${ours.join(', ')} in ours`,
    );
  }
}

/** Compares the runs that both have executed: the slower checkout has fewer in a batch. */
function requireResults({ name }: Row, ours: Batch, theirs: Batch): void {
  for (const [index, result] of theirs.results.slice(0, ours.results.length).entries()) {
    // An older checkout lacks some measurements, and counts rumors only if nodes lose interest.
    const own = ours.results[index];
    const counts = { ...result.counts, rumors: result.counts.rumors || own.counts.rumors };
    if (isDeepStrictEqual({ ...own, ...result, counts }, own)) continue;
    throw new Error(
      `the checkouts differ in run ${index + 1} of the row ${name}:\n` +
        `ours:   ${JSON.stringify(own)}\nbeside: ${JSON.stringify(result)}`,
    );
  }
}
