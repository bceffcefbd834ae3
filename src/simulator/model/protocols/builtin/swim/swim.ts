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
 * node that receives the newer update first never delivers the older item. With `broadcasts`, items are instead the
 * application's own messages, which get the space that membership leaves in a packet.
 *
 * A node that restarts with a new address receives nothing that is sent to its former one. Its peers keep that former
 * address until the node has left, has been dead for `reclaimTime`, or has been purged from their lists.
 *
 * Not modeled: compression, encryption, and the limit on the inbound queue.
 */
import type { MembershipProtocol } from '../../protocol.ts';
import {
  BROADCAST_COUNTERS,
  broadcast,
  createBroadcasts,
  onItems,
  pruneItems,
} from './broadcasts.ts';
import { DESCRIPTION } from './description.ts';
import { gossip } from './gossip.ts';
import { join, onJoined, onSeedTimeout, reconnect, rejoin } from './joins.ts';
import { createMembers } from './members.ts';
import { accusationBytes, probeBytes } from './packets.ts';
import { SETTINGS, type SwimValues } from './parameters.ts';
import {
  onAck,
  onPing,
  onPingRequest,
  onProbeTimer,
  onRelayTimeout,
  onTick,
  TICK,
} from './probes.ts';
import { onPushPull, onPushPullTimer, pushPullPeriod } from './push-pull.ts';
import { createQueue } from './queue.ts';
import {
  addressed,
  incarnationOf,
  listedAddress,
  type Message,
  type State,
  type Timer,
  untilTick,
} from './state.ts';
import { announce, leave, onGossip, onSuspicionTimeout } from './updates.ts';

/**
 * The sequence number at which the initial nodes start counting. These nodes represent a cluster that has already been
 * running for some minutes, so their sequence numbers are large enough to take 3 bytes when encoded.
 */
const OLD_SEQUENCE = 256;
export default {
  summary:
    "memberlist's protocol: a node probes the other members in turn, and gossips about who is alive",
  ...SETTINGS,
  membership: { views: 'full', bytesPerMember: 6, supersedes: true, addresses: true },
  tcpPresets: ['mimir'],
  whenEnabled: {
    // memberlist's maxUserMsgBytes is the limit.
    broadcasts: {
      supersedes: false,
      mostItemBytes: 20 * 2 ** 20,
      counters: BROADCAST_COUNTERS,
      peakCounters: ['queue_peak'],
    },
  },
  kinds: ['ping', 'ack', 'ping_req', 'nack', 'gossip', 'tcp_ping', 'tcp_ack', 'push_pull'],
  immutableMessages: true,
  keepsItems: false,
  description: DESCRIPTION,
  estimateCost: ({ probeInterval }) => ({
    heap: { node: 1700 },
    minCopies: 1,
    probeInterval,
    calmBytesPerMember: 3,
  }),

  start(node) {
    const { probeInterval, gossipInterval, pushPullInterval, reconnectInterval } = node.parameters;
    const { broadcasts, pruneInterval, rejoinInterval } = node.parameters;
    const address = node.addressOf(node.id);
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
    if (rejoinInterval > 0) node.setTimer(node.random() * rejoinInterval, { kind: 'rejoin' });
    if (broadcasts && pruneInterval > 0)
      node.setTimer((isNew ? 1 : node.random()) * pruneInterval, { kind: 'prune' });
    if (!hasJoined) node.setTimer(0, { kind: 'join' });
    return {
      members,
      updates: new Map(),
      goneAt: new Map(),
      suspicions: new Map(),
      queue: createQueue(accusationBytes(0)),
      broadcasts: broadcasts ? createBroadcasts() : null,
      addresses: address === 0 ? null : new Map([[node.id, address]]),
      rejoin: null,
      isRejoinMissed: false,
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
    if (node.parameters.broadcasts) return broadcast(node, item);
    node.state.updates.set(node.id, item);
    announce(node, node.id, incarnationOf(node, node.id) + 1);
  },

  receive(node, from, message) {
    if ((message.to ?? 0) !== listedAddress(node, node.id)) return;
    switch (message.kind) {
      case 'ping':
        onPing(node, from, message.sequence);
        break;
      case 'ack':
        onAck(node, message.sequence);
        break;
      case 'ping_req':
        onPingRequest(node, from, message);
        break;
      case 'nack':
        if (node.state.probe?.sequence === message.sequence) node.state.probe.nacks++;
        break;
      case 'tcp_ping':
        return node.send(
          from,
          addressed({ kind: 'tcp_ack', sequence: message.sequence }, node.addressOf(from)),
          probeBytes('ack', message.sequence),
        );
      case 'tcp_ack':
        if (node.state.probe?.sequence === message.sequence) node.state.probe.isReachedByTcp = true;
        return;
      case 'push_pull':
        if (onPushPull(node, from, message)) onJoined(node, from, message.purpose);
        return;
    }
    if (message.news !== null) for (const news of message.news) onGossip(node, from, news);
    if (message.items !== undefined) onItems(node, from, message.items);
  },

  leave,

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
      case 'rejoin':
        return rejoin(node, timer);
      case 'seed':
        return onSeedTimeout(node, timer);
      case 'prune':
        node.setTimer(node.parameters.pruneInterval, timer);
        return pruneItems(node);
    }
  },
} satisfies MembershipProtocol<State, Message, Timer, SwimValues>;
