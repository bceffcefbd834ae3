/**
 * The trace of a live run. It contains a chronological list of facts (recorded events) that describe what the nodes
 * did, and the hosts' measurements of their clocks and latencies. All outcomes are computed from the trace. Times are
 * whole microseconds, and the time of a fact is measured from when the nodes started.
 */
import { inputError, msg, setting } from '../../../base/errors/index.ts';
import type { HostConfiguration, TimedConfiguration } from '../../model/index.ts';
import { resolveVariant } from '../../model/protocols/timed-protocol.ts';
import { MAX_LATENESS } from '../events/measurements.ts';
import type { NodeRange } from '../rounds/shards/shards.ts';

/**
 * The types of facts, indexed by their numeric code. Fields that a type does not mention are 0.
 * - stream, dialed, datagram: `node` sent `amount` bytes to `peer`; `detail` is the index of the message's kind
 * - publish: `node` published the item `detail`
 * - deliver: `node` received a copy of the item `detail` from `peer`, which equals `node` if the sender is unknown.
 *   `amount` is 1 if the node has merged an item that it had lost with its state, which counts as no copy
 * - believe: `node` now believes `peer` to be alive, suspect, dead, unknown or to have left (`detail` 0 to 4), at the
 *   address `amount`
 * - accuse: a probe of `peer` by `node` failed
 * - count: the host whose first node is `node` adds `amount` to the counter with the index `detail`
 * - hear, change: in an exchange, `node` kept (hear) or changed (change) its value, which is now `amount`; if it
 *   received the final value, `detail` is that value's hop count
 * - restart: `node` was reset to its start value, `amount`
 * - expect: a message with the final value is in transit, and is due at the time `amount`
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

/** The numeric fields of a fact. An array of facts stores these fields consecutively for each fact. */
export const FIELDS = ['time_us', 'fact', 'node', 'peer', 'detail', 'amount'] as const;
export const WIDTH = FIELDS.length;

/** Maximum number of facts in a run. Each takes 48 bytes of memory. */
export const MAX_FACTS = 2 ** 23;

/** How late a host's timers fired after the warm-up. */
export interface Lateness {
  readonly timers: number;
  /**
   * The 99th percentile of lateness. It is computed separately for the nodes' timers and for the host's periodic clock
   * check, and the higher value is used. Rounded up to a multiple of 100 microseconds.
   */
  readonly p99: number;
  readonly max: number;
}

/** Whether a host was too busy to keep to its schedule. */
export function isLate({ p99, max }: Lateness): boolean {
  return p99 / 1000 > MAX_LATENESS.p99 || max / 1000 > MAX_LATENESS.max;
}

/** A process of a live run, with its nodes. */
export interface TracedHost extends NodeRange {
  /**
   * How far this host's clock was ahead of the first host's clock. The times of facts are already corrected for this
   * offset.
   */
  readonly offset: number;
  /** Half the median round-trip time to each host, including this host itself, measured before the run. */
  readonly latencies: readonly number[];
  readonly lateness: Lateness;
}

/** What the hosts of a run measured about themselves: clock offsets, latencies and lateness. */
export interface TraceHead {
  /** The hosts, ordered by their node ranges. */
  readonly hosts: readonly TracedHost[];
  /** See `Timekeeping`. */
  readonly clockUncertainty: number;
}

/** The trace of a run. */
export interface Trace extends TraceHead {
  /** The facts, in chunks. No fact is split across chunks. */
  readonly facts: readonly Float64Array[];
}

/** The partial trace of a run that is still in progress. */
export interface TraceSoFar extends Pick<Trace, 'facts'> {
  readonly hosts: readonly Pick<TracedHost, 'first' | 'end' | 'latencies'>[];
  /** A lower bound on the time of all future facts. */
  readonly until: number;
}

/** Collects facts in fixed-size chunks, so that growing the list never copies facts. */
export interface FactList {
  /** Appends a fact. Throws if the total number of facts exceeds `MAX_FACTS`. */
  add(time: number, type: number, node: number, peer: number, detail: number, amount: number): void;
  /** Returns the facts added since the last call. */
  take(): Float64Array[];
}

const PIECE = 4096 * WIDTH;

/** Creates an empty list. */
export function createFactList(): FactList {
  let full: Float64Array[] = [];
  let piece = new Float64Array(PIECE);
  let taken = 0;
  let at = 0;
  let count = 0;
  return {
    add(time, type, node, peer, detail, amount) {
      if (++count > MAX_FACTS) {
        throw inputError(
          msg`the trace of a live run can hold at most ${MAX_FACTS} messages, deliveries and beliefs: use fewer nodes or items, or a shorter ${setting('duration')}`,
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

/**
 * Returns the names of the protocol's counters. The trace refers to a counter by its index in this list. Names that are
 * stored with the workload take precedence over the protocol's current names, because the protocol may have gained
 * counters since the trace was stored.
 */
export function tracedCounters({ time, timedProtocol }: HostConfiguration): readonly string[] {
  const { workload } = time!;
  if (workload.kind !== 'broadcast') return [];
  return (
    workload.counters ?? Object.keys(resolveVariant(timedProtocol!, workload.parameters).counters)
  );
}

/**
 * Returns a copy of the configuration, with the real latencies that were measured between these hosts added to its
 * network settings. A simulation adds the measured latencies to the modeled latencies.
 */
export function withMeasuredLatencies(
  configuration: HostConfiguration,
  hosts: TraceSoFar['hosts'],
): TimedConfiguration {
  const { isLive: _, ...time } = configuration.time!;
  const regionOf = new Uint32Array(configuration.graph.nodeCount);
  for (const [index, { first, end }] of hosts.entries()) regionOf.fill(index, first, end);
  const delays = Float64Array.from(hosts.flatMap(({ latencies }) => latencies));
  const measured = { kind: 'regions', count: hosts.length, delays, regionOf } as const;
  return { ...configuration, time: { ...time, network: { ...time.network, measured } } };
}
