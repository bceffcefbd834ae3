/**
 * The membership of a node that joins. Each member has a reserved key, whose value is its record: its name, address,
 * zone and tags, or a tombstone once it has left. The observer of a member that has failed replaces the record with a
 * verdict, whose stamp is just one higher. So any new write of the member refutes it, and the stamp serves as SWIM's
 * incarnation number.
 */
import { locate } from '../../transport/names.ts';
import type { Parts } from '../parts.ts';
import type { MemberSettings } from '../settings.ts';
import { isLapse } from '../store/write.ts';
import type { NoteInit, Opened } from '../wire/seal.ts';
import { createDetector } from './detector.ts';
import { createLinks } from './links.ts';
import { type Membership, RECONNECT_TURNS } from './membership.ts';
import { createOwnRecord } from './own-record.ts';
import { createReconnect } from './reconnect.ts';
import { findSubject, isVerdict } from './record.ts';
import { createRelay } from './relay.ts';
import { createRing, toRingMember } from './ring.ts';
import { createRoster } from './roster.ts';
import { createSeeds, type ResolveSeed } from './seeds.ts';
import { createVerdicts } from './verdicts.ts';
import { createWitness } from './witness.ts';

/** For this many turns after a member is gone, seeds are called in each. A seed that restarts may know nobody. */
const EAGER_TURNS = 60;
/**
 * The first so many members of the ring call failed members and seeds, so each side of a partition has its own. As many
 * random ones call their seeds too, which may be others.
 */
const CALLERS = 3;
/** A node that nobody has answered for this many turns calls its seeds in each. */
const APART_TURNS = 2;

export function createMembers(
  parts: Parts,
  resolveSeed: ResolveSeed,
  settings: MemberSettings,
): Membership {
  const { store, wire, repair, neighbors, calls, list, stopping } = parts;
  const { name } = settings;
  const ring = createRing(toRingMember({ name, address: null }, list.self().zone));
  const roster = createRoster(parts, ring, settings);
  const pickFailed = createReconnect(roster, list);
  const verdicts = createVerdicts(parts, ring, roster);
  const relay = createRelay(parts, ring);
  const own = createOwnRecord(parts, ring, relay, settings);
  const witness = createWitness(calls, roster, name);
  const seeds = createSeeds(parts, resolveSeed, settings);
  let turn = 0;
  let eagerUntil = 0;

  function read(opened: Opened, hasCaughtUp?: boolean): void {
    if (roster.rejoin()) own.expire();
    roster.read(opened, hasCaughtUp);
    witness.read(opened);
  }

  wire.onReply((reply) => {
    const hasCaughtUp = repair.hasCaughtUp(reply.note);
    read(reply, hasCaughtUp);
    if (reply.note.unreached) wire.connections?.advertiseAsSeenBy(locate(reply.peer));
    // A new node first catches up, or all members would send it the same writes.
    if (own.isAnnounced() || hasCaughtUp) own.announce(roster.find(reply.sender.name));
  });
  const detector = createDetector(parts, ring, roster, verdicts);
  // Witnesses cannot call back an observer whose record they lack.
  const links = createLinks(parts, ring, roster, detector, own.isAnnounced);

  function respond(request: Opened): NoteInit {
    const { sender, note } = request;
    read(request);
    verdicts.onRequest(request);
    links.onRequest(request);
    own.announce();
    const accepted = note.writes.filter(
      (write) => !isVerdict(write) || roster.hasFailed(findSubject(write)!),
    );
    relay.pass(accepted, note.depth);
    const unreached =
      neighbors.failures.has(sender.name) && neighbors.answeredAt(sender.name) === undefined;
    return { ...detector.respond(request), unreached };
  }

  function reconnect(): Promise<unknown> {
    const isFirst = ring.rank() < CALLERS;
    const isCaller = isFirst || Math.random() * ring.members.length < CALLERS;
    const isDue = seeds.isAbsent() || turn < eagerUntil || turn % RECONNECT_TURNS === 0;
    const isApart =
      !own.isAnnounced() || ring.members.length === 1 || detector.silentTurns() > APART_TURNS;
    const failed = isFirst ? pickFailed(turn).map(seeds.callFailed) : [];
    return Promise.all([isApart || (isCaller && isDue) ? seeds.call() : undefined, ...failed]);
  }

  wire.addFields(() => ({ unsure: roster.unheard.size > 0 }));
  store.subscribe((slot, replaced) => {
    const { write } = slot;
    const isOwn = write.origin === wire.origin && !isLapse(slot, replaced);
    if (isOwn && findSubject(write) !== name) relay.publish(write);
  });
  roster.onChange((member) => {
    if (!ring.has(member)) eagerUntil = turn + EAGER_TURNS;
  });
  calls.onEnd((peer, outcome) => {
    // It may be a seed that has restarted empty, and so takes only calls to a seed.
    const isRefused = outcome.kind === 'unreachable' && outcome.isRefused;
    if (isRefused && neighbors.peers.get(peer.name) === peer) void seeds.call();
  });
  return {
    probes: true,
    respond,
    start: () => void reconnect(),
    listSeeds: seeds.list,
    takeTurn() {
      if (stopping.aborted) return Promise.resolve();
      turn++;
      verdicts.takeTurn();
      witness.takeTurn();
      return Promise.all([links.takeTurn(), reconnect()]);
    },
    async leave(signal) {
      own.withdraw();
      relay.finish(signal);
      return neighbors.peers.size > 0 ? [...neighbors.peers.values()] : seeds.list();
    },
  };
}
