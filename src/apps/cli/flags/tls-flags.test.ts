import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { makeCertificates } from '../../../server/tls/make-certificates.ts';
import { gossip } from '../command.fixture.ts';

const folder = mkdtempSync(join(tmpdir(), 'gossip-tls-'));
test.after(() => rmSync(folder, { recursive: true }));

/** Writes a file and returns its path. */
function fileOf(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

test('rejects invalid certificate and key files, and names the flag', async () => {
  const hour = 3_600_000;
  const { host, runner } = await makeCertificates(new Date(Date.now() + hour));
  const late = await makeCertificates(new Date(Date.now() - 1000));
  const cert = fileOf('host.pem', host.cert);
  const key = fileOf('host-key.pem', host.key);
  const ca = fileOf('ca.pem', host.ca);
  const other = fileOf('other-key.pem', runner.key);
  const old = fileOf('old.pem', late.host.cert);
  const text = fileOf('text.pem', 'hello');
  const cases: [cert: string, key: string, ca: string, said: RegExp][] = [
    [join(folder, 'none.pem'), key, ca, /--tls-cert: .*none\.pem/],
    [cert, folder, ca, /--tls-key: /],
    [text, key, ca, /--tls-cert .*text\.pem has no certificate: it must be a PEM file/],
    [cert, cert, ca, /--tls-key .*host\.pem has no private key: it must be a PEM file/],
    [cert, key, text, /--tls-ca .*text\.pem has no certificate/],
    [
      cert,
      other,
      ca,
      /--tls-key .*other-key\.pem is not the key of .*host\.pem: pass a certificate/,
    ],
    [old, key, ca, /--tls-cert .*old\.pem expired at .*: repeat the command that made it/],
  ];
  for (const [cert, key, ca, said] of cases) {
    const files = ['--tls-cert', cert, '--tls-key', key, '--tls-ca', ca];
    const { code, stderr } = await gossip('inspect', '127.0.0.1:1', ...files);
    assert.match(stderr, said);
    assert.is(code, 2);
  }
  const half = await gossip('host', '--tls-cert', cert, '--tls-key', key);
  assert.match(half.stderr, '--tls-cert, --tls-key and --tls-ca must be given together');
});

test('sends a token over an unencrypted network only with --insecure', async () => {
  const { GOSSIP_TOKEN } = process.env;
  process.env.GOSSIP_TOKEN = 'the-token-of-this-test';
  const commands = [
    ['host', '--host', '192.0.2.1'],
    ['inspect', '192.0.2.1:1'],
    ['runner', 'x.txt', '--hosts', '127.0.0.1:1,192.0.2.1:1'],
    ['serve', '--allow-start', '--host', '192.0.2.1'],
  ];
  try {
    for (const command of commands) {
      const { code, stderr } = await gossip(...command);
      assert.match(
        stderr,
        /GOSSIP_TOKEN would cross the network unencrypted \(192\.0\.2\.1\): use/,
      );
      assert.is(code, 2);
    }
    const { stderr } = await gossip('host', '--host', '192.0.2.1', '--insecure');
    assert.match(stderr, 'traffic at 192.0.2.1 is not encrypted');
    assert.match(stderr, 'cannot listen on 192.0.2.1');
  } finally {
    if (GOSSIP_TOKEN === undefined) delete process.env.GOSSIP_TOKEN;
    else process.env.GOSSIP_TOKEN = GOSSIP_TOKEN;
  }
});

test.run();
