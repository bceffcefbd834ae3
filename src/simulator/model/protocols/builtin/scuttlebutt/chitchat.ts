/**
 * The rules of chitchat 0.13. An exchange consists of three datagrams, and none is repeated:
 *
 *     SYN      the initiator's digest
 *     SYN-ACK  the peer's digest, and the keys that the initiator lacks
 *     ACK      the keys that the peer lacks
 *
 * Heartbeats travel in the digests. The detector alone decides who is live and who is dead.
 */
import { ARRIVALS, clearArrival, clearIntervals, reportHeartbeats } from './detector.ts';
import { align, createDigest, type Digest } from './digest.ts';
import {
  DEAD,
  findRows,
  LIVE,
  listNodes,
  type Members,
  NEW,
  nodeOf,
  setStatus,
  UNKNOWN,
} from './members.ts';
import { applyKeys, computeDelta } from './reconciliation.ts';
import { CHITCHAT, digestBytes, maxMembers } from './sizes.ts';
import type { ChitchatMessage, KeyRange, Node, Rules } from './state.ts';

/** The rules of chitchat. It has no graceful leave. */
export const chitchat: Rules<ChitchatMessage> = { addLife, sendSyns, receive, judge };

/** Members that died before this time are no longer gossiped, so that they do not come back once they are removed. */
const horizonOf = ({ now, parameters }: Node): number =>
  now - (parameters.deadGrace || Infinity) / 2;

function addLife(members: Members, life: number): number {
  return findRows(members, [life])[0];
}

function sendSyns(node: Node, peers: readonly number[]): void {
  const digest = createDigest(node.state.members, horizonOf(node));
  const bytes = CHITCHAT.synHeader + measureDigest(node, digest);
  for (const peer of peers) node.sendDatagram(peer, { kind: 'syn', digest }, bytes);
}

function receive(node: Node, from: number, message: ChitchatMessage): void {
  const { members, self } = node.state;
  members.heartbeats[self]++;
  if (message.kind === 'ack') {
    applyDelta(node, from, message.delta);
    return;
  }
  const theirs = align(members, message.digest);
  applyHeartbeats(node, theirs.heartbeats);
  const horizon = horizonOf(node);
  if (message.kind === 'syn') {
    const digest = createDigest(members, horizon);
    const used = CHITCHAT.header + measureDigest(node, digest);
    const { delta, bytes } = computeDelta(node, theirs, CHITCHAT.datagram - used, horizon);
    node.sendDatagram(from, { kind: 'syn_ack', digest, delta }, used + bytes);
  } else {
    applyDelta(node, from, message.delta);
    const used = CHITCHAT.header;
    const { delta, bytes } = computeDelta(node, theirs, CHITCHAT.datagram - used, horizon);
    node.sendDatagram(from, { kind: 'ack', delta }, used + bytes);
  }
}

/** Returns the size of a digest in bytes. Planning refuses too many nodes, but restarts add members during a run. */
function measureDigest({ parameters: { nameBytes } }: Node, { size }: Digest): number {
  if (size <= maxMembers(nameBytes)) return digestBytes(size, nameBytes);
  throw new Error(
    `its digest lists ${size} members, including the earlier lives of restarted nodes, but a datagram has room for ${maxMembers(nameBytes)}, and chitchat panics beyond that: use fewer nodes or restarts, or lower deadGrace or nameBytes`,
  );
}

function applyHeartbeats({ state: { members }, now, parameters }: Node, theirs: Int32Array): void {
  if (members.size < members.lives.length) discover(members, theirs);
  const count = mergeHeartbeats(members.heartbeats, theirs, ARRIVALS);
  reportHeartbeats(members, ARRIVALS, count, now, parameters);
}

/** A first heartbeat makes a member known. It may be old, so it is no arrival. */
function discover(members: Members, theirs: Int32Array): void {
  const { statuses, heartbeats } = members;
  for (let member = 0; member < theirs.length; member++) {
    if (statuses[member] !== UNKNOWN || theirs[member] <= heartbeats[member]) continue;
    heartbeats[member] = theirs[member];
    setStatus(members, member, NEW);
    clearArrival(members, member);
    members.removed.delete(member);
    members.unjudged.push(member);
  }
}

/** Keeps the higher of each two heartbeats. Writes the members whose heartbeat rose to `risen`, and returns their number. */
function mergeHeartbeats(mine: Int32Array, theirs: Int32Array, risen: Int32Array): number {
  let count = 0;
  // Nearly half of them rise, so a branch would often be mispredicted.
  for (let member = 0; member < theirs.length; member++) {
    const lead = (mine[member] - theirs[member]) | 0;
    const isBehind = lead >>> 31;
    mine[member] -= lead & -isBehind;
    risen[count] = member;
    count += isBehind;
  }
  return count;
}

function applyDelta(node: Node, from: number, delta: readonly KeyRange[]): void {
  const { members } = node.state;
  for (const range of delta) {
    const member = addLife(members, range.life);
    if (members.statuses[member] !== UNKNOWN) applyKeys(node, from, member, range);
  }
}

function judge(node: Node, silent: readonly number[]): void {
  const { state, now, parameters } = node;
  const { members } = state;
  const { statuses, deaths, counts } = members;
  // Each verdict of dead empties the window, so a member that returns has a long mean for a while.
  for (const member of silent) clearIntervals(members, member);
  const changed: number[] = [];
  for (const member of [...silent, ...members.unjudged.splice(0), ...deaths.keys()]) {
    const before = statuses[member];
    const isLive = counts[member] > 0;
    if (!isLive && before === DEAD) continue;
    setStatus(members, member, isLive ? LIVE : DEAD);
    if (isLive) deaths.delete(member);
    else deaths.set(member, now);
    if (isLive || before === LIVE) changed.push(nodeOf(members, member));
  }
  // A peer is alive while any of its lives is.
  for (const peer of changed)
    if (peer !== node.id)
      node.believe(peer, listNodes(members, LIVE).includes(peer) ? 'alive' : 'dead');
  if (parameters.deadGrace > 0) removeDead(members, now - parameters.deadGrace);
}

function removeDead(members: Members, diedBy: number): void {
  for (const [member, death] of members.deaths) {
    if (death > diedBy) break;
    members.removed.add(member);
    members.deaths.delete(member);
    members.keys.delete(member);
    setStatus(members, member, UNKNOWN);
  }
}
