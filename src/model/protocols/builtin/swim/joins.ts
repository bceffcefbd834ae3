/** How a node finds the cluster, and finds it again. memberlist leaves this to the application. */
import { pushPull } from './push-pull.ts';
import { incarnationOf, isGone, type Node, type Timer } from './state.ts';
import { announce } from './updates.ts';

/** Consul's retry_interval: the time between two attempts to join, in milliseconds. */
const JOIN_RETRY_MS = 30_000;

/** Tries to join through a contact, until that succeeds. */
export function join(node: Node, timer: Timer): void {
  if (node.state.hasJoined || isGone(node, node.id)) return;
  if (incarnationOf(node, node.id) === 1) announce(node, node.id, 1);
  const contact = node.contact();
  if (contact !== undefined) pushPull(node, contact, 'join');
  node.setTimer(JOIN_RETRY_MS, timer);
}

/**
 * Tries, with some probability, to reconnect to a random dead member. The probability is chosen so that the cluster as
 * a whole tries each dead member once per interval.
 */
export function reconnect(node: Node, timer: Timer): void {
  const { goneAt, members } = node.state;
  node.setTimer(node.parameters.reconnectInterval, timer);
  const gone = [...goneAt.keys()];
  const dead = gone.filter((member) => node.beliefOf(member) === 'dead');
  if (dead.length === 0) return;
  const living = members.length - gone.filter((member) => isGone(node, member)).length;
  if (node.random() < dead.length / living) pushPull(node, node.sample(dead, 1)[0], 'reconnect');
}
