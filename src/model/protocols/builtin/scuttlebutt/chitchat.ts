/**
 * The rules of chitchat 0.13. An exchange consists of three datagrams, and none is repeated:
 *
 *     SYN      the initiator's digest
 *     SYN-ACK  the peer's digest, and the keys that the initiator lacks
 *     ACK      the keys that the peer lacks
 *
 * Heartbeats travel in the digests. The detector alone decides who is live and who is dead.
 */
import { clearArrival, clearIntervals, findSilent, reportHeartbeats } from './detector.ts';
import {
  createDigest,
  DEAD,
  type Digest,
  findRow,
  LIVE,
  listNodes,
  type Members,
  NEW,
  nodeOf,
  setStatus,
  UNKNOWN,
  versionIn,
} from './members.ts';
import { applyKeys, computeDelta } from './reconciliation.ts';
import { CHITCHAT, digestBytes, maxMembers } from './sizes.ts';
import type { ChitchatMessage, KeyRange, Node, Rules } from './state.ts';

/** The rules of chitchat. It has no graceful leave. */
export const chitchat: Rules<ChitchatMessage> = { addLife: findRow, sendSyns, receive, judge };

/** Members that died before this time are no longer gossiped, so that they do not come back once they are removed. */
const horizonOf = ({ now, parameters }: Node): number =>
  now - (parameters.deadGrace || Infinity) / 2;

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

/** Returns a peer's digest in the rows of this node. Only later lives can have other rows. */
function align(members: Members, digest: Digest): Digest {
  const { lives } = digest;
  let same = members.nodeCount;
  while (same < lives.length && lives[same] === members.lives[same]) same++;
  if (same === lives.length) return digest;
  const length = members.lives.length + lives.length - same;
  const heartbeats = new Int32Array(length);
  const versions = digest.versions && new Int32Array(length);
  for (let row = 0; row < lives.length; row++) {
    if (digest.heartbeats[row] === 0) continue;
    const member = row < same ? row : findRow(members, lives[row]);
    heartbeats[member] = digest.heartbeats[row];
    if (versions !== null) versions[member] = versionIn(digest, row);
  }
  return { lives: members.lives, heartbeats, versions, size: digest.size };
}

/** The members with a higher heartbeat in the digest at hand. Names of one byte give the longest digests. */
const risen = new Int32Array(maxMembers(1) + 1);

function applyHeartbeats({ state: { members }, now, parameters }: Node, theirs: Int32Array): void {
  const { heartbeats } = members;
  const rows = Math.min(theirs.length, heartbeats.length);
  // About half of the heartbeats are higher, so a branch here would be mispredicted all the time.
  let count = 0;
  for (let member = 0; member < rows; member++) {
    risen[count] = member;
    count += (heartbeats[member] - theirs[member]) >>> 31;
  }
  let arrivals = 0;
  for (let index = 0; index < count; index++) {
    const member = risen[index];
    if (heartbeats[member] === 0) discover(members, member, theirs[member]);
    else {
      heartbeats[member] = theirs[member];
      risen[arrivals++] = member;
    }
  }
  reportHeartbeats(members, risen, arrivals, now, parameters);
}

/** A first heartbeat makes a member known. It may be old, so it is no arrival. */
function discover(members: Members, member: number, heartbeat: number): void {
  if (heartbeat <= (members.removed.get(member) ?? 0)) return;
  members.heartbeats[member] = heartbeat;
  setStatus(members, member, NEW);
  clearArrival(members, member);
  members.unjudged.push(member);
}

function applyDelta(node: Node, from: number, delta: readonly KeyRange[]): void {
  const { members } = node.state;
  for (const range of delta) {
    const member = findRow(members, range.life);
    if (members.statuses[member] !== UNKNOWN) applyKeys(node, from, member, range);
  }
}

function judge(node: Node): void {
  const { state, now, parameters } = node;
  const { members } = state;
  const { statuses, deaths, counts } = members;
  const silent = now < state.lenientUntil ? [] : findSilent(members, now, parameters);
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
    members.removed.set(member, members.heartbeats[member]);
    members.heartbeats[member] = 0;
    members.deaths.delete(member);
    members.keys.delete(member);
    setStatus(members, member, UNKNOWN);
  }
}
