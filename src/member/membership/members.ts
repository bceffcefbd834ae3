/**
 * The neighbors of a node that joins: all other members. Each member has a reserved key, whose value is its name and
 * address, or a tombstone once it has left.
 *
 * A node whose probes of a member fail marks that value as suspect. The member hears of it over any link, and refutes
 * it with a new write (Das, Gupta and Motivala, "SWIM", 2002). Otherwise, each node drops it after its own wait. A drop
 * is never written, so a node that was cut off does not spread its view when it is back.
 */
import { type NamedAddress, parseNamedAddress } from '../../transport/names.ts';
import type { Parts } from '../parts.ts';
import type { Peer } from '../peer.ts';
import type { MemberSettings } from '../settings.ts';
import { MEMBER_PREFIX, type Slot } from '../store/store.ts';
import { DROP_TURNS, MAX_MEMBERS, type Membership, RECONNECT_TURNS } from './membership.ts';
import { createSeeds, type ResolveSeed } from './seeds.ts';

const SUSPECT = '?';
/** The turns in which a node probes a silent member again, before it suspects it. */
const RETRY_TURNS = 4;
/** The wait doubles with each refuted suspicion, up to this many turns, because only one link may be broken. */
const MAX_PATIENCE = 512;

/** For this many turns after a member is gone, it reconnects in each. */
const EAGER_TURNS = 60;
/** About so many members call an absent seed in each turn. If it returns empty, it must hear of them before it founds. */
const SEED_CALLERS = 4;

/** Counts the turns of a member that is in doubt. */
interface Doubt {
  silent: number;
  patience: number;
}

export function createMembers(
  parts: Parts,
  resolveSeed: ResolveSeed,
  settings: MemberSettings,
): Membership {
  const { store, wire, calls } = parts;
  const { peers, failures, add, remove } = parts.neighbors;
  const { name, nameOption, log } = settings;
  const seeds = createSeeds(parts, resolveSeed, settings);
  const ownKey = MEMBER_PREFIX + name;
  /** The suspected members, including the dropped ones, each with the turn in which this node heard of it. */
  const suspects = new Map<string, NamedAddress & { readonly turn: number }>();
  const doubts = new Map<string, Doubt>();
  let turn = 0;
  let eagerUntil = 0;
  let status: 'new' | 'member' | 'left' = 'new';
  /** The origin of the latest write that gave this node's name another address. */
  let rival: number | undefined;

  function apply({ write: { key, value = '', origin: writer } }: Slot): void {
    if (!key.startsWith(MEMBER_PREFIX)) return;
    const member = key.slice(MEMBER_PREFIX.length);
    const isSuspect = value.startsWith(SUSPECT);
    const listed = parseNamedAddress(isSuspect ? value.slice(SUSPECT.length) : value);
    if (member === name) {
      if (listed !== null && !isSuspect && writer !== wire.origin) noteRival(value, writer);
    } else if (listed === null || listed.name !== member) {
      suspects.delete(member);
      drop(member);
    } else if (isSuspect) {
      suspects.set(member, { ...listed, turn: suspects.get(member)?.turn ?? turn });
    } else {
      suspects.delete(member);
      add(listed);
    }
  }

  /** An earlier start of this node may have had another address, but it cannot write again. */
  function noteRival(listed: string, writer: number): void {
    if (status !== 'member' || listed === wire.contact()) return;
    if (rival === writer)
      log(`another member has the same name: give each its own ${nameOption('name')}`, {
        other: listed,
      });
    rival = writer;
  }

  function drop(member: string): void {
    if (peers.has(member)) eagerUntil = turn + EAGER_TURNS;
    doubts.delete(member);
    remove(member);
  }

  /** Announces this node, or refutes what others wrote about it. It is called after contacts, when it knows the members. */
  function announce(): void {
    const own = wire.contact();
    if (own === undefined || status === 'left') return;
    const listed = store.slots.get(ownKey)?.write.value;
    if (status === 'new' && listed === undefined && peers.size >= MAX_MEMBERS) {
      log(
        `the cluster already has ${MAX_MEMBERS} members, so none calls this node: stop one, or use a graph`,
      );
      return;
    }
    status = 'member';
    if (listed !== own) store.write(ownKey, own);
  }

  /** Returns a probe if the member needs one. */
  function watch(peer: Peer): Promise<void> | undefined {
    const member = peer.name;
    if (suspects.has(member)) {
      if (turn - suspects.get(member)!.turn < DROP_TURNS) return;
      drop(member);
      log('dropped a silent member', { partner: member });
      return;
    }
    if (!failures.has(member)) return void doubts.delete(member);
    const doubt = doubts.get(member) ?? { silent: 0, patience: RETRY_TURNS };
    doubts.set(member, doubt);
    if (doubt.silent++ < doubt.patience)
      return doubt.silent > doubt.patience - RETRY_TURNS ? calls.toNeighbor(peer) : undefined;
    doubts.set(member, { silent: 0, patience: Math.min(2 * doubt.patience, MAX_PATIENCE) });
    const key = MEMBER_PREFIX + member;
    store.write(key, SUSPECT + store.slots.get(key)!.write.value);
  }

  async function reconnect(): Promise<void> {
    const dropped = [...suspects.values()].filter((suspect) => !peers.has(suspect.name));
    await seeds.call(dropped);
  }

  store.slots.forEach(apply);
  store.subscribe(apply);
  wire.onReply(({ hasCaughtUp }) => {
    // A new node first catches up, or all members would send it the same writes.
    if (status === 'member' || hasCaughtUp) announce();
  });
  calls.onEnd((peer, outcome) => {
    // It may be a seed that has restarted empty, and so takes only calls to a seed.
    const isRefused = outcome.kind === 'unreachable' && outcome.isRefused;
    if (isRefused && peers.get(peer.name) === peer) void seeds.call([]);
  });
  return {
    // The writer reaches every member itself.
    broadcasts: ({ write }) => write.origin === wire.origin,
    start: () => void reconnect(),
    listSeeds: seeds.list,
    onRequest() {
      announce();
      return false;
    },
    takeTurn() {
      turn++;
      const isApart = peers.size === failures.size || status === 'new';
      const seeksSeed = seeds.isAbsent() && Math.random() * peers.size < SEED_CALLERS;
      const isDue = isApart || seeksSeed || turn < eagerUntil || turn % RECONNECT_TURNS === 0;
      const reconnected = isDue ? reconnect() : undefined;
      return Promise.all([reconnected, ...[...peers.values()].map(watch)]);
    },
    async leave() {
      if (status === 'member') store.write(ownKey);
      status = 'left';
      return peers.size > 0 ? [...peers.values()] : seeds.list();
    },
  };
}
