import type { Job } from '../api/index.ts';
import type { Acceptance } from './accept/accept.ts';
import type { Obstacle } from './diagnose/obstacle.ts';
import type { Unscheduled } from './diagnose/unscheduled.ts';
import type { NewEvent } from './events.ts';
import type { JobProgress, TerminationMessage } from './runner-messages.ts';
import type { OperatorSettings } from './settings.ts';
import type { ParsedSimulation } from './simulation.ts';
import type { SimulationStatus } from './status.ts';

/** Everything that a decision about a Simulation depends on. */
export interface Observation
  extends Pick<
    OperatorSettings,
    'simulationsAtOnce' | 'results' | 'storageSecret' | 'installedAt'
  > {
  readonly simulation: ParsedSimulation;
  /** The Jobs that the Simulation owns. */
  readonly jobs: readonly Job[];
  /** All other Simulations. */
  readonly others: readonly ParsedSimulation[];
  /** The latest progress reported by the Simulation's runner or workers, or null if there is none. */
  readonly progress: JobProgress | null;
  /** When this operator last saw the number of ready hosts or workers grow, in ISO 8601. */
  readonly lastReady?: string;
  readonly now: Date;
  /** The seed to use if the spec has none. */
  readonly drawnSeed: number;
  /** The results of the lookups that were requested earlier in this reconciliation. */
  readonly lookups: {
    readonly acceptance?: Acceptance;
    /** Why hosts (or workers) are missing. */
    readonly missing?: string;
    /** What prevents pods from starting, other than insufficient capacity. Null if there is no obstacle. */
    readonly obstacle?: Obstacle | null;
    /** Whether hosts are waiting to be scheduled. */
    readonly unscheduled?: Unscheduled;
    /** The termination message of the runner or the workers, or null if there is none. */
    readonly ending?: TerminationMessage | null;
    /** Why the runner or worker pods failed, if they left no termination message. */
    readonly crash?: string;
    /** Why the API server rejected an object. */
    readonly refusal?: string;
  };
}

/** The kinds of information that a decision can request from the cluster. */
export type Lookup = 'acceptance' | 'missing' | 'obstacle' | 'unscheduled' | 'ending' | 'crash';

/** Specifies which of the Kubernetes objects for a graph to remove. Objects that do not exist are ignored. */
export interface Removal {
  readonly graph: number;
  /** Whether to remove the Job of hosts or workers, and the hosts' Service. */
  readonly hosts: boolean;
  readonly runner: boolean;
  /** Whether to remove the NetworkPolicy, and with it the Secret that it owns. */
  readonly policy: boolean;
}

/**
 * The actions to take for a Simulation. The operator first removes objects, then writes the status, and then creates
 * new objects.
 */
export interface Decision {
  /** The complete new status, or null if it is unchanged. */
  readonly status: SimulationStatus | null;
  /** What to look up before deciding again. If this is set, all other fields are empty. */
  readonly lookup?: Lookup;
  readonly removals: readonly Removal[];
  /** If set, the operator creates any missing Kubernetes objects for the graph with this index. */
  readonly make?: number;
  /** A Job whose parallelism should be updated so that it can run more pods. */
  readonly widen?: { readonly job: Job; readonly parallelism: number };
  readonly event?: NewEvent;
  /** Milliseconds until the next reconciliation if nothing changes. */
  readonly again?: number;
}
