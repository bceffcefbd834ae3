import type { Strategies } from '../../../model/strategies/index.ts';
import type { Storage } from '../../../simulation/storage/index.ts';
import type { Identity } from '../../host/client/index.ts';
import type { ClusterHosts } from './cluster-hosts.ts';
import type { ReadGraph } from './graphs.ts';
import type { ProgressTracker } from './progress.ts';

/** What playing an assignment needs. */
export interface AssignmentDependencies {
  readonly readGraph: ReadGraph;
  /** The storage for the assignment's results. */
  readonly storage: Storage;
  readonly strategies: Strategies;
  /** The index of this worker, from 0; not used with hosts. */
  readonly worker: number;
  /** Number of threads. */
  readonly jobs: number;
  /** Minimum time for which other workers may hold a part of the runs, in milliseconds; by default 5000. */
  readonly patience?: number;
  /** The identity for calls to hosts. */
  readonly identity: Identity;
  /** The domain of the cluster. */
  readonly domain: string;
  /** The port on which hosts listen for their runner. */
  readonly hostPort: number;
  readonly lookup: ClusterHosts['lookup'];
  readonly progress: ProgressTracker;
  readonly signal: AbortSignal;
  readonly notice: (text: string) => void;
}
