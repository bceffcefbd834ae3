/** A case of the search: a small network, a workload and a schedule of faults on named nodes. Times are whole milliseconds. */
import type { Settings } from '../../base/schema/record.ts';
import { durationText } from '../../base/schema/units.ts';

/** The kinds of faults that the search can draw, from the simplest to the most complex. */
export const FAULT_KINDS = [
  'partition',
  'crash',
  'restart',
  'pause',
  'slow',
  'leave',
  'join',
  'loss',
] as const;

/** A kind of fault that a protocol can claim to tolerate. */
export type FuzzedFault = (typeof FAULT_KINDS)[number];

/** One fault of a case. */
export interface Fault {
  readonly kind: FuzzedFault;
  /** In ascending order. A burst of loss has none. */
  readonly nodes: readonly number[];
  /** For a join: when its nodes start. */
  readonly from: number;
  /** Absent for a join, and for a crash or leave that is permanent. */
  readonly until?: number;
  /** For a partition: the one direction that it cuts, and the one node that it separates its nodes from. */
  readonly direction?: 'oneWay' | 'inbound';
  readonly peer?: number;
  /** The delay of slow nodes, or the probability of loss. */
  readonly amount?: number;
}

/** A case. An absent setting has its default. A setting that the user has given replaces the case's. */
export interface Case {
  readonly seed: number;
  readonly nodes: number;
  readonly peers?: number;
  readonly latency?: string;
  readonly jitter?: string;
  readonly items: number;
  readonly interval: number;
  /** The nodes that publish items in turn, in ascending order. */
  readonly sources: readonly number[];
  readonly faults: readonly Fault[];
  /** Whether a program is read after every event. By default, it gets only final reads, which is much faster. */
  readonly hasExactReads?: boolean;
}

/** Formats milliseconds as the value of a setting. */
export function formatTime(ms: number): string {
  return ms === 0 ? '0s' : durationText(1000 * ms);
}

/** Lists the times at which the faults of a case begin and end. A permanent fault has its start twice. */
export function listChanges({ faults }: Case): number[] {
  return faults.flatMap(({ from, until = from }) => [from, until]);
}

/** Returns a fault as an entry of `faults.schedule`. */
export function toEntry({ kind, nodes, direction, peer, amount, ...times }: Fault): Settings {
  const [from, until] = [times.from, times.until].map((ms) =>
    ms === undefined ? ms : formatTime(ms),
  );
  if (kind === 'loss') return { loss: { probability: amount, from, until } };
  const fields = {
    where: `name=${nodes.join('+')}`,
    [kind === 'crash' || kind === 'leave' || kind === 'join' ? 'at' : 'from']: from,
    ...(until && { until }),
    ...(direction && { [direction]: true }),
    ...(peer !== undefined && { peers: `name=${peer}` }),
    ...(kind === 'slow' && { delay: formatTime(amount!) }),
  };
  return { [kind]: fields };
}
