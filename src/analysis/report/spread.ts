import { quantile } from '../../base/statistics/index.ts';
import type { RunCurve } from '../../simulation/storage/index.ts';

/** The spread of a value by round, over the runs of one sample. All lists are parallel. */
export interface Spread {
  /** Folder, graph and parameters identify the sample, as in the rows of a comparison. */
  readonly folder: string;
  readonly graph: string;
  readonly parameters: string;
  /** `holding`: number of nodes with the final value; `spread`: maximum - minimum of the values. */
  readonly kind: keyof RunCurve;
  readonly rounds: readonly number[];
  /** 10th percentile of the runs. */
  readonly low: readonly number[];
  readonly median: readonly number[];
  /** 90th percentile of the runs. */
  readonly high: readonly number[];
}

/** Collects the curves of one sample. Samples only some of the rounds of long runs, to save memory. */
export interface SpreadCollector {
  add(curve: RunCurve): void;
  /** Returns null if a run has no curve, as in results of format 1 and of the published system. */
  spread(): Omit<Spread, 'folder' | 'graph' | 'parameters'> | null;
}

/** Every round up to EACH is sampled. After that, each sampled round is STEP times the previous one. */
const EACH = 50;
const STEP = 1.04;

/** Creates an empty collector. */
export function createSpreadCollector(): SpreadCollector {
  const curves: Float64Array[] = [];
  const kinds = new Set<keyof RunCurve | null>();
  return {
    add({ holding, spread }) {
      kinds.add(holding ? 'holding' : spread ? 'spread' : null);
      const values = holding ?? spread ?? [];
      curves.push(
        Float64Array.from(roundsUntil(values.length - 1), (round) => valueAt(values, round)),
      );
    },
    spread() {
      const [kind] = kinds;
      if (kinds.size !== 1 || kind === null) return null;
      // Math.max fails with very many arguments.
      const count = curves.reduce((most, { length }) => Math.max(most, length), 0);
      const rounds = [...roundsUntil(Number.MAX_SAFE_INTEGER, count)];
      const at = (share: number) =>
        rounds.map((_, place) =>
          quantile(
            curves.map((curve) => valueAt(curve, place)),
            share,
          ),
        );
      return { kind, rounds, low: at(0.1), median: at(0.5), high: at(0.9) };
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
