/** The frames of native gRPC, with which a server answers frequent, simple calls without Connect. */
import type { Http2ServerResponse } from 'node:http2';
import { type CallMessage, FRAME_PREFIX_BYTES } from './gate/message.ts';
import type { HttpRequest } from './handler.ts';
import { readTimeout } from './timeout.ts';

const EMPTY_FRAME = Buffer.alloc(FRAME_PREFIX_BYTES);

export const GRPC_HEADERS = { 'content-type': 'application/grpc+proto' };

/** The headers of the protocol that a plain call may have. A server may always respond without compression. */
const PLAIN_HEADERS = new Set(['grpc-timeout', 'grpc-accept-encoding']);

/**
 * Whether a request is native gRPC that needs nothing of Connect: it is binary, has no header of the protocol besides
 * `PLAIN_HEADERS`, and is either one whole, uncompressed message or a stream without a deadline.
 */
export function isPlainCall(request: HttpRequest, message: CallMessage): boolean {
  const { httpVersionMajor, method, headers } = request;
  const timeoutMs = readTimeout(headers);
  return (
    httpVersionMajor === 2 &&
    method === 'POST' &&
    /^application\/grpc(\+proto)?$/.test(headers['content-type'] ?? '') &&
    Object.keys(headers).every((name) => !name.startsWith('grpc-') || PLAIN_HEADERS.has(name)) &&
    (message === null ? timeoutMs === Infinity : !Number.isNaN(timeoutMs) && isPlainFrame(message))
  );
}

/** Whether some bytes are one whole, uncompressed frame. */
export function isPlainFrame(bytes: Buffer): boolean {
  return bytes[0] === 0 && measureFrame(bytes) === bytes.length;
}

/** Whether a request is a plain call with an empty message. */
export function isEmptyCall(request: HttpRequest, message: CallMessage): boolean {
  return isPlainCall(request, message) && message?.length === FRAME_PREFIX_BYTES;
}

/**
 * Returns the length of the frame at the start of some bytes, with its prefix. Without a whole prefix, returns its
 * length.
 */
export function measureFrame(bytes: Buffer): number {
  return FRAME_PREFIX_BYTES + (bytes.length < FRAME_PREFIX_BYTES ? 0 : bytes.readUInt32BE(1));
}

/** Puts an encoded message into a frame. */
export function toFrame(message: Uint8Array, flags = 0): Buffer {
  const frame = Buffer.concat([EMPTY_FRAME, message]);
  frame[0] = flags;
  frame.writeUInt32BE(message.length, 1);
  return frame;
}

/** Ends a gRPC call with an encoded message and the status OK. */
export function sendMessage(response: Http2ServerResponse, message: Uint8Array): void {
  response.writeHead(200, GRPC_HEADERS);
  response.addTrailers({ 'grpc-status': '0' });
  response.end(toFrame(message));
}
