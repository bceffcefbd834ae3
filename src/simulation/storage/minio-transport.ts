/** HTTP transport for the `minio` client: node:http with deadlines and support for busy servers. */
import http, { type ClientRequest, type IncomingMessage } from 'node:http';
import https from 'node:https';
import { BusyError } from './busy-error.ts';

/** Statuses of temporary errors. 501 and 507 (full) are permanent. */
const BUSY = [408, 429, 500, 502, 503, 504];
/** Maximum time to connect, in milliseconds. */
const CONNECTION_DEADLINE = 5000;

type Callback = (response: IncomingMessage) => void;

/**
 * Creates a replacement of node:http for the `minio` client. If the server is busy, the request fails with a BusyError.
 * If no data arrives for `silence` milliseconds, it fails with ETIMEDOUT.
 */
export function minioTransport(useSsl: boolean, silence: number): Pick<typeof http, 'request'> {
  const carrier = useSsl ? https : http;

  function request(options: https.RequestOptions, callback: Callback): ClientRequest {
    const request = carrier.request({ ...options, timeout: silence }, (response) => {
      const { statusCode = 0, headers } = response;
      if (!BUSY.includes(statusCode)) return callback(response);
      // The client would wait for any time that the server asks for, and would not read the body.
      response.resume();
      request.emit('error', new BusyError(statusCode, milliseconds(headers['retry-after'])));
    });
    request.on('timeout', () => request.destroy(timeout('no answer')));
    request.once('socket', (socket) => {
      if (!socket.connecting) return;
      const give = () => request.destroy(timeout('no connection'));
      const timer = setTimeout(give, CONNECTION_DEADLINE);
      for (const event of ['connect', 'close']) socket.once(event, () => clearTimeout(timer));
    });
    return request;
  }

  return { request: request as typeof http.request };
}

function timeout(what: string): Error {
  return Object.assign(new Error(`${what} within the time limit`), { code: 'ETIMEDOUT' });
}

/** Converts a Retry-After header in seconds to milliseconds. A date counts as 0. */
function milliseconds(text: string | undefined): number {
  return /^\d{1,9}$/.test(text ?? '') ? Number(text) * 1000 : 0;
}
