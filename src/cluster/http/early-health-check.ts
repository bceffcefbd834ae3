import type { Http2ServerResponse } from 'node:http2';
import type { AdmittedHandler } from './gate/gate.ts';
import type { HttpRequest } from './handler.ts';
import { healthPage } from './pages.ts';

/**
 * The bytes, in hex, of a grpc.health.v1.Health/Check request that asks about the whole process. The message is empty,
 * so only gRPC's five-byte prefix remains.
 */
const EMPTY = '0000000000';
/** The HealthCheckResponse for each status, encoded as a gRPC frame. */
const SERVING = Buffer.from('00000000020801', 'hex');
const NOT_SERVING = Buffer.from('00000000020802', 'hex');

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
    if (isCheck(request) && message?.toString('hex') === EMPTY) {
      return answer(response as Http2ServerResponse, isServing());
    }
    const loaded = await load();
    return loaded(request, response, message);
  };
}

/** Whether this is a /healthz request from a non-browser client. Requests from web pages need further checks. */
function isProbe({ method, url, headers }: HttpRequest): boolean {
  return method === 'GET' && url === '/healthz' && headers.origin === undefined;
}

function isCheck({ httpVersionMajor, url, headers }: HttpRequest): boolean {
  return (
    httpVersionMajor === 2 &&
    url === '/grpc.health.v1.Health/Check' &&
    /^application\/grpc(\+proto)?$/.test(headers['content-type'] ?? '')
  );
}

function answer(response: Http2ServerResponse, isServing: boolean): void {
  response.writeHead(200, { 'content-type': 'application/grpc+proto' });
  response.addTrailers({ 'grpc-status': '0' });
  response.end(isServing ? SERVING : NOT_SERVING);
}
