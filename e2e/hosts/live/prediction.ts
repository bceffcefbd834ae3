/** Measured beside predicted, as `--format json` has them. */
import type { LiveRow } from '../../../src/analysis/live/summary.ts';
import { type Measurement, row, tellLateness } from './measure.ts';

/** By outcome, the largest difference as a share of the prediction. */
export type Bounds = Readonly<Record<string, number>>;

/** Times and bytes are only comparable if as many items have arrived. */
const DELIVERED: Bounds = { delivered: 0.01 };

/** Prints outcomes, and returns those that miss their bounds. The bounds apply to all runs together, also to late ones. */
export function compare(measurement: Measurement, bounds: Bounds): string[] {
  const { live } = JSON.parse(measurement.stdout) as { live: LiveRow[] };
  const runs = live.reduce((sum, one) => sum + one.runs, 0);
  const wrong: string[] = [];
  row(`${runs} runs`, 'measured', 'predicted', 'difference', 'allowed');
  for (const [name, bound] of Object.entries({ ...DELIVERED, ...bounds })) {
    const [measured, predicted] = (['measured', 'predicted'] as const).map(
      (side) =>
        live.reduce((sum, one) => sum + one.runs * (one.outcomes[name]?.[side] ?? Number.NaN), 0) /
        runs,
    );
    const share = measured / predicted - 1;
    const allowed = `${100 * bound} %`;
    row(name, measured, predicted, percent(share), allowed);
    if (Math.abs(share) <= bound) continue;
    wrong.push(`${name}: the difference is ${percent(share)}, not within ${allowed}`);
  }
  tellLateness(measurement);
  return wrong;
}

function percent(share: number): string {
  return Number.isFinite(share) ? `${share > 0 ? '+' : ''}${(100 * share).toFixed(1)} %` : '-';
}
