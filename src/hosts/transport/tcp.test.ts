import { networkInterfaces } from 'node:os';
import { connect } from 'node:tls';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GossipError } from '../../base/errors/errors.ts';
import { parseAddress } from '../../server/address.ts';
import { findFreePorts } from '../../server/free-port.fixture.ts';
import type { Credentials } from '../../server/tls/credentials.ts';
import { makeCertificates } from '../../server/tls/make-certificates.ts';
import { within } from '../../server/within.fixture.ts';
import { writeHello, writeRequest } from './frames.ts';
import { ending, request } from './request.fixture.ts';
import { bytesOf, callAsStranger } from './stranger.fixture.ts';
import { type CreateTcp, tcpTest } from './tcp.fixture.ts';
import { createTcp } from './tcp.ts';
import { transportConformance } from './transport.conformance.ts';

/** Over a socket, no answer can arrive before `send` has returned. */
const CHAINED = 1000;

/** Returns the settings of a transport at an address, whose deadlines a slow machine does not reach. */
const at = (address?: string) => ({
  listen: address === undefined ? undefined : parseAddress(address),
  deadline: 120_000,
  limits: { handshake: 120_000 },
});

transportConformance('tcp', () => (address) => createTcp(at(address)), CHAINED);

const { host: credentials } = await makeCertificates(new Date(Date.now() + 3_600_000));
transportConformance('tls', () => (address) => createTcp({ ...at(address), credentials }), CHAINED);

async function listenError(create: CreateTcp, host: string, port: number): Promise<GossipError> {
  const transport = create({ listen: { host, port } });
  const listening = transport.listen(() => ({ value: 0 }));
  try {
    await within(`listening on ${host}`, listening);
  } catch (error) {
    assert.instance(error, GossipError);
    assert.is((error as GossipError).code, 'input');
    return error as GossipError;
  }
  throw new Error(`it listens on ${host}:${port}`);
}

tcpTest('reports a port that is in use', async (create) => {
  const first = create();
  const address = await first.listen(() => ({ value: 0 }));
  const { host, port } = parseAddress(address);
  const { message } = await listenError(create, host, port);
  assert.is(
    message,
    `cannot listen on ${host}, port ${port}: the port is in use by this process, for "peerPort"; choose another port ("peerPort")`,
  );
});

tcpTest('reports an address of another machine and an unknown name', async (create) => {
  assert.match(
    (await listenError(create, '192.0.2.1', 0)).message,
    /192\.0\.2\.1, port 0: the address does not belong to this machine/,
  );
  assert.match(
    (await listenError(create, 'no-such-host.invalid', 0)).message,
    /the name does not resolve/,
  );
});

tcpTest('a peer whose name does not resolve is unreachable and can be retried', async (create) => {
  const initiator = create();
  assert.is(await ending(initiator, 'no-such-host.invalid:80'), 'unreachable');
  assert.is(await ending(initiator, 'localhost:99999'), 'unreachable!');
});

tcpTest('supports names and IPv6 addresses', async (create) => {
  const hosts = ['localhost', '0.0.0.0'];
  const addresses = Object.values(networkInterfaces()).flat();
  if (addresses.some((each) => each?.address === '::1')) hosts.push('::1', '::');
  for (const host of hosts) {
    const partner = create({ listen: { host, port: 0 } });
    const initiator = create();
    const peer = await partner.listen(({ value }) => ({ value }));
    assert.is(await ending(initiator, peer, { value: 7 }), 7, peer);
  }
});

tcpTest('uses one connection per peer and counts its bytes on both sides', async (create) => {
  const partner = create();
  const initiator = create();
  const peer = await partner.listen(({ value }) => ({ value }));
  const many = Array.from({ length: 500 }, (_, i) => ending(initiator, peer, { initiator: i }));
  await Promise.all(many);
  await ending(initiator, peer, { round: 2 });
  const { sentBytes, receivedBytes, connections } = initiator.traffic;
  assert.is(connections, 1);
  assert.ok(sentBytes > 501 * 20 && sentBytes < 501 * 60, `${sentBytes} bytes sent`);
  assert.ok(receivedBytes > 501 * 4 && receivedBytes < 501 * 30, `${receivedBytes} bytes received`);
  const { sentBytes: back, receivedBytes: forth } = partner.traffic;
  assert.equal([back, forth], [receivedBytes, sentBytes]);
});

tcpTest('exchanges work again after a lost connection', async (create) => {
  const partner = create();
  const initiator = create();
  const peer = await partner.listen(({ value }) => ({ value }));
  for (let i = 0; i < 50; i++) {
    const ends = [1, 2, 3].map((value) => ending(initiator, peer, { initiator: value, value }));
    initiator.disconnect(peer);
    assert.equal(await Promise.all(ends), ['closed', 'closed', 'closed']);
    assert.is(await ending(initiator, peer, { value: 4 }), 4);
  }
});

tcpTest(
  'an exchange that starts in the callback of a lost one uses a new connection',
  async (create) => {
    const partner = create();
    const initiator = create();
    const peer = await partner.listen(({ value }) => ({ value }));
    const ended = new Promise((resolve) => {
      initiator.send(peer, request(), () => initiator.send(peer, request({ value: 5 }), resolve));
    });
    initiator.disconnect(peer);
    assert.equal(await within('the second exchange', ended), { value: 5 });
  },
);

tcpTest('closing leaves no open socket', async (create) => {
  // The system could give a port that it chose to another process, as soon as the host closes.
  const hosts = (await findFreePorts(4)).map((port) =>
    create({ listen: { host: '127.0.0.1', port } }),
  );
  const peers = await Promise.all(hosts.map((host) => host.listen(({ value }) => ({ value }))));
  await Promise.all(hosts.flatMap((host) => peers.map((peer) => ending(host, peer))));
  await within('closing', Promise.all(hosts.map((host) => host.close())));
  for (const peer of peers) {
    const { host, port } = parseAddress(peer);
    const again = create({ listen: { host, port } });
    assert.is(await again.listen(() => ({ value: 0 })), peer);
    await again.close();
  }
});

test.run();

const soon = new Date(Date.now() + 3_600_000);
const [{ host, runner }, stranger, late] = await Promise.all([
  makeCertificates(soon),
  makeCertificates(soon),
  makeCertificates(new Date(Date.now() - 1000)),
]);

tcpTest('accepts values only from peers with the certificate of a host', async (create) => {
  const values: number[] = [];
  const address = await create({ credentials: host }).listen(({ value }) => {
    values.push(value);
    return { value };
  });
  const bytes = bytesOf((frames) => {
    writeHello(frames, '');
    writeRequest(frames, 1, request({ value: -1 }));
  });
  const shown: Partial<Credentials>[] = [runner, stranger.host, late.host, {}];
  for (const credentials of shown) {
    const caller = { ...parseAddress(address), ...credentials, rejectUnauthorized: false };
    const socket = connect(caller).on('error', () => {});
    const answers: Buffer[] = [];
    socket.on('data', (chunk) => answers.push(chunk)).write(bytes);
    await within('the host closes', new Promise((resolve) => socket.once('close', resolve)));
    assert.equal(answers, []);
  }
  const { socket, closed } = await callAsStranger(address);
  socket.write(bytes);
  // At most a TLS alert.
  assert.ok((await within('the host closes', closed)).length < 10);
  assert.is(await ending(create({ credentials: host }), address, { value: 5 }), 5);
  assert.equal(values, [5]);
});

tcpTest('sends values only to peers with the certificate of a host', async (create) => {
  const values: number[] = [];
  for (const credentials of [runner, stranger.host, late.host, undefined]) {
    const partner = create({ credentials });
    const address = await partner.listen(({ value }) => {
      values.push(value);
      return { value };
    });
    const end = await ending(create({ credentials: host }), address);
    assert.match(String(end), /^(unreachable|closed)$/);
  }
  assert.equal(values, []);
});

tcpTest('unfinished handshakes do not block other peers', async (create) => {
  const address = await create({ credentials: host }).listen(({ value }) => ({ value }));
  const strangers = await Promise.all(Array.from({ length: 1100 }, () => callAsStranger(address)));
  let open = strangers.length;
  for (const { closed } of strangers) closed.then(() => open--);
  assert.is(await ending(create({ credentials: host }), address, { value: 3 }), 3);
  while (open > 1024) await new Promise((resolve) => setTimeout(resolve, 5));
  for (const { socket } of strangers) socket.destroy();
});

test.run();
