/** Measures members that carry entries, beside hashicorp/memberlist. */
import { setTimeout as sleep } from 'node:timers/promises';
import { median } from '../../src/base/statistics/index.ts';
import { report } from '../../testing/report.ts';
import { findArrival, join, type System, waitFor } from './cluster.ts';
import { createRealCluster, type RealCluster } from './real-cluster.ts';
import type { Rows } from './rows.ts';
import { compareWrites, MEMBERS, SURVIVORS } from './writes.ts';

/** One way, in milliseconds. */
const DELAYS = [10, 40];
const KEYS = 10_000;
const VALUE_BYTES = 100;
const JOINERS = 3;
const MAX_JOINER_RATIO = 4;
const MAX_SETTLING_MS = 5000;
const STEADY = { members: 40, perSecond: 50, maxRatio: 2 };

export const ENTRY_ROWS: Rows = {
  async writes({ gossip, memberlist, eager }) {
    const clusters: RealCluster[] = [];
    // All at once, they would overload a small machine, and members would suspect each other.
    for (const delay of DELAYS) {
      for (const system of [gossip, memberlist, eager])
        clusters.push(await startCluster(system, delay));
    }
    await compareWrites(clusters);
    for (const cluster of clusters) cluster.close();
  },
  async joiner({ gossip, memberlist }) {
    for (const delay of DELAYS) await compareJoiners([gossip, memberlist], delay);
  },
  steady: ({ gossip }) => measureSteady(gossip, DELAYS[0]),
  async storm({ gossip }) {
    for (const delay of DELAYS) {
      for (const writers of [1, SURVIVORS]) await measureStorm(gossip, delay, writers);
    }
  },
};

async function startCluster(system: System, delay: number): Promise<RealCluster> {
  const cluster = await createRealCluster(system, delay);
  await join(cluster, [SURVIVORS, MEMBERS - SURVIVORS]);
  return cluster;
}

/** Starts one more member in a new process, and returns the milliseconds until it has all keys. */
function timeJoiner(cluster: RealCluster): Promise<number> {
  cluster.add(1);
  return waitFor(cluster, async () => {
    const { keys, last, started } = await cluster.describeLatest('');
    return keys === KEYS ? last - started : Infinity;
  });
}

async function compareJoiners(systems: System[], delay: number): Promise<void> {
  const clusters = await Promise.all(systems.map((system) => startCluster(system, delay)));
  // A member of memberlist that still calls its seed would fetch the keys too.
  await sleep(5000);
  for (const cluster of clusters) {
    for (let key = 0; key < KEYS; key++) cluster.write('store', `key-${key}`, VALUE_BYTES, 0);
  }
  await waitFor(clusters[0], () => findArrival(clusters[0], '', KEYS));
  const times: number[][] = [[], []];
  for (let joiner = 0; joiner < JOINERS; joiner++) {
    for (const [index, cluster] of clusters.entries()) times[index].push(await timeJoiner(cluster));
  }
  for (const cluster of clusters) cluster.close();
  const ratio = median(times[0]) / median(times[1]);
  report(
    `${delay} ms, a joiner gets ${KEYS} keys: ${ratio.toFixed(2)} times memberlist's time (${times[0].join(', ')} ms beside ${times[1].join(', ')} ms)`,
    ratio <= MAX_JOINER_RATIO ? [] : [`the target is at most ${MAX_JOINER_RATIO}`],
  );
}

/** Writes keys on one member, and returns the median time until all members had one of the last hundred. */
async function timeWrites(
  cluster: RealCluster,
  count: number,
  intervalMs: number,
): Promise<number> {
  const written: [key: string, time: number][] = [];
  const begin = Date.now();
  for (let index = 0; index < count; index++) {
    await sleep(Math.max(begin + index * intervalMs - Date.now(), 0));
    const key = `${intervalMs}-${index}.`;
    written.push([key, Date.now()]);
    cluster.write('put', key, VALUE_BYTES, 0);
  }
  await sleep(1000);
  const times: number[] = [];
  for (const [key, time] of written.slice(-100))
    times.push((await findArrival(cluster, key, 1)) - time);
  return median(times);
}

/** The lone writes come last, when the code is as warm. */
async function measureSteady(system: System, delay: number): Promise<void> {
  const { members, perSecond, maxRatio } = STEADY;
  const cluster = await createRealCluster(system, delay);
  await join(cluster, [members]);
  const steady = await timeWrites(cluster, 5 * perSecond, 1000 / perSecond);
  const lone = await timeWrites(cluster, 21, 300);
  cluster.close();
  report(
    `${delay} ms, ${perSecond} writes a second among ${members} members: ${(steady / lone).toFixed(2)} times a lone write's time (${steady} ms beside ${lone} ms)`,
    steady / lone <= maxRatio ? [] : [`the target is at most ${maxRatio}`],
  );
}

/** Writes a new key each millisecond, whether or not the members keep up. */
async function measureStorm(system: System, delay: number, writers: number): Promise<void> {
  const cluster = await startCluster(system, delay);
  const before = await cluster.readCosts();
  const begin = Date.now();
  for (let key = 0; key < KEYS; key++) {
    if (Date.now() < begin + key) await sleep(10);
    cluster.write('put', `key-${key}`, VALUE_BYTES, key % writers);
  }
  const end = Date.now();
  const settling = (await waitFor(cluster, () => findArrival(cluster, '', KEYS))) - end;
  const after = await cluster.readCosts();
  cluster.close();
  const costs = `${after.cpuMs - before.cpuMs} ms of CPU, ${((after.bytes - before.bytes) / 1e6).toFixed(0)} MB of payload`;
  report(
    `${delay} ms, ${KEYS} writes in ${end - begin} ms on ${writers} of the members: settled ${settling} ms later (${costs})`,
    settling <= MAX_SETTLING_MS ? [] : [`the target is at most ${MAX_SETTLING_MS} ms`],
  );
}
