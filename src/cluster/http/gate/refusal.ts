import type { Handler } from '../handler.ts';

/** The reason why a request is refused: a gRPC code and a message. */
export interface Refusal {
  readonly code: keyof typeof CODES;
  readonly message: string;
}

/** The numbers of the codes in gRPC and HTTP. */
const CODES = {
  invalid_argument: [3, 400],
  deadline_exceeded: [4, 504],
  permission_denied: [7, 403],
  resource_exhausted: [8, 429],
  unauthenticated: [16, 401],
} as const;

/** The flag of the last frame in a Connect stream. */
const END_OF_STREAM = 2;

/**
 * Answers a request with a refusal, in the protocol of the request. Connect could do this too, but loading and running it
 * would cost too much for unauthenticated callers.
 */
export function refuse(
  ...[request, response, { code, message }]: [...Parameters<Handler>, Refusal]
): void {
  if (response.headersSent) return void response.destroy();
  const [grpcStatus, httpStatus] = CODES[code];
  const asked = request.headers['content-type'] ?? '';
  const [type, protocol] = /^application\/(grpc|connect|proto|json)[a-z+-]*/.exec(asked) ?? [];
  response.statusCode = protocol === 'grpc' || protocol === 'connect' ? 200 : httpStatus;
  response.setHeader('Content-Type', type ?? 'text/plain; charset=utf-8');
  switch (protocol) {
    case 'grpc':
      response.setHeader('grpc-status', grpcStatus);
      response.setHeader('grpc-message', encodeURIComponent(message));
      response.end();
      break;
    case 'connect':
      response.end(endOfStream({ error: { code, message } }));
      break;
    case 'proto':
    case 'json':
      response.setHeader('Content-Type', 'application/json');
      response.end(JSON.stringify({ code, message }));
      break;
    default:
      response.end(`${message}\n`);
  }
}

/** Returns the last frame of a Connect stream. */
function endOfStream(end: unknown): Buffer {
  const text = Buffer.from(JSON.stringify(end));
  const head = Buffer.alloc(5);
  head.writeUInt8(END_OF_STREAM);
  head.writeUInt32BE(text.length, 1);
  return Buffer.concat([head, text]);
}
