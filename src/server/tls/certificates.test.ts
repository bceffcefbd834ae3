import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { connect, createServer, type TLSSocket } from 'node:tls';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { type Credentials, hasPeerRole, ROLE_NAMES } from './credentials.ts';
import { makeCertificates } from './make-certificates.ts';

const tomorrow = new Date(Date.now() + 86_400_000);

/** Connects by address with credentials on both ends, and returns what the server knows of its caller. */
async function meet(server: Credentials, caller: Partial<Credentials>): Promise<TLSSocket> {
  const listening = createServer({ ...server, requestCert: true, rejectUnauthorized: false });
  listening.listen(0, '127.0.0.1');
  await once(listening, 'listening');
  const { port } = listening.address() as AddressInfo;
  const socket = connect({ host: '127.0.0.1', port, ...caller, servername: ROLE_NAMES.host });
  try {
    const met = once(listening, 'secureConnection');
    met.catch(() => {});
    await once(socket, 'secureConnect');
    return (await met)[0];
  } finally {
    socket.destroy();
    listening.close();
  }
}

test("a runner and a host of one simulation recognize each other's roles", async () => {
  const { runner, host } = await makeCertificates(tomorrow);
  const caller = await meet(host, runner);
  assert.ok(hasPeerRole(caller, 'runner'));
  assert.not(hasPeerRole(caller, 'host'));
});

test('a file with two authorities trusts both, as a gradual renewal needs', async () => {
  const sets = await Promise.all([makeCertificates(tomorrow), makeCertificates(tomorrow)]);
  const ca = sets.map(({ host }) => host.ca).join('');
  for (const { host } of sets) {
    for (const { runner } of sets)
      assert.ok(hasPeerRole(await meet({ ...host, ca }, { ...runner, ca }), 'runner'));
  }
});

test('a host recognizes no role without a certificate of its authority', async () => {
  const [{ host }, { runner: stranger }] = await Promise.all([
    makeCertificates(tomorrow),
    makeCertificates(tomorrow),
  ]);
  assert.not(hasPeerRole(await meet(host, { ...stranger, ca: host.ca }), 'runner'));
  assert.not(hasPeerRole(await meet(host, { ca: host.ca }), 'runner'));
});

test('a caller refuses hosts of another authority, runners, and expired certificates', async () => {
  const { runner } = await makeCertificates(tomorrow);
  const other = await makeCertificates(tomorrow);
  const late = await makeCertificates(new Date(Date.now() - 1000));
  const refused = async (server: Credentials, caller: Credentials, reason: RegExp) => {
    const error = await meet(server, caller).then(
      () => null,
      (error) => error,
    );
    assert.match(String(error), reason);
  };
  await refused(other.host, runner, /certificate/i);
  await refused(runner, runner, /does not match/);
  await refused(late.host, late.runner, /certificate/i);
});

test.run();
