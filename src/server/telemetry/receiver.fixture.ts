/** A receiver of OTLP for tests. It speaks one protocol, and decodes it without OpenTelemetry's libraries. */
import { createServer, type RequestListener } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { BinaryReader, BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { Server, ServerCredentials } from '@grpc/grpc-js';
import { spansOf } from './collector.fixture.ts';

export const PROTOCOLS = ['grpc', 'http/protobuf', 'http/json'] as const;

export interface ReceiverOptions {
  /** The default is http/json. */
  readonly protocol?: (typeof PROTOCOLS)[number];
  /** Its certificate. It then demands one of clients. */
  readonly tls?: { readonly ca: string; readonly cert: string; readonly key: string };
  /** Refuses all requests, with a status of HTTP or gRPC. */
  readonly refusal?: { readonly code: number; readonly message: string };
  /** Accepts requests, but rejects a span with this message. */
  readonly rejection?: string;
  readonly isSilent?: boolean;
}

interface Received {
  readonly path?: string;
  readonly headers: Readonly<Record<string, unknown>>;
  readonly resource: Readonly<Record<string, string>>;
  readonly spans: readonly { readonly traceId: string; readonly name: string }[];
}

const GRPC_PATH = '/opentelemetry.proto.collector.trace.v1.TraceService/Export';

export async function startReceiver(options: ReceiverOptions) {
  const received: Received[] = [];
  const start = options.protocol === 'grpc' ? startGrpc : startHttp;
  return { received, ...(await start(options, received)) };
}

async function startGrpc(options: ReceiverOptions, received: Received[]) {
  const { tls, refusal, isSilent } = options;
  const server = new Server();
  const same = (bytes: Buffer) => bytes;
  server.register(
    GRPC_PATH,
    ({ request, metadata }, answer) => {
      received.push({ headers: metadata.getMap(), ...fromProtobuf(request) });
      if (isSilent) return;
      answer(refusal && { code: refusal.code, details: refusal.message }, protobufAnswer(options));
    },
    same,
    same,
    'unary',
  );
  const credentials = tls
    ? ServerCredentials.createSsl(
        Buffer.from(tls.ca),
        [{ cert_chain: Buffer.from(tls.cert), private_key: Buffer.from(tls.key) }],
        true,
      )
    : ServerCredentials.createInsecure();
  const port = await promisify(server.bindAsync.bind(server))('127.0.0.1:0', credentials);
  return { port, close: () => server.forceShutdown() };
}

async function startHttp(options: ReceiverOptions, received: Received[]) {
  const { protocol, tls, refusal, rejection, isSilent } = options;
  const isJson = protocol !== 'http/protobuf';
  const type = isJson ? 'application/json' : 'application/x-protobuf';
  const listener: RequestListener = async (request, response) => {
    const { url: path, headers } = request;
    const sent = await buffer(request);
    if (headers['content-type'] !== type) return void response.writeHead(415).end();
    const body = headers['content-encoding'] === 'gzip' ? gunzipSync(sent) : sent;
    received.push({ path, headers, ...(isJson ? fromJson(body) : fromProtobuf(body)) });
    if (isSilent) return;
    const partialSuccess = rejection ? { rejectedSpans: '1', errorMessage: rejection } : {};
    response.writeHead(refusal?.code ?? 200, { 'Content-Type': type, 'Retry-After': '3600' });
    response.end(isJson ? JSON.stringify(refusal ?? { partialSuccess }) : protobufAnswer(options));
  };
  const server = tls
    ? createTlsServer({ ...tls, requestCert: true }, listener)
    : createServer(listener);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const close = () => {
    server.closeAllConnections();
    server.close();
  };
  return { port: (server.address() as AddressInfo).port, close };
}

/** Returns a google.rpc.Status, or a response with `partial_success`. Both have a number and a message. */
function protobufAnswer({ refusal, rejection }: ReceiverOptions): Buffer {
  const message = refusal?.message ?? rejection;
  const inner = new BinaryWriter();
  if (message)
    inner.tag(1, WireType.Varint).int32(1).tag(2, WireType.LengthDelimited).string(message);
  const bytes = inner.finish();
  return Buffer.from(
    refusal ? bytes : new BinaryWriter().tag(1, WireType.LengthDelimited).bytes(bytes).finish(),
  );
}

function fromJson(body: Buffer) {
  const request = JSON.parse(`${body}`);
  const { attributes } = request.resourceSpans[0].resource;
  return {
    resource: Object.fromEntries(attributes.map(({ key, value }) => [key, value.stringValue])),
    spans: spansOf(request).map(({ traceId, name }) => ({ traceId, name })),
  };
}

/** The numbers are those of the fields in OTLP's trace.proto. */
function fromProtobuf(body: Buffer) {
  return {
    resource: Object.fromEntries(
      fields(body, 1, 1, 1).map((pair) => [`${fields(pair, 1)}`, `${fields(pair, 2, 1)}`]),
    ),
    spans: fields(body, 1, 2, 2).map((span) => ({
      traceId: fields(span, 1)[0].toString('hex'),
      name: `${fields(span, 5)}`,
    })),
  };
}

/** Returns the bytes of all fields at a path of field numbers. */
function fields(message: Buffer, ...[wanted, ...path]: number[]): Buffer[] {
  if (wanted === undefined) return [message];
  const found: Buffer[] = [];
  for (const reader = new BinaryReader(message); reader.pos < reader.len; ) {
    const [field, wireType] = reader.tag();
    if (field === wanted) found.push(...fields(Buffer.from(reader.bytes()), ...path));
    else reader.skip(wireType);
  }
  return found;
}
