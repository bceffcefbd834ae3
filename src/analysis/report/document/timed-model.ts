import {
  type Fault,
  hasFault,
  hasLoss,
  hasRollout,
  readFaults,
  STOPS,
  toTime,
} from '../../../simulator/evidence/faults.ts';
import { DEFAULT_GRACE } from '../../../simulator/model/faults/settings.ts';
import { citeProtocol } from '../../../simulator/model/protocols/join-declarations.ts';
import type { SimulationSpec } from '../../../simulator/model/settings.ts';
import { REGIONS_CREDIT } from '../../../simulator/model/time/regions.ts';
import { hasWindow } from '../../../simulator/model/time/settings.ts';
import { CORRECTIONS, ignoresMtu } from '../../../simulator/plan/rules.ts';
import { hasOutcome } from '../../../simulator/record/outcomes.ts';
import type { Timed } from '../../../simulator/record/timed-outcomes.ts';
import { ranWithFormerWindows } from '../../compare/data/kinds/timed-levels.ts';
import { methodSentences } from '../../compare/data/protocol-descriptions.ts';
import { describeMembershipModel, type ModeledRow } from './membership-model.ts';

/** Sentences that explain each form of the latency setting. A constant latency needs no explanation. */
const LATENCIES: readonly (readonly [form: RegExp, sentence: string])[] = [
  [
    /^[\d.].*\.\./,
    'If the latency is a range, a value is drawn uniformly from that range for each pair of nodes and each run. The value is the same in both directions.',
  ],
  [/^edges/, 'With the latency "edges", each edge of the graph specifies its own latency.'],
  [
    /^distance$/,
    'With the latency "distance", a message travels along a great circle at 200 km per millisecond. A node without coordinates is placed at the center of its neighbors.',
  ],
  [
    /^(regions|table)/,
    "The nodes are divided equally among the regions, unless each node's region is given by an attribute or by the node's name.",
  ],
  [/^regions/, REGIONS_CREDIT],
  [
    /^table/,
    'With the latency "table", latencies between regions come from a user-supplied table, which is stored in the manifest.',
  ],
];

/**
 * Returns a paragraph for each protocol that has a description. A sentence that applies to several protocols, as
 * happens with combined protocols (a+b), appears only in the first of their paragraphs.
 */
function describeProtocols(rows: readonly Timed<ModeledRow>[]): (string | false)[][] {
  const seen = new Set<string | false>();
  const isNew = (sentence: string | false) => !seen.has(sentence) && Boolean(seen.add(sentence));
  return Array.from(
    Map.groupBy(rows, ({ behavior }) => behavior.protocol),
    ([name, protocolRows]) => {
      const title = citeProtocol(protocolRows[0].timedKind.description);
      return [
        title !== undefined && `The protocol ${name} is ${title}.`,
        name.includes('+') &&
          'If a protocol name has the form a+b, protocol b provides the neighbors of each node, and protocol a spreads items to these neighbors.',
        ...methodSentences(protocolRows),
      ].filter(isNew);
    },
  );
}

function describeFaultModel(rows: readonly ModeledRow[]): (string | false)[] {
  const faults = rows.flatMap(readFaults);
  const staggersFirst = rows.some(
    (row) => hasRollout(row) && Number(row.settings.rules) >= CORRECTIONS.firstBatch.revision,
  );
  const has = (...kinds: Fault['kind'][]) => faults.some(({ kind }) => kinds.includes(kind));
  const hasField = (name: keyof Fault['fields']) => faults.some(({ fields }) => fields[name]);
  return [
    has('loss') && 'During a burst of loss, the highest of the loss probabilities applies.',
    has('crash', 'churn', 'restart') && 'A crashed node is silent.',
    hasField('inbound') &&
      'An inbound partition drops only the messages that are sent to the partitioned nodes.',
    hasField('datagrams') && 'A partition that is restricted to datagrams does not affect streams.',
    hasField('peers') &&
      'If a partition specifies peers, it cuts only the links between those peers and the partitioned nodes.',
    has('leave') &&
      `A node that leaves can tell its peers, and stops after a grace period (by default ${DEFAULT_GRACE}). From the beginning of that period, it counts as down.`,
    faults.some(
      (fault) => fault.kind === 'restart' || (fault.kind === 'leave' && fault.isRecovering),
    ) && "A node that restarts has lost its protocol's state.",
    faults.some(({ rollout }) => rollout) &&
      'A rolling restart follows a timetable, and does not wait for nodes to rejoin.',
    faults.some(({ rollout }) => toTime(rollout?.stagger ?? 0) > 0) &&
      `Each batch${staggersFirst ? '' : ' but the first'} is delayed by a further uniformly random time of up to the stagger.`,
    faults.some(({ rollout }) => typeof rollout?.batch === 'string') &&
      'A batch that is a percentage of the restarting nodes is rounded down, but has at least one node.',
    faults.some(({ hasNewAddress }) => hasNewAddress) &&
      'A node that returns with a new address gets no message that is sent to a former one.',
    has('pause') && 'A paused node does no work, and messages to it wait until the pause ends.',
    hasField('every') &&
      'The time before each of the repeated pauses is exponentially distributed.',
    has('slow') &&
      'A slow node handles each message a fixed delay after it has arrived. Its timers and its outgoing messages are not delayed.',
    has('join') && 'A node that joins late is absent until it joins, including during the warm-up.',
  ];
}

function isFragmented({ settings: { protocol, preset, rules }, faultSpec }: ModeledRow): boolean {
  const spec = { protocol, preset, mtu: '1500B', faults: faultSpec } as SimulationSpec;
  return !ignoresMtu({ spec }, Number(rules));
}

/** Checks whether rows are timed. All rows of a comparison are of the same kind. */
function areTimed(rows: readonly ModeledRow[]): rows is readonly Timed<ModeledRow>[] {
  return rows[0].timedKind !== undefined;
}

/**
 * Describes the network model and the outcomes of timed runs. Returns paragraphs, each as a list of sentences. Mentions
 * only the features that the runs used.
 */
export function describeTimedModel(rows: readonly ModeledRow[]): (string | false)[][] {
  if (!areTimed(rows)) return [];
  const [broadcasts, exchanges] = [true, false].map((isBroadcast) =>
    rows.filter(({ timedKind }) => timedKind.isBroadcast === isBroadcast),
  );
  const has = (name: RegExp, some = rows) =>
    some.some(({ settings }) =>
      Object.entries(settings).some(([key, value]) => name.test(key) && value !== 0),
    );
  const retransmitted = broadcasts.filter(({ settings }) => settings.streams !== 'reliable');
  const reliable = broadcasts.filter((row) => !retransmitted.includes(row));
  const windowed = broadcasts.filter(({ settings }) => hasWindow(settings.streams));
  const limited = rows.filter(({ settings }) => 'upload_mbit' in settings || 'upload' in settings);
  const hasItems = rows.some(({ timedKind }) => !timedKind.isWithoutItems);
  const onGraphs = rows.filter(({ timedKind }) => timedKind.views === undefined);
  return [
    [
      rows.some(({ timedKind }) => timedKind.isLive)
        ? 'Live runs are measured, not simulated. All other runs, including the predictions of live runs, are simulated by the event engine, which has a virtual clock in microseconds. This paragraph describes the network model of that engine, which the senders in live runs also emulate.'
        : 'Runs are discrete-event simulations with a virtual clock in microseconds.',
      'Each message is delayed by the one-way latency between its sender and its receiver.',
      ...LATENCIES.map(
        ([form, text]) => rows.some(({ settings }) => form.test(`${settings.latency}`)) && text,
      ),
      has(/^jitter_ms$/) &&
        'Each message gets an extra, exponentially distributed delay, whose mean is the value of the setting "jitter".',
      rows.some(({ settings }) => settings.round_trip === 'true') &&
        'If edges specify round-trip times, the one-way latency is half the round-trip time.',
      has(/^node_table$/) &&
        'The attributes of the nodes come from a node table, which is stored in the manifest.',
      limited.length === 0 && 'Bandwidth is unlimited.',
      has(/^upload$/) &&
        'If the setting "upload" has the value "nodes", the uplink rate of each node comes from an attribute of that node.',
      limited.some(({ settings }) => settings.uplink !== 'fifo') &&
        'With a "fair" uplink (the default), a node divides its bandwidth equally among the peers that it is sending to. Messages to the same peer are sent first in, first out.',
      has(/^uplink$/, limited) &&
        'A "fifo" uplink sends one message at a time, in order. If there is a congestion window, the uplink sends one flight (the segments that the window releases together) at a time.',
      ...describeWindows(windowed),
      windowed.length < broadcasts.length &&
        'Streams of the types "retransmitted" and "reliable" have no congestion window.',
      rows.some(hasLoss) &&
        (windowed.length > 0
          ? 'On streams with a congestion window, random loss applies to each segment. Otherwise, loss applies to each whole message.'
          : 'Random loss applies to each whole message, regardless of its size.'),
      has(/^mtu_bytes$/, rows.filter(hasLoss).filter(isFragmented)) &&
        'The exception is a datagram that exceeds the MTU, with its 28 bytes of headers. It is split into IPv4 fragments, which are lost independently, and it arrives only if all of them do. Fragments add nothing to the byte counts.',
      exchanges.some(hasLoss) &&
        'Exchange protocols use datagrams, which are not retransmitted if they are lost.',
      (retransmitted.some(hasLoss) ||
        broadcasts.some((row) => hasFault(row, 'partition', ...STOPS))) &&
        `Streams deliver messages in order. If a whole message is lost, it is retransmitted after ${windowed.some(isQuic) ? '200 ms (26 ms with "quic")' : '200 ms'} plus one round-trip time${windowed.length > 0 ? ', or earlier if the acknowledgment of a later segment reveals the loss' : ''}. This wait doubles with each attempt, until the stream timeout is reached.`,
      reliable.some(hasLoss) && 'Loss does not affect streams of the type "reliable".',
      ...describeFaultModel(rows),
      has(/^warm_up_ms$/) &&
        'During the warm-up, nothing is published, nothing fails and nothing is counted.',
      has(
        /^loss$/,
        rows.filter(({ timedKind }) => timedKind.views === 'full'),
      ) &&
        'For protocols with full views, message loss also applies during the warm-up, so that these protocols have reached a steady state when counting starts.',
      has(/^peers$/, onGraphs) && 'The peers of a broadcast protocol form a random regular graph.',
      broadcasts.some(({ settings }) => settings.redraw === 'run') &&
        'Unless "redraw" is "graph", each run draws its own graph.',
      'The model does not include queue overflows in the network, socket buffers, download limits, shared links, losses that depend on earlier losses, the setup of persistent connections, or CPU time. It does include any delays that a protocol itself adds.',
    ],
    ...describeProtocols(rows),
    ...describeMembershipModel(rows),
    [
      hasItems &&
        'The delivered share is the fraction of (item, node) pairs in which the node received the item. Only surviving nodes count, and the source of an item is excluded.',
      exchanges.length > 0 &&
        'For exchange protocols, the item to deliver is the true result of the aggregate (the final value). Only nodes that are up at the end of the run are counted.',
      has(/^tolerance$/) &&
        'If the nodes compute a mean, the result counts as delivered to all nodes as soon as they agree.',
      hasItems &&
        'Delivery times are measured from when an item is published until a node first receives it. The mean time, and quantiles that are labeled as means, are computed for each item over the nodes that received it, and then averaged over the items of a run.',
      rows.some((row) => hasOutcome(row, 'delivery_p99_ms')) &&
        'Quantiles (nearest rank) and the maximum of the delivery time cover all expected deliveries of all runs together. A missing delivery counts as later than any other, and items that were never published do not count. Quantiles are read from histograms, and are less than 1 % too high.',
      rows.some((row) => hasOutcome(row, 'held_at_end')) &&
        'A node that loses its state no longer holds its items, unless its protocol keeps them. The time to catch up is measured from a join or a return until the node holds all earlier items that any node still holds.',
      'Byte counts are the average amount sent per surviving node, excluding transport headers and retransmissions.',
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

const isQuic = ({ settings }: ModeledRow): boolean =>
  settings.streams === 'quic' && !ranWithFormerWindows(settings);

/** Describes the congestion windows of rows whose streams have one. */
function describeWindows(rows: readonly ModeledRow[]): (string | false)[] {
  return [
    rows.length > 0 &&
      'A stream with a congestion window sends its messages in segments of 1,448 bytes. The window is updated once per flight (the segments that it releases together).',
    rows.some(({ settings }) => settings.streams !== 'quic') &&
      'TCP streams follow CUBIC (RFC 9438), and start with a window of 10 segments. After an idle period, the window restarts with "tcp" (RFC 2861), but not with "tcp-no-idle-restart".',
    rows.some(isQuic) &&
      'Streams of the type "quic" follow NewReno (RFC 9002) as in quic-go: the window starts at 32 segments, and a loss reduces it to 70 %.',
    rows.some(({ settings }) => ranWithFormerWindows(settings)) &&
      `In runs with rules before version ${CORRECTIONS.windows.revision}, a message of one segment bypasses the window of an idle connection, and "quic" follows CUBIC with an initial window of 10 segments and no restart.`,
  ];
}
