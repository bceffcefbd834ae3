/** Times single writes, and measures what they and idle members cost. All clusters run at the same time. */
import { setTimeout as sleep } from 'node:timers/promises';
import { median } from '../../src/base/statistics/index.ts';
import { report } from '../../testing/report.ts';
import { findArrival } from './cluster.ts';
import type { Costs, RealCluster } from './real-cluster.ts';

export const MEMBERS = 50;
/** They are the first group, and the other members the second. */
export const SURVIVORS = 45;
const MIN_SPEEDUP = 4;
const MAX_IDLE_RATIO = 1.5;
const WRITES = 21;
const VALUE_BYTES = 500;
/** Each write has another writer, and so mostly needs new connections. */
const WRITE_INTERVAL_MS = 2000;
/** The wait before and after the writes. */
const QUIET_MS = 5000;
/** In this time, each of 50 members of memberlist exchanges its whole state once. */
const IDLE_MS = 60_000;
const COLUMNS = ['bytes', 'messages', 'wireBytes', 'packets', 'cpuMs'] as const;

interface Result {
  readonly cluster: RealCluster;
  readonly times: Record<'healthy' | 'killed', number[]>;
  /** For each member and second. */
  readonly idle: Costs;
  /** For each member and healthy write, beyond the idle costs. */
  readonly write: Costs;
}

const mapCosts = (compute: (column: keyof Costs) => number): Costs =>
  Object.fromEntries(COLUMNS.map((column) => [column, compute(column)])) as Costs;

/** Returns the result of an action, its duration, and the costs for each member and second. */
async function meter<Value>(cluster: RealCluster, act: () => Promise<Value>) {
  const before = await cluster.readCosts();
  const begin = performance.now();
  const value = await act();
  const after = await cluster.readCosts();
  const seconds = (performance.now() - begin) / 1000;
  const rates = mapCosts((column) => (after[column] - before[column]) / MEMBERS / seconds);
  return { value, seconds, rates };
}

/** Returns the milliseconds until all live members had each write, or Infinity. */
async function timeWrites(cluster: RealCluster, phase: string): Promise<number[]> {
  const written = new Map<string, number>();
  for (let index = 0; index < WRITES; index++) {
    const key = `${phase}-${index}.`;
    written.set(key, Date.now());
    cluster.write('put', key, VALUE_BYTES, (2 * index + 1) % SURVIVORS);
    await sleep(WRITE_INTERVAL_MS);
  }
  await sleep(QUIET_MS);
  const times: number[] = [];
  for (const [key, time] of written) times.push((await findArrival(cluster, key, 1)) - time);
  return times;
}

async function measure(cluster: RealCluster, offsetMs: number): Promise<Result> {
  await sleep(2 * QUIET_MS + offsetMs);
  const healthy = await meter(cluster, () => timeWrites(cluster, 'healthy'));
  const { rates: idle } = await meter(cluster, () => sleep(IDLE_MS));
  await cluster.fail(1, 'silent');
  const killed = await timeWrites(cluster, 'killed');
  const write = mapCosts(
    (column) => ((healthy.rates[column] - idle[column]) * healthy.seconds) / WRITES,
  );
  return { cluster, times: { healthy: healthy.value, killed }, idle, write };
}

function printTable(
  title: string,
  heads: string[],
  results: Result[],
  toCells: (result: Result) => (string | number)[],
): void {
  const print = (name: string, cells: (string | number)[]): void =>
    console.log(name.padEnd(40) + cells.map((cell) => `${cell}`.padStart(12)).join(''));
  print(`\n${title.padEnd(40)}`, heads);
  for (const result of results)
    print(`${result.cluster.delay} ms, ${result.cluster.name}`, toCells(result));
}

function printResults(results: Result[]): void {
  for (const phase of ['healthy', 'killed'] as const) {
    printTable(
      `ms until all have a write, ${phase}`,
      ['median', 'worst', 'incomplete'],
      results,
      ({ times }) => {
        const complete = times[phase].filter(Number.isFinite);
        return [
          median(times[phase]),
          Math.max(...complete),
          `${WRITES - complete.length} of ${WRITES}`,
        ];
      },
    );
  }
  const heads = ['payload B', 'messages', 'IP bytes', 'packets', 'CPU ms'];
  const format = (costs: Costs) => COLUMNS.map((column) => costs[column].toFixed(2));
  printTable('idle, per member and second', heads, results, ({ idle }) => format(idle));
  printTable('per member and write, beyond idle', heads, results, ({ write }) => format(write));
  console.log();
}

function compare([ours, theirs, eager]: Result[]): void {
  const { delay } = ours.cluster;
  for (const phase of ['healthy', 'killed'] as const) {
    const [speedup, eagerSpeedup] = [theirs, eager].map(
      ({ times }) => median(times[phase]) / median(ours.times[phase]),
    );
    report(
      `${delay} ms, ${phase}: ${speedup.toFixed(2)} times as soon as memberlist (${eagerSpeedup.toFixed(2)} beside ${eager.cluster.name})`,
      speedup >= MIN_SPEEDUP ? [] : [`the target is at least ${MIN_SPEEDUP}`],
    );
  }
  const ratios = mapCosts((column) => ours.idle[column] / theirs.idle[column]);
  report(
    `${delay} ms, idle: ${ratios.bytes.toFixed(2)} times memberlist's payload (${ratios.wireBytes.toFixed(2)} with headers)`,
    ratios.bytes <= MAX_IDLE_RATIO ? [] : [`the target is at most ${MAX_IDLE_RATIO}`],
  );
}

/** Prints and checks the figures. Each delay has a cluster of Gossip, of memberlist, and of an eager memberlist. */
export async function compareWrites(clusters: readonly RealCluster[]): Promise<void> {
  // The clusters take turns to write, so that they compete less for the cores.
  const results = await Promise.all(
    clusters.map((cluster, index) =>
      measure(cluster, (index * WRITE_INTERVAL_MS) / clusters.length),
    ),
  );
  printResults(results);
  for (const group of Map.groupBy(results, ({ cluster }) => cluster.delay).values()) compare(group);
}
