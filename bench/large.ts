import { createExecutor } from '../src/simulator/index.ts';
import { benchConfiguration, benchGraph, DEGREE, processorSeconds, speed } from './workload.ts';

const NODES = 10_000_000;
const RUNS = 64;
const MAX_MEMORY = 2 * 2 ** 30;

/** Runs `default` to convergence on a large graph. Throws if the process exceeds its memory limit. */
export async function simulateLarge(): Promise<void> {
  console.log(
    `${NODES.toLocaleString('en')} nodes of degree ${DEGREE}, default, ${RUNS} runs to convergence`,
  );
  const begin = performance.now();
  const graph = benchGraph(NODES);
  const generated = (performance.now() - begin) / 1000;
  const host = benchConfiguration(graph);
  const setup = { host, run: { maxRounds: 1000, aggregate: host.aggregate } };
  const repetitions = Array.from({ length: RUNS }, (_, index) => index + 1);
  const before = processorSeconds();
  let exchanges = 0;
  await createExecutor().executeAll!(setup, repetitions, async (_, outcome) => {
    exchanges += outcome.counts.exchanges;
  });
  const run = { exchanges, seconds: processorSeconds() - before };
  // maxRSS is in KiB.
  const memory = process.resourceUsage().maxRSS * 1024;
  const lines = [
    ['rounds per run', (exchanges / NODES / RUNS).toFixed(1)],
    ['seconds', `${run.seconds.toFixed(2)} (and ${generated.toFixed(1)} to make the graph)`],
    ['million exchanges/s', speed(run).toFixed(1)],
    ['peak memory', `${(memory / 2 ** 30).toFixed(2)} GiB, making the graph included`],
  ];
  for (const [name, value] of lines) console.log(`${name.padEnd(20)} ${value}`);
  if (memory > MAX_MEMORY) throw new Error('the peak is above 2 GiB');
}
