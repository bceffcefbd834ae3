/** Declares each outcome of a timed run once. As in outcomes.ts, imports must stay small. */
import { msg, setting } from '../../base/errors/index.ts';
import { countDelays, delayQuantile } from '../../base/statistics/delays.ts';
import type { LateCount } from '../../base/statistics/index.ts';
import type {
  Held,
  Membership,
  OverlaySummary,
  QueuedItems,
  Spread,
  TimedMeasurements,
  Timekeeping,
} from '../engine/events/measurements.ts';
import type { StoredDescription } from '../model/protocols/stored-description.ts';
import type { EndedRun, OutcomeDeclaration } from './outcome-declaration.ts';

/** The properties of a timed simulation that determine which outcomes its runs have. */
export interface TimedKind {
  /** Whether a timed protocol spreads items. If false, nodes run an exchange protocol. */
  readonly isBroadcast: boolean;
  /** Whether the nodes compute the mean. */
  readonly isMean: boolean;
  readonly hasRegions: boolean;
  /**
   * Whether nodes keep full or partial membership views. Present only if the simulation has a membership protocol,
   * either alone or combined with a broadcast protocol.
   */
  readonly views?: 'full' | 'partial';
  /** Set if no items are published, which is possible only with a membership protocol. */
  readonly isWithoutItems?: true;
  /** Set if the runs are live, that is, measured on real hosts. */
  readonly isLive?: true;
  /** Set if runs record the data that nodes have not yet sent when the run ends. */
  readonly hasBacklog?: true;
  /** Set if runs record which items were superseded by newer items from the same source. */
  readonly hasUpdates?: true;
  /** Set if the simulation has a deadline. */
  readonly hasDeadline?: true;
  /** Set if the nodes of a membership protocol leave gracefully. */
  readonly hasLeaves?: true;
  /** Set if nodes may lose their state, and list their items at the end. */
  readonly hasForgetting?: true;
  /** Set if nodes come back or join, and runs record whether they get the items that they missed. */
  readonly hasReturns?: true;
  /** The names of the outcomes that are marked `isAdded` in their declaration and that these runs record. */
  readonly addedOutcomes?: readonly string[];
  /** The kinds of messages and the counters that a timed protocol declares. */
  readonly kinds: readonly string[];
  readonly counters: Readonly<Record<string, string>>;
  readonly peakCounters?: readonly string[];
  /**
   * The protocol's description. A manifest stores it only for a custom protocol. For a built-in protocol, it is filled
   * in when results are read for analysis.
   */
  readonly description?: StoredDescription;
}

/** A sample or a row that is known to belong to a timed simulation. */
export type Timed<Simulated> = Simulated & { readonly timedKind: TimedKind };

/** The declaration of a timed outcome. */
export interface TimedOutcomeDeclaration extends OutcomeDeclaration {
  /** Checks whether a simulation's runs have this outcome. If absent, all timed runs do. */
  exists?(kind: TimedKind): boolean;
  /**
   * Marks an outcome that was added in a later version. A simulation has such an outcome only if its manifest lists it
   * in `addedOutcomes`.
   *
   * Every new outcome needs this flag. Results that are already stored lack the outcome, and a custom protocol may
   * already have a counter with the same name.
   */
  readonly isAdded?: true;
  of(run: TimedMeasurements): number | null;
  /**
   * Derives the outcome for a run with items that does not store it. Undefined if that is impossible.
   *
   * @param expected the run's expected deliveries, and as `late` those that never happened
   * @param hasReturns whether nodes of a timed protocol come back or join
   */
  derive?(expected: LateCount, hasReturns: boolean): number | null | undefined;
}

const AMOUNT = {
  type: 'number',
  dimension: 'number',
  min: 0,
  lessIsBetter: true,
  storedDecimals: 4,
} as const;
const TIME = { ...AMOUNT, dimension: 'time', unit: 'ms' } as const;
const BYTES = { ...AMOUNT, dimension: 'bytes', unit: 'bytes' } as const;
/** Shares keep 12 decimal places, so that one missed delivery among many is not rounded away. */
const SHARE = { ...AMOUNT, dimension: 'share', max: 1, storedDecimals: 12 } as const;
const IF_DELIVERED = { policy: 'partial', reason: 'delivered nothing' } as const;
const interval = (decimals: number) => ({ kind: 'interval', decimals }) as const;

const WITH_ITEMS = {
  exists: ({ isWithoutItems }: TimedKind) => !isWithoutItems,
  existsWith: msg`${setting('items')} above 0`,
};
const WITH_BROADCASTS = {
  exists: (kind: TimedKind) => kind.isBroadcast && WITH_ITEMS.exists(kind),
  existsWith: msg`a timed protocol and ${setting('items')} above 0`,
};
const WITH_COPIES = {
  exists: (kind: TimedKind) => !kind.isMean && WITH_ITEMS.exists(kind),
  existsWith: msg`${setting('items')} above 0, and not ${setting({ aggregate: 'mean' })}`,
};
const WITH_MEMBERSHIP = {
  exists: ({ views }: TimedKind) => views !== undefined,
  existsWith: 'a membership protocol',
};
const withViews = (wanted: NonNullable<TimedKind['views']>) => ({
  exists: ({ views }: TimedKind) => views === wanted,
  existsWith: `a membership protocol with ${wanted} views`,
});
const withReports = (feature: 'probes' | 'suspects', reports: string) => ({
  exists: ({ views, description }: TimedKind) =>
    views === 'full' && description?.[feature] !== null,
  existsWith: `a membership protocol with full views that reports ${reports}`,
});

/** Creates the `of` function of an outcome that exists only with a membership protocol. */
const fromMembership =
  (compute: (membership: Membership) => number | null) => (run: TimedMeasurements) =>
    compute(run.membership!);
/** Creates the `of` function of an outcome that exists only with partial views. */
const fromOverlay = (compute: (overlay: OverlaySummary) => number) =>
  fromMembership(({ overlay }) => compute(overlay!));
/** Creates the `of` function of an outcome that exists only if nodes come back or join. */
const fromHeld = (compute: (held: Held) => number | null) => (run: TimedMeasurements) =>
  compute(run.spread.held!);

const time = (name: keyof NonNullable<Spread['times']>, what: string) =>
  ({
    ...TIME,
    ...WITH_ITEMS,
    traits: [],
    heading: name,
    label: `${name} time`,
    subject: 'delivery time',
    missing: IF_DELIVERED,
    definition: `${what} from publishing an item to its first delivery at a node, computed over the nodes that the item reached and then averaged over items`,
    isNullable: true,
    of: ({ spread }: TimedMeasurements) => spread.times?.[name] ?? null,
    summary: interval(1),
  }) as const;

/** Declares a quantile that is computed for each item and then averaged, so that it hides the slowest items. */
const meanOverItems = (name: 'p50' | 'p90' | 'p99' | 'max', what: string) =>
  ({
    ...time(name, what),
    heading: `mean ${name}`,
    label: `${name} time per item`,
    definition: `mean over items of each item's ${what} to delivery, among the nodes that it reached; delivery_${name}_ms is the ${what} of all deliveries`,
    replacedBy: `delivery_${name}_ms`,
  }) as const;

/** The column of runs.csv with a run's delivery times, as written by `formatDelays`. */
export const HISTOGRAM_COLUMN = 'delivery_histogram';

/** What the outcomes that are read from the histogram have in common. */
const POOLED = {
  existsWith: WITH_ITEMS.existsWith,
  exists: (kind: TimedKind) =>
    WITH_ITEMS.exists(kind) && !Object.hasOwn(kind.counters, HISTOGRAM_COLUMN),
  isAdded: true,
  isNullable: true,
  missing: {
    policy: 'censored',
    reason: 'left deliveries missing',
    isMoot: (run: EndedRun) => run.delivery_histogram === '',
  },
} as const;

const deliveryQuantile = (name: string, probability: number, what: string) =>
  ({
    ...TIME,
    ...POOLED,
    traits: [],
    heading: name,
    label: `${name} delivery time`,
    subject: 'delivery time',
    definition: `${what} from publishing an item to its first delivery at a node, over all expected deliveries of the published items; a missing delivery counts as later than any other`,
    of: ({ spread }: TimedMeasurements) => delayQuantile(spread.delays, probability),
    summary: { kind: probability === 1 ? 'maximum' : 'pooled', probability, decimals: 1 },
  }) as const;

/** Divides a total by the number of surviving nodes. If no node survives, the total is 0, and so is the result. */
const perNode = ({ liveNodes }: TimedMeasurements, total: number) => total / Math.max(1, liveNodes);

const TRAFFIC_RATE = {
  ...AMOUNT,
  traits: [],
  dimension: 'byte rate',
  unit: 'bytes per second',
  subject: 'traffic rate',
  isNullable: true,
  summary: interval(0),
} as const;

/** Declares a byte rate over the whole run. It is null for a run whose duration is 0. */
const rate = (heading: string, definition: string, total: (run: TimedMeasurements) => number) =>
  ({
    ...TRAFFIC_RATE,
    heading,
    definition,
    of: (run: TimedMeasurements) =>
      run.duration === 0 ? null : total(run) / (run.duration / 1000),
  }) as const;

const detection = (name: keyof Membership['times'], heading: string, until: string) =>
  ({
    ...TIME,
    ...WITH_MEMBERSHIP,
    traits: [],
    heading,
    label: `time until ${heading}`,
    subject: 'detection',
    missing: {
      policy: 'partial',
      reason: 'missed a crash',
      // A run that missed any crash counts as unfinished. The missed crashes are the slowest to detect, so the mean
      // over the detected crashes would be too low.
      isUnfinished: ({ detected }: EndedRun) => (detected ?? 1) < 1,
      isMoot: ({ crashes }: EndedRun) => crashes === 0,
    },
    definition: `time from a crash until ${until}, averaged over the crashes for which that happened`,
    isNullable: true,
    of: fromMembership(({ times }) => times[name]),
    summary: interval(0),
  }) as const;

const LIVE_OUTCOME = {
  ...AMOUNT,
  traits: [],
  isDetail: true,
  exists: ({ isLive }: TimedKind) => isLive === true,
  existsWith: setting('live'),
} as const;
const timekeeping = (
  name: Exclude<keyof Timekeeping, 'isLate'>,
  heading: string,
  definition: string,
) =>
  ({
    ...LIVE_OUTCOME,
    ...TIME,
    heading,
    definition,
    of: (run: TimedMeasurements) => run.timekeeping![name],
  }) as const;

const HOUR = 3_600_000;

/**
 * Declares a false alarm rate. It is stored at full precision, so that the event count can be recovered from the rate
 * and `node_hours`.
 */
const alarms = (
  name: 'falseSuspicions' | 'falseDeaths' | 'healthyDeaths' | 'deathsAmongHealthy',
  heading: string,
  definition: string,
) =>
  ({
    ...AMOUNT,
    ...withViews('full'),
    heading,
    definition,
    storedDecimals: undefined,
    dimension: 'event rate',
    unit: 'per node and hour',
    subject: 'alarms',
    of: fromMembership(({ [name]: count, upTime }) => count && (count * HOUR) / upTime),
    summary: { kind: 'rate', decimals: 3 },
  }) as const;

const share = (part: number, whole: number) => (whole === 0 ? 0 : part / whole);

const UPDATE_OUTCOME = {
  ...SHARE,
  unit: 'share of pairs',
  exists: ({ hasUpdates }: TimedKind) => hasUpdates === true,
  existsWith: 'more than one item, and a protocol in which newer items supersede older items',
  summary: interval(1),
} as const;

const LEAVE_OUTCOME = {
  exists: ({ hasLeaves }: TimedKind) => hasLeaves === true,
  existsWith: msg`a membership protocol, and ${setting('faults.leave')} or a rolling restart in which nodes leave`,
  isAdded: true,
} as const;
const leaveShare = (name: 'known' | 'mistaken') =>
  ({
    ...SHARE,
    ...LEAVE_OUTCOME,
    subject: 'leaves',
    priority: 1,
    unit: 'share of leaves',
    isNullable: true,
    of: fromMembership(({ leaves }) => (leaves ? leaves[name] / leaves.count : null)),
  }) as const;

const WITH_RETURNS = {
  exists: ({ hasReturns }: TimedKind) => hasReturns === true,
  existsWith: msg`${WITH_BROADCASTS.existsWith}, and nodes that come back or join`,
  isAdded: true,
} as const;

const HOLDINGS = {
  ...WITH_RETURNS,
  traits: ['end state'],
  subject: 'holdings',
  priority: 1,
  isNullable: true,
} as const;

const ENDING = {
  type: 'integer',
  dimension: 'share',
  min: 0,
  max: 1,
  unit: '0 or 1',
  lessIsBetter: true,
  isDetail: true,
  isAdded: true,
} as const;

const queuedItems = (moment: keyof QueuedItems, which: string) =>
  ({
    ...AMOUNT,
    ...WITH_BROADCASTS,
    traits: [],
    heading: `queued at the ${which} item`,
    unit: 'items',
    definition: `items that are still on their way when the ${which} item is published, each counted by the share of its deliveries that are yet to come; 0 if sources send their items at once and the backlog does not grow`,
    isDetail: true,
    isAdded: true,
    of: ({ spread }: TimedMeasurements) => spread.queued?.[moment] ?? 0,
  }) as const;

const COPIES = { ...AMOUNT, unit: 'copies per node and item', summary: interval(2) } as const;
const HOPS = {
  ...AMOUNT,
  ...WITH_COPIES,
  traits: [],
  dimension: 'hops',
  unit: 'hops',
  isNullable: true,
  // A run can deliver items and still have no hop count. That happens if a node received an item from a relay that had
  // not delivered the item itself. Such a run does not count as unfinished.
  missing: { ...IF_DELIVERED, isMoot: (run: EndedRun) => run.mean_ms !== null },
} as const;

/** The outcomes by column name, in the order of runs.csv. Add new outcomes at the end, and set their `isAdded` flag. */
export const TIMED_OUTCOMES = {
  duration_ms: {
    ...TIME,
    traits: [],
    heading: 'duration',
    definition:
      'length of the run after the warm-up; with an exchange protocol, the run ends when all running nodes agree',
    lessIsBetter: null,
    isDetail: true,
    of: (run) => run.duration,
  },
  delivered: {
    ...SHARE,
    ...WITH_ITEMS,
    traits: ['delivered share', 'counts unpublished', 'vacuous'],
    heading: 'delivered',
    label: 'share delivered',
    subject: 'delivery share',
    priority: 1,
    unit: 'share of pairs',
    definition:
      'share of the expected deliveries that happened; each item is expected at each surviving node that is up when it is published, except its source. With an exchange protocol, the only item is the final value, and nodes that are down at the end may lack it. If the nodes compute a mean, it counts as delivered to all of them at the moment when they agree',
    lessIsBetter: false,
    // With no (item, node) pairs, nothing was missed and the share is 1, unless no node survived.
    of: ({ spread: { pairs, delivered }, liveNodes }) =>
      pairs === 0 ? Math.min(1, liveNodes) : delivered / pairs,
    summary: interval(1),
  },
  mean_ms: {
    ...time('mean', 'mean time'),
    traits: ['speed'],
    label: 'time to delivery',
    priority: 1,
  },
  p50_ms: { ...meanOverItems('p50', 'median time'), priority: 4 },
  p90_ms: meanOverItems('p90', '90th percentile time'),
  p99_ms: { ...meanOverItems('p99', '99th percentile time'), priority: 1 },
  max_ms: { ...meanOverItems('max', 'longest time'), priority: 3 },
  duplicates: {
    ...COPIES,
    ...WITH_COPIES,
    traits: ['counts unpublished'],
    heading: 'duplicates',
    subject: 'item cost',
    priority: 3,
    definition: 'duplicate copies that a surviving node gets per item',
    isNullable: true,
    of(run) {
      const { duplicates, items } = run.spread;
      return duplicates === null ? null : perNode(run, duplicates) / items;
    },
  },
  first_duplicates: {
    ...COPIES,
    ...WITH_BROADCASTS,
    traits: [],
    heading: 'duplicates of the first item',
    definition: 'duplicate copies that a surviving node gets, counting only the first item',
    isDetail: true,
    isNullable: true,
    of(run) {
      const { firstDuplicates } = run.spread;
      return firstDuplicates === null ? null : perNode(run, firstDuplicates);
    },
  },
  later_duplicates: {
    ...COPIES,
    ...WITH_BROADCASTS,
    traits: [],
    heading: 'duplicates of later items',
    subject: 'item cost',
    definition:
      'duplicate copies that a surviving node gets per item, excluding the first item; empty if there is only one',
    isNullable: true,
    isDetail: true,
    of: (run) => {
      const { duplicates, firstDuplicates, items } = run.spread;
      if (items === 1 || duplicates === null || firstDuplicates === null) return null;
      return perNode(run, duplicates - firstDuplicates) / (items - 1);
    },
  },
  hops: {
    ...HOPS,
    heading: 'hops',
    definition:
      'mean number of hops that an item travels until its first delivery at a node, averaged over items. Empty if the protocol does not report senders, or if a node got an item from a relay that had not delivered the item itself',
    of: ({ spread }) => spread.hops?.mean ?? null,
    summary: interval(2),
  },
  max_hops: {
    ...HOPS,
    heading: 'max hops',
    definition:
      'largest number of hops that an item travels until its first delivery at a node, averaged over items',
    of: ({ spread }) => spread.hops?.max ?? null,
    summary: interval(1),
  },
  bytes_per_item: {
    ...BYTES,
    ...WITH_ITEMS,
    traits: ['counts unpublished', 'includes upkeep'],
    heading: 'bytes/item',
    label: 'bytes per item',
    subject: 'item cost',
    priority: 2,
    definition:
      'all bytes that a surviving node sends, excluding transport headers, divided by the number of items',
    of: (run) => perNode(run, run.traffic.bytes) / run.spread.items,
    summary: interval(0),
  },
  bytes_per_s: {
    ...rate(
      'bytes/s of run',
      'bytes that a surviving node sends per second of the run, including the idle time after the last item',
      (run) => perNode(run, run.traffic.bytes),
    ),
    label: 'bytes per second of the run',
    replacedBy: 'load_bytes_per_s',
    priority: 1,
  },
  datagrams_per_s: {
    ...rate(
      'datagrams per second',
      'datagrams that a surviving node sends per second of the run',
      (run) => perNode(run, run.traffic.datagrams),
    ),
    dimension: 'number',
    unit: 'datagrams per second',
    summary: interval(1),
  },
  busiest_bytes_per_s: {
    ...rate(
      'busiest node',
      'bytes sent per second by the surviving node that sends the most',
      (run) => run.traffic.busiestBytes,
    ),
    label: 'bytes per second of the busiest node',
  },
  cross_region_bytes_per_s: {
    ...rate(
      'between regions',
      'bytes that a surviving node sends to other regions per second of the run',
      (run) => perNode(run, run.traffic.crossRegionBytes),
    ),
    label: 'bytes per second between regions',
    priority: 4,
    exists: ({ hasRegions }) => hasRegions,
    existsWith: msg`${setting('latency')} by regions`,
  },
  mean_error: {
    ...AMOUNT,
    traits: ['measures error'],
    heading: 'mean error',
    label: 'error of the mean',
    priority: 1,
    dimension: 'share',
    unit: 'share of the range',
    definition:
      'absolute difference between the mean of the start values and the mean over the nodes that are up at the end, as a share of the range of the start values (max - min)',
    storedDecimals: 12,
    exists: ({ isMean }) => isMean,
    existsWith: setting({ aggregate: 'mean' }),
    of: (run) => run.meanError,
    summary: interval(5),
  },
  crashes: {
    traits: [],
    type: 'integer',
    dimension: 'number',
    min: 0,
    lessIsBetter: null,
    isDetail: true,
    ...WITH_MEMBERSHIP,
    heading: 'crashes',
    unit: 'crashes',
    definition:
      'number of crashes; a crash counts only if the crashed node was in the view of a node that stayed up',
    of: fromMembership(({ crashes }) => crashes),
  },
  detected: {
    ...SHARE,
    ...WITH_MEMBERSHIP,
    traits: [],
    heading: 'detected',
    label: 'share of crashes detected',
    subject: 'detection',
    priority: 1,
    unit: 'share of crashes',
    definition:
      'share of the crashes that were detected; a crash is detected if all running nodes remove the crashed node from their views before that node recovers or the run ends',
    lessIsBetter: false,
    isNullable: true,
    of: fromMembership(({ crashes, detected }) => (crashes === 0 ? null : detected / crashes)),
    summary: { ...interval(1), omittedAt: 1 },
  },
  first_suspect_ms: {
    ...detection('firstSuspect', 'first suspected', 'the first node suspects the crashed node'),
    ...withReports('suspects', 'suspicions'),
    priority: 4,
  },
  first_dead_ms: {
    ...detection('firstDead', 'first dead', 'the first node declares the crashed node dead'),
    priority: 3,
  },
  all_dead_ms: {
    ...detection('allDead', 'dead for all', 'no running node has the crashed node in its view'),
    noun: 'time until all know of a crash',
    priority: 1,
  },
  node_hours: {
    traits: [],
    type: 'number',
    dimension: 'number',
    min: 0,
    lessIsBetter: null,
    isDetail: true,
    ...withViews('full'),
    heading: 'node-hours',
    unit: 'hours',
    definition:
      'total uptime of all nodes, including the time during which a node is slow, paused or cut off',
    of: fromMembership(({ upTime }) => upTime / HOUR),
  },
  false_suspicions: {
    ...alarms(
      'falseSuspicions',
      'false suspicions',
      'failed probes whose target is actually up; each is counted once, at the node that sent the probe',
    ),
    ...withReports('probes', 'failed probes'),
    traits: [],
    priority: 3,
  },
  false_deaths: {
    ...alarms(
      'falseDeaths',
      'false deaths',
      'number of times that a running node is declared dead; a declaration counts only if no other node already considers that node dead',
    ),
    traits: ['false deaths'],
    priority: 1,
  },
  healthy_deaths: {
    ...alarms(
      'healthyDeaths',
      'healthy declared dead by any',
      'false deaths of healthy nodes, including those that only slow, paused or cut-off nodes believe in; a node is healthy if it is not affected by any fault during the run, except for message loss',
    ),
    traits: ['healthy only'],
    label: 'false deaths of healthy nodes in any view',
    replacedBy: 'deaths_among_healthy',
    priority: 1,
  },
  agreed_ms: {
    ...TIME,
    ...withViews('full'),
    traits: ['end state'],
    heading: 'views agree',
    label: 'time until views agree',
    subject: 'agreement',
    priority: 1,
    missing: { policy: 'partial', reason: 'ended before views agreed' },
    definition:
      'time from the end of the last fault, such as a partition or a restart, until every view contains exactly the nodes that are up, and no node is suspected',
    isNullable: true,
    of: fromMembership(({ agreed }) => agreed),
    summary: interval(0),
  },
  wrong_views: {
    ...SHARE,
    ...withViews('full'),
    traits: ['time average'],
    heading: 'wrong entries',
    label: 'share of wrong entries',
    unit: 'share of pairs',
    definition:
      'share of the other nodes that a view gets wrong, averaged over the run; a view gets a node wrong if the node is down but in the view, or up but missing from the view',
    of: fromMembership(({ wrongShare }) => wrongShare),
    summary: interval(3),
  },
  view_size: {
    ...AMOUNT,
    ...withViews('partial'),
    traits: ['end state'],
    heading: 'neighbors',
    subject: 'overlay',
    priority: 3,
    unit: 'nodes',
    definition: 'mean number of running neighbors that a running node has at the end of the run',
    lessIsBetter: null,
    of: fromOverlay(({ links, nodes }) => share(links, nodes)),
    summary: interval(2),
  },
  one_sided: {
    ...SHARE,
    ...withViews('partial'),
    traits: ['end state'],
    heading: 'one-sided',
    label: 'share of one-sided links',
    subject: 'overlay',
    priority: 4,
    unit: 'share of links',
    definition:
      'share of the directed links between running nodes that have no reverse link; a node has a link to each node in its view',
    of: fromOverlay(({ oneSided, links }) => share(oneSided, links)),
    summary: { ...interval(1), omittedAt: 0 },
  },
  largest_part: {
    ...SHARE,
    ...withViews('partial'),
    traits: ['end state', 'measures split'],
    heading: 'connected',
    label: 'share of nodes connected',
    subject: 'overlay',
    priority: 1,
    unit: 'share of nodes',
    definition:
      'size of the largest connected component of the overlay at the end of the run, as a share of all running nodes',
    lessIsBetter: false,
    of: fromOverlay(({ largestPart, nodes }) => share(largestPart, nodes)),
    summary: interval(1),
  },
  is_late: {
    ...LIVE_OUTCOME,
    traits: ['indicator'],
    type: 'integer',
    max: 1,
    heading: 'late',
    unit: '0 or 1',
    definition:
      'whether a host was too busy to fire timers on schedule. This is the case if any timer fired more than 100 ms late. It is also the case if more than 1 % of the timers fired more than 5 ms late. That percentage is computed separately for the timers of the nodes and for the timers of the host itself',
    of: (run) => +run.timekeeping!.isLate,
  },
  lateness_p99_ms: timekeeping(
    'latenessP99',
    'p99 lateness',
    '99th percentile of how late timers fired, computed for each host; the highest of these values is reported',
  ),
  lateness_max_ms: timekeeping(
    'latenessMax',
    'max lateness',
    'longest delay with which a timer fired',
  ),
  clock_uncertainty_ms: timekeeping(
    'clockUncertainty',
    'uncertainty of clocks',
    'largest possible difference between the clocks of two hosts once their offsets are corrected; it is based on measurements before and after the run',
  ),
  backlog_bytes: {
    ...BYTES,
    traits: [],
    heading: 'backlog',
    priority: 1,
    definition:
      'bytes that a surviving node has not yet sent when the run ends, because they are waiting for the uplink or for room in a congestion window',
    exists: ({ hasBacklog }) => hasBacklog === true,
    existsWith: msg`${setting('upload')}, or streams with a congestion window, such as ${setting({ streams: 'tcp' })}; the runs must not be live`,
    of: (run) => perNode(run, run.traffic.backlogBytes ?? 0),
    summary: interval(0),
  },
  superseded: {
    ...UPDATE_OUTCOME,
    traits: [],
    heading: 'superseded',
    definition:
      'share of the expected deliveries (one per item and node) that did not happen, but for which the node has a newer item from the same source',
    of: ({ spread }) => share(spread.updates?.superseded ?? 0, spread.pairs),
  },
  newest_delivered: {
    ...UPDATE_OUTCOME,
    traits: ['end state', 'vacuous'],
    heading: 'newest delivered',
    subject: 'delivery share',
    definition:
      'share of the expected deliveries that happened, counting only the newest item of each source',
    lessIsBetter: false,
    of: ({ spread, liveNodes }) => {
      // A sweep may include executions in which no item supersedes another.
      const { newestPairs = spread.pairs, newestDelivered = spread.delivered } =
        spread.updates ?? {};
      return newestPairs === 0 ? Math.min(1, liveNodes) : newestDelivered / newestPairs;
    },
  },
  published: {
    ...SHARE,
    ...WITH_ITEMS,
    traits: ['counts unpublished', 'at source'],
    heading: 'published',
    label: 'share of items published',
    subject: 'delivery share',
    priority: 1,
    unit: 'share of items',
    definition:
      'share of the items that were published; an item is never published if its source is down when the item is due',
    lessIsBetter: false,
    isAdded: true,
    of: ({ spread }) => spread.published / spread.items,
    summary: { ...interval(1), omittedAt: 1 },
  },
  delivered_in_time: {
    ...SHARE,
    ...POOLED,
    traits: ['deadline'],
    heading: 'in time',
    label: 'share delivered in time',
    subject: 'delivery share',
    priority: 1,
    unit: 'share of pairs',
    definition:
      'share of the expected deliveries of the published items that happened within the deadline',
    lessIsBetter: false,
    exists: (kind) => kind.hasDeadline === true && POOLED.exists(kind),
    existsWith: msg`${setting('items')} above 0, and ${setting('deadline')}`,
    of({ spread: { delays, inTime } }) {
      const expected = countDelays(delays);
      return expected === 0 ? null : inTime / expected;
    },
    summary: { kind: 'pooled', decimals: 1 },
  },
  delivery_p50_ms: { ...deliveryQuantile('p50', 0.5, 'median time'), priority: 4 },
  delivery_p90_ms: deliveryQuantile('p90', 0.9, '90th percentile of the time'),
  delivery_p99_ms: { ...deliveryQuantile('p99', 0.99, '99th percentile of the time'), priority: 1 },
  delivery_max_ms: { ...deliveryQuantile('max', 1, 'longest time'), priority: 2 },
  load_bytes_per_s: {
    ...TRAFFIC_RATE,
    traits: ['while publishing'],
    heading: 'load',
    priority: 1,
    definition:
      'bytes that a surviving node sends per second while items are published, that is, during the number of items times their interval; without items and with an exchange protocol, during the whole run',
    isAdded: true,
    of(run) {
      const { bytes, duration } = run.traffic.load;
      return duration === 0 ? null : perNode(run, bytes) / (duration / 1000);
    },
  },
  messages_per_item: {
    ...AMOUNT,
    ...WITH_ITEMS,
    traits: ['counts unpublished'],
    heading: 'messages/item',
    label: 'messages per item',
    dimension: 'messages',
    subject: 'item cost',
    priority: 4,
    unit: 'messages per node and item',
    definition: 'all messages that a surviving node sends, divided by the number of items',
    isAdded: true,
    of: (run) => perNode(run, run.traffic.messages) / run.spread.items,
    summary: interval(2),
  },
  deaths_among_healthy: {
    ...alarms(
      'deathsAmongHealthy',
      'deaths among healthy',
      'false deaths that healthy nodes hold about healthy nodes; a declaration counts only if no other healthy node already considers that node dead. A node is healthy if no fault except message loss affects it during the run; in a partition, that is the side that was not selected',
    ),
    traits: ['healthy only'],
    label: 'false deaths among healthy nodes',
    priority: 1,
    isAdded: true,
  },
  leaves: {
    traits: [],
    type: 'integer',
    dimension: 'number',
    min: 0,
    lessIsBetter: null,
    isDetail: true,
    ...LEAVE_OUTCOME,
    heading: 'leaves',
    unit: 'leaves',
    definition:
      'number of graceful leaves; a leave counts only if its node was in the view of a node that stayed up',
    of: fromMembership(({ leaves }) => leaves?.count ?? 0),
  },
  leaves_known: {
    ...leaveShare('known'),
    traits: [],
    heading: 'leaves known',
    label: 'share of leaves known to all',
    definition:
      'share of the leaves after which all running nodes removed the node from their views, before that node came back or the run ended',
    lessIsBetter: false,
    summary: { ...interval(1), omittedAt: 1 },
  },
  all_left_ms: {
    ...TIME,
    ...LEAVE_OUTCOME,
    traits: [],
    heading: 'left for all',
    label: 'time until all know of a leave',
    subject: 'leaves',
    priority: 1,
    missing: {
      policy: 'partial',
      reason: 'missed a leave',
      // As with crashes, the missed leaves are the slowest ones.
      isUnfinished: ({ leaves_known }: EndedRun) => (leaves_known ?? 1) < 1,
      isMoot: ({ leaves }: EndedRun) => leaves === 0,
    },
    definition:
      'time from the beginning of a leave until no running node has the node in its view, averaged over the leaves for which that happened',
    isNullable: true,
    of: fromMembership(({ leaves }) => leaves?.time ?? null),
    summary: interval(0),
  },
  mistaken_leaves: {
    ...leaveShare('mistaken'),
    traits: ['mistaken leaves'],
    heading: 'taken for failure',
    label: 'share of leaves taken for a failure',
    definition:
      'share of the leaves after which some running node declared the node dead, before that node came back or the run ended',
    summary: interval(1),
  },
  forgotten: {
    ...SHARE,
    traits: ['end state', 'measures forgetting'],
    heading: 'forgotten',
    label: 'share of items forgotten',
    unit: 'share of pairs',
    definition:
      'share of the pairs of a published item and a surviving node in which the node had the item, but no longer lists it when the run ends',
    exists: ({ hasForgetting }) => hasForgetting === true,
    existsWith: 'a program that answers read, and a fault in which nodes lose their state',
    isAdded: true,
    of: ({ spread, liveNodes }) => share(spread.forgotten ?? 0, spread.published * liveNodes),
    summary: interval(1),
  },
  delivered_to_survivors: {
    ...SHARE,
    ...WITH_RETURNS,
    traits: ['end state', 'delivered share', 'survivors'],
    heading: 'to survivors',
    label: 'share delivered to survivors',
    subject: 'delivery share',
    priority: 1,
    unit: 'share of pairs',
    definition:
      'share of the owed deliveries that happened; each published item is owed to each node, except its source, that is up when the run ends, even if the node was down or had not yet joined when the item was published. A superseded item counts as delivered when a newer one arrives',
    lessIsBetter: false,
    existsWith: msg`${WITH_ITEMS.existsWith}; it is stored only if the nodes of a timed protocol come back or join`,
    isNullable: true,
    of: ({ spread: { owed } }) => (owed!.pairs === 0 ? null : owed!.delivered / owed!.pairs),
    derive({ late, total }, hasReturns) {
      // Only a node that returns is owed more than was expected.
      if (hasReturns) return undefined;
      return total === 0 ? null : 1 - late / total;
    },
    summary: interval(1),
  },
  owed_deliveries: {
    traits: [],
    type: 'integer',
    dimension: 'number',
    min: 0,
    lessIsBetter: null,
    isDetail: true,
    ...WITH_RETURNS,
    heading: 'owed',
    unit: 'pairs',
    definition: 'number of the deliveries that delivered_to_survivors is a share of',
    of: ({ spread }) => spread.owed!.pairs,
  },
  held_at_end: {
    ...SHARE,
    ...HOLDINGS,
    traits: ['end state', 'measures misses', 'measures forgetting'],
    heading: 'held at end',
    label: 'share held at the end',
    unit: 'share of pairs',
    definition:
      'share of the published items that a node holds when the run ends, averaged over the nodes that are up. Unlike a delivery, this is undone if the node loses its state. An item that supersedes others counts as held if a newer one is, but not once its source has lost its state',
    lessIsBetter: false,
    of: fromHeld(({ pairs, held }) => (pairs === 0 ? null : held / pairs)),
    summary: interval(1),
  },
  catch_up_ms: {
    ...TIME,
    ...HOLDINGS,
    heading: 'catch-up',
    label: 'time to catch up',
    missing: {
      policy: 'partial',
      reason: 'had a node that did not catch up',
      // As with crashes, the nodes that never get there are the slowest.
      isUnfinished: ({ caught_up }: EndedRun) => (caught_up ?? 1) < 1,
      isMoot: ({ caught_up }: EndedRun) => caught_up === null,
    },
    definition:
      'time from when a node joins or comes back until it holds all items that were published before, except those that no node holds anymore; averaged over the nodes that lacked items and caught up',
    of: fromHeld(({ catchUpTime }) => catchUpTime),
    summary: interval(0),
  },
  caught_up: {
    ...SHARE,
    ...HOLDINGS,
    heading: 'caught up',
    label: 'share of returns that catch up',
    unit: 'share of returns',
    definition:
      'among the joins and returns of nodes that lacked items, the share after which the node caught up before it stopped again or the run ended',
    lessIsBetter: false,
    of: fromHeld(({ returns, caughtUp }) => (returns === 0 ? null : caughtUp / returns)),
    summary: { ...interval(1), omittedAt: 1 },
  },
  longest_exclusion_ms: {
    ...TIME,
    ...withViews('full'),
    traits: ['cumulative'],
    ceiling: 'duration',
    heading: 'longest exclusion',
    subject: 'alarms',
    priority: 2,
    definition:
      'longest time for which a running node holds a running peer dead, or believes that it has left. This includes a peer that was rightly declared dead and has come back, which is no false death',
    isAdded: true,
    of: fromMembership(({ longestExclusion }) => longestExclusion),
    summary: { ...interval(0), omittedAt: 0 },
  },
  false_deaths_per_restart: {
    ...AMOUNT,
    ...withViews('full'),
    traits: ['false deaths', 'per restart'],
    heading: 'false deaths/restart',
    label: 'false deaths per restart',
    noun: 'number of false deaths per restart',
    subject: 'alarms',
    priority: 2,
    unit: 'per restart',
    definition:
      'number of false deaths, divided by the number of times that a node came back after a crash or a leave; empty if none did',
    isAdded: true,
    isNullable: true,
    storedDecimals: SHARE.storedDecimals,
    of: fromMembership(({ restarts, falseDeaths }) =>
      restarts === 0 ? null : falseDeaths / restarts,
    ),
    summary: { ...interval(3), omittedAt: 0 },
  },
  ended_in_fault: {
    ...ENDING,
    traits: ['indicator'],
    heading: 'ended in a fault',
    label: 'share of runs that end in a fault',
    definition:
      'whether the run ended before its temporary faults were over, including the grace period of a leave',
    lessIsBetter: null,
    exists: ({ isBroadcast }) => isBroadcast,
    existsWith: 'a timed protocol',
    of: ({ isInFault }) => (isInFault ? 1 : 0),
  },
  ended_split: {
    ...ENDING,
    ...WITH_MEMBERSHIP,
    traits: ['end state', 'indicator', 'measures split'],
    heading: 'ended split',
    label: 'share of runs that end split',
    definition: 'whether running nodes had lost each other at the end, and not just for a moment',
    of: fromMembership(({ isSplit }) => +isSplit),
  },
  queued_midway: queuedItems('midway', 'middle'),
  queued_at_last: queuedItems('atLast', 'last'),
} as const satisfies Record<string, TimedOutcomeDeclaration>;

/** Returns the outcomes that a timed protocol declares, by the names of their columns. */
export function outcomesOfProtocol({
  kinds = [],
  counters = {},
  peakCounters = [],
  description,
}: Partial<TimedKind> = {}): Record<string, TimedOutcomeDeclaration> {
  const outcomes: Record<string, TimedOutcomeDeclaration> = {};
  for (const kind of kinds) {
    outcomes[`bytes_per_s_${kind}`] = rate(
      `bytes per second of ${kind}`,
      `bytes per second that a surviving node sends in messages of the kind ${kind}`,
      (run) => perNode(run, run.traffic.bytesByKind[kind]),
    );
  }
  for (const [name, definition] of Object.entries(counters)) {
    const { unit, lessIsBetter = null, inTables } = description?.outcomes?.[name] ?? {};
    const isPeak = peakCounters.includes(name);
    outcomes[name] = {
      traits: [],
      type: 'number',
      heading: unit === undefined ? name : `${name} (${unit})`,
      dimension: 'number',
      unit: isPeak ? 'at any node' : 'per node',
      subject: 'counter',
      definition,
      lessIsBetter,
      storedDecimals: AMOUNT.storedDecimals,
      of(run) {
        // In a sweep, only some executions may have the counter.
        const amount = run.counters[name] ?? 0;
        return isPeak ? amount : perNode(run, amount);
      },
      summary: interval(2),
      ...(inTables && {
        priority: 2,
        summary: { ...interval(1), omittedAt: 0, heading: name.replaceAll('_', ' ') },
      }),
    };
  }
  return outcomes;
}
