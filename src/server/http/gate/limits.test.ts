import { request } from 'node:http';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { callJson, LARGEST, testCluster } from '../../../node/cluster.fixture.ts';
import { MAX_SEALED_BYTES } from '../../../transport/transport.ts';
import { until } from '../../within.fixture.ts';

const PUT = '/gossip.v1.EntryService/Put';
const HEADERS = { 'content-type': 'application/json', 'gossip-token': 'secret' };
/** Their bytes beyond 64 KiB each exceed the budget of 32 MiB. */
const UNFINISHED = Array(80).fill(new Uint8Array(MAX_SEALED_BYTES));

/** Each sends bytes without ending the message, calls `onAnswer` if it is refused, and returns a function that ends it. */
const SENDERS = {
  serve({ port }, bytes, onAnswer) {
    const options = { host: '127.0.0.1', port, path: PUT, method: 'POST', headers: HEADERS };
    const call = request({ ...options, agent: false }, onAnswer).on('error', () => {});
    call.write(bytes);
    return () => call.destroy();
  },
  embed({ fetch }, bytes, onAnswer) {
    const { readable, writable } = new TransformStream();
    const writer = writable.getWriter();
    const init = { method: 'POST', headers: HEADERS, body: readable, duplex: 'half' };
    fetch(new Request(`http://a${PUT}`, init)).then(onAnswer);
    writer.write(bytes).catch(() => {});
    return () => writer.close().catch(() => {});
  },
};

const call = (node, method, message) =>
  callJson(node, `v1.EntryService/${method}`, message, HEADERS);

for (const [start, send] of Object.entries(SENDERS)) {
  testCluster(`${start}: only the methods that carry values take over 64 KiB`, async (cluster) => {
    const node = await cluster[start]('a', { token: 'secret' });
    const padded = (bytes) => ({ padding: 'x'.repeat(bytes) });
    const { message } = await call(node, 'Put', padded(MAX_SEALED_BYTES - 100));
    assert.match(message, '"padding" is unknown');
    assert.is((await call(node, 'Put', padded(MAX_SEALED_BYTES))).code, 'resource_exhausted');
    assert.is((await call(node, 'Get', padded(LARGEST.length))).code, 'resource_exhausted');
  });

  testCluster(`${start}: larger messages share a budget, and small ones pass`, async (cluster) => {
    const node = await cluster[start]('a', { token: 'secret' });
    const refused = Promise.withResolvers();
    const ends = UNFINISHED.map((bytes) => send(node, bytes, refused.resolve));
    const { status, statusCode } = await refused.promise;
    assert.is(status ?? statusCode, start === 'serve' ? 429 : 503);
    assert.equal(await call(node, 'Put', { key: 'k', value: 'v' }), {});
    for (const end of ends) end();
    const large = { key: 'k', value: '\x01'.repeat(LARGEST.length) };
    const succeeds = () =>
      call(node, 'Put', large).then(
        ({ code }) => !code,
        () => false,
      );
    // Together, these exceed the budget too.
    for (let count = 0; count < 110; count++) await until(succeeds);
  });
}

test.run();
