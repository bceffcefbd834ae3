import { GossipError, type Message, render, spellError } from '../../../../base/errors/index.ts';
import { createMeasurer, runSimulations } from '../../../../simulator/index.ts';
import type { HistoryKind } from '../../../../simulator/manifests/index.ts';
import type { SimulatedGraph } from '../../../../simulator/networks/index.ts';
import { planOn } from '../../../../simulator/plan/index.ts';
import { openProtocols, openStrategies } from '../../../../simulator/plugins/index.ts';
import type { SimulationSource } from '../../../../simulator/requests/index.ts';
import type { RunRow } from '../../../../simulator/results/index.ts';
import { openStorageToWrite } from '../../../../storage/index.ts';
import { spellLabel } from '../../web/labels.ts';
import { createRoundSampler, type RoundSamplerEvent } from './round-sampler.ts';

/** What the server gives to the worker thread of any job. */
export interface ThreadOptions {
  /** The results folder. It is passed to `openStorageToWrite` together with `environment`. */
  readonly results: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly strategies: readonly string[];
  readonly protocols: readonly string[];
  /** The timestamp to record in manifests. */
  readonly timestamp: string;
  /** Number of threads that measure graphs. */
  readonly jobs: number;
}

/** The input of the worker thread that runs a simulation. */
export interface JobRequest extends ThreadOptions {
  readonly simulation: SimulationSource;
  readonly seed: number;
  readonly graphs: readonly SimulatedGraph[];
  readonly history: HistoryKind | null;
  /** Counters that the thread and the server share, at the indices `FOLLOWERS` and `PENDING_ROUNDS`. */
  readonly counters: Int32Array;
}

/** A message from the worker thread to the server. */
export type JobEvent =
  | RoundSamplerEvent
  | { readonly kind: 'measured' }
  | { readonly kind: 'notice'; readonly text: string }
  /** A batch of finished runs. */
  | { readonly kind: 'rows'; readonly rows: readonly RunRow[] }
  /** The progress of a search, as in the message Search. */
  | { readonly kind: 'searched'; readonly percent: number; readonly hasFinalists: boolean }
  /** The thread's final message. */
  | ({ readonly kind: 'over' } & JobResult);

/** The result of a job. */
export interface JobResult {
  readonly state: 'finished' | 'canceled' | 'failed';
  /** The reason for a failure, for users. */
  readonly problem: string;
  /** Further details of a failure, for developers; can be empty. */
  readonly detail: string;
  /** The CPU time that the thread spent on the simulation, or 0 if it is unknown. */
  readonly cpuSeconds: number;
}

/** Sends an event to the server. */
export type Post = (event: JobEvent, transfer?: ArrayBuffer[]) => void;

/** How long rows are collected before they are sent as a batch, in milliseconds. */
const ROW_BATCH_MS = 200;

/** Does the work of a job, and posts its result. */
export async function runJob(
  work: () => Promise<void>,
  post: Post,
  signal: AbortSignal,
): Promise<void> {
  const before = cpuSeconds();
  let ending: Omit<JobResult, 'cpuSeconds'> = { state: 'finished', problem: '', detail: '' };
  try {
    await work();
  } catch (error) {
    ending = signal.aborted ? { ...ending, state: 'canceled' } : toFailure(error);
  }
  post({ kind: 'over', ...ending, cpuSeconds: cpuSeconds() - before });
}

/** Runs a simulation like the command `gossip run`, except that all runs execute one after another in this thread. */
export async function runSimulation(
  request: JobRequest,
  post: Post,
  signal: AbortSignal,
): Promise<void> {
  const { simulation, graphs, seed, results, environment, jobs, history, timestamp } = request;
  const rows = createRowBatcher((rows) => post({ kind: 'rows', rows }));
  const notice = (text: Message) => post({ kind: 'notice', text: render(text, spellLabel) });
  try {
    // Plan again in this thread, because a plan contains functions, which cannot be sent between threads.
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
      watch: createRoundSampler(request.counters, post),
    });
  } finally {
    rows.flush();
  }
}

/** Converts an error to the result of a failed job. */
export function toFailure(error: unknown): Omit<JobResult, 'cpuSeconds'> {
  const state = 'failed';
  if (error instanceof GossipError)
    return { state, problem: spellError(error, spellLabel).message, detail: '' };
  const detail = error instanceof Error ? (error.stack ?? error.message) : String(error);
  return { state, problem: 'internal error: see the log of this server', detail };
}

/** Collects rows, and sends them in batches. */
function createRowBatcher(post: (rows: readonly RunRow[]) => void) {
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
        timer = setTimeout(flush, ROW_BATCH_MS);
        due = performance.now() + ROW_BATCH_MS;
      } else if (performance.now() >= due) {
        // The timer cannot fire while runs block the event loop, so flush the overdue batch here.
        flush();
      }
    },
    flush,
  };
}

/** Returns the CPU time of this thread, in seconds. Returns 0 on Deno, which cannot measure it. */
function cpuSeconds(): number {
  if (typeof process.threadCpuUsage !== 'function') return 0;
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1e6;
}
