/** Reports the messages of a run to its listeners, with the reason why a message never arrives. */
import { toRecord } from '../../../../base/schema/record.ts';
import { ABORTED, type Network, TIMED_OUT } from '../../../model/time/network.ts';
import type { RunContext } from '../run-context.ts';
import type { Outgoing } from '../uplinks.ts';
import { listNetworkWaits, type Wait } from '../waits.ts';
import type { Drop } from './trace.ts';

type Sent = Omit<Outgoing, 'isUrgent'>;

/** Follows messages from their sending until their fate is known. Times are microseconds since the nodes started. */
export interface MessageTracer {
  /** Notes that a message waits for its connection or its uplink. */
  queue(outgoing: Outgoing): void;
  /**
   * Reports a message that has just passed the network.
   *
   * @param arrival as returned by `Network.travel`
   * @param waits its waits on its connection, if they were measured
   */
  leave(outgoing: Sent, now: number, arrival: number, waits?: readonly Wait[]): void;
  /** Reports a message that its connection has given up on, unless it has left. */
  timeOut(outgoing: Outgoing): void;
  /** Reports the queued messages of a node that has stopped. */
  discard(node: number): void;
  /** Reports all messages that are still queued. */
  end(): void;
}

/** Creates the tracer of a run, or returns null if nobody listens. */
export function createMessageTracer(
  { time, faults, onMessage, onWaits, onEvent }: RunContext,
  network: Network,
  kinds: readonly string[],
): MessageTracer | null {
  if (onMessage === undefined && onEvent === undefined) return null;
  const queued: Set<Sent>[] = [];
  const ms = (at: number) => (at - time.warmUp) / 1000;

  function describe({ from, to, transport, message, bytes, kind }: Sent) {
    const own = toRecord(message).kind;
    const name = kinds[kind] ?? (typeof own === 'string' ? own : 'item');
    return { from, to, transport, kind: name, bytes, message };
  }

  function explainDrop({ from, to, transport }: Sent, now: number, arrival: number): Drop {
    if (arrival === TIMED_OUT || arrival === ABORTED) return 'timeout';
    if (arrival >= 0) return 'receiver-down';
    const { arrived, released } = network.retrace(from, to, now, false);
    const isAbandoned = faults.handledAt(to, released) === null;
    if (transport !== 'datagram') return isAbandoned ? 'receiver-down' : 'sender-down';
    if (faults.isCut(from, to, now, true)) return 'partition';
    return isAbandoned || faults.isCrashed(to, arrived) ? 'receiver-down' : 'loss';
  }

  function listWaits(
    { from, to, transport, sent }: Sent,
    now: number,
    arrival: number,
    waits?: readonly Wait[],
  ): Wait[] {
    // A connection makes its handshake before it sends segments, so its waits include the handshake.
    const passage = network.retrace(from, to, now, transport === 'dialed' && !waits);
    const before = waits ?? [['uplink', now - sent]];
    return [...before, ...listNetworkWaits(now, passage, arrival)];
  }

  function drop(outgoing: Sent, dropped: Drop): void {
    if (!queued[outgoing.from].delete(outgoing)) return;
    const times = { sent: ms(outgoing.sent), left: null, arrives: null };
    onEvent?.({ event: 'message', ...times, ...describe(outgoing), dropped });
  }

  function dropQueued(node: number, dropped: Drop): void {
    for (const outgoing of queued[node] ?? []) drop(outgoing, dropped);
  }

  return {
    queue(outgoing) {
      queued[outgoing.from] = (queued[outgoing.from] ?? new Set()).add(outgoing);
    },
    leave(outgoing, now, arrival, waits) {
      queued[outgoing.from]?.delete(outgoing);
      const arrives = arrival < 0 || faults.isCrashed(outgoing.to, arrival) ? null : ms(arrival);
      const traced = { sent: ms(outgoing.sent), left: ms(now), arrives, ...describe(outgoing) };
      const dropped = arrives === null ? explainDrop(outgoing, now, arrival) : null;
      if (arrives !== null) onWaits?.(() => listWaits(outgoing, now, arrival, waits));
      onMessage?.(traced);
      onEvent?.({ event: 'message', ...traced, dropped });
    },
    timeOut: (outgoing) => drop(outgoing, 'timeout'),
    discard: (node) => dropQueued(node, 'sender-down'),
    end() {
      for (const node of queued.keys()) dropQueued(node, 'run-ended');
    },
  };
}
