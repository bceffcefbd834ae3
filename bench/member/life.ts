/** Takes a cluster of either system through joins, writes and failures, and measures each. */
import { randomInt } from 'node:crypto';
import { REUSE_WINDOW_MS } from '../../src/transport/tcp/client.ts';
import { type Cluster, type Fault, findArrival, join, waitForAgreement } from './cluster.ts';

const VALUE_BYTES = 500;
const WRITES = 21;
/** So many writes begin with the failure of a tenth, before Gossip gives up on silent members. */
const WRITES_AFTER_FAULT = 5;
const WRITE_INTERVAL_MS = 1000;
/** The wait for the last messages of a write or a verdict. */
const QUIET_MS = 5000;
const IDLE_MS = 60_000;
/** For so long, memberlist still gossips to dead members, which would slow the next trial. */
const MOURNING_MS = 30_000;

type Counts = Record<string, number>;

/** Times are in milliseconds, until the last member knows. */
export interface Life {
  readonly joined: number;
  /** For each member and second. */
  readonly idle: Counts;
  readonly weight: Counts;
  /** For each healthy write, beyond the idle costs. */
  readonly write: Counts;
  /** For the verdicts on a silent tenth, beyond the idle costs. */
  readonly verdicts: Counts;
  readonly writes: Record<'healthy' | Fault, number[]>;
  readonly one: Record<Fault, number[]>;
  readonly tenth: Record<Fault, number[]>;
}

const mapCounts = (counts: Counts, compute: (count: number, name: string) => number): Counts =>
  Object.fromEntries(Object.entries(counts).map(([name, count]) => [name, compute(count, name)]));

/** Returns the costs of an action, without those that `idle` gives for each millisecond. */
async function meter(cluster: Cluster, act: () => Promise<unknown>, idle?: Counts) {
  const before = await cluster.readCosts();
  const begin = cluster.now();
  await act();
  return mapCounts(
    await cluster.readCosts(),
    (count, name) => count - before[name] - (idle?.[name] ?? 0) * (cluster.now() - begin),
  );
}

/** Writes on random members, and returns the time of each write, or Infinity if it has missed a member. */
async function timeWrites(cluster: Cluster, count: number): Promise<number[]> {
  const written = new Map<string, number>();
  for (let index = 0; index < count; index++) {
    const key = `${cluster.now().toString(36)}.`;
    written.set(key, cluster.now());
    cluster.write('put', key, VALUE_BYTES, randomInt(cluster.groups[0]));
    // Otherwise all would meet the timers of the members in the same phase.
    await cluster.pass(WRITE_INTERVAL_MS + randomInt(-100, 101));
  }
  await cluster.pass(QUIET_MS);
  const times: number[] = [];
  for (const [key, time] of written) times.push((await findArrival(cluster, key, 1)) - time);
  return times;
}

/** New members replace those that have failed, so each of the `trials` begins with `size` members. */
export async function measureLife(cluster: Cluster, size: number, trials: number): Promise<Life> {
  const victims = [Math.round(size / 10) - 1, 1];
  const joined = await join(cluster, [size - victims[0] - victims[1], ...victims]);
  // The connections from the join expire before the first write.
  await cluster.pass(REUSE_WINDOW_MS.sealed + QUIET_MS - IDLE_MS);
  const idle = mapCounts(await meter(cluster, () => cluster.pass(IDLE_MS)), (sum) => sum / IDLE_MS);
  const weight = await cluster.weigh();
  const writes: Life['writes'] = { healthy: [], killed: [], silent: [] };
  const one: Life['one'] = { killed: [], silent: [] };
  const tenth: Life['tenth'] = { killed: [], silent: [] };

  async function write(phase: keyof Life['writes'], count: number): Promise<void> {
    writes[phase].push(...(await timeWrites(cluster, count)));
  }

  async function timeFailure(groups: number, fault: Fault, meanwhile?: () => Promise<void>) {
    await cluster.pass(randomInt(1000));
    const begin = await cluster.fail(groups, fault);
    await meanwhile?.();
    return (await waitForAgreement(cluster)) - begin;
  }

  async function replace(groups: number[], wait: number): Promise<void> {
    await join(cluster, groups);
    await cluster.pass(wait);
  }

  const written = await meter(cluster, () => write('healthy', WRITES), idle);
  for (const fault of ['killed', 'silent'] as const) {
    for (let trial = 0; trial < trials; trial++) {
      one[fault].push(await timeFailure(1, fault));
      await replace([1], QUIET_MS);
    }
  }
  for (const fault of ['killed', 'silent'] as const) {
    for (let trial = 0; trial < trials; trial++) {
      tenth[fault].push(await timeFailure(2, fault, () => write(fault, WRITES_AFTER_FAULT)));
      await replace(victims, MOURNING_MS);
    }
  }
  async function silenceTenth(): Promise<void> {
    tenth.silent.push(await timeFailure(2, 'silent'));
    await cluster.pass(QUIET_MS);
  }
  const ofSurvivors = mapCounts(idle, (rate) => (rate * cluster.groups[0]) / size);
  const verdicts = await meter(cluster, silenceTenth, ofSurvivors);
  cluster.close();
  return {
    joined,
    weight,
    idle: mapCounts(idle, (rate) => (1000 * rate) / size),
    write: mapCounts(written, (sum) => sum / WRITES),
    verdicts,
    writes,
    one,
    tenth,
  };
}
