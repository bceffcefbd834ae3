import type { OutgoingHttpHeaders } from 'node:http';
import {
  fromBinary,
  fromJsonString,
  type Message,
  toBinary,
  toJsonString,
} from '@bufbuild/protobuf';
import {
  type Compression,
  compressionNegotiate,
  invokeUnaryImplementation,
} from '@connectrpc/connect/protocol';
import { FRAME_PREFIX_BYTES } from '../gate/message.ts';
import type { HttpRequest } from '../handler.ts';
import { isPlainFrame, toFrame } from '../native-grpc.ts';
import { readTimeout } from '../timeout.ts';
import {
  createContext,
  type DirectContext,
  type HttpResponse,
  isAdmitted,
  isOver,
} from './context.ts';
import type { Route } from './routes.ts';

interface Protocol {
  readonly name: 'grpc' | 'grpc-web' | 'connect';
  /** That of a response. */
  readonly contentType: string;
  /** The headers that name the compression of a body, and those that the caller can read. */
  readonly encoding: string;
  readonly accepted: string;
}

const FRAMED = { encoding: 'grpc-encoding', accepted: 'grpc-accept-encoding' };
const UNFRAMED = {
  name: 'connect',
  encoding: 'content-encoding',
  accepted: 'accept-encoding',
} as const;
const GRPC: Protocol = { ...FRAMED, name: 'grpc', contentType: 'application/grpc+proto' };
const GRPC_WEB: Protocol = {
  ...FRAMED,
  name: 'grpc-web',
  contentType: 'application/grpc-web+proto',
};
const JSON_TEXT: Protocol = { ...UNFRAMED, contentType: 'application/json' };
const PROTO: Protocol = { ...UNFRAMED, contentType: 'application/proto' };
/** By the content type of a request. */
const PROTOCOLS = new Map<string | undefined, Protocol>([
  ['application/grpc', GRPC],
  ['application/grpc-web', GRPC_WEB],
  ...[GRPC, GRPC_WEB, JSON_TEXT, PROTO].map(
    (protocol) => [protocol.contentType, protocol] as const,
  ),
]);
const COMPRESSED_FLAG = 1;
const TRAILER_FLAG = 0x80;
const utf8 = new TextDecoder();

interface Call {
  readonly route: Route;
  readonly protocol: Protocol;
  readonly context: DirectContext;
  readonly response: HttpResponse;
  readonly compression: Compression | null;
}

/** Returns false if it leaves the call to the adapter. It has then changed nothing. */
export async function answerUnary(
  route: Route,
  request: HttpRequest,
  response: HttpResponse,
  body: Buffer,
  compressions: Compression[],
): Promise<boolean> {
  const protocol = findProtocol(request, body);
  if (protocol === undefined || route.method.methodKind !== 'unary') return false;
  const context = createContext(route, protocol.name, request, response);
  const message = (await isAdmitted(route, context)) ? decode(route, protocol, body) : undefined;
  if (message === undefined) return false;

  const accepted = request.headers[protocol.accepted]?.toString() ?? null;
  const { response: compression } = compressionNegotiate(compressions, null, accepted, '');
  const call = { route, protocol, context, response, compression };
  let encoded: Uint8Array;
  try {
    encoded = encode(route, protocol, await invoke(route, context, message));
  } catch (error) {
    await sendError(call, error);
    return true;
  }
  await (protocol.name === 'connect' ? sendBody(call, encoded) : sendFrames(call, encoded));
  return true;
}

function findProtocol(
  { headers, httpVersionMajor }: HttpRequest,
  body: Buffer,
): Protocol | undefined {
  const protocol = PROTOCOLS.get(headers['content-type']);
  if (protocol === undefined || protocol.encoding in headers || Number.isNaN(readTimeout(headers)))
    return undefined;
  if (protocol === GRPC && httpVersionMajor !== 2) return undefined;
  return protocol.name === 'connect' || isPlainFrame(body) ? protocol : undefined;
}

/** Returns nothing for a message that is too large or invalid. */
function decode(
  { method, readMaxBytes, jsonOptions }: Route,
  protocol: Protocol,
  body: Buffer,
): Message | undefined {
  const bytes = protocol.name === 'connect' ? body : body.subarray(FRAME_PREFIX_BYTES);
  if (bytes.length > readMaxBytes) return undefined;
  try {
    if (protocol !== JSON_TEXT) return fromBinary(method.input, bytes);
    return fromJsonString(method.input, utf8.decode(bytes), {
      ignoreUnknownFields: true,
      ...jsonOptions,
    });
  } catch {
    return undefined;
  }
}

function encode({ method, jsonOptions }: Route, protocol: Protocol, message: Message): Uint8Array {
  if (protocol !== JSON_TEXT) return toBinary(method.output, message);
  return Buffer.from(toJsonString(method.output, message, jsonOptions));
}

function invoke(
  { method, handle, interceptors = [] }: Route,
  context: DirectContext,
  message: Message,
): Promise<Message> {
  const spec = { kind: 'unary', method, impl: handle } as Parameters<
    typeof invokeUnaryImplementation
  >[0];
  return invokeUnaryImplementation(spec, context, message, interceptors);
}

async function sendError(call: Call, error: unknown): Promise<void> {
  const { addStatus, toJsonError } = await import('./errors.ts');
  if (call.protocol.name !== 'connect') {
    addStatus(call.context, error);
    return sendFrames(call);
  }
  const { status, body } = toJsonError(call.context, error);
  return sendBody({ ...call, protocol: JSON_TEXT }, body, status);
}

async function sendBody(
  { route, protocol, context, response, compression }: Call,
  message: Uint8Array,
  status = 200,
): Promise<void> {
  const headers = listHeaders(protocol, context);
  const isCompressed = compression !== null && message.length >= route.compressMinBytes;
  const body = isCompressed ? await compression.compress(message) : message;
  if (isCompressed) headers[protocol.encoding] = compression.name;
  for (const [name, value] of context.added.trailer ?? []) headers[`trailer-${name}`] = value;
  headers['content-length'] = body.length;
  if (isOver(response)) return;
  response.writeHead(status, headers);
  response.end(body);
}

/** @param message absent after an error */
async function sendFrames(
  { route, protocol, context, response, compression }: Call,
  message?: Uint8Array,
): Promise<void> {
  const headers = listHeaders(protocol, context);
  if (compression !== null) headers[protocol.encoding] = compression.name;
  const frames: Buffer[] = [];
  if (message !== undefined) {
    const isCompressed = compression !== null && message.length >= route.compressMinBytes;
    frames.push(
      isCompressed
        ? toFrame(await compression.compress(message), COMPRESSED_FLAG)
        : toFrame(message),
    );
  }
  if (isOver(response)) return;
  const trailers = listTrailers(context);
  if (protocol === GRPC) response.addTrailers(trailers);
  else {
    const lines = Object.entries(trailers).map(([name, value]) => `${name}: ${value}\r\n`);
    frames.push(toFrame(Buffer.from(lines.join('')), TRAILER_FLAG));
  }
  response.writeHead(200, headers);
  response.end(frames.length === 1 ? frames[0] : Buffer.concat(frames));
}

function listHeaders({ contentType }: Protocol, { added }: DirectContext): OutgoingHttpHeaders {
  return { ...(added.header && Object.fromEntries(added.header)), 'content-type': contentType };
}

export function listTrailers({ added: { trailer } }: DirectContext): Record<string, string> {
  if (trailer === undefined) return { 'grpc-status': '0' };
  if (!trailer.has('grpc-status')) trailer.set('grpc-status', '0');
  return Object.fromEntries(trailer);
}
