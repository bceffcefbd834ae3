import type { HostConfiguration } from '../../model/index.ts';
import type { TimedFaults } from '../../model/time/faults.ts';
import type { Transport } from '../../model/time/network.ts';
import type { TimeSettings } from '../../model/time/settings.ts';
import type { LogEntry, TracedMessage } from './measurements.ts';
import type { TraceEvent } from './tracing/trace.ts';
import type { Wait } from './waits.ts';

/** The state that all components of a run share. Times are microseconds since the nodes started. */
export interface RunContext {
  readonly configuration: HostConfiguration;
  readonly time: TimeSettings;
  readonly repetition: number;
  readonly faults: TimedFaults;
  readonly onMessage?: (message: TracedMessage) => void;
  /**
   * Called before `onMessage` for a message that arrives. Until `onMessage` returns, `listWaits` splits the time from
   * the sending of that message until its arrival.
   */
  readonly onWaits?: (listWaits: () => Wait[]) => void;
  readonly onLog?: (entry: LogEntry) => void;
  readonly onEvent?: (event: TraceEvent) => void;
  /** See `ProgramContext`. Default: 1. */
  readonly limitShare?: number;
  /** See `ItemRules`. Default: nodes keep their items. */
  readonly keepsItems?: () => boolean;
  /** Only in a live run. */
  readonly hosting?: Hosting;
}

/**
 * The hooks that a host provides in a live run, so that the engine executes only that host's nodes and follows a real
 * clock.
 */
export interface Hosting {
  holds(node: number): boolean;
  /**
   * Called for each message that leaves its sender's uplink. In a live run, this call replaces adding the message to
   * the event queue. `arrival` is the arrival time, or negative if the message never arrives.
   */
  carry(
    arrival: number,
    from: number,
    to: number,
    transport: Transport,
    message: unknown,
    bytes: number,
    kind: number,
  ): void;
  /** Called before each event other than a message is processed. */
  onTimer(due: number, now: number): void;
}
