/** A span in the trace of a Simulation. */
export interface SimulationSpan {
  /** The UID of the Simulation. Without dashes it is the ID of the trace, so all processes use the same trace. */
  readonly uid: string;
  readonly name: string;
  /** Start and end, in milliseconds since 1970. */
  readonly begin: number;
  readonly end: number;
  readonly attributes?: Readonly<Record<string, string | number>>;
  /** Whether this is the root span, which covers the whole Simulation. */
  readonly isWhole?: boolean;
  /** The error message, if it failed. */
  readonly error?: string;
}

/** Sends spans to an OpenTelemetry collector. */
export interface Tracing {
  /** Records a span, which is sent soon. */
  record(span: SimulationSpan): void;
  /** Sends the remaining spans, and waits at most a few seconds. */
  close(): Promise<void>;
}
