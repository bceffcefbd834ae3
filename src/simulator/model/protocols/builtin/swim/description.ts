/** The text that describes SWIM in analysis results and reports. */
import type { ProtocolDescription } from '../../protocol.ts';

const PROBES = 'probes and their answers';
const LIFEGUARD = 'Lifeguard (Dadgar, Phillips and Currey 2018)';
const ITEM_COUNTER = { unit: 'items', lessIsBetter: true, when: { items: true, broadcasts: true } };

/** Maps each parameter to its key in Consul's gossip_lan and gossip_wan blocks; null if Consul does not expose it. */
const CONSUL_KEYS = {
  probeInterval: 'probe_interval',
  probeTimeout: 'probe_timeout',
  indirectChecks: null,
  gossipInterval: 'gossip_interval',
  gossipNodes: 'gossip_nodes',
  retransmitMult: 'retransmit_mult',
  suspicionMult: 'suspicion_mult',
  pushPullInterval: null,
  gossipToDead: null,
  reconnectInterval: null,
  tcpFallback: null,
  lifeguard: null,
  coordinates: null,
};

/** The description of swim. */
export const DESCRIPTION: ProtocolDescription = {
  title: 'SWIM',
  citation: 'Das, Gupta and Motivala 2002',
  methods: [
    'SWIM is modeled as implemented in hashicorp/memberlist 0.7. Each node keeps a list of all members and probes them one at a time, first directly and then through other members. A member that does not answer is suspected, and declared dead unless it refutes the suspicion before a timeout. Updates are piggybacked on probes and sent in rounds of gossip, in datagrams that are not retransmitted. The initial nodes start with full member lists.',
    {
      text: 'With the TCP fallback, a probe that is not acknowledged is also repeated on a stream.',
      when: { tcpFallback: true },
    },
    {
      text: 'In a push-pull, two nodes exchange their full member lists on a stream. The simulation counts the uncompressed size of the lists, so the real memberlist library sends fewer bytes.',
      when: { pushPullInterval: true },
    },
    {
      text: `With ${LIFEGUARD}, a node probes more slowly if there are signs that it is unhealthy itself. A suspicion has a longer timeout unless other nodes confirm it. A probe of a suspected member tells that member about the suspicion.`,
      when: { lifeguard: true },
    },
    {
      text: `Without ${LIFEGUARD}, the probe rate is constant, and every suspicion uses the minimum suspicion timeout.`,
      when: { lifeguard: false },
    },
    {
      text: 'Nodes try to reconnect to dead members, as Serf does.',
      when: { reconnectInterval: true },
    },
    {
      text: "A node that leaves gossips that it has left, as in memberlist's Leave, and no longer refutes suspicions.",
      when: { leave: true },
    },
    {
      text: 'In SWIM, each published item is an update of the metadata of the node that publishes it.',
      when: { items: true, broadcasts: false },
    },
    {
      text: 'Items are application broadcasts. A node queues each item that is new to it, and sends it a limited number of times, in the space that membership updates leave in a packet. A push-pull carries all items that a node holds.',
      when: { items: true, broadcasts: true },
    },
    {
      text: "The source of an oversized item instead sends it to every member on a stream. A node does not pass on what it learns from an oversized item or from a peer's oversized state.",
      when: { items: true, broadcasts: true, oversizeBytes: true },
    },
    {
      text: 'A node that gets a new address also gets a new name, which replaces its former one in the member lists.',
      when: { randomNames: true },
    },
    {
      text: 'Each node periodically rejoins a list of seeds, with a push-pull for one seed after another.',
      when: { rejoinInterval: true },
    },
  ],
  caveats: [
    {
      text: 'the simulation counts the uncompressed size of member lists, whereas the memberlist library compresses them',
      about: ['bytes_per_s', 'bytes_per_s_push_pull'],
    },
    {
      text: 'nodes try to reconnect to failed members, as in Serf and Consul; plain memberlist (the preset memberlist) does not, and may stay split after a partition',
      when: { partition: true, reconnectInterval: true },
    },
    {
      text: 'nodes do not reconnect to failed members if reconnectInterval is 0, as in plain memberlist; in Serf and Consul, they do',
      when: { partition: true, reconnectInterval: false, rejoinInterval: false },
    },
    {
      text: 'a partition can become permanent once both sides have declared each other dead, because reconnectInterval and rejoinInterval are 0',
      when: { partition: true, reconnectInterval: false, rejoinInterval: false },
      about: ['agreed_ms'],
      explainsAbsence: true,
    },
    {
      text: "no items are published, so the traffic includes none of the application's data",
      when: { broadcasts: true, items: false },
      about: ['bytes_per_s'],
    },
    {
      text: 'items never expire or replace each other, so each push-pull carries all of them',
      when: { broadcasts: true, items: true, pushPullInterval: true },
      about: ['bytes_per_s', 'bytes_per_s_push_pull', 'bytes_per_item'],
    },
    {
      text: 'the preset alertmanager follows Alertmanager 0.35.0 with up to 7 peer flags, without its TLS transport, and with one loop for its reconnects and refreshes',
      when: { alertmanager: true },
    },
    {
      text: 'the preset mimir follows Mimir 3.0, but sends datagrams where dskit opens a TCP connection for each packet, which takes a round trip longer, costs more bytes and repairs loss',
      when: { mimir: true },
    },
    {
      text: "the preset mimir never rejoins, like Mimir's own default, but newer versions of its Helm chart set rejoin_interval=60s",
      when: { mimir: true, rejoinInterval: false },
    },
    {
      text: 'a node with a new address also has a new name (randomNames); unless it has left, real peers go on to log its former name as failed, which is not counted here',
      when: { randomNames: true, newAddress: true },
    },
  ],
  kindLabels: {
    ping: PROBES,
    ack: PROBES,
    ping_req: PROBES,
    nack: PROBES,
    gossip: 'gossip',
    tcp_ping: PROBES,
    tcp_ack: PROBES,
    push_pull: 'syncs of the full state',
  },
  itemLabel: { text: 'metadata updates', when: { broadcasts: false } },
  outcomes: {
    queue_peak: {
      ...ITEM_COUNTER,
      inTables: true,
      proviso:
        'a queue that does not keep up grows with each item, so the peak may be higher with more items',
    },
    queue_drops: {
      ...ITEM_COUNTER,
      inTables: true,
      proviso:
        'a queue drops items only once it is full and is pruned, so a longer run with more items may drop more',
      warning: 'full broadcast queues dropped items before their last transmission',
    },
    unsendable_items: {
      ...ITEM_COUNTER,
      warning:
        'the items fit into no packet, so they stay in the queues, and only push-pull can spread them',
    },
  },
  probes: true,
  suspects: true,
  configs: {
    'consul-lan': { product: 'Consul', block: 'gossip_lan', keys: CONSUL_KEYS },
    'consul-wan': { product: 'Consul', block: 'gossip_wan', keys: CONSUL_KEYS },
  },
};
