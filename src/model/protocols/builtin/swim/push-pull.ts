/** The exchange of two nodes' full state over a stream, which repairs whatever gossip missed. */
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
import { isAlivePeer, NO_UPDATE, type Node, type PushPullMessage, type Timer } from './state.ts';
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

/** Starts a push-pull with a peer. */
export function pushPull(node: Node, peer: number, purpose: PushPullMessage['purpose']): void {
  const head = { isReply: false, purpose, deadline: node.now + node.streamTimeout };
  node.dial(peer, ...createPushPullMessage(node, head));
}

function createPushPullMessage(
  node: Node,
  head: Pick<PushPullMessage, 'isReply' | 'purpose' | 'deadline'>,
): [PushPullMessage, number] {
  const { members, updates } = node.state;
  const list: PushPullMessage = {
    ...head,
    kind: 'push_pull',
    entries: members.entries.slice(),
    updates: [...updates],
  };
  return [list, listBytes(members.length, node.itemBytes)];
}

/** Answers a request, and merges the peer's state. */
export function onPushPull(node: Node, from: number, list: PushPullMessage): void {
  const { entries, isReply, purpose, deadline } = list;
  if (!isReply)
    node.send(from, ...createPushPullMessage(node, { isReply: true, purpose, deadline }));
  else if (node.now > deadline) return;
  const { members } = node.state;
  const updates = new Map(list.updates);
  for (let member = 0; member < entries.length; member++) {
    const [status, incarnation] = [statusIn(entries, member), incarnationIn(entries, member)];
    if (status === UNLISTED) continue;
    // If the received list has a member as suspect or dead, this node only marks the member as suspect. The member then
    // still has time to refute the claim.
    if (status === LEFT) onGone(node, { status, member, incarnation, detail: member });
    else if (status !== ALIVE)
      onSuspect(node, { status: SUSPECT, member, incarnation, detail: node.id });
    else if (entries[member] !== members.entries[member] || member === node.id) {
      onAlive(node, from, {
        status,
        member,
        incarnation,
        detail: updates.get(member) ?? NO_UPDATE,
      });
    }
  }
  if (isReply && purpose === 'join') node.state.hasJoined = true;
  if (isReply && purpose === 'periodic') schedulePushPull(node, 0);
}
