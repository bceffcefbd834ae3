/**
 * Measures what a Go program costs as a WASI module: CPU per message beside its native build, the memory of 200 nodes,
 * and whether memory grows with the number of runs. Fails if a limit is exceeded. Needs Go and Linux.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { createInterface } from 'node:readline';
import { buildExample, gossip } from '../../e2e/simulator/programs/examples.ts';
import { formatCount } from '../../src/base/text/index.ts';
import type { Launch } from '../../src/simulator/programs/program.ts';
import { compileProgram } from '../../src/simulator/programs/wasm-program.ts';
import { readCpuTime } from '../../testing/process-figures.ts';
import { exitCode, report } from '../../testing/report.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';

const MAX_CPU_RATIO = 2.5;
const MAX_MEMORY_MIB = 2048;
const MAX_GROWTH = 1.2;
/** The size of the cluster in the broadcast challenges of Gossip Glomers. */
const CLUSTER_NODES = 25;
const PAIRS = 3;
const STARTS = 300;
/** The number of items, over all nodes, before the measurement, while V8 optimizes the module. */
const WARM_UP_ITEMS = 2500;
/** The number of items during the measurement. */
const ITEMS = 7500;
const NEIGHBORS = ['n1', 'n2', 'n3', 'n4'];

/** A line for the node, and the number of lines that the node writes in response. */
interface Input {
  readonly line: string;
  readonly responses: number;
}

const input = (src: string, body: object, responses: number): Input => ({
  line: JSON.stringify({ src, dest: 'n0', body }),
  responses,
});

/** Each item arrives from one neighbor, and the other neighbors acknowledge the copies that the node forwards. */
function createItems(first: number, count: number): Input[] {
  return Array.from({ length: count }, (_, index) => first + index).flatMap((message) => [
    input(NEIGHBORS[0], { type: 'forward', message }, NEIGHBORS.length),
    ...NEIGHBORS.slice(1).map((peer) => input(peer, { type: 'ack', message }, 0)),
  ]);
}

/** The input of each node: first in the warm-up, then in the measurement. */
function createInputs(nodes: number): Input[][] {
  const warmUp = WARM_UP_ITEMS / nodes;
  const measured = ITEMS / nodes;
  return [
    [
      input('c1', { type: 'init', node_id: 'n0', node_ids: ['n0', ...NEIGHBORS] }, 1),
      input('c1', { type: 'topology', topology: { n0: NEIGHBORS } }, 1),
      ...createItems(0, warmUp),
    ],
    createItems(warmUp, measured),
  ];
}

/** Returns the module's CPU time per received message, in microseconds. */
function measureModule(launch: Launch, nodes: number): number {
  const instances = Array.from({ length: nodes }, () =>
    launch({ random: Math.random, onLog: console.error }),
  );
  let now = 0;
  function feed(inputs: readonly Input[]): number {
    for (const { line, responses } of inputs) {
      now += 100 * nodes;
      for (const instance of instances) {
        const { lines } = instance.step(now, line);
        if (lines.length !== responses) throw new Error(`unexpected response to ${line}: ${lines}`);
      }
    }
    const { user, system } = process.cpuUsage();
    return user + system;
  }
  const [warmUp, measured] = createInputs(nodes);
  const before = feed(warmUp);
  const after = feed(measured);
  for (const instance of instances) instance.close();
  return (after - before) / (measured.length * nodes);
}

/** Returns the CPU time to create an instance and have it answer `init`, in milliseconds. */
function measureStart(launch: Launch): number {
  const [[init]] = createInputs(1);
  const before = process.cpuUsage();
  for (let start = 0; start < STARTS; start++) {
    const instance = launch({ random: Math.random, onLog: console.error });
    instance.step(0, init.line);
    instance.close();
  }
  const { user, system } = process.cpuUsage(before);
  return (user + system) / STARTS / 1000;
}

/** Returns the executable's CPU time per received message, in microseconds, without that of the process that feeds it. */
async function measureNative(file: string, nodes: number): Promise<number> {
  const children = Array.from({ length: nodes }, () =>
    spawn(file, { stdio: ['pipe', 'pipe', 'inherit'] }),
  );
  const outputs = children.map(({ stdout }) => createInterface(stdout)[Symbol.asyncIterator]());
  async function feed(inputs: readonly Input[]): Promise<number> {
    for (const { line, responses } of inputs) {
      for (const [node, { stdin }] of children.entries()) {
        stdin.write(`${line}\n`);
        for (let count = 0; count < responses; count++) await outputs[node].next();
      }
    }
    return children.reduce((sum, { pid }) => sum + 1000 * readCpuTime(pid!), 0);
  }
  const [warmUp, measured] = createInputs(nodes);
  const before = await feed(warmUp);
  const after = await feed(measured);
  for (const { stdin } of children) stdin.end();
  await Promise.all(children.map((child) => once(child, 'exit')));
  return (after - before) / (measured.length * nodes);
}

/** Measures both builds in turn, and returns the pair with the median ratio. */
async function compareCpu(
  launch: Launch,
  executable: string,
  nodes: number,
): Promise<{ ratio: number; text: string }> {
  const pairs = [];
  for (let pair = 0; pair < PAIRS; pair++) {
    const nativeUs = await measureNative(executable, nodes);
    const moduleUs = measureModule(launch, nodes);
    const ratio = moduleUs / nativeUs;
    const text = `CPU per received message, ${formatCount(nodes, 'node')}: ${moduleUs.toFixed(0)} µs as a module, ${nativeUs.toFixed(0)} µs native, ratio ${ratio.toFixed(2)}`;
    pairs.push({ ratio, text });
  }
  return pairs.sort((a, b) => a.ratio - b.ratio)[PAIRS >> 1];
}

/**
 * Makes glibc return freed blocks of 16 KiB or more to the system. By default it keeps an amount that differs by 40 MiB
 * between identical commands, which can look like a leak.
 */
const RETURN_FREED_MEMORY = 'MALLOC_MMAP_THRESHOLD_=16384';
/** Prints the resident memory of a process that exits, in KiB: at its peak, and after a garbage collection. */
const PRINT_MEMORY = `data:text/javascript,process.once('beforeExit', async () => {
  const { collectGarbage } = await import("${import.meta.resolve('../../testing/collect-garbage.ts')}");
  await collectGarbage();
  console.log(process.resourceUsage().maxRSS, process.memoryUsage.rss() / 1024);
})`;

/** Returns the resident memory of `gossip run` on one thread, in MiB: at its peak, and after its last run. */
function measureMemory(
  file: string,
  nodes: number,
  runs: number,
  env: readonly string[] = [],
): { peak: number; after: number } {
  const flags = `--nodes ${nodes} --peers 4 --items 2 --repetitions ${runs} --jobs 1 --seed 1`;
  const output = gossip(
    ['run', '--protocol', file, ...flags.split(' '), '--results', temporaryFolder()],
    ['env', ...env, process.execPath, '--import', PRINT_MEMORY, 'bin/gossip.js'],
  );
  const figures = output.trimEnd().split('\n').at(-1)!.split(' ');
  const [peak, after] = figures.map((kib) => Math.round(Number(kib) / 1024));
  return { peak, after };
}

console.log(`${cpus()[0].model}, ${cpus().length} cores, Node ${process.versions.node}`);
const module = buildExample('broadcast');
const executable = buildExample('broadcast', 'native');
const launch = compileProgram(readFileSync(module));
// A single node is the best case for the native build: it hardly ever sleeps, and it has the caches to itself.
console.log((await compareCpu(launch, executable, 1)).text);
const { ratio, text } = await compareCpu(launch, executable, CLUSTER_NODES);
report(text, ratio <= MAX_CPU_RATIO ? [] : [`the limit is ${MAX_CPU_RATIO}`]);
console.log(`CPU to start an instance: ${measureStart(launch).toFixed(1)} ms`);
const large = measureMemory(module, 200, 1).peak;
report(
  `peak memory of 200 nodes: ${large} MiB`,
  large < MAX_MEMORY_MIB ? [] : [`the limit is ${MAX_MEMORY_MIB} MiB`],
);
const [few, many] = [10, 100].map((runs) => measureMemory(module, 10, runs, [RETURN_FREED_MEMORY]));
const growth = many.after / few.after;
report(
  `memory of 10 nodes: ${few.after} MiB after 10 runs, ${many.after} MiB after 100, ratio ${growth.toFixed(2)}; peaks of ${few.peak} and ${many.peak} MiB`,
  growth <= MAX_GROWTH ? [] : [`the limit of the ratio is ${MAX_GROWTH}`],
);
process.exitCode = exitCode();
