/**
 * The neighbors of a node that joins: all other members. Each member has a reserved key, whose value is its name and
 * address, or a tombstone once it has left.
 *
 * A node whose calls to a member fail marks that value as suspect. The member hears of it over any link, and refutes
 * it with a new write (Das, Gupta and Motivala, "SWIM", 2002). Otherwise, each node drops it after its own wait. A drop
 * is never written, so a node that was cut off does not spread its view when it is back.
 */
import { type NamedAddress, parseNamedAddress } from '../../../transport/names.ts';
import type { NodeSettings } from '../../settings.ts';
import type { Link } from '../peer.ts';
import { MEMBER_PREFIX, type Slot, type Store } from '../store/store.ts';
import {
  type Calls,
  DROP_TURNS,
  MAX_MEMBERS,
  type Neighbors,
  RECALL_TURNS,
  type Topology,
} from './neighbors.ts';
import type { Seeds } from './seeds.ts';

const SUSPECT = '?';
/** The turns in which a node calls a silent member again, before it suspects it. */
const RETRY_TURNS = 4;
/** The wait doubles with each refuted suspicion, up to this many turns, because only one link may be broken. */
const MAX_PATIENCE = 512;

/** For this many turns after a member is gone, it recalls in each. A seed that restarts may know nobody else. */
const EAGER_TURNS = 60;

/** Counts the turns of a member that is in doubt. */
interface Doubt {
  silent: number;
  patience: number;
}

/**
 * Creates the topology of members.
 *
 * @param contact returns this node as others would list it, once that is known
 */
export function createMembers(
  { links, failures, add, remove }: Neighbors,
  calls: Calls,
  contact: () => string | undefined,
  { store, origin, seeds }: { store: Store; origin: number; seeds: Seeds },
  { name, nameOption, log }: NodeSettings,
): Topology {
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
      if (listed !== null && !isSuspect && writer !== origin) noteRival(value, writer);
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
    if (status !== 'member' || listed === contact()) return;
    if (rival === writer)
      log(`another member has the same name: give each its own ${nameOption('name')}`, {
        other: listed,
      });
    rival = writer;
  }

  function drop(member: string): void {
    if (links.has(member)) eagerUntil = turn + EAGER_TURNS;
    doubts.delete(member);
    remove(member);
  }

  /** Announces this node, or refutes what others wrote about it. It is called after contacts, when it knows the members. */
  function announce(): void {
    const own = contact();
    if (own === undefined || status === 'left') return;
    const listed = store.slots.get(ownKey)?.write.value;
    if (status === 'new' && listed === undefined && links.size >= MAX_MEMBERS) {
      log(
        `the cluster already has ${MAX_MEMBERS} members, so none calls this node: stop one, or use a graph`,
      );
      return;
    }
    status = 'member';
    if (listed !== own) store.write(ownKey, own);
  }

  /** Returns a call if the member needs one. */
  function watch(link: Link): Promise<void> | undefined {
    const member = link.name;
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
      return doubt.silent > doubt.patience - RETRY_TURNS ? calls.toNeighbor(link) : undefined;
    doubts.set(member, { silent: 0, patience: Math.min(2 * doubt.patience, MAX_PATIENCE) });
    const key = MEMBER_PREFIX + member;
    store.write(key, SUSPECT + store.slots.get(key)!.write.value);
  }

  async function recall(): Promise<void> {
    const dropped = [...suspects.values()].filter((suspect) => !links.has(suspect.name));
    await seeds.call(dropped);
  }

  store.slots.forEach(apply);
  store.subscribe(apply);
  return {
    // The writer reaches every member itself.
    isNews: ({ write }) => write.origin === origin,
    contact: () => undefined,
    start: () => void recall(),
    listSeeds: seeds.list,
    onRequest() {
      announce();
      return false;
    },
    onReply(_, hasCaughtUp) {
      // A new node first catches up, or all members would send it the same writes.
      if (status === 'member' || hasCaughtUp) announce();
    },
    takeTurn() {
      turn++;
      const isApart = links.size === failures.size || status === 'new';
      const isDue = isApart || turn < eagerUntil || turn % RECALL_TURNS === 0;
      const recalled = isDue ? recall() : undefined;
      return Promise.all([recalled, ...[...links.values()].map(watch)]);
    },
    async leave() {
      if (status === 'member') store.write(ownKey);
      status = 'left';
      return links.size > 0 ? [...links.values()] : seeds.list();
    },
  };
}
