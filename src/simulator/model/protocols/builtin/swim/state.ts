/** A node's state, its messages and timers, and what it knows about a member. */
import type { Item, MembershipNode } from '../../protocol.ts';
import { ALIVE, DEAD, type Entries, incarnationIn, type Members, statusIn } from './members.ts';
import type { MembershipUpdate, ProbeKind } from './packets.ts';
import { METADATA_BYTES, type SwimValues } from './parameters.ts';
import type { Queue } from './queue.ts';

/** Stands for the item of a member that has never updated its metadata. */
export const NO_UPDATE = -1;
/** The highest (worst) value of Lifeguard's local health score. */
const WORST_HEALTH = 7;

/** A probe in progress, which is also its timer. */
export interface Probe {
  readonly kind: 'probe';
  readonly target: number;
  readonly incarnation: number;
  readonly address: number;
  readonly sequence: number;
  /**
   * How long the probe continues after the direct ping has timed out, in milliseconds. Indirect probes happen during
   * this time.
   */
  readonly rest: number;
  /** The number of helpers asked to probe indirectly; null until the direct probe times out. */
  helpers: number | null;
  nacks: number;
  isReachedByTcp: boolean;
}

/** The suspicion of a member, which is also its timer. */
export interface Suspicion {
  readonly kind: 'suspicion';
  readonly member: number;
  readonly since: number;
  /**
   * The number of members when the suspicion began, which determines its timeout. Storing the timeout instead would
   * cost a boxed number in each of up to n² suspicions.
   */
  readonly count: number;
  /** The first node that is known to suspect the member. */
  readonly accuser: number;
  /** The other nodes that suspect the member. Null once so many do that the timeout is at its minimum. */
  confirmers: readonly number[] | null;
}

/** The attempt to rejoin one seed, which is also its timer. */
export interface Rejoin {
  readonly kind: 'seed';
  readonly seed: number;
}

/** The application's state. `node.has` would not do, because it outlives a restart. */
export interface Broadcasts {
  readonly queue: Queue<Item>;
  /** A 1 for each item that the node holds, and their number. */
  held: Uint8Array;
  count: number;
}

/** The state of a node. */
export interface State {
  readonly members: Members;
  /** For each member that has updated its metadata, the item that represents its latest update. */
  readonly updates: Map<number, Item>;
  /** When each member was found to be dead or to have left. As in Serf, this outlives its entry in the list. */
  readonly goneAt: Map<number, number>;
  readonly suspicions: Map<number, Suspicion>;
  readonly queue: Queue<MembershipUpdate>;
  /** null unless items are application broadcasts. */
  readonly broadcasts: Broadcasts | null;
  /** The addresses of members, including this node, other than 0. They outlive the members' entries in the list. */
  addresses: Map<number, number> | null;
  /** The seed that the node is rejoining, and whether the next pass over the seeds is already due. */
  rejoin: Rejoin | null;
  isRejoinMissed: boolean;
  /**
   * The pings that this node has sent on behalf of other nodes (indirect probes), keyed by this node's sequence number.
   * Each entry holds the requesting node and the sequence number of that node's request.
   */
  readonly relays: Map<number, { readonly prober: number; readonly sequence: number }>;
  /** The phase offset of the node's probe and gossip tickers, in microseconds. */
  readonly phase: number;
  /** Lifeguard's local health score. 0 is healthy, and higher is worse. */
  health: number;
  sequence: number;
  probe: Probe | null;
  isTickMissed: boolean;
  isGossipDue: boolean;
  hasJoined: boolean;
  /**
   * The timer for the next periodic push-pull. When any other push-pull timer fires, it is stale and is ignored. null
   * for a node that has just joined, until its first push-pull period starts.
   */
  pushPull: Timer | null;
}

/** A node's full state, as the request or the reply of a push-pull. */
export interface PushPullMessage {
  readonly kind: 'push_pull';
  readonly entries: Entries;
  readonly updates: readonly (readonly [member: number, item: Item])[];
  readonly addresses?: readonly (readonly [member: number, address: number])[];
  readonly application?: Pick<Broadcasts, 'held' | 'count'>;
  readonly isReply: boolean;
  readonly purpose: 'periodic' | 'join' | 'reconnect' | 'rejoin';
  /** The time at which the initiator stops waiting for the reply, on the initiator's clock. */
  readonly deadline: number;
}

/** What a packet carries from the node's queues. */
export interface Cargo {
  news: readonly MembershipUpdate[] | null;
  items?: readonly Item[];
}

/** A message of a probe. */
export interface ProbeMessage extends Cargo {
  readonly kind: ProbeKind;
  readonly sequence: number;
  readonly target: number;
  /** The address at which a helper is to ping the target. Default: 0. */
  targetAddress?: number;
}

/** What nodes send each other. `to` is the address that it was sent to (default: 0). */
export type Message = { readonly to?: number } & (
  | ProbeMessage
  | ({ readonly kind: 'gossip' } & Cargo)
  | { readonly kind: 'tcp_ping' | 'tcp_ack'; readonly sequence: number }
  | PushPullMessage
);

/** What a node waits for. */
export type Timer =
  | Probe
  | Suspicion
  | Rejoin
  | { readonly kind: 'relay'; readonly sequence: number }
  | { readonly kind: 'tick' | 'gossip' | 'pushPull' | 'reconnect' | 'join' | 'rejoin' | 'prune' };

/** The node on which a handler runs. */
export type Node = MembershipNode<State, Message, Timer, SwimValues>;

/** Returns a member's status in the node's list. */
export const statusOf = ({ state }: Node, member: number): number =>
  statusIn(state.members.entries, member);
/** Returns a member's incarnation number in the node's list, or 0 if it is not listed. */
export const incarnationOf = ({ state }: Node, member: number): number =>
  incarnationIn(state.members.entries, member);
/** Returns the item that stands for a member's metadata. */
export const latestItemOf = ({ state }: Node, member: number): Item =>
  state.updates.get(member) ?? NO_UPDATE;
/** Whether a member is another node, and is neither suspect nor gone. */
export const isAlivePeer = (node: Node, member: number): boolean =>
  member !== node.id && statusOf(node, member) === ALIVE;
/** Whether a member is listed as dead or as having left. */
export const isGone = (node: Node, member: number): boolean => statusOf(node, member) >= DEAD;
/** Whether a member has been gone for so long that it gets no more gossip, and may be purged. */
export const isLongGone = (node: Node, member: number): boolean =>
  member !== node.id &&
  isGone(node, member) &&
  node.now - node.state.goneAt.get(member)! > node.parameters.gossipToDead;

/** Returns the number of members that are alive or suspect, including the node itself (memberlist's NumMembers). */
export function countLiving(node: Node): number {
  let living = node.state.members.length;
  for (const member of node.state.goneAt.keys()) if (isGone(node, member)) living--;
  return living;
}

/** Returns the address that the node has for a member. */
export const listedAddress = ({ state }: Node, member: number): number =>
  state.addresses?.get(member) ?? 0;

/** Whether a member now runs under another name than it had at this address. Accusing that name is no false alarm. */
export const isFormerName = (node: Node, member: number, address: number): boolean =>
  node.parameters.randomNames && address !== node.addressOf(member);

/** Addresses a message. Most runs have no address but 0, so messages and updates leave that out. */
export const addressed = (message: Message, to: number): Message =>
  to === 0 ? message : { ...message, to };

/** Adds the member's address to an update. */
export const atAddress = (news: MembershipUpdate, address: number): MembershipUpdate =>
  address === 0 ? news : { ...news, address };

/** Returns the size of a member's metadata, in bytes. */
export const metadataBytes = (node: Node): number =>
  node.parameters.broadcasts ? METADATA_BYTES : node.itemBytes;

/**
 * Returns the time until a periodic timer's next tick, in milliseconds. Ticks always fall on multiples of `interval`,
 * shifted by `phase`, even after the node has been paused.
 */
export function untilTick(now: number, phase: number, interval: number): number {
  const period = Math.round(interval * 1000);
  return (period - ((Math.round(now * 1000) + phase) % period)) / 1000;
}

/** Adds to Lifeguard's local health score, within its bounds. */
export function changeHealth({ state, parameters }: Node, change: number): void {
  if (parameters.lifeguard)
    state.health = Math.max(0, Math.min(WORST_HEALTH, state.health + change));
}
