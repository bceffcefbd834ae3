import { cors } from '@connectrpc/connect';
import { PEER_TOKEN_HEADER, TOKEN_HEADER } from '../../token.ts';
import type { Cors } from '../gate/gate.ts';

/** How long a browser may cache the response to a preflight request, in seconds. */
const MAX_AGE_SECONDS = 7200;
/** The headers that an instrumented web page adds to its calls (W3C Trace Context and Baggage). */
const TRACE_HEADERS = ['traceparent', 'tracestate', 'baggage'];
const PREFLIGHT_HEADERS = {
  'Access-Control-Allow-Methods': cors.allowedMethods.join(', '),
  'Access-Control-Allow-Headers': [
    ...cors.allowedHeaders,
    TOKEN_HEADER,
    PEER_TOKEN_HEADER,
    ...TRACE_HEADERS,
  ].join(', '),
  'Access-Control-Max-Age': String(MAX_AGE_SECONDS),
};

/** Returns CORS rules that allow only web pages from these origins to call a server and read its responses. */
export function createCors(allowOrigins: readonly string[]): Cors {
  return (method, header) => {
    const origin = header('origin');
    // Tell caches that the response depends on the origin.
    const headers: Record<string, string> = allowOrigins.length > 0 ? { Vary: 'Origin' } : {};
    if (!origin || !allowOrigins.includes(origin)) return { headers, isPreflight: false };
    headers['Access-Control-Allow-Origin'] = origin;
    headers['Access-Control-Expose-Headers'] = cors.exposedHeaders.join(', ');
    if (method !== 'OPTIONS') return { headers, isPreflight: false };
    // Answer the preflight header that browsers send under the Private Network Access standard. The newer Local Network
    // Access standard needs no header, because the browser gets permission from the user, not from the server.
    if (header('access-control-request-private-network') === 'true') {
      headers['Access-Control-Allow-Private-Network'] = 'true';
    }
    return { headers: { ...headers, ...PREFLIGHT_HEADERS }, isPreflight: true };
  };
}
