// node e2e/server/clients/nginx.ts: runs the nginx block of docs/operate/security.md in a real nginx, under a URL with a port, and
// uses the web UI through it.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { get } from 'node:http';
import { join } from 'node:path';
import { createClient } from '@connectrpc/connect';
import { createConnectTransport } from '@connectrpc/connect-node';
import { inFolder } from '../../../src/apps/cli/command.fixture.ts';
import { SimulationService } from '../../../src/base/gen/gossip/v1/simulation_pb.ts';
import { Health } from '../../../src/base/gen/grpc/health/v1/health_pb.ts';
import { findFreePorts } from '../../../src/server/free-port.fixture.ts';
import { withNginx } from '../../../testing/nginx.ts';
import { check, exitCode } from '../../../testing/report.ts';
import { serve } from '../../apps/web-ui/served.ts';

const HOST = 'gossip.test';
const TOKEN = '0123456789abcdef';
const BLOCK = /```nginx\n(.*?)```/s.exec(readFileSync('docs/operate/security.md', 'utf8'))![1];
const SIMULATION = `apiVersion: gossip.io/v1
kind: Simulation
metadata: {name: proxied}
spec: {graphSelector: {matchLabels: {series: examples}}, repetitions: 3, seed: 1}
`;

/** Resolves every name to loopback. */
function lookup(_name, _options, done): void {
  done(null, [{ address: '127.0.0.1', family: 4 }]);
}

async function getStatus(url: string, headers = {}): Promise<number> {
  const [response] = await once(get(url, { headers, lookup, agent: false }), 'response');
  return response.resume().statusCode;
}

/** Starts the web UI behind nginx, and passes its public URL to `use`. */
async function withProxy(block: string, use: (url: string) => Promise<void>): Promise<void> {
  const [proxyPort, port] = await findFreePorts(2);
  const url = `http://${HOST}:${proxyPort}`;
  assert.match(block, /127\.0\.0\.1:8080/);
  const server = `server { listen 127.0.0.1:${proxyPort}; ${block.replace(':8080', `:${port}`)} }`;
  await inFolder({}, async (folder) => {
    const flags = ['--public-url', url, '--allow-start', '--results', join(folder, 'results')];
    const served = await serve([...flags, '--insecure'], { port, env: { GOSSIP_TOKEN: TOKEN } });
    await withNginx(server, proxyPort, () => use(url)).finally(() => served.stop());
  });
}

async function useWebUi(url: string): Promise<void> {
  assert.equal(await getStatus(url), 200);
  assert.equal(await getStatus(url.replace(HOST, 'other.test')), 403);
  for (const origin of ['http://other.test', `http://${HOST}`, `http://${HOST}:1`]) {
    assert.equal(await getStatus(url, { origin }), 403, origin);
  }

  const transport = createConnectTransport({
    baseUrl: url,
    httpVersion: '1.1',
    nodeOptions: { lookup },
  });
  const options = {
    headers: { origin: url, 'gossip-token': TOKEN },
    signal: AbortSignal.timeout(300_000),
  };
  const client = createClient(SimulationService, transport);
  // The comment makes the request larger than nginx allows by default.
  const content = Buffer.from(`${SIMULATION}# ${'x'.repeat(2 ** 20)}\n`);
  const files = [{ name: 'proxied.yaml', content }];
  const { jobs } = await client.startSimulations({ files, examples: ['karate'] }, options);
  const updates = await Array.fromAsync(client.followSimulation({ id: jobs[0].id }, options));
  assert.notEqual(updates.length, 0);

  // This stream stays open, so its first message arrives only if nginx does not buffer it.
  const statuses = createClient(Health, transport).watch({}, options);
  assert.equal((await statuses[Symbol.asyncIterator]().next()).done, false);
}

for (const [name, block] of Object.entries({
  'the block of the guide': BLOCK,
  'a block that passes the port on': BLOCK.replace('$host', '$http_host'),
})) {
  await check(`the page, calls and streams work with ${name}`, () =>
    withProxy(block, useWebUi).then(() => []),
  );
}
process.exit(exitCode());
