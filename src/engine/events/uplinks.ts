/** The uplinks of a run's nodes, with the events at which something has left them. */
import type { Transport } from '../../model/time/network.ts';
import type { NetworkSettings } from '../../model/time/settings.ts';
import { createUplink, type Uplink } from '../../model/time/uplink.ts';
import { hold, type Scheduler, scheduleAction } from './scheduler.ts';

/** A message that waits at its sender. */
export interface Outgoing {
  readonly from: number;
  readonly to: number;
  readonly transport: Transport;
  readonly message: unknown;
  readonly bytes: number;
  /** An index into the protocol's kinds. */
  readonly kind: number;
  /** When its handler sent it, in microseconds since the nodes started. */
  readonly sent: number;
  /** Whether it overtakes the messages that wait on its stream. */
  readonly isUrgent: boolean;
}

/** Uplinks carry whole messages, and the flights of those that have a congestion window. */
export interface Uplinks {
  add(outgoing: Outgoing): void;
  /** Adds a flight. `onLeave` must not add anything itself. */
  addFlight(from: number, to: number, bytes: number, onLeave: () => void): void;
  /** Returns the number of whole messages on the lasting stream to a peer that have not left. */
  backlog(from: number, to: number): number;
  /** Returns the bytes of all whole messages that have not left. */
  backlogBytes(): number;
  /** Empties a node's uplink. */
  discard(node: number): void;
}

type Entry = Outgoing | (() => void);

const isOnStream = (entry: Entry, to: number): entry is Outgoing =>
  typeof entry === 'object' && entry.to === to && entry.transport === 'stream';

/** Creates the uplinks of a run; null if they are unlimited. `onLeave` takes each whole message when it has left. */
export function createUplinks(
  { upload, uplink: discipline }: NetworkSettings,
  scheduler: Scheduler,
  onLeave: (outgoing: Outgoing) => void,
): Uplinks | null {
  if (upload === null) return null;
  const { event } = scheduler.queue;
  /** The uplinks that are in use. */
  const uplinks = new Map<number, Uplink<Entry>>();

  /** Releases what has left a node's uplink by now. A call that has become too early does nothing. */
  function drain(node: number): void {
    const uplink = uplinks.get(node);
    if (uplink === undefined || uplink.nextTime() > event.time) return;
    while (uplink.nextTime() <= event.time) {
      hold(scheduler, -1);
      const entry = uplink.take();
      if (typeof entry === 'function') entry();
      else onLeave(entry);
    }
    if (uplink.size() === 0) uplinks.delete(node);
    else scheduleAction(scheduler, uplink.nextTime(), drain, node);
  }

  function enqueue(from: number, to: number, bytes: number, entry: Entry): void {
    drain(from);
    const uplink =
      uplinks.get(from) ?? createUplink(typeof upload === 'number' ? upload : upload![from]);
    uplinks.set(from, uplink);
    const before = uplink.nextTime();
    const overtaken =
      typeof entry === 'object' && entry.isUrgent ? findOvertaken(uplink, to) : undefined;
    hold(scheduler, 1);
    uplink.add(event.time, discipline === 'fifo' ? 0 : to, bytes, entry, overtaken);
    if (uplink.nextTime() !== before) scheduleAction(scheduler, uplink.nextTime(), drain, from);
  }

  return {
    add: (outgoing) => enqueue(outgoing.from, outgoing.to, outgoing.bytes, outgoing),
    addFlight: enqueue,
    backlog: (from, to) => uplinks.get(from)?.count((entry) => isOnStream(entry, to)) ?? 0,
    backlogBytes() {
      let bytes = 0;
      for (const uplink of uplinks.values()) {
        for (const entry of uplink.backlog()) if (typeof entry === 'object') bytes += entry.bytes;
      }
      return bytes;
    },
    discard(node) {
      hold(scheduler, -(uplinks.get(node)?.size() ?? 0));
      uplinks.delete(node);
    },
  };
}

/** Returns the message that an urgent one goes in front of. The first of its stream is already being written. */
function findOvertaken(uplink: Uplink<Entry>, to: number): Outgoing | undefined {
  const stream = uplink.backlog().filter((entry) => isOnStream(entry, to));
  return stream.find(({ isUrgent }, index) => index > 0 && !isUrgent);
}
