/**
 * Workers share the runs of a simulation. They coordinate only through the storage.
 *
 * All runs are divided into stretches, and each worker has an equal share of them. A worker first plays its own
 * stretches in order, and then stretches of others that nobody has begun. Before it begins a stretch, it writes a
 * lease: an empty object whose name identifies the worker and the stretch. A worker skips stretches that another worker
 * holds, unless they were held for too long: that worker was killed, hangs or is slow. When all stretches are finished,
 * one worker reads all rows and writes the objects that need them.
 *
 * Leases only save work; no result depends on them. Every object is a pure function of the manifest, so a run that two
 * workers play leaves the same bytes. The storage therefore needs no conditional writes. A lease contains no time,
 * since the clocks of two machines may differ. Each worker measures with its own clock how long it has seen a lease.
 *
 * The worker that completes the simulation deletes all leases. A worker that was suspended meanwhile finds its own
 * leases deleted, and stops.
 */

import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import pMap from 'p-map';
import { GossipError } from '../../../base/errors/index.ts';
import {
  alignPart,
  type Part,
  type SimulationPlan,
  shareOf,
  sizeOfPart,
  wholeOf,
} from '../../../simulation/plan/index.ts';
import { rowFormOf } from '../../../simulation/record/describe-runs.ts';
import { runPlaceAt } from '../../../simulation/record/recorded-execution.ts';
import { readStoredRows } from '../../../simulation/record/recorder.ts';
import {
  leaseKey,
  leaseOfKey,
  leasesPrefix,
  runsCsvKey,
  type Storage,
} from '../../../simulation/storage/index.ts';

/** The simulation that workers share, and the index of this worker. */
export interface LeaseOptions {
  readonly plan: SimulationPlan;
  readonly storage: Storage;
  /** The index of this worker, from 0. */
  readonly worker: number;
  readonly workers: number;
  /** Minimum time for which others may hold a lease, in milliseconds. */
  readonly patience: number;
  readonly signal: AbortSignal;
  /** Called with runs that other workers have finished. */
  readonly onFound: (part: Part) => void;
}

/** The leases of one worker. */
export interface Leases {
  /**
   * Yields the parts that this worker plays. Some of their runs may already be finished. After the last part the
   * simulation is complete. Throws the signal's reason if it aborts.
   *
   * @param size number of runs per object; null: each run has its own object
   */
  parts(size: number | null): AsyncGenerator<Part>;
  /** Deletes the leases of this worker, or all leases if the simulation is complete. The signal must have aborted. */
  end(isOver: boolean): Promise<void>;
}

/**
 * Minimum number of stretches in total and per worker. Short stretches let all workers finish at about the same time.
 */
const STRETCHES = 128;
const STRETCHES_OF_EACH = 8;
/** Others may hold a lease for this share of the time that this worker has played. A stretch takes far less. */
const PATIENCE = 1 / 8;
/** The pause between two checks for finished stretches, as a share of `patience`. */
const CHECK_PAUSE = 1 / 20;
const AT_ONCE = 16;

/** Creates the leases of a worker. */
export function createLeases(options: LeaseOptions): Leases {
  const { plan, storage, worker, workers, signal, onFound } = options;
  const { folder } = plan;
  const each = Math.max(STRETCHES_OF_EACH, Math.ceil(STRETCHES / workers));
  /** The stretch after all others stands for reading all rows and writing the objects that need them. */
  const last = each * workers;
  const holder = randomUUID().slice(0, 8);
  const begin = performance.now();
  /** When this worker first saw the leases of others, by key. */
  const firstSeen = new Map<string, number>();
  const mine = new Set<string>();
  let writing: Promise<unknown> = Promise.resolve();

  async function isComplete(): Promise<boolean> {
    return (await storage.get(runsCsvKey(folder))) !== null;
  }

  async function take(stretch: number): Promise<void> {
    signal.throwIfAborted();
    const key = leaseKey(folder, { workers, worker, stretch, holder });
    mine.add(key);
    writing = storage.put(key, '');
    await writing;
  }

  /** Returns since when others hold stretches, by the latest lease of each; null if the simulation is complete. */
  async function held(): Promise<Map<number, number> | null> {
    const since = new Map<number, number>();
    let present = 0;
    for await (const key of storage.list(leasesPrefix(folder))) {
      const lease = leaseOfKey(key);
      if (mine.has(key)) present++;
      if (lease === null || lease.workers !== workers || lease.worker === worker) continue;
      const time = firstSeen.get(key) ?? performance.now();
      firstSeen.set(key, time);
      since.set(lease.stretch, Math.max(time, since.get(lease.stretch) ?? 0));
    }
    if (present === mine.size) return since;
    if (await isComplete()) return null;
    throw new GossipError(
      'failed',
      `objects of ${storage.describe()}/${folder} were deleted while the simulation was running`,
    );
  }

  /** Checks whether others have held a stretch for too long. */
  function isLate(since: number): boolean {
    const now = performance.now();
    return now - since > Math.max(options.patience, (now - begin) * PATIENCE);
  }

  return {
    async *parts(size) {
      // A complete simulation has nothing left to play. Its leases may remain if all workers were stopped, and `end`
      // deletes them.
      if (await isComplete()) return yield wholeOf(plan);
      const partOf = (stretch: number) => alignPart(plan, shareOf(plan, stretch, last), size);
      const isOwn = (stretch: number) => Math.floor(stretch / each) === worker;
      const left = new Set<number>();
      for (let i = 0; i < last; i++) if (sizeOfPart(partOf(i)) > 0) left.add(i);
      const found: Part[] = [];

      /** Finds stretches that others have finished. Returns whether there are new ones. */
      async function find(): Promise<boolean> {
        const before = found.length;
        const check = async (stretch: number) => {
          const part = partOf(stretch);
          const run = runPlaceAt(plan, part.end - 1);
          if ((await readStoredRows(storage, run, size, rowFormOf(plan))).length === 0) return;
          left.delete(stretch);
          found.push(part);
          onFound(part);
        };
        await pMap([...left], check, { concurrency: AT_ONCE });
        return found.length > before;
      }

      for (;;) {
        const since = await held();
        if (since === null) return onFound(wholeOf(plan));
        let next = [...left].find((stretch) => isOwn(stretch) && !since.has(stretch));
        if (next === undefined) {
          // Others may have taken stretches meanwhile.
          if (await find()) continue;
          const open = left.size > 0 ? [...left] : [last];
          const unheld = open.filter((stretch) => !since.has(stretch));
          const free = unheld.length > 0 ? unheld : open.filter((one) => isLate(since.get(one)!));
          // Workers that choose at the same time choose different stretches.
          next = free[Math.floor(((worker + 0.5) / workers) * free.length)];
        }
        if (next === undefined) {
          await sleep(options.patience * CHECK_PAUSE, null, { signal }).catch(() => {});
          signal.throwIfAborted();
          continue;
        }
        if (next === last && (await isComplete())) return;
        await take(next);
        if (next === last) return yield* found;
        left.delete(next);
        yield partOf(next);
      }
    },

    async end(isOver) {
      await writing.catch(() => {});
      const others: string[] = [];
      if (isOver) {
        for await (const key of storage.list(leasesPrefix(folder))) {
          if (!mine.has(key)) others.push(key);
        }
      }
      // Its own leases are deleted last: until then no other worker checks all stretches.
      for (const keys of [others, mine]) {
        await pMap(keys, (key) => storage.remove(key), { concurrency: AT_ONCE });
      }
    },
  };
}
