/** Streams of small messages in both directions, as native gRPC. */
import { once } from 'node:events';
import type { Http2ServerResponse } from 'node:http2';
import {
  create,
  type DescMessage,
  fromBinary,
  type Message,
  type MessageInitShape,
  toBinary,
} from '@bufbuild/protobuf';
import { Code, ConnectError } from '@connectrpc/connect';
import { checkFlags } from '../connect/frames.ts';
import { FRAME_PREFIX_BYTES, MAX_SMALL_MESSAGE_BYTES } from '../gate/message.ts';
import type { HttpRequest } from '../handler.ts';
import { GRPC_HEADERS, isPlainCall, measureFrame, toFrame } from '../native-grpc.ts';
import { createContext, type HttpResponse, isAdmitted, isOver } from './context.ts';
import type { Route } from './routes.ts';
import { listTrailers } from './unary.ts';

/** Returns false if it leaves the call to the adapter. It has then read nothing. */
export async function answerStream(
  route: Route,
  request: HttpRequest,
  response: HttpResponse,
): Promise<boolean> {
  const { method, handle, interceptors = [], readMaxBytes } = route;
  const isPlain = method.methodKind === 'bidi_streaming' && isPlainCall(request, null);
  if (!isPlain || interceptors.length > 0 || readMaxBytes !== MAX_SMALL_MESSAGE_BYTES) return false;
  const context = createContext(route, 'grpc', request, response);
  if (!(await isAdmitted(route, context))) return false;

  const stream = response as Http2ServerResponse;
  const begin = () =>
    stream.headersSent ||
    stream.writeHead(200, { ...Object.fromEntries(context.added.header ?? []), ...GRPC_HEADERS });
  try {
    const responses = handle(readMessages(method.input, request) as never, context);
    for await (const message of responses as AsyncIterable<MessageInitShape<DescMessage>>) {
      if (isOver(stream)) break;
      begin();
      if (!stream.write(toFrame(toBinary(method.output, create(method.output, message)))))
        await once(stream, 'drain');
    }
  } catch (error) {
    if (!isOver(stream)) (await import('./errors.ts')).addStatus(context, error);
  }
  if (isOver(stream)) return true;
  begin();
  stream.addTrailers(listTrailers(context));
  stream.end();
  return true;
}

/** It reads no further until the handler asks for the next message. */
async function* readMessages(schema: DescMessage, request: HttpRequest): AsyncGenerator<Message> {
  let bytes: Buffer = Buffer.alloc(0);
  for await (const piece of request.iterator({ destroyOnReturn: false })) {
    bytes = bytes.length === 0 ? piece : Buffer.concat([bytes, piece]);
    while (bytes.length > 0) {
      checkFlags(bytes[0]);
      const length = measureFrame(bytes);
      if (length > FRAME_PREFIX_BYTES + MAX_SMALL_MESSAGE_BYTES)
        throw new ConnectError(
          `the message is larger than ${MAX_SMALL_MESSAGE_BYTES} bytes`,
          Code.ResourceExhausted,
        );
      if (length > bytes.length) break;
      const message = decode(schema, bytes.subarray(FRAME_PREFIX_BYTES, length));
      bytes = bytes.subarray(length);
      yield message;
    }
  }
  if (bytes.length > 0)
    throw new ConnectError('protocol error: incomplete envelope', Code.InvalidArgument);
}

function decode(schema: DescMessage, bytes: Buffer): Message {
  try {
    return fromBinary(schema, bytes);
  } catch {
    throw new ConnectError(`the message is not a valid ${schema.typeName}`, Code.InvalidArgument);
  }
}
