import type { TimedFaults } from '../../model/time/faults.ts';
import type { Transport } from '../../model/time/network.ts';
import type { TimeSettings } from '../../model/time/settings.ts';
import type { Traffic } from './measurements.ts';

/** Counts the traffic that surviving nodes send. */
export interface TrafficMeter {
  /** Counts a message; `kind` is an index into the protocol's kinds, or 0. */
  add(
    from: number,
    to: number,
    transport: Transport,
    kind: number,
    bytes: number,
    time: number,
  ): void;
  /** Returns the totals of the nodes that have survived until `time`, the end of the run. */
  end(time: number): Traffic;
}

/** The columns of a row of totals. */
const MESSAGES = 0;
const DATAGRAMS = 1;
const CROSS_REGION = 2;
const LOAD = 3;
const BY_KIND = 4;

/** Creates a meter for messages of these kinds. */
export function createTrafficMeter(
  { hasOutages, goneAt }: TimedFaults,
  { network: { latency }, workload, warmUp }: TimeSettings,
  kinds: readonly string[],
): TrafficMeter {
  const regionOf = latency.kind === 'regions' ? latency.regionOf : null;
  const hasItems = workload.kind === 'broadcast' && workload.items > 0;
  const loadEnd = hasItems ? warmUp + workload.items * workload.interval : Infinity;
  const byNode = new Float64Array(goneAt.length);
  const width = BY_KIND + Math.max(1, kinds.length);
  // Only the traffic of surviving nodes counts, but it is not known in advance who survives: a run of an exchange
  // protocol can end before a node's scheduled crash. So each node that is scheduled to crash permanently gets its own
  // row of totals, and all other nodes share the first row.
  let count = 1;
  const rowOffsets = hasOutages
    ? Uint32Array.from(goneAt, (when) => (when === Infinity ? 0 : width * count++))
    : null;
  const rows = new Float64Array(width * count);
  return {
    add(from, to, transport, kind, bytes, time) {
      const row = rowOffsets === null ? 0 : rowOffsets[from];
      byNode[from] += bytes;
      rows[row + BY_KIND + kind] += bytes;
      rows[row + MESSAGES]++;
      if (time < loadEnd) rows[row + LOAD] += bytes;
      if (transport === 'datagram') rows[row + DATAGRAMS]++;
      if (regionOf !== null && regionOf[from] !== regionOf[to]) rows[row + CROSS_REGION] += bytes;
    },
    end(time) {
      const totals = rows.slice(0, width);
      let busiestBytes = 0;
      for (let node = 0; node < byNode.length; node++) {
        if (goneAt[node] <= time) continue;
        busiestBytes = Math.max(busiestBytes, byNode[node]);
        const row = rowOffsets?.[node] ?? 0;
        for (let column = 0; row > 0 && column < width; column++)
          totals[column] += rows[row + column];
      }
      const [messages, datagrams, crossRegionBytes, loadBytes, ...byKind] = totals;
      return {
        messages,
        datagrams,
        crossRegionBytes,
        busiestBytes,
        load: { bytes: loadBytes, duration: (Math.min(time, loadEnd) - warmUp) / 1000 },
        bytes: byKind.reduce((sum, bytes) => sum + bytes, 0),
        bytesByKind: Object.fromEntries(kinds.map((kind, index) => [kind, byKind[index]])),
      };
    },
  };
}
