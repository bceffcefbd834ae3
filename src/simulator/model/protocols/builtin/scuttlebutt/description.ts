/** The text that describes Scuttlebutt in analysis results and reports. */
import type { ProtocolDescription } from '../../protocol.ts';

const EXCHANGES = 'digests and deltas';

/** The description of scuttlebutt. */
export const DESCRIPTION: ProtocolDescription = {
  title: 'Scuttlebutt',
  citation: 'van Renesse, Dumitriu, Gough and Thomas 2008',
  methods: [
    'In each round of Scuttlebutt, a node sends a digest of all members to random live members, and sometimes to a dead member and a seed. Both sides then send what the other lacks. Each node judges the heartbeats that reach it with a phi accrual detector (Hayashibara, Défago, Yared and Katayama 2004), and tells nobody its verdicts. The initial nodes start with full member lists, and later nodes know only the seeds.',
    {
      text: 'Under the rules of chitchat 0.13, messages are uncompressed datagrams that are not retransmitted. A node that restarts is a new member, and counts as alive while any of its lives is.',
      when: { cassandraRules: false },
    },
    {
      text: 'Under the rules of Apache Cassandra 5.0.5, messages travel on persistent streams, and a member counts as alive once it has answered an echo request.',
      when: { cassandraRules: true },
    },
    {
      text: 'A Cassandra node that leaves announces its shutdown to all live members.',
      when: { cassandraRules: true, leave: true },
    },
    {
      text: 'In Scuttlebutt, each published item is a new key of the node that publishes it.',
      when: { items: true },
    },
  ],
  caveats: [
    {
      text: "chitchat's messages have the sizes of its wire format V0; format V1 compresses digests to a third or less",
      when: { cassandraRules: false },
    },
    {
      text: "the preset quickwit follows Quickwit's main branch; versions 0.8.2 and 0.9.0 keep dead nodes for longer (deadGrace=2h), which raises the load after crashes and restarts",
      when: { quickwit: true },
    },
    {
      text: 'the cluster is only as old as the warm-up, and a young cluster of chitchat declares nodes dead later and less often than an old one',
      when: { cassandraRules: false, warmUp: { below: 100_000 } },
    },
    {
      text: 'a node of chitchat tells nobody that it leaves, so its peers cannot tell a leave from a crash',
      when: { cassandraRules: false, leave: true },
    },
    {
      text: 'a restart of a Cassandra node erases its keys everywhere, but those that had arrived count as delivered',
      when: { cassandraRules: true, items: true, restart: true },
    },
    {
      text: 'late nodes join through the seeds, which are the first nodes, and not through a contact',
      when: { join: true },
    },
    {
      text: "Cassandra's rules were compared with only three real nodes, without loss, restarts or leaves",
      when: { cassandraRules: true },
    },
  ],
  kindLabels: {
    syn: EXCHANGES,
    syn_ack: EXCHANGES,
    ack: EXCHANGES,
    echo: 'echoes',
    shutdown: 'announcements of shutdowns',
  },
  itemLabel: 'keys',
  probes: false,
  suspects: false,
};
