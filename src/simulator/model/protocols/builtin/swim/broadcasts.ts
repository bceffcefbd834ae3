/**
 * Application broadcasts, as in the memberlist Delegate of Alertmanager or dskit. A node queues each item that is new to
 * it, and its full state in a push-pull consists of all items that it holds. Items never expire or replace each other.
 */
import type { Item } from '../../protocol.ts';
import { scheduleGossip } from './gossip.ts';
import { BUNDLE, itemPartBytes, reliableBytes } from './packets.ts';
import { createQueue, enqueue, prune, UNIQUE } from './queue.ts';
import { addressed, type Broadcasts, listedAddress, type Message, type Node } from './state.ts';

/** The counters of a run with application broadcasts. */
export const BROADCAST_COUNTERS = {
  queue_peak: 'the most items that waited in the broadcast queue of one node',
  queue_drops: 'items that a node dropped from its broadcast queue before their last transmission',
  unsendable_items: 'items that a node queued although they fit into no packet',
};

/** Creates the state of an application that holds no items. */
export const createBroadcasts = (): Broadcasts => ({
  queue: createQueue(0),
  held: new Uint8Array(0),
  count: 0,
});

/** Starts to spread an item of this node. */
export function broadcast(node: Node, item: Item): void {
  hold(node.state.broadcasts!, item);
  if (isOversized(node, 1)) sendToAll(node, item);
  else queueItem(node, item);
}

/** Handles the items of a message. memberlist hands the newest message to the application first. */
export function onItems(node: Node, from: number, items: readonly Item[]): void {
  for (let index = items.length - 1; index >= 0; index--) {
    const item = items[index];
    node.deliver(item, from);
    if (hold(node.state.broadcasts!, item) && !isOversized(node, 1)) queueItem(node, item);
  }
}

/** Merges the application's state from a push-pull. */
export function mergeItems(
  node: Node,
  from: number,
  { held, count }: Pick<Broadcasts, 'held' | 'count'>,
): void {
  for (let item = 0; item < held.length; item++) {
    if (held[item] === 0 || !hold(node.state.broadcasts!, item)) continue;
    node.merge(item, from);
    if (!isOversized(node, count)) queueItem(node, item);
  }
}

/** Cuts the queue down to its bound, if it has one. The items that were sent most often go first, and then the oldest. */
export function pruneItems(node: Node): void {
  const dropped = prune(node.state.broadcasts!.queue, node.parameters.broadcastQueue || Infinity);
  if (dropped > 0) node.count('queue_drops', dropped);
}

/** Adds an item to the application's state, and returns whether it is new. */
function hold(broadcasts: Broadcasts, item: Item): boolean {
  if (item >= broadcasts.held.length) {
    const held = new Uint8Array(2 * item + 1);
    held.set(broadcasts.held);
    broadcasts.held = held;
  }
  if (broadcasts.held[item] === 1) return false;
  broadcasts.held[item] = 1;
  broadcasts.count++;
  return true;
}

function queueItem(node: Node, item: Item): void {
  const { packetBytes, pruneInterval } = node.parameters;
  const { queue } = node.state.broadcasts!;
  // Its size is accounted for when a packet is filled.
  enqueue(queue, UNIQUE, item, 0);
  if (pruneInterval === 0) pruneItems(node);
  node.count('queue_peak', queue.slots.length);
  if (itemPartBytes(node.itemBytes) > packetBytes - BUNDLE) node.count('unsendable_items');
  scheduleGossip(node);
}

/** Whether a message of `count` items is one that Alertmanager neither gossips nor passes on. */
function isOversized({ parameters: { oversizeBytes }, itemBytes }: Node, count: number): boolean {
  return oversizeBytes > 0 && count * itemBytes > oversizeBytes;
}

/** Sends an item to each member over a new stream (memberlist's SendReliable). */
function sendToAll(node: Node, item: Item): void {
  const message: Message = { kind: 'gossip', news: null, items: [item] };
  for (const peer of node.neighbors())
    node.dial(peer, addressed(message, listedAddress(node, peer)), reliableBytes(node.itemBytes));
}
