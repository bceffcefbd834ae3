/**
 * Sends the same requests to every method of a node and a host, over each protocol. Some are answered by the gate, some
 * by a fast path, and the rest by Connect, which a caller must not be able to tell from the status.
 */
import http from 'node:http';
import http2 from 'node:http2';
import { brotliCompressSync, deflateSync, gzipSync } from 'node:zlib';
import { create, createFileRegistry, fromBinary, toBinary } from '@bufbuild/protobuf';
import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { FileDescriptorProtoSchema } from '@bufbuild/protobuf/wkt';
import { Code, createClient } from '@connectrpc/connect';
import { createAsyncIterable } from '@connectrpc/connect/protocol';
import { codeFromString } from '@connectrpc/connect/protocol-connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { Step } from '../../base/gen/gossip/v1/node_pb.ts';
import { ServerReflection } from '../../base/gen/grpc/reflection/v1/reflection_pb.ts';
import { driverOf, settings } from '../../hosts/server/host.fixture.ts';
import { serveHost } from '../../hosts/server/serve-host.ts';
import { withReadyState } from '../../member/saved/ready-state.fixture.ts';
import { readNodeOptions } from '../../node/environment.ts';
import { NODE, serveTestNode } from '../../node/served-node.fixture.ts';
import { createMemoryTransport } from '../../transport/memory.ts';
import { within } from '../within.fixture.ts';
import { MAX_SMALL_MESSAGE_BYTES } from './gate/message.ts';
import { toFrame } from './native-grpc.ts';

const TOKEN = 'secret';
const PEER_TOKEN = 'neighbors';
const SHORT_TIMEOUT_MS = 20;
const log = () => {};

/** Only a node with a period implements these methods. */
const ENTRIES = /EntryService|MemberService/;
const WITH_PERIOD = 'node with a period';

async function serveNode(period) {
  const tokens = { token: TOKEN, peerToken: PEER_TOKEN };
  const own = { ...tokens, period, transport: createMemoryTransport(), log };
  return serveTestNode(NODE, await withReadyState({ ...readNodeOptions(NODE), port: 0, ...own }));
}

const SERVERS = {
  node: () => serveNode(),
  [WITH_PERIOD]: () => serveNode('1h'),
  async host() {
    const ports = { host: '127.0.0.1', port: 0, peerPort: 0 };
    const host = await serveHost({ ...ports, token: TOKEN, version: '1', allowOrigins: [], log });
    // Watch and Explain need a round.
    const driver = driverOf([host], settings(), TOKEN);
    await driver.configure();
    await driver.reset(1);
    await driver.runRounds(1);
    return host;
  },
};

/** Other methods get an empty message. */
const MESSAGES = {
  'gossip.v1.EntryService/Put': { key: 'k', value: 'v' },
  'gossip.v1.EntryService/Get': { key: 'k' },
  'gossip.v1.EntryService/InspectEntry': { key: 'k' },
  'gossip.v1.EntryService/Delete': { key: 'k' },
  'gossip.v1.NeighborService/Exchange': { name: 'sim-g0-n2', value: 1 },
  'gossip.v1.NewsService/OfferValue': { value: 1 },
  'gossip.v1.NodeService/ConfigureNode': { seed: 1n },
  'gossip.v1.StepService/TakeSteps': { step: Step.GOSSIP },
  'grpc.health.v1.Health/Watch': { service: 'grpc.health.v1.Health' },
};
/** These methods take more than 64 KiB. */
const LARGE = /HostService\/(Configure|Reset|PlayEach)$|EntryService\/(Put|Write)/;
/** These methods refuse an empty message. */
const REFUSING = /HostService\/(Configure|Reset|Play)/;

const PROTOCOLS = ['gRPC', 'gRPC-web', 'Connect'];

const MALFORMED = Uint8Array.of(8);
const withFlags = (flags, frame) => frame.fill(flags, 0, 1);
const compressed = (encoding, bytes) => ({
  encoding,
  bare: bytes,
  framed: withFlags(1, toFrame(bytes)),
});
const plain = (bytes) => ({ bare: bytes, framed: toFrame(bytes) });

/**
 * Returns the requests for a method, each with its status. A request without `bare` is about frames, which Connect's
 * unary calls do not have.
 */
function listRequests(method, path) {
  const message = toBinary(method.input, create(method.input, MESSAGES[path]));
  const padding = new BinaryWriter().tag(999, WireType.LengthDelimited);
  const large = padding.bytes(new Uint8Array(MAX_SMALL_MESSAGE_BYTES)).raw(message).finish();
  const usual = REFUSING.test(path) ? 'InvalidArgument' : 'OK';
  const tooLarge = LARGE.test(path) ? usual : 'ResourceExhausted';
  const takesStream = ['bidi_streaming', 'client_streaming'].includes(method.methodKind);
  const good = plain(message);
  const idle = { timeout: SHORT_TIMEOUT_MS, staysOpen: true };
  // A watch is idle after its request has ended. A refusal would race with the deadline.
  const thenIdle = usual === 'OK' && {
    ...good,
    ...idle,
    staysOpen: method.methodKind !== 'server_streaming',
  };
  return [
    ['a message', good, usual],
    ['identity', { ...good, encoding: 'identity' }, usual],
    ['gzip', compressed('gzip', gzipSync(message)), usual],
    ['br', compressed('br', brotliCompressSync(message)), usual],
    ['deflate', compressed('deflate', deflateSync(message)), usual],
    ['deflate, unused', { framed: good.framed, encoding: 'deflate' }, usual],
    ['snappy, unused', { framed: good.framed, encoding: 'snappy' }, usual],
    ['snappy', compressed('snappy', MALFORMED), 'Unimplemented'],
    ['truncated gzip', compressed('gzip', gzipSync(message).subarray(0, 12)), 'InvalidArgument'],
    ['compressed without an encoding', { framed: withFlags(1, toFrame(message)) }, 'Internal'],
    ['unknown flags', { framed: withFlags(2, toFrame(message)) }, 'InvalidArgument'],
    ['no message', { framed: Buffer.alloc(0) }, takesStream ? 'OK' : 'Unimplemented'],
    ['half a prefix', { framed: Buffer.alloc(3) }, 'InvalidArgument'],
    ['only a prefix', { framed: toFrame(MALFORMED).subarray(0, 5) }, 'InvalidArgument'],
    ['malformed', plain(MALFORMED), 'InvalidArgument'],
    ['over 64 KiB', plain(large), tooLarge],
    ['over 64 KiB after deflate', compressed('deflate', deflateSync(large)), tooLarge],
    ['a distant deadline', { ...good, timeout: 3_600_000 }, usual],
    ['malformed, with a deadline', { ...plain(MALFORMED), timeout: 3_600_000 }, 'InvalidArgument'],
    ['an expired deadline', { ...good, timeout: 0 }, 'DeadlineExceeded'],
    ['an invalid deadline', { ...good, timeout: 'soon' }, 'InvalidArgument'],
    ['idle', { bare: MALFORMED, framed: Buffer.alloc(3), ...idle }, 'DeadlineExceeded'],
    ['a message, then idle', thenIdle || {}, 'DeadlineExceeded'],
    ['no token', { ...good, token: '' }, path.startsWith('grpc.') ? usual : 'Unauthenticated'],
  ];
}

/** Returns the methods that a server lists in its reflection. */
async function listMethods({ port }) {
  const transport = createGrpcTransport({ baseUrl: `http://127.0.0.1:${port}` });
  const { serverReflectionInfo } = createClient(ServerReflection, transport);
  async function ask(kind, value) {
    const requests = createAsyncIterable([{ messageRequest: { case: kind, value } }]);
    return (await Array.fromAsync(serverReflectionInfo(requests)))[0].messageResponse.value;
  }
  const methods = [];
  for (const { name } of (await ask('listServices', '')).service) {
    const { fileDescriptorProto } = await ask('fileContainingSymbol', name);
    const files = fileDescriptorProto.map((bytes) => fromBinary(FileDescriptorProtoSchema, bytes));
    const registry = createFileRegistry(files[0], (path) => files.find((f) => f.name === path));
    methods.push(...registry.getService(name).methods);
  }
  return methods;
}

function describeWire(protocol, { methodKind }) {
  const needsHttp2 = protocol === 'gRPC' || methodKind === 'bidi_streaming';
  if (protocol !== 'Connect')
    return {
      needsHttp2,
      type: protocol.toLowerCase(),
      body: 'framed',
      encoding: 'grpc-encoding',
      accepted: 'grpc-accept-encoding',
      timeout: (ms) => ({ 'grpc-timeout': `${ms}m` }),
    };
  const prefix = methodKind === 'unary' ? '' : 'connect-';
  return {
    needsHttp2,
    type: prefix ? 'connect+proto' : 'proto',
    body: prefix ? 'framed' : 'bare',
    encoding: `${prefix}content-encoding`,
    accepted: `${prefix}accept-encoding`,
    timeout: (ms) => ({ 'connect-timeout-ms': `${ms}` }),
  };
}

/**
 * Posts a body, over HTTP/1.1 if there is no session. Resolves to the headers and trailers of the response, and its
 * body up to where it `isEnough`.
 */
function post({ port, session, agent }, path, headers, body, staysOpen, isEnough) {
  return new Promise((resolve, reject) => {
    const response = { headers: {}, body: Buffer.alloc(0) };
    const request =
      session?.request({ ':method': 'POST', ':path': path, ...headers }) ??
      http.request({ host: '127.0.0.1', port, agent, method: 'POST', path, headers });
    function read(stream, received) {
      Object.assign(response.headers, received);
      stream.on('trailers', (trailers) => Object.assign(response.headers, trailers));
      stream.on('error', reject).on('end', () => {
        resolve(response);
        if (staysOpen) request.destroy();
      });
      stream.on('data', (piece) => {
        response.body = Buffer.concat([response.body, piece]);
        if (!isEnough(response.body)) return;
        resolve(response);
        request.destroy();
      });
    }
    request.on('error', reject).on('response', (head) => {
      if (session) read(request, head);
      else read(head, { ...head.headers, ':status': head.statusCode });
    });
    if (staysOpen) request.write(body);
    else request.end(body);
  });
}

function readStatus({ type }, { headers, body }) {
  const text = body.toString('latin1');
  if (type === 'proto' && headers[':status'] === 200) return 'OK';
  if (type.startsWith('grpc')) {
    const code = headers['grpc-status'] ?? /grpc-status: (\d+)/.exec(text)?.[1];
    if (code !== undefined) return Code[code] ?? 'OK';
  } else {
    const code = /"code":"(\w+)"/.exec(text)?.[1];
    if (code !== undefined) return Code[codeFromString(code)];
    if (text.endsWith('\x02\0\0\0\x02{}')) return 'OK';
  }
  return `HTTP ${headers[':status']} without a status`;
}

async function call(connection, wire, method, path, request) {
  const { encoding, timeout, token = TOKEN, staysOpen } = request;
  const headers = {
    'content-type': `application/${wire.type}`,
    [wire.accepted]: 'identity',
    ...(token && { 'gossip-token': token, 'gossip-peer-token': PEER_TOKEN }),
    ...(encoding && { [wire.encoding]: encoding }),
    ...(timeout !== undefined && wire.timeout(timeout)),
  };
  // A watch lasts until its deadline, so its first message counts as success unless that is near.
  const isEndless = method.methodKind === 'server_streaming' && timeout !== SHORT_TIMEOUT_MS;
  const isWatching = (body) => isEndless && body[0] === 0;
  const body = request[wire.body];
  const route = wire.needsHttp2 ? connection : { ...connection, session: undefined };
  const response = await post(route, `/${path}`, headers, body, staysOpen, isWatching);
  const status = isWatching(response.body) ? 'OK' : readStatus(wire, response);
  const isExplained = encoding !== 'snappy' || /deflate/.test(response.headers[wire.accepted]);
  return isExplained ? status : `${status} without ${wire.accepted}`;
}

/** Makes the calls of one protocol to a server of its own. Returns the status of each, and the expected one. */
async function callAll(name, protocol) {
  const stopped = [];
  async function connect() {
    const server = await SERVERS[name]();
    const { port } = server;
    const session = http2.connect(`http://127.0.0.1:${port}`);
    const agent = new http.Agent({ keepAlive: true });
    function close() {
      session.destroy();
      agent.destroy();
      stopped.push(server.stop(0));
    }
    return { port, session, agent, close };
  }
  const results = [];
  let connection = await connect();
  try {
    for (const method of await listMethods(connection)) {
      const path = `${method.parent.typeName}/${method.name}`;
      if (ENTRIES.test(path) !== (name === WITH_PERIOD)) continue;
      const wire = describeWire(protocol, method);
      for (const [name, request, expected] of listRequests(method, path)) {
        if (request[wire.body] === undefined) continue;
        const what = `${path}, ${name}, ${protocol}`;
        const status = await within(what, call(connection, wire, method, path, request));
        results.push({ what, status, expected });
        if (!method.name.startsWith('Stop') || !status.startsWith('OK')) continue;
        connection.close();
        connection = await connect();
      }
    }
  } finally {
    connection.close();
    await Promise.all(stopped);
  }
  return results;
}

for (const name of Object.keys(SERVERS)) {
  test(`${name}: each method has the same status in gRPC, gRPC-web and Connect`, async () => {
    const results = (await Promise.all(PROTOCOLS.map((each) => callAll(name, each)))).flat();
    const wrong = results
      .filter(({ status, expected }) => status !== expected)
      .map(({ what, status }) => `${what}: ${status}`);
    assert.equal(wrong, []);
  });
}

test.run();
