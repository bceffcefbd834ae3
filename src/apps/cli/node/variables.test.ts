import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { variablesPage } from '../../../kubernetes/runner-pod/variables-page.ts';
import { servePages, textPage } from '../../../server/http/index.ts';
import { makeCertificates } from '../../../server/tls/make-certificates.ts';
import { timedTest } from '../../../server/within.fixture.ts';
import { inFolder } from '../command.fixture.ts';
import { readVariables } from './variables.ts';

timedTest(
  'a pod waits for its variables, needs the token, and takes no code from the runner',
  async () => {
    const nodes = [
      { HOSTNAME: 'a' },
      { HOSTNAME: 'b', STRATEGY_DIR: '/x', REQUIRE_TOKEN: 'False' },
    ];
    let requests = 0;
    const pages = {
      '/variables': (request) =>
        variablesPage(request, 'secret', requests++ === 0 ? null : [nodes]),
    };
    const { port, close } = await servePages(pages, { host: '127.0.0.1', port: 0 });
    const read = (index, kind = 'node') =>
      readVariables(
        `http://127.0.0.1:${port}/variables?${kind}=${index}`,
        {},
        new AbortController().signal,
      );
    try {
      process.env.GOSSIP_TOKEN = 'secret';
      const [{ HOSTNAME, STRATEGY_DIR, REQUIRE_TOKEN }] = await read(1);
      assert.equal(
        [HOSTNAME, STRATEGY_DIR, REQUIRE_TOKEN, requests],
        ['b', undefined, undefined, 2],
      );
      assert.equal(await read(0, 'pod'), [...(await read(0)), ...(await read(1))]);
      assert.match(await read(1, 'pod').catch(String), 'answers 404');
      assert.match(await read(2).catch(String), 'answers 404');
      process.env.GOSSIP_TOKEN = 'other';
      assert.match(await read(1).catch(String), 'answers 401');
    } finally {
      delete process.env.GOSSIP_TOKEN;
      await close();
    }
  },
);

test('the environment adds the zone, unless the file has one', () =>
  inFolder({ 'a.env': 'HOSTNAME=a', 'b.env': 'ZONE=west' }, async (folder) => {
    const read = async (file) =>
      (await readVariables(join(folder, file), {}, new AbortController().signal))[0].ZONE;
    process.env.ZONE = 'east';
    try {
      assert.equal([await read('a.env'), await read('b.env')], ['east', 'west']);
    } finally {
      delete process.env.ZONE;
    }
  }));

timedTest('with TLS, a pod asks only a server that has the certificate of the runner', async () => {
  const certificates = await makeCertificates(new Date(Date.now() + 3_600_000), ['127.0.0.1']);
  const pages = { '/': () => textPage('HOSTNAME=a') };
  async function readFrom(role, signal) {
    const address = { host: '127.0.0.1', port: 0 };
    const { port, close } = await servePages(pages, address, certificates[role]);
    return readVariables(`https://127.0.0.1:${port}`, {}, signal, certificates.host).finally(close);
  }
  assert.is((await readFrom('runner', new AbortController().signal))[0].HOSTNAME, 'a');
  assert.match(await readFrom('host', AbortSignal.timeout(500)).catch(String), 'AbortError');
});

test('the environment adds the accepted token to a file', () =>
  inFolder({ 'a.env': 'HOSTNAME=a' }, async (folder) => {
    process.env.ACCEPTED_PEER_TOKEN = 'next';
    const read = readVariables(join(folder, 'a.env'), {}, new AbortController().signal);
    const [variables] = await read.finally(() => delete process.env.ACCEPTED_PEER_TOKEN);
    assert.is(variables.ACCEPTED_PEER_TOKEN, 'next');
  }));

test.run();
