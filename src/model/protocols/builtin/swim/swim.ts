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
import type { MembershipProtocol } from '../../protocol.ts';
import { DESCRIPTION } from './description.ts';
import { gossip, sendProbe, spread } from './gossip.ts';
import { join, reconnect } from './joins.ts';
import { createMembers, LEFT, updateMember } from './members.ts';
import { COORDINATE_BYTES, probeBytes } from './packets.ts';
import { SETTINGS, type SwimValues } from './parameters.ts';
import { onAck, onPingRequest, onProbeTimer, onRelayTimeout, onTick, TICK } from './probes.ts';
import { onPushPull, onPushPullTimer, pushPullPeriod } from './push-pull.ts';
import { createQueue } from './queue.ts';
import { incarnationOf, type Message, type State, type Timer, untilTick } from './state.ts';
import { announce, onGossip, onSuspicionTimeout } from './updates.ts';

/**
 * The sequence number at which the initial nodes start counting. These nodes represent a cluster that has already been
 * running for some minutes, so their sequence numbers are large enough to take 3 bytes when encoded.
 */
const OLD_SEQUENCE = 256;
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
