/** Every gRPC server and client on Deno survives a few connections. e2e/server/clients/connections.ts opens thousands. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { credentials } from '@grpc/grpc-js';
import { test } from 'uvu';
import { gossip } from '../../../src/apps/cli/command.fixture.ts';
import { temporaryFolder } from '../../../testing/temporary-folder.ts';
import { checkClient, checkServer, grpcJs } from './connections.ts';

const COUNT = 40;
const HOST = ['host', '--no-token', '--peer-port', '0'];

const onDeno = (args) => (port) => ['run', '-A', 'bin/gossip.js', ...args, '--port', port];

test('deno task serve', () => checkServer(() => ['task', 'serve'], grpcJs(), COUNT));

for (const args of [['node'], HOST, ['serve', '--results', temporaryFolder()]]) {
  test(`gossip ${args[0]}`, () => checkServer(onDeno(args), grpcJs(), COUNT));
}

test('gossip host, with TLS', async () => {
  const folder = temporaryFolder();
  await gossip('certificates', folder);
  const pem = (name) => join(folder, `${name}.pem`);
  const flags = ['--tls-ca', pem('ca'), '--tls-key', pem('host-key'), '--tls-cert', pem('host')];
  const runner = ['ca', 'runner-key', 'runner'].map((name) => readFileSync(pem(name)));
  await checkServer(onDeno([...HOST, ...flags]), grpcJs(credentials.createSsl(...runner)), COUNT);
});

for (const name of ['createCaller', 'createInspector']) test(name, () => checkClient(name, COUNT));

test.run();
