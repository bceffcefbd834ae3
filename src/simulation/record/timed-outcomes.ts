/** The outcomes of a run in time, each declared once. It imports only types, like the table of those in rounds. */
import type { Spread, TimedMeasurements } from '../../engine/events/measurements.ts';
import type { OutcomeDeclaration } from './outcome-declaration.ts';

/** What decides which outcomes the runs of a simulation in time have. */
export interface TimedKind {
  /** Whether a timed protocol spreads items. Otherwise nodes take turns of an exchange protocol. */
  readonly isBroadcast: boolean;
  /** Whether they compute the mean. */
  readonly isMean: boolean;
  readonly hasRegions: boolean;
  /** The kinds of messages and the counters that a timed protocol declares. */
  readonly kinds: readonly string[];
  readonly counters: Readonly<Record<string, string>>;
}

/** The declaration of an outcome in time. */
export interface TimedOutcomeDeclaration extends OutcomeDeclaration {
  /** Checks whether the runs of a simulation have it; absent: all in time do. */
  exists?(kind: TimedKind): boolean;
  of(run: TimedMeasurements): number | null;
}

const AMOUNT = { type: 'number', min: 0, lessIsBetter: true, storedDecimals: 4 } as const;
const interval = (decimals: number) => ({ kind: 'interval', decimals }) as const;

const OF_BROADCASTS = {
  exists: ({ isBroadcast }: TimedKind) => isBroadcast,
  existsWith: 'a timed protocol',
};
const OF_COPIES = {
  exists: ({ isMean }: TimedKind) => !isMean,
  existsWith: 'another aggregate than `mean`',
};

const time = (name: keyof NonNullable<Spread['times']>, heading: string, what: string) =>
  ({
    ...AMOUNT,
    heading,
    unit: 'ms',
    definition: `${what} from publishing to first delivery, among the nodes that an item reached; the mean over items`,
    isNullable: true,
    of: ({ spread }: TimedMeasurements) => spread.times?.[name] ?? null,
    summary: interval(1),
  }) as const;

/** If all nodes have crashed, the total is 0. */
const perNode = ({ liveNodes }: TimedMeasurements, total: number) => total / Math.max(1, liveNodes);

/** A rate is unknown for a run that ends at once. */
const rate = (heading: string, definition: string, total: (run: TimedMeasurements) => number) =>
  ({
    ...AMOUNT,
    heading,
    unit: 'bytes per second',
    definition,
    isNullable: true,
    of: (run: TimedMeasurements) =>
      run.duration === 0 ? null : total(run) / (run.duration / 1000),
    summary: interval(0),
  }) as const;

const COPIES = { ...AMOUNT, unit: 'copies per node and item', summary: interval(2) } as const;
const HOPS = { ...AMOUNT, ...OF_COPIES, unit: 'hops', isNullable: true } as const;

/** By the name of the column, in the order of runs.csv. A new outcome goes at the end. */
export const TIMED_OUTCOMES = {
  duration_ms: {
    ...AMOUNT,
    heading: 'duration',
    unit: 'ms',
    definition:
      'length of the run after the warm-up; exchanges end when the nodes that are up agree',
    lessIsBetter: null,
    isDetail: true,
    of: (run) => run.duration,
  },
  delivered: {
    ...AMOUNT,
    heading: 'delivered',
    unit: 'share of pairs',
    definition:
      'share of the pairs of an item and a live node other than its source that were delivered. With exchanges, the item is the final value, which nodes that are down at the end may lack; a mean is delivered to all at once, by the agreement',
    lessIsBetter: false,
    max: 1,
    // One miss among many pairs must not be rounded away.
    storedDecimals: 12,
    // Without pairs nothing is missed, unless no node is left.
    of: ({ spread: { pairs, delivered }, liveNodes }) =>
      pairs === 0 ? Math.min(1, liveNodes) : delivered / pairs,
    summary: { ...interval(1), scale: 'percent' },
  },
  mean_ms: time('mean', 'mean time', 'mean time'),
  p50_ms: time('p50', 'half', 'median time'),
  p90_ms: time('p90', '90 %', '90th percentile of the time'),
  p99_ms: time('p99', '99 %', '99th percentile of the time'),
  max_ms: time('max', 'last', 'longest time'),
  duplicates: {
    ...COPIES,
    ...OF_COPIES,
    heading: 'duplicates',
    definition: 'further copies that a live node gets of an item',
    of: (run) => perNode(run, run.spread.duplicates) / run.spread.items,
  },
  first_duplicates: {
    ...COPIES,
    ...OF_BROADCASTS,
    heading: 'duplicates of the first item',
    definition: 'further copies that a live node gets of the first item',
    isDetail: true,
    of: (run) => perNode(run, run.spread.firstDuplicates),
  },
  later_duplicates: {
    ...COPIES,
    ...OF_BROADCASTS,
    heading: 'duplicates of later items',
    definition: 'further copies that a live node gets of an item after the first',
    isNullable: true,
    isDetail: true,
    of: (run) => {
      const { duplicates, firstDuplicates, items } = run.spread;
      return items === 1 ? null : perNode(run, duplicates - firstDuplicates) / (items - 1);
    },
  },
  hops: {
    ...HOPS,
    heading: 'hops',
    definition: 'mean length of the paths of first deliveries; the mean over items',
    of: ({ spread }) => spread.hops?.mean ?? null,
    summary: interval(2),
  },
  max_hops: {
    ...HOPS,
    heading: 'most hops',
    definition: 'longest path of a first delivery; the mean over items',
    of: ({ spread }) => spread.hops?.max ?? null,
    summary: interval(1),
  },
  bytes_per_item: {
    ...AMOUNT,
    heading: 'bytes per item',
    unit: 'bytes',
    definition: 'all bytes that a live node sends, for each item, without transport headers',
    of: (run) => perNode(run, run.traffic.bytes) / run.spread.items,
    summary: interval(0),
  },
  bytes_per_s: rate(
    'bytes per second',
    'bytes that a live node sends per second of the run',
    (run) => perNode(run, run.traffic.bytes),
  ),
  datagrams_per_s: {
    ...rate(
      'datagrams per second',
      'datagrams that a live node sends per second of the run',
      (run) => perNode(run, run.traffic.datagrams),
    ),
    unit: 'datagrams per second',
    summary: interval(1),
  },
  busiest_bytes_per_s: rate(
    'busiest node',
    'bytes per second of the live node that sends most',
    (run) => run.traffic.busiestBytes,
  ),
  cross_region_bytes_per_s: {
    ...rate(
      'between regions',
      'bytes that a live node sends to other regions per second of the run',
      (run) => perNode(run, run.traffic.crossRegionBytes),
    ),
    exists: ({ hasRegions }) => hasRegions,
    existsWith: '`latency` by regions',
  },
  mean_error: {
    ...AMOUNT,
    heading: 'error of the mean',
    unit: 'share of the range',
    definition:
      'distance of the mean of the nodes that are up at the end from the mean at the start, as a share of max - min at the start',
    storedDecimals: 12,
    exists: ({ isMean }) => isMean,
    existsWith: '`aggregate: mean`',
    of: (run) => run.meanError,
    summary: interval(5),
  },
} as const satisfies Record<string, TimedOutcomeDeclaration>;

/** Returns the outcomes that a timed protocol declares, by the names of their columns. */
export function outcomesOfProtocol(
  kinds: readonly string[] = [],
  counters: Readonly<Record<string, string>> = {},
): Record<string, TimedOutcomeDeclaration> {
  const outcomes: Record<string, TimedOutcomeDeclaration> = {};
  for (const kind of kinds) {
    outcomes[`bytes_per_s_${kind}`] = rate(
      `bytes per second of ${kind}`,
      `bytes that a live node sends in messages of the kind ${kind} per second of the run`,
      (run) => perNode(run, run.traffic.bytesByKind[kind]),
    );
  }
  for (const [name, definition] of Object.entries(counters)) {
    outcomes[name] = {
      ...{ type: 'number', heading: name, unit: 'per node', definition, lessIsBetter: null },
      storedDecimals: AMOUNT.storedDecimals,
      of: (run) => perNode(run, run.counters[name]),
      summary: interval(2),
    };
  }
  return outcomes;
}
