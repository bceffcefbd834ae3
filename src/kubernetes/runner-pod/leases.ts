/**
 * Distributes the runs of a simulation among workers, which coordinate only through the storage.
 *
 * The runs are divided into stretches (contiguous ranges of runs), and each worker is assigned an equal number of
 * stretches. A worker first executes its own stretches in order, and then any stretches of other workers that nobody
 * has started. Before it starts a stretch, it writes a lease: an empty object whose name identifies the worker and the
 * stretch. A worker skips a stretch that another worker has leased, unless the lease has been held too long, which
 * means that the holder was killed, hangs or is slow. When all stretches are finished, one worker reads all rows and
 * writes the objects that are derived from them.
 *
 * Leases only avoid duplicate work; no result depends on them. Every stored object is a pure function of the manifest,
 * so two workers that execute the same run write the same bytes. The storage therefore needs no conditional writes. A
 * lease has no timestamp, because the clocks of two machines may differ. Instead, each worker uses its own clock to
 * measure the time since it first saw the lease.
 *
 * The worker that completes the simulation deletes all leases. A worker that was suspended in the meantime finds that
 * its leases are gone, and stops.
 */

import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import pMap from 'p-map';
import { GossipError } from '../../base/errors/index.ts';
import { alignPart } from '../../simulator/manifests/index.ts';
import {
  type Part,
  partOfAllRuns,
  partOfWorker,
  type SimulationPlan,
  sizeOfPart,
} from '../../simulator/plan/index.ts';
import { resolveRowForm } from '../../simulator/record/describe-runs.ts';
import { runPlaceAt } from '../../simulator/record/recorded-execution.ts';
import { readStoredRows } from '../../simulator/record/recorder.ts';
import {
  leaseKey,
  leasesPrefix,
  parseLeaseKey,
  runsCsvKey,
} from '../../simulator/results/index.ts';
import type { Storage } from '../../storage/index.ts';

export interface LeaseOptions {
  readonly plan: SimulationPlan;
  readonly storage: Storage;
  /** The zero-based index of this worker. */
  readonly worker: number;
  readonly workers: number;
  /** Minimum time to wait before taking over another worker's lease, in milliseconds. */
  readonly patience: number;
  readonly signal: AbortSignal;
  /** Called with each range of runs that another worker has finished. */
  readonly onFound: (part: Part) => void;
}

export interface Leases {
  /**
   * Yields the ranges of runs that this worker should execute. A range may include runs that are already finished. Once
   * the caller has executed the last range, the simulation is complete. Throws the signal's reason if the signal
   * aborts.
   *
   * @param size number of runs per storage object, or null if each run has its own object
   */
  parts(size: number | null): AsyncGenerator<Part>;
  /**
   * Deletes this worker's leases, or all leases if the simulation is complete (`isOver`). Call it only after the signal
   * has aborted.
   */
  end(isOver: boolean): Promise<void>;
}

/**
 * The minimum number of stretches, in total and per worker. With many short stretches, all workers finish at about the
 * same time.
 */
const MIN_STRETCHES = 128;
const MIN_STRETCHES_PER_WORKER = 8;
/**
 * The timeout for another worker's lease, as a fraction of the time that this worker has been running. Executing the
 * leased runs normally takes far less time than this timeout.
 */
const LEASE_TIMEOUT_FRACTION = 1 / 8;
/** How long to wait between checks for runs that other workers have finished, as a fraction of `patience`. */
const CHECK_INTERVAL_FRACTION = 1 / 20;
const STORAGE_CONCURRENCY = 16;

export function createLeases(options: LeaseOptions): Leases {
  const { plan, storage, worker, workers, signal, onFound } = options;
  const { folder } = plan;
  const stretchesPerWorker = Math.max(MIN_STRETCHES_PER_WORKER, Math.ceil(MIN_STRETCHES / workers));
  /**
   * The index of an extra stretch that follows all others and contains no runs. The worker that leases it reads all
   * result rows and writes the storage objects derived from them.
   */
  const last = stretchesPerWorker * workers;
  const holder = randomUUID().slice(0, 8);
  const begin = performance.now();
  /** When this worker first saw each lease of another worker, by lease key. */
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

  /**
   * Lists the stretches (ranges of runs) that other workers have leased. Maps each stretch to the time when this worker
   * first saw the newest lease on it. Returns null if the simulation is complete.
   */
  async function listHeldStretches(): Promise<Map<number, number> | null> {
    const since = new Map<number, number>();
    let present = 0;
    for await (const key of storage.list(leasesPrefix(folder))) {
      const lease = parseLeaseKey(key);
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
      `storage objects in ${storage.describe()}/${folder} were deleted while the simulation was running`,
    );
  }

  function isExpired(since: number): boolean {
    const now = performance.now();
    return now - since > Math.max(options.patience, (now - begin) * LEASE_TIMEOUT_FRACTION);
  }

  return {
    async *parts(size) {
      // A complete simulation has no runs left to execute. Leases may remain in the storage if all workers were stopped
      // before they could clean up. `end()` deletes such leases.
      if (await isComplete()) return yield partOfAllRuns(plan);
      const rangeOf = (stretch: number) => alignPart(plan, partOfWorker(plan, stretch, last), size);
      const isAssignedHere = (stretch: number) =>
        Math.floor(stretch / stretchesPerWorker) === worker;
      const left = new Set<number>();
      for (let i = 0; i < last; i++) if (sizeOfPart(rangeOf(i)) > 0) left.add(i);
      const found: Part[] = [];

      /** Checks which remaining stretches other workers have finished. Returns whether it found any. */
      async function findFinished(): Promise<boolean> {
        const before = found.length;
        const check = async (stretch: number) => {
          const part = rangeOf(stretch);
          const run = runPlaceAt(plan, part.end - 1);
          if ((await readStoredRows(storage, run, size, resolveRowForm(plan))).length === 0) return;
          left.delete(stretch);
          found.push(part);
          onFound(part);
        };
        await pMap([...left], check, { concurrency: STORAGE_CONCURRENCY });
        return found.length > before;
      }

      for (;;) {
        const since = await listHeldStretches();
        if (since === null) return onFound(partOfAllRuns(plan));
        let next = [...left].find((stretch) => isAssignedHere(stretch) && !since.has(stretch));
        if (next === undefined) {
          // Other workers may have finished stretches in the meantime.
          if (await findFinished()) continue;
          const open = left.size > 0 ? [...left] : [last];
          const unheld = open.filter((stretch) => !since.has(stretch));
          const free =
            unheld.length > 0 ? unheld : open.filter((stretch) => isExpired(since.get(stretch)!));
          // Offset the choice by worker index, so that workers that choose at the same time pick different stretches.
          next = free[Math.floor(((worker + 0.5) / workers) * free.length)];
        }
        if (next === undefined) {
          await sleep(options.patience * CHECK_INTERVAL_FRACTION, null, { signal }).catch(() => {});
          signal.throwIfAborted();
          continue;
        }
        if (next === last && (await isComplete())) return;
        await take(next);
        if (next === last) return yield* found;
        left.delete(next);
        yield rangeOf(next);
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
      // Delete this worker's own leases last. Until they are deleted or expire, they keep other workers from starting
      // the final step, which reads the results of all stretches.
      for (const keys of [others, mine]) {
        await pMap(keys, (key) => storage.remove(key), { concurrency: STORAGE_CONCURRENCY });
      }
    },
  };
}
