import type { MessageInitShape } from '@bufbuild/protobuf';
import type { NodeClockSchema } from '../../base/gen/gossip/v1/node_pb.ts';
import type { Member } from '../../member/index.ts';
import type { Metric } from '../../server/telemetry/metrics.ts';
import type { HttpTransport } from '../../transport/http.ts';
import type { PeerMessage, PlainMessage } from '../../transport/transport.ts';
import type { GossipNode, SimulationSettings } from '../node.ts';
import type { OpenedStorage } from '../saved/storage.ts';
import type { NodeSettings } from '../settings.ts';

/** Whether the caller has left, or its deadline has passed. */
export type IsAbandoned = () => boolean;

type Shared =
  | 'entries'
  | 'members'
  | 'counters'
  | 'failures'
  | 'saver'
  | 'checkReadiness'
  | 'waitToRead'
  | 'waitToWrite'
  | 'start'
  | 'stop';

/**
 * All that depends on who starts a node's turns: a runner (runner-turns.ts), or its own clock (../clock/clock.ts).
 * Methods throw `CallError`s. A clock refuses `gossip`, `reset` and `configure` with `failed_precondition`, and a node
 * under a runner refuses all calls on `entries` and `members`.
 */
export interface Turns extends Pick<Member, Shared> {
  /** Those beyond the metrics of every node. */
  readonly metrics?: readonly Metric[];
  problem(): string;
  /** Returns the neighbor of the latest turn in this run. Empty unless that exchange was completed. */
  lastPartner(): string;
  answeredAt?(neighbor: string): number | undefined;
  inspectClock?(): MessageInitShape<typeof NodeClockSchema>;
  /** Returns the reply to a peer's message, or null if it is invalid. It begins a save, but does not wait for it. */
  answer(message: unknown): PeerMessage | null;
  /**
   * Performs one exchange with a neighbor that the node picks, and returns its reply. If the neighbor is unreachable,
   * this is logged, nothing changes, and the result is null. Throws `aborted` if the neighbor may have taken part but
   * did not respond, and `unavailable` if the node is stopping.
   */
  gossip(isAbandoned?: IsAbandoned): Promise<PlainMessage | null>;
  /** Starts the next run. Throws `unavailable` if the node is stopping. */
  reset(isAbandoned?: IsAbandoned): Promise<void>;
  /** Begins a simulation. Throws `unavailable` if the node is stopping. */
  configure(settings: SimulationSettings, isAbandoned?: IsAbandoned): Promise<void>;
  /** As `EmbeddedNode.gossip`. */
  takeTurn(): Promise<unknown>;
}

export interface TurnParts {
  readonly node: GossipNode;
  readonly transport: HttpTransport;
  readonly storage?: OpenedStorage;
  readonly settings: NodeSettings;
  /** Aborts as soon as the node begins to stop. */
  readonly stopping: AbortSignal;
}

/** Words `Turns.problem` for a call that has failed. */
export function describeSilence(node: string, partner: string, reason: string): string {
  return `${node} got no answer from ${partner}: ${reason}`;
}
