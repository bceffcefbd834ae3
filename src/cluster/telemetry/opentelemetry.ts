import {
  DiagLogLevel,
  diag,
  ROOT_CONTEXT,
  SpanStatusCode,
  TraceFlags,
  trace,
} from '@opentelemetry/api';
import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-http';
import { defaultResource, resourceFromAttributes } from '@opentelemetry/resources';
import { BatchSpanProcessor, RandomIdGenerator, TracerProvider } from '@opentelemetry/sdk-trace';
import { VERSION } from '../../base/runtime/index.ts';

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

/** How long to wait for a collector, in milliseconds. Finished pods wait for it. */
const PATIENCE = 3000;

/** Creates the tracing for `openTracing`. The endpoint is in the environment. */
export function createTracing(service: string, notice: (text: string) => void): Tracing {
  let isTold = false;
  const tell = (problem: string) => {
    if (!isTold) notice(`cannot send traces: ${problem}`);
    isTold = true;
  };
  const silent = () => {};
  const logger = { error: tell, warn: silent, info: silent, debug: silent, verbose: silent };
  diag.setLogger(logger, { logLevel: DiagLogLevel.ERROR, suppressOverrideMessage: true });

  /** The ID of the trace while its root span is started; null for other spans. */
  let whole: string | null = null;
  const random = new RandomIdGenerator();
  const provider = new TracerProvider({
    resource: defaultResource().merge(
      resourceFromAttributes({ 'service.name': service, 'service.version': VERSION.gossip }),
    ),
    spanProcessors: [
      new BatchSpanProcessor({ exporter: new OTLPTraceExporter({ timeoutMillis: PATIENCE }) }),
    ],
    idGenerator: {
      generateTraceId: () => whole ?? random.generateTraceId(),
      generateSpanId: () => (whole === null ? random.generateSpanId() : spanOfWhole(whole)),
    },
  });
  const tracer = provider.getTracer('gossip', VERSION.gossip);

  return {
    record({ uid, name, begin, end, attributes, isWhole = false, error }) {
      const traceId = uid.replaceAll('-', '');
      const parent = { traceId, spanId: spanOfWhole(traceId), traceFlags: TraceFlags.SAMPLED };
      const context = isWhole ? ROOT_CONTEXT : trace.setSpanContext(ROOT_CONTEXT, parent);
      whole = isWhole ? traceId : null;
      const span = tracer.startSpan(name, { startTime: new Date(begin), attributes }, context);
      whole = null;
      if (error !== undefined) span.setStatus({ code: SpanStatusCode.ERROR, message: error });
      span.end(new Date(end));
    },
    close: () => provider.shutdown().catch((error) => tell(String(error))),
  };
}

/** Returns the ID of a trace's root span. All processes can compute it, although this span is recorded last. */
function spanOfWhole(traceId: string): string {
  return traceId.slice(-16);
}
