import { availableParallelism } from 'node:os';
import { Code, ConnectError, type ServiceImpl } from '@connectrpc/connect';
import type {
  GetGraphRequest,
  SimulationService,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { GraphSource } from '../../../../graph/index.ts';
import { timestamp } from '../../../../simulator/manifests/index.ts';
import type { RunInProgress } from '../../../../simulator/record/live-feed.ts';
import { toYaml } from '../../../../simulator/requests/to-yaml.ts';
import type { Storage } from '../../../../storage/index.ts';
import {
  accepted,
  checkedFiles,
  enforceLimits,
  type JobLimits,
  storedGraphs,
  type UploadedFile,
} from './admission.ts';
import {
  createJob,
  describeJob,
  type FollowMessage,
  type JobMessage,
  type ServerJob,
} from './job.ts';
import { createJobQueue } from './job-queue.ts';
import { createNotifier } from './notifier.ts';
import { formatResources, type PreparedSimulation, type PrepareRequest } from './prepare.ts';
import { createPreparePool, type PreparePool } from './prepare-pool.ts';
import { createSearchJob } from './search-job.ts';
import { createSearchHandlers, type SearchHandlers } from './searches.ts';

/** The options for starting simulations. */
export interface JobsOptions {
  /** The results folder or bucket, as passed to `openStorage`. Each thread opens the storage separately. */
  readonly results: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Folders with custom strategies. */
  readonly strategies: readonly string[];
  /** Folders with custom protocols. */
  readonly protocols: readonly string[];
  readonly limits: JobLimits;
  /** Loads a graph of a stored simulation. Throws ConnectError or GossipError `input` if the graph does not exist. */
  readonly graphOf: (folder: string, graph: string) => Promise<GraphSource>;
  /** Receives log messages for the server's administrator. */
  readonly notice: (text: string) => void;
}

/** The fields of a StartSimulationsRequest. */
interface StartRequest {
  readonly files: readonly UploadedFile[];
  readonly examples: readonly string[];
  readonly graphs: readonly Pick<GetGraphRequest, 'folder' | 'graph'>[];
  readonly onlyCheck: boolean;
  readonly settings?: string;
  readonly tables?: readonly UploadedFile[];
}

/** The fields of a StartSimulationsResponse. */
interface StartResponse {
  readonly jobs: JobMessage[];
  readonly warnings: string[];
  readonly read: string[];
  readonly seconds: number;
  readonly resources?: string;
}

/** The fields of a PreviewGraphRequest. */
interface ReadRequest extends Pick<StartRequest, 'files' | 'examples'> {
  /** The name of the graph to read from the files or examples. */
  readonly graph: string;
}

/** The simulations started on this server: queued, running and recently finished. */
export interface Jobs {
  /** Returns the unfinished jobs and then the finished jobs, each in the order in which they were submitted. */
  list(): JobMessage[];
  /**
   * The graphs of all jobs that `list` returns, keyed by the SHA-256 hash that identifies a graph in manifests. They
   * are kept in memory because a large graph cannot be fully rebuilt from the stored results.
   */
  readonly graphs: ReadonlyMap<string, GraphSource>;
  /** Returns the number of jobs that have ended. */
  ended(): number;
  /**
   * Starts the requested simulations. With `onlyCheck`, it only validates the request.
   *
   * @throws ConnectError InvalidArgument with one `Problem` per error, ResourceExhausted if the request exceeds the
   * server's limits, or Unavailable during shutdown
   */
  start(request: StartRequest): Promise<StartResponse>;
  /**
   * Reads or generates a graph without starting a simulation. It loads the graph in the same way as `start`, and throws
   * the same errors.
   */
  read(request: ReadRequest): Promise<GraphSource>;
  /** Yields the list of jobs immediately and after each change, until the signal aborts or `stop` is called. */
  watch(
    signal: AbortSignal,
    findLive?: FindLive,
  ): AsyncIterable<{ jobs: JobMessage[]; liveRuns: RunInProgress[] }>;
  /**
   * Yields the progress of a job until the job ends or the signal aborts. Throws ConnectError NotFound for an unknown
   * id.
   */
  follow(id: string, signal: AbortSignal): AsyncIterable<FollowMessage>;
  /**
   * Cancels a job and waits until it has ended. Does nothing for a finished job. Throws ConnectError NotFound for an
   * unknown id.
   */
  cancel(id: string): Promise<void>;
  /** Creates the handlers of BestService. Its searches wait in the same queue, but no other member lists them. */
  createSearchHandlers(storage: Storage): SearchHandlers;
  /** Cancels all jobs, waits for them, and closes their streams. */
  stop(): Promise<void>;
}

/**
 * Returns the live runs that are in progress. Other processes start these runs, so they are not among this server's
 * jobs. Never throws.
 */
type FindLive = () => Promise<RunInProgress[]>;

/** The interval at which the server polls for live runs, in milliseconds. */
const POLL_INTERVAL_MS = 1000;
/**
 * The maximum size of a run's history, in bytes. A history is held in memory during the run, so a simulation records no
 * histories if they could exceed this size.
 */
const MAX_HISTORY_BYTES = 2 ** 28;
const BYTES_PER_VALUE = 17;

/**
 * Creates the jobs of a server. Simulations start in the order in which they were submitted. Up to `limits.atOnce`
 * of them run at the same time, each in its own thread.
 */
export function createJobs(options: JobsOptions): Jobs {
  const { limits, notice, results, environment, strategies, protocols } = options;
  // Leave one core free for serving requests.
  const threads = Math.max(1, availableParallelism() - 1);
  const preparing = createPreparePool();
  const notifier = createNotifier();
  const queue = createJobQueue(limits.atOnce, notifier.notify);
  const listeners = { onChange: notifier.notify, notice };
  // Copy the environment, because Deno cannot send `process.env` to a thread.
  const forThreads = {
    results,
    environment: { ...environment },
    strategies,
    protocols,
    jobs: threads,
  };

  function add(prepared: PreparedSimulation, started: string): ServerJob {
    const history = hasLargeHistory(prepared) ? 'none' : null;
    const job = createJob(prepared, { ...forThreads, history, timestamp: started }, listeners);
    queue.add(job);
    return job;
  }

  const toMessage = (job: ServerJob): JobMessage => job.message(queue.countAhead(job));
  const list = (): JobMessage[] => queue.simulations().map(toMessage);

  function find(id: string): ServerJob {
    const job = queue.simulations().find((job) => job.id === id);
    if (job !== undefined) return job;
    throw new ConnectError(
      'no current or recent simulation has this id; look for older simulations in the stored results',
      Code.NotFound,
    );
  }

  function throwIfStopped(): void {
    if (queue.isStopped()) throw new ConnectError('the server is shutting down', Code.Unavailable);
  }

  return {
    list,
    graphs: queue.graphs,
    ended: queue.ended,
    async start(request) {
      throwIfStopped();
      const prepared = await preparing.prepare(await toPrepareRequest(request, options, threads));
      const { simulations, warnings, read } = accepted(prepared);
      throwIfStopped();
      const added = simulations.filter(
        ({ folder }) => queue.findUnfinished(folder) === undefined,
      ).length;
      enforceLimits(limits, simulations, queue.countWaiting(added));
      const seconds = simulations.reduce((sum, simulation) => sum + simulation.seconds, 0);
      const notes = { warnings: [...warnings], read: [...read], seconds };
      if (request.onlyCheck)
        return {
          jobs: simulations.map(describeJob),
          ...notes,
          resources: describeResources(request, simulations),
        };
      // A common timestamp marks simulations as those of one command.
      const now = timestamp(new Date());
      const started = simulations.map(
        (simulation) => queue.findUnfinished(simulation.folder) ?? add(simulation, now),
      );
      queue.advance();
      return { jobs: started.map(toMessage), ...notes };
    },
    async read(request) {
      throwIfStopped();
      return readGraph(request, preparing, limits);
    },
    async *watch(signal, findLive = async () => []) {
      const live = poll(findLive, notifier.notify);
      signal.addEventListener('abort', notifier.notify);
      try {
        while (!signal.aborted && !queue.isStopped()) {
          const notified = notifier.next();
          yield { jobs: list(), liveRuns: live.runs };
          await notified;
        }
      } finally {
        clearInterval(live.timer);
        signal.removeEventListener('abort', notifier.notify);
      }
    },
    async *follow(id, signal) {
      const job = find(id);
      yield* job.follow(() => queue.countAhead(job), signal);
    },
    async cancel(id) {
      const job = find(id);
      job.cancel();
      await job.over;
    },
    createSearchHandlers: (storage) =>
      createSearchHandlers({
        storage,
        queue,
        notifier,
        limits,
        async prepare(request) {
          const full = await toPrepareRequest(request, options, threads);
          const prepared = await preparing.prepareSearch(full);
          throwIfStopped();
          return prepared;
        },
        createJob: (search) =>
          createSearchJob(search, { ...forThreads, timestamp: timestamp(new Date()) }, listeners),
      }),
    async stop() {
      preparing.stop();
      await queue.stop();
    },
  };
}

function hasLargeHistory({ graphs, maxRounds, timedOutcomes }: PreparedSimulation): boolean {
  const nodes = Math.max(...graphs.map(({ source }) => source.graph.nodeCount));
  return !timedOutcomes && nodes * maxRounds * BYTES_PER_VALUE > MAX_HISTORY_BYTES;
}

async function toPrepareRequest(
  { files, examples, graphs, settings, tables = [] }: StartRequest,
  { graphOf, strategies, protocols }: JobsOptions,
  jobs: number,
): Promise<PrepareRequest> {
  // The limits on uploads apply to files and tables together.
  const checked = checkedFiles([...files, ...tables]);
  return {
    files: checked.slice(0, files.length),
    tables: checked.slice(files.length),
    graphs: await storedGraphs(graphs, graphOf),
    settings,
    examples,
    strategies,
    protocols,
    jobs,
  };
}

/** Returns StartSimulationsResponse.resources. With tables, it would repeat them in each simulation. */
function describeResources(
  { settings, tables = [] }: StartRequest,
  simulations: readonly PreparedSimulation[],
): string {
  const isShort = tables.length === 0 && simulations.every(({ graphs }) => graphs.length === 1);
  return settings && isShort ? formatResources(simulations) : '';
}

/** Polls for live runs until the returned timer is cleared, and calls `changed` whenever the list of runs changes. */
function poll(findLive: FindLive, changed: () => void) {
  const live = {
    runs: [] as RunInProgress[],
    timer: setInterval(async () => {
      const found = await findLive();
      if (JSON.stringify(found) === JSON.stringify(live.runs)) return;
      live.runs = found;
      changed();
    }, POLL_INTERVAL_MS),
  };
  return live;
}

/**
 * Implements `Jobs.read`. To load the graph with the same code that starts simulations, it prepares a placeholder
 * simulation on that graph, and then returns only the graph.
 */
async function readGraph(
  { files, examples, graph }: ReadRequest,
  preparing: PreparePool,
  limits: JobLimits,
): Promise<GraphSource> {
  const content = new TextEncoder().encode(toYaml([{ name: 'preview', graph, spec: {} }]));
  const prepared = await preparing.prepare({
    files: [...checkedFiles(files), { name: 'preview of a graph.yaml', content }],
    examples,
    graphs: [],
    strategies: [],
    protocols: [],
    jobs: 1,
  });
  const { simulations } = accepted(prepared);
  enforceLimits({ ...limits, runs: 0 }, simulations, 0);
  return simulations.at(-1)!.graphs[0].source;
}

type Handlers = Pick<
  ServiceImpl<typeof SimulationService>,
  'startSimulations' | 'followSimulation' | 'cancelSimulation' | 'watchServer'
>;

/** Returns the handlers of SimulationService that start and follow simulations. */
export function jobHandlers(jobs: Jobs, findLive?: FindLive): Handlers {
  return {
    startSimulations: (request) => jobs.start(request),
    followSimulation: ({ id }, context) => jobs.follow(id, context.signal),
    async cancelSimulation({ id }) {
      await jobs.cancel(id);
      return {};
    },
    watchServer: (_, context) => jobs.watch(context.signal, findLive),
  };
}
