/** Assembles a member. Each part is built from earlier ones only, and subscribes to what it needs of them. */
import { parseNamedAddress } from '../transport/names.ts';
import type { ConnectedTransport, Counters, SealedMessage } from '../transport/transport.ts';
import { createCalls } from './calls.ts';
import { createHandOver } from './hand-over.ts';
import { applySeeds, createIdentity } from './identity.ts';
import { createGraph } from './membership/graph.ts';
import { createMemberList, type Members } from './membership/member-list.ts';
import { createMembers } from './membership/members.ts';
import { createNeighbors, type Neighbors } from './membership/neighbors.ts';
import type { ResolveSeed } from './membership/seeds.ts';
import { createPartners } from './partners.ts';
import { CALL_WAIT, createReadiness } from './readiness.ts';
import { createRepair } from './repair/repair.ts';
import { createJournal, type MemberStorage } from './saved/journal.ts';
import type { Saver } from './saved/saver.ts';
import type { MemberSettings, PartnerChoice, Payload } from './settings.ts';
import { createEntries, type Entries } from './store/entries.ts';
import { createOwners } from './store/owners.ts';
import { createStore } from './store/store.ts';
import { createTraffic } from './traffic.ts';
import { createSeal, type NoteInit, type Opened } from './wire/seal.ts';
import { createWire } from './wire/wire.ts';

export interface Surroundings {
  /** The member only sends on it. Its owner listens, and passes each request to `answer`. */
  readonly transport: ConnectedTransport;
  readonly resolveSeed: ResolveSeed;
  readonly choice: PartnerChoice;
  /** The time between its turns, in milliseconds. Default: unknown. */
  readonly period?: number;
  /** All members of a cluster have one, or none. */
  readonly payload?: Payload;
  readonly storage?: MemberStorage;
}

export interface Member extends Pick<Neighbors, 'failures' | 'answeredAt'> {
  readonly entries: Entries;
  readonly members: Members;
  readonly counters: Counters;
  /** It saves after each call. Whoever writes an entry must await a save before acknowledging that. */
  readonly saver?: Saver;
  /** Returns the number of writes that it has kept since its start. */
  countWrites(): number;
  countBroadcasts(): number;
  lastPartner(): string;
  answer(message: unknown): SealedMessage | null;
  checkReadiness(): Promise<string | null>;
  findReadinessProblem(): string | null;
  /**
   * Waits until its entries are meaningful, or rejects with `unavailable`. Returns nothing if they are.
   *
   * @param deadline in milliseconds. Default: long enough for a lone seed
   */
  waitToRead(deadline?: number): Promise<void> | undefined;
  /** Like `waitToRead`, and also rejects if the member cannot save. */
  waitToWrite(): Promise<void> | undefined;
  /** Makes the calls that should not wait for the first turn. */
  start(): void;
  /** Resolves when the calls of the turn have ended, whether or not they were answered. */
  takeTurn(): Promise<unknown>;
  /** Refuses writes, abandons the open calls, and hands the entries over within a deadline in milliseconds. */
  stop(deadline: number): Promise<void>;
}

export function createMember(
  { transport, resolveSeed, choice, period = Infinity, payload, storage }: Surroundings,
  settings: MemberSettings,
): Member {
  const { name, peerToken = '', acceptedPeerToken, log } = settings;
  const joins = settings.seeds.length > 0;
  const stop = new AbortController();
  const stopping = stop.signal;

  const seal = createSeal(name, [peerToken, ...(acceptedPeerToken ? [acceptedPeerToken] : [])]);
  const saved = storage?.saved && applySeeds(storage.saved, settings);
  const store = createStore(seal.origin, saved?.entries, stopping, log);
  const identity = createIdentity(seal.origin, store, saved ?? {}, settings);
  const wire = createWire({ seal, transport, store, identity, stopping }, settings);
  const repair = createRepair(store, wire, stopping);
  const neighbors = createNeighbors(choice, settings);
  const lower = { store, identity, wire, repair, neighbors, traffic: createTraffic(), stopping };
  const calls = createCalls(lower, payload);
  const list = createMemberList(settings);
  const parts = { ...lower, calls, list, broadcasts: { count: 0 } };
  const membership = joins
    ? createMembers(parts, resolveSeed, settings)
    : createGraph(parts, choice, settings);
  const partners = createPartners(choice, parts, membership, payload);
  const readiness = createReadiness(parts, membership, period, settings);
  const handOver = createHandOver(parts, membership);
  const saver =
    storage && createJournal({ ...storage, saved }, { store, identity, payload }, settings);
  const owners = createOwners(store, list, seal, stopping);
  let contact: string | undefined;
  calls.onEnd(() => void saver?.save());
  calls.onEnd(showOwnAddress);

  function respond(request: Opened): NoteInit {
    partners.onRequest(request);
    if (stopping.aborted) handOver.onRequest(request);
    const ofMembership = stopping.aborted ? {} : membership.respond(request);
    const unsaved = saver ? store.position() - saver.savedPosition() : 0;
    return {
      ...calls.respond(request),
      ...repair.respond(request),
      ...readiness.respond(request),
      ...ofMembership,
      unsaved,
    };
  }

  /** The transport learns this node's address from its connections. */
  function showOwnAddress(): void {
    if (wire.contact() === contact) return;
    contact = wire.contact();
    list.show({ name, address: parseNamedAddress(contact!)?.address }, 'alive');
  }

  function waitToWrite(): Promise<void> | undefined {
    return readiness.waitForEntries(CALL_WAIT)?.then(saver?.waitToWrite) ?? saver?.waitToWrite();
  }

  return {
    entries: createEntries(store, owners, stopping, settings),
    members: list,
    counters: calls.counters,
    saver,
    failures: neighbors.failures,
    answeredAt: neighbors.answeredAt,
    countWrites: store.position,
    countBroadcasts: () => parts.broadcasts.count,
    lastPartner: partners.last,
    checkReadiness: readiness.check,
    findReadinessProblem: readiness.findProblem,
    waitToRead: (deadline = CALL_WAIT) => readiness.waitForEntries(deadline),
    waitToWrite,
    start() {
      showOwnAddress();
      membership.start();
      void readiness.poll();
    },
    takeTurn() {
      list.expire();
      owners.sweep();
      store.forget();
      return Promise.all([partners.takeTurn(), membership.takeTurn(), readiness.poll()]);
    },
    answer(message) {
      const reply = wire.answer(message, respond);
      if (reply === null) {
        calls.counters.refused++;
        return null;
      }
      showOwnAddress();
      // Transports expect the reply at once.
      void saver?.save();
      void readiness.poll();
      return reply;
    },
    async stop(deadline) {
      if (stopping.aborted) return;
      stop.abort();
      owners.sweep();
      const entries = await handOver.run(deadline);
      if (entries > 0) log('no neighbor that stays has confirmed the last writes', { entries });
    },
  };
}
