/**
 * Scuttlebutt (van Renesse, Dumitriu, Gough and Thomas, 2008) with a phi accrual failure detector (Hayashibara, Défago,
 * Yared and Katayama, 2004), as implemented by Quickwit's chitchat 0.13 and by Apache Cassandra 5.0.
 *
 * Each member has a heartbeat that keeps rising, and a set of keys. In each round, a node sends a few peers a digest of
 * what it knows about all members, and both sides then send what the other lacks. A node declares a member dead when its
 * heartbeat has not risen for many times the usual interval. There are no probes and no suspicions, and verdicts are
 * never sent: each node decides alone. The price is traffic per node that grows in proportion to the cluster.
 *
 * Publishing an item means adding a key to the publishing node. A node that joins or restarts knows only the seeds.
 *
 * Not modeled: compression, overwritten and deleted keys, addresses, and Cassandra's shadow round and saved peers.
 */
import type { MembershipProtocol } from '../../protocol.ts';
import { cassandra } from './cassandra.ts';
import { chitchat } from './chitchat.ts';
import { DESCRIPTION } from './description.ts';
import { MAX_EXACT_WINDOW, startWindow } from './detector.ts';
import { createMembers, LIVE, lifeOf, SELF, setStatus } from './members.ts';
import { type ScuttlebuttValues, SETTINGS } from './parameters.ts';
import { addKey } from './reconciliation.ts';
import { runRound } from './round.ts';
import { maxMembers } from './sizes.ts';
import type { Message, Node, Rules, State } from './state.ts';

/** The memory for a row of the member list. */
const MEMBER_BYTES = 35;
/** The memory for each interval of a short window. */
const INTERVAL_BYTES = 16;

const rulesOf = ({ parameters }: Pick<Node, 'parameters'>): Rules =>
  parameters.cassandraRules ? cassandra : chitchat;

export default {
  summary:
    'the protocol of chitchat and Cassandra: nodes gossip heartbeats, and a phi accrual detector judges their silence',
  ...SETTINGS,
  membership: { views: 'full', bytesPerMember: MEMBER_BYTES },
  kinds: ['syn', 'syn_ack', 'ack', 'echo', 'shutdown'],
  immutableMessages: true,
  keepsItems: false,
  description: DESCRIPTION,
  estimateCost: ({ interval, fanout, window, nameBytes, cassandraRules }) => ({
    heap: { node: 1500 },
    minCopies: 1,
    probeInterval: interval,
    calmBytesPerMember: MEMBER_BYTES + (window > MAX_EXACT_WINDOW ? 0 : window * INTERVAL_BYTES),
    digests: { exchanges: fanout, maxMembers: cassandraRules ? undefined : maxMembers(nameBytes) },
  }),

  start(node) {
    const { id, now, nodeCount } = node;
    const { interval, initialInterval, cassandraRules } = node.parameters;
    const members = createMembers(nodeCount);
    const peers = node.neighbors();
    const isFounder = peers.length > 0;
    const self = rulesOf(node).addLife(members, lifeOf(id, isFounder ? 0 : now, nodeCount));
    members.heartbeats[self] = 1;
    setStatus(members, self, SELF);
    for (const peer of peers) {
      members.heartbeats[peer] = 1;
      setStatus(members, peer, LIVE);
      startWindow(members, peer, now, cassandraRules ? initialInterval : interval);
    }
    // A new process of chitchat begins with a round, and one of Cassandra with a wait.
    const firstWait = cassandraRules ? interval : 0;
    const wait = isFounder ? node.random() * interval : firstWait;
    node.setTimer(wait, 'round');
    return {
      members,
      self,
      nextRound: now + wait,
      lastRound: now,
      lenientUntil: 0,
      stopsAt: Infinity,
    };
  },

  publish({ state }, item) {
    addKey(state.members, state.self, item);
  },

  receive(node, from, message) {
    if (node.now < node.state.stopsAt) rulesOf(node).receive(node, from, message);
  },

  timeout(node) {
    if (node.now < node.state.stopsAt) runRound(node, rulesOf(node));
  },

  leave(node) {
    rulesOf(node).leave?.(node);
  },
} satisfies MembershipProtocol<State, Message, 'round', ScuttlebuttValues>;
