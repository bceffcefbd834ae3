/** Measures the event engine: flooding beside a loop in C, and its growth with items. */
import { join } from 'node:path';
import { nextTurn } from '../../src/base/runtime/next-turn.ts';
import { median } from '../../src/base/statistics/index.ts';
import type { Graph } from '../../src/graph/index.ts';
import type { TimedMeasurements } from '../../src/simulator/engine/events/measurements.ts';
import { broadcastOf } from '../../src/simulator/engine/events/run.fixture.ts';
import { createTimedRun } from '../../src/simulator/engine/events/run.ts';
import type { HostConfiguration } from '../../src/simulator/model/index.ts';
import flood from '../../src/simulator/model/protocols/builtin/flood.ts';
import { createDelay } from '../../src/simulator/model/time/latency.ts';
import { collectGarbage } from '../../testing/collect-garbage.ts';
import { type CLoop, compile, describeC, writeWords } from './c-loop.ts';
import { benchGraph, DEGREE, processorSeconds, REPETITION } from './workload.ts';

const ITEMS = 20;
/** The latency of all cases, in microseconds. */
const LATENCY = { kind: 'uniform', low: 10_000, high: 150_000 } as const;
/** The time between items, in microseconds. With the default, one item spreads at a time. */
const INTERVAL = 3e6;
/** The number of nodes, the time between items, and the seconds after which no further pair of runs begins. */
type Case = readonly [nodes: number, interval: number, seconds: number];
const SMALL: readonly Case[] = [
  [10 ** 4, INTERVAL, 2],
  [10 ** 4, 0, 2],
];
const LARGE: readonly Case[] = [
  [10 ** 5, INTERVAL, 15],
  [10 ** 5, 0, 15],
  [10 ** 6, INTERVAL, 0],
];

/** Prints the speed of flooding beside the loop in C. Throws if their events or times differ. */
export async function compareFlood(folder: string, cases = SMALL): Promise<void> {
  const loop = compile(folder, 'flood');
  console.log(
    `\nThe event engine. flood with ${ITEMS} items on random graphs of degree ${DEGREE}, 10 to 150 ms, all outcomes measured.\n` +
      'Million events a second of processor time, medians of alternating pairs.\n' +
      `${describeC('a binary heap. It must have the same events and times.')}\n`,
  );
  row('nodes', 'items', 'pairs', 'ours', 'C', 'ours/C', 'peak GiB');
  // The warm-up.
  timed(floodOn(benchGraph(2000), ITEMS));
  for (const one of cases) await besideC(one, loop, folder);
}

/** Prints all measurements. Call it first in a process, since it reports the peak of the memory. */
export async function measureEvents(folder: string): Promise<void> {
  await compareFlood(folder, [...SMALL, ...LARGE]);
  console.log('\nflood on 1,000 nodes, with more items:');
  row('items', 'time / a tenth', 'MB held');
  const graph = benchGraph(1000);
  for (const items of [200, 2000, 10_000]) await growWith(graph, items);
}

const sourcesOf = ({ nodeCount }: Graph): number[] =>
  Array.from({ length: ITEMS }, (_, item) => (item * nodeCount) / ITEMS);

function floodOn(graph: Graph, items: number, interval = INTERVAL): HostConfiguration {
  const start = { kind: 'source', source: { nodes: sourcesOf(graph) } } as const;
  return broadcastOf(flood, { graph, items, interval, start, latency: LATENCY });
}

function timed(
  configuration: HostConfiguration,
  repetition = REPETITION,
): TimedMeasurements & { readonly seconds: number } {
  const start = processorSeconds();
  const measured = createTimedRun(configuration, repetition).advance(Infinity)!;
  return { ...measured, seconds: processorSeconds() - start };
}

async function besideC(
  [nodes, interval, budget]: Case,
  loop: CLoop | null,
  folder: string,
): Promise<void> {
  const graph = benchGraph(nodes);
  const configuration = floodOn(graph, ITEMS, interval);
  const delay = createDelay(configuration, LATENCY, REPETITION);
  const { offsets, neighbors } = graph;
  const delays = neighbors.map((neighbor, slot) => delay(Math.floor(slot / DEGREE), neighbor));
  const file = join(folder, 'flood.bin');
  writeWords(file, [
    [nodes, neighbors.length, ITEMS, interval],
    offsets,
    neighbors,
    delays,
    sourcesOf(graph),
  ]);
  const ours: number[] = [];
  const c: number[] = [];
  const end = performance.now() + 1000 * budget;
  while (ours.length === 0 || performance.now() < end) {
    // Lets Ctrl-C end the process.
    await nextTurn();
    const { seconds, events, spread } = timed(configuration);
    ours.push(events / seconds / 1e6);
    if (loop === null) continue;
    const [cSeconds, cEvents, cTimes] = loop(file);
    if (
      cEvents !== events ||
      Math.abs(cTimes / spread.delivered - 1000 * spread.times!.mean) > 1e-3
    ) {
      throw new Error('flood.c did other work than the engine: their events or times differ');
    }
    c.push(events / cSeconds / 1e6);
  }
  const ratios = c.map((speed, pair) => ours[pair] / speed);
  const shown = [ours, c, ratios].map((all) => (all.length > 0 ? median(all).toFixed(2) : '-'));
  // maxRSS is in KiB.
  row(
    nodes,
    interval === 0 ? 'all at once' : `${interval / 1e6} s apart`,
    ours.length,
    ...shown,
    (process.resourceUsage().maxRSS / 2 ** 20).toFixed(2),
  );
}

/**
 * Prints the time of a run in units of one with a tenth of the items, and the memory that it holds just before its end.
 * Its tenths alternate with the shorter runs, since the speed of the machine varies.
 */
async function growWith(graph: Graph, items: number): Promise<void> {
  const before = await collectGarbage();
  const run = createTimedRun(floodOn(graph, items), REPETITION);
  let long = 0;
  let short = 0;
  for (let tenth = 0; tenth < 10; tenth++) {
    const { seconds, events } = timed(floodOn(graph, items / 10));
    const start = processorSeconds();
    run.advance(events);
    long += processorSeconds() - start;
    short += seconds / 10;
  }
  const held = (await collectGarbage()) - before;
  run.advance(Infinity);
  row(items, (long / short).toFixed(1), (held / 1e6).toFixed(2));
}

/** Prints a row of a table. */
export function row(...cells: (string | number)[]): void {
  console.log(cells.map((cell) => cell.toLocaleString('en').padStart(17)).join(''));
}
