/** The forms that the setting `latency` can have. */
import { amountOf } from '../../../base/schema/units.ts';
import type { SimulationSpec } from '../../../model/settings.ts';

/** The field that errors about latencies name. */
export const FIELD = { field: 'spec.latency' };

/** Splits a latency such as edges:delay. A custom table is simulated like `regions`. A duration has no kind. */
export function parseForm({ latency, regions }: Pick<SimulationSpec, 'latency' | 'regions'>): {
  readonly kind?: string;
  readonly argument?: string;
} {
  const text = latency ?? (regions ? 'regions' : '');
  const [, kind, argument] = /^(edges|distance$|regions|table)(?::(.*))?$/s.exec(text) ?? [];
  return kind === 'table' ? { kind: 'regions' } : { kind, argument };
}

/** Checks whether a latency has one of its forms. The command line and studies take any other text for a file. */
export function isLatency(latency: string): boolean {
  return parseForm({ latency }).kind !== undefined || parseRange(latency) !== null;
}

/** Parses 50ms or 10ms..150ms into microseconds; null for another text. */
export function parseRange(text: string): [low: number, high: number] | null {
  const [low, high = low, ...more] = text.split('..').map((end) => amountOf(end, 'duration'));
  return low === null || high === null || more.length > 0 ? null : [low, high];
}
