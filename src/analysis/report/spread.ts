import { mean, quantile } from '../../base/statistics/index.ts';
import type { PartialRunRow, RunCurve } from '../../simulation/storage/index.ts';

/** The curves of one sample, over its runs. All lists are parallel. */
type Band = {
  /** 10th percentile of the runs. */
  readonly low: readonly number[];
  /** 90th percentile of the runs. */
  readonly high: readonly number[];
} & (
  | {
      /** `holding`: number of nodes with the final value; `spread`: maximum - minimum of the values. */
      readonly kind: 'holding' | 'spread';
      readonly rounds: readonly number[];
      readonly median: readonly number[];
    }
  /** Entry k is the share of pairs that were delivered within `curveTime(k)`. */
  | { readonly kind: 'delivery'; readonly mean: readonly number[] }
);

/** Folder, graph and parameters identify a sample, as in the rows of a comparison. */
type Whose = Readonly<Record<'folder' | 'graph' | 'parameters', string>>;

/** The spread of a value by round, or of items in time, over the runs of one sample. */
export type Spread = Band & Whose;

/** Returns the spread of a row. */
export function spreadOf(row: Whose, spreads: readonly Spread[]): Spread | undefined {
  return spreads.find(
    ({ folder, graph, parameters }) =>
      folder === row.folder && graph === row.graph && parameters === row.parameters,
  );
}

/** Collects the curves of one sample. Samples only some of the rounds of long runs, to save memory. */
export interface SpreadCollector {
  /** Ignores a late run, as comparisons do. */
  add(run: RunCurve & Pick<PartialRunRow, 'is_late'>): void;
  /** Returns null if a run has no curve, as in results of format 1 and of the published system. */
  spread(): Band | null;
}

/** Every round up to EACH is sampled. After that, each sampled round is STEP times the previous one. */
const EACH = 50;
const STEP = 1.04;

/** Creates an empty collector. */
export function createSpreadCollector(): SpreadCollector {
  const curves: Float64Array[] = [];
  const kinds = new Set<keyof RunCurve | null>();
  return {
    add({ holding, spread, delivery, is_late }) {
      if (is_late) return;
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
      // Math.max fails with very many arguments.
      const count = curves.reduce((most, { length }) => Math.max(most, length), 0);
      const over = (summary: (values: number[]) => number) =>
        Array.from({ length: count }, (_, place) =>
          summary(curves.map((curve) => valueAt(curve, place))),
        );
      const at = (share: number) => over((values) => quantile(values, share));
      const band = { low: at(0.1), high: at(0.9) };
      if (kind === 'delivery') return { kind, ...band, mean: over(mean) };
      const rounds = [...roundsUntil(Number.MAX_SAFE_INTEGER, count)];
      return { kind, ...band, rounds, median: at(0.5) };
    },
  };
}

/** Returns the value at a position. After the end of a curve, the last value stays. */
function valueAt(values: ArrayLike<number>, place: number): number {
  return values[Math.min(place, values.length - 1)];
}

/** Yields the sampled rounds, up to the first one at or after `last`. */
function* roundsUntil(last: number, most = Number.POSITIVE_INFINITY): Generator<number> {
  let count = 0;
  for (let round = 0; count < most; round = round < EACH ? round + 1 : Math.round(round * STEP)) {
    yield round;
    count++;
    if (round >= last) return;
  }
}
