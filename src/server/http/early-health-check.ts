import type { Http2ServerResponse } from 'node:http2';
import type { AdmittedHandler } from './gate/gate.ts';
import type { HttpRequest } from './handler.ts';
import { isEmptyCall, sendMessage } from './native-grpc.ts';
import { healthPage } from './pages.ts';

/** With an empty request, this method asks about the whole process. */
const CHECK_PATH = '/grpc.health.v1.Health/Check';
const SERVING = Uint8Array.of(8, 1);
const NOT_SERVING = Uint8Array.of(8, 2);

/**
 * Returns a handler that answers health checks (gRPC and /healthz) directly, and loads the real handler only when some
 * other request arrives. This speeds up starting hundreds of hosts, because the first request to each host is the
 * kubelet's health check.
 */
export function withEarlyHealthCheck(
  load: () => Promise<AdmittedHandler>,
  isServing: () => boolean,
): AdmittedHandler {
  return async (request, response, message) => {
    if (isProbe(request)) {
      const { status, type, body } = healthPage(isServing());
      response.writeHead(status, { 'Content-Type': type });
      return response.end(body);
    }
    if (request.url === CHECK_PATH && isEmptyCall(request, message)) {
      return sendMessage(response as Http2ServerResponse, isServing() ? SERVING : NOT_SERVING);
    }
    const loaded = await load();
    return loaded(request, response, message);
  };
}

/** Whether this is a /healthz request from a non-browser client. Requests from web pages need further checks. */
function isProbe({ method, url, headers }: HttpRequest): boolean {
  return method === 'GET' && url === '/healthz' && headers.origin === undefined;
}
