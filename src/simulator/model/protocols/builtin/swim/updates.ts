/** Applies membership updates: suspicions, their confirmation and refutation, deaths and returns. */
import { log } from '../../protocol.ts';
import { spread } from './gossip.ts';
import {
  ALIVE,
  DEAD,
  incarnationIn,
  LEFT,
  SUSPECT,
  statusIn,
  UNLISTED,
  updateMember,
} from './members.ts';
import type { MembershipUpdate } from './packets.ts';
import {
  atAddress,
  changeHealth,
  incarnationOf,
  isFormerName,
  isGone,
  latestItemOf,
  listedAddress,
  NO_UPDATE,
  type Node,
  type Suspicion,
  statusOf,
} from './state.ts';

/** Multiplies the minimum suspicion timeout as long as no other node has confirmed the suspicion. */
const UNCONFIRMED_TIMEOUT_MULT = 6;
/**
 * The key (`slot`) under which a node queues its refutation of a suspicion about itself. Every other update is queued
 * under the index of the member that it is about.
 */
const REFUTATION = -1;
/** The belief that each status stands for. */
const BELIEFS = ['unknown', 'alive', 'suspect', 'dead', 'left'] as const;
const NOBODY: readonly number[] = [];

/** Handles an update that has arrived in a packet. */
export function onGossip(node: Node, from: number, news: MembershipUpdate): void {
  if (news.status === SUSPECT) onSuspect(node, news);
  else if (news.status >= DEAD) onGone(node, news);
  else {
    // Record a duplicate of an item that the node already has. This is only done for gossip, and not for full member
    // lists, because those lists would repeat the item forever.
    if (news.detail !== NO_UPDATE && node.has(news.detail)) node.deliver(news.detail, from);
    onAlive(node, from, news);
  }
}

/** Applies an update about another member to the member list, and gossips the update. */
function accept(node: Node, news: MembershipUpdate): void {
  const { member, status, incarnation } = news;
  const { members, suspicions, goneAt } = node.state;
  const before = statusOf(node, member);
  updateMember(node, members, member, status, incarnation);
  if (before === SUSPECT) suspicions.delete(member);
  if (status >= DEAD) goneAt.set(member, node.now);
  else if (before >= DEAD || before === UNLISTED) goneAt.delete(member);
  const address = listedAddress(node, member);
  const isForgotten = status === DEAD && isFormerName(node, member, address);
  node.believe(member, isForgotten ? 'unknown' : BELIEFS[status], address);
  spread(node, news);
}

/** Whether an accusation is about a member that is unknown or already gone, or about an earlier incarnation or name. */
function isStale(node: Node, news: MembershipUpdate): boolean {
  const { member } = news;
  const { entries } = node.state.members;
  const status = statusIn(entries, member);
  if (status === UNLISTED || status >= DEAD || news.incarnation < incarnationIn(entries, member))
    return true;
  return node.parameters.randomNames && (news.address ?? 0) !== listedAddress(node, member);
}

/**
 * Whether the node accepts another address for a member. Otherwise memberlist logs "Conflicting address", and ignores
 * the update whatever its incarnation number.
 */
function mayMove(node: Node, member: number, address: number): boolean {
  const { randomNames, reclaimTime } = node.parameters;
  if (member === node.id) return false;
  // The list has one entry for each node, so a new name takes the place of the former one.
  if (randomNames) return address > listedAddress(node, member);
  const status = statusOf(node, member);
  if (status !== DEAD) return status === UNLISTED || status === LEFT;
  return reclaimTime > 0 && node.now - node.state.goneAt.get(member)! > reclaimTime;
}

/** Handles the claim that a member is alive (memberlist's aliveNode). */
export function onAlive(node: Node, from: number, news: MembershipUpdate): void {
  const { member, incarnation, detail: item, address = 0 } = news;
  const hasMoved = address !== listedAddress(node, member);
  if (hasMoved && !mayMove(node, member, address)) return;
  const known = incarnationOf(node, member);
  if (member === node.id) {
    // After this node restarts, other nodes may still gossip the incarnation or metadata that it had before the
    // restart.
    const isOther =
      incarnation > known || (incarnation === known && item !== latestItemOf(node, member));
    if (isOther && !isGone(node, member)) refute(node, news);
    return;
  }
  if (hasMoved) {
    node.state.addresses ??= new Map();
    node.state.addresses.set(member, address);
  } else if (incarnation <= known) return;
  accept(node, news);
  if (item === NO_UPDATE) node.state.updates.delete(member);
  else node.state.updates.set(member, item);
  if (item !== NO_UPDATE) node.merge(item, from);
}

/** Handles the claim that a member is suspect (memberlist's suspectNode). */
export function onSuspect(node: Node, news: MembershipUpdate): void {
  const { member, detail: accuser } = news;
  const { suspicions, members } = node.state;
  if (isStale(node, news)) return;
  if (member === node.id) {
    refute(node, news);
    return;
  }
  if (statusOf(node, member) === SUSPECT) {
    confirm(node, suspicions.get(member)!, news);
    return;
  }
  accept(node, news);
  const suspicion: Suspicion = {
    kind: 'suspicion',
    member,
    since: node.now,
    count: members.length,
    accuser,
    confirmers: NOBODY,
  };
  suspicions.set(member, suspicion);
  setSuspicionTimer(node, suspicion, NOBODY);
}

/** Counts a further accuser as a confirmation of a suspicion. */
function confirm(node: Node, suspicion: Suspicion, news: MembershipUpdate): void {
  const { detail: accuser } = news;
  const { confirmers } = suspicion;
  if (confirmers === null || accuser === suspicion.accuser || confirmers.includes(accuser)) return;
  spread(node, news);
  // `push` would reserve room for 16 more confirmers in each of up to n² suspicions.
  setSuspicionTimer(node, suspicion, confirmers.toSpliced(0, 0, accuser));
}

/** The logarithms of member counts. The portable `log` is slow, and each confirmation needs three. */
const logs = new Float64Array(2 ** 16);
const logOf = (count: number): number => (logs[count] ||= log(count));

/** Sets a suspicion's timer, which each confirmer shortens. */
function setSuspicionTimer(node: Node, suspicion: Suspicion, confirmers: readonly number[]): void {
  const { suspicionMult, probeInterval, lifeguard } = node.parameters;
  const { since, count } = suspicion;
  // memberlist truncates the logarithm to three decimals. Adding 1e-9 ensures that a rounding error does not make the
  // truncated value too low when `count` is an exact power of ten.
  const scale = Math.max(1, Math.floor((1000 * logOf(count)) / Math.LN10 + 1e-9) / 1000);
  const expected = lifeguard && count >= suspicionMult ? Math.max(0, suspicionMult - 2) : 0;
  let timeout = suspicionMult * scale * probeInterval;
  if (confirmers.length < expected) {
    timeout *=
      UNCONFIRMED_TIMEOUT_MULT -
      ((UNCONFIRMED_TIMEOUT_MULT - 1) * logOf(confirmers.length + 1)) / logOf(expected + 1);
  }
  suspicion.confirmers = confirmers.length < expected ? confirmers : null;
  node.setTimer(Math.max(0, since + timeout - node.now), suspicion);
}

/** Declares a member dead, unless its suspicion has ended. */
export function onSuspicionTimeout(node: Node, suspicion: Suspicion): void {
  const { member } = suspicion;
  if (node.state.suspicions.get(member) !== suspicion) return;
  const news = { status: DEAD, member, incarnation: incarnationOf(node, member), detail: node.id };
  onGone(node, atAddress(news, listedAddress(node, member)));
}

/** Handles the claim that a member is dead or has left (memberlist's deadNode). */
export function onGone(node: Node, news: MembershipUpdate): void {
  if (isStale(node, news)) return;
  if (news.member === node.id) refute(node, news);
  else accept(node, news);
}

function refute(node: Node, { incarnation }: MembershipUpdate): void {
  changeHealth(node, 1);
  announce(node, REFUTATION, incarnation + 1);
}

/** Gossips that this node is alive, with the given incarnation number. */
export function announce(node: Node, slot: number, incarnation: number): void {
  const { id: member, state } = node;
  updateMember(node, state.members, member, ALIVE, incarnation);
  const news = { status: ALIVE, member, incarnation, detail: latestItemOf(node, member) };
  spread(node, atAddress(news, listedAddress(node, member)), slot);
}

/** Gossips that this node has left. */
export function leave(node: Node): void {
  const { id: member, state } = node;
  const incarnation = incarnationOf(node, member);
  updateMember(node, state.members, member, LEFT, incarnation);
  const news = { status: LEFT, member, incarnation, detail: member };
  spread(node, atAddress(news, listedAddress(node, member)));
}
