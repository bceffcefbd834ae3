import { BASE } from '../../model/configuration.fixture.ts';
import type { HostConfiguration } from '../../model/index.ts';
import { PLAIN } from '../../model/node/settings.ts';
import { BUILTIN_PROTOCOLS } from '../../model/protocols/index.ts';
import type { TimedProtocol, TimedValues } from '../../model/protocols/timed-protocol.ts';
import type { Exchanges, NetworkSettings } from '../../model/time/settings.ts';
import { cloneData } from '../testing/clone-data.ts';
import type { TimedMeasurements, TracedMessage } from './measurements.ts';
import { createTimedRun } from './run.ts';

/** For tests: what differs from one item of 200 bytes from node 0, at a latency of 50 ms. Times are in microseconds. */
export interface BroadcastChanges extends Partial<HostConfiguration>, Partial<NetworkSettings> {
  readonly parameters?: TimedValues;
  readonly items?: number;
  readonly interval?: number;
  readonly itemBytes?: number;
  readonly warmUp?: number;
  readonly duration?: number;
}

/** For tests: returns the configuration of a timed protocol, with the defaults of its parameters. */
export function broadcastOf(code: object, changes: BroadcastChanges = {}): HostConfiguration {
  const protocol = code as TimedProtocol;
  const {
    latency = { kind: 'constant', delay: 50_000 },
    jitter = 0,
    upload = null,
    uplink,
    mtu,
    streams = 'retransmitted',
    streamTimeout = 10e6,
    hasFormerWindows,
    parameters,
    items = 1,
    interval = 3e6,
    itemBytes = 200,
    warmUp = (protocol.warmUp ?? 0) * 1000,
    duration = items * interval + 10e6,
    ...others
  } = changes;
  const defaults = Object.entries(protocol.parameters ?? {}).map(([name, one]) => [
    name,
    one.default,
  ]);
  return {
    ...BASE,
    start: { kind: 'source', source: { node: 0 } },
    ...others,
    timedProtocol: protocol,
    time: {
      network: {
        latency,
        jitter,
        upload,
        ...(uplink && { uplink }),
        ...(mtu && { mtu }),
        streams,
        streamTimeout,
        ...(hasFormerWindows && { hasFormerWindows }),
      },
      workload: {
        kind: 'broadcast',
        items,
        interval,
        protocol: { name: 'tested', file: null, sha256: null },
        parameters: { ...Object.fromEntries(defaults), ...parameters },
      },
      itemBytes,
      warmUp,
      duration,
    },
  };
}

/** For tests: what differs from a rumor from node 0 by push-pull, with a period of 200 ms, for at most 1,000 periods. */
export interface ExchangesChanges extends BroadcastChanges, Partial<Omit<Exchanges, 'kind'>> {
  readonly protocol?: keyof typeof BUILTIN_PROTOCOLS;
  readonly fanOut?: number;
}

/** For tests: returns the configuration of an exchange protocol in time. */
export function exchangesOf(changes: ExchangesChanges = {}): HostConfiguration {
  const {
    protocol = 'push-pull',
    fanOut = 1,
    period = 200_000,
    isComplete = false,
    ...others
  } = changes;
  const behavior = { ...PLAIN, protocol: BUILTIN_PROTOCOLS[protocol], fanOut };
  const {
    time,
    timedProtocol: _,
    ...rest
  } = broadcastOf({}, { behavior, duration: 1000 * period, ...others });
  return { ...rest, time: { ...time!, workload: { kind: 'exchanges', period, isComplete } } };
}

/** For tests: executes a whole run, and returns what was measured, with its messages. */
export function runTraced(
  configuration: HostConfiguration,
  repetition = 1,
): TimedMeasurements & { readonly trace: TracedMessage[] } {
  const trace: TracedMessage[] = [];
  const run = createTimedRun(configuration, repetition, (one) =>
    trace.push({ ...one, message: cloneData(one.message) }),
  );
  return { ...run.advance(Infinity)!, trace };
}
