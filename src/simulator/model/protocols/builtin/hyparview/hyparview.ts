/**
 * HyParView (Leitão, Pereira and Rodrigues, "HyParView: a membership protocol for reliable gossip-based broadcast",
 * 2007). Details that the paper leaves open follow iroh-gossip.
 *
 * Each node has a small active view (its neighbors) and a larger passive view of backup peers. Links are symmetric. A
 * joining node finds its neighbors at the ends of random walks, a lost neighbor is replaced from the passive view, and
 * shuffles keep the passive view fresh. The only failure detector is a write timeout.
 *
 * Both the paper and iroh-gossip rely on a peer noticing when its connection is closed. This model replaces that with
 * three rules:
 * - A node that drops a neighbor for any reason sends DISCONNECT.
 * - A node that receives a random walk from a non-neighbor also sends DISCONNECT.
 * - Shuffles go to the neighbors round-robin, so that every link is eventually written to.
 *
 * As in iroh-gossip, a node that leaves sends a DISCONNECT that says so, and its peers do not keep it as a backup.
 *
 * With `irohRules`, a node also follows iroh-gossip 0.101.0 where that library departs from the paper:
 * - A lost neighbor, a shuffle reply or an expired request triggers at most one NEIGHBOR request, and only if the
 *   neighbors and the pending requests do not fill the view. An isolated node does not join again.
 * - Any NEIGHBOR counts as the reply to a pending request. A node's own answer is recorded as pending too, without a
 *   timer, so that neighbor counts twice. This may be unintended in iroh.
 * - A newcomer answers its contact's NEIGHBOR, and a join's walk ends at any neighbor of the newcomer.
 */
import type { Belief, MembershipNode, MembershipProtocol } from '../../protocol.ts';
import { varint } from '../frames.ts';
import { remove } from '../peer-list.ts';
import { PARAMETERS, type Values } from './parameters.ts';

interface State {
  /** The neighbors, in the order in which they will receive shuffles. */
  readonly active: number[];
  readonly passive: number[];
  /**
   * The peers in the passive view that the current repair (an attempt to refill the active view) has not yet asked to
   * become neighbors.
   */
  candidates: number[];
  /** How many times the node has tried to refill its active view since its latest shuffle. */
  repairs: number;
  /**
   * `asked` is the peer that has not yet replied to this node's NEIGHBOR request. `requests` counts the NEIGHBOR
   * requests sent to refill the active view. The count also serves as the id of each request's timeout timer.
   */
  asked: number | undefined;
  requests: number;
  /** With `irohRules`, this replaces `asked`: the peers that were sent NEIGHBOR, and have sent none since. */
  readonly pending: number[];
  /** The node through which this node is currently trying to join; undefined if no join is in progress. */
  contact: number | undefined;
  /** The peers that the node offered in its latest shuffle. */
  offered: readonly number[];
  hasLeft: boolean;
}

interface ForwardJoin {
  readonly kind: 'forward_join';
  readonly newcomer: number;
  readonly ttl: number;
}

/**
 * A request for a link, or the reply that accepts it. An urgent request ("high priority" in the paper) cannot be
 * rejected.
 */
interface Neighbor {
  readonly kind: 'neighbor';
  readonly isUrgent: boolean;
  readonly isReply: boolean;
}

interface Disconnect {
  readonly kind: 'disconnect';
  readonly isReply: boolean;
  readonly hasLeft?: true;
}

interface Shuffle {
  readonly kind: 'shuffle';
  readonly origin: number;
  readonly peers: readonly number[];
  readonly ttl: number;
}

type Message =
  | ForwardJoin
  | Neighbor
  | Shuffle
  | { readonly kind: 'join' }
  | Disconnect
  | { readonly kind: 'shuffle_reply'; readonly peers: readonly number[] };

/** A numeric timer is the timeout of the NEIGHBOR request with that sequence number or, with `irohRules`, to that peer. */
type Timer = 'join' | 'shuffle' | number;

type Node = MembershipNode<State, Message, Timer, Values>;

/**
 * The sizes of iroh's messages in bytes, excluding the topic and framing. A peer is encoded as a key plus one IPv4
 * address.
 */
const KEY_BYTES = 32;
const ADDRESS_BYTES = 12;
const peersBytes = ({ length }: readonly number[]) =>
  varint(length) + length * (KEY_BYTES + ADDRESS_BYTES);
const JOIN_BYTES = 2 + ADDRESS_BYTES;
const FORWARD_JOIN_BYTES = 3 + KEY_BYTES + ADDRESS_BYTES;
const NEIGHBOR_BYTES = 3 + ADDRESS_BYTES;
const DISCONNECT_BYTES = 4;

/**
 * The maximum number of times that a node tries to refill its active view between two shuffles. Without a limit, three
 * nodes that each have room for one more neighbor can livelock: A asks B, B asks C, and C asks A. Each node accepts the
 * incoming request, which fills its view. It must then reject the node that it asked, and the cycle starts again.
 */
const MAX_REPAIRS = 100;

const FAREWELL: Disconnect = { kind: 'disconnect', isReply: false, hasLeft: true };

const KINDS = ['join', 'forward_join', 'neighbor', 'disconnect', 'shuffle', 'shuffle_reply'];
/** The warm-up in milliseconds: five minutes for the joins, plus time for five shuffles per node. */
const WARM_UP = 600_000;

export default {
  summary:
    'HyParView: a node keeps a few neighbors, and replaces a lost neighbor from a larger list of backup peers',
  parameters: PARAMETERS,
  presets: { default: {}, iroh: { irohRules: true } },
  membership: { views: 'partial' },
  kinds: KINDS,
  immutableMessages: true,
  warmUp: WARM_UP,
  description: {
    title: 'HyParView',
    citation: 'Leitão, Pereira and Rodrigues 2007',
    methods: [
      'In HyParView, each node has a small symmetric active view (its neighbors) and a larger passive view from which it replaces lost neighbors. A node notices a failure only when a write times out. For details that the paper does not specify, the model follows iroh-gossip.',
      {
        text: 'By the rules of iroh-gossip 0.101.0, a node asks one backup peer at a time to replace a neighbor, counts its answers to requests as pending, and does not join again if it is isolated.',
        when: { irohRules: true },
      },
    ],
    caveats: [
      {
        text: `nodes join during the warm-up. If the warm-up is much shorter than the default of ${WARM_UP / 1000}s, the overlay may not have settled, and items can be late or lost without any fault`,
        when: { warmUp: { below: WARM_UP / 4 } },
      },
    ],
    kindLabels: Object.fromEntries(KINDS.map((kind) => [kind, 'overlay maintenance'])),
    probes: false,
    suspects: false,
  },
  estimateCost: () => ({ heap: { node: 650, busy: 600 } }),
  // `afterFaults` is long enough for every neighbor to receive a shuffle, plus one minute for the write timeout and the
  // repair.
  defaults: ({ activeView, shuffleInterval }) => ({
    afterFaults: activeView * shuffleInterval + 60_000,
  }),

  start(node) {
    const wait = node.now === 0 ? joinTime(node) : 0;
    node.setTimer(wait, 'join');
    node.setTimer(wait + node.random() * node.parameters.shuffleInterval, 'shuffle');
    return {
      active: [],
      passive: [],
      candidates: [],
      offered: [],
      asked: undefined,
      requests: 0,
      pending: [],
      repairs: 0,
      hasLeft: false,
      contact: node.contact(),
    };
  },

  receive(node, from, message) {
    if (node.state.hasLeft) return refuse(node, from, message);
    switch (message.kind) {
      case 'join':
        return onJoin(node, from);
      case 'forward_join':
        return onForwardJoin(node, from, message);
      case 'neighbor':
        return onNeighbor(node, from, message);
      case 'disconnect':
        return onDisconnect(node, from, message);
      case 'shuffle':
        return onShuffle(node, from, message);
      case 'shuffle_reply':
        return onShuffleReply(node, message.peers);
    }
  },

  timeout(node, timer) {
    const { contact, asked, requests, pending, hasLeft } = node.state;
    if (hasLeft) return;
    if (timer === 'shuffle') shuffle(node);
    else if (timer === 'join') join(node, contact);
    else if (remove(pending, timer)) onOverdue(node, timer);
    else if (timer === requests && asked !== undefined) onOverdue(node, asked);
  },

  unreachable(node, peer) {
    if (!node.state.hasLeft) onGone(node, peer, 'dead');
  },

  leave,
} satisfies MembershipProtocol<State, Message, Timer, Values>;

// Joining

/**
 * Returns the time at which one of the initial nodes joins. These nodes join in order of their ids, during the first
 * half of the warm-up. The joins are paced so that the cluster size doubles at regular intervals, and only a small
 * fraction of the nodes is joining at any moment. This matters because concurrent joins create triangles in the
 * overlay.
 */
function joinTime({
  id,
  nodeCount,
  warmUp,
}: MembershipNode<undefined, Message, Timer, Values>): number {
  return ((warmUp / 2) * roughLog2(id + 1)) / roughLog2(nodeCount + 1);
}

/** Approximates log2: exact at powers of 2, and linear between them. */
function roughLog2(count: number): number {
  const doublings = 31 - Math.clz32(count);
  return doublings + count / (1 << doublings) - 1;
}

function join(node: Node, contact: number | undefined): void {
  node.state.contact = contact;
  if (contact !== undefined) node.send(contact, { kind: 'join' }, JOIN_BYTES);
}

function onJoin(node: Node, newcomer: number): void {
  if (node.parameters.irohRules) {
    addActive(node, newcomer);
    remove(node.state.pending, newcomer);
    sendNeighbor(node, newcomer, true, false);
  } else onNeighbor(node, newcomer, { isUrgent: true, isReply: false });
  for (const peer of node.state.active) {
    if (peer !== newcomer) forwardJoin(node, peer, newcomer, node.parameters.activeWalk);
  }
}

function forwardJoin(node: Node, peer: number, newcomer: number, ttl: number): void {
  node.send(peer, { kind: 'forward_join', newcomer, ttl }, FORWARD_JOIN_BYTES);
}

/** As in iroh, the node at the end of the walk adds the newcomer only after the newcomer has replied. */
function onForwardJoin(node: Node, from: number, { newcomer, ttl }: ForwardJoin): void {
  const isEnd = node.parameters.irohRules && node.state.active.includes(newcomer);
  const next = walk(node, from, newcomer, isEnd ? 0 : ttl);
  if (next === undefined) {
    if (newcomer !== node.id) sendNeighbor(node, newcomer, true, false);
    return;
  }
  if (ttl === node.parameters.passiveWalk) addPassive(node, [newcomer]);
  forwardJoin(node, next, newcomer, ttl - 1);
}

/** Returns the next hop of a random walk made on behalf of `origin`, or undefined if the walk ends at this node. */
function walk(node: Node, from: number, origin: number, ttl: number): number | undefined {
  const { active } = node.state;
  if (!active.includes(from)) disconnect(node, from);
  if (ttl === 0) return undefined;
  const others = active.filter((peer) => peer !== from && peer !== origin);
  return others[randomIndex(node, others)];
}

// Leaving

function leave(node: Node): void {
  const { state, parameters } = node;
  state.hasLeft = true;
  for (const peer of state.active) {
    shuffleReply(node, 'send', peer, parameters.shuffleActive + parameters.shufflePassive);
    node.send(peer, FAREWELL, DISCONNECT_BYTES);
    node.believe(peer, 'unknown');
  }
}

/** Answers a peer that takes a leaving node for a neighbor, or wants it as one. */
function refuse(node: Node, peer: number, { kind }: Message): void {
  if (kind !== 'disconnect' && kind !== 'shuffle_reply')
    node.send(peer, FAREWELL, DISCONNECT_BYTES);
}

// The active view

function sendNeighbor(node: Node, peer: number, isUrgent: boolean, isReply: boolean): void {
  const { pending } = node.state;
  if (pending.includes(peer) && !isReply) return;
  if (node.parameters.irohRules && !pending.includes(peer)) pending.push(peer);
  node.send(peer, { kind: 'neighbor', isUrgent, isReply }, NEIGHBOR_BYTES);
}

function onNeighbor(node: Node, peer: number, { isUrgent, isReply }: Omit<Neighbor, 'kind'>): void {
  const { state } = node;
  const wasPending = remove(state.pending, peer);
  const isAccepted = isUrgent || !isFull(node) || state.active.includes(peer);
  if (isAccepted) addActive(node, peer);
  if (!isAccepted) turnAway(node, peer);
  else if (!isReply && !wasPending) sendNeighbor(node, peer, isUrgent, true);
  if (peer === state.asked) askNext(node);
}

function addActive(node: Node, peer: number): void {
  const { active, passive } = node.state;
  if (active.includes(peer)) return;
  remove(passive, peer);
  if (isFull(node)) {
    const [dropped] = active.splice(randomIndex(node, active), 1);
    node.believe(dropped, 'unknown');
    turnAway(node, dropped);
    addPassive(node, [dropped]);
  }
  active.push(peer);
  node.believe(peer, 'alive');
  node.state.contact = undefined;
}

/**
 * Disconnects a peer. As in iroh, the node first sends the peer a list of other nodes to connect to, because a peer
 * that has just joined may not know any other node.
 */
function turnAway(node: Node, peer: number): void {
  const { shuffleActive, shufflePassive } = node.parameters;
  shuffleReply(node, 'send', peer, shuffleActive + shufflePassive);
  disconnect(node, peer);
}

function disconnect(node: Node, peer: number, isReply = false): void {
  node.send(peer, { kind: 'disconnect', isReply }, DISCONNECT_BYTES);
}

/**
 * Handles a DISCONNECT message.
 *
 * There is one special case: the message is a reply to this node's own DISCONNECT, but the sender is a neighbor again.
 * This happens when the two nodes sent DISCONNECT and NEIGHBOR to each other at the same time. Only this node still has
 * the link, so it sends NEIGHBOR to restore the link on the other side. Dropping the link instead would need another
 * DISCONNECT, which could cause the same race again, indefinitely.
 */
function onDisconnect(node: Node, peer: number, { isReply, hasLeft }: Disconnect): void {
  if (isReply && node.state.active.includes(peer)) sendNeighbor(node, peer, false, true);
  else onGone(node, peer, hasLeft ? 'left' : 'unknown');
}

/** Handles a peer that disconnected, left, rejected a request, or is considered dead because a write to it timed out. */
function onGone(node: Node, peer: number, belief: Belief): void {
  const { state } = node;
  const wasNeighbor = remove(state.active, peer);
  remove(state.pending, peer);
  if (belief === 'unknown') addPassive(node, [peer]);
  else remove(state.passive, peer);
  if (wasNeighbor) {
    node.believe(peer, belief);
    if (belief !== 'left') disconnect(node, peer, belief !== 'dead');
    if (node.parameters.irohRules) askOne(node, peer);
    else repair(node, peer);
  }
  if (node.parameters.irohRules) return;
  if (peer === state.asked || peer === state.contact) askNext(node);
}

// Repair

/**
 * Refills the active view by asking each passive peer once, until the view is full. Skips `lost`, the peer that just
 * left.
 */
function repair(node: Node, lost?: number): void {
  const { state } = node;
  if (isFull(node) || ++state.repairs > MAX_REPAIRS) return;
  state.candidates = node.sample(state.passive, Infinity).filter((peer) => peer !== lost);
  if (state.asked === undefined) askNext(node);
}

/** Sends NEIGHBOR to the next repair candidate. A node with no neighbors and no candidates left joins again. */
function askNext(node: Node): void {
  const { state } = node;
  if (isFull(node)) state.candidates = [];
  do state.asked = state.candidates.pop();
  while (state.asked !== undefined && state.active.includes(state.asked));
  const isAlone = state.active.length === 0;
  if (state.asked !== undefined) {
    sendNeighbor(node, state.asked, isAlone, false);
    node.setTimer(node.parameters.neighborTimeout, ++state.requests);
  } else if (isAlone) join(node, node.contact());
}

/** iroh's repair: sends NEIGHBOR to one random passive peer other than `lost`, if there is room. */
function askOne(node: Node, lost?: number): void {
  const { state, parameters } = node;
  const { active, passive, pending } = state;
  if (active.length + pending.length >= parameters.activeView) return;
  const candidates = passive.filter((peer) => peer !== lost && !pending.includes(peer));
  if (candidates.length === 0 || ++state.repairs > MAX_REPAIRS) return;
  const peer = candidates[randomIndex(node, candidates)];
  sendNeighbor(node, peer, active.length === 0, false);
  node.setTimer(parameters.neighborTimeout, peer);
}

function onOverdue(node: Node, peer: number): void {
  remove(node.state.passive, peer);
  if (node.parameters.irohRules) askOne(node);
  else askNext(node);
}

// The passive view

function shuffle(node: Node): void {
  const { state, parameters } = node;
  node.setTimer(parameters.shuffleInterval, 'shuffle');
  state.repairs = 0;
  if (!parameters.irohRules) repair(node);
  const first = state.active.shift();
  if (first === undefined) return;
  state.offered = [
    node.id,
    ...node.sample(state.active, parameters.shuffleActive),
    ...node.sample(state.passive, parameters.shufflePassive),
  ];
  state.active.push(first);
  sendShuffle(node, first, node.id, state.offered, parameters.shuffleWalk);
}

function sendShuffle(
  node: Node,
  peer: number,
  origin: number,
  peers: readonly number[],
  ttl: number,
): void {
  node.send(peer, { kind: 'shuffle', origin, peers, ttl }, 3 + KEY_BYTES + peersBytes(peers));
}

function onShuffle(node: Node, from: number, { origin, peers, ttl }: Shuffle): void {
  const next = walk(node, from, origin, ttl);
  if (next !== undefined) sendShuffle(node, next, origin, peers, ttl - 1);
  else addPassive(node, peers, shuffleReply(node, 'dial', origin, peers.length));
}

function onShuffleReply(node: Node, peers: readonly number[]): void {
  addPassive(node, peers, node.state.offered);
  if (node.parameters.irohRules) askOne(node);
}

/**
 * Sends `peer` a random sample of `size` peers from the passive view, and returns the sample. As in iroh, if the
 * passive view is too small, the rest of the sample comes from the active view.
 */
function shuffleReply(node: Node, how: 'send' | 'dial', peer: number, size: number): number[] {
  const peers = node.sample(node.state.passive, size);
  if (peers.length < size) peers.push(...node.sample(node.state.active, size - peers.length));
  node[how](peer, { kind: 'shuffle_reply', peers }, 2 + peersBytes(peers));
  return peers;
}

/**
 * Adds peers to the passive view. If the view is full, it first evicts the peers that this node `sent` in the same
 * shuffle, then random peers.
 */
function addPassive(node: Node, peers: readonly number[], sent: readonly number[] = []): void {
  const { active, passive } = node.state;
  let next = 0;
  for (const peer of peers) {
    if (peer === node.id || active.includes(peer) || passive.includes(peer)) continue;
    let place = passive.length < node.parameters.passiveView ? passive.length : -1;
    while (place === -1 && next < sent.length) place = passive.indexOf(sent[next++]);
    passive[place === -1 ? randomIndex(node, passive) : place] = peer;
  }
}

const isFull = ({ state, parameters }: Node) => state.active.length >= parameters.activeView;
const randomIndex = (node: Node, { length }: readonly number[]) =>
  Math.floor(node.random() * length);
