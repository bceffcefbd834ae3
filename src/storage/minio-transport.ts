/**
 * The HTTP transport for the `minio` client: node:http with timeouts, and with errors that preserve the server's
 * response.
 */
import http, { type ClientRequest, type IncomingMessage } from 'node:http';
import https from 'node:https';
import { ServerError } from './minio-errors.ts';

/** Maximum time to connect, in milliseconds. */
const CONNECTION_DEADLINE = 5000;
/** Maximum number of characters to read from the body of an error response. */
const MAX_ERROR_BODY_LENGTH = 16_384;

/**
 * Creates a replacement for node:http for the `minio` client. A request fails with a `ServerError` if the server
 * returns an error status, and with ETIMEDOUT if no data arrives for `idleTimeoutMs` milliseconds.
 */
export function minioTransport(
  useSsl: boolean,
  idleTimeoutMs: number,
): Pick<typeof http, 'request'> {
  const carrier = useSsl ? https : http;

  function request(
    options: https.RequestOptions,
    callback: (response: IncomingMessage) => void,
  ): ClientRequest {
    // Subdomains of localhost resolve to the loopback address (RFC 6761), but many resolvers do not implement that.
    const host = options.host?.endsWith('.localhost') ? 'localhost' : options.host;
    const request = carrier.request({ ...options, host, timeout: idleTimeoutMs }, (response) => {
      if (response.statusCode! < 300) return callback(response);
      // Do not reuse the connection after a 412 response. MinIO (as of January 2025) closes it without notice, so the
      // next request on it would fail with a connection reset.
      if (response.statusCode === 412) request.shouldKeepAlive = false;
      // Build the error here, because the client's errors omit the status and any body that is not XML.
      readBodyPrefix(response)
        .then((body) => new ServerError(response, body))
        .catch((error: unknown) => error)
        .then((error) => request.emit('error', error));
    });
    request.on('timeout', () => request.destroy(timeout('no answer')));
    request.once('socket', (socket) => {
      if (!socket.connecting) return;
      const abortConnect = () => request.destroy(timeout('no connection'));
      const timer = setTimeout(abortConnect, CONNECTION_DEADLINE);
      for (const event of ['connect', 'close']) socket.once(event, () => clearTimeout(timer));
    });
    return request;
  }

  return { request: request as typeof http.request };
}

async function readBodyPrefix(response: IncomingMessage): Promise<string> {
  let text = '';
  for await (const piece of response.setEncoding('utf8')) {
    text += piece;
    if (text.length > MAX_ERROR_BODY_LENGTH) break;
  }
  return text.slice(0, MAX_ERROR_BODY_LENGTH);
}

function timeout(what: string): Error {
  return Object.assign(new Error(`${what} within the time limit`), { code: 'ETIMEDOUT' });
}
