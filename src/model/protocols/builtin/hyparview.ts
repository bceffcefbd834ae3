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
 */
import type { Belief, MembershipNode, MembershipProtocol } from '../protocol.ts';
import { varint } from './frames.ts';
import { remove } from './peer-list.ts';

type Values = Readonly<
  Record<
    | 'activeView'
    | 'passiveView'
    | 'activeWalk'
    | 'passiveWalk'
    | 'shuffleWalk'
    | 'shuffleActive'
    | 'shufflePassive'
    | 'shuffleInterval'
    | 'neighborTimeout',
    number
  >
>;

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
  /** The node through which this node is currently trying to join; undefined if no join is in progress. */
  contact: number | undefined;
  /** The peers that the node offered in its latest shuffle. */
  offered: readonly number[];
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
  | { readonly kind: 'disconnect'; readonly isReply: boolean }
  | { readonly kind: 'shuffle_reply'; readonly peers: readonly number[] };

/** A numeric timer is the timeout of the NEIGHBOR request with that sequence number. */
type Timer = 'join' | 'shuffle' | number;

type Node = MembershipNode<State, Message, Timer, Values>;

/**
 * The sizes of iroh's messages in bytes, excluding the topic and framing. A peer is encoded as a key plus one IPv4
 * address.
 */
const [KEY_BYTES, ADDRESS_BYTES] = [32, 12];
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

const count = (description: string, value: number, minimum: number, maximum = 100) =>
  ({ description, type: 'integer', default: value, minimum, maximum }) as const;
const duration = (description: string, value: number) =>
  ({ description, type: 'duration', default: value, minimum: 1 }) as const;

const KINDS = ['join', 'forward_join', 'neighbor', 'disconnect', 'shuffle', 'shuffle_reply'];
/** The warm-up in milliseconds: five minutes for the joins, plus time for five shuffles per node. */
const WARM_UP = 600_000;

export default {
  summary:
    'HyParView: a node keeps a few neighbors, and replaces a lost neighbor from a larger list of backup peers',
  parameters: {
    activeView: {
      ...count(
        'the maximum number of neighbors of a node (paper: active view size, fanout + 1; iroh: active_view_capacity)',
        5,
        2,
      ),
      aliases: ['active_view_capacity'],
    },
    passiveView: {
      ...count(
        'the maximum number of backup peers of a node (paper: passive view size; iroh: passive_view_capacity)',
        30,
        1,
        1000,
      ),
      aliases: ['passive_view_capacity'],
    },
    activeWalk: {
      ...count(
        'the number of hops for which a join request is forwarded before the receiver adds the joining node as a neighbor (paper: ARWL; iroh: active_random_walk_length)',
        6,
        0,
      ),
      aliases: ['active_random_walk_length'],
    },
    passiveWalk: {
      ...count(
        'if a join request has this many hops left, the node that receives it adds the joining node to its backup peers (paper: PRWL; iroh: passive_random_walk_length)',
        3,
        0,
      ),
      aliases: ['passive_random_walk_length'],
    },
    shuffleWalk: {
      ...count(
        'the number of hops for which a shuffle message is forwarded (paper: time to live; iroh: shuffle_random_walk_length)',
        6,
        0,
      ),
      aliases: ['shuffle_random_walk_length'],
    },
    shuffleActive: {
      ...count(
        'the number of neighbors sent in a shuffle (paper: ka; iroh: shuffle_active_view_count)',
        3,
        0,
      ),
      aliases: ['shuffle_active_view_count'],
    },
    shufflePassive: {
      ...count(
        'the number of backup peers sent in a shuffle (paper: kp; iroh: shuffle_passive_view_count)',
        4,
        0,
      ),
      aliases: ['shuffle_passive_view_count'],
    },
    shuffleInterval: {
      ...duration(
        'the time between two shuffles of a node (paper: a cycle; iroh: shuffle_interval)',
        60_000,
      ),
      aliases: ['shuffle_interval'],
    },
    neighborTimeout: {
      ...duration(
        'how long to wait for the reply to a neighbor request before asking the next peer (iroh: neighbor_request_timeout)',
        500,
      ),
      aliases: ['neighbor_request_timeout'],
    },
  },
  membership: { views: 'partial' },
  kinds: KINDS,
  immutableMessages: true,
  warmUp: WARM_UP,
  description: {
    title: 'HyParView',
    citation: 'Leitão, Pereira and Rodrigues 2007',
    methods: [
      'In HyParView, each node has a small symmetric active view (its neighbors) and a larger passive view from which it replaces lost neighbors. A node notices a failure only when a write times out. For details that the paper does not specify, the model follows iroh-gossip.',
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
      repairs: 0,
      contact: node.contact(),
    };
  },

  receive(node, from, message) {
    switch (message.kind) {
      case 'join':
        return onJoin(node, from);
      case 'forward_join':
        return onForwardJoin(node, from, message);
      case 'neighbor':
        return onNeighbor(node, from, message);
      case 'disconnect':
        return onDisconnect(node, from, message.isReply);
      case 'shuffle':
        return onShuffle(node, from, message);
      case 'shuffle_reply':
        return addPassive(node, message.peers, node.state.offered);
    }
  },

  timeout(node, timer) {
    const { contact, asked, requests } = node.state;
    if (timer === 'shuffle') shuffle(node);
    else if (timer === 'join') join(node, contact);
    else if (timer === requests && asked !== undefined) onOverdue(node, asked);
  },

  unreachable: (node, peer) => onGone(node, peer, 'dead'),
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
  onNeighbor(node, newcomer, { isUrgent: true, isReply: false });
  for (const peer of node.state.active) {
    if (peer !== newcomer) forwardJoin(node, peer, newcomer, node.parameters.activeWalk);
  }
}

function forwardJoin(node: Node, peer: number, newcomer: number, ttl: number): void {
  node.send(peer, { kind: 'forward_join', newcomer, ttl }, FORWARD_JOIN_BYTES);
}

/** As in iroh, the node at the end of the walk adds the newcomer only after the newcomer has replied. */
function onForwardJoin(node: Node, from: number, { newcomer, ttl }: ForwardJoin): void {
  const next = walk(node, from, newcomer, ttl);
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

// The active view

function sendNeighbor(node: Node, peer: number, isUrgent: boolean, isReply: boolean): void {
  node.send(peer, { kind: 'neighbor', isUrgent, isReply }, NEIGHBOR_BYTES);
}

function onNeighbor(node: Node, peer: number, { isUrgent, isReply }: Omit<Neighbor, 'kind'>): void {
  const { state } = node;
  const isAccepted = isUrgent || !isFull(node) || state.active.includes(peer);
  if (isAccepted) addActive(node, peer);
  if (!isAccepted) turnAway(node, peer);
  else if (!isReply) sendNeighbor(node, peer, isUrgent, true);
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
function onDisconnect(node: Node, peer: number, isReply: boolean): void {
  if (isReply && node.state.active.includes(peer)) sendNeighbor(node, peer, false, true);
  else onGone(node, peer, 'unknown');
}

/** Handles a peer that disconnected, rejected a request, or is considered dead because a write to it timed out. */
function onGone(node: Node, peer: number, belief: Belief): void {
  const { state } = node;
  const wasNeighbor = remove(state.active, peer);
  if (belief === 'dead') remove(state.passive, peer);
  else addPassive(node, [peer]);
  if (wasNeighbor) {
    node.believe(peer, belief);
    disconnect(node, peer, belief !== 'dead');
    repair(node, peer);
  }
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

function onOverdue(node: Node, peer: number): void {
  remove(node.state.passive, peer);
  askNext(node);
}

// The passive view

function shuffle(node: Node): void {
  const { state, parameters } = node;
  node.setTimer(parameters.shuffleInterval, 'shuffle');
  state.repairs = 0;
  repair(node);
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
