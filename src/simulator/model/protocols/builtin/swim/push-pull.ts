/** The exchange of two nodes' full state over a stream, which repairs whatever gossip missed. */
import { mergeItems } from './broadcasts.ts';
import {
  ALIVE,
  chooseMembers,
  incarnationIn,
  LEFT,
  SUSPECT,
  statusIn,
  UNLISTED,
} from './members.ts';
import { listBytes } from './packets.ts';
import {
  addressed,
  atAddress,
  isAlivePeer,
  listedAddress,
  type Message,
  metadataBytes,
  NO_UPDATE,
  type Node,
  type PushPullMessage,
  type Timer,
} from './state.ts';
import { onAlive, onGone, onSuspect } from './updates.ts';

/** Returns the time between two push-pulls. It grows by one `interval` each time the member count doubles beyond 32. */
export function pushPullPeriod(interval: number, members: number): number {
  return interval * Math.max(1, 28 - Math.clz32(members - 1));
}

/**
 * Schedules the next periodic push-pull for one period after the current push-pull ends. `wait` is the maximum time
 * until the current push-pull ends, in milliseconds.
 */
function schedulePushPull(node: Node, wait: number): void {
  const { state, parameters } = node;
  state.pushPull = { kind: 'pushPull' };
  node.setTimer(
    wait + pushPullPeriod(parameters.pushPullInterval, state.members.length),
    state.pushPull,
  );
}

/** Starts the periodic push-pull with a random member. */
export function onPushPullTimer(node: Node, timer: Timer): void {
  if (node.state.pushPull === null) schedulePushPull(node, 0);
  if (timer !== node.state.pushPull) return;
  const [peer] = chooseMembers(node, node.state.members, 1, (member) => isAlivePeer(node, member));
  if (peer !== undefined) pushPull(node, peer, 'periodic');
  schedulePushPull(node, peer === undefined ? 0 : node.streamTimeout);
}

/** Starts a push-pull with a peer. Contacts and seeds are looked up by name, so their address is never outdated. */
export function pushPull(node: Node, peer: number, purpose: PushPullMessage['purpose']): void {
  const head = { isReply: false, purpose, deadline: node.now + node.streamTimeout };
  const isByName = purpose === 'join' || purpose === 'rejoin';
  const address = isByName ? node.addressOf(peer) : listedAddress(node, peer);
  node.dial(peer, ...createPushPullMessage(node, head, address));
}

function createPushPullMessage(
  node: Node,
  head: Pick<PushPullMessage, 'isReply' | 'purpose' | 'deadline'>,
  address: number,
): [Message, number] {
  const { members, updates, addresses, broadcasts } = node.state;
  const list: PushPullMessage = {
    ...head,
    kind: 'push_pull',
    entries: members.entries.slice(),
    updates: [...updates],
    ...(addresses && { addresses: [...addresses] }),
    ...(broadcasts && { application: { held: broadcasts.held.slice(), count: broadcasts.count } }),
  };
  const itemBytes = (broadcasts?.count ?? 0) * node.itemBytes;
  return [addressed(list, address), listBytes(members.length, metadataBytes(node)) + itemBytes];
}

/** Answers a request, and merges the peer's state. Returns whether this completes a push-pull that the node started. */
export function onPushPull(node: Node, from: number, list: PushPullMessage): boolean {
  const { application, isReply, purpose, deadline } = list;
  if (!isReply) {
    const head = { isReply: true, purpose, deadline };
    node.send(from, ...createPushPullMessage(node, head, node.addressOf(from)));
  } else if (node.now > deadline) return false;
  mergeMembers(node, from, list);
  if (application !== undefined) mergeItems(node, from, application);
  if (isReply && purpose === 'periodic') schedulePushPull(node, 0);
  return isReply;
}

function mergeMembers(node: Node, from: number, list: PushPullMessage): void {
  const { entries } = list;
  const {
    id,
    state: { members },
  } = node;
  const updates = new Map(list.updates);
  const addresses = list.addresses && new Map(list.addresses);
  for (let member = 0; member < entries.length; member++) {
    const status = statusIn(entries, member);
    const isSame = entries[member] === members.entries[member] && addresses === undefined;
    if (status === UNLISTED || (status === ALIVE && isSame && member !== id)) continue;
    const incarnation = incarnationIn(entries, member);
    const address = addresses?.get(member) ?? 0;
    if (status === ALIVE) {
      const detail = updates.get(member) ?? NO_UPDATE;
      onAlive(node, from, atAddress({ status, member, incarnation, detail }, address));
    } else if (status === LEFT) {
      onGone(node, atAddress({ status, member, incarnation, detail: member }, address));
    } else {
      // Even a member that the peer lists as dead is only suspected, so that it still has time to refute the claim.
      onSuspect(node, atAddress({ status: SUSPECT, member, incarnation, detail: id }, address));
    }
  }
}
