/**
 * The trace of a simulated run: its faults, messages, deliveries and beliefs. Times are in milliseconds since the end of
 * the warm-up, and negative during it.
 */
import type { Belief } from '../../../model/protocols/timed-protocol.ts';
import type { DrawnFault, TimedFaults } from '../../../model/time/faults.ts';
import type { TracedMessage } from '../measurements.ts';

/**
 * Why a message never arrived:
 * - `partition`, `loss`, `receiver-down`: what a datagram met. A slow node that crashes also drops its waiting messages.
 * - `timeout`: a stream could not get it through within the stream timeout.
 * - `sender-down`: its sender stopped while the message was queued or being retransmitted.
 * - `run-ended`: it was still queued or being retransmitted at the end.
 */
export type Drop = 'partition' | 'loss' | 'receiver-down' | 'timeout' | 'sender-down' | 'run-ended';

/** A message, reported as soon as its fate is known. */
export interface MessageEvent extends Omit<TracedMessage, 'left'> {
  readonly event: 'message';
  /** Null if the message never left its sender. */
  readonly left: number | null;
  readonly dropped: Drop | null;
}

/** A fault. All faults are reported before any other event, in the order of their starts. */
export interface FaultEvent extends DrawnFault {
  readonly event: 'fault';
}

/** Something that happens at one node. An item whose source is down has no `publish`. */
export type NodeEvent = { readonly time: number; readonly node: number } & (
  | { readonly event: 'publish'; readonly item: number }
  /** With `restored`, the node has merged an item that it had lost with its state, which counts as no copy. */
  | {
      readonly event: 'deliver';
      readonly item: number;
      readonly from: number | null;
      readonly restored?: true;
    }
  | { readonly event: 'believe'; readonly peer: number; readonly belief: Belief }
  /** A handler has thrown, which ends the run. */
  | { readonly event: 'fail' }
  /** The items that a polled node lists at the end of the run. If it has not answered reads since some time, the list is older. */
  | { readonly event: 'read'; readonly items: readonly number[]; readonly unansweredSince?: number }
);

/** An entry of a trace. */
export type TraceEvent = MessageEvent | FaultEvent | NodeEvent;

/** Lists the faults of a run whose warm-up takes `warmUp` microseconds. */
export function listFaultEvents(faults: TimedFaults, warmUp: number): FaultEvent[] {
  return Array.from(
    faults.list(),
    (fault): FaultEvent => ({
      ...fault,
      event: 'fault',
      from: (fault.from - warmUp) / 1000,
      until: (fault.until - warmUp) / 1000,
      delay: fault.delay && fault.delay / 1000,
    }),
  ).sort((a, b) => a.from - b.from);
}
