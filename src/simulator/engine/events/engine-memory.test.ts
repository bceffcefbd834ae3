import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { complete } from '../../../graph/generators/index.ts';
import { createMemoryProbe } from './engine-memory.ts';
import { broadcastOf } from './run.fixture.ts';

/** Checks a flood of two nodes, where nothing is forwarded. `accept` delivers an item and says whether it is new. */
function keepsItems(accept, declared = {}) {
  function forward(node, item, from) {
    node.state.add(item);
    for (const peer of node.neighbors()) if (peer !== from) node.sendDatagram(peer, item, 10);
  }
  const protocol = {
    ...declared,
    start: () => new Set(),
    publish: (node, item) => forward(node, item, node.id),
    receive: (node, from, item) => accept(node, from, item) && forward(node, item, from),
  };
  return createMemoryProbe(broadcastOf(protocol, { graph: complete(2) }), 1)();
}

const trustEngine = (node, from, item) => node.deliver(item, from);

test('a protocol relies on the engine if it acts on the result of deliver', () => {
  assert.ok(keepsItems(trustEngine));
});

test('so does one that acts on has, even if it only delivers differently', () => {
  function accept(node, from, item) {
    if (!node.has(item)) node.deliver(item, from);
    return !node.state.has(item);
  }
  assert.ok(keepsItems(accept));
});

for (const method of ['deliver', 'merge']) {
  test(`one that calls ${method} and only asks its own state does not`, () => {
    function accept(node, from, item) {
      node[method](item, from);
      return !node.state.has(item);
    }
    assert.not.ok(keepsItems(accept));
  });
}

test('a declaration decides', () => {
  assert.not.ok(keepsItems(trustEngine, { keepsItems: false }));
});

test.run();
