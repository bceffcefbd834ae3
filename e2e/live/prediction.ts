/** Measured beside predicted, as `--format json` has them. */
import type { LiveRow } from '../../src/analysis/live/summary.ts';
import { type Measurement, row, tellLateness } from './measure.ts';

/** By outcome, the largest difference as a share of the prediction. */
export type Bounds = Readonly<Record<string, number>>;

/** Times and bytes are only comparable if as many items have arrived. */
const DELIVERED: Bounds = { delivered: 0.01 };

/** Prints outcomes, and returns those that miss their bounds. Late runs are printed apart, and cannot pass. */
export function compare(measurement: Measurement, bounds: Bounds): string[] {
  const { live } = JSON.parse(measurement.stdout) as { live: LiveRow[] };
  const wrong = live.some(({ isLate }) => !isLate) ? [] : ['all runs were late'];
  for (const { runs, isLate, outcomes } of live) {
    const title = `${runs} ${isLate ? 'late' : 'on time'}`;
    row(title, 'measured', 'predicted', 'difference', '95 % CI from', 'to', 'allowed');
    for (const [name, bound] of Object.entries({ ...DELIVERED, ...bounds })) {
      const { measured, predicted, difference, interval } = outcomes[name] ?? {};
      const shares = [difference, interval?.low, interval?.high].map(
        (value) => (value ?? Number.NaN) / predicted,
      );
      const allowed = isLate ? '-' : `${100 * bound} %`;
      row(name, measured ?? '-', predicted ?? '-', ...shares.map(percent), allowed);
      if (isLate || Math.abs(shares[0]) <= bound) continue;
      wrong.push(`${name}: the difference is ${percent(shares[0])}, not within ${allowed}`);
    }
  }
  tellLateness(measurement);
  return wrong;
}

function percent(share: number): string {
  return Number.isFinite(share) ? `${share > 0 ? '+' : ''}${(100 * share).toFixed(1)} %` : '-';
}
