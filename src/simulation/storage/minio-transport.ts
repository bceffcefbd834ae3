/** HTTP for the `minio` client: node:http with deadlines, and errors that keep all that the server says. */
import http, { type ClientRequest, type IncomingMessage } from 'node:http';
import https from 'node:https';
import { ServerError } from './minio-errors.ts';

/** Maximum time to connect, in milliseconds. */
const CONNECTION_DEADLINE = 5000;
/** Number of characters of an error's body after which reading stops. */
const MOST_READ = 16_384;

/**
 * Creates a replacement of node:http for the `minio` client. A request that the server refuses fails with a ServerError. If
 * no data arrives for `silence` milliseconds, it fails with ETIMEDOUT.
 */
export function minioTransport(useSsl: boolean, silence: number): Pick<typeof http, 'request'> {
  const carrier = useSsl ? https : http;

  function request(
    options: https.RequestOptions,
    callback: (response: IncomingMessage) => void,
  ): ClientRequest {
    // Names below localhost are the loopback address (RFC 6761), but many resolvers do not know that.
    const host = options.host?.endsWith('.localhost') ? 'localhost' : options.host;
    const request = carrier.request({ ...options, host, timeout: silence }, (response) => {
      if (response.statusCode! < 300) return callback(response);
      // MinIO of January 2025 closes the connection after a 412 without saying so, which would reset the next request.
      if (response.statusCode === 412) request.shouldKeepAlive = false;
      // The client's own errors lack the status, and any text that is not XML.
      beginningOf(response)
        .then((body) => new ServerError(response, body))
        .catch((error: unknown) => error)
        .then((error) => request.emit('error', error));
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

async function beginningOf(response: IncomingMessage): Promise<string> {
  let text = '';
  for await (const piece of response.setEncoding('utf8')) {
    text += piece;
    if (text.length > MOST_READ) break;
  }
  return text.slice(0, MOST_READ);
}

function timeout(what: string): Error {
  return Object.assign(new Error(`${what} within the time limit`), { code: 'ETIMEDOUT' });
}
