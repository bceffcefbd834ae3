/**
 * Measures what a Go program costs as a WASI module: CPU per message beside its native build, the memory of 200 nodes,
 * and whether memory grows with the number of runs. Fails if a limit is exceeded. Needs Go and Linux.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { createInterface } from 'node:readline';
import { buildExample, gossip, report } from '../e2e/programs/examples.ts';
import { compileProgram } from '../src/simulation/programs/wasm-program.ts';
import { temporaryFolder } from '../testing/temporary-folder.ts';

const MAX_CPU_RATIO = 2.5;
const MAX_MEMORY_MIB = 2048;
const MAX_GROWTH = 1.2;
/** The number of items before the measurement, in which V8 optimizes the module, and during it. */
const [WARM_UP_ITEMS, ITEMS] = [3000, 5000];
const NEIGHBORS = ['n1', 'n2', 'n3', 'n4'];
/** Linux counts CPU time in ticks of this many microseconds. */
const TICK_US = 10_000;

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

const warmUp = [
  input('c1', { type: 'init', node_id: 'n0', node_ids: ['n0', ...NEIGHBORS] }, 1),
  input('c1', { type: 'topology', topology: { n0: NEIGHBORS } }, 1),
  ...createItems(0, WARM_UP_ITEMS),
];
const measured = createItems(WARM_UP_ITEMS, ITEMS);

/** Returns the module's CPU time per received message, in microseconds. */
function measureModule(file: string): number {
  const instance = compileProgram(readFileSync(file))({
    random: Math.random,
    onLog: console.error,
  });
  let now = 0;
  function feed(inputs: readonly Input[]): void {
    for (const { line, responses } of inputs) {
      now += 100;
      const { lines } = instance.step(now, line);
      if (lines.length !== responses) throw new Error(`unexpected response to ${line}: ${lines}`);
    }
  }
  feed(warmUp);
  const before = process.cpuUsage();
  feed(measured);
  const { user, system } = process.cpuUsage(before);
  instance.close();
  return (user + system) / measured.length;
}

/** Returns the executable's CPU time per received message, in microseconds, without that of the process that feeds it. */
async function measureNative(file: string): Promise<number> {
  const child = spawn(file, { stdio: ['pipe', 'pipe', 'inherit'] });
  const output = createInterface(child.stdout)[Symbol.asyncIterator]();
  async function feed(inputs: readonly Input[]): Promise<number> {
    for (const { line, responses } of inputs) {
      child.stdin.write(`${line}\n`);
      for (let count = 0; count < responses; count++) await output.next();
    }
    const [user, system] = readFileSync(`/proc/${child.pid}/stat`, 'utf8').split(' ').slice(13);
    return (Number(user) + Number(system)) * TICK_US;
  }
  const before = await feed(warmUp);
  const after = await feed(measured);
  child.stdin.end();
  await once(child, 'exit');
  return (after - before) / measured.length;
}

/** Returns the peak resident memory of `gossip run` on one thread, in MiB. */
function measureMemory(file: string, nodes: number, runs: number): number {
  const printPeak =
    'data:text/javascript,process.on("exit", () => console.log(process.resourceUsage().maxRSS))';
  const flags = `--nodes ${nodes} --peers 4 --items 2 --repetitions ${runs} --jobs 1 --seed 1`;
  const output = gossip(
    ['run', '--protocol', file, ...flags.split(' '), '--results', temporaryFolder()],
    [process.execPath, '--import', printPeak, 'bin/gossip.js'],
  );
  return Math.round(Number(output.trimEnd().split('\n').at(-1)) / 1024);
}

console.log(`${cpus()[0].model}, ${cpus().length} cores, Node ${process.versions.node}`);
const module = buildExample('broadcast');
const nativeUs = await measureNative(buildExample('broadcast', 'native'));
const moduleUs = measureModule(module);
report(
  moduleUs / nativeUs <= MAX_CPU_RATIO,
  `CPU per received message: ${moduleUs.toFixed(0)} µs as a module, ${nativeUs.toFixed(0)} µs native, ratio ${(moduleUs / nativeUs).toFixed(2)} (limit ${MAX_CPU_RATIO})`,
);
const large = measureMemory(module, 200, 1);
report(large < MAX_MEMORY_MIB, `peak memory of 200 nodes: ${large} MiB (limit ${MAX_MEMORY_MIB})`);
const [few, many] = [10, 100].map((runs) => measureMemory(module, 10, runs));
report(
  many / few <= MAX_GROWTH,
  `peak memory of 10 nodes: ${few} MiB in 10 runs, ${many} MiB in 100 runs, ratio ${(many / few).toFixed(2)} (limit ${MAX_GROWTH})`,
);
