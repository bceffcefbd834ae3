/** The forms that the setting `latency` can have. */
import { parseAmount } from '../../../base/schema/units.ts';
import type { SimulationSpec } from '../../model/settings.ts';

/** The spec field that latency errors refer to. */
export const FIELD = { field: 'spec.latency' };

/**
 * Splits a `latency` value such as `edges:delay` into its kind (`edges`) and its argument (`delay`). A custom latency
 * table is reported as the kind `regions`, because it is simulated in the same way as the built-in table of regions.
 * For a duration such as `50ms`, the kind is undefined.
 */
export function parseForm({ latency, regions }: Pick<SimulationSpec, 'latency' | 'regions'>): {
  readonly kind?: string;
  readonly argument?: string;
} {
  const text = latency ?? (regions ? 'regions' : '');
  const [, kind, argument] = /^(edges|distance$|regions|table)(?::(.*))?$/s.exec(text) ?? [];
  return kind === 'table' ? { kind: 'regions' } : { kind, argument };
}

/**
 * Checks whether a string is one of the supported latency forms. The command line and studies treat any other string as
 * a file path.
 */
export function isLatency(latency: string): boolean {
  return parseForm({ latency }).kind !== undefined || parseRange(latency) !== null;
}

/** Parses `50ms` or `10ms..150ms` into microseconds. Returns null for any other string. */
export function parseRange(text: string): [low: number, high: number] | null {
  const [low, high = low, ...more] = text.split('..').map((end) => parseAmount(end, 'duration'));
  return low === null || high === null || more.length > 0 ? null : [low, high];
}
