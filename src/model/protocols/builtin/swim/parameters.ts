/**
 * SWIM's parameters. Their aliases are the corresponding names in the Config of memberlist and Serf, in Consul's
 * gossip_lan and gossip_wan, and in dskit.
 */
import type { MembershipProtocol } from '../../protocol.ts';

/** The values of the parameters. Durations are in milliseconds. */
export type SwimValues = Readonly<
  Record<
    | 'probeInterval'
    | 'probeTimeout'
    | 'indirectChecks'
    | 'gossipInterval'
    | 'gossipNodes'
    | 'retransmitMult'
    | 'suspicionMult'
    | 'pushPullInterval'
    | 'gossipToDead'
    | 'reconnectInterval',
    number
  > &
    Record<'tcpFallback' | 'lifeguard' | 'coordinates', boolean> & {
      /** Not a parameter: it repeats runs that were stored before the correction `phases`. */
      hasRandomPhases?: boolean;
    }
>;

const duration = (description: string, value: number, minimum: number) =>
  ({ description, type: 'duration', default: value, minimum }) as const;
const count = (description: string, value: number, minimum: number) =>
  ({ description, type: 'integer', default: value, minimum, maximum: 1000 }) as const;
const on = (description: string) => ({ description, type: 'boolean', default: true }) as const;

/** memberlist's TCPTimeout in milliseconds, by preset. */
const STREAM_TIMEOUTS: Readonly<Record<string, number>> = {
  lan: 10_000,
  memberlist: 10_000,
  wan: 30_000,
  local: 1000,
  'consul-lan': 10_000,
  'consul-wan': 30_000,
};

/** memberlist's DefaultWANConfig. */
const WAN = {
  probeInterval: 5000,
  probeTimeout: 3000,
  gossipInterval: 500,
  gossipNodes: 4,
  suspicionMult: 6,
  pushPullInterval: 60_000,
  gossipToDead: 60_000,
};

/** The default size of a node's metadata, in bytes. */
const METADATA_BYTES = 8;

/**
 * SWIM's parameters, presets and default settings. The parameter defaults match memberlist's DefaultLANConfig, under
 * Serf. Only the preset `memberlist` leaves out Serf's reconnect attempts.
 */
export const SETTINGS = {
  parameters: {
    probeInterval: {
      ...duration(
        'the time between two probes by a node (memberlist: ProbeInterval; Consul: probe_interval)',
        1000,
        1,
      ),
      aliases: ['ProbeInterval', 'probe_interval'],
    },
    probeTimeout: {
      ...duration(
        'how long to wait for an ack before asking other nodes to probe (memberlist: ProbeTimeout; Consul: probe_timeout)',
        500,
        1,
      ),
      aliases: ['ProbeTimeout', 'probe_timeout'],
    },
    indirectChecks: {
      ...count(
        'the number of nodes that are asked to probe indirectly (memberlist: IndirectChecks; Consul: fixed)',
        3,
        0,
      ),
      aliases: ['IndirectChecks'],
    },
    gossipInterval: {
      ...duration(
        'the time between two rounds of gossip (memberlist: GossipInterval; Consul: gossip_interval)',
        200,
        1,
      ),
      aliases: ['GossipInterval', 'gossip_interval'],
    },
    gossipNodes: {
      ...count(
        'the number of nodes that a node gossips to per round (memberlist: GossipNodes; Consul: gossip_nodes)',
        3,
        0,
      ),
      aliases: ['GossipNodes', 'gossip_nodes'],
    },
    retransmitMult: {
      ...count(
        'how many times a node sends each update, as a multiple of the number of decimal digits in the node count (memberlist: RetransmitMult; Consul: retransmit_mult)',
        4,
        1,
      ),
      aliases: ['RetransmitMult', 'retransmit_mult', 'retransmit_factor'],
    },
    suspicionMult: {
      ...count(
        'scales the minimum time until a suspect is declared dead; that time is this value * max(1, log10(number of nodes)) * probeInterval (memberlist: SuspicionMult; Consul: suspicion_mult)',
        4,
        1,
      ),
      aliases: ['SuspicionMult', 'suspicion_mult'],
    },
    pushPullInterval: {
      ...duration(
        'the time between two exchanges of full member lists; this time is scaled up in clusters of more than 32 nodes, and 0 disables these exchanges (memberlist: PushPullInterval; Consul: fixed)',
        30_000,
        0,
      ),
      aliases: ['PushPullInterval', 'pull_push_interval'],
    },
    gossipToDead: {
      ...duration(
        'how long dead members stay in the list and receive gossip (memberlist: GossipToTheDeadTime; Consul: fixed)',
        30_000,
        0,
      ),
      aliases: ['GossipToTheDeadTime', 'gossip_to_dead_nodes_time'],
    },
    reconnectInterval: {
      ...duration(
        'the time between two attempts to reconnect to a dead node, counting the attempts of all nodes together; 0 disables reconnecting, as in memberlist without Serf (Serf: ReconnectInterval; Consul: fixed)',
        30_000,
        0,
      ),
      aliases: ['ReconnectInterval'],
    },
    tcpFallback: on(
      'whether an unacknowledged probe is repeated over TCP (memberlist: the opposite of DisableTcpPings; Consul: on)',
    ),
    lifeguard: on(
      'whether a node uses longer timeouts if it may be unhealthy itself, or if no other node confirms its suspicion (memberlist: AwarenessMaxMultiplier 8, SuspicionMaxTimeoutMult 6; Consul: on)',
    ),
    coordinates: {
      description:
        'whether the ack of a ping carries network coordinates (Serf: the opposite of DisableCoordinates; Consul: on)',
      type: 'boolean',
      default: false,
    },
  },
  presets: {
    lan: {},
    memberlist: { reconnectInterval: 0 },
    wan: WAN,
    local: {
      probeTimeout: 200,
      indirectChecks: 1,
      gossipInterval: 100,
      retransmitMult: 2,
      suspicionMult: 3,
      pushPullInterval: 15_000,
      gossipToDead: 15_000,
    },
    'consul-lan': { coordinates: true },
    // Consul's default for gossip_wan.gossip_nodes is taken from its LAN settings, so it is 3 rather than 4 (see
    // agent/config/default.go in Consul).
    'consul-wan': { ...WAN, gossipNodes: 3, coordinates: true },
  },
  // The maximum size of a node's metadata, which is MetaMaxSize in memberlist.
  mostItemBytes: 512,
  defaults: ({ probeInterval, suspicionMult }, preset = 'lan') => ({
    items: 0,
    itemBytes: METADATA_BYTES,
    streamTimeout: STREAM_TIMEOUTS[preset],
    // Among 10,000 nodes, a confirmed suspicion times out after 4 * suspicionMult probe intervals. The warm-up is twice
    // that long.
    warmUp: 8 * suspicionMult * probeInterval,
    // Allow 20 probe intervals until a crashed node is first probed; the first probe comes later for at most one crash
    // in 10^8. Then allow 10 * suspicionMult intervals, which is more than twice the timeout of a confirmed suspicion.
    afterFaults: Math.max(60_000, (20 + 10 * suspicionMult) * probeInterval),
  }),
} satisfies Partial<MembershipProtocol<unknown, unknown, unknown, SwimValues>>;
