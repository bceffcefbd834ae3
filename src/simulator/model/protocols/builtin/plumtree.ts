/**
 * Plumtree (Leitão, Pereira and Rodrigues, "Epidemic Broadcast Trees", 2007), as implemented by iroh-gossip, running on
 * the given graph.
 *
 * A node pushes items to its eager peers, and only announces them to its lazy peers. All peers start out eager, so the
 * first item is flooded. A node that receives a duplicate makes the sender a lazy peer. The remaining eager links form
 * a spanning tree that all sources share. If an announced item does not arrive before a timeout, the node sends GRAFT
 * to the peer that announced it. This fetches the item and makes the link eager, which repairs the tree.
 *
 * Not modeled: the expiry of ids and payloads. A node can serve every item that it has received.
 */
import type { Item, TimedNode, TimedProtocol } from '../protocol.ts';
import { varint } from './frames.ts';
import { remove } from './peer-list.ts';

/**
 * The sizes of iroh's messages in bytes, excluding the topic and framing. They assume 32-byte ids and hop counts below
 * 128.
 */
const gossipBytes = (payload: number): number => 36 + varint(payload) + payload;
const ihaveBytes = (ids: number): number => 3 + 33 * ids;
const GRAFT_BYTES = 36;
const EMPTY_GRAFT_BYTES = 4;
const PRUNE_BYTES = 2;
/** iroh writes only messages that are smaller than its DEFAULT_MAX_MESSAGE_SIZE. */
const MAX_MESSAGE_BYTES = 4096 - 1;

type Values = Readonly<
  Record<'graftTimeout' | 'graftRetry' | 'dispatchTimeout' | 'threshold', number>
>;

/** An item, and the number of hops it took to reach the node that sends or announces it. */
interface Copy {
  readonly item: Item;
  readonly hop: number;
}

interface Announcement {
  readonly peer: number;
  readonly hop: number;
}

/** An item that has been announced but has not arrived. */
interface Missing {
  /** Oldest first. */
  announcements: Announcement[];
  /** Whether `graftTimeout` is running. */
  isAwaited: boolean;
}

interface State {
  readonly eager: number[];
  readonly lazy: number[];
  readonly missing: Map<Item, Missing>;
  /** The items to announce (with IHAVE) in the next batch, each with the peers that were lazy when it arrived. */
  unsent: { readonly copy: Copy; readonly peers: readonly number[] }[];
}

type Message =
  | ({ readonly kind: 'gossip' } & Copy)
  | { readonly kind: 'ihave'; readonly copies: readonly Copy[] }
  | { readonly kind: 'graft'; readonly wanted: Copy | null }
  | { readonly kind: 'prune' };

/** A timer fires either for the next dispatch of announcements, or when the wait for an announced item expires. */
type Timer = 'dispatch' | Item;

type Node = TimedNode<State, Message, Timer, Values>;

const PRUNE: Message = { kind: 'prune' };

const duration = (description: string, value: number) =>
  ({ description, type: 'duration', default: value, minimum: 0 }) as const;

export default {
  summary:
    "iroh's protocol: a node forwards items along a tree, and announces them to its other peers",
  parameters: {
    graftTimeout: {
      ...duration(
        'how long to wait for an announced item before requesting it (with GRAFT) from the peer that announced it',
        80,
      ),
      aliases: ['graft_timeout_1'],
    },
    graftRetry: {
      ...duration(
        'how long to wait for a requested item before sending GRAFT to the next peer that announced it',
        40,
      ),
      aliases: ['graft_timeout_2'],
    },
    dispatchTimeout: {
      ...duration('how long announcements are batched before they are sent', 5),
      aliases: ['dispatch_timeout'],
    },
    threshold: {
      description:
        'a link outside the tree replaces a link of the tree if this change shortens the path from the source by at least this many hops',
      aliases: ['optimization_threshold'],
      type: 'integer',
      default: 7,
      minimum: 1,
    },
  },
  kinds: ['gossip', 'ihave', 'graft', 'prune'],
  counters: {
    eager_degree:
      'peers to which a node pushes items at the end of the run; the mean is just under 2 if the links form a tree',
  },
  immutableMessages: true,
  keepsItems: true,
  libraryLimits: {
    library: 'iroh-gossip',
    itemBytes: MAX_MESSAGE_BYTES - (gossipBytes(MAX_MESSAGE_BYTES) - MAX_MESSAGE_BYTES),
  },
  description: {
    title: 'Plumtree',
    citation: 'Leitão, Pereira and Rodrigues 2007',
    methods: [
      'Plumtree is modeled as implemented in iroh-gossip. Nodes push items along a spanning tree, and only announce the items to their other peers. The tree is built by flooding the first item.',
    ],
  },
  estimateCost: () => ({
    heap: { node: 380, peer: 4, busy: 100, link: 4, overlap: 45 },
    minCopies: 1,
    onFullViews: { bytes: 750, waiting: 8 },
  }),
  drawing: {
    edges: { name: 'eager links', of: (state) => state.eager },
    timerName: (timer) => (timer === 'dispatch' ? 'dispatch of announcements' : 'graft timeout'),
  },

  start: (node) => ({
    eager: node.neighbors(),
    lazy: [],
    missing: new Map(),
    unsent: [],
  }),

  publish: (node, item) => spread(node, { item, hop: 0 }, node.id),

  receive(node, from, message) {
    switch (message.kind) {
      case 'gossip':
        return onGossip(node, from, message);
      case 'ihave':
        return onIHave(node, from, message.copies);
      case 'graft':
        return onGraft(node, from, message.wanted);
      case 'prune':
        return makeLazy(node, from);
    }
  },

  timeout: (node, timer) => (timer === 'dispatch' ? dispatch(node) : onOverdue(node, timer)),

  unreachable({ state: { eager, lazy, missing } }, lost) {
    remove(eager, lost);
    remove(lazy, lost);
    for (const entry of missing.values())
      entry.announcements = entry.announcements.filter(({ peer }) => peer !== lost);
  },

  reachable: makeEager,

  end: (node) => node.count('eager_degree', node.state.eager.length),
} satisfies TimedProtocol<State, Message, Timer, Values>;

// Spreading

/**
 * Handles a received item. In the paper, the peer that sends the first copy of an item becomes an eager peer. iroh
 * omits that step, and so does this model.
 */
function onGossip(node: Node, from: number, { item, hop }: Copy): void {
  if (!node.deliver(item, from)) {
    prune(node, from);
    return;
  }
  spread(node, { item, hop: hop + 1 }, from);
  const { missing } = node.state;
  const entry = missing.get(item);
  if (entry === undefined) return;
  optimize(node, from, hop + 1, entry.announcements);
  missing.delete(item);
}

function spread(node: Node, copy: Copy, from: number): void {
  const { eager, lazy, unsent } = node.state;
  push(node, eager, copy, from);
  const peers = lazy.slice();
  remove(peers, from);
  if (peers.length === 0) return;
  if (unsent.length > 0) return void unsent.push({ copy, peers });
  node.setTimer(node.parameters.dispatchTimeout, 'dispatch');
  // Pushing to an empty array would reserve room for 17 entries, and most dispatches have one.
  node.state.unsent = [{ copy, peers }];
}

function push(node: Node, peers: readonly number[], { item, hop }: Copy, except = node.id): void {
  const message: Message = { kind: 'gossip', item, hop };
  const bytes = gossipBytes(node.itemBytes);
  for (const peer of peers) if (peer !== except) node.send(peer, message, bytes);
}

/** Sends each peer one IHAVE with all items that are waiting for it. */
function dispatch(node: Node): void {
  const { unsent } = node.state;
  node.state.unsent = [];
  if (unsent.length === 1) {
    announce(node, unsent[0].peers, [unsent[0].copy]);
    return;
  }
  const byPeer = new Map<number, Copy[]>();
  for (const { copy, peers } of unsent) {
    for (const peer of peers) {
      if (!byPeer.has(peer)) byPeer.set(peer, []);
      byPeer.get(peer)!.push(copy);
    }
  }
  for (const [peer, copies] of byPeer) announce(node, [peer], copies);
}

function announce(node: Node, peers: readonly number[], copies: readonly Copy[]): void {
  const message: Message = { kind: 'ihave', copies };
  for (const peer of peers) node.send(peer, message, ihaveBytes(copies.length));
}

// Repair

function onIHave(node: Node, from: number, copies: readonly Copy[]): void {
  for (const { item, hop } of copies) {
    if (node.has(item)) continue;
    const { missing } = node.state;
    const entry = missing.get(item);
    if (!entry?.isAwaited) node.setTimer(node.parameters.graftTimeout, item);
    if (entry === undefined)
      missing.set(item, { announcements: [{ peer: from, hop }], isAwaited: true });
    else {
      entry.announcements.push({ peer: from, hop });
      entry.isAwaited = true;
    }
  }
}

/**
 * Handles an announced item that has not arrived before the timeout, by sending GRAFT to the earliest announcer that
 * has not been tried yet. As in iroh, the item is not marked as awaited while the retry timer runs. An announcement
 * that arrives during that time therefore starts a second timer.
 */
function onOverdue(node: Node, item: Item): void {
  if (node.has(item)) return;
  const { missing } = node.state;
  const entry = missing.get(item);
  const oldest = entry?.announcements.shift();
  if (oldest === undefined) return void missing.delete(item);
  entry!.isAwaited = false;
  graft(node, oldest.peer, { item, hop: oldest.hop });
  node.setTimer(node.parameters.graftRetry, item);
}

function onGraft(node: Node, from: number, wanted: Copy | null): void {
  makeEager(node, from);
  if (wanted !== null && node.has(wanted.item)) push(node, [from], wanted);
}

/**
 * Shortens the tree after an item has arrived from the peer `from`. Among the announcements of that item, finds the one
 * with the lowest hop count. If that count is at least `threshold` below the hop count of the received copy, the
 * announcer becomes an eager peer and `from` becomes a lazy peer.
 */
function optimize(
  node: Node,
  from: number,
  hop: number,
  announcements: readonly Announcement[],
): void {
  if (announcements.length === 0) return;
  const best = announcements.reduce((best, next) => (next.hop < best.hop ? next : best));
  if (hop - best.hop < node.parameters.threshold || best.peer === from) return;
  graft(node, best.peer, null);
  prune(node, from);
}

// The tree

function graft(node: Node, peer: number, wanted: Copy | null): void {
  makeEager(node, peer);
  node.send(peer, { kind: 'graft', wanted }, wanted === null ? EMPTY_GRAFT_BYTES : GRAFT_BYTES);
}

function prune(node: Node, peer: number): void {
  makeLazy(node, peer);
  node.send(peer, PRUNE, PRUNE_BYTES);
}

function makeEager({ state: { eager, lazy } }: Node, peer: number): void {
  if (remove(lazy, peer) || !eager.includes(peer)) eager.push(peer);
}

function makeLazy({ state: { eager, lazy } }: Node, peer: number): void {
  if (remove(eager, peer) || !lazy.includes(peer)) lazy.push(peer);
}
