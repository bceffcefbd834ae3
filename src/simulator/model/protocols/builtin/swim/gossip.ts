/** Sends what a node has queued: in rounds of gossip, and piggybacked on the messages of probes. */
import { ALIVE, chooseMembers, LEFT } from './members.ts';
import {
  accusationBytes,
  aliveBytes,
  BUNDLE,
  CHECKSUM,
  itemPartBytes,
  type MembershipUpdate,
  PART,
  probeBytes,
} from './packets.ts';
import { enqueue, fillDatagram } from './queue.ts';
import {
  addressed,
  type Cargo,
  countLiving,
  isLongGone,
  listedAddress,
  type Message,
  metadataBytes,
  type Node,
  type ProbeMessage,
  type State,
  statusOf,
  type Timer,
  untilTick,
} from './state.ts';

const GOSSIP: Timer = { kind: 'gossip' };

/** Queues an update for gossip, in place of the earlier one in its slot. */
export function spread(node: Node, news: MembershipUpdate, slot = news.member): void {
  const { status, incarnation } = news;
  const bytes =
    status === ALIVE ? aliveBytes(incarnation, metadataBytes(node)) : accusationBytes(incarnation);
  enqueue(node.state.queue, slot, news, bytes);
  scheduleGossip(node);
}

/**
 * Schedules the next gossip tick, unless one is already scheduled. Ticks are skipped while nothing is queued, because
 * they would do nothing.
 */
export function scheduleGossip(node: Node): void {
  const { state } = node;
  if (state.isGossipDue || isIdle(state)) return;
  state.isGossipDue = true;
  node.setTimer(untilTick(node.now, state.phase, node.parameters.gossipInterval), GOSSIP);
}

const isIdle = ({ queue, broadcasts }: State): boolean =>
  queue.slots.length === 0 && (broadcasts === null || broadcasts.queue.slots.length === 0);

/** Returns how often a node sends each entry of a queue: `mult` times the number of decimal digits in the member count. */
const transmitLimit = (mult: number, members: number): number => mult * String(members).length;

/** Fills `room` bytes of a packet: first with membership updates, and then with items. Returns the bytes used. */
function load(node: Node, packet: Cargo, room: number): number {
  const { queue, members, broadcasts } = node.state;
  const { retransmitMult, broadcastMult } = node.parameters;
  const { taken, bytes } = fillDatagram(queue, room, transmitLimit(retransmitMult, members.length));
  packet.news = taken;
  if (broadcasts === null) return bytes;
  // Items may be larger than a queue's entries. They all have one size, so each is queued as an empty part.
  const size = itemPartBytes(node.itemBytes);
  const parts = Math.floor((room - bytes) / size);
  const limit = transmitLimit(broadcastMult || retransmitMult, countLiving(node));
  packet.items = fillDatagram(broadcasts.queue, parts * PART, limit).taken;
  return bytes + packet.items.length * size;
}

/** Sends a message of a probe to a peer's `address`, and fills the rest of its packet from the queues. */
export function sendProbe(
  node: Node,
  peer: number,
  address: number,
  packet: ProbeMessage,
  payloadBytes = 0,
): void {
  const baseBytes = probeBytes(packet.kind, packet.sequence) + payloadBytes;
  const room = node.parameters.packetBytes - BUNDLE - baseBytes;
  const bytes = isIdle(node.state) ? 0 : load(node, packet, room);
  node.sendDatagram(
    peer,
    addressed(packet, address),
    bytes === 0 ? baseBytes : BUNDLE + PART + baseBytes + bytes,
  );
}

/** Runs a round of gossip, with a separately filled packet for each peer. */
export function gossip(node: Node): void {
  const { state } = node;
  const isTarget = (member: number) =>
    member !== node.id && statusOf(node, member) !== LEFT && !isLongGone(node, member);
  for (const peer of chooseMembers(node, state.members, node.parameters.gossipNodes, isTarget)) {
    const packet: Message & Cargo = { kind: 'gossip', news: null };
    const bytes = load(node, packet, node.parameters.packetBytes - BUNDLE);
    if (bytes === 0) break;
    const parts = packet.news!.length + (packet.items?.length ?? 0);
    const size = CHECKSUM + (parts === 1 ? bytes - PART : BUNDLE + bytes);
    node.sendDatagram(peer, addressed(packet, listedAddress(node, peer)), size);
  }
  state.isGossipDue = false;
  scheduleGossip(node);
}
