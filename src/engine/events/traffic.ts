import type { TimedFaults } from '../../model/time/faults.ts';
import type { Transport } from '../../model/time/network.ts';
import type { Latency } from '../../model/time/settings.ts';
import type { Traffic } from './measurements.ts';

/** Counts what the live nodes send. */
export interface TrafficMeter {
  /** Counts a message; `kind` is an index into the protocol's kinds, or 0. */
  add(from: number, to: number, transport: Transport, kind: number, bytes: number): void;
  end(): Traffic;
}

/** Creates a meter for messages of these kinds. */
export function createTrafficMeter(
  { hasOutages, goneAt }: TimedFaults,
  latency: Latency,
  kinds: readonly string[],
): TrafficMeter {
  const regionOf = latency.kind === 'regions' ? latency.regionOf : null;
  const byNode = new Float64Array(goneAt.length);
  const byKind = new Float64Array(Math.max(1, kinds.length));
  const totals = { messages: 0, datagrams: 0, crossRegionBytes: 0 };
  return {
    add(from, to, transport, kind, bytes) {
      if (hasOutages && goneAt[from] !== Infinity) return;
      byNode[from] += bytes;
      byKind[kind] += bytes;
      totals.messages++;
      if (transport === 'datagram') totals.datagrams++;
      if (regionOf !== null && regionOf[from] !== regionOf[to]) totals.crossRegionBytes += bytes;
    },
    end: () => ({
      ...totals,
      bytes: byKind.reduce((sum, bytes) => sum + bytes, 0),
      busiestBytes: byNode.reduce((most, bytes) => Math.max(most, bytes), 0),
      bytesByKind: Object.fromEntries(kinds.map((kind, index) => [kind, byKind[index]])),
    }),
  };
}
