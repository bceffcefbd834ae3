/**
 * A cluster of either system, over real sockets or in virtual time. Members start and fail in groups.
 * A process with members reads these lines:
 * - `put KEY VALUE MEMBER` writes an entry on the member with this index.
 * - `store KEY VALUE MEMBER` does the same, but only a joiner has to get the entry.
 * - `status PREFIX` is answered with a `Status` in JSON.
 */
import { randomBytes } from 'node:crypto';

const POLL_MS = 250;
/** A member of memberlist that has missed an announcement waits for an exchange of state, which takes minutes. */
const PATIENCE_MS = 300_000;

/** A name, and the command that starts its members. */
export interface System {
  readonly name: string;
  readonly command: readonly string[];
}

/** What the members of a group have. Times are those of the cluster's clock. */
export interface Status {
  /** When the group began to create its members. */
  readonly started: number;
  /** The fewest members that one of them takes for alive or suspect, and the most. */
  readonly known: number;
  readonly most: number;
  /** When that number last changed for one of them. */
  readonly changed: number;
  /** The number of keys with the prefix that all of them have. */
  readonly keys: number;
  /** When the last of these arrived. */
  readonly last: number;
}

/** A killed member's connections and ports close. A silent one sends nothing, as after a power cut. */
export type Fault = 'killed' | 'silent';

/** The first member of the first group is the seed. */
export interface Cluster<Costs = Record<string, number>> {
  readonly name: string;
  /** The sizes of the live groups. */
  readonly groups: readonly number[];
  /** In milliseconds, as are all times. */
  now(): number;
  pass(duration: number): Promise<void>;
  /** Starts a group with new names. */
  add(count: number): void;
  /** Ends so many of the latest groups, and returns when that happened. */
  fail(groups: number, fault: Fault): Promise<number>;
  /** Writes on a member of the first group. */
  write(command: 'put' | 'store', key: string, bytes: number, member: number): void;
  /** Returns the status of each live group. */
  describe(prefix: string): Promise<Status[]>;
  /** Returns the counts of all members since the start. */
  readCosts(): Promise<Costs>;
  /** Returns the bytes of memory of a member, and its connections, in and out. */
  weigh(): Promise<Record<'memory' | 'connections', number>>;
  close(): void;
}

export const drawText = (bytes: number): string =>
  randomBytes(bytes).toString('base64').slice(0, bytes);

export const countMembers = ({ groups }: Cluster): number =>
  groups.reduce((sum, count) => sum + count, 0);

/** Repeats a measurement until it is finite. Returns Infinity if that takes too long. */
export async function waitFor(cluster: Cluster, measure: () => Promise<number>): Promise<number> {
  const end = cluster.now() + PATIENCE_MS;
  for (; cluster.now() < end; await cluster.pass(POLL_MS)) {
    const result = await measure();
    if (Number.isFinite(result)) return result;
  }
  return Infinity;
}

/** Returns when the last live member got the last of so many keys, or Infinity if one lacks any. */
export async function findArrival(cluster: Cluster, prefix: string, keys: number): Promise<number> {
  const statuses = await cluster.describe(prefix);
  return Math.max(...statuses.map((status) => (status.keys === keys ? status.last : Infinity)));
}

/** Waits until each live member counts as many members as there are, and returns since when they do. */
export async function waitForAgreement(cluster: Cluster): Promise<number> {
  const size = countMembers(cluster);
  const since = ({ known, most, changed }: Status): number =>
    known === size && most === size ? changed : Infinity;
  const time = await waitFor(cluster, async () =>
    Math.max(...(await cluster.describe('none')).map(since)),
  );
  if (time === Infinity)
    throw new Error(`the ${size} members of ${cluster.name} do not agree on who is alive`);
  return time;
}

/** Starts groups at once, and returns the time until all members know each other. */
export async function join(cluster: Cluster, groups: readonly number[]): Promise<number> {
  const begin = cluster.now();
  for (const count of groups) cluster.add(count);
  return (await waitForAgreement(cluster)) - begin;
}
