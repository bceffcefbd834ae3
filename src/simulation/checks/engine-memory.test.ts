import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { planRun } from './checks.fixture.ts';
import { reliesOnEngineMemory } from './engine-memory.ts';

/** Checks a flood of two nodes, where nothing is forwarded. `accept` delivers an item and says whether it is new. */
async function relies(accept) {
  function forward(node, item, from) {
    node.state.add(item);
    for (const peer of node.neighbors()) if (peer !== from) node.sendDatagram(peer, item, 10);
  }
  const { host } = await planRun({
    start: () => new Set(),
    publish: (node, item) => forward(node, item, node.id),
    receive: (node, from, item) => accept(node, from, item) && forward(node, item, from),
  });
  return reliesOnEngineMemory(host, 1);
}

test('a protocol relies on the engine if it acts on the result of deliver', async () => {
  assert.ok(await relies((node, from, item) => node.deliver(item, from)));
});

test('so does one that acts on has, even if it only delivers differently', async () => {
  function accept(node, from, item) {
    if (!node.has(item)) node.deliver(item, from);
    return !node.state.has(item);
  }
  assert.ok(await relies(accept));
});

test('one that only asks its own state does not', async () => {
  function accept(node, from, item) {
    node.deliver(item, from);
    return !node.state.has(item);
  }
  assert.not.ok(await relies(accept));
});

test.run();
