import type { HostConfiguration } from '../../model/index.ts';
import { createTimedFaults } from '../../model/time/faults.ts';
import { withRunGraph } from '../../model/time/run-graph.ts';
import type { createAgreement } from './agreement.ts';
import { createBroadcast } from './broadcast.ts';
import type { createDeliveries } from './deliveries.ts';
import type { Instrument } from './driver.ts';
import { createMemoryProbe } from './engine-memory.ts';
import { createExchanges } from './exchanges.ts';
import type { LogEntry, TimedRun, TracedMessage } from './measurements.ts';
import type { createViews } from './membership/views.ts';
import { createTracingMeters } from './tracing/meters.ts';
import { listFaultEvents, type TraceEvent } from './tracing/trace.ts';

/**
 * Hooks for observing a run. `meters` replaces the factories of the trackers for deliveries, views and agreement. Each
 * replacement must wrap the tracker that the real factory creates. `instrument` wraps the protocol's handlers.
 */
export interface Observer {
  readonly meters: {
    readonly createDeliveries: typeof createDeliveries;
    readonly createViews: typeof createViews;
    readonly createAgreement: typeof createAgreement;
  };
  readonly instrument?: Instrument;
  /** Called whenever a node calls `log`. */
  readonly onLog?: (entry: LogEntry) => void;
  /** Receives the run's trace. With `meters`, or with an exchange protocol, that has only faults and messages. */
  readonly onEvent?: (event: TraceEvent) => void;
  /** See `ProgramContext`. */
  readonly limitShare?: number;
}

/**
 * Creates one repetition (counted from 1) of a timed configuration. The run has the same events on every JavaScript
 * runtime.
 *
 * @param onMessage called for each message when it has left its node's uplink
 * @throws GossipError `input` if the run's faults exceed a limit
 */
export function createTimedRun(
  host: HostConfiguration,
  repetition: number,
  onMessage?: (message: TracedMessage) => void,
  { meters, onEvent, ...observer }: Partial<Observer> = {},
): TimedRun {
  const configuration = withRunGraph(host, repetition);
  const time = configuration.time!;
  const faults = createTimedFaults(configuration, time, repetition);
  const keepsItems = createMemoryProbe({ ...configuration, time }, repetition);
  const run = {
    configuration,
    time,
    repetition,
    faults,
    keepsItems,
    onMessage,
    onEvent,
    ...observer,
  };
  if (onEvent) for (const fault of listFaultEvents(faults, time.warmUp)) onEvent(fault);
  const { workload } = time;
  const { driver, end, views } =
    workload.kind === 'broadcast'
      ? createBroadcast(run, workload, meters ?? (onEvent && createTracingMeters(run, onEvent)))
      : createExchanges(run, workload, meters);
  return {
    advance: (events) => (driver.advance(events) ? null : { ...driver.end(), ...end() }),
    checkLate: driver.checkLate,
    fail: driver.fail,
    close: driver.close,
    progress: () => driver.now() / (time.warmUp + time.duration),
    keepsItems,
    lacksAddress: (node, peer) => views?.lacksAddress(node, peer) ?? false,
    viewOf: (node) => (views?.isUp(node) ? views.neighbors(node) : null),
  };
}
