/**
 * The trace of a live run: what its nodes did, as facts in the order of time, and what its hosts measured. All outcomes
 * follow from it. Times are whole microseconds, and those of facts count from the start of the nodes.
 */
import type { HostConfiguration } from '../../model/index.ts';
import { MOST_LATENESS } from '../events/measurements.ts';
import type { NodeRange } from '../rounds/shards/shards.ts';

/**
 * The types of facts, by number. Fields that a type does not name are 0.
 * - stream, dialed, datagram: `node` has sent `amount` bytes to `peer`; `detail` is the index of the message's kind
 * - publish: `node` has published the item `detail`
 * - deliver: `node` has got a copy of the item `detail` from `peer`
 * - believe: `node` holds `peer` alive, suspect, dead or unknown (`detail` 0 to 3)
 * - accuse: a probe of `peer` by `node` has failed
 * - count: the host whose first node is `node` adds `amount` to the counter with the index `detail`
 * - hear, change: in an exchange, `node` has kept or changed its value, `amount`; `detail` is the length of the final
 *   value's path if it has heard that value
 * - restart: `node` has its start value, `amount`
 * - expect: the final value is on its way, and is due at the time `amount`
 */
export const FACTS = [
  ...([
    'stream',
    'dialed',
    'datagram',
    'publish',
    'deliver',
    'believe',
    'accuse',
    'count',
  ] as const),
  ...(['hear', 'change', 'restart', 'expect'] as const),
];
export const FACT = Object.fromEntries(FACTS.map((name, type) => [name, type])) as Readonly<
  Record<(typeof FACTS)[number], number>
>;

/** The numbers of a fact. Lists of facts have them one fact after the other. */
export const FIELDS = ['time_us', 'fact', 'node', 'peer', 'detail', 'amount'] as const;
export const WIDTH = FIELDS.length;

/** Maximum number of facts in a run. Each takes 48 bytes of memory. */
export const MOST_FACTS = 2 ** 23;

/** How late the timers of a host have fired after the warm-up. */
export interface Lateness {
  readonly timers: number;
  /** The 99th percentile of its nodes' timers or of its own, whichever is higher; rounded up to 100 microseconds. */
  readonly p99: number;
  readonly max: number;
}

/** Checks whether a host was too busy to keep time. */
export function isLate({ p99, max }: Lateness): boolean {
  return p99 / 1000 > MOST_LATENESS.p99 || max / 1000 > MOST_LATENESS.max;
}

/** A process of a live run, with its nodes. */
export interface TracedHost extends NodeRange {
  /** How far its clock was ahead of the first host's. The times of facts are corrected for it. */
  readonly offset: number;
  /** Half of the median round trip to each host, also to itself, before the run. */
  readonly latencies: readonly number[];
  readonly lateness: Lateness;
}

/** What the hosts of a run have measured of themselves. */
export interface TraceHead {
  /** In the order of their nodes. */
  readonly hosts: readonly TracedHost[];
  /** See Timekeeping. */
  readonly clockUncertainty: number;
}

/** The trace of a run. */
export interface Trace extends TraceHead {
  /** In pieces of whole facts. */
  readonly facts: readonly Float64Array[];
}

/** What is known of a run that goes on. */
export interface TraceSoFar extends Pick<Trace, 'facts'> {
  readonly hosts: readonly Pick<TracedHost, 'first' | 'end' | 'latencies'>[];
  /** A time that none of the later facts is before. */
  readonly until: number;
}

/** Collects facts in pieces, so that none is ever copied to make room. */
export interface FactList {
  /** Throws if there have been more than MOST_FACTS. */
  add(time: number, type: number, node: number, peer: number, detail: number, amount: number): void;
  /** Returns the facts since the last call. */
  take(): Float64Array[];
}

const PIECE = 4096 * WIDTH;

/** Creates an empty list. */
export function createFactList(): FactList {
  let full: Float64Array[] = [];
  let piece = new Float64Array(PIECE);
  let [taken, at, count] = [0, 0, 0];
  return {
    add(time, type, node, peer, detail, amount) {
      if (++count > MOST_FACTS) {
        throw new Error(
          `the trace of a live run has room for ${MOST_FACTS} messages, deliveries and beliefs: use fewer nodes or items, or a shorter duration`,
        );
      }
      if (at === PIECE) {
        if (taken < at) full.push(piece.subarray(taken));
        piece = new Float64Array(PIECE);
        taken = at = 0;
      }
      piece[at++] = time;
      piece[at++] = type;
      piece[at++] = node;
      piece[at++] = peer;
      piece[at++] = detail;
      piece[at++] = amount;
    },
    take() {
      const pieces = taken < at ? [...full, piece.subarray(taken, at)] : full;
      full = [];
      taken = at;
      return pieces;
    },
  };
}

/** Returns the names of the counters that facts refer to by index. A protocol may have gained others since a trace was stored. */
export function tracedCounters({ time, timedProtocol }: HostConfiguration): readonly string[] {
  const { workload } = time!;
  return (
    (workload.kind === 'broadcast' && workload.counters) ||
    Object.keys(timedProtocol?.counters ?? {})
  );
}

/** Returns a configuration whose network has the latencies between these hosts beneath those that it models. */
export function onHosts(
  configuration: HostConfiguration,
  hosts: TraceSoFar['hosts'],
): HostConfiguration {
  const { isLive: _, ...time } = configuration.time!;
  const regionOf = new Uint32Array(configuration.graph.nodeCount);
  for (const [index, { first, end }] of hosts.entries()) regionOf.fill(index, first, end);
  const delays = Float64Array.from(hosts.flatMap(({ latencies }) => latencies));
  const measured = { kind: 'regions', count: hosts.length, delays, regionOf } as const;
  return { ...configuration, time: { ...time, network: { ...time.network, measured } } };
}
