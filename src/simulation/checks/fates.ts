import type { HostConfiguration } from '../../model/index.ts';
import { createTimedFaults } from '../../model/time/faults.ts';

/** What the faults of a run do to its nodes. Times are in milliseconds since the end of the warm-up. */
export interface NodeFates {
  /** The nodes that are members when the run ends, in ascending order. */
  readonly survivors: readonly number[];
  /** For each node, when it last started again or joined; -Infinity if it keeps its state throughout. */
  readonly resetAt: Float64Array;
  /** The last time in the run at which a fault begins or ends; 0 without faults. */
  readonly lastChange: number;
}

/** Draws the faults of a repetition (counted from 1), without simulating it. */
export function findFates(host: HostConfiguration, repetition: number): NodeFates {
  const { warmUp, duration } = host.time!;
  const faults = createTimedFaults(host, host.time!, repetition);
  const resetAt = new Float64Array(host.graph.nodeCount).fill(-Infinity);
  const ms = (time: number) => (time - warmUp) / 1000;
  faults.forEachChange((node, time, forgets) => {
    if (forgets) resetAt[node] = Math.max(resetAt[node], ms(time));
  });
  let lastChange = 0;
  for (const { from, until } of faults.list())
    lastChange = Math.max(lastChange, ms(until < warmUp + duration ? until : from));
  const survivors = [...resetAt.keys()].filter(
    (node) => !faults.isAbsent(node, warmUp + duration - 1),
  );
  return { survivors, resetAt, lastChange };
}
