import { connect } from 'node:tls';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { Credentials } from '../tls/index.ts';
import { makeCertificates } from '../tls/make-certificates.ts';
import { parseAddress } from './address.ts';
import { writeHello, writeRequest } from './frame.ts';
import { ending, request } from './request.fixture.ts';
import { bytesOf, callAsStranger } from './stranger.fixture.ts';
import { tcpTest } from './tcp.fixture.ts';
import { within } from './within.fixture.ts';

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
