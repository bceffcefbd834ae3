/** Ends many gRPC connections of servers and clients on Deno, which crash without src/server/http/deno-http2.ts. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import http2 from 'node:http2';
import { connect, createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { connectNodeAdapter } from '@connectrpc/connect-node';
import { Client, credentials } from '@grpc/grpc-js';
import { HostService } from '../../../src/base/gen/gossip/v1/host_pb.ts';
import { PROTOCOL } from '../../../src/server/protocol.ts';
import { ROLE_NAMES } from '../../../src/server/tls/credentials.ts';
import { within } from '../../../src/server/within.fixture.ts';
import { DENO, startServer } from './entries.ts';

/** Makes glibc overwrite freed memory, so that a use after free crashes. */
const ALLOCATOR = { MALLOC_PERTURB_: '165', GLIBC_TUNABLES: 'glibc.malloc.tcache_count=0' };
/** An encoded HealthCheckResponse, in hex. */
export const SERVING = '0801';

/** Connections take turns at ending cleanly or with a reset, and with or without a call in flight. */
const endingOf = (index) => ({ isClean: index % 2 === 0, isBusy: index % 4 >= 2 });

async function listen(server) {
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return `127.0.0.1:${server.address().port}`;
}

/** Starts a program that answers each line of its input with a line. */
export function startDriven(program, args) {
  const env = { ...process.env, ...ALLOCATOR };
  const child = spawn(program, args, { env, stdio: ['pipe', 'pipe', 'inherit'] });
  const ended = once(child, 'close').then(([code, signal]) => signal ?? code);
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  // `ask` reports that the program has ended.
  child.stdin.on('error', () => {});
  return {
    async ask(line) {
      child.stdin.write(`${line}\n`);
      const { value } = await within(line, lines.next());
      return value ?? assert.fail(`the client ended with ${await ended}`);
    },
    stop: () => child.kill(),
  };
}

/** Returns grpc-js as a client for `checkServer`. */
export function grpcJs(security = credentials.createInsecure()) {
  return async (address, { isBusy }, authority) => {
    const client = new Client(address, security, {
      'grpc.enable_http_proxy': 0,
      'grpc.use_local_subchannel_pool': 1,
      // The web UI answers only to its own address, which is not the relay's.
      'grpc.default_authority': authority,
      'grpc.ssl_target_name_override': ROLE_NAMES.host,
    });
    const call = client.makeServerStreamRequest(
      `/grpc.health.v1.Health/${isBusy ? 'Watch' : 'Check'}`,
      () => Buffer.alloc(0),
      (bytes) => bytes.toString('hex'),
      {},
    );
    assert.deepEqual(await (isBusy ? once(call, 'data') : call.toArray()), [SERVING]);
    call.on('error', () => {});
    return () => {
      call.cancel();
      client.close();
    };
  };
}

/**
 * Checks that a server on Deno answers on `count` connections, and outlives them.
 *
 * @param command returns Deno's arguments for a port
 * @param open connects to an address, checks an answer, and returns a function that closes the client
 */
export async function checkServer(command, open, count) {
  const variables = { ...ALLOCATOR, HOSTNAME: 'a', NEIGHBORS: 'b=127.0.0.1:1' };
  const server = await startServer((port) => [DENO, ...command(port)], variables);
  // gRPC libraries cannot reset their connections, so a relay does that. It also shows that none is reused.
  const relayed = [];
  const relay = createServer({ noDelay: true }, (client) => {
    const socket = connect({ port: server.port, host: '127.0.0.1', noDelay: true });
    client.on('error', () => socket.end().resume());
    socket.on('error', () => {}).on('close', () => client.destroy());
    client.pipe(socket).pipe(client);
    client.on('close', () => socket.resume());
    relayed.push(socket);
  });
  const address = await listen(relay);
  try {
    // One more connection shows that the server has survived the last ending.
    for (let index = 0; index <= count; index++) {
      const ending = endingOf(index);
      const close = await within('an answer', open(address, ending, `127.0.0.1:${server.port}`));
      assert.equal(relayed.length, index + 1);
      const socket = relayed[index];
      if (!ending.isClean) socket.resetAndDestroy();
      await close();
      if (!socket.closed) await within('closing', new Promise((done) => socket.on('close', done)));
    }
  } catch (error) {
    const { code, said } = await server.stop();
    const end = server.child.signalCode ?? code;
    assert.fail(`connection ${relayed.length}: ${error}\nThe server ended with ${end}: ${said}`);
  } finally {
    relay.close();
    await server.stop();
  }
}

/** Checks that a client of client.ts gets an answer on `count` connections that the server then ends. */
export async function checkClient(name, count) {
  const sockets = [];
  const sessions = [];
  let ended = 0;
  function end() {
    if (endingOf(ended).isClean) sessions[ended].close();
    else sockets[ended].resetAndDestroy();
    ended++;
  }
  const routes = (router) =>
    router.service(HostService, {
      describe: () => ({ protocol: PROTOCOL, peerPort: sockets.length }),
      inspect() {
        end();
        return {};
      },
    });
  const server = http2.createServer(connectNodeAdapter({ routes }));
  server.on('connection', (socket) => sockets.push(socket));
  server.on('session', (session) => sessions.push(session));
  const client = startDriven(DENO, [
    'run',
    '-A',
    'e2e/node/deno/client.ts',
    name,
    await listen(server),
  ]);
  try {
    // One more connection shows that the client has survived the last ending.
    for (let index = 0; index <= count; index++) {
      assert.equal(await client.ask('connect'), `${index + 1}`);
      if (endingOf(index).isBusy) await client.ask('call');
      else end();
      assert.equal(ended, index + 1);
    }
  } catch (error) {
    assert.fail(`connection ${sockets.length}: ${error.message}`);
  } finally {
    client.stop();
    server.close();
  }
}
