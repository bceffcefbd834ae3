/**
 * Gossiped heartbeats with a phi accrual failure detector (Hayashibara, Défago, Yared and Katayama, 2004), as Apache
 * Cassandra's Gossiper and FailureDetector run them.
 *
 * Each node has a heartbeat that rises in every round, and swaps the latest heartbeats of all members with a random one:
 * SYN, ACK and ACK2. Phi measures how unlikely the silence of a member's heartbeat is, given the intervals at which it
 * has risen so far. Above a threshold, the node marks the member down. It tells nobody: each node decides alone.
 *
 * Left out: the extra gossip to seeds, the echo before a member is marked up, the check for local pauses, and the states
 * of applications. The mean of the intervals is a moving average, where Cassandra keeps the latest 1,000.
 */
import { log, type MembershipNode, type MembershipProtocol } from 'gossip/protocols';

/** The number of intervals that a mean covers. */
const WINDOW = 1000;
/** In rounds: the first interval of a member, and the longest that counts. Longer ones are outages. */
const MAX_INTERVAL = 2;
/** Assumed sizes in bytes: a member's address and heartbeat, and the rest of a message. */
const ENTRY_BYTES = 15;
const HEADER_BYTES = 20;
const UNKNOWN = -1;

/** By member. */
interface State {
  /** Its latest heartbeat. That is the member's own time, so it also rises across a restart. */
  readonly heartbeats: Float64Array;
  /** When the node learned of that heartbeat. */
  readonly arrivals: Float64Array;
  readonly meanIntervals: Float64Array;
  readonly intervalCounts: Uint16Array;
}

interface Message {
  readonly kind: 'syn' | 'ack' | 'ack2';
  readonly heartbeats: Float64Array;
}

type Values = Readonly<Record<'interval' | 'threshold', number>>;
type Node = MembershipNode<State, Message, null, Values>;

export default {
  summary: "Cassandra's protocol: nodes gossip heartbeats, and each marks down those that stall",
  membership: { views: 'full', bytesPerMember: 26 },
  parameters: {
    interval: {
      description: 'the time between two rounds of gossip',
      type: 'duration',
      default: 1000,
      minimum: 1,
    },
    threshold: {
      description: 'the phi above which a member is down',
      aliases: ['phi_convict_threshold'],
      type: 'number',
      default: 8,
      minimum: 0.1,
    },
  },
  kinds: ['syn', 'ack', 'ack2'],
  description: {
    title: 'the phi accrual failure detector',
    citation: 'Hayashibara, Défago, Yared and Katayama 2004',
    methods: [
      'As in Apache Cassandra, nodes gossip heartbeats, and each marks a member down on its own when phi, under exponential intervals, exceeds a threshold.',
    ],
    caveats: [
      {
        text: 'messages have only heartbeats, and their sizes are assumed',
        about: ['bytes_per_s'],
      },
    ],
    kindLabels: { syn: 'digests', ack: 'answers', ack2: 'answers' },
    probes: false,
    suspects: false,
  },
  defaults: ({ interval, threshold }) => ({
    items: 0,
    // Protocols in one command share the largest size, which for swim is that of each member's metadata.
    itemBytes: 8,
    // The mean intervals need some rounds to settle.
    warmUp: 60 * interval,
    // Even the longest mean interval lets phi pass the threshold by then.
    afterFaults: Math.ceil(20 + MAX_INTERVAL * threshold * log(10)) * interval,
  }),

  start(node) {
    const { nodeCount, parameters } = node;
    node.setTimer(node.random() * parameters.interval, null);
    const heartbeats = new Float64Array(nodeCount).fill(UNKNOWN);
    for (const member of [node.id, ...node.neighbors()]) heartbeats[member] = node.now;
    return {
      heartbeats,
      arrivals: new Float64Array(nodeCount).fill(node.now),
      meanIntervals: new Float64Array(nodeCount).fill(MAX_INTERVAL * parameters.interval),
      intervalCounts: new Uint16Array(nodeCount).fill(1),
    };
  },

  timeout(node) {
    node.setTimer(node.parameters.interval, null);
    node.state.heartbeats[node.id] = node.now;
    gossip(node);
    for (const member of node.neighbors())
      if (phi(node, member) > node.parameters.threshold) node.believe(member, 'dead');
  },

  receive(node, from, { kind, heartbeats }) {
    // A SYN has only digests, so nothing is learned from it.
    if (kind !== 'syn') merge(node, heartbeats);
    if (kind === 'ack2') return;
    const own = node.state.heartbeats;
    // An ACK has an entry for each difference: the newer heartbeat, or a request for it. An ACK2 answers the requests.
    const entries = own.filter((heartbeat, member) => heartbeat !== heartbeats[member]).length;
    send(node, from, kind === 'syn' ? 'ack' : 'ack2', entries);
  },
} satisfies MembershipProtocol<State, Message, null, Values>;

/** Sends a SYN to a member that is up, and sometimes to one that is down, which heals partitions. */
function gossip(node: Node): void {
  const up = node.neighbors();
  const down = [...node.state.heartbeats.keys()].filter(
    (member) => member !== node.id && node.beliefOf(member) === 'dead',
  );
  const peers = [
    up.length > 0 ? node.sample(up, 1)[0] : node.contact(),
    node.random() < down.length / (up.length + 1) ? node.sample(down, 1)[0] : undefined,
  ];
  for (const peer of peers)
    if (peer !== undefined) send(node, peer, 'syn', 1 + up.length + down.length);
}

function send(node: Node, peer: number, kind: Message['kind'], entries: number): void {
  const { heartbeats } = node.state;
  node.send(peer, { kind, heartbeats }, HEADER_BYTES + entries * ENTRY_BYTES);
}

/** Takes the newer heartbeats of a peer. Each is a sign of life. */
function merge(node: Node, theirs: Float64Array): void {
  const { heartbeats, arrivals, meanIntervals, intervalCounts } = node.state;
  for (let member = 0; member < theirs.length; member++) {
    if (member === node.id || theirs[member] <= heartbeats[member]) continue;
    const interval = node.now - arrivals[member];
    if (heartbeats[member] !== UNKNOWN && interval <= MAX_INTERVAL * node.parameters.interval) {
      intervalCounts[member] = Math.min(WINDOW, intervalCounts[member] + 1);
      meanIntervals[member] += (interval - meanIntervals[member]) / intervalCounts[member];
    }
    heartbeats[member] = theirs[member];
    arrivals[member] = node.now;
    node.believe(member, 'alive');
  }
}

/** Returns -log10 of the probability that an exponential interval with a member's mean is as long as its silence. */
function phi({ now, state }: Node, member: number): number {
  return (now - state.arrivals[member]) / state.meanIntervals[member] / log(10);
}
