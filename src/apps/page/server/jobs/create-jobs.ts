import { availableParallelism } from 'node:os';
import { Code, ConnectError } from '@connectrpc/connect';
import type { GraphSource } from '../../../../graph/index.ts';
import { timestamp } from '../../../../simulation/plan/index.ts';
import { fileProblems } from './files.ts';
import { createJob, type Job } from './job.ts';
import type { JobMessage, Jobs, JobsOptions } from './jobs.ts';
import { refuseBeyond } from './limits.ts';
import { createBell } from './notifier.ts';
import type { PreparedSimulation } from './prepare.ts';
import { createPreparing } from './preparing.ts';
import { readGraph } from './read-graph.ts';
import { refusal } from './refusal.ts';
import { storedGraphs } from './stored-graphs.ts';

/** Number of finished jobs that stay listed. */
const MOST_OVER = 20;
/**
 * Runs whose history could exceed this size are stored without it, since it is kept in memory during a run; in bytes.
 */
const LARGEST_HISTORY = 2 ** 28;
const BYTES_A_VALUE = 17;

/**
 * Creates the queue of simulations. It runs `limits.atOnce` simulations at a time in threads, first come, first served.
 */
export function createJobs(options: JobsOptions): Jobs {
  const { limits, notice } = options;
  // One core is reserved for calls.
  const threads = Math.max(1, availableParallelism() - 1);
  const preparing = createPreparing();
  const bell = createBell();
  const graphs = new Map<string, GraphSource>();
  let jobs: Job[] = [];
  let stopped = false;
  let ended = 0;

  const waiting = () => jobs.filter((job) => job.isWaiting());
  const over = () => jobs.filter((job) => job.isOver());
  const free = () => limits.atOnce - (jobs.length - waiting().length - over().length);

  /** Starts the next jobs, and removes old finished ones. */
  function proceed(): void {
    if (!stopped) for (const job of waiting().slice(0, Math.max(0, free()))) job.play();
    const old = over().slice(0, -MOST_OVER);
    jobs = jobs.filter((job) => !old.includes(job));
    const known = new Set(jobs.flatMap((job) => job.graphs.map(({ sha256 }) => sha256)));
    for (const sha256 of graphs.keys()) if (!known.has(sha256)) graphs.delete(sha256);
    bell.ring();
    for (const job of waiting()) job.bell.ring();
  }

  /** Returns an unfinished job for the same simulation. */
  function same({ folder }: PreparedSimulation): Job | undefined {
    return jobs.find((job) => job.folder === folder && !job.isOver());
  }

  function add(prepared: PreparedSimulation): Job {
    const nodes = Math.max(...prepared.graphs.map(({ source }) => source.graph.nodeCount));
    const isLarge = nodes * prepared.maxRounds * BYTES_A_VALUE > LARGEST_HISTORY;
    const { results, environment, strategies, protocols } = options;
    const job = createJob(
      prepared,
      {
        results,
        // A copy, since Deno cannot send process.env to a thread.
        environment: { ...environment },
        strategies,
        protocols,
        jobs: threads,
        history: isLarge ? 'none' : null,
        timestamp: timestamp(new Date()),
      },
      { onChange: bell.ring, notice },
    );
    jobs.push(job);
    for (const { sha256, source } of prepared.graphs) graphs.set(sha256, source);
    void job.over.then(() => {
      ended++;
      proceed();
    });
    return job;
  }

  /** Returns the number of jobs ahead of a queued one. */
  function before(job: Job): number {
    const playing = limits.atOnce - free();
    return playing + Math.max(0, waiting().indexOf(job));
  }

  function list(): JobMessage[] {
    const current = jobs.filter((job) => !job.isOver());
    return [...current, ...over()].map((job) => job.message(before(job)));
  }

  function find(id: string): Job {
    const job = jobs.find((job) => job.id === id);
    if (job !== undefined) return job;
    throw new ConnectError(
      'no current or recent simulation has this id; older simulations are only in the results',
      Code.NotFound,
    );
  }

  function refuseStopped(): void {
    if (stopped) throw new ConnectError('the server is shutting down', Code.Unavailable);
  }

  return {
    list,
    graphs,
    ended: () => ended,
    async start({ files, examples, graphs: stored, onlyCheck }) {
      refuseStopped();
      const wrong = fileProblems(files);
      if (wrong.length > 0) throw refusal(wrong);
      const prepared = await preparing.prepare({
        files: files.map(({ name, content }) => ({ name, content })),
        examples,
        graphs: await storedGraphs(stored, options.graphOf),
        strategies: options.strategies,
        protocols: options.protocols,
        jobs: threads,
      });
      if ('problems' in prepared) throw refusal(prepared.problems);
      const { simulations, warnings } = prepared;
      refuseStopped();
      const added = simulations.filter((simulation) => same(simulation) === undefined).length;
      refuseBeyond(limits, simulations, Math.max(0, waiting().length + added - free()));
      if (onlyCheck) return { jobs: simulations.map(checked), warnings: [...warnings] };
      const started = simulations.map((simulation) => same(simulation) ?? add(simulation));
      proceed();
      return { jobs: started.map((job) => job.message(before(job))), warnings: [...warnings] };
    },
    async read(request) {
      refuseStopped();
      return readGraph(request, preparing, limits);
    },
    async *watch(signal) {
      signal.addEventListener('abort', bell.ring);
      try {
        while (!signal.aborted && !stopped) {
          const rung = bell.next();
          yield { jobs: list() };
          await rung;
        }
      } finally {
        signal.removeEventListener('abort', bell.ring);
      }
    },
    async *follow(id, signal) {
      const job = find(id);
      yield* job.follow(() => before(job), signal);
    },
    async cancel(id) {
      const job = find(id);
      job.cancel();
      await job.over;
    },
    async stop() {
      stopped = true;
      preparing.stop();
      for (const job of jobs) job.cancel();
      bell.ring();
      await Promise.all(jobs.map((job) => job.over));
    },
  };
}

/** Returns the message for a simulation that was only checked. */
function checked({ name, folder, algorithm, graphs, runs }: PreparedSimulation): JobMessage {
  return { name, folder, algorithm, graphs: graphs.map(({ source }) => source.name), runs };
}
