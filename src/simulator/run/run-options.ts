import type { Message } from '../../base/errors/index.ts';
import type { Storage } from '../../storage/index.ts';
import type { HistoryKind, Manifest } from '../manifests/index.ts';
import type { OpenStage } from '../pictures/stage.ts';
import type { Part, SimulationPlan } from '../plan/index.ts';
import type { RunPlace, RunRow } from '../results/index.ts';
import type { OnRound } from './executors/execute-run.ts';
import type { Executor } from './executors/executor.ts';
import type { RecordingSetup } from './executors/recording-executor.ts';
import type { Measurer } from './measures.ts';

/** Hosts or node services in other processes that execute the runs instead of this process. */
export interface RemoteExecutors {
  /**
   * Throws GossipError `input` for plans that these hosts cannot execute. Called before anything is started or written.
   */
  refuse(plans: readonly SimulationPlan[]): void;
  createExecutor(onStarting?: OnStarting): Promise<Executor>;
  /** Tells users that these executors were not used, as in "no host was started". */
  readonly idleText: string;
  /**
   * Makes the nodes run although their runs are stored already. With `each`, they repeat the last run of each simulation
   * that has nothing missing. With `any`, they repeat the very last run if nothing at all is missing. No stored object
   * is then replaced.
   */
  readonly mustRun?: 'each' | 'any';
}

/** Receives the progress of hosts or nodes that start, for users. Null means that the runs begin or continue. */
export type OnStarting = (progress: string | null) => void;

/** Options that all runs of a command share. */
export interface RunOptions {
  readonly storage: Storage;
  readonly measurer: Measurer;
  /** Number of threads that execute runs in memory. */
  readonly jobs: number;
  /** The remote hosts to use; null to execute runs in memory. */
  readonly processes: RemoteExecutors | null;
  /**
   * Which kind of history to write. If null, the kind is `rounds` for graphs of up to 10,000 nodes, and `none` for
   * larger graphs.
   */
  readonly history: HistoryKind | null;
  /** The number of sampled source nodes (pivots) from which to estimate betweenness; null to compute it exactly. */
  readonly sample: number | null;
  /** The timestamp for new manifests, YYYY-MM-DD-HH-MM-SS. */
  readonly timestamp: string;
  /** Manifests of simulations to reproduce byte for byte. Other simulations get new manifests. */
  readonly manifests?: readonly Manifest[];
  readonly signal: AbortSignal;
  /** Draws pictures in other threads. `runSimulations` sets it. */
  readonly openStage?: OpenStage;
  readonly notice: (text: Message) => void;
  /** Called for each finished run. `wasExecuted` is false if the run was already in the storage. */
  readonly onRun: (row: RunRow, wasExecuted: boolean) => void;
  /**
   * Reports the progress of timed runs that have not yet been passed to `onRun`. For example, two runs that are each
   * half done give `runs` = 1.
   */
  readonly onProgress?: (runs: number) => void;
  /**
   * Returns the range of a simulation's runs that this process executes (default: all runs). The command does not wait
   * for runs outside that range.
   */
  readonly partOf?: (plan: SimulationPlan) => Part;
  /**
   * Used if several workers share a simulation. Yields the ranges of runs that this process should execute, in order.
   * `size` is the number of runs per stored object, as returned by `runsPerBlockOf`.
   */
  readonly partsOf?: (plan: SimulationPlan, size: number | null) => AsyncIterable<Part>;
  /**
   * Returns a line to add to the error of a failed timed run, such as a command that repeats the run, or null for none.
   * Not called for live runs, which cannot be repeated.
   */
  readonly describeRepeat?: (place: RunPlace) => string | null;
  /** Called once the graph measures, such as betweenness, have been computed for all graphs. */
  readonly onMeasured?: () => void;
  readonly onStarting?: OnStarting;
  /** Called when a run begins, and returns a listener for its rounds. Not called for runs in worker threads. */
  readonly watch?: (setup: RecordingSetup, place: RunPlace) => OnRound;
}
