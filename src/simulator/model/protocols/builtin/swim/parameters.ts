/**
 * SWIM's parameters. Their aliases are the corresponding names in the Config of memberlist and Serf, in Consul's
 * gossip_lan and gossip_wan, and in the flags and configuration of Alertmanager and Mimir (dskit).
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
    | 'reconnectInterval'
    | 'packetBytes'
    | 'broadcastMult'
    | 'broadcastQueue'
    | 'pruneInterval'
    | 'oversizeBytes'
    | 'reclaimTime'
    | 'rejoinInterval'
    | 'rejoinSeeds',
    number
  > &
    Record<
      | 'tcpFallback'
      | 'lifeguard'
      | 'coordinates'
      | 'broadcasts'
      | 'randomNames'
      | 'rejoinOnlyMissing',
      boolean
    > & {
      /** Not a parameter: it repeats runs that were stored before the correction `phases`. */
      hasRandomPhases?: boolean;
    }
>;

const duration = (description: string, value: number, minimum: number) =>
  ({ description, type: 'duration', default: value, minimum }) as const;
const count = (description: string, value: number, minimum: number) =>
  ({ description, type: 'integer', default: value, minimum, maximum: 1000 }) as const;
const on = (description: string) => ({ description, type: 'boolean', default: true }) as const;
const off = (description: string) => ({ description, type: 'boolean', default: false }) as const;
const amount = (description: string, value = 0, minimum = 0) => ({
  ...count(description, value, minimum),
  maximum: 1e9,
});

/** memberlist's TCPTimeout in milliseconds, by preset. */
const STREAM_TIMEOUTS: Readonly<Record<string, number>> = {
  lan: 10_000,
  memberlist: 10_000,
  wan: 30_000,
  local: 1000,
  'consul-lan': 10_000,
  'consul-wan': 30_000,
  alertmanager: 10_000,
  mimir: 2000,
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
export const METADATA_BYTES = 8;
/** The default size of an application broadcast, in bytes: that of the items of other protocols. */
const BROADCAST_BYTES = 200;

/**
 * SWIM's parameters, presets and default settings. The parameter defaults match memberlist's DefaultLANConfig, under
 * Serf. The presets `memberlist`, `alertmanager` and `mimir` leave out Serf's reconnect attempts.
 * docs/reference/protocol-models.md has the version that each preset follows.
 */
export const SETTINGS = {
  parameters: {
    probeInterval: {
      ...duration(
        'the time between two probes by a node (memberlist: ProbeInterval; Consul: probe_interval)',
        1000,
        1,
      ),
      aliases: ['ProbeInterval', 'probe_interval', 'cluster.probe-interval'],
    },
    probeTimeout: {
      ...duration(
        'how long to wait for an ack before asking other nodes to probe (memberlist: ProbeTimeout; Consul: probe_timeout)',
        500,
        1,
      ),
      aliases: ['ProbeTimeout', 'probe_timeout', 'cluster.probe-timeout'],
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
      aliases: [
        'GossipInterval',
        'gossip_interval',
        'cluster.gossip-interval',
        'memberlist.gossip-interval',
      ],
    },
    gossipNodes: {
      ...count(
        'the number of nodes that a node gossips to per round (memberlist: GossipNodes; Consul: gossip_nodes)',
        3,
        0,
      ),
      aliases: ['GossipNodes', 'gossip_nodes', 'memberlist.gossip-nodes'],
    },
    retransmitMult: {
      ...count(
        'how many times a node sends each update, as a multiple of the number of decimal digits in the node count (memberlist: RetransmitMult; Consul: retransmit_mult)',
        4,
        1,
      ),
      aliases: [
        'RetransmitMult',
        'retransmit_mult',
        'retransmit_factor',
        'memberlist.retransmit-factor',
      ],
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
      aliases: [
        'PushPullInterval',
        'pull_push_interval',
        'cluster.pushpull-interval',
        'memberlist.pullpush-interval',
      ],
    },
    gossipToDead: {
      ...duration(
        'how long dead members stay in the list and receive gossip (memberlist: GossipToTheDeadTime; Consul: fixed)',
        30_000,
        0,
      ),
      aliases: [
        'GossipToTheDeadTime',
        'gossip_to_dead_nodes_time',
        'memberlist.gossip-to-dead-nodes-time',
      ],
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
    coordinates: off(
      'whether the ack of a ping carries network coordinates (Serf: the opposite of DisableCoordinates; Consul: on)',
    ),
    // The minimum leaves room for an alive update with the largest metadata.
    packetBytes: {
      ...amount(
        'the size up to which a packet is filled, in bytes (memberlist: UDPBufferSize)',
        1400,
        600,
      ),
      optional: true,
      aliases: ['UDPBufferSize'],
    },
    broadcasts: {
      ...off(
        "whether items are application broadcasts, instead of updates of their source's metadata",
      ),
      optional: true,
    },
    broadcastMult: {
      ...count('like retransmitMult, but for application broadcasts; 0 uses retransmitMult', 0, 0),
      optional: true,
      needs: { broadcasts: true },
    },
    broadcastQueue: {
      ...amount(
        'the number of items to which the queue of application broadcasts is pruned; 0 means no bound (Alertmanager: maxQueueSize)',
      ),
      optional: true,
      aliases: ['maxQueueSize'],
      needs: { broadcasts: true },
    },
    pruneInterval: {
      ...duration(
        'the time between two prunings of that queue; 0 prunes it whenever an item is added',
        0,
        0,
      ),
      optional: true,
      needs: { broadcasts: true, broadcastQueue: true },
    },
    oversizeBytes: {
      ...amount(
        'the size in bytes above which a source sends an application broadcast to every member over TCP instead of gossiping it; 0 means never',
      ),
      optional: true,
      needs: { broadcasts: true },
    },
    reclaimTime: {
      ...duration(
        'how long a member must have been dead before its name is accepted with another address; 0 means only once it is purged (memberlist: DeadNodeReclaimTime)',
        0,
        0,
      ),
      optional: true,
      aliases: [
        'DeadNodeReclaimTime',
        'dead_node_reclaim_time',
        'memberlist.dead-node-reclaim-time',
      ],
      needs: { randomNames: false },
    },
    randomNames: {
      ...off(
        'whether a node with a new address also has a new name, so that there is no conflict (Mimir: randomize_node_name; Alertmanager: on without cluster.peer-name)',
      ),
      optional: true,
      aliases: ['randomize_node_name', 'memberlist.randomize-node-name'],
    },
    rejoinInterval: {
      ...duration(
        'the time between two passes in which a node joins its seeds again, one after another; 0 disables rejoining (Mimir: rejoin_interval)',
        0,
        0,
      ),
      optional: true,
      aliases: ['rejoin_interval', 'memberlist.rejoin-interval'],
    },
    rejoinSeeds: {
      ...amount(
        'the length of the seed list, which consists of the first nodes; 0 means all nodes, as behind a headless Service',
      ),
      optional: true,
      needs: { rejoinInterval: true },
    },
    rejoinOnlyMissing: {
      ...off(
        'whether a node skips the seeds that it lists as living members, as Alertmanager does',
      ),
      optional: true,
      needs: { rejoinInterval: true },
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
    // Alertmanager with up to 7 peer flags: cluster/cluster.go, delegate.go and channel.go.
    alertmanager: {
      pushPullInterval: 60_000,
      reconnectInterval: 0,
      broadcasts: true,
      broadcastMult: 3,
      broadcastQueue: 4096,
      pruneInterval: 900_000,
      oversizeBytes: 700,
      randomNames: true,
      rejoinInterval: 10_000,
      rejoinOnlyMissing: true,
    },
    // Mimir's flags, and kv/memberlist/memberlist_client.go of dskit.
    mimir: {
      probeInterval: 5000,
      probeTimeout: 2000,
      reconnectInterval: 0,
      tcpFallback: false,
      packetBytes: 10 * 2 ** 20,
      broadcasts: true,
      randomNames: true,
    },
  },
  // The maximum size of a node's metadata, which is MetaMaxSize in memberlist.
  mostItemBytes: 512,
  defaults: (
    { probeInterval, suspicionMult, broadcasts, pushPullInterval, rejoinInterval },
    preset = 'lan',
  ) => ({
    items: 0,
    itemBytes: broadcasts ? BROADCAST_BYTES : METADATA_BYTES,
    streamTimeout: STREAM_TIMEOUTS[preset],
    // Among 10,000 nodes, a confirmed suspicion times out after 4 * suspicionMult probe intervals. The warm-up is twice
    // that long.
    warmUp: 8 * suspicionMult * probeInterval,
    // Allow 20 probe intervals until a crashed node is first probed; the first probe comes later for at most one crash
    // in 10^8. Then allow 10 * suspicionMult intervals, which is more than twice the timeout of a confirmed suspicion.
    // Rejoining, and the repair of application broadcasts, get two of their intervals on top of that.
    afterFaults:
      Math.max(60_000, (20 + 10 * suspicionMult) * probeInterval) +
      2 * (rejoinInterval + (broadcasts ? pushPullInterval : 0)),
  }),
} satisfies Partial<MembershipProtocol<unknown, unknown, unknown, SwimValues>>;
