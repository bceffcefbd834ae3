// node e2e/package/service.ts: uses gossip/service of the installed package with TCP. It must end by itself. It is also
// compiled without the types of Node, so it imports none of its modules.
import { createClient } from '@connectrpc/connect';
import { createGrpcWebTransport } from '@connectrpc/connect-web';
import { GossipError } from 'gossip';
import { connect, Gossip, NodeService, type node } from 'gossip/client';
import { createMemoryTransport, createNodeService, readNodeOptions } from 'gossip/service';

function expect(what: string, isTrue: boolean): void {
  if (!isTrue) throw new Error(`expected: ${what}`);
}

const free = { peerHost: '127.0.0.1', peerPort: 0 };
const b = await createNodeService({ name: 'b', neighbors: ['a'], value: 3, ...free });
const variables = { HOSTNAME: 'a', NEIGHBORS: `b=127.0.0.1:${b.peerPort}`, NODE_VALUE: '7' };
const a = await createNodeService({ ...readNodeOptions(variables), ...free });
const fetch: typeof globalThis.fetch = (url, init) => a.fetch(new Request(url, init));
const transport = createGrpcWebTransport({ baseUrl: 'http://a', fetch });

await createClient(Gossip, transport).gossip({});
const inspected = await createClient(NodeService, transport).inspectNode({});
const state: node.NodeState | undefined = inspected.node;
expect('an exchange over TCP', `${state?.history}` === '7,3');
// @ts-expect-error A node has no such field.
expect('typed messages', state?.values === undefined);
expect('metrics', (await fetch('http://a/metrics')).ok);

const member = await createNodeService({
  name: 'm',
  join: ['m'],
  period: '50ms',
  token: 't',
  transport: createMemoryTransport(),
});
const client = connect('https://m', {
  token: 't',
  fetch: (url, init) => member.fetch(new Request(url, init)),
});
await client.put('k', 'v');
expect('a mirror', (await client.mirror()).get('k') === 'v');
await Promise.all([client.close(), member.close()]);

for (const fail of [
  () => client.get(''),
  async () => readNodeOptions({}),
  // @ts-expect-error The name is required.
  () => createNodeService({ neighbors: ['a'] }),
  () => createNodeService({ name: 'c' }),
  () => createNodeService({ name: 'c', neighbors: ['a'], algorithm: 'defualt' }),
  () => createNodeService({ name: 'c', neighbors: ['a'], ...free, peerPort: b.peerPort! }),
]) {
  expect(`GossipError from ${fail}`, (await fail().catch((error) => error)) instanceof GossipError);
}
await Promise.all([a.close(), b.close()]);
