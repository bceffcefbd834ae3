import type { IncomingHttpHeaders } from 'node:http';
import { type DescMethod, fromBinary } from '@bufbuild/protobuf';
import { Code, ConnectError, type Interceptor } from '@connectrpc/connect';
import { HEAD } from '../gate/message.ts';

/** Content types of protobuf messages in frames with a prefix of five bytes. */
const FRAMED = /^application\/(grpc|grpc-web|connect)(\+proto)?$/;
/** The flag of an uncompressed frame. */
const PLAIN = 0;

/**
 * Whether the bytes are not a valid message for a method. Compressed messages are not checked. Without this check, Connect
 * would report an internal error of the server.
 */
export function isMalformed(
  { input }: DescMethod,
  { 'content-type': type = '', 'content-encoding': encoding = 'identity' }: IncomingHttpHeaders,
  bytes: Buffer,
): boolean {
  const isFramed = FRAMED.test(type) && bytes.length >= HEAD && bytes[0] === PLAIN;
  if (!isFramed && !(type === 'application/proto' && encoding === 'identity')) return false;
  try {
    fromBinary(input, isFramed ? bytes.subarray(HEAD) : bytes);
    return false;
  } catch {
    return true;
  }
}

/** Reports invalid messages of a stream as invalid arguments. */
export const refuseMalformed: Interceptor = (next) => (request) =>
  next(request.stream ? { ...request, message: wellFormed(request.message) } : request);

async function* wellFormed<T>(messages: AsyncIterable<T>): AsyncGenerator<T> {
  try {
    yield* messages;
  } catch (error) {
    const { code, rawMessage } = ConnectError.from(error);
    throw code === Code.Internal ? new ConnectError(rawMessage, Code.InvalidArgument) : error;
  }
}
