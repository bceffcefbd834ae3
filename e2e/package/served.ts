// node e2e/package/served.ts: serves two nodes with examples/library/serve.ts, in a project that has Gossip and the
// adapter. They must pass curl's offer and entry on over HTTP, answer `gossip inspect`, and exit when they are told to stop.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const TOKEN = 'for-callers';
// The nodes and `gossip inspect` inherit it.
process.env.GOSSIP_TOKEN = TOKEN;

async function findFreePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

function start(name: string, port: number, neighbor: string) {
  const variables = { HOSTNAME: name, PORT: `${port}`, NEIGHBORS: neighbor, NODE_VALUE: '7' };
  const env = { ...process.env, ...variables, GOSSIP_PERIOD: '100ms', PEER_TOKEN: 'for-peers' };
  const child = spawn(process.execPath, ['examples/library/serve.ts'], { env, stdio: 'inherit' });
  process.on('exit', () => child.kill());
  return once(child, 'exit');
}

function call(port: number, method: string, body: string): string {
  const retries = ['--retry', '120', '--retry-delay', '1', '--retry-connrefused'];
  const request = [
    '-H',
    'Content-Type: application/json',
    '-H',
    `gossip-token: ${TOKEN}`,
    '-d',
    body,
  ];
  const url = `http://127.0.0.1:${port}/${method}`;
  return execFileSync('curl', ['-fs', ...retries, ...request, url], { encoding: 'utf8' });
}

function inspect(address: string): string {
  return execFileSync('node_modules/.bin/gossip', ['inspect', address], { encoding: 'utf8' });
}

// `timeout` sends this signal, which would skip the listeners of 'exit'.
process.on('SIGTERM', () => process.exit(1));
const [a, b] = await findFreePorts(2);
const exits = [start('a', a, `b=http://127.0.0.1:${b}`), start('b', b, `a=http://127.0.0.1:${a}`)];

assert.equal(call(a, 'gossip.v1.NewsService/OfferValue', '{"value":3}'), '{"value":3}');
while (call(b, 'gossip.Gossip/CurrentValue', '{}') !== '{"value":3}') await sleep(100);
assert.equal(call(b, 'gossip.v1.EntryService/Put', '{"key":"k","value":"v"}'), '{}');
while (call(a, 'gossip.v1.EntryService/List', '{}') === '{}') await sleep(100);
for (const address of [`127.0.0.1:${b}`, `http://127.0.0.1:${b}`])
  assert.match(inspect(address), /^Node b .*\nperiod 100ms; .*\nvalue 3 .*\n1 entry, /);
for (const port of [a, b]) assert.equal(call(port, 'gossip.Gossip/StopApplication', '{}'), '{}');
for (const [code] of await Promise.all(exits)) assert.equal(code, 0);
