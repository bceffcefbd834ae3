import type { Message } from '../../base/errors/index.ts';
import type { Identity } from '../../server/caller.ts';
import type { Strategies } from '../../simulator/model/strategies.ts';
import type { Storage } from '../../storage/index.ts';
import type { ReadGraph } from './graphs.ts';
import type { ExpectedHosts } from './host-pods.ts';
import type { ProgressTracker } from './progress.ts';
import type { PodVariables } from './variables-page.ts';

export interface AssignmentDependencies {
  readonly readGraph: ReadGraph;
  readonly storage: Storage;
  readonly strategies: Strategies;
  /** The zero-based index of this worker. Unused if the nodes run on hosts. */
  readonly worker: number;
  /** Number of threads. */
  readonly jobs: number;
  /** Minimum time to wait before taking over runs that another worker has leased, in milliseconds. Defaults to 5000. */
  readonly patience?: number;
  /** The credentials with which the runner calls its hosts. */
  readonly identity: Identity;
  /** The cluster's DNS domain, such as cluster.local. */
  readonly domain: string;
  readonly hostPort: number;
  readonly lookup: ExpectedHosts['lookup'];
  /** Makes the variables of node services available to their pods. */
  readonly serveVariables: (variables: PodVariables) => void;
  readonly progress: ProgressTracker;
  readonly signal: AbortSignal;
  readonly notice: (text: Message) => void;
}
