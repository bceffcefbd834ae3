/** Searches for a case that breaks a property. Series count in their order, so any number of threads finds the same case. */
import { inputError, msg } from '../../base/errors/index.ts';
import { HANDLER_LIMIT_MS } from '../run/executors/watchdog.ts';
import { addTried, NOTHING, SERIES_RUNS, type Series, type Tried } from './series.ts';

/** Runs one series at a time, in this thread or in another. */
export interface SeriesWorker {
  /** See `runSeries`. */
  runSeries(series: Series, onRun: (tried: Tried) => void): Promise<Tried>;
}

/** The size of a search, and its workers. */
export interface SearchOptions<Worker> {
  readonly seed: number;
  /** The most runs of drawn cases. */
  readonly runs: number;
  /** The time in which runs may begin, and again for them to finish, in milliseconds. */
  readonly budget: number;
  /** The number of workers. */
  readonly jobs: number;
  /** Abandons the runs that are in progress. Those that have finished still count. */
  readonly signal: AbortSignal;
  /** Returns a worker whose work rejects when `signal` aborts. */
  startWorker(signal: AbortSignal): Worker;
  onRun?(): void;
}

/**
 * Runs series until the first of them that finds a violation is known.
 *
 * @returns what was tried up to there, and the worker that found the violation
 * @throws GossipError `input` if no drawn case fits the fixed settings
 */
export async function search<Worker extends SeriesWorker>({
  seed,
  runs,
  budget,
  jobs,
  signal,
  startWorker,
  onRun,
}: SearchOptions<Worker>): Promise<{ tried: Tried; finder?: Worker }> {
  const deadline = Date.now() + budget;
  /** What each series has tried so far. */
  const started: Tried[] = [];
  const inProgress = new Map<number, AbortController>();
  let end = Math.ceil(runs / SERIES_RUNS);
  let finder: Worker | undefined;

  function abandonFrom(first: number): void {
    for (const [index, stop] of inProgress) if (index >= first) stop.abort();
  }

  async function work(): Promise<void> {
    const stop = new AbortController();
    const stopped = AbortSignal.any([signal, stop.signal]);
    const worker = startWorker(stopped);
    while (started.length < end) {
      const index = started.length;
      const size = Math.min(SERIES_RUNS, runs - index * SERIES_RUNS);
      started.push(NOTHING);
      inProgress.set(index, stop);
      try {
        started[index] = await worker.runSeries({ seed, index, runs: size, deadline }, (tried) => {
          started[index] = tried;
          onRun?.();
        });
      } catch (error) {
        if (!stopped.aborted) throw error;
        started[index] = { ...started[index], unfinished: 1, isOutOfTime: !signal.aborted };
        return;
      } finally {
        inProgress.delete(index);
      }
      if (started[index].isOutOfTime) return;
      if (started[index].failing === null || index >= end) continue;
      end = index + 1;
      finder = worker;
      abandonFrom(end);
    }
  }

  // Runs in progress get time to finish, because the one that is cut off may be the one that never would.
  const grace = Math.max(budget, 2 * HANDLER_LIMIT_MS);
  const timer = setTimeout(() => abandonFrom(0), budget + grace);
  try {
    await Promise.all(Array.from({ length: Math.min(jobs, end) }, work));
  } finally {
    clearTimeout(timer);
  }
  const tried = started.slice(0, end).reduce(addTried, NOTHING);
  // Only drawn cases have faults.
  const isEmpty = tried.most.faults + tried.unfinished === 0 && tried.failing === null;
  if (isEmpty && tried.misfit !== null && !signal.aborted)
    throw inputError(msg`no case fits the fixed settings, because ${tried.misfit.text}`);
  return { tried, finder };
}
