import { X509Certificate } from 'node:crypto';
import { readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parseAllDocuments } from 'yaml';
import { filesBelow, gossip, inFolder } from '../command.fixture.ts';
import { daysAgo } from './days-ago.fixture.ts';

const PAIR = { 'pair.txt': 'a b\n' };
const SITES = ['--period', '1s', '--host-names', '{name}.example.org'];
const PODS = ['--nodes', '3', '--period', '1s', '--format', 'kubernetes'];

const readCertificate = (...path) => new X509Certificate(readFileSync(join(...path)));
const parseObjects = (text) => parseAllDocuments(text).map((document) => document.toJS());
const countYears = ({ validTo }) => (Date.parse(validTo) - Date.now()) / (365 * 86_400_000);

function configureSites(folder, ...flags) {
  const output = ['--format', 'env', '--output', folder];
  return gossip('configure', join(folder, 'pair.txt'), ...SITES, ...output, ...flags);
}

async function succeed(running) {
  const said = await running;
  assert.is(said.code, 0, said.stderr);
  return said;
}

test('each site has a certificate for its own name, and all printed commands use TLS', () =>
  inFolder(PAIR, async (folder) => {
    const { stdout } = await succeed(configureSites(folder, '--server-name', 'all.test,10.0.0.7'));
    const certificate = readCertificate(folder, 'node-a.pem');
    assert.ok(certificate.verify(readCertificate(folder, 'ca.pem').publicKey));
    for (const name of ['a.example.org', 'all.test', 'localhost'])
      assert.ok(certificate.checkHost(name), name);
    assert.ok(certificate.checkIP('10.0.0.7'));
    assert.not(certificate.checkHost('b.example.org'));
    assert.ok(countYears(certificate) > 2);
    assert.not.match(stdout, /--insecure|http:/);
    assert.match(stdout, /STATE_FILE=node-a.state gossip node .* --tls-cert .* --tls-key /);
    if (process.platform === 'win32') return;
    for (const file of ['ca.key', 'node-a.key'])
      assert.is(statSync(join(folder, file)).mode & 0o777, 0o600);
  }));

test('a renewal replaces the certificates of the sites, and nothing else', () =>
  inFolder(PAIR, async (folder) => {
    await succeed(daysAgo(800, () => configureSites(folder)));
    const before = filesBelow(folder);
    await succeed(configureSites(folder));
    const after = filesBelow(folder);
    assert.equal(
      Object.keys(after).filter((name) => after[name] !== before[name]),
      ['node-a.key', 'node-a.pem', 'node-b.key', 'node-b.pem'],
    );
    const certificate = readCertificate(folder, 'node-a.pem');
    assert.ok(certificate.verify(readCertificate(folder, 'ca.pem').publicKey));
    assert.ok(countYears(certificate) > 2);
  }));

test('a further name replaces a certificate, but not one of another authority without --force', () =>
  inFolder(PAIR, async (folder) => {
    await succeed(configureSites(folder));
    await succeed(configureSites(folder, '--server-name', 'all.test'));
    assert.ok(readCertificate(folder, 'node-b.pem').checkHost('all.test'));
    for (const file of ['ca.pem', 'ca.key']) rmSync(join(folder, file));
    const before = filesBelow(folder);
    assert.match((await configureSites(folder)).stderr, 'add --force');
    assert.equal(filesBelow(folder), before);
    await succeed(configureSites(folder, '--force'));
    const { publicKey } = readCertificate(folder, 'ca.pem');
    assert.ok(readCertificate(folder, 'node-a.pem').verify(publicKey));
  }));

test('never replaces an authority whose key is lost, damaged or of another certificate', () =>
  inFolder(PAIR, async (folder) => {
    await succeed(configureSites(folder));
    for (const key of ['damaged', readFileSync(join(folder, 'node-a.key')), null]) {
      if (key === null) rmSync(join(folder, 'ca.key'));
      else writeFileSync(join(folder, 'ca.key'), key);
      const before = filesBelow(folder);
      const { code, stderr } = await configureSites(folder, '--force');
      assert.match(stderr, 'restore them, or move both away');
      assert.is(code, 2);
      assert.equal(filesBelow(folder), before);
    }
  }));

test('JSON has the paths of the certificates', () =>
  inFolder(PAIR, async (folder) => {
    const file = join(folder, 'all.json');
    const flags = [...SITES, '--format', 'json', '--output', file];
    await succeed(gossip('configure', join(folder, 'pair.txt'), ...flags));
    const { ca, nodes } = JSON.parse(readFileSync(file, 'utf8'));
    assert.ok(readCertificate(nodes[1].cert).checkHost('b.example.org'));
    assert.ok(readCertificate(nodes[1].cert).verify(readCertificate(ca).publicKey));
    assert.is(nodes[1].key, join(folder, 'all.tls', 'node-b.key'));
  }));

test("pods serve a certificate for their Service's names, and get no key of the authority", () =>
  inFolder({}, async (folder) => {
    const flags = ['--name', 'web', '--namespace', 'shop', '--output', join(folder, 'all.yaml')];
    const { stderr } = await succeed(gossip('configure', ...PODS, ...flags));
    const certificate = readCertificate(folder, 'all.tls', 'node.pem');
    const names = 'web web.shop web.shop.svc web.shop.svc.cluster.local *.web-peers.shop.svc';
    // Deno's checkHost knows no wildcards.
    const listed = certificate.subjectAltName.split(', ');
    for (const name of [...names.split(' '), 'localhost'])
      assert.ok(listed.includes(`DNS:${name}`), name);
    assert.ok(certificate.checkIP('127.0.0.1'));
    const text = readFileSync(join(folder, 'all.yaml'), 'utf8');
    assert.not.match(text, /BEGIN|ca\.key/);
    assert.match(text, /kubectl --namespace shop create secret generic web-tls .*/.exec(stderr)[0]);
    const objects = parseObjects(text);
    assert.ok(objects.every(({ metadata }) => metadata.namespace === 'shop'));
    const { containers, volumes } = objects.at(-1).spec.template.spec;
    const [{ args, readinessProbe, livenessProbe }] = containers;
    assert.match(args.join(' '), /^node --tls-cert=\S+ --tls-key=\S+$/);
    assert.equal(volumes, [{ name: 'tls', secret: { secretName: 'web-tls' } }]);
    for (const { httpGet } of [readinessProbe, livenessProbe]) assert.is(httpGet.scheme, 'HTTPS');
  }));

test('if the objects are printed, their certificates are in the working folder', () =>
  inFolder({}, async (folder) => {
    const before = process.cwd();
    process.chdir(folder);
    try {
      const { stdout } = await succeed(gossip('configure', ...PODS));
      assert.is(parseObjects(stdout).at(-1).kind, 'StatefulSet');
      assert.ok(readCertificate('gossip.tls', 'node.pem').checkHost('gossip.default.svc'));
    } finally {
      process.chdir(before);
    }
  }));

test('--no-tls makes no certificates', () =>
  inFolder(PAIR, async (folder) => {
    const { stdout } = await succeed(configureSites(folder, '--no-tls'));
    assert.match(stdout, /gossip inspect .* --insecure/);
    await succeed(gossip('configure', ...PODS, '--no-tls', '--output', join(folder, 'all.yaml')));
    const files = filesBelow(folder);
    assert.not.match(Object.keys(files).join(), /\.pem|\.key/);
    assert.not.match(stdout + files['all.yaml'], /tls|https/i);
    const simulation = ['--nodes', '3', '--format', 'kubernetes', '--no-tls'];
    assert.match((await succeed(gossip('configure', ...simulation))).stdout, 'tls: false');
  }));

test('refuses flags for certificates that it would not make', async () => {
  for (const [flags, message] of [
    ['--period 1s --tls', '--tls applies only to'],
    ['--format json --host-names n{index} --no-tls', '--no-tls applies only to'],
    ['--period 1s --format json --server-name a.test', '--server-name applies only to'],
    ['--period 1s --format kubernetes --no-tls --server-name a.test', 'without --no-tls'],
    ['--period 1s --format kubernetes --server-name a.test:80', 'host names or IP addresses'],
    ['--format kubernetes --namespace shop', 'give it to kubectl apply'],
  ]) {
    const { code, stderr } = await gossip('configure', '--nodes', '3', ...flags.split(' '));
    assert.match(stderr, message);
    assert.is(code, 2);
  }
});

test.run();
