import type { Tracing } from './opentelemetry.ts';
import { oneOf, otlpNames, readVariable, setVariables } from './variables.ts';

export type { Tracing } from './opentelemetry.ts';

/** What pods get from the operator. Headers are credentials, certificates are its own files, and the service name is its own. */
const SHARED = [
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

/** Attributes that describe one process and its place, and would be wrong for another pod. */
const OWN_ATTRIBUTE =
  /^\s*(service\.(name|instance\.id)\s*=|(k8s(?!\.cluster\.)|host|container|process)\.)/;

/** Returns the environment variables that make other pods trace as this process does. */
export function tracingEnvironment(): Record<string, string> {
  const shared = Object.fromEntries(setVariables(SHARED).map(({ name, value }) => [name, value]));
  const attributes = (process.env.OTEL_RESOURCE_ATTRIBUTES ?? '')
    .split(',')
    .filter((pair) => pair.trim() !== '' && !OWN_ATTRIBUTE.test(pair));
  if (attributes.length > 0) shared.OTEL_RESOURCE_ATTRIBUTES = attributes.join(',');
  return shared;
}

/**
 * Opens tracing as the OTEL_ variables say. Returns null if it is off or has no endpoint, without loading any library. It never
 * throws, because a simulation is worth more than its trace.
 *
 * @param service the name of this program in traces, unless the variables give one
 * @param notice logs each variable that cannot be honored, and once if spans cannot be sent
 */
export async function openTracing(
  service: string,
  notice: (text: string) => void,
): Promise<Tracing | null> {
  if (readVariable(['OTEL_SDK_DISABLED'], oneOf('true', 'false'), notice) === 'true') return null;
  const exporter = readVariable(['OTEL_TRACES_EXPORTER'], oneOf('otlp', 'none'), notice);
  if (exporter === 'none') return null;
  const [endpoint] = setVariables(otlpNames('ENDPOINT'));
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
