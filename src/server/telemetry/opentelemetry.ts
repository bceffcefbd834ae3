import {
  DiagLogLevel,
  diag,
  ROOT_CONTEXT,
  SpanStatusCode,
  TraceFlags,
  trace,
} from '@opentelemetry/api';
import {
  defaultResource,
  detectResources,
  type Resource,
  resourceAttributesEnvDetector,
  resourceFromAttributes,
  serviceNameEnvDetector,
} from '@opentelemetry/resources';
import {
  BatchSpanProcessor,
  RandomIdGenerator,
  TraceIdRatioBasedSampler,
  TracerProvider,
} from '@opentelemetry/sdk-trace';
import { VERSION } from '../../base/runtime/index.ts';
import { visibleLine } from '../../base/text/index.ts';
import { createExporter, redactSecrets } from './exporter.ts';
import { integerFrom, oneOf, readVariable, type Syntax, type Variable } from './variables.ts';

/** A span in the trace of a Simulation. */
export interface SimulationSpan {
  /**
   * The UID of the Simulation. With its dashes removed, it serves as the trace ID, so all processes contribute to the
   * same trace.
   */
  readonly uid: string;
  readonly name: string;
  /** Start and end, in milliseconds since the epoch. */
  readonly begin: number;
  readonly end: number;
  readonly attributes?: Readonly<Record<string, string | number>>;
  /** Whether this is the root span, which covers the whole Simulation. */
  readonly isWhole?: boolean;
  /** The error message, if the traced operation failed. */
  readonly error?: string;
}

/** Sends spans to an OpenTelemetry collector. */
export interface Tracing {
  /** Records a span, which is sent soon. */
  record(span: SimulationSpan): void;
  /** Sends the remaining spans. Waits for the collector up to the export timeout, which is a few seconds by default. */
  close(): Promise<void>;
}

const ROOT_SAMPLERS = ['always_on', 'always_off', 'traceidratio'];
const SAMPLERS = oneOf(...ROOT_SAMPLERS, ...ROOT_SAMPLERS.map((name) => `parentbased_${name}`));
const FRACTION: Syntax<number> = {
  expected: 'a number from 0 to 1',
  parse: (text) => (+text >= 0 && +text <= 1 ? +text : undefined),
};
/** How much of a collector's message is shown, in characters. */
const MAX_PROBLEM_LENGTH = 500;

/**
 * The implementation behind `openTracing`.
 *
 * @throws GossipError `input` if the endpoint or a header cannot be used
 */
export async function createTracing(
  service: string,
  endpoint: Variable,
  notice: (text: string) => void,
): Promise<Tracing> {
  let hasReported = false;
  const reportOnce = (problem: string) => {
    const shown = visibleLine(redactSecrets(problem).slice(0, MAX_PROBLEM_LENGTH));
    if (!hasReported) notice(`cannot send traces: ${shown}`);
    hasReported = true;
  };
  // The SDK reports lost spans and invalid variables only as warnings. Its other warnings can quote secrets.
  const warn = (...words: unknown[]) => {
    const text = words.join(' ');
    if (/Partial Success.*"rejectedSpans":"?[1-9]|^Dropped \d+ spans/.test(text)) reportOnce(text);
    if (/OTEL_\w+_(TIMEOUT|COMPRESSION)/.test(text)) notice(visibleLine(text));
  };
  const silent = () => {};
  const logger = { error: reportOnce, warn, info: silent, debug: silent, verbose: silent };
  diag.setLogger(logger, { logLevel: DiagLogLevel.WARN, suppressOverrideMessage: true });

  const exporter = await createExporter(endpoint, notice, reportOnce);
  const batch = (option: string, min: number) =>
    readVariable([`OTEL_BSP_${option}`], integerFrom(min), notice);
  /**
   * Passes the trace ID to the ID generator. It is set only while a root span is being started, and is null at all
   * other times.
   */
  let rootTraceId: string | null = null;
  const random = new RandomIdGenerator();
  const provider = new TracerProvider({
    resource: createResource(service, notice),
    sampler: new TraceIdRatioBasedSampler(readSamplingRatio(notice)),
    spanProcessors: [
      new BatchSpanProcessor({
        exporter,
        scheduledDelayMillis: batch('SCHEDULE_DELAY', 0),
        exportTimeoutMillis: batch('EXPORT_TIMEOUT', 1),
        maxQueueSize: batch('MAX_QUEUE_SIZE', 1),
        maxExportBatchSize: batch('MAX_EXPORT_BATCH_SIZE', 1),
      }),
    ],
    idGenerator: {
      generateTraceId: () => rootTraceId ?? random.generateTraceId(),
      generateSpanId: () =>
        rootTraceId === null ? random.generateSpanId() : rootSpanId(rootTraceId),
    },
  });
  const tracer = provider.getTracer('gossip', VERSION.gossip);

  return {
    record({ uid, name, begin, end, attributes, isWhole = false, error }) {
      const traceId = uid.replaceAll('-', '');
      const parent = { traceId, spanId: rootSpanId(traceId), traceFlags: TraceFlags.SAMPLED };
      const context = isWhole ? ROOT_CONTEXT : trace.setSpanContext(ROOT_CONTEXT, parent);
      rootTraceId = isWhole ? traceId : null;
      const span = tracer.startSpan(name, { startTime: new Date(begin), attributes }, context);
      rootTraceId = null;
      if (error !== undefined) span.setStatus({ code: SpanStatusCode.ERROR, message: error });
      span.end(new Date(end));
    },
    close: () => provider.shutdown().catch((error) => reportOnce(String(error))),
  };
}

/**
 * Creates the OpenTelemetry resource that describes this process. Attributes that are merged later override earlier
 * attributes. The detectors read only environment variables and never use the network.
 */
function createResource(service: string, notice: (text: string) => void): Resource {
  const given = readVariable(
    ['OTEL_RESOURCE_ATTRIBUTES'],
    {
      expected:
        'a comma-separated list of key=value pairs (each key and value can have up to 255 characters; within them, write "," as %2C, "=" as %3D and "%" as %25)',
      parse() {
        const resource = detectResources({ detectors: [resourceAttributesEnvDetector] });
        return Object.keys(resource.attributes).length > 0 ? resource : undefined;
      },
    },
    notice,
  );
  return defaultResource()
    .merge(resourceFromAttributes({ 'service.name': service, 'service.version': VERSION.gossip }))
    .merge(given ?? null)
    .merge(detectResources({ detectors: [serviceNameEnvDetector] }));
}

/**
 * Returns the fraction of traces to sample.
 *
 * A parent-based sampler should copy the sampling decision of the parent span. That is not possible here, because the
 * root span is recorded last. The result is the same anyway: every supported sampler decides from the trace ID alone,
 * so all spans of a trace get the same decision in every process.
 */
function readSamplingRatio(notice: (text: string) => void): number {
  const sampler = readVariable(['OTEL_TRACES_SAMPLER'], SAMPLERS, notice) ?? 'always_on';
  if (!sampler.endsWith('traceidratio')) return sampler.endsWith('always_on') ? 1 : 0;
  return readVariable(['OTEL_TRACES_SAMPLER_ARG'], FRACTION, notice) ?? 1;
}

/**
 * Derives the ID of a trace's root span from the trace ID, so that every process can refer to the root span before it
 * is recorded.
 */
function rootSpanId(traceId: string): string {
  return traceId.slice(-16);
}
