import { X509Certificate } from 'node:crypto';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parseEndpoint } from '../endpoint.ts';
import { createClientTlsOptions } from './client-options.ts';
import { makeCertificates } from './make-certificates.ts';

test('the role of a host replaces its name only for a caller with credentials', async () => {
  const { host, runner } = await makeCertificates(new Date(Date.now() + 60_000), ['a.test']);
  for (const [address, credentials, server, isAccepted] of [
    ['https://a.test', undefined, runner, true],
    ['https://b.test', undefined, host, false],
    ['https://b.test', runner, host, true],
    ['https://b.test', runner, runner, false],
    ['a.test:1', runner, runner, false],
  ]) {
    const { checkServerIdentity } = createClientTlsOptions(parseEndpoint(address), credentials);
    const error = checkServerIdentity('', new X509Certificate(server.cert).toLegacyObject());
    assert.is(error === undefined, isAccepted, address);
  }
});

test.run();
