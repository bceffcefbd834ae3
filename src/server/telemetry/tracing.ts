import type { Tracing } from './opentelemetry.ts';
import { listSetVariables, oneOf, otlpNames, readVariable } from './variables.ts';

export type { Tracing } from './opentelemetry.ts';

/**
 * The OpenTelemetry variables that pods inherit from the operator. Three kinds of variables are left out:
 * - headers, because they contain credentials
 * - certificate paths, because they refer to files in the operator's container
 * - the service name, because it identifies the operator
 */
const INHERITED_VARIABLES = [
  ...['ENDPOINT', 'PROTOCOL', 'INSECURE', 'TIMEOUT', 'COMPRESSION'].flatMap(otlpNames),
  'OTEL_SDK_DISABLED',
  'OTEL_TRACES_EXPORTER',
  'OTEL_TRACES_SAMPLER',
  'OTEL_TRACES_SAMPLER_ARG',
  'OTEL_BSP_SCHEDULE_DELAY',
  'OTEL_BSP_EXPORT_TIMEOUT',
  'OTEL_BSP_MAX_QUEUE_SIZE',
  'OTEL_BSP_MAX_EXPORT_BATCH_SIZE',
];

/**
 * Matches resource attributes that describe a specific process or where it runs, and would therefore be wrong for
 * another pod.
 */
const PROCESS_ATTRIBUTE =
  /^\s*(service\.(name|instance\.id)\s*=|(k8s(?!\.cluster\.)|host|container|process)\.)/;

/** Returns the environment variables that give other pods the same tracing configuration as this process. */
export function tracingEnvironment(): Record<string, string> {
  const shared = Object.fromEntries(
    listSetVariables(INHERITED_VARIABLES).map(({ name, value }) => [name, value]),
  );
  const attributes = (process.env.OTEL_RESOURCE_ATTRIBUTES ?? '')
    .split(',')
    .filter((pair) => pair.trim() !== '' && !PROCESS_ATTRIBUTE.test(pair));
  if (attributes.length > 0) shared.OTEL_RESOURCE_ATTRIBUTES = attributes.join(',');
  return shared;
}

/**
 * Sets up tracing according to the OTEL_ environment variables. Returns null, without loading any library, if tracing
 * is disabled or has no endpoint. Never throws, because a tracing problem must not stop a simulation.
 *
 * @param service the name of this program in traces, unless the variables specify a name
 * @param notice logs each variable that cannot be honored, and the first failure to send spans
 */
export async function openTracing(
  service: string,
  notice: (text: string) => void,
): Promise<Tracing | null> {
  if (readVariable(['OTEL_SDK_DISABLED'], oneOf('true', 'false'), notice) === 'true') return null;
  const exporter = readVariable(['OTEL_TRACES_EXPORTER'], oneOf('otlp', 'none'), notice);
  if (exporter === 'none') return null;
  const [endpoint] = listSetVariables(otlpNames('ENDPOINT'));
  if (endpoint === undefined) {
    if (exporter === 'otlp') {
      notice('no traces are sent: OTEL_TRACES_EXPORTER=otlp needs OTEL_EXPORTER_OTLP_ENDPOINT');
    }
    return null;
  }
  try {
    const { createTracing } = await import('./opentelemetry.ts');
    return await createTracing(service, endpoint, notice);
  } catch (error) {
    notice(`no traces are sent: ${(error as Error).message}`);
    return null;
  }
}
