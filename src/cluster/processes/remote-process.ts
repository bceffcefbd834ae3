import type { HostClient } from '../host/client/index.ts';
import type { IsComputing } from './is-computing.ts';

/** A process that holds nodes. */
export interface RemoteProcess {
  readonly client: HostClient;
  /** The address at which it listens for exchanges, "host:port". */
  readonly peerAddress: string;
  /** The epoch of its last configuration, maybe by another runner; absent if it has none. */
  readonly epoch?: number;
  /**
   * How the process ended, such as "was killed by SIGKILL"; null while it runs. Absent for processes that others
   * started.
   */
  readonly fate?: () => string | null;
  /** Absent for processes that others started. */
  readonly isComputing?: IsComputing;
}
