import {
  countDelays,
  type Delays,
  mean,
  parseDelays,
  poolDelays,
  quantile,
} from '../../base/statistics/index.ts';
import { curveTime } from '../../engine/events/measurements.ts';
import type { PartialRunRow, RunCurve } from '../../simulation/storage/index.ts';

/** The progress curves of a sample's runs, as a center line and a percentile band. All arrays are parallel. */
type Band = {
  /** 10th percentile of the runs. */
  readonly low: readonly number[];
  /** 90th percentile of the runs. */
  readonly high: readonly number[];
} & (
  | {
      /**
       * What the curve shows. `holding`: the number of nodes that have the final value. `spread`: the largest node
       * value minus the smallest.
       */
      readonly kind: 'holding' | 'spread';
      readonly rounds: readonly number[];
      readonly median: readonly number[];
    }
  | {
      readonly kind: 'delivery';
      /** Entry k is the share of the expected deliveries that happened within `curveTime(k)`. */
      readonly shares: readonly number[];
      /**
       * Whether `shares` covers the deliveries of all runs together, as the quantiles in tables do. If the runs have no
       * histograms, it is the mean of their curves.
       */
      readonly isPooled: boolean;
    }
);

/** Identifies a sample by folder, graph and parameters, as the rows of a comparison do. */
type SampleKey = Readonly<Record<'folder' | 'graph' | 'parameters', string>>;

/** How a value spreads by round, or how items spread over time, summarized over the runs of one sample. */
export type Spread = Band & SampleKey;

/** Finds the `Spread` that belongs to a row of a comparison. */
export function findSpread(row: SampleKey, spreads: readonly Spread[]): Spread | undefined {
  return spreads.find(
    ({ folder, graph, parameters }) =>
      folder === row.folder && graph === row.graph && parameters === row.parameters,
  );
}

/** The part of a run's record that its curve is made from. */
export type CollectedRun = RunCurve & Pick<PartialRunRow, 'is_late' | 'delivery_histogram'>;

/** Collects the progress curves of one sample's runs. To save memory, it keeps only some rounds of a long run. */
export interface SpreadCollector {
  /**
   * Adds the curve of a run. Late runs (live runs in which a host fell behind its clock) are ignored, as they are in
   * comparisons.
   */
  add(run: CollectedRun): void;
  /**
   * Summarizes the collected curves. Returns null if any run has no curve. Curves are missing from results in storage
   * format 1, and from results of the original Python implementation.
   */
  spread(): Band | null;
}

/** Every round up to `LAST_DENSE_ROUND` is sampled. After that, the sampled round numbers grow geometrically. */
const LAST_DENSE_ROUND = 50;
const ROUND_GROWTH_FACTOR = 1.04;

/** Creates an empty collector. */
export function createSpreadCollector(): SpreadCollector {
  const curves: Float64Array[] = [];
  const histograms: Delays[] = [];
  const kinds = new Set<keyof RunCurve | null>();
  return {
    add({ holding, spread, delivery: stored, is_late, delivery_histogram: histogram }) {
      // An empty histogram means that no item was published.
      if (is_late || histogram === '') return;
      const delays = typeof histogram === 'string' ? parseDelays(histogram) : null;
      if (delays) histograms.push(delays);
      const delivery = delays ? toCurve(delays) : stored;
      kinds.add(holding ? 'holding' : spread ? 'spread' : delivery ? 'delivery' : null);
      const values = holding ?? spread ?? [];
      curves.push(
        delivery
          ? Float64Array.from(delivery.length === 0 ? [0] : delivery)
          : Float64Array.from(roundsUntil(values.length - 1), (round) => valueAt(values, round)),
      );
    },
    spread() {
      const [kind] = kinds;
      if (kinds.size !== 1 || kind === null) return null;
      // `Math.max(...lengths)` would fail if there are very many curves.
      const count = curves.reduce((max, { length }) => Math.max(max, length), 0);
      const over = (summary: (values: number[]) => number) =>
        Array.from({ length: count }, (_, index) =>
          summary(curves.map((curve) => valueAt(curve, index))),
        );
      const at = (share: number) => over((values) => quantile(values, share));
      const band = { low: at(0.1), high: at(0.9) };
      if (kind === 'delivery') {
        const isPooled = histograms.length === curves.length;
        const shares = isPooled ? toCurve(poolDelays(histograms)) : over(mean);
        return { kind, ...band, shares, isPooled };
      }
      const rounds = [...roundsUntil(Number.MAX_SAFE_INTEGER, count)];
      return { kind, ...band, rounds, median: at(0.5) };
    },
  };
}

/** Returns the share of the deliveries that happened within each `curveTime`, up to the last delivery. */
function toCurve(delays: Delays): number[] {
  const total = countDelays(delays);
  const shares: number[] = [];
  let arrived = 0;
  for (const [time, count] of delays.arrived) {
    while (curveTime(shares.length) < time) shares.push(arrived / total);
    arrived += count;
  }
  return [...shares, arrived / total];
}

/** Returns the value at an index, or the last value if the index is past the end of the curve. */
function valueAt(values: ArrayLike<number>, index: number): number {
  return values[Math.min(index, values.length - 1)];
}

/**
 * Yields the numbers of the rounds at which curves are sampled. Stops after the first round that is at least `last`, or
 * after `maxCount` rounds.
 */
function* roundsUntil(last: number, maxCount = Number.POSITIVE_INFINITY): Generator<number> {
  let count = 0;
  for (
    let round = 0;
    count < maxCount;
    round = round < LAST_DENSE_ROUND ? round + 1 : Math.round(round * ROUND_GROWTH_FACTOR)
  ) {
    yield round;
    count++;
    if (round >= last) return;
  }
}
