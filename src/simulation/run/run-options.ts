import type { HistoryKind, Manifest, Part, SimulationPlan } from '../plan/index.ts';
import type { RunPlace, RunRow, Storage } from '../storage/index.ts';
import type { OnRound } from './executors/execute-run.ts';
import type { Executor } from './executors/executor.ts';
import type { RecordingSetup } from './executors/recording-executor.ts';
import type { Measurer } from './measures.ts';

/** Hosts in other processes that execute the runs instead of this process. */
export interface RemoteExecutors {
  /** Throws GossipError `input` for plans that these hosts cannot execute. Called before anything is started or written. */
  refuse(plans: readonly SimulationPlan[]): void;
  createExecutor(): Promise<Executor>;
}

/** Options that all runs of a command share. */
export interface RunOptions {
  readonly storage: Storage;
  readonly measurer: Measurer;
  /** Number of threads that execute runs in memory. */
  readonly jobs: number;
  /** The remote hosts to use; null to execute runs in memory. */
  readonly processes: RemoteExecutors | null;
  /** Which histories to write; null: rounds for graphs of up to 10,000 nodes, none for larger ones. */
  readonly history: HistoryKind | null;
  /** Number of pivots to estimate betweenness from; null: compute it exactly. */
  readonly sample: number | null;
  /** The timestamp for new manifests, YYYY-MM-DD-HH-MM-SS. */
  readonly timestamp: string;
  /** Manifests of simulations to reproduce byte for byte. Other simulations get new manifests. */
  readonly manifests?: readonly Manifest[];
  readonly signal: AbortSignal;
  readonly notice: (text: string) => void;
  /** Called for each finished run. `wasExecuted` is false if the run was already in the storage. */
  readonly onRun: (row: RunRow, wasExecuted: boolean) => void;
  /** Called during timed runs with the progress that `onRun` has not yet reported, as a fractional number of runs. */
  readonly onProgress?: (runs: number) => void;
  /**
   * Returns the runs of a simulation to execute in this process; all runs by default. The command does not wait for the
   * other runs.
   */
  readonly partOf?: (plan: SimulationPlan) => Part;
  /**
   * For workers that share a simulation: yields the parts to execute in this process, in order. `size` is the result of
   * `runsPerBlockOf`.
   */
  readonly partsOf?: (plan: SimulationPlan, size: number | null) => AsyncIterable<Part>;
  /** Called when all graphs are measured. */
  readonly onMeasured?: () => void;
  /** Called when a run begins, and returns a listener for its rounds. Not called for runs in worker threads. */
  readonly watch?: (setup: RecordingSetup, place: RunPlace) => OnRound;
}
