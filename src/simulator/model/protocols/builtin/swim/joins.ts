/** How a node finds the cluster, and finds it again. memberlist leaves this to the application. */
import { UNLISTED } from './members.ts';
import { pushPull } from './push-pull.ts';
import {
  countLiving,
  incarnationOf,
  isGone,
  listedAddress,
  type Node,
  type PushPullMessage,
  type Rejoin,
  statusOf,
  type Timer,
} from './state.ts';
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
  node.setTimer(node.parameters.reconnectInterval, timer);
  const dead = [...node.state.goneAt.keys()].filter((member) => node.beliefOf(member) === 'dead');
  if (dead.length === 0) return;
  if (node.random() < dead.length / countLiving(node))
    pushPull(node, node.sample(dead, 1)[0], 'reconnect');
}

/** Begins a pass over the seeds, or remembers to do so when the current one ends, as a ticker in Go does. */
export function rejoin(node: Node, timer: Timer): void {
  node.setTimer(node.parameters.rejoinInterval, timer);
  if (node.state.rejoin === null) rejoinFrom(node, 0);
  else node.state.isRejoinMissed = true;
}

/** Handles the success of a push-pull that the node started. */
export function onJoined(node: Node, peer: number, purpose: PushPullMessage['purpose']): void {
  const { state } = node;
  if (purpose === 'join' || purpose === 'rejoin') state.hasJoined = true;
  if (purpose === 'rejoin' && state.rejoin?.seed === peer) rejoinFrom(node, peer + 1);
}

/** Gives up a seed, unless it has answered. */
export function onSeedTimeout(node: Node, attempt: Rejoin): void {
  if (attempt === node.state.rejoin) rejoinFrom(node, attempt.seed + 1);
}

/** Joins the next seed. As in memberlist's Join, a seed that does not answer holds up the others until it times out. */
function rejoinFrom(node: Node, first: number): void {
  const { state, nodeCount, parameters } = node;
  const end = Math.min(nodeCount, parameters.rejoinSeeds || nodeCount);
  state.rejoin = null;
  if (isGone(node, node.id)) return;
  for (let seed = first; seed < end; seed++) {
    if (seed === node.id || (parameters.rejoinOnlyMissing && !isMissing(node, seed))) continue;
    state.rejoin = { kind: 'seed', seed };
    pushPull(node, seed, 'rejoin');
    node.setTimer(node.streamTimeout, state.rejoin);
    return;
  }
  if (!state.isRejoinMissed) return;
  state.isRejoinMissed = false;
  rejoinFrom(node, 0);
}

/** Whether no living member has the seed's address. */
const isMissing = (node: Node, seed: number): boolean =>
  statusOf(node, seed) === UNLISTED ||
  isGone(node, seed) ||
  listedAddress(node, seed) !== node.addressOf(seed);
