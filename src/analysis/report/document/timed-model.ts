import { citeProtocol } from '../../../model/protocols/join-declarations.ts';
import { REGIONS_CREDIT } from '../../../model/time/regions.ts';
import { hasWindow } from '../../../model/time/settings.ts';
import { methodSentences } from '../../compare/protocol-descriptions.ts';
import { describeMembershipModel, type ModeledRow } from './membership-model.ts';

/** Sentences that explain each form of the latency setting. A constant latency needs no explanation. */
const LATENCIES: readonly (readonly [form: RegExp, sentence: string])[] = [
  [
    /^[\d.].*\.\./,
    'If the latency is a range, it is drawn uniformly for each pair of nodes and each run, and is the same in both directions.',
  ],
  [/^edges/, 'With the latency "edges", each edge of the graph specifies its own latency.'],
  [
    /^distance$/,
    'With the latency "distance", a message travels along a great circle at 200 km per millisecond. A node without coordinates is placed at the center of its neighbors.',
  ],
  [
    /^(regions|table)/,
    "Regions have equal shares of the nodes, unless each node's region is given by an attribute or by the node's name.",
  ],
  [/^regions/, REGIONS_CREDIT],
  [
    /^table/,
    'With the latency "table", latencies between regions come from a user-supplied table, which the manifest contains.',
  ],
];

/**
 * Returns a paragraph for each protocol that has a description. A sentence that applies to several protocols, as
 * happens with combined protocols (a+b), appears only in the first of their paragraphs.
 */
function describeProtocols(rows: readonly ModeledRow[]): (string | false)[][] {
  const seen = new Set<string | false>();
  const isNew = (sentence: string | false) => !seen.has(sentence) && Boolean(seen.add(sentence));
  return Array.from(
    Map.groupBy(rows, ({ behavior }) => behavior.protocol),
    ([name, protocolRows]) => {
      const title = citeProtocol(protocolRows[0].timedKind!.description);
      return [
        title !== undefined && `The protocol ${name} is ${title}.`,
        name.includes('+') &&
          'In a name with +, the first protocol spreads items over the neighbors that the second protocol provides.',
        ...methodSentences(protocolRows),
      ].filter(isNew);
    },
  );
}

/**
 * Describes the network model and the outcomes of timed runs. Returns paragraphs, each as a list of sentences. Mentions
 * only the features that the runs used.
 */
export function describeTimedModel(rows: readonly ModeledRow[]): (string | false)[][] {
  if (!rows[0].timedKind) return [];
  const [broadcasts, exchanges] = [true, false].map((isBroadcast) =>
    rows.filter(({ timedKind }) => timedKind!.isBroadcast === isBroadcast),
  );
  const has = (name: RegExp, some = rows) =>
    some.some(({ settings }) =>
      Object.entries(settings).some(([key, value]) => name.test(key) && value !== 0),
    );
  const retransmitted = broadcasts.filter(({ settings }) => settings.streams !== 'reliable');
  const reliable = broadcasts.filter((row) => !retransmitted.includes(row));
  const windowed = broadcasts.filter(({ settings }) => hasWindow(settings.streams));
  const limited = rows.filter(({ settings }) => 'upload_mbit' in settings || 'upload' in settings);
  const hasItems = rows.some(({ timedKind }) => !timedKind!.isWithoutItems);
  const onGraphs = rows.filter(({ timedKind }) => timedKind!.views === undefined);
  return [
    [
      rows.some(({ timedKind }) => timedKind!.isLive)
        ? 'Live runs are measurements. This paragraph describes the event engine, which simulates their predictions and all other runs with a virtual clock in microseconds. The senders in live runs emulate the network model of this engine.'
        : 'Runs are discrete-event simulations with a virtual clock in microseconds.',
      'A message takes the one-way latency from its sender to its receiver.',
      ...LATENCIES.map(
        ([form, text]) => rows.some(({ settings }) => form.test(`${settings.latency}`)) && text,
      ),
      has(/^jitter_ms$/) && 'Jitter is the mean of an exponential extra delay of each message.',
      rows.some(({ settings }) => settings.round_trip === 'true') &&
        'Where edges specify round-trip times, these are halved.',
      has(/^node_table$/) &&
        'A node table, which the manifest contains, gives the nodes their attributes.',
      limited.length === 0 && 'Bandwidth is unlimited.',
      has(/^upload$/) &&
        'With the upload "nodes", each node has the uplink rate given by its attribute.',
      limited.some(({ settings }) => settings.uplink !== 'fifo') &&
        'A fair uplink, the default, is shared equally among the peers that its node is sending to, first in, first out for each peer.',
      has(/^uplink$/, limited) &&
        'A fifo uplink sends one message, or one flight of segments, after another.',
      windowed.length > 0 &&
        'On tcp and quic streams, a message of more than 1,448 bytes is sent in segments of that size, under a CUBIC congestion window (RFC 9438) that starts at 10 segments and is updated once per flight. Only with tcp does the window restart after idle (RFC 2861).',
      windowed.length < broadcasts.length &&
        'Retransmitted and reliable streams have no congestion window.',
      has(/^loss$/) &&
        (windowed.length > 0
          ? 'Loss is drawn for each segment under a congestion window, and otherwise for each message.'
          : 'Loss is drawn for each message, whatever its size.'),
      has(/^loss$/, exchanges) && 'Exchanges use datagrams, which are not sent again.',
      (has(/^loss$/, retransmitted) || has(/^(partition|crash|churn|restart|join)_/, broadcasts)) &&
        'Streams keep their order. If a message is lost entirely, they retransmit it after 200 ms plus a round trip, and double this wait on each attempt until the stream timeout.',
      has(/^loss$/, reliable) && 'Loss does not affect reliable streams.',
      has(/^(crash|churn|restart)_/) && 'A crashed node is silent.',
      rows.some(({ settings }) => settings.partition_inbound === 'true') &&
        'An inbound partition loses only the messages to the chosen nodes.',
      rows.some(({ settings }) => settings.partition_datagrams === 'true') &&
        'A datagram partition does not affect streams.',
      has(/^partition_peers$/) &&
        'A partition with peers cuts only the links between those peers and the chosen nodes.',
      has(/^restart_/) && "A node that restarts has lost its protocol's state.",
      has(/^pause_/) && 'A paused node handles nothing, and its messages wait.',
      has(/^pause_every_/) &&
        'The time before each of the repeated pauses is exponentially distributed.',
      has(/^slow_/) &&
        'A slow node handles each message a fixed delay after it has arrived. Its timers fire on time, and what it sends leaves at once.',
      has(/^join_/) &&
        'A node that joins late is absent until it joins, including during the warm-up.',
      has(/^warm_up_ms$/) &&
        'During the warm-up, nothing is published, nothing fails and nothing is counted.',
      has(
        /^loss$/,
        rows.filter(({ timedKind }) => timedKind!.views === 'full'),
      ) &&
        'A protocol with full views loses messages in the warm-up too, so that it has settled under that loss.',
      has(/^peers$/, onGraphs) && 'The peers of a broadcast protocol form a random regular graph.',
      'The model does not include queue overflows in the network, socket buffers, download limits, shared links, bursts of loss, the setup of persistent connections, or CPU time, except for waits that a protocol sets itself.',
    ],
    ...describeProtocols(rows),
    ...describeMembershipModel(rows),
    [
      hasItems &&
        'The share delivered is the share of (item, node) pairs, counting surviving nodes other than the source of the item.',
      exchanges.length > 0 &&
        'With exchanges, the item is the final value, and only nodes that are up at the end count.',
      has(/^tolerance$/) && 'A mean is delivered to all nodes at once, when they agree.',
      hasItems &&
        'Times are from publishing an item to its first delivery at a node, and leave out what never arrived. Their means and quantiles (nearest rank) are computed for each item, and then averaged over the items of a run.',
      'Bytes are what one surviving node sends on average, without transport headers and retransmissions.',
    ],
  ];
}

/** Returns two verb phrases for the runs of these rows: one for runs that converged, and one for runs that did not. */
export function describeEnds(rows: readonly ModeledRow[]): [done: string, undone: string] {
  const kinds = rows.flatMap(({ timedKind }) => timedKind ?? []);
  if (kinds.length === 0) return ['converged', 'did not converge'];
  const has = (wanted: string) => kinds.some(({ views }) => views === wanted);
  const state = [has('full') && 'the right views', has('partial') && 'a connected overlay']
    .filter(Boolean)
    .join(' or ');
  if (state === '') {
    return kinds.some(({ isMean }) => isMean)
      ? [
          'delivered everything or ended in agreement',
          'did not deliver everything or end in agreement',
        ]
      : ['delivered everything', 'did not deliver everything'];
  }
  return kinds.every(({ isWithoutItems }) => isWithoutItems)
    ? [`ended with ${state}`, `did not end with ${state}`]
    : [
        `delivered all items and ended with ${state}`,
        `missed an item or did not end with ${state}`,
      ];
}
