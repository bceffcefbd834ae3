/**
 * The calls of a member. One opens with the hash of the store, the payload, and perhaps writes to broadcast. Unless it
 * is a broadcast, it goes on to repair if the hashes differ.
 */
import type { Write } from '../base/gen/gossip/v1/note_pb.ts';
import { type Counters, createCounters, type PeerReply } from '../transport/transport.ts';
import type { Identity } from './identity.ts';
import type { Neighbors } from './membership/neighbors.ts';
import type { Peer } from './peer.ts';
import type { Repair } from './repair/repair.ts';
import { createRoundTrips, type RoundTrips } from './round-trips.ts';
import type { Payload } from './settings.ts';
import type { Store } from './store/store.ts';
import type { Traffic } from './traffic.ts';
import type { NoteInit, Opened } from './wire/seal.ts';
import type { Wire } from './wire/wire.ts';

type Outcome = PeerReply<Opened>;

/** Each call to a frozen peer holds a connection until its deadline, which is many turns if the period is short. */
const MAX_OPEN_PROBES = 4;
/** In a storm, stores always differ, and a repair would mostly fetch what is on its way. So only this share of turns compares. */
const STORM_COMPARING_SHARE = 0.1;
const STOPPING: Outcome = { kind: 'unreachable', reason: 'this node is stopping' };

/** Once the member is stopping, its open calls are abandoned, and only those with a signal are made. */
export interface Calls {
  readonly counters: Counters;
  /** Calls a neighbor, unless a call to it is open. With writes, it is a broadcast. */
  toNeighbor(peer: Peer, writes?: Write[]): Promise<void>;
  /** Calls another node. Resolves to the reason if that fails before this member stops, and otherwise to null. */
  toStranger(peer: Peer): Promise<string | null>;
  /** Leaves the payload out, which only turns may spread. */
  toCatchUp(peer: Peer): Promise<Outcome>;
  toLeave(peer: Peer, signal: AbortSignal): Promise<Outcome>;
  /** Sends one note, without the payload, and even if a call to the peer is open. */
  tell(peer: Peer, fields: NoteInit, signal?: AbortSignal): Promise<Outcome>;
  /** Like `tell`, but fails at once if several probes of the peer are open. */
  probe(peer: Peer, fields?: NoteInit): Promise<Outcome>;
  isOpen(peer: Peer): boolean;
  readonly patience: RoundTrips['patience'];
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
  readonly traffic: Traffic;
  readonly stopping: AbortSignal;
}

export function createCalls(
  { store, wire, repair, neighbors, traffic, stopping }: CallParts,
  payload?: Payload,
): Calls {
  const counters = createCounters();
  const open = new Set<Peer>();
  const probes = new WeakMap<Peer, number>();
  const aborts = new Set<AbortController>();
  const trips = createRoundTrips();
  const listeners: Parameters<Calls['onEnd']>[0][] = [];

  async function send(peer: Peer, fields: NoteInit, signal: AbortSignal): Promise<Outcome> {
    const begin = performance.now();
    const outcome = await wire.send(peer, fields, signal);
    if (outcome.kind === 'reply') trips.add(peer, performance.now() - begin);
    return outcome;
  }

  /** Resolves to the first reply. */
  async function call(peer: Peer, fields: NoteInit, signal: AbortSignal): Promise<Outcome> {
    const { compares = true } = fields;
    const position = store.position();
    const hash = store.hash();
    const pulled = compares ? repair.pulled(peer) : 0;
    const reply = await send(peer, { ...fields, compares, pulled }, signal);
    if (reply.kind !== 'reply') return reply;
    const { note } = reply.message;
    if (note.hash === hash) repair.skip(peer, { pulled: note.position, pushed: position });
    const differs = note.hash !== hash || repair.needsTimes(peer, note);
    // A repair names the callee's start, which shows that a leave is no replay.
    const repairs = stopping.aborted ? !note.leaving : compares && differs;
    return repairs ? repair.run(peer, reply.message, pulled, signal) : reply;
  }

  async function untilStop(peer: Peer, make: (signal: AbortSignal) => Promise<Outcome>) {
    if (stopping.aborted) return STOPPING;
    const abort = new AbortController();
    aborts.add(abort);
    const outcome = await make(abort.signal);
    aborts.delete(abort);
    if (!stopping.aborted) for (const listener of listeners) listener(peer, outcome);
    return outcome;
  }

  function whileOpen(peer: Peer, make: (signal: AbortSignal) => Promise<Outcome>) {
    return untilStop(peer, async (signal) => {
      open.add(peer);
      const outcome = await make(signal);
      open.delete(peer);
      return outcome;
    });
  }

  function tell(peer: Peer, fields: NoteInit, signal?: AbortSignal): Promise<Outcome> {
    if (signal !== undefined) return send(peer, fields, signal);
    return untilStop(peer, async (signal) => {
      const outcome = await send(peer, fields, signal);
      if (!signal.aborted) neighbors.report(peer, outcome);
      return outcome;
    });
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
    const compares = !writes && (!traffic.isStorm() || Math.random() < STORM_COMPARING_SHARE);
    const reply = await call(peer, { value, writes, compares }, signal);
    if (signal.aborted) return reply;
    const outcome = takePayload(peer.name, reply, value);
    counters[outcome.kind === 'reply' ? 'initiated' : outcome.kind]++;
    neighbors.report(peer, outcome);
    return outcome;
  }

  stopping.addEventListener('abort', () => {
    for (const abort of aborts) abort.abort();
  });
  return {
    counters,
    async toNeighbor(peer, writes) {
      if (open.has(peer)) return;
      await whileOpen(peer, (signal) => exchange(peer, signal, writes));
    },
    async toStranger(peer) {
      const value = payload?.value();
      const outcome = await whileOpen(peer, (signal) => call(peer, { value }, signal));
      return outcome.kind === 'reply' || stopping.aborted ? null : outcome.reason;
    },
    toCatchUp: (peer) => whileOpen(peer, (signal) => call(peer, {}, signal)),
    toLeave: (peer, signal) => call(peer, { value: payload?.value() }, signal),
    tell,
    async probe(peer, fields = {}) {
      const count = probes.get(peer) ?? 0;
      if (count === MAX_OPEN_PROBES) return { kind: 'unreachable', reason: 'it is not answering' };
      probes.set(peer, count + 1);
      const outcome = await tell(peer, fields);
      probes.set(peer, probes.get(peer)! - 1);
      return outcome;
    },
    isOpen: (peer) => open.has(peer),
    patience: trips.patience,
    onEnd: (listener) => void listeners.push(listener),
    respond({ sender, note }) {
      if (note.value === undefined || note.repair !== undefined) return {};
      counters.answered++;
      return { value: payload?.meet(sender.name, note.value) };
    },
  };
}
