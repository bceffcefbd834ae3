import type { MessageInitShape } from '@bufbuild/protobuf';
import type {
  FollowSimulationResponseSchema,
  GetGraphRequest,
  JobSchema,
  SourceFile,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { GraphSource } from '../../../../graph/index.ts';

/** Limits for starting simulations; 0: no limit. */
export interface Limits {
  /** Maximum number of nodes per graph. */
  readonly nodes: number;
  /** Maximum number of runs per simulation: graphs × executions × repetitions. */
  readonly runs: number;
  /** Number of simulations that run at the same time; at least 1. */
  readonly atOnce: number;
  /** Maximum number of queued simulations. */
  readonly waiting: number;
}

/** The options for starting simulations. */
export interface JobsOptions {
  /** The results folder or bucket, for openStorage. Each thread opens it separately. */
  readonly results: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Folders with custom strategies. */
  readonly strategies: readonly string[];
  /** Folders with custom protocols. */
  readonly protocols: readonly string[];
  readonly limits: Limits;
  /** Returns a graph of a stored simulation. Throws ConnectError or GossipError `input` if it does not exist. */
  readonly graphOf: (folder: string, graph: string) => Promise<GraphSource>;
  /** Receives messages for the operator of the server. */
  readonly notice: (text: string) => void;
}

/** The fields of a StartSimulationsRequest. */
export interface StartRequest {
  readonly files: readonly Pick<SourceFile, 'name' | 'content'>[];
  readonly examples: readonly string[];
  readonly graphs: readonly Pick<GetGraphRequest, 'folder' | 'graph'>[];
  readonly onlyCheck: boolean;
}

/** The fields of a PreviewGraphRequest. */
export interface ReadRequest extends Pick<StartRequest, 'files' | 'examples'> {
  /** The name of the graph in these files. */
  readonly graph: string;
}

export type JobMessage = MessageInitShape<typeof JobSchema>;
export type FollowMessage = MessageInitShape<typeof FollowSimulationResponseSchema>;

/** The simulations started on this server: queued, running and recently finished. */
export interface Jobs {
  /** Returns all jobs in the order in which they were started, finished ones last. */
  list(): JobMessage[];
  /** The graphs of the jobs, by the SHA-256 in manifests. Results do not contain all data of large graphs. */
  readonly graphs: ReadonlyMap<string, GraphSource>;
  /** Returns the number of jobs that have ended. */
  ended(): number;
  /**
   * Starts simulations, or only checks the request.
   *
   * @throws ConnectError InvalidArgument with a Problem per error, ResourceExhausted beyond the limits, Unavailable
   * during shutdown
   */
  start(request: StartRequest): Promise<{ jobs: JobMessage[]; warnings: string[] }>;
  /** Reads or generates a graph as `start` does, with the same errors. */
  read(request: ReadRequest): Promise<GraphSource>;
  /** Yields all jobs, now and after each change, until the signal aborts or the jobs are stopped. */
  watch(signal: AbortSignal): AsyncIterable<{ jobs: JobMessage[] }>;
  /** Yields the progress of a job until it ends or the signal aborts. Throws ConnectError NotFound. */
  follow(id: string, signal: AbortSignal): AsyncIterable<FollowMessage>;
  /** Cancels a job and waits until it has ended. Does nothing for finished jobs. Throws ConnectError NotFound. */
  cancel(id: string): Promise<void>;
  /** Cancels all jobs, waits for them, and closes their streams. */
  stop(): Promise<void>;
}
