/**
 * The calls of a member. One opens with the hash of the store, the payload, and perhaps writes to broadcast. Unless it
 * is a broadcast, it goes on to repair if the hashes differ.
 */
import type { Write } from '../base/gen/gossip/v1/note_pb.ts';
import { type Counters, createCounters, type PeerReply } from '../transport/transport.ts';
import type { Identity } from './identity.ts';
import type { Neighbors } from './membership/neighbors.ts';
import type { Peer } from './peer.ts';
import type { Repair } from './repair.ts';
import type { Payload } from './settings.ts';
import type { Store } from './store/store.ts';
import type { NoteInit, Opened } from './wire/seal.ts';
import type { Wire } from './wire/wire.ts';

type Outcome = PeerReply<Opened>;

/** Once the member is stopping, its open calls are abandoned, and only `toLeave` makes one. */
export interface Calls {
  readonly counters: Counters;
  /** Calls a neighbor, unless a call to it is open. With writes, it is a broadcast. */
  toNeighbor(peer: Peer, writes?: Write[]): Promise<void>;
  /** Calls another node. Resolves to the reason if that fails before this member stops, and otherwise to null. */
  toStranger(peer: Peer): Promise<string | null>;
  /** Leaves the payload out, which only turns may spread. */
  toCatchUp(peer: Peer): Promise<Outcome>;
  toLeave(peer: Peer, signal: AbortSignal): Promise<Outcome>;
  isOpen(peer: Peer): boolean;
  /** Adds a listener for each call that ends before the member stops. */
  onEnd(listener: (peer: Peer, outcome: Outcome) => void): void;
  /** Takes the payload of a request, and returns that of the reply. */
  respond(request: Opened): NoteInit;
}

export interface CallParts {
  readonly store: Store;
  readonly identity: Identity;
  readonly wire: Wire;
  readonly repair: Repair;
  readonly neighbors: Neighbors;
  readonly stopping: AbortSignal;
}

/** @param contact returns `Note.contact` */
export function createCalls(
  { store, wire, repair, neighbors, stopping }: CallParts,
  payload?: Payload,
  contact?: () => string | undefined,
): Calls {
  const counters = createCounters();
  const open = new Map<Peer, AbortController>();
  const listeners: Parameters<Calls['onEnd']>[0][] = [];

  /** Resolves to the first reply. */
  async function call(peer: Peer, fields: NoteInit, signal: AbortSignal): Promise<Outcome> {
    const compares = fields.writes === undefined;
    const position = store.position();
    const hash = store.hash();
    const reply = await wire.send(peer, { ...fields, compares, contact: contact?.() }, signal);
    if (reply.kind !== 'reply') return reply;
    const { note } = reply.message;
    if (note.hash === hash) repair.skip(peer, { pulled: note.position, pushed: position });
    // A repair names the callee's start, which shows that a leave is no replay.
    const repairs = stopping.aborted ? !note.leaving : compares && note.hash !== hash;
    return repairs ? repair.run(peer, reply.message, signal) : reply;
  }

  async function whileOpen(peer: Peer, make: (signal: AbortSignal) => Promise<Outcome>) {
    const abort = new AbortController();
    open.set(peer, abort);
    const outcome = await make(abort.signal);
    open.delete(peer);
    if (!stopping.aborted) for (const listener of listeners) listener(peer, outcome);
    return outcome;
  }

  function takePayload(partner: string, outcome: Outcome, sent?: number): Outcome {
    if (outcome.kind !== 'reply' || payload === undefined) return outcome;
    const { value } = outcome.message.note;
    if (value === undefined) return { kind: 'lost', reason: 'its answer had no value' };
    payload.meet(partner, value, sent);
    return outcome;
  }

  async function exchange(peer: Peer, signal: AbortSignal, writes?: Write[]): Promise<Outcome> {
    const value = payload?.value();
    const reply = await call(peer, { value, writes }, signal);
    if (signal.aborted) return reply;
    const outcome = takePayload(peer.name, reply, value);
    counters[outcome.kind === 'reply' ? 'initiated' : outcome.kind]++;
    neighbors.report(peer, outcome);
    return outcome;
  }

  stopping.addEventListener('abort', () => {
    for (const abort of open.values()) abort.abort();
  });
  return {
    counters,
    async toNeighbor(peer, writes) {
      if (open.has(peer) || stopping.aborted) return;
      await whileOpen(peer, (signal) => exchange(peer, signal, writes));
    },
    async toStranger(peer) {
      if (stopping.aborted) return null;
      const value = payload?.value();
      const outcome = await whileOpen(peer, (signal) => call(peer, { value }, signal));
      return outcome.kind === 'reply' || stopping.aborted ? null : outcome.reason;
    },
    toCatchUp: async (peer) =>
      stopping.aborted
        ? { kind: 'unreachable', reason: 'this node is stopping' }
        : whileOpen(peer, (signal) => call(peer, {}, signal)),
    toLeave: (peer, signal) => call(peer, { value: payload?.value() }, signal),
    isOpen: (peer) => open.has(peer),
    onEnd: (listener) => void listeners.push(listener),
    respond({ sender, note }) {
      if (note.value === undefined || note.repair !== undefined) return {};
      counters.answered++;
      return { value: payload?.meet(sender.name, note.value) };
    },
  };
}
