import { listRecipients } from '../engine/events/owed.ts';
import type { Occurrence } from '../evidence/timeline.ts';
import type { HostConfiguration } from '../model/index.ts';
import { createTimedFaults } from '../model/time/faults.ts';

/** What the faults of a run do to its nodes. Times are in milliseconds since the end of the warm-up. */
export interface NodeFates {
  /** The nodes that are members when the run ends, in ascending order. */
  readonly survivors: readonly number[];
  /** For each node, when it last started again or joined; -Infinity if it keeps its state throughout. */
  readonly resetAt: Float64Array;
  /** The last time in the run at which a fault begins or ends; 0 without faults. */
  readonly lastChange: number;
  /** For each outage of the configuration, when it stops nodes that have not gone permanently. */
  readonly stops: readonly (readonly Occurrence[])[];
}

/** Draws the faults of a repetition (counted from 1), without simulating it. */
export function findFates(host: HostConfiguration, repetition: number): NodeFates {
  const time = host.time!;
  const { warmUp, duration } = time;
  const faults = createTimedFaults(host, time, repetition);
  const resetAt = new Float64Array(host.graph.nodeCount).fill(-Infinity);
  const ms = (time: number) => (time - warmUp) / 1000;
  faults.forEachChange((node, time, forgets) => {
    if (forgets) resetAt[node] = Math.max(resetAt[node], ms(time));
  });
  let lastChange = 0;
  const stops = (host.faults?.outages ?? []).map((): Occurrence[] => []);
  for (const { from, until, nodes, outage = -1 } of faults.list()) {
    lastChange = Math.max(lastChange, ms(until < warmUp + duration ? until : from));
    const count = nodes.filter((node) => faults.goneAt[node] >= from).length;
    if (count > 0) stops[outage]?.push({ from: ms(from), until: ms(until), count });
  }
  return { survivors: listRecipients(faults, time), resetAt, lastChange, stops };
}
