/** Measures node services on the job of the original Python implementation, on Linux. */
import { join } from 'node:path';
import { median } from '../../src/base/statistics/summary.ts';
import { complete } from '../../src/graph/generators/index.ts';
import { type Graph, graphFromEdges } from '../../src/graph/index.ts';
import { findNodeServices } from '../../src/node/find.ts';
import { readResources } from '../../src/simulator/requests/index.ts';
import { startMinio } from '../../testing/minio.ts';
import { type Program, startNodeGraph } from '../../testing/node-graph.ts';
import { readCpuTime, readPeakMemory } from '../../testing/process-figures.ts';
import { measureGnutella, measureKarate } from './local-nodes.ts';
import type { Sample } from './node-sample.ts';
import { measureStart } from './node-start.ts';
import { measureWatching } from './watched-nodes.ts';

const ROOT = join(import.meta.dirname!, '../..');
const RUNS = 60;
/** How often each checkout is measured. The checkouts take turns. */
const SAMPLES = 3;
const CALLS = 3000;
/** A node exits at the end of the job, so its figures are read at this interval, in milliseconds. */
const POLL_INTERVAL_MS = 50;

/** 12 nodes and 20 edges, grown by preferential attachment. */
const SMALL_GRAPH = graphFromEdges(
  12,
  Uint32Array.of(1, 2, 3, 3, 4, 4, 5, 5, 6, 6, 7, 7, 8, 8, 9, 9, 10, 10, 11, 11),
  Uint32Array.of(0, 0, 0, 1, 0, 3, 0, 4, 3, 4, 0, 2, 3, 6, 4, 5, 1, 3, 0, 7),
);

const onNode = (checkout: string): Program => [process.execPath, join(checkout, 'bin/gossip.js')];
const onDeno = (checkout: string): Program => [
  'deno',
  'run',
  '-A',
  join(checkout, 'bin/gossip.js'),
];

/** The measurements, by the names for --node-services. */
export const NODE_SERVICE_ROWS: Readonly<Record<string, (checkout: string) => Promise<Sample>>> = {
  '12-nodes': (checkout) => measureJob(SMALL_GRAPH, onNode(checkout)),
  '34-nodes': async (checkout) => {
    const { graphs } = await readResources([join(ROOT, 'examples/karate.yaml')], {});
    return measureJob(graphs[0].graph, onNode(checkout));
  },
  '12-nodes-deno': (checkout) => measureJob(SMALL_GRAPH, onDeno(checkout)),
  karate: (checkout) => measureKarate(checkout, ['--nodes-per-host', '1']),
  'karate-packed': (checkout) => measureKarate(checkout, ['--nodes-per-host', '34']),
  '1000-nodes': (checkout) => measureGnutella(checkout, 'default'),
  '1000-nodes-memory': (checkout) =>
    measureGnutella(checkout, 'betweenness_weighted_complex_memory'),
  'karate-watched': (checkout) =>
    measureWatching(checkout, { graph: 'examples/karate.yaml', from: 100, runs: 400 }),
  '1000-nodes-watched': (checkout) =>
    measureWatching(checkout, { graph: 'examples/gnutella.yaml', from: 3, runs: 9 }),
  start: measureStart,
  calls: (checkout) => measureCalls(onNode(checkout)),
  'calls-deno': (checkout) => measureCalls(onDeno(checkout)),
  'calls-connect': (checkout) => measureCalls(onNode(checkout), 'http://'),
};

/**
 * Prints the median and the range of each figure.
 *
 * @param beside another checkout, which is measured with its own runner and nodes
 */
export async function measureNodeServices(rows: readonly string[], beside?: string): Promise<void> {
  const checkouts = beside === undefined ? [ROOT] : [ROOT, beside];
  // Each MinIO server listens for this process's end.
  process.setMaxListeners(0);
  // Fill the compile cache, which would otherwise count for the first sample alone.
  for (const checkout of checkouts) await measureJob(complete(2), onNode(checkout));
  for (const row of rows) {
    const samples = checkouts.map((): Sample[] => []);
    for (let sample = 0; sample < SAMPLES; sample++) {
      for (const [index, checkout] of checkouts.entries())
        samples[index].push(await NODE_SERVICE_ROWS[row](checkout));
    }
    if (new Set(samples.flat().map(({ results }) => results)).size > 1)
      throw new Error(`the samples of ${row} have different results`);
    console.log(`\n${row}`);
    for (const name of Object.keys(samples[0][0].figures)) {
      const [here, there] = samples.map((list) => list.map(({ figures }) => figures[name]));
      const comparison = there
        ? `beside ${formatRange(there)} ratio ${(median(here) / median(there)).toFixed(2)}`
        : '';
      console.log(`  ${name.padEnd(32)} ${formatRange(here)} ${comparison}`.trimEnd());
    }
  }
}

function formatRange(values: readonly number[]): string {
  const format = (value: number): string => value.toPrecision(3);
  const range = `${format(Math.min(...values))} to ${format(Math.max(...values))}`;
  return `${format(median(values))} (${range})`.padEnd(24);
}

/** Times a runner's whole process, on new nodes that have had no call, with a new MinIO. */
async function measureJob(graph: Graph, program: Program): Promise<Sample> {
  const minio = await startMinio();
  const variables = { ...minio.environment, REPETITIONS: `${RUNS}` };
  const { nodes, run, kill } = await startNodeGraph(graph, [program], variables);
  let peak = 0;
  const poll = setInterval(() => {
    try {
      for (const { pid } of nodes) peak = Math.max(peak, readPeakMemory(pid));
    } catch {
      // The runner has stopped the nodes.
    }
  }, POLL_INTERVAL_MS);
  try {
    const begin = performance.now();
    const results = await run(program, 's3://simulations');
    const seconds = (performance.now() - begin) / 1000;
    return {
      results,
      figures: { "runner's time (s)": seconds, "a node's peak RSS (MB)": peak / 1e6 },
    };
  } finally {
    clearInterval(poll);
    kill();
    await minio.stop();
  }
}

/**
 * Measures the CPU time that unary calls cost a node, with its partner's time for an exchange.
 *
 * @param scheme with one, the calls use Connect instead of gRPC
 */
async function measureCalls(program: Program, scheme = ''): Promise<Sample> {
  const { nodes, kill } = await startNodeGraph(complete(2), [program], {});
  const [{ client }] = await findNodeServices([`${scheme}127.0.0.1:${nodes[0].port}`], {
    token: '',
  });
  const readTotal = (): number => readCpuTime(nodes[0].pid) + readCpuTime(nodes[1].pid);
  async function measure(method: 'currentValue' | 'gossip'): Promise<number> {
    const before = readTotal();
    for (let call = 0; call < CALLS; call++) await client[method]({});
    return (readTotal() - before) / CALLS;
  }
  try {
    await measure('gossip');
    const figures = {
      'CPU for CurrentValue (ms)': await measure('currentValue'),
      'CPU for Gossip (ms)': await measure('gossip'),
      "the node's peak RSS (MB)": readPeakMemory(nodes[0].pid) / 1e6,
    };
    return { figures };
  } finally {
    client.close();
    kill();
  }
}
