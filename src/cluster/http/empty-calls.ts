/** Unary gRPC calls with an empty request. They have nothing to decode, so a server can answer them without Connect. */
import type { Http2ServerResponse } from 'node:http2';
import { type CallMessage, FRAME_PREFIX_BYTES } from './gate/message.ts';
import type { HttpRequest } from './handler.ts';

const EMPTY_FRAME = Buffer.alloc(FRAME_PREFIX_BYTES);

/** Whether a request is native gRPC with one empty, uncompressed message. */
export function isEmptyCall(
  { httpVersionMajor, headers }: HttpRequest,
  message: CallMessage,
): boolean {
  return (
    httpVersionMajor === 2 &&
    /^application\/grpc(\+proto)?$/.test(headers['content-type'] ?? '') &&
    message?.equals(EMPTY_FRAME) === true
  );
}

/** Ends a gRPC call with an encoded message and the status OK. */
export function sendMessage(response: Http2ServerResponse, message: Uint8Array): void {
  const frame = Buffer.concat([EMPTY_FRAME, message]);
  frame.writeUInt32BE(message.length, 1);
  response.writeHead(200, { 'content-type': 'application/grpc+proto' });
  response.addTrailers({ 'grpc-status': '0' });
  response.end(frame);
}
