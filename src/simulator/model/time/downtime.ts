/** Merges the stops of any number of faults, so that a query about a node searches only that node's own downtime. */
import { firstAbove } from '../../../graph/index.ts';
import type { Stops } from './stops.ts';

/**
 * When each node is down. The entries of node i are times[offsets[i]..offsets[i + 1]). They ascend, and alternate
 * between going down and coming back. Both arrays are empty if no node is ever down.
 */
export interface Downtime {
  readonly offsets: Uint32Array;
  readonly times: Float64Array;
}

/** Returns the times at which at least one of the faults keeps a node down. */
export function mergeDowntime(faults: readonly Stops[], nodeCount: number): Downtime {
  if (faults.length === 0) return { offsets: new Uint32Array(0), times: new Float64Array(0) };
  // A counting sort by node. Afterward, `ends[node]` is where the stops of that node end.
  const ends = new Uint32Array(nodeCount + 1);
  for (const { nodes } of faults) for (const node of nodes) ends[node + 1]++;
  for (let node = 0; node < nodeCount; node++) ends[node + 1] += ends[node];
  const downs = new Float64Array(ends[nodeCount]);
  const ups = new Float64Array(ends[nodeCount]);
  for (const fault of faults) {
    for (const [stop, node] of fault.nodes.entries()) {
      downs[ends[node]] = fault.times[2 * stop];
      ups[ends[node]++] = fault.times[2 * stop + 1];
    }
  }
  const offsets = new Uint32Array(nodeCount + 1);
  const times = new Float64Array(2 * downs.length);
  for (let node = 0, first = 0, length = 0; node < nodeCount; first = ends[node++]) {
    // The union of intervals does not depend on which start belongs to which end.
    if (ends[node] - first > 1)
      for (const all of [downs, ups]) all.subarray(first, ends[node]).sort();
    for (let stop = first; stop < ends[node]; stop++) {
      if (stop === first || downs[stop] > ups[stop - 1]) times[length++] = downs[stop];
      else length--;
      times[length++] = ups[stop];
    }
    offsets[node + 1] = length;
  }
  return { offsets, times };
}

/** Whether a node is ever down. */
export function hasStops({ offsets }: Downtime, node: number): boolean {
  return offsets.length > 0 && offsets[node] < offsets[node + 1];
}

/** Returns when a node is next up, or `time` if it is already up. */
export function upAt(downtime: Downtime, node: number, time: number): number {
  if (!hasStops(downtime, node)) return time;
  const { offsets, times } = downtime;
  const next = firstAbove(times, time, offsets[node], offsets[node + 1]);
  return next % 2 === 0 ? time : times[next];
}

/** Returns when a node next goes down, or `time` if it is already down. */
export function stopsAt(downtime: Downtime, node: number, time: number): number {
  if (!hasStops(downtime, node)) return Infinity;
  const { offsets, times } = downtime;
  const next = firstAbove(times, time, offsets[node], offsets[node + 1]);
  if (next % 2 === 1) return time;
  return next < offsets[node + 1] ? times[next] : Infinity;
}
