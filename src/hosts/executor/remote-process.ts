import type { Message } from '../../base/errors/index.ts';
import type { IsComputing } from '../../runner/processes/activity.ts';
import type { HostClient } from '../client/host-client.ts';

/** A host process, which runs some of the graph's nodes. */
export interface RemoteProcess {
  readonly client: HostClient;
  /** The "host:port" address at which the process listens for exchanges. */
  readonly peerAddress: string;
  /**
   * The epoch (sequence number) of the process's last configuration, which may have come from another runner. Absent if
   * the process was never configured.
   */
  readonly epoch?: number;
  /**
   * Returns how the process ended, such as "was killed by SIGKILL", or null while it is running. Absent for processes
   * that this program did not start.
   */
  readonly fate?: () => Message | null;
  /** Checks whether the process is using the CPU. Absent for processes that this program did not start. */
  readonly isComputing?: IsComputing;
}
