import type { HttpHandler, HttpRequest } from '../handler.ts';
import { createMessageBudget } from './limits.ts';

/** The complete body of a call, or null for a streaming call, whose messages the handler reads from the request. */
export type CallMessage = Buffer | null;

/**
 * The maximum size of a small message, in bytes. This is also the minimum progress for a large message: at least this
 * many bytes must arrive within each read timeout.
 */
export const MAX_SMALL_MESSAGE_BYTES = 1 << 16;
/** Length of the prefix of a message in gRPC and gRPC-web, in bytes. */
export const FRAME_PREFIX_BYTES = 5;

export interface TimeLimits {
  /** The read timeout, in milliseconds. It restarts each time another 64 KiB of the message has arrived. */
  readonly patience: number;
  /** The caller's deadline, on the clock of `performance.now()`. Infinity if there is none. */
  readonly deadline: number;
}

const READ_TIMED_OUT: Rejection = {
  code: 'deadline_exceeded',
  message: 'the message took too long to arrive',
};
/**
 * The rejection that is sent if accepting a message would exceed the limit on the total size of all large messages in
 * progress.
 */
export const TOO_MANY_LARGE_MESSAGES: Rejection = {
  code: 'resource_exhausted',
  message: 'the server is processing too many large messages: try again later',
};

/**
 * Reads the single message of a call, or returns a rejection. Never settles if the caller disconnects.
 *
 * @param largest the maximum size of the message, in bytes
 * @param reserve reserves capacity for a number of bytes, and returns whether there was enough
 */
export function readMessage(
  request: HttpRequest,
  largest: number,
  limits: TimeLimits,
  reserve: (bytes: number) => boolean = () => true,
): Promise<Buffer | Rejection> {
  const tooLarge: Rejection = {
    code: 'resource_exhausted',
    message: `the message is larger than ${largest} bytes`,
  };
  return new Promise((resolve) => {
    const pieces: Uint8Array[] = [];
    let size = 0;
    let timer = startReadTimer(limits, () => end(READ_TIMED_OUT));
    const end = (result: Buffer | Rejection) => {
      clearTimeout(timer);
      request.off('data', read);
      resolve(result);
    };
    const read = (piece: Uint8Array) => {
      const parts = Math.floor(size / MAX_SMALL_MESSAGE_BYTES);
      size += piece.length;
      if (size > largest + FRAME_PREFIX_BYTES) return end(tooLarge);
      if (!reserve(piece.length)) return end(TOO_MANY_LARGE_MESSAGES);
      pieces.push(piece);
      if (Math.floor(size / MAX_SMALL_MESSAGE_BYTES) === parts) return;
      clearTimeout(timer);
      timer = startReadTimer(limits, () => end(READ_TIMED_OUT));
    };
    if (Number(request.headers['content-length']) > largest + FRAME_PREFIX_BYTES)
      return end(tooLarge);
    request.on('close', () => clearTimeout(timer));
    // HTTP/2 also emits `end` for an aborted request.
    request.on('end', () => !request.aborted && end(Buffer.concat(pieces)));
    request.on('data', read);
  });
}

/**
 * Returns a function that reads large messages. `maxBytes` limits both the size of each message and the total size of
 * all messages in progress.
 *
 * Large messages are handled one at a time, because decompression can expand a message a thousandfold. The function
 * therefore resolves only after the previous call with a large message has ended.
 */
export function createLargeMessageReader(maxBytes: number) {
  const admit = createMessageBudget(0, maxBytes);
  let last = Promise.resolve();
  return async (
    request: HttpRequest,
    limits: TimeLimits,
    closed: Promise<void>,
  ): Promise<Buffer | Rejection> => {
    const { reserve, release } = admit();
    void closed.then(release);
    const message = await readMessage(request, maxBytes, limits, reserve);
    const before = last;
    last = before.then(() => closed);
    await before;
    return message;
  };
}

/**
 * Waits for the first bytes of a streaming call, without consuming them. Returns an empty message if the call ends
 * without any, and a rejection if none arrive in time.
 */
export function waitForFirstBytes(
  request: HttpRequest,
  limits: TimeLimits,
): Promise<CallMessage | Rejection> {
  return new Promise((resolve) => {
    const timer = startReadTimer(limits, () => resolve(READ_TIMED_OUT));
    const end = (message: CallMessage) => {
      clearTimeout(timer);
      resolve(message);
    };
    request.on('close', () => clearTimeout(timer));
    request.once('readable', () => end(null));
    // A request that has ended before anyone reads it never becomes readable.
    request.once('end', () => !request.aborted && end(Buffer.alloc(0)));
  });
}

function startReadTimer({ patience, deadline }: TimeLimits, onTimeout: () => void) {
  return setTimeout(onTimeout, Math.max(0, Math.min(patience, deadline - performance.now())));
}

/** The reason why a request is rejected: a gRPC code and a message. */
export interface Rejection {
  readonly code: keyof typeof CODES;
  readonly message: string;
}

/** The gRPC status number and the HTTP status for each code. */
const CODES = {
  invalid_argument: [3, 400],
  deadline_exceeded: [4, 504],
  permission_denied: [7, 403],
  resource_exhausted: [8, 429],
  unauthenticated: [16, 401],
} as const;

/** The flags byte that marks the last frame of a stream in the Connect protocol. */
const END_OF_STREAM = 2;

/**
 * Sends an error response in the protocol that the request uses (gRPC, Connect or plain HTTP). The Connect library
 * could also do this, but loading and running that library for unauthenticated callers would be too expensive.
 */
export function rejectRequest(
  ...[request, response, { code, message }]: [...Parameters<HttpHandler>, Rejection]
): void {
  if (response.headersSent) return void response.destroy();
  const [grpcStatus, httpStatus] = CODES[code];
  const contentType = request.headers['content-type'] ?? '';
  const [type, protocol] =
    /^application\/(grpc|connect|proto|json)[a-z+-]*/.exec(contentType) ?? [];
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
