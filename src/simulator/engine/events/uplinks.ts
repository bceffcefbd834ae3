/**
 * Simulates the limited upload bandwidth (the uplink) of each node, and schedules an event for each message or group of
 * segments that finishes uploading.
 */
import type { Transport } from '../../model/time/network.ts';
import type { NetworkSettings } from '../../model/time/settings.ts';
import { createUplink, type Uplink } from '../../model/time/uplink.ts';
import { hold, type Scheduler, scheduleAction } from './scheduler.ts';

/** A message that is queued at its sender. */
export interface Outgoing {
  readonly from: number;
  readonly to: number;
  readonly transport: Transport;
  readonly message: unknown;
  readonly bytes: number;
  /** An index into the protocol's kinds. */
  readonly kind: number;
  /** When the handler sent the message, in microseconds since the nodes started. */
  readonly sent: number;
  /** Whether the message overtakes other messages that are queued on its stream. */
  readonly isUrgent: boolean;
}

/**
 * The uplinks of all nodes. An entry in an uplink is either a whole message or a flight, which is a group of segments
 * that a congestion window has released.
 */
export interface Uplinks {
  add(outgoing: Outgoing): void;
  /**
   * Adds a flight (a group of segments) to the sender's uplink. `onLeave` is called when the flight has been uploaded,
   * and must not add anything to an uplink.
   */
  addFlight(from: number, to: number, bytes: number, onLeave: () => void): void;
  /** Returns the number of whole messages on the persistent stream to a peer that have not left the uplink. */
  backlog(from: number, to: number): number;
  /** Returns the total size of all whole messages that have not left their uplinks. */
  backlogBytes(): number;
  /** Empties a node's uplink. */
  discard(node: number): void;
}

type Entry = Outgoing | (() => void);

const isOnStream = (entry: Entry, to: number): entry is Outgoing =>
  typeof entry === 'object' && entry.to === to && entry.transport === 'stream';

/**
 * Creates the uplinks of a run, or returns null if upload bandwidth is unlimited. `onLeave` is called with each whole
 * message when it has left its uplink.
 */
export function createUplinks(
  { upload, uplink: discipline }: NetworkSettings,
  scheduler: Scheduler,
  onLeave: (outgoing: Outgoing) => void,
): Uplinks | null {
  if (upload === null) return null;
  const { event } = scheduler.queue;
  /** The uplinks that are in use. */
  const uplinks = new Map<number, Uplink<Entry>>();
  /** For each uplink in use, the number of whole messages on the persistent stream to each peer. */
  const backlogs = new Map<number, Map<number, number>>();

  function countOnStream({ from, to, transport }: Outgoing, change: number): void {
    if (transport !== 'stream') return;
    const counts = backlogs.get(from) ?? new Map<number, number>();
    backlogs.set(from, counts.set(to, (counts.get(to) ?? 0) + change));
  }

  function remove(node: number): void {
    uplinks.delete(node);
    backlogs.delete(node);
  }

  /**
   * Releases the entries that have left a node's uplink by now. Does nothing if the next departure has moved to a later
   * time since this call was scheduled.
   */
  function drain(node: number): void {
    const uplink = uplinks.get(node);
    if (uplink === undefined || uplink.nextTime() > event.time) return;
    while (uplink.nextTime() <= event.time) {
      hold(scheduler, -1);
      const entry = uplink.take();
      if (typeof entry === 'function') entry();
      else {
        countOnStream(entry, -1);
        onLeave(entry);
      }
    }
    if (uplink.size() === 0) remove(node);
    else scheduleAction(scheduler, uplink.nextTime(), drain, node);
  }

  function enqueue(from: number, to: number, bytes: number, entry: Entry): void {
    drain(from);
    const uplink =
      uplinks.get(from) ?? createUplink(typeof upload === 'number' ? upload : upload![from]);
    uplinks.set(from, uplink);
    const before = uplink.nextTime();
    const flow = discipline === 'fifo' ? 0 : to;
    const isWhole = typeof entry === 'object';
    const overtaken = isWhole && entry.isUrgent ? findOvertaken(uplink, flow, to) : undefined;
    if (isWhole) countOnStream(entry, 1);
    hold(scheduler, 1);
    uplink.add(event.time, flow, bytes, entry, overtaken);
    if (uplink.nextTime() !== before) scheduleAction(scheduler, uplink.nextTime(), drain, from);
  }

  return {
    add: (outgoing) => enqueue(outgoing.from, outgoing.to, outgoing.bytes, outgoing),
    addFlight: enqueue,
    backlog: (from, to) => backlogs.get(from)?.get(to) ?? 0,
    backlogBytes() {
      let bytes = 0;
      for (const uplink of uplinks.values()) {
        for (const entry of uplink.backlog()) if (typeof entry === 'object') bytes += entry.bytes;
      }
      return bytes;
    },
    discard(node) {
      hold(scheduler, -(uplinks.get(node)?.size() ?? 0));
      remove(node);
    },
  };
}

/**
 * Returns the queued message before which an urgent message must be inserted, or undefined if it goes at the end. An
 * urgent message never overtakes the first message of the stream, because that message is already being sent.
 */
function findOvertaken(uplink: Uplink<Entry>, flow: number, to: number): Entry | undefined {
  let position = 0;
  return uplink.find(flow, (entry) => isOnStream(entry, to) && position++ > 0 && !entry.isUrgent);
}
