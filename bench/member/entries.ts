/** Measures members that carry entries, beside hashicorp/memberlist. Needs Linux, root, TUN devices, iproute2, Python 3 and Go. */
import { execFileSync } from 'node:child_process';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { median } from '../../src/base/statistics/index.ts';
import { exitCode, report } from '../../testing/report.ts';
import { type Cluster, MEMBERS, SURVIVORS, type System, startCluster, waitFor } from './cluster.ts';
import { compareWrites } from './writes.ts';

/** One way, in milliseconds. */
const DELAYS = [10, 40];
const KEYS = 10_000;
const VALUE_BYTES = 100;
const JOINERS = 3;
const MAX_JOINER_RATIO = 4;
const MAX_SETTLING_MS = 5000;

type Systems = Record<'gossip' | 'memberlist' | 'eager', System>;

/** The measurements, by name. */
export const ENTRY_ROWS: Record<string, (systems: Systems) => Promise<void>> = {
  async writes(systems) {
    const clusters: Cluster[] = [];
    // All at once, they would overload a small machine, and members would suspect each other.
    for (const delay of DELAYS) {
      for (const system of Object.values(systems)) clusters.push(await startCluster(system, delay));
    }
    await compareWrites(clusters);
    for (const cluster of clusters) cluster.close();
  },
  async joiner({ gossip, memberlist }) {
    for (const delay of DELAYS) await compareJoiners([gossip, memberlist], delay);
  },
  async storm({ gossip }) {
    for (const delay of DELAYS) {
      for (const writers of [1, SURVIVORS]) await measureStorm(gossip, delay, writers);
    }
  },
};

async function compareJoiners(systems: System[], delay: number): Promise<void> {
  const clusters = await Promise.all(systems.map((system) => startCluster(system, delay)));
  // A member of memberlist that still calls its seed would fetch the keys too.
  await sleep(5000);
  for (const cluster of clusters) {
    for (let key = 0; key < KEYS; key++) cluster.write('store', `key-${key}`, VALUE_BYTES, 0);
  }
  await waitFor(() => clusters[0].findArrival('', KEYS));
  const times: number[][] = [[], []];
  for (let joiner = 0; joiner < JOINERS; joiner++) {
    for (const [index, cluster] of clusters.entries())
      times[index].push(await cluster.timeJoiner(KEYS));
  }
  for (const cluster of clusters) cluster.close();
  const ratio = median(times[0]) / median(times[1]);
  report(
    `${delay} ms, a joiner gets ${KEYS} keys: ${ratio.toFixed(2)} times memberlist's time (${times[0].join(', ')} ms beside ${times[1].join(', ')} ms)`,
    ratio <= MAX_JOINER_RATIO ? [] : [`the target is at most ${MAX_JOINER_RATIO}`],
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
  const settling = (await waitFor(() => cluster.findArrival('', KEYS))) - end;
  const after = await cluster.readCosts();
  cluster.close();
  const costs = `${after.cpuMs - before.cpuMs} ms of CPU, ${((after.bytes - before.bytes) / 1e6).toFixed(0)} MB of payload`;
  report(
    `${delay} ms, ${KEYS} writes in ${end - begin} ms on ${writers} of the members: settled ${settling} ms later (${costs})`,
    settling <= MAX_SETTLING_MS ? [] : [`the target is at most ${MAX_SETTLING_MS} ms`],
  );
}

/** Runs some of the measurements, and sets the exit code if one misses its target. */
export async function measureEntries(rows: readonly string[], folder: string): Promise<void> {
  if (process.platform !== 'linux' || process.getuid!() !== 0)
    throw new Error('--entries creates network namespaces: run it as root on Linux');
  // Frozen members cannot end by themselves.
  process.once('SIGTERM', () => process.exit(143));
  const here = import.meta.dirname!;
  const program = join(folder, 'memberlist');
  execFileSync('go', ['build', '-buildvcs=false', '-o', program, '.'], {
    cwd: join(here, 'memberlist'),
    stdio: 'inherit',
  });
  const systems = {
    gossip: { name: 'Gossip', command: [process.execPath, join(here, 'members.ts')] },
    memberlist: { name: 'memberlist', command: [program, '200ms'] },
    eager: { name: 'memberlist every 20 ms', command: [program, '20ms'] },
  };
  console.log(`${MEMBERS} members; delays are one way`);
  for (const row of rows) {
    await ENTRY_ROWS[row](systems);
    console.log(`load average after ${row}: ${loadavg()[0].toFixed(1)}`);
  }
  process.exitCode = exitCode();
}
