import { get } from 'node:https';
import { type Client, Code, ConnectError, createClient } from '@connectrpc/connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { HostService } from '../../base/gen/gossip/v1/host_pb.ts';
import type { Credentials } from '../../server/tls/credentials.ts';
import { makeCertificates } from '../../server/tls/make-certificates.ts';
import { timedTest } from '../../server/within.fixture.ts';
import { driverOf, settings, withHosts } from './host.fixture.ts';

const soon = new Date(Date.now() + 3_600_000);
const [{ host, runner }, stranger, late] = await Promise.all([
  makeCertificates(soon),
  makeCertificates(soon),
  makeCertificates(new Date(Date.now() - 1000)),
]);

/** Calls a host over TLS with these credentials. */
function callerOf(port: number, shown: Partial<Credentials>): Client<typeof HostService> {
  const nodeOptions = { ...shown, ca: host.ca, checkServerIdentity: () => undefined };
  const baseUrl = `https://127.0.0.1:${port}`;
  return createClient(
    HostService,
    createGrpcTransport({ baseUrl, nodeOptions, defaultTimeoutMs: 120_000 }),
  );
}

/** Returns the status of a page for a request without a certificate. */
function statusOf(port: number, path: string): Promise<number | undefined> {
  return new Promise((resolve, reject) => {
    get({ host: '127.0.0.1', port, path, agent: false, rejectUnauthorized: false }, (response) => {
      response.resume();
      resolve(response.statusCode);
    }).on('error', reject);
  });
}

timedTest('only callers with the certificate of a runner can control or inspect a host', () =>
  withHosts(
    1,
    async (hosts) => {
      const [{ port }] = hosts;
      const [request] = driverOf(hosts, settings()).requests;
      const others: Partial<Credentials>[] = [host, stranger.runner, late.runner, {}];
      for (const shown of others) {
        const caller = callerOf(port, shown);
        for (const call of [
          () => caller.configure(request),
          () => caller.stop({}),
          () => caller.inspect({}),
        ]) {
          const error = await call().then(
            () => null,
            (error) => error,
          );
          assert.is(ConnectError.from(error).code, Code.PermissionDenied, String(error));
        }
      }
      assert.is(await statusOf(port, '/healthz'), 200);
      assert.is(await statusOf(port, '/metrics'), 403);
      const owner = callerOf(port, runner);
      await owner.configure(request);
      assert.is((await owner.describe({})).epoch, 1n);
    },
    { credentials: host },
  ),
);

test.run();
