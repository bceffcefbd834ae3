/** Bounds the work and the memory of HTTP/1.1 clients that send requests without waiting for the responses. */
import type { IncomingMessage, RequestListener, Server } from 'node:http';
import type { Socket } from 'node:net';

/** The maximum number of requests per connection that wait to be read. */
const MAX_WAITING_REQUESTS = 32;
/** The result of `onIncoming` that ends parsing. */
const PARSE_ERROR = -1;

/** The runtime's parser of a connection. It calls `onIncoming` after the headers of each request. */
interface Parser {
  onIncoming(request: IncomingMessage, keepAlive: boolean): number;
}

/**
 * Closes a connection on which too many requests wait, which a client that pipelines must expect (RFC 9112, section
 * 9.3.2). Call it once an HTTP/1.1 server has the connection.
 *
 * It hooks into the parser, because no public API stops that within a read. One read can hold thousands of requests,
 * which would block the process for up to 100 ms, even on a closed connection.
 */
export function limitPipelining(socket: Socket): void {
  const { parser } = socket as Socket & { parser: Parser };
  const { onIncoming } = parser;
  let waiting = 0;
  parser.onIncoming = (request, keepAlive) => {
    if (waiting === MAX_WAITING_REQUESTS) {
      socket.destroy();
      return PARSE_ERROR;
    }
    waiting++;
    request.on('close', () => waiting--);
    return onIncoming.call(parser, request, keepAlive);
  };
}

/**
 * Passes the requests of an HTTP/1.1 server to `answer`, one per connection at a time. The next one begins when the
 * response has been sent, so a client that reads nothing causes no more work.
 */
export function answerInOrder(server: Server, answer: RequestListener): void {
  server.on('request', (request, response) => {
    if (response.socket !== null) return answer(request, response);
    // A response gets the connection when the one before it has been sent.
    response.once('socket', (socket: Socket) => socket.destroyed || answer(request, response));
  });
}
