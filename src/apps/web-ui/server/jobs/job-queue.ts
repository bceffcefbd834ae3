import type { GraphSource } from '../../../../graph/index.ts';
import type { ServerJob } from './job.ts';
import type { SearchJob } from './search-job.ts';

type QueuedJob = ServerJob | SearchJob;

/** A first-in, first-out queue of jobs, which also keeps those that are running or have recently finished. */
export interface JobQueue {
  /** See `Jobs.graphs`. */
  readonly graphs: ReadonlyMap<string, GraphSource>;
  /** Appends a job, which waits at least until the next `advance`. */
  add(job: QueuedJob): void;
  /** Starts queued jobs while there are free slots, and evicts the oldest finished jobs. */
  advance(): void;
  /** See `Jobs.list`. */
  simulations(): ServerJob[];
  /** Returns the searches, in the order in which they were submitted. */
  searches(): SearchJob[];
  /** Returns the unfinished job for the simulation in this folder, if there is one. */
  findUnfinished(folder: string): ServerJob | undefined;
  /** Returns the number of jobs ahead of a queued job. */
  countAhead(job: QueuedJob): number;
  /** Returns how many jobs would have to wait if this many were added. */
  countWaiting(added: number): number;
  /** Returns the number of jobs that have ended. */
  ended(): number;
  isStopped(): boolean;
  /** Cancels all jobs and waits for them. No job starts afterward. */
  stop(): Promise<void>;
}

/** Number of finished jobs that stay listed. */
const MAX_FINISHED_JOBS = 20;

/** Creates an empty queue that runs up to `slots` jobs at once, and calls `onChange` when it advances or stops. */
export function createJobQueue(slots: number, onChange: () => void): JobQueue {
  const graphs = new Map<string, GraphSource>();
  let jobs: QueuedJob[] = [];
  let stopped = false;
  let ended = 0;

  const waiting = () => jobs.filter((job) => job.isWaiting());
  const over = () => jobs.filter((job) => job.isOver());
  const list = () => [...jobs.filter((job) => !job.isOver()), ...over()];
  const simulations = () => list().filter((job) => job.kind === 'simulation');
  const freeSlots = () => slots - (jobs.length - waiting().length - over().length);

  function advance(): void {
    if (!stopped) for (const job of waiting().slice(0, Math.max(0, freeSlots()))) job.start();
    const old = over().slice(0, -MAX_FINISHED_JOBS);
    jobs = jobs.filter((job) => !old.includes(job));
    const known = new Set(jobs.flatMap((job) => job.graphs.map(({ sha256 }) => sha256)));
    for (const sha256 of graphs.keys()) if (!known.has(sha256)) graphs.delete(sha256);
    onChange();
    for (const job of waiting()) job.notifier.notify();
  }

  return {
    graphs,
    add(job) {
      jobs.push(job);
      for (const { sha256, source } of job.graphs) graphs.set(sha256, source);
      void job.over.then(() => {
        ended++;
        advance();
      });
    },
    advance,
    simulations,
    searches: () => jobs.filter((job) => job.kind === 'search'),
    findUnfinished: (folder) => simulations().find((job) => job.folder === folder && !job.isOver()),
    countAhead(job) {
      const running = slots - freeSlots();
      return running + Math.max(0, waiting().indexOf(job));
    },
    countWaiting: (added) => Math.max(0, waiting().length + added - freeSlots()),
    ended: () => ended,
    isStopped: () => stopped,
    async stop() {
      stopped = true;
      for (const job of jobs) job.cancel();
      onChange();
      await Promise.all(jobs.map((job) => job.over));
    },
  };
}
