import { once } from 'node:events';
import { statSync } from 'node:fs';
import { connect, createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  filesBelow,
  gossip,
  inFolder,
  KARATE,
  startGossip,
} from '../../../src/apps/cli/command.fixture.ts';
import { findFreePorts } from '../../../src/server/free-port.fixture.ts';
import { timedTest, within } from '../../../src/server/within.fixture.ts';

const RUN = [KARATE, '--seed', '3', '--repetitions', '3', '--format', 'csv'];
/** A token of characters that HTTP/2 does not compress, so that it would be visible in the traffic. */
const TOKEN = '~'.repeat(32);
/** Address of the hosts. They are called at the same ports of 127.0.0.1, which forward to them. */
const HOSTS = '127.0.0.9';
const HOST = ['host', '--with-parent', '--host', HOSTS];

/** Forwards a port of 127.0.0.1 to the same port of HOSTS, and records the traffic. */
async function record(port: number): Promise<{ server: Server; bytes: Buffer[] }> {
  const bytes: Buffer[] = [];
  const server = createServer((socket) => {
    const on = connect(port, HOSTS);
    for (const side of [socket, on]) {
      side.on('data', (chunk) => bytes.push(chunk)).on('error', () => {});
      side.on('close', () => void [socket, on].map((each) => each.destroy()));
    }
    socket.pipe(on).pipe(socket);
  });
  server.listen(port, '127.0.0.1');
  await once(server, 'listening');
  return { server, bytes };
}

/** Runs on two processes. Returns the output, and the traffic from the runner and between the processes. */
async function runRecorded(hostFlags: string[], runnerFlags: string[], results: string) {
  // With port 0, a host could get a port that is free on HOSTS, but that a connection uses on 127.0.0.1.
  const ports = await findFreePorts(4);
  const hosts = [0, 2].map((first) =>
    startGossip(...HOST, `--port=${ports[first]}`, `--peer-port=${ports[first + 1]}`, ...hostFlags),
  );
  const lines = hosts.map(({ child }) => once(child.stdout!, 'data'));
  const servers: Server[] = [];
  try {
    const wires = { runner: [] as Buffer[][], peers: [] as Buffer[][] };
    const addresses: string[] = [];
    for (const [line] of await within('hosts say their ports', Promise.all(lines))) {
      const { port, peerAddress } = JSON.parse(String(line));
      const runner = await record(port);
      const peers = await record(Number(peerAddress.split(':')[1]));
      servers.push(runner.server, peers.server);
      wires.runner.push(runner.bytes);
      wires.peers.push(peers.bytes);
      addresses.push(`127.0.0.1:${port}`);
    }
    const where = ['--hosts', addresses.join(','), '--results', results, ...runnerFlags];
    const said = await gossip('runner', ...RUN, ...where);
    const inspected = await gossip('inspect', addresses[0], ...runnerFlags);
    assert.match(inspected.stdout, '17 of 34 nodes', inspected.stderr);
    const crossed = (wire: Buffer[][]) => Buffer.concat(wire.flat());
    return { said, runner: crossed(wires.runner), peers: crossed(wires.peers) };
  } finally {
    for (const { child } of hosts) child.stdin!.end();
    await Promise.all(hosts.map(({ ended }) => ended));
    for (const server of servers) server.close();
  }
}

timedTest('hosts with certificates give the same results as in memory, and encrypt the token', () =>
  inFolder({}, async (folder) => {
    const { GOSSIP_TOKEN } = process.env;
    process.env.GOSSIP_TOKEN = TOKEN;
    try {
      const made = await gossip('certificates', join(folder, 'certificates'));
      const [hostFlags, runnerFlags] = made.stdout
        .split('\n')
        .flatMap((line) => [/--tls-cert .*/.exec(line)?.[0].split(' ') ?? []])
        .filter(({ length }) => length > 0);
      const memory = await gossip('run', ...RUN, '--results', join(folder, 'memory'));
      const secret = await runRecorded(hostFlags, runnerFlags, join(folder, 'secret'));
      assert.is(secret.said.code, 0, secret.said.stderr);
      assert.is(secret.said.stdout, memory.stdout);
      assert.ok(secret.runner.length > 5000 && secret.peers.length > 5000);
      assert.not(secret.runner.includes(TOKEN));
      assert.not(secret.peers.includes(TOKEN));
      const open = await runRecorded([], [], join(folder, 'open'));
      assert.is(open.said.stdout, memory.stdout, open.said.stderr);
      assert.ok(open.runner.includes(TOKEN));
      assert.not(open.peers.includes(TOKEN), 'hosts show each other what is their owner’s');
    } finally {
      if (GOSSIP_TOKEN === undefined) delete process.env.GOSSIP_TOKEN;
      else process.env.GOSSIP_TOKEN = GOSSIP_TOKEN;
    }
  }),
);

test('certificate files are only readable by their owner, and are not overwritten', () =>
  inFolder({ 'old/host.pem': 'of somebody' }, async (folder) => {
    const made = join(folder, 'made');
    assert.is((await gossip('certificates', made, '--days', '3')).code, 0);
    const files = filesBelow(made);
    assert.is(Object.keys(files).length, 5);
    for (const name of Object.keys(files))
      assert.is(statSync(join(made, name)).mode & 0o777, 0o600);
    for (const used of [made, join(folder, 'old')]) {
      const before = filesBelow(used);
      const { code, stderr } = await gossip('certificates', used);
      assert.is(code, 2);
      assert.match(stderr, /\.pem: this file exists and would be lost/);
      assert.equal(filesBelow(used), before);
    }
  }));

test.run();
