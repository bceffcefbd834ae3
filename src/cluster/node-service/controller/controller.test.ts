import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createService, WEB_PLATFORM } from '../service.ts';
import { createMemoryTransport } from '../transport.ts';

async function call(node, method, message = {}) {
  const headers = { 'content-type': 'application/json' };
  const init = { method: 'POST', headers, body: JSON.stringify(message) };
  return (await node.fetch(new Request(`http://127.0.0.1/gossip.${method}`, init))).json();
}

const problemOf = async (node) =>
  (await call(node, 'v1.NodeService/InspectNode')).node.problem ?? '';

for (const [method, message] of [
  ['Gossip/Reset', {}],
  ['v1.NodeService/ConfigureNode', { runnerId: 'r', seed: 1 }],
]) {
  test(`${method} clears the problem of the previous run`, async () => {
    const options = { name: 'a', neighbors: ['b'], seed: 1, index: 0, repetitions: 2, log() {} };
    const transport = createMemoryTransport();
    const node = await createService({ ...options, transport }, WEB_PLATFORM);
    await call(node, 'Gossip/Gossip');
    assert.match(await problemOf(node), 'a got no answer from b');
    await call(node, method, message);
    assert.is(await problemOf(node), '');
  });
}

test.run();
