/**
 * Gossipsub 1.1 plus IDONTWANT from 1.2, as implemented by go-libp2p-pubsub, for one topic and without scoring.
 *
 * A node forwards items to a small subset of its peers, called its mesh. At each heartbeat it uses GRAFT and PRUNE to
 * keep the mesh size near d, and announces its recent items to some other peers with IHAVE. A peer that lacks an
 * announced item pulls it with IWANT.
 *
 * Not modeled: scoring, opportunistic grafting, peer exchange, direct peers, fanout, spam protection limits, the expiry
 * of the seen cache, and the validation queue.
 */
import type { Item, TimedNode, TimedProtocol } from '../protocol.ts';
import {
  answerBytes,
  GO_LIMITS,
  GRAFT_BYTES,
  ihaveBytes,
  messageBytes,
  PRUNE_BYTES,
  SUBSCRIBE_BYTES,
  wantBytes,
} from './frames.ts';
import { remove } from './peer-list.ts';

/** How long a pruned link must wait before it can be grafted again, in milliseconds. */
const BACKOFF_MS = 60_000;
/**
 * Every `BACKOFF_SWEEP_HEARTBEATS` heartbeats, a node removes the backoffs that expired more than `BACKOFF_SLACK_MS`
 * ago.
 */
const BACKOFF_SWEEP_HEARTBEATS = 15;
const BACKOFF_SLACK_MS = 2000;
/**
 * An IHAVE lists the items received during the last `GOSSIP_WINDOWS` heartbeat intervals. `GOSSIP_FACTOR` is the
 * minimum fraction of a node's non-mesh peers that receive the IHAVE.
 */
const GOSSIP_WINDOWS = 3;
const GOSSIP_FACTOR = 0.25;
/** The maximum number of times that a peer can pull the same item. */
const RETRANSMISSIONS = 3;
/**
 * IDONTWANT is sent for payloads of at least `IDONTWANT_THRESHOLD` bytes, and expires after `IDONTWANT_HEARTBEATS`
 * heartbeats.
 */
const IDONTWANT_THRESHOLD = 1024;
const IDONTWANT_HEARTBEATS = 3;

type Values = Readonly<
  Record<
    | 'd'
    | 'dLow'
    | 'dHigh'
    | 'dOut'
    | 'dLazy'
    | 'heartbeat'
    | 'windows'
    | 'validate'
    | 'outboundQueue',
    number
  > &
    Record<'floodPublish' | 'idontwant', boolean>
>;

interface State {
  /** The neighbors that the node is currently connected to. */
  readonly peers: Set<number>;
  readonly mesh: number[];
  /** The peers outside the mesh. Null if `peers` or `mesh` has changed since they were listed. */
  others: readonly number[] | null;
  /** Whether the latest heartbeat found nothing to repair in the mesh, and the mesh has not changed since. */
  isMeshSound: boolean;
  /** The time at which each peer's backoff expires. */
  readonly backoff: Map<number, number>;
  /** The message cache of recent items, oldest first, and the window in which each of them was cached. */
  readonly cache: Item[];
  readonly cachedIn: number[];
  /** The window of the latest cached item. With it, an idle heartbeat need not read the cache, which is slow. */
  lastCachedIn: number;
  /** For each cached item that peers have pulled with IWANT, those peers, with one entry per pull. */
  readonly pulls: Map<Item, number[]>;
  /** For each item that is being validated, the peers that have sent a copy. */
  readonly validating: Map<Item, number[]>;
  /**
   * For each item, maps every peer that sent IDONTWANT to the window (heartbeat interval) in which the IDONTWANT
   * arrived.
   */
  readonly unwanted: Map<Item, Map<number, number>>;
  /** The index of the current window. Each heartbeat starts a new window. */
  window: number;
}

/**
 * A message that carries an item is represented by just the item's number. Statistics count it under `message`, the
 * first entry of the protocol's `kinds`.
 */
type Message =
  | Item
  | { readonly kind: 'ihave' | 'iwant' | 'answer'; readonly items: readonly Item[] }
  | { readonly kind: 'idontwant'; readonly item: Item }
  | { readonly kind: 'graft' | 'prune' | 'subscribe' };

/** A timer fires either for the next heartbeat, or when an item's validation finishes. */
type Timer = 'heartbeat' | Item;

type Node = TimedNode<State, Message, Timer, Values>;

const count = (description: string, value: number, minimum = 0) =>
  ({ description, type: 'integer', default: value, minimum }) as const;

export default {
  summary:
    "libp2p's protocol: a node forwards items to a mesh of peers, and announces the items to other peers",
  parameters: {
    d: {
      ...count(
        'the target size of the mesh; dLow, dHigh and dOut are derived from this value unless you set them',
        6,
      ),
      aliases: ['D', 'mesh_n'],
    },
    dLow: {
      ...count(
        'if the mesh has fewer peers than this, the node adds peers until the mesh has the target size "d"',
        5,
      ),
      aliases: ['Dlo', 'D_low', 'mesh_n_low'],
    },
    dHigh: {
      ...count(
        'if the mesh has this many peers or more, the node removes peers until the mesh has the target size "d"',
        12,
      ),
      aliases: ['Dhi', 'D_high', 'mesh_n_high'],
    },
    dOut: {
      ...count('the minimum number of outbound peers (peers that the node dialed) in the mesh', 2),
      aliases: ['Dout', 'D_out', 'mesh_outbound_min'],
    },
    dLazy: {
      ...count('the minimum number of peers that receive IHAVE at each heartbeat', 6),
      aliases: ['Dlazy', 'D_lazy', 'gossip_lazy'],
    },
    heartbeat: {
      description: 'the time between two heartbeats',
      aliases: ['HeartbeatInterval', 'heartbeat_interval'],
      type: 'duration',
      default: 1000,
      minimum: 1,
    },
    windows: {
      ...count(
        'the number of heartbeats for which a node caches an item, so that peers can pull it with IWANT',
        5,
        GOSSIP_WINDOWS,
      ),
      aliases: ['HistoryLength', 'history_length', 'mcache_len'],
    },
    floodPublish: {
      description: 'whether the source sends an item to all its peers, instead of only to its mesh',
      aliases: ['FloodPublish', 'flood_publish'],
      type: 'boolean',
      default: false,
    },
    idontwant: {
      description:
        'whether a node that receives an item of 1KiB or more immediately asks its mesh peers not to send another copy',
      type: 'boolean',
      default: true,
    },
    validate: {
      description:
        'the time a node spends validating an item before delivering and forwarding the item',
      type: 'duration',
      default: 0,
      minimum: 0,
    },
    outboundQueue: count(
      'the maximum number of frames queued for a peer; further frames are dropped. With 0, the queue is unlimited and IDONTWANT is not sent ahead of other frames',
      32,
    ),
  },
  presets: { default: {}, ethereum: { d: 8, dLow: 6, heartbeat: 700, windows: 6 } },
  warmUp: 90_000,
  kinds: ['message', 'ihave', 'iwant', 'answer', 'idontwant', 'graft', 'prune', 'subscribe'],
  counters: {
    mesh_degree: "peers in a node's mesh at the end of the run",
    pulled_items: 'items that a node first received by pulling them with IWANT',
    dropped_frames: 'frames that a node dropped because the outbound queue to a peer was full',
  },
  immutableMessages: true,
  keepsItems: true,
  libraryLimits: GO_LIMITS,
  description: {
    title: 'GossipSub',
    citation: 'Vyzovitis, Napora, McCormick, Dias and Psaras 2020',
    methods: [
      'GossipSub is modeled as version 1.1 plus the IDONTWANT message of version 1.2, for one topic and without peer scoring.',
      'The cache of seen items never expires, so a late copy always counts as a duplicate.',
      {
        text: 'Validation delays each item by a fixed time at each node that receives it. A node validates any number of items at once, so validation never queues or drops an item.',
        when: { validate: true },
      },
    ],
    outcomes: {
      dropped_frames: {
        warning: 'outbound queues overflowed, and nodes dropped frames instead of sending them',
      },
    },
  },
  estimateCost: ({ dLow, dHigh, windows, heartbeat }) => ({
    heap: { node: 1050, peer: 20, busy: 60, item: 90, overlap: 25 },
    cacheTime: (windows - 1) * heartbeat,
    minCopies: Math.max(1, dLow - 1),
    maxCopies: dHigh,
    onFullViews: { bytes: 160, waiting: 0 },
  }),
  drawing: {
    edges: { name: 'mesh', of: (state) => state.mesh },
    timerName: (timer) => (timer === 'heartbeat' ? timer : 'validation'),
  },
  settle,

  start(node) {
    node.setTimer(node.random() * node.parameters.heartbeat, 'heartbeat');
    const peers = new Set(node.neighbors());
    // At time 0, the connections count as already established. If `start` is called later, the node has restarted. It
    // opens new connections, so it must subscribe again.
    if (node.now > 0) for (const peer of peers) node.send(peer, SUBSCRIBE, SUBSCRIBE_BYTES);
    return {
      peers,
      mesh: [],
      others: null,
      isMeshSound: false,
      backoff: new Map(),
      cache: [],
      cachedIn: [],
      lastCachedIn: -1 - node.parameters.windows,
      pulls: new Map(),
      validating: new Map(),
      unwanted: new Map(),
      window: 0,
    };
  },

  publish(node, item) {
    const { peers, mesh } = node.state;
    forward(node, item, node.parameters.floodPublish ? [...peers] : mesh, node.id);
  },

  receive(node, from, message) {
    if (typeof message === 'number') return onItem(node, from, message);
    switch (message.kind) {
      case 'ihave':
        return onIHave(node, from, message.items);
      case 'iwant':
        return onIWant(node, from, message.items);
      case 'answer':
        return onAnswer(node, from, message.items);
      case 'idontwant':
        return onIDontWant(node, from, message.item);
      case 'graft':
        return onGraft(node, from);
      case 'prune':
        return backOff(node, from);
      case 'subscribe':
        // SUBSCRIBE means that the sender has opened a new connection. Any mesh link to the sender ended with the old
        // connection, so remove it.
        setInMesh(node.state, from, false);
    }
  },

  timeout: (node, timer) => (timer === 'heartbeat' ? heartbeat(node) : onValidated(node, timer)),

  // As in go-libp2p-pubsub, a peer's backoff is kept when the connection to the peer is lost.
  unreachable({ state }, peer) {
    state.peers.delete(peer);
    setInMesh(state, peer, false);
  },

  reachable(node, peer) {
    if (node.state.peers.has(peer)) return;
    node.state.peers.add(peer);
    node.state.others = null;
    node.send(peer, SUBSCRIBE, SUBSCRIBE_BYTES);
  },

  end: (node) => node.count('mesh_degree', node.state.mesh.length),
} satisfies TimedProtocol<State, Message, Timer, Values>;

const SUBSCRIBE: Message = { kind: 'subscribe' };

/**
 * Fills in `dLow`, `dHigh` and `dOut` if the user did not set them. They are computed from `d`, with the same ratios as
 * in the presets. A computed `dOut` stays below half of `d`, because the Go library rejects exactly half.
 *
 * Returns an error message for values that the specification forbids. As an exception, dOut=0 is always allowed, so
 * that `d` can be 1.
 */
function settle(values: Values, given: ReadonlySet<keyof Values>): Values | string {
  const { d } = values;
  let { dLow, dHigh, dOut } = values;
  if (!given.has('dLow')) dLow = Math.round(0.75 * d);
  if (!given.has('dHigh')) dHigh = Math.min(Math.max(dHigh, Math.ceil(1.5 * d)), 2 * d);
  const half = Math.floor(d / 2);
  const maxOut = Math.max(0, Math.min(dLow - 1, half));
  if (!given.has('dOut')) dOut = Math.min(dOut, maxOut, Math.max(0, half - 1));

  const fix = 'or omit the parameter so that it is derived from "d"';
  if (dLow > d) return `dLow=${dLow} is above d=${d}: use at most ${d}, ${fix}`;
  if (dHigh < d) return `dHigh=${dHigh} is below d=${d}: use at least ${d}, ${fix}`;
  if (dOut > maxOut) {
    return `dOut=${dOut} must be below dLow=${dLow} and at most half of d=${d}: use at most ${maxOut}, ${fix}`;
  }
  return { ...values, dLow, dHigh, dOut };
}

// The outbound queue

/**
 * Returns whether a frame fits into a peer's outbound queue, and counts the frame as dropped if it does not. The frame
 * currently being written no longer occupies the queue. GRAFT and PRUNE bypass this check, because the Go library
 * retries them until they fit.
 */
function admit(node: Node, peer: number): boolean {
  const { outboundQueue } = node.parameters;
  if (outboundQueue === 0 || node.backlog(peer) <= outboundQueue) return true;
  node.count('dropped_frames');
  return false;
}

// Items

const isValidating = (node: Node, item: Item): boolean =>
  node.parameters.validate > 0 && node.state.validating.has(item);
const hasSeen = (node: Node, item: Item): boolean => node.has(item) || isValidating(node, item);
const usesIDontWant = ({ parameters, itemBytes }: Node): boolean =>
  parameters.idontwant && itemBytes >= IDONTWANT_THRESHOLD;

function onItem(node: Node, from: number, item: Item): void {
  if (node.has(item)) return void node.deliver(item, from);
  const { mesh, validating } = node.state;
  const { validate, outboundQueue } = node.parameters;
  if (isValidating(node, item)) return void validating.get(item)!.push(from);

  if (usesIDontWant(node)) {
    const message: Message = { kind: 'idontwant', item };
    for (const peer of mesh) {
      if (peer === from || !admit(node, peer)) continue;
      if (outboundQueue === 0) node.send(peer, message, wantBytes(1));
      else node.sendUrgent(peer, message, wantBytes(1));
    }
  }
  if (validate === 0) accept(node, item, [from]);
  else {
    validating.set(item, [from]);
    node.setTimer(validate, item);
  }
}

function onValidated(node: Node, item: Item): void {
  const { validating } = node.state;
  accept(node, item, validating.get(item)!);
  validating.delete(item);
}

/**
 * Delivers and forwards a validated item. As in the Go library, the item is even forwarded to peers that sent a
 * duplicate of it while it was being validated.
 */
function accept(node: Node, item: Item, senders: readonly number[]): void {
  for (const sender of senders) node.deliver(item, sender);
  forward(node, item, node.state.mesh, senders[0]);
}

function forward(node: Node, item: Item, peers: readonly number[], from: number): void {
  const { cache, cachedIn, unwanted, window } = node.state;
  // In a live run, one of several sources can receive an item before it publishes the item itself.
  if (!cache.includes(item)) {
    cache.push(item);
    cachedIn.push(window);
    node.state.lastCachedIn = window;
  }
  const unwilling = usesIDontWant(node) ? unwanted.get(item) : undefined;
  const bytes = messageBytes(node.itemBytes);
  for (const peer of peers)
    if (peer !== from && !unwilling?.has(peer) && admit(node, peer)) node.send(peer, item, bytes);
}

function onIDontWant({ state: { unwanted, window } }: Node, from: number, item: Item): void {
  unwanted.set(item, (unwanted.get(item) ?? new Map()).set(from, window));
}

// Gossip

/** Returns how many of the cached items are at least `age` windows old. */
function countOlder({ cachedIn, window }: State, age: number): number {
  let count = 0;
  while (count < cachedIn.length && window - cachedIn[count] >= age) count++;
  return count;
}

function emitGossip(node: Node): void {
  const { peers, mesh, cache, window, lastCachedIn } = node.state;
  if (window - lastCachedIn >= GOSSIP_WINDOWS) return;
  const items = cache.slice(countOlder(node.state, GOSSIP_WINDOWS));
  node.state.others ??= [...peers].filter((peer) => !mesh.includes(peer));
  const { others } = node.state;
  const targets = Math.max(node.parameters.dLazy, Math.floor(GOSSIP_FACTOR * others.length));
  const bytes = ihaveBytes(items.length);
  const message: Message = { kind: 'ihave', items };
  for (const peer of node.sample(others, targets))
    if (admit(node, peer)) node.send(peer, message, bytes);
}

/**
 * As in the Go library, a node does not track its pending requests, so it sends IWANT to every peer that announces a
 * missing item.
 */
function onIHave(node: Node, from: number, announced: readonly Item[]): void {
  if (announced.every((item) => hasSeen(node, item)) || !admit(node, from)) return;
  const items = announced.filter((item) => !hasSeen(node, item));
  node.send(from, { kind: 'iwant', items }, wantBytes(items.length));
}

function onIWant(node: Node, from: number, wanted: readonly Item[]): void {
  const { cache, pulls, unwanted } = node.state;
  const items: Item[] = [];
  for (const item of wanted) {
    if (!cache.includes(item) || unwanted.get(item)?.has(from)) continue;
    const pulledBy = pulls.get(item) ?? [];
    if (pulledBy.filter((peer) => peer === from).length >= RETRANSMISSIONS) continue;
    pulls.set(item, [...pulledBy, from]);
    items.push(item);
  }
  if (items.length === 0 || !admit(node, from)) return;
  node.send(from, { kind: 'answer', items }, answerBytes(node.itemBytes, items.length));
}

function onAnswer(node: Node, from: number, items: readonly Item[]): void {
  for (const item of items) {
    if (!hasSeen(node, item)) node.count('pulled_items');
    onItem(node, from, item);
  }
}

// The mesh

function setInMesh(state: State, peer: number, isInMesh: boolean): void {
  if (isInMesh) state.mesh.push(peer);
  else remove(state.mesh, peer);
  state.others = null;
  state.isMeshSound = false;
}

function onGraft(node: Node, from: number): void {
  const { peers, mesh, backoff } = node.state;
  if (mesh.includes(from) || !peers.has(from)) return;
  const isBackingOff = node.now < (backoff.get(from) ?? 0);
  const isFull = mesh.length >= node.parameters.dHigh && !node.hasDialed(from);
  if (isBackingOff || isFull) prune(node, from);
  else setInMesh(node.state, from, true);
}

/** Grafts up to `wanted` random peers that are outside the mesh and not in backoff. */
function graft(node: Node, wanted: number, isFit = (_peer: number) => true): void {
  const { peers, mesh, backoff } = node.state;
  const candidates = [...peers].filter(
    (peer) => !mesh.includes(peer) && !backoff.has(peer) && isFit(peer),
  );
  for (const peer of node.sample(candidates, wanted)) {
    setInMesh(node.state, peer, true);
    node.send(peer, { kind: 'graft' }, GRAFT_BYTES);
  }
}

function prune(node: Node, peer: number): void {
  backOff(node, peer);
  node.send(peer, { kind: 'prune' }, PRUNE_BYTES);
}

function backOff({ state, now }: Node, peer: number): void {
  setInMesh(state, peer, false);
  state.backoff.set(peer, now + BACKOFF_MS);
}

function maintainMesh(node: Node): void {
  const { mesh } = node.state;
  const { d, dLow, dHigh, dOut } = node.parameters;
  const isOutbound = (peer: number) => node.hasDialed(peer);

  if (mesh.length < dLow) graft(node, d - mesh.length);
  if (mesh.length >= dHigh) {
    const shuffled = node.sample(mesh, mesh.length);
    const outboundFirst = new Set([...shuffled.filter(isOutbound).slice(0, dOut), ...shuffled]);
    for (const peer of [...outboundFirst].slice(d)) prune(node, peer);
  }
  if (mesh.length >= dLow) {
    let lacking = dOut;
    for (const peer of mesh) if (lacking > 0 && isOutbound(peer)) lacking--;
    if (lacking > 0) graft(node, lacking, isOutbound);
    else node.state.isMeshSound = mesh.length < dHigh;
  }
}

// The heartbeat

function heartbeat(node: Node): void {
  const { backoff, window, isMeshSound } = node.state;
  if ((window + 1) % BACKOFF_SWEEP_HEARTBEATS === 0) {
    for (const [peer, end] of backoff) if (end + BACKOFF_SLACK_MS < node.now) backoff.delete(peer);
  }
  if (!isMeshSound) maintainMesh(node);
  emitGossip(node);
  openWindow(node);
  node.setTimer(node.parameters.heartbeat, 'heartbeat');
}

function openWindow(node: Node): void {
  const { state, parameters } = node;
  const { cache, cachedIn, pulls, unwanted } = state;
  const window = ++state.window;
  const isEmpty = window - state.lastCachedIn > parameters.windows;
  const expired = isEmpty ? 0 : countOlder(state, parameters.windows);
  if (expired > 0) {
    cachedIn.splice(0, expired);
    const items = cache.splice(0, expired);
    if (pulls.size > 0) for (const item of items) pulls.delete(item);
  }
  if (!usesIDontWant(node)) return;
  for (const [item, peers] of unwanted) {
    for (const [peer, since] of peers)
      if (window - since >= IDONTWANT_HEARTBEATS) peers.delete(peer);
    if (peers.size === 0) unwanted.delete(item);
  }
}
