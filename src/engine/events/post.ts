/** The way of a message: from a handler, through its node's uplink and the network, into the queue of events. */
import type { HostConfiguration } from '../../model/index.ts';
import { copyMessage } from '../../model/time/copy-message.ts';
import type { TimedFaults } from '../../model/time/faults.ts';
import { createNetwork, TIMED_OUT, type Transport } from '../../model/time/network.ts';
import type { TimeSettings } from '../../model/time/settings.ts';
import { createUplink, type Uplink } from '../../model/time/uplink.ts';
import type { TracedMessage, Traffic } from './measurements.ts';
import {
  hold,
  RECEIVE,
  type Scheduler,
  schedule,
  scheduleAction,
  UNREACHABLE,
} from './scheduler.ts';
import { createTrafficMeter } from './traffic.ts';

/** A run, with all that its parts share. Times are microseconds since the nodes started. */
export interface RunContext {
  readonly configuration: HostConfiguration;
  readonly time: TimeSettings;
  readonly repetition: number;
  readonly faults: TimedFaults;
  readonly onMessage?: (message: TracedMessage) => void;
  /** Only in a live run. */
  readonly hosting?: Hosting;
}

/** What it takes to play only some nodes of a run, by a clock. */
export interface Hosting {
  holds(node: number): boolean;
  /** Takes a message that leaves its uplink, in place of the queue of events. `arrival` is negative if there is none. */
  carry(
    arrival: number,
    from: number,
    to: number,
    transport: Transport,
    message: unknown,
    bytes: number,
    kind: number,
  ): void;
  /** Called for each event but a message, before it is played. */
  onTimer(due: number, now: number): void;
}

/** Sends the messages of a run, and counts them. */
export interface Post {
  /** Sends a message now. Throws if the arguments, which come from a protocol, are invalid. */
  send(from: number, to: number, transport: Transport, message: unknown, bytes: number): void;
  /** Drops what a node has not sent yet. */
  discard(node: number): void;
  /** Returns what was sent in a run that ends at this time. Later messages are ignored. */
  end(time: number): Traffic;
}

/** Maximum size of a message. Sums of sizes then stay exact. */
const LARGEST = 2 ** 40;

/**
 * Creates the post for messages of these kinds.
 *
 * @param lives by node, the payload of its events `unreachable`
 */
export function createPost(
  run: RunContext,
  kinds: readonly string[],
  scheduler: Scheduler,
  lives: Uint32Array,
): Post {
  const { configuration, time, repetition, faults, onMessage, hosting } = run;
  const { event } = scheduler.queue;
  const { nodeCount } = configuration.graph;
  const { warmUp } = time;
  const { upload, streamTimeout, latency } = time.network;
  const travel = createNetwork(configuration, time, faults, repetition);
  const { add: count, end } = createTrafficMeter(faults, latency, kinds);
  /** The uplinks that are in use. */
  const uplinks = new Map<number, Uplink<Parameters<typeof leave>>>();
  let dispatch = upload === null ? leave : enqueue;

  function leave(
    from: number,
    to: number,
    transport: Transport,
    message: unknown,
    bytes: number,
    kind: number,
    sent: number,
  ): void {
    const now = event.time;
    const arrival = travel(from, to, transport, now);
    if (now >= warmUp) count(from, to, transport, kind, bytes);
    if (hosting !== undefined) hosting.carry(arrival, from, to, transport, message, bytes, kind);
    else if (arrival >= 0) schedule(scheduler, arrival, RECEIVE, to, from, message);
    if (arrival === TIMED_OUT) {
      schedule(scheduler, now + streamTimeout, UNREACHABLE, from, to, lives[from]);
    }
    if (onMessage !== undefined) trace(arrival, from, to, transport, message, bytes, kind, sent);
  }

  function trace(arrival: number, ...outgoing: Parameters<typeof leave>): void {
    const [from, to, transport, message, bytes, kind, sent] = outgoing;
    const ms = (at: number) => (at - warmUp) / 1000;
    const arrives = arrival < 0 || faults.isCrashed(to, arrival) ? null : ms(arrival);
    const times = { sent: ms(sent), left: ms(event.time), arrives };
    onMessage!({ ...times, from, to, transport, kind: kinds[kind] ?? 'item', bytes, message });
  }

  /** Lets the messages go that have left a node's uplink by now. A call that has become too early does nothing. */
  function drain(node: number): void {
    const uplink = uplinks.get(node);
    if (uplink === undefined || uplink.nextTime() > event.time) return;
    while (uplink.nextTime() <= event.time) {
      hold(scheduler, -1);
      leave(...uplink.take());
    }
    if (uplink.size() === 0) uplinks.delete(node);
    else scheduleAction(scheduler, uplink.nextTime(), drain, node);
  }

  function enqueue(...outgoing: Parameters<typeof leave>): void {
    const [from, to, , , bytes] = outgoing;
    drain(from);
    const uplink = uplinks.get(from) ?? createUplink(upload!);
    uplinks.set(from, uplink);
    const before = uplink.nextTime();
    hold(scheduler, 1);
    uplink.add(event.time, to, bytes, outgoing);
    if (uplink.nextTime() !== before) scheduleAction(scheduler, uplink.nextTime(), drain, from);
  }

  function kindOf(message: unknown): number {
    const kind = (message as { readonly kind?: string } | null)?.kind;
    const index = kind === undefined || kinds.length === 0 ? 0 : kinds.indexOf(kind);
    if (index !== -1) return index;
    throw new Error(`a message has the kind ${kind}, which is not among the protocol's kinds`);
  }

  function refuse(from: number, to: number, bytes: number): never {
    throw new Error(
      isSize(bytes)
        ? `the receiver of a message is ${to === from ? 'its sender' : to}, but must be another node, from 0 to ${nodeCount - 1}`
        : `the size of a message is ${bytes}, but must be a number of bytes from 0 to 2^40`,
    );
  }

  return {
    send(from, to, transport, message, bytes) {
      if (to >>> 0 !== to || to >= nodeCount || to === from || !isSize(bytes))
        refuse(from, to, bytes);
      if (typeof message === 'number') dispatch(from, to, transport, message, bytes, 0, event.time);
      else dispatch(from, to, transport, copyMessage(message), bytes, kindOf(message), event.time);
    },
    discard(node) {
      hold(scheduler, -(uplinks.get(node)?.size() ?? 0));
      uplinks.delete(node);
    },
    end(when) {
      dispatch = () => {};
      let backlogBytes = 0;
      for (const uplink of uplinks.values()) {
        for (const [, , , , bytes] of uplink.backlog()) backlogBytes += bytes;
      }
      return { ...end(when), ...(backlogBytes > 0 && { backlogBytes }) };
    },
  };
}

function isSize(bytes: number): boolean {
  return typeof bytes === 'number' && bytes >= 0 && bytes <= LARGEST;
}
