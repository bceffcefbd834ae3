/**
 * SWIM (Das, Gupta and Motivala, 2002) with Lifeguard (Dadgar, Phillips and Currey, 2018), as implemented by
 * hashicorp/memberlist 0.7, plus the reconnect attempts that Serf adds.
 *
 * A node probes one member at a time: first directly, then through other members (helpers) and over TCP. If the probe
 * fails, the node gossips that the member is suspect. The member either refutes the suspicion with a higher incarnation
 * number or is declared dead. Membership updates are piggybacked on probes and sent in rounds of gossip. Periodically,
 * two nodes exchange their full member lists, which repairs whatever gossip missed. With Lifeguard, a node that may be
 * unhealthy itself probes more slowly, and a suspicion lasts longer unless other nodes confirm it.
 *
 * A node that leaves gossips its own death. The others take that as a leave rather than a failure: they stop gossiping
 * to the node at once, and do not reconnect to it.
 *
 * Publishing an item means updating the metadata of the publishing node. A newer update replaces an older update, so a
 * node that receives the newer update first never delivers the older item.
 *
 * Not modeled: compression, encryption, application broadcasts, and the limit on the inbound queue.
 */
import { type Item, log, type MembershipNode, type MembershipProtocol } from '../../protocol.ts';
import { DESCRIPTION } from './description.ts';
import {
  ALIVE,
  chooseMembers,
  createMembers,
  DEAD,
  type Entries,
  incarnationIn,
  LEFT,
  type Members,
  nextMember,
  restartPass,
  SUSPECT,
  statusIn,
  UNLISTED,
  updateMember,
} from './members.ts';
import {
  accusationBytes,
  aliveBytes,
  BUDGET,
  BUNDLE,
  CHECKSUM,
  COORDINATE_BYTES,
  createQueue,
  enqueue,
  fillDatagram,
  listBytes,
  type MembershipUpdate,
  PART,
  type ProbeKind,
  probeBytes,
  type UpdateQueue,
} from './packets.ts';
import { SETTINGS, type SwimValues } from './parameters.ts';

/**
 * `WORST_HEALTH` is the highest (worst) value of Lifeguard's local health score. `UNCONFIRMED_TIMEOUT_MULT` multiplies
 * the minimum suspicion timeout as long as no other node has confirmed the suspicion.
 */
const WORST_HEALTH = 7;
const UNCONFIRMED_TIMEOUT_MULT = 6;
/** Consul's retry_interval: the time between two attempts to join, in milliseconds. */
const JOIN_RETRY_MS = 30_000;
/**
 * The sequence number at which the initial nodes start counting. These nodes represent a cluster that has already been
 * running for some minutes, so their sequence numbers are large enough to take 3 bytes when encoded.
 */
const OLD_SEQUENCE = 256;
/**
 * The key (`slot`) under which a node queues its refutation of a suspicion about itself. Every other update is queued
 * under the index of the member that it is about.
 */
const REFUTATION = -1;
const NO_UPDATE = -1;
/** The belief that each status stands for. */
const BELIEFS = ['unknown', 'alive', 'suspect', 'dead', 'left'] as const;
const NOBODY: readonly number[] = [];

interface Probe {
  readonly kind: 'probe';
  readonly target: number;
  readonly incarnation: number;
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

interface Suspicion {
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

interface State {
  readonly members: Members;
  /** For each member that has updated its metadata, the item that represents its latest update. */
  readonly updates: Map<number, Item>;
  /** When each member was found to be dead or to have left. As in Serf, this outlives its entry in the list. */
  readonly goneAt: Map<number, number>;
  readonly suspicions: Map<number, Suspicion>;
  readonly queue: UpdateQueue;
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

interface PushPullMessage {
  readonly kind: 'push_pull';
  readonly entries: Entries;
  readonly updates: readonly (readonly [member: number, item: Item])[];
  readonly isReply: boolean;
  readonly purpose: 'periodic' | 'join' | 'reconnect';
  /** The time at which the initiator stops waiting for the reply, on the initiator's clock. */
  readonly deadline: number;
}

type Message =
  | {
      readonly kind: ProbeKind;
      readonly sequence: number;
      readonly target: number;
      readonly news: readonly MembershipUpdate[] | null;
    }
  | { readonly kind: 'gossip'; readonly news: readonly MembershipUpdate[] }
  | { readonly kind: 'tcp_ping' | 'tcp_ack'; readonly sequence: number }
  | PushPullMessage;

type Timer =
  | Probe
  | Suspicion
  | { readonly kind: 'relay'; readonly sequence: number }
  | { readonly kind: 'tick' | 'gossip' | 'pushPull' | 'reconnect' | 'join' };

type Node = MembershipNode<State, Message, Timer, SwimValues>;

const TICK: Timer = { kind: 'tick' };
const GOSSIP: Timer = { kind: 'gossip' };

export default {
  summary:
    "memberlist's protocol: a node probes the other members in turn, and gossips about who is alive",
  ...SETTINGS,
  membership: { views: 'full', bytesPerMember: 6, supersedes: true },
  kinds: ['ping', 'ack', 'ping_req', 'nack', 'gossip', 'tcp_ping', 'tcp_ack', 'push_pull'],
  immutableMessages: true,
  description: DESCRIPTION,
  estimateCost: ({ probeInterval }) => ({
    heap: { node: 1700 },
    minCopies: 1,
    probeInterval,
    calmBytesPerMember: 3,
  }),

  start(node) {
    const { probeInterval, gossipInterval, pushPullInterval, reconnectInterval } = node.parameters;
    const known = node.neighbors();
    const hasJoined = known.length > 0;
    known.push(node.id);
    const members = createMembers(node, node.nodeCount, known);
    // The tickers start with the process. For the initial nodes, that was at some unknown time in the past.
    const isNew = !hasJoined && node.now > 0 && !node.parameters.hasRandomPhases;
    const phase = isNew
      ? -Math.round(node.now * 1000)
      : Math.floor(node.random() * 1000 * Math.max(probeInterval, gossipInterval));
    const pushPull: Timer = { kind: 'pushPull' };
    const wait = node.random() * pushPullPeriod(pushPullInterval, members.length);
    node.setTimer(untilTick(node.now, phase, probeInterval), TICK);
    // Each initial node starts at a random point of its push-pull period, as in a long-running cluster, and does a
    // push-pull after `wait`. A node that joins later only starts its first period after `wait`.
    if (pushPullInterval > 0) node.setTimer(wait, pushPull);
    if (reconnectInterval > 0)
      node.setTimer(node.random() * reconnectInterval, { kind: 'reconnect' });
    if (!hasJoined) node.setTimer(0, { kind: 'join' });
    return {
      members,
      updates: new Map(),
      goneAt: new Map(),
      suspicions: new Map(),
      queue: createQueue(),
      relays: new Map(),
      phase,
      health: 0,
      sequence: hasJoined ? OLD_SEQUENCE : 0,
      probe: null,
      isTickMissed: false,
      isGossipDue: false,
      hasJoined,
      pushPull: hasJoined ? pushPull : null,
    };
  },

  publish(node, item) {
    node.state.updates.set(node.id, item);
    announce(node, node.id, incarnationOf(node, node.id) + 1);
  },

  receive(node, from, message) {
    if (message.kind === 'push_pull') return onPushPull(node, from, message);
    switch (message.kind) {
      case 'ping':
        sendProbe(
          node,
          from,
          'ack',
          message.sequence,
          from,
          node.parameters.coordinates ? COORDINATE_BYTES : 0,
        );
        break;
      case 'ack':
        onAck(node, message.sequence);
        break;
      case 'ping_req':
        onPingRequest(node, from, message.sequence, message.target);
        break;
      case 'nack':
        if (node.state.probe?.sequence === message.sequence) node.state.probe.nacks++;
        break;
      case 'tcp_ping':
        return node.send(
          from,
          { ...message, kind: 'tcp_ack' },
          probeBytes('ack', message.sequence),
        );
      case 'tcp_ack':
        if (node.state.probe?.sequence === message.sequence) node.state.probe.isReachedByTcp = true;
        return;
    }
    if (message.news !== null) for (const news of message.news) onGossip(node, from, news);
  },

  leave(node) {
    const { id: member, state } = node;
    const incarnation = incarnationOf(node, member);
    updateMember(node, state.members, member, LEFT, incarnation);
    spread(node, { status: LEFT, member, incarnation, detail: member });
  },

  timeout(node, timer) {
    switch (timer.kind) {
      case 'tick':
        return onTick(node);
      case 'probe':
        return onProbeTimer(node, timer);
      case 'relay':
        return onRelayTimeout(node, timer.sequence);
      case 'suspicion':
        return onSuspicionTimeout(node, timer);
      case 'gossip':
        return gossip(node);
      case 'pushPull':
        return onPushPullTimer(node, timer);
      case 'reconnect':
        return reconnect(node, timer);
      case 'join':
        return join(node, timer);
    }
  },
} satisfies MembershipProtocol<State, Message, Timer, SwimValues>;

const statusOf = ({ state }: Node, member: number): number =>
  statusIn(state.members.entries, member);
const incarnationOf = ({ state }: Node, member: number): number =>
  incarnationIn(state.members.entries, member);
const latestItemOf = ({ state }: Node, member: number): Item =>
  state.updates.get(member) ?? NO_UPDATE;
const isAlivePeer = (node: Node, member: number): boolean =>
  member !== node.id && statusOf(node, member) === ALIVE;
const isGone = (node: Node, member: number): boolean => statusOf(node, member) >= DEAD;
const isLongGone = (node: Node, member: number): boolean =>
  member !== node.id &&
  isGone(node, member) &&
  node.now - node.state.goneAt.get(member)! > node.parameters.gossipToDead;

/**
 * Returns the time until a periodic timer's next tick, in milliseconds. Ticks always fall on multiples of `interval`,
 * shifted by `phase`, even after the node has been paused.
 */
function untilTick(now: number, phase: number, interval: number): number {
  const period = Math.round(interval * 1000);
  return (period - ((Math.round(now * 1000) + phase) % period)) / 1000;
}

function changeHealth({ state, parameters }: Node, change: number): void {
  if (parameters.lifeguard)
    state.health = Math.max(0, Math.min(WORST_HEALTH, state.health + change));
}

// Probing

function onTick(node: Node): void {
  const { state } = node;
  node.setTimer(untilTick(node.now, state.phase, node.parameters.probeInterval), TICK);
  if (state.probe === null) beginProbe(node);
  else state.isTickMissed = true;
}

function nextTarget(node: Node): number | undefined {
  const { members } = node.state;
  for (let passes = 0; passes < 2; passes++) {
    while (members.cursor < members.length) {
      const member = nextMember(node, members);
      if (member !== node.id && !isGone(node, member)) return member;
    }
    restartPass(members, (member) => isLongGone(node, member));
  }
  return undefined;
}

function beginProbe(node: Node): void {
  const { state, parameters } = node;
  const target = nextTarget(node);
  if (target === undefined) return;
  const [sequence, incarnation] = [++state.sequence, incarnationOf(node, target)];
  // Add one microsecond, so that a deadline that coincides with a tick fires after that tick.
  const deadline = (state.health + 1) * parameters.probeInterval + 0.001;
  const timeout = Math.min(parameters.probeTimeout, deadline);
  const rest = deadline - timeout;
  state.probe = {
    kind: 'probe',
    target,
    incarnation,
    sequence,
    rest,
    helpers: null,
    nacks: 0,
    isReachedByTcp: false,
  };
  node.setTimer(timeout, state.probe);
  if (!parameters.lifeguard || statusOf(node, target) !== SUSPECT) {
    sendProbe(node, target, 'ping', sequence);
    return;
  }
  const news = [{ status: SUSPECT, member: target, incarnation, detail: node.id }];
  const parts = probeBytes('ping', sequence) + accusationBytes(incarnation) + 2 * PART;
  node.sendDatagram(target, { kind: 'ping', sequence, target, news }, BUNDLE + parts + CHECKSUM);
}

function onProbeTimer(node: Node, probe: Probe): void {
  if (probe !== node.state.probe) return;
  if (probe.helpers === null) askHelpers(node, probe);
  else if (probe.isReachedByTcp) endProbe(node, -1);
  else {
    const { target, incarnation, helpers, nacks } = probe;
    node.accuse(target);
    // Use the target's incarnation number from when the probe started. If the target has refuted a suspicion since
    // then, its incarnation number is now higher, and `onSuspect` ignores this suspicion as stale.
    onSuspect(node, { status: SUSPECT, member: target, incarnation, detail: node.id });
    endProbe(node, helpers === 0 ? 1 : helpers - nacks);
  }
}

function askHelpers(node: Node, probe: Probe): void {
  const { target, sequence } = probe;
  const { indirectChecks, tcpFallback } = node.parameters;
  const isHelper = (member: number) => member !== target && isAlivePeer(node, member);
  const helpers = chooseMembers(node, node.state.members, indirectChecks, isHelper);
  for (const helper of helpers) sendProbe(node, helper, 'ping_req', sequence, target);
  if (tcpFallback) node.dial(target, { kind: 'tcp_ping', sequence }, probeBytes('ping', sequence));
  probe.helpers = helpers.length;
  node.setTimer(probe.rest, probe);
}

function endProbe(node: Node, change: number): void {
  const { state } = node;
  changeHealth(node, change);
  state.probe = null;
  if (state.isTickMissed) beginProbe(node);
  state.isTickMissed = false;
}

function onPingRequest(node: Node, prober: number, sequence: number, target: number): void {
  const relaySequence = ++node.state.sequence;
  node.state.relays.set(relaySequence, { prober, sequence });
  node.setTimer(node.parameters.probeTimeout, { kind: 'relay', sequence: relaySequence });
  sendProbe(node, target, 'ping', relaySequence);
}

function onAck(node: Node, sequence: number): void {
  if (node.state.probe?.sequence === sequence) endProbe(node, -1);
  else endRelay(node, sequence, 'ack');
}

function onRelayTimeout(node: Node, sequence: number): void {
  if (node.parameters.lifeguard) endRelay(node, sequence, 'nack');
  else node.state.relays.delete(sequence);
}

function endRelay(node: Node, sequence: number, answer: 'ack' | 'nack'): void {
  const relay = node.state.relays.get(sequence);
  if (relay === undefined) return;
  node.state.relays.delete(sequence);
  sendProbe(node, relay.prober, answer, relay.sequence);
}

// Spreading updates

function spread(node: Node, news: MembershipUpdate, slot = news.member): void {
  const { status, incarnation } = news;
  const bytes =
    status === ALIVE ? aliveBytes(incarnation, node.itemBytes) : accusationBytes(incarnation);
  enqueue(node.state.queue, slot, news, bytes);
  scheduleGossip(node);
}

/**
 * Schedules the next gossip tick, unless one is already scheduled. Ticks are skipped while the queue is empty, because
 * they would do nothing.
 */
function scheduleGossip(node: Node): void {
  const { state } = node;
  if (state.isGossipDue || state.queue.slots.length === 0) return;
  state.isGossipDue = true;
  node.setTimer(untilTick(node.now, state.phase, node.parameters.gossipInterval), GOSSIP);
}

/**
 * Takes from the queue the updates that fit into one datagram. In total, each update is sent `retransmitMult` * d
 * times, where d is the number of decimal digits in the member count.
 */
function takeUpdates({ state, parameters }: Node, room: number): ReturnType<typeof fillDatagram> {
  return fillDatagram(
    state.queue,
    room,
    parameters.retransmitMult * String(state.members.length).length,
  );
}

function sendProbe(
  node: Node,
  peer: number,
  kind: ProbeKind,
  sequence: number,
  target = peer,
  payloadBytes = 0,
): void {
  const baseBytes = probeBytes(kind, sequence) + payloadBytes;
  if (node.state.queue.slots.length === 0) {
    node.sendDatagram(peer, { kind, sequence, target, news: null }, baseBytes);
    return;
  }
  const { news, bytes } = takeUpdates(node, BUDGET - BUNDLE - baseBytes);
  node.sendDatagram(peer, { kind, sequence, target, news }, BUNDLE + PART + baseBytes + bytes);
}

function gossip(node: Node): void {
  const { state } = node;
  const isTarget = (member: number) =>
    member !== node.id && statusOf(node, member) !== LEFT && !isLongGone(node, member);
  for (const peer of chooseMembers(node, state.members, node.parameters.gossipNodes, isTarget)) {
    const { news, bytes } = takeUpdates(node, BUDGET - BUNDLE);
    if (news.length === 0) break;
    const size = CHECKSUM + (news.length === 1 ? bytes - PART : BUNDLE + bytes);
    node.sendDatagram(peer, { kind: 'gossip', news }, size);
  }
  state.isGossipDue = false;
  scheduleGossip(node);
}

// Handling updates

function onGossip(node: Node, from: number, news: MembershipUpdate): void {
  if (news.status === SUSPECT) onSuspect(node, news);
  else if (news.status >= DEAD) onGone(node, news);
  else {
    // Record a duplicate of an item that the node already has. This is only done for gossip, and not for full member
    // lists, because those lists would repeat the item forever.
    if (news.detail !== NO_UPDATE && node.has(news.detail)) node.deliver(news.detail, from);
    onAlive(node, from, news);
  }
}

/** Applies an update about another member to the member list, and gossips the update. */
function accept(node: Node, news: MembershipUpdate): void {
  const { member, status, incarnation } = news;
  const { members, suspicions, goneAt } = node.state;
  const before = statusOf(node, member);
  updateMember(node, members, member, status, incarnation);
  if (before === SUSPECT) suspicions.delete(member);
  if (status >= DEAD) goneAt.set(member, node.now);
  else if (before >= DEAD || before === UNLISTED) goneAt.delete(member);
  node.believe(member, BELIEFS[status]);
  spread(node, news);
}

const isStale = (node: Node, { member, incarnation }: MembershipUpdate): boolean =>
  statusOf(node, member) === UNLISTED || incarnation < incarnationOf(node, member);

function onAlive(node: Node, from: number, news: MembershipUpdate): void {
  const { member, incarnation, detail: item } = news;
  const known = incarnationOf(node, member);
  if (member === node.id) {
    // After this node restarts, other nodes may still gossip the incarnation or metadata that it had before the
    // restart.
    const isOther =
      incarnation > known || (incarnation === known && item !== latestItemOf(node, member));
    if (isOther && !isGone(node, member)) refute(node, news);
    return;
  }
  if (incarnation <= known) return;
  accept(node, news);
  if (item === NO_UPDATE) node.state.updates.delete(member);
  else node.state.updates.set(member, item);
  if (item !== NO_UPDATE && !node.has(item)) node.deliver(item, from);
}

function onSuspect(node: Node, news: MembershipUpdate): void {
  const { member, detail: accuser } = news;
  const { suspicions, members } = node.state;
  if (isStale(node, news) || isGone(node, member)) return;
  if (member === node.id) {
    refute(node, news);
    return;
  }
  if (statusOf(node, member) === SUSPECT) {
    confirm(node, suspicions.get(member)!, news);
    return;
  }
  accept(node, news);
  const suspicion: Suspicion = {
    kind: 'suspicion',
    member,
    since: node.now,
    count: members.length,
    accuser,
    confirmers: NOBODY,
  };
  suspicions.set(member, suspicion);
  setSuspicionTimer(node, suspicion, NOBODY);
}

/** Counts a further accuser as a confirmation of a suspicion. */
function confirm(node: Node, suspicion: Suspicion, news: MembershipUpdate): void {
  const { detail: accuser } = news;
  const { confirmers } = suspicion;
  if (confirmers === null || accuser === suspicion.accuser || confirmers.includes(accuser)) return;
  spread(node, news);
  // `push` would reserve room for 16 more confirmers in each of up to n² suspicions.
  setSuspicionTimer(node, suspicion, confirmers.toSpliced(0, 0, accuser));
}

/** Sets a suspicion's timer, which each confirmer shortens. */
function setSuspicionTimer(node: Node, suspicion: Suspicion, confirmers: readonly number[]): void {
  const { suspicionMult, probeInterval, lifeguard } = node.parameters;
  const { since, count } = suspicion;
  // memberlist truncates the logarithm to three decimals. Adding 1e-9 ensures that a rounding error does not make the
  // truncated value too low when `count` is an exact power of ten.
  const scale = Math.max(1, Math.floor((1000 * log(count)) / Math.LN10 + 1e-9) / 1000);
  const expected = lifeguard && count >= suspicionMult ? Math.max(0, suspicionMult - 2) : 0;
  let timeout = suspicionMult * scale * probeInterval;
  if (confirmers.length < expected) {
    timeout *=
      UNCONFIRMED_TIMEOUT_MULT -
      ((UNCONFIRMED_TIMEOUT_MULT - 1) * log(confirmers.length + 1)) / log(expected + 1);
  }
  suspicion.confirmers = confirmers.length < expected ? confirmers : null;
  node.setTimer(Math.max(0, since + timeout - node.now), suspicion);
}

function onSuspicionTimeout(node: Node, suspicion: Suspicion): void {
  const { member } = suspicion;
  if (node.state.suspicions.get(member) !== suspicion) return;
  onGone(node, { status: DEAD, member, incarnation: incarnationOf(node, member), detail: node.id });
}

function onGone(node: Node, news: MembershipUpdate): void {
  if (isStale(node, news) || isGone(node, news.member)) return;
  if (news.member === node.id) refute(node, news);
  else accept(node, news);
}

function refute(node: Node, { incarnation }: MembershipUpdate): void {
  changeHealth(node, 1);
  announce(node, REFUTATION, incarnation + 1);
}

/** Gossips that this node is alive, with the given incarnation number. */
function announce(node: Node, slot: number, incarnation: number): void {
  const { id: member, state } = node;
  updateMember(node, state.members, member, ALIVE, incarnation);
  spread(node, { status: ALIVE, member, incarnation, detail: latestItemOf(node, member) }, slot);
}

// Push-pull of full member lists

/** Returns the time between two push-pulls. It grows by one `interval` each time the member count doubles beyond 32. */
function pushPullPeriod(interval: number, members: number): number {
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

function onPushPullTimer(node: Node, timer: Timer): void {
  if (node.state.pushPull === null) schedulePushPull(node, 0);
  if (timer !== node.state.pushPull) return;
  const [peer] = chooseMembers(node, node.state.members, 1, (member) => isAlivePeer(node, member));
  if (peer !== undefined) pushPull(node, peer, 'periodic');
  schedulePushPull(node, peer === undefined ? 0 : node.streamTimeout);
}

function join(node: Node, timer: Timer): void {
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
function reconnect(node: Node, timer: Timer): void {
  const { goneAt, members } = node.state;
  node.setTimer(node.parameters.reconnectInterval, timer);
  const gone = [...goneAt.keys()];
  const dead = gone.filter((member) => node.beliefOf(member) === 'dead');
  if (dead.length === 0) return;
  const living = members.length - gone.filter((member) => isGone(node, member)).length;
  if (node.random() < dead.length / living) pushPull(node, node.sample(dead, 1)[0], 'reconnect');
}

function pushPull(node: Node, peer: number, purpose: PushPullMessage['purpose']): void {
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

function onPushPull(node: Node, from: number, list: PushPullMessage): void {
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
