import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createMemoryTransport } from '../../transport/memory.ts';
import { callJson as call } from '../cluster.fixture.ts';
import { createService, WEB_PLATFORM } from '../service.ts';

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

test("a neighbor's problem ends when it answers again, but that of the run stays", async () => {
  const shared = { transport: createMemoryTransport(), log() {} };
  const a = await createService({ ...shared, name: 'a', neighbors: ['b'] }, WEB_PLATFORM);
  const callB = async () => {
    await call(a, 'Gossip/Gossip');
    return (await call(a, 'v1.NodeService/InspectNode')).node.neighbors[0];
  };
  const failed = await callB();
  assert.ok(failed.problem && failed.failedAtMs);
  await createService({ ...shared, name: 'b', neighbors: ['a'] }, WEB_PLATFORM);
  assert.equal(await callB(), { name: 'b', weight: 1 });
  assert.match(await problemOf(a), 'a got no answer from b');
});

test.run();
