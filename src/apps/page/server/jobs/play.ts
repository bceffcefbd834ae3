import { GossipError } from '../../../../base/errors/index.ts';
import { createMeasurer, runSimulations } from '../../../../simulation/index.ts';
import {
  type HistoryKind,
  type PlayedGraph,
  planOn,
  type SimulationSource,
} from '../../../../simulation/plan/index.ts';
import { openProtocols, openStrategies } from '../../../../simulation/plugins/index.ts';
import { openStorageToWrite, type RunRow } from '../../../../simulation/storage/index.ts';
import { createRoundsShown, type ShownEvent } from './rounds-shown.ts';

/** The input of a thread that plays a simulation. */
export interface JobRequest {
  /** The arguments of openStorageToWrite: the results folder, and the environment. */
  readonly results: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly strategies: readonly string[];
  readonly protocols: readonly string[];
  readonly simulation: SimulationSource;
  readonly seed: number;
  readonly graphs: readonly PlayedGraph[];
  readonly history: HistoryKind | null;
  /** The time in the manifest. */
  readonly timestamp: string;
  /** Number of threads that measure graphs. */
  readonly jobs: number;
  /** Counters in shared memory, see rounds-shown.ts. */
  readonly counters: Int32Array;
}

/** The messages of the thread. */
export type PlayEvent =
  | ShownEvent
  | { readonly kind: 'measured' }
  | { readonly kind: 'notice'; readonly text: string }
  /** Finished runs. */
  | { readonly kind: 'rows'; readonly rows: readonly RunRow[] }
  /** The last message. */
  | ({ readonly kind: 'over' } & JobEnding);

/** The result of playing a simulation. */
export interface JobEnding {
  readonly state: 'finished' | 'canceled' | 'failed';
  /** The reason of a failure, for users. */
  readonly problem: string;
  /** Further details of a failure, for developers; can be empty. */
  readonly detail: string;
  /** The CPU time of the thread since it started to play; 0: not known. */
  readonly cpuSeconds: number;
}

type Post = (event: PlayEvent, transfer?: ArrayBuffer[]) => void;

/** Interval at which rows are sent together, in milliseconds. */
const ROWS_WAIT = 200;

/** Plays a simulation like `gossip run`, one run after the other in this thread, and reports progress and result. */
export async function play(request: JobRequest, post: Post, signal: AbortSignal): Promise<void> {
  const before = cpuSeconds();
  const ending = await playAll(request, post, signal);
  post({ kind: 'over', ...ending, cpuSeconds: cpuSeconds() - before });
}

async function playAll(
  request: JobRequest,
  post: Post,
  signal: AbortSignal,
): Promise<Omit<JobEnding, 'cpuSeconds'>> {
  const { simulation, graphs, seed, results, environment, jobs, history, timestamp } = request;
  const rows = createRows((rows) => post({ kind: 'rows', rows }));
  const notice = (text: string) => post({ kind: 'notice', text });
  try {
    // Plans here, since the functions in a plan cannot be sent to a thread.
    const plan = await planOn(
      simulation,
      graphs.map(({ source }) => source),
      openStrategies(request.strategies, openProtocols(request.protocols)),
      seed,
      graphs.map(({ connection }) => connection),
    );
    await runSimulations([plan], {
      storage: await openStorageToWrite(results, environment, { notice, signal }),
      measurer: createMeasurer({ jobs, exact: false, sample: null, signal, notice }),
      jobs: 1,
      processes: null,
      history,
      sample: null,
      timestamp,
      signal,
      notice,
      onRun: rows.add,
      onMeasured: () => post({ kind: 'measured' }),
      watch: createRoundsShown(request.counters, post),
    });
    return { state: 'finished', problem: '', detail: '' };
  } catch (error) {
    if (signal.aborted) return { state: 'canceled', problem: '', detail: '' };
    return failureOf(error);
  } finally {
    rows.flush();
  }
}

/** Converts an error to a result. */
export function failureOf(error: unknown): Omit<JobEnding, 'cpuSeconds'> {
  const state = 'failed';
  if (error instanceof GossipError) return { state, problem: error.message, detail: '' };
  const detail = error instanceof Error ? (error.stack ?? error.message) : String(error);
  return { state, problem: 'internal error: see the log of this server', detail };
}

/** Collects rows, and sends them in batches. */
function createRows(post: (rows: readonly RunRow[]) => void) {
  let waiting: RunRow[] = [];
  let timer: NodeJS.Timeout | undefined;
  let due = 0;
  function flush(): void {
    clearTimeout(timer);
    timer = undefined;
    if (waiting.length > 0) post(waiting);
    waiting = [];
  }
  return {
    add(row: RunRow): void {
      waiting.push(row);
      if (timer === undefined) {
        timer = setTimeout(flush, ROWS_WAIT);
        due = performance.now() + ROWS_WAIT;
      } else if (performance.now() >= due) {
        // Timers do not fire during long runs.
        flush();
      }
    },
    flush,
  };
}

/** Returns the CPU time of this thread; 0 on Deno, which cannot measure it. */
function cpuSeconds(): number {
  if (typeof process.threadCpuUsage !== 'function') return 0;
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1e6;
}
