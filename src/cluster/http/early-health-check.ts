import type { Http2ServerResponse } from 'node:http2';
import type { AdmittedHandler } from './gate/gate.ts';
import type { HttpRequest } from './handler.ts';
import { healthPage } from './pages.ts';

/** The request of grpc.health.v1.Health/Check for the whole process: an empty message with gRPC's prefix of five bytes. */
const EMPTY = '0000000000';
/** A HealthCheckResponse with this status, in a gRPC frame. */
const SERVING = Buffer.from('00000000020801', 'hex');
const NOT_SERVING = Buffer.from('00000000020802', 'hex');

/**
 * Answers health checks (gRPC and /healthz) itself, and loads the handler for all other requests when the first one arrives.
 * This speeds up the start of hundreds of hosts, because the first request to each is a health check of the kubelet.
 */
export function firstHealth(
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

/** Whether this is a request for /healthz from a program. Requests from web pages need further checks. */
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
