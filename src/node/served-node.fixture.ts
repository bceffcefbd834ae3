import { spawn } from 'node:child_process';
import { connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { createClient } from '@connectrpc/connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import { test } from 'uvu';
import { Gossip } from '../base/gen/gossip/gossip_pb.ts';
import type { Address } from '../server/address.ts';
import { within } from '../server/within.fixture.ts';
import { createMemoryTransport } from '../transport/memory.ts';
import { createTcpClient } from '../transport/tcp/client.ts';
import { createTcpTransport } from '../transport/tcp/tcp.ts';
import type { PeerTransport } from '../transport/transport.ts';
import { readNodeOptions } from './environment.ts';
import type { GossipNode } from './node.ts';
import { createNodePlatform } from './node-platform.ts';
import { openNode } from './open-node.ts';
import type { NodeServiceOptions } from './options.ts';
import { type ServedNode, serveNode } from './serve-node.ts';
import { resolveOptions } from './settings.ts';

/** For tests: environment variables like those of the published operator. */
export const NODE: Readonly<Record<string, string>> = {
  HOSTNAME: 'sim-g0-n5',
  NEIGHBORS: 'sim-g0-n2,sim-g0-n7',
  ALGORITHM: 'default',
  REPETITIONS: '3',
  RANDOM_INITIALIZATION: 'False',
  NODE_VALUE: '50',
};

/** For tests: registers a test with a time limit, so that a test that hangs is reported by name. */
export function testInTime(what: string, body: () => Promise<void>): void {
  test(what, () => within(what, body()));
}

export type LoggedLines = { message: string; fields: Readonly<Record<string, unknown>> }[];

/** For tests: options of a node. `addressOf` finds neighbors that start later, on ports that are not known yet. */
export type TestOptions = Partial<NodeServiceOptions> & {
  readonly addressOf?: (name: string) => Address;
};

/** For tests: serves a node in this process, on free ports of 127.0.0.1. */
export function serveTestNode(
  variables: Readonly<Record<string, string>>,
  { addressOf, ...more }: TestOptions,
): Promise<ServedNode> {
  const options = {
    ...readNodeOptions(variables, more.log),
    port: 0,
    peerPort: 0,
    peerHost: '127.0.0.1',
    ...more,
  };
  const client = createTcpClient();
  const transport: PeerTransport | undefined = addressOf && {
    listen: createTcpTransport(resolveOptions(options)).listen,
    exchange: (name, message) => client.exchange(addressOf(name), message),
  };
  return serveNode({ transport, ...options }, '127.0.0.1');
}

/** For tests: serves a node in this process, and stops it afterwards. */
export async function withNode(
  variables: Readonly<Record<string, string>>,
  options: TestOptions,
  use: (node: ServedNode, url: string, lines: LoggedLines) => Promise<void>,
): Promise<void> {
  const lines: LoggedLines = [];
  const log = (message: string, fields = {}) => void lines.push({ message, fields });
  const node = await serveTestNode({ ...NODE, ...variables }, { log, ...options });
  try {
    await use(node, `http://127.0.0.1:${node.port}`, lines);
  } finally {
    await node.stop();
  }
}

/** For tests: creates a client like that of the published runner. */
export function runnerOf(url: string) {
  return createClient(Gossip, createGrpcTransport({ baseUrl: url }));
}

/** For tests: sends bytes like a peer, in one write each, and returns the whole reply. Null ends the writing. */
export function sendRaw(port: number, ...writes: readonly (string | null)[]): Promise<string> {
  return new Promise((resolve, reject) => {
    let answer = '';
    const socket = connect({ port, host: '127.0.0.1', noDelay: true }, async () => {
      for (const text of writes) {
        if (text === null) return void socket.end();
        socket.write(text);
        // A node in this process needs turns of the event loop to accept and to read, however long each takes.
        for (let turn = 0; writes.length > 1 && turn < 6; turn++) await sleep(5);
      }
    });
    socket.on('data', (bytes) => (answer += bytes.toString('latin1')));
    socket.on('error', (error: NodeJS.ErrnoException) =>
      error.code === 'ECONNRESET' || error.code === 'EPIPE' ? resolve(answer) : reject(error),
    );
    socket.on('close', () => resolve(answer));
  });
}

/** For tests: starts a neighbor that answers the first bytes of each connection with `answer`, and closes it. */
export async function withPeer(
  answer: (bytes: Buffer) => Promise<string | null> | string | null,
  use: (address: { host: string; port: number }, received: Buffer[]) => Promise<void>,
): Promise<void> {
  const received: Buffer[] = [];
  const server = createServer((socket) => {
    socket.on('error', () => {});
    socket.once('data', async (bytes) => {
      received.push(bytes);
      const text = await answer(bytes);
      if (text === null) socket.destroy();
      else socket.end(text);
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  try {
    await use({ host: '127.0.0.1', port }, received);
  } finally {
    server.close();
  }
}

/** For tests: starts `gossip node` in a separate process, on the same runtime as the tests. */
export function startNode(variables: Readonly<Record<string, string>>, ...flags: string[]) {
  const program = fileURLToPath(new URL('../../bin/gossip.js', import.meta.url));
  const runtime = 'Deno' in globalThis ? ['run', '-A'] : [];
  const { ALGORITHM, NEIGHBORS, HOSTNAME, GOSSIP_TOKEN, ...others } = process.env;
  const child = spawn(process.execPath, [...runtime, program, 'node', ...flags], {
    env: { ...others, ...variables },
  });
  let said = '';
  child.stdout.on('data', (chunk) => (said += chunk));
  const listening = new Promise<{ port: number; peerPort: number }>((resolve) => {
    child.stderr.on('data', (chunk) => {
      said += chunk;
      const line = said.split('\n').find((line) => line.includes('"message":"listening"'));
      if (line !== undefined) resolve(JSON.parse(line));
    });
  });
  const ended = new Promise<{ code: number | null; said: string }>((resolve) =>
    child.on('close', (code) => resolve({ code, said })),
  );
  return { child, listening, ended };
}

/** For tests: creates the state of the node that the variables describe, without a server. */
export async function createTestNode(
  variables: Readonly<Record<string, string | undefined>>,
): Promise<GossipNode> {
  const options = { ...readNodeOptions(variables), transport: createMemoryTransport(), log() {} };
  return (await openNode(resolveOptions(options), createNodePlatform())).controller.node;
}
