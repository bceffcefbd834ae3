import {
  countDelays,
  type Delays,
  mean,
  parseDelays,
  poolDelays,
  quantile,
} from '../../base/statistics/index.ts';
import { curveTime } from '../../simulator/engine/events/measurements.ts';
import type { PartialRunRow, RunCurve } from '../../simulator/results/index.ts';
import { findOutbreaks, type OutbreakRun } from '../compare/data/kinds/outbreaks.ts';

/** The 10th and 90th percentile of the runs at each point of their curves. */
interface Percentiles {
  readonly low: readonly number[];
  readonly high: readonly number[];
}

/** A quantity by round, over several runs. All arrays are parallel. */
export interface RoundsBand extends Percentiles {
  readonly rounds: readonly number[];
  readonly median: readonly number[];
}

/** The numbers of nodes in the states of an epidemic. Those that are neither active nor stopped are susceptible. */
export interface States extends Readonly<Record<'reached' | 'active' | 'stopped', RoundsBand>> {
  /** The number of large outbreaks, if the runs fall into two groups. The bands then cover only these runs. */
  readonly largeOutbreaks?: number;
}

/** The progress curves of a sample's runs, as a center line and a percentile band. All arrays are parallel. */
type Band = Percentiles &
  (
    | (RoundsBand & {
        /**
         * What the curve shows. `holding`: the number of nodes that have the final value. `spread`: the largest node
         * value minus the smallest.
         */
        readonly kind: 'holding' | 'spread';
        /** Set only for an epidemic. */
        readonly states?: States;
        /** The outcome `mean_error`, if the runs recorded it. */
        readonly meanError?: RoundsBand;
      })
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
export type CollectedRun = RunCurve &
  Partial<OutbreakRun> &
  Pick<PartialRunRow, 'is_late' | 'delivery_histogram'>;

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
  const errors: Float64Array[] = [];
  const epidemics: EpidemicRun[] = [];
  const histograms: Delays[] = [];
  const kinds = new Set<Band['kind'] | null>();
  return {
    add(run) {
      const { holding, spread, delivery: stored, is_late, delivery_histogram: histogram } = run;
      // An empty histogram means that no item was published.
      if (is_late || histogram === '') return;
      const delays = typeof histogram === 'string' ? parseDelays(histogram) : null;
      if (delays) histograms.push(delays);
      const delivery = delays ? toCurve(delays) : stored;
      kinds.add(holding ? 'holding' : spread ? 'spread' : delivery ? 'delivery' : null);
      const values = holding ?? spread ?? [];
      curves.push(
        delivery ? Float64Array.from(delivery.length === 0 ? [0] : delivery) : sampleRounds(values),
      );
      if (run.meanErrors) errors.push(sampleRounds(run.meanErrors, run.num_rounds! + 1));
      if (run.activeNodes) epidemics.push(sampleEpidemic(run));
    },
    spread() {
      const [kind] = kinds;
      if (kinds.size !== 1 || kind === null) return null;
      if (kind === 'delivery') {
        const isPooled = histograms.length === curves.length;
        const shares = isPooled ? toCurve(poolDelays(histograms)) : summarizePoints(curves, mean);
        return { kind, ...findPercentiles(curves), shares, isPooled };
      }
      return {
        kind,
        ...summarizeRounds(curves),
        ...(epidemics.length > 0 && { states: summarizeStates(epidemics) }),
        ...(errors.length > 0 && { meanError: summarizeRounds(errors) }),
      };
    },
  };
}

/** A run of an epidemic, with its sampled curves. Both have the same length. */
type EpidemicRun = OutbreakRun & Readonly<Record<'reached' | 'active', Float64Array>>;

function sampleEpidemic(run: CollectedRun): EpidemicRun {
  const { holding = [], activeNodes = [], converged = false, final_size, peak, num_rounds } = run;
  const length = Math.max(holding.length, activeNodes.length);
  const curves = {
    reached: sampleRounds(holding, length),
    active: sampleRounds(activeNodes, length),
  };
  return { converged, final_size, peak, num_rounds, ...curves };
}

function summarizeStates(all: readonly EpidemicRun[]): States {
  const outbreaks = findOutbreaks(all);
  const runs = outbreaks ? all.filter((run) => run.final_size! >= outbreaks.threshold) : all;
  return {
    reached: summarizeRounds(runs.map(({ reached }) => reached)),
    active: summarizeRounds(runs.map(({ active }) => active)),
    stopped: summarizeRounds(
      runs.map(({ reached, active }) => reached.map((count, at) => count - active[at])),
    ),
    ...(outbreaks && { largeOutbreaks: runs.length }),
  };
}

function sampleRounds(values: readonly number[], length = values.length): Float64Array {
  return Float64Array.from(roundsUntil(length - 1), (round) => valueAt(values, round));
}

function summarizeRounds(curves: readonly Float64Array[]): RoundsBand {
  const median = summarizePoints(curves, (values) => quantile(values, 0.5));
  const rounds = [...roundsUntil(Number.MAX_SAFE_INTEGER, median.length)];
  return { ...findPercentiles(curves), rounds, median };
}

function findPercentiles(curves: readonly Float64Array[]): Percentiles {
  const at = (share: number) => summarizePoints(curves, (values) => quantile(values, share));
  return { low: at(0.1), high: at(0.9) };
}

function summarizePoints(
  curves: readonly Float64Array[],
  summary: (values: number[]) => number,
): number[] {
  // `Math.max(...lengths)` would fail if there are very many curves.
  const count = curves.reduce((max, { length }) => Math.max(max, length), 0);
  return Array.from({ length: count }, (_, index) =>
    summary(curves.map((curve) => valueAt(curve, index))),
  );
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
