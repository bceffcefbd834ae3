import { join } from 'node:path';
import { median } from '../src/base/statistics/index.ts';
import type { HostConfiguration, Start } from '../src/model/index.ts';
import { createPlayer } from '../src/simulation/index.ts';
import { runC, writeInput } from './c-loop.ts';
import {
  benchConfiguration,
  benchGraph,
  processorSeconds,
  randomWeights,
  roundKeys,
} from './workload.ts';

const CASES = [
  { nodeCount: 2 ** 10, runs: 64 },
  { nodeCount: 2 ** 17, runs: 64 },
  // Graphs of this size have one lane, so further runs take the same time each.
  { nodeCount: 2 ** 20, runs: 1 },
  { nodeCount: 2 ** 22, runs: 1 },
];
const PAIRS = 5;
/** Approximate minimum number of exchanges that are timed. */
const EXCHANGES = 2 ** 24;
const UNIFORM: readonly (readonly [string, Start])[] = [
  ['a rumor', { kind: 'source', source: 'random' }],
  ['0 to 100', { kind: 'random' }],
  ['node numbers', { kind: 'numbers' }],
];

/** Returns the processor time of an exchange, in seconds. */
type Time = () => Promise<number>;

/**
 * Prints how many times faster the kernel plays whole runs than the C loop, if it is available, and than the loops in
 * JavaScript. `folder` gets the graphs for the C loop.
 */
export async function compareLanes(program: string | null, folder: string): Promise<void> {
  console.log(`\nThe kernel in WebAssembly: speed by exchange, median of ${PAIRS} pairs`);
  row('nodes', 'start values', 'runs', 'over C', 'over JavaScript');
  for (const { nodeCount, runs } of CASES) {
    const graph = benchGraph(nodeCount);
    const input = join(folder, 'lanes');
    const rounds = Math.max(8, EXCHANGES / nodeCount);
    writeInput(input, graph, roundKeys(graph, rounds), new Float64Array(nodeCount));
    const timeC =
      program === null
        ? null
        : async () => (await runC(program, input)).seconds / rounds / nodeCount;
    const uniform = benchConfiguration(graph, null, 'none');
    for (const [name, start] of UNIFORM) {
      await compare(name, { ...uniform, start }, runs, timeC);
    }
    await compare('fixed weights', { ...uniform, weights: randomWeights(graph) }, runs, timeC);
    // Nodes with memory have one lane.
    await compare('complex memory', { ...uniform, memory: 'complex' }, 1, timeC);
  }
}

async function compare(
  name: string,
  host: HostConfiguration,
  count: number,
  timeC: Time | null,
): Promise<void> {
  const players = { wasm: createPlayer(), js: createPlayer() };
  const setup = { host, run: { maxRounds: 1000, aggregate: host.aggregate } };
  const timeOf = async (kernel: keyof typeof players, repetitions: number) => {
    process.env.GOSSIP_KERNEL = kernel;
    const runs = Array.from({ length: repetitions }, (_, i) => i + 1);
    let exchanges = 0;
    const begin = processorSeconds();
    while (exchanges < EXCHANGES) {
      await players[kernel].playAll!(setup, runs, async (_, outcome) => {
        exchanges += outcome.counts.exchanges;
      });
    }
    return (processorSeconds() - begin) / exchanges;
  };
  const together = () => timeOf('wasm', count);
  // Their time by exchange does not depend on their number.
  const inJavaScript = () => timeOf('js', 1);
  await together();
  await inJavaScript();
  const overC: number[] = [];
  const overJavaScript: number[] = [];
  for (let pair = 0; pair < PAIRS; pair++) {
    const ours = await together();
    if (timeC !== null) overC.push((await timeC()) / ours);
    overJavaScript.push((await inJavaScript()) / ours);
  }
  delete process.env.GOSSIP_KERNEL;
  for (const player of Object.values(players)) await player.close();
  const figures = [overC, overJavaScript].map((all) =>
    all.length === 0 ? '-' : median(all).toFixed(2),
  );
  row(host.graph.nodeCount.toLocaleString('en'), name, `${count}`, ...figures);
}

function row(nodes: string, start: string, ...figures: string[]): void {
  const cells = figures.map((figure) => figure.padStart(15));
  console.log([nodes.padStart(10), start.padEnd(14), ...cells].join('  '));
}
