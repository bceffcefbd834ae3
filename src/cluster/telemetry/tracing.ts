import { inputError } from '../../base/errors/index.ts';
import type { Tracing } from './opentelemetry.ts';

export type { Tracing } from './opentelemetry.ts';

const ENDPOINTS = ['OTEL_EXPORTER_OTLP_TRACES_ENDPOINT', 'OTEL_EXPORTER_OTLP_ENDPOINT'] as const;

/** Returns the environment variables with the endpoint for traces, to pass them to pods. They contain no credentials. */
export function tracingEnvironment(): Record<string, string> {
  return Object.fromEntries(
    ENDPOINTS.flatMap((name) => (process.env[name] ? [[name, process.env[name]]] : [])),
  );
}

/**
 * Opens tracing to the endpoint in the environment. Returns null if there is none, without loading any library.
 *
 * @param service the name of this program in traces
 * @param notice logs once if spans cannot be sent
 * @throws GossipError `input` if the endpoint is not a URL
 */
export async function openTracing(
  service: string,
  notice: (text: string) => void,
): Promise<Tracing | null> {
  const asked = Object.entries(tracingEnvironment());
  if (asked.length === 0) return null;
  for (const [name, endpoint] of asked) {
    if (/^https?:$/.test(URL.parse(endpoint)?.protocol ?? '')) continue;
    throw inputError(`${name} must be a URL of OTLP over HTTP, such as http://collector:4318`);
  }
  const { createTracing } = await import('./opentelemetry.ts');
  return createTracing(service, notice);
}
