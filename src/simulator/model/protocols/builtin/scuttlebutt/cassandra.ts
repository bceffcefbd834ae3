/**
 * The rules of Apache Cassandra 5.0.5 (Gossiper and FailureDetector). An exchange consists of three messages over TCP:
 *
 *     SYN   the initiator's digest, from which the peer learns nothing
 *     ACK   the states in which the initiator is behind, and requests for those in which the peer is
 *     ACK2  the requested states
 *
 * The detector only convicts. A member becomes live by answering an echo request.
 */
import { ARRIVALS, reportHeartbeats, startWindow } from './detector.ts';
import { createDigest, type Digest, versionIn } from './digest.ts';
import { DEAD, LIVE, listNodes, type Members, NEW, setStatus, UNKNOWN } from './members.ts';
import { applyKeys } from './reconciliation.ts';
import { CASSANDRA } from './sizes.ts';
import type { CassandraMessage, EndpointStates, KeyRange, Node, Rules } from './state.ts';

/** The rules of Cassandra. */
export const cassandra: Rules<CassandraMessage> = { addLife, sendSyns, receive, judge, leave };

/** Heartbeats from this one on stand for the status "shutdown". They win against all earlier states of that life. */
const SHUTDOWN = 2 ** 30;
/** How long a node goes on gossiping after its announcement, in milliseconds (cassandra.shutdown_announce_in_ms). */
const SHUTDOWN_DELAY = 2000;
/** When an echo request and its reply expire, in milliseconds (request_timeout). */
const ECHO_TIMEOUT = 10_000;

function addLife(members: Members, life: number): number {
  const member = life % members.nodeCount;
  if (members.lives[member] !== life) members.lives = members.lives.with(member, life);
  members.keys.delete(member);
  return member;
}

function send(node: Node, peer: number, message: CassandraMessage, bytes = 0): void {
  node.send(peer, message, CASSANDRA.frame + bytes);
}

function sendSyns(node: Node, peers: readonly number[]): void {
  const digest = createDigest(node.state.members);
  const bytes = CASSANDRA.syn + digest.size * CASSANDRA.entry;
  for (const peer of peers) send(node, peer, { kind: 'syn', digest }, bytes);
}

function receive(node: Node, from: number, message: CassandraMessage): void {
  switch (message.kind) {
    case 'syn':
      answerSyn(node, from, message.digest);
      break;
    case 'syn_ack': {
      applyStates(node, from, message.states);
      const mine = createDigest(node.state.members);
      const { states, bytes } = collectStates(node, message.requests, mine, message.states.digest);
      send(node, from, { kind: 'ack', states }, CASSANDRA.ack2 + bytes);
      break;
    }
    case 'ack':
      applyStates(node, from, message.states);
      break;
    case 'shutdown':
      applyStates(node, from, message.states);
      if (hasShutDown(node, from)) markDead(node, from);
      break;
    case 'echo':
      if (node.now > message.deadline) break;
      if (message.isReply) markAlive(node, from);
      else if (!hasShutDown(node, node.id)) send(node, from, { ...message, isReply: true });
  }
}

/** Compares two digests, for the members that the SYN lists (examineGossiper). */
function answerSyn(node: Node, from: number, theirs: Digest): void {
  const mine = createDigest(node.state.members);
  const newer: number[] = [];
  const requests: number[] = [];
  for (let member = 0; member < node.nodeCount; member++) {
    if (theirs.heartbeats[member] === 0) continue;
    const lead =
      mine.lives[member] - theirs.lives[member] ||
      mine.heartbeats[member] - theirs.heartbeats[member] ||
      versionIn(mine, member) - versionIn(theirs, member);
    if (lead > 0) newer.push(member);
    else if (lead < 0) requests.push(member);
  }
  const { states, bytes } = collectStates(node, newer, mine, theirs);
  const requestBytes = requests.length * CASSANDRA.entry;
  send(node, from, { kind: 'syn_ack', states, requests }, CASSANDRA.ack + requestBytes + bytes);
}

/** Returns what a peer with the digest `theirs` lacks of some nodes, and its size. A node's own state is always whole. */
function collectStates(
  node: Node,
  nodes: readonly number[],
  mine: Digest,
  theirs: Digest | null,
): { states: EndpointStates; bytes: number } {
  const delta: KeyRange[] = [];
  let bytes = nodes.length * CASSANDRA.state;
  for (const member of nodes) {
    const life = mine.lives[member];
    const isKnown = theirs?.lives[member] === life && theirs.heartbeats[member] > 0;
    const isWhole = !isKnown || member === node.id;
    const after = isKnown ? versionIn(theirs, member) : 0;
    const version = versionIn(mine, member);
    if (isWhole) bytes += node.parameters.stateBytes;
    bytes += (isWhole ? version : version - after) * (CASSANDRA.key + node.itemBytes);
    // A whole state repeats its keys forever. They cost bytes, but are not counted as duplicates.
    if (version > after)
      delta.push({ life, after, items: node.state.members.keys.get(member)!.slice(after) });
  }
  return { states: { nodes, digest: mine, delta }, bytes };
}

/** Takes the states that are newer than the node's (notifyFailureDetector and applyStateLocally). */
function applyStates(node: Node, from: number, { nodes, digest, delta }: EndpointStates): void {
  const {
    state: { members },
    now,
    parameters,
  } = node;
  const { heartbeats, statuses } = members;
  let arrivals = 0;
  for (const member of nodes) {
    const life = digest.lives[member];
    // The answer to a SYN that was held up may be about the node itself.
    if (member === node.id || life < members.lives[member]) continue;
    const isNew = life > members.lives[member] || heartbeats[member] === 0;
    const isLive = statuses[member] === LIVE;
    if (isNew) addLife(members, life);
    if (heartbeats[member] === 0) setStatus(members, member, NEW);
    if (isNew || digest.heartbeats[member] > heartbeats[member]) {
      heartbeats[member] = digest.heartbeats[member];
      // A member that restarts before it is convicted keeps its intervals.
      if (isNew && !isLive) startWindow(members, member, now, parameters.initialInterval);
      else ARRIVALS[arrivals++] = member;
    }
    if (isNew || !isLive) confirm(node, member);
  }
  reportHeartbeats(members, ARRIVALS, arrivals, now, parameters);
  for (const range of delta) {
    const member = range.life % node.nodeCount;
    if (members.lives[member] === range.life) applyKeys(node, from, member, range);
  }
}

/** Asks a member whether it is up, since its state may have come through others. */
function confirm(node: Node, member: number): void {
  if (hasShutDown(node, member)) markDead(node, member);
  else send(node, member, { kind: 'echo', isReply: false, deadline: node.now + ECHO_TIMEOUT });
}

const hasShutDown = ({ state }: Node, member: number): boolean =>
  state.members.heartbeats[member] >= SHUTDOWN;

function markAlive(node: Node, member: number): void {
  const { members } = node.state;
  // The reply may be meant for an earlier life of this node.
  if (members.statuses[member] === UNKNOWN || hasShutDown(node, member)) return;
  setStatus(members, member, LIVE);
  node.believe(member, 'alive');
}

function markDead(node: Node, member: number): void {
  setStatus(node.state.members, member, DEAD);
  node.believe(member, hasShutDown(node, member) ? 'left' : 'dead');
}

function judge(node: Node, silent: readonly number[]): void {
  const { statuses } = node.state.members;
  for (const member of silent) if (statuses[member] === LIVE) markDead(node, member);
}

/**
 * Announces the node's shutdown to each live member, which marks it down at once (Gossiper.stop). A member that only
 * learns of the status from others waits for its detector.
 */
function leave(node: Node): void {
  const { members } = node.state;
  members.heartbeats[node.id] = SHUTDOWN;
  node.state.stopsAt = node.now + SHUTDOWN_DELAY;
  const { states, bytes } = collectStates(node, [node.id], createDigest(members), null);
  for (const peer of listNodes(members, LIVE))
    send(node, peer, { kind: 'shutdown', states }, bytes - CASSANDRA.address);
}
