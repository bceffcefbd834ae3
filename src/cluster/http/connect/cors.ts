import { cors } from '@connectrpc/connect';

/** How long a browser may cache the response to a preflight request, in seconds. */
const MAXIMUM_AGE = 7200;

/**
 * Returns the CORS headers that allow an origin, if it is one of `allowOrigins`. The response depends on the origin, so the
 * headers include `Vary` for caches.
 */
export function corsHeaders(
  origin: string | null | undefined,
  allowOrigins: readonly string[],
): Record<string, string> {
  if (allowOrigins.length === 0) return {};
  if (!origin || !allowOrigins.includes(origin)) return { Vary: 'Origin' };
  return {
    Vary: 'Origin',
    'Access-Control-Allow-Origin': origin,
    'Access-Control-Expose-Headers': cors.exposedHeaders.join(', '),
  };
}

/** The additional headers in the response to a preflight request. */
export const PREFLIGHT_HEADERS: Readonly<Record<string, string>> = {
  'Access-Control-Allow-Methods': cors.allowedMethods.join(', '),
  'Access-Control-Allow-Headers': cors.allowedHeaders.join(', '),
  'Access-Control-Max-Age': String(MAXIMUM_AGE),
};
