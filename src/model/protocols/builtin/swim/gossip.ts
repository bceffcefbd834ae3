/** Sends what a node has queued: in rounds of gossip, and piggybacked on the messages of probes. */
import { ALIVE, chooseMembers, LEFT } from './members.ts';
import {
  accusationBytes,
  aliveBytes,
  BUDGET,
  BUNDLE,
  CHECKSUM,
  type MembershipUpdate,
  PART,
  type ProbeKind,
  probeBytes,
} from './packets.ts';
import { enqueue, fillDatagram } from './queue.ts';
import { isLongGone, type Node, statusOf, type Timer, untilTick } from './state.ts';

const GOSSIP: Timer = { kind: 'gossip' };

/** Queues an update for gossip, in place of the earlier one in its slot. */
export function spread(node: Node, news: MembershipUpdate, slot = news.member): void {
  const { status, incarnation } = news;
  const bytes =
    status === ALIVE ? aliveBytes(incarnation, node.itemBytes) : accusationBytes(incarnation);
  enqueue(node.state.queue, slot, news, bytes);
  scheduleGossip(node);
}

/**
 * Schedules the next gossip tick, unless one is already scheduled. Ticks are skipped while the queue is empty, because
 * they would do nothing.
 */
function scheduleGossip(node: Node): void {
  const { state } = node;
  if (state.isGossipDue || state.queue.slots.length === 0) return;
  state.isGossipDue = true;
  node.setTimer(untilTick(node.now, state.phase, node.parameters.gossipInterval), GOSSIP);
}

/**
 * Takes from the queue the updates that fit into one datagram. In total, each update is sent `retransmitMult` * d
 * times, where d is the number of decimal digits in the member count.
 */
function takeUpdates({ state, parameters }: Node, room: number): ReturnType<typeof fillDatagram> {
  return fillDatagram(
    state.queue,
    room,
    parameters.retransmitMult * String(state.members.length).length,
  );
}

/** Sends a message of a probe, and fills the rest of its packet from the queue. */
export function sendProbe(
  node: Node,
  peer: number,
  kind: ProbeKind,
  sequence: number,
  target = peer,
  payloadBytes = 0,
): void {
  const baseBytes = probeBytes(kind, sequence) + payloadBytes;
  if (node.state.queue.slots.length === 0) {
    node.sendDatagram(peer, { kind, sequence, target, news: null }, baseBytes);
    return;
  }
  const { news, bytes } = takeUpdates(node, BUDGET - BUNDLE - baseBytes);
  node.sendDatagram(peer, { kind, sequence, target, news }, BUNDLE + PART + baseBytes + bytes);
}

/** Runs a round of gossip, with a separately filled packet for each peer. */
export function gossip(node: Node): void {
  const { state } = node;
  const isTarget = (member: number) =>
    member !== node.id && statusOf(node, member) !== LEFT && !isLongGone(node, member);
  for (const peer of chooseMembers(node, state.members, node.parameters.gossipNodes, isTarget)) {
    const { news, bytes } = takeUpdates(node, BUDGET - BUNDLE);
    if (news.length === 0) break;
    const size = CHECKSUM + (news.length === 1 ? bytes - PART : BUNDLE + bytes);
    node.sendDatagram(peer, { kind: 'gossip', news }, size);
  }
  state.isGossipDue = false;
  scheduleGossip(node);
}
