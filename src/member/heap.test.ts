import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { collectGarbage } from '../base/runtime/memory.ts';
import { slow } from '../base/slow.fixture.ts';
import { type Network, withNetwork } from './network.fixture.ts';

const JOIN = { join: ['a'], log() {} };
/** In bytes. The keys of other starts fill a cache of limited size. */
const MAX_GROWTH = 2_000_000;

/** Repeats a step, and returns by how many bytes the heap grew after the first fifth, which loads and compiles code. */
async function measureGrowth(network: Network, count: number, step: (index: number) => unknown) {
  function measure(): number {
    network.sent.length = 0;
    collectGarbage();
    return process.memoryUsage().heapUsed;
  }
  let before = 0;
  for (let index = 0; index < count; index++) {
    if (index === count / 5) before = measure();
    await step(index);
  }
  return measure() - before;
}

slow(test)('the heap stays flat through 1,000 restarts of a member', () =>
  withNetwork(async (network) => {
    const a = await network.start('a', JOIN);
    await network.start('b', JOIN);
    const growth = await measureGrowth(network, 1000, async (index) => {
      const c = await network.start('c', JOIN);
      await c.put('start', `${index}`);
      await network.pass(500);
      if (index % 2 === 0) void c.close();
      else c.isDead = true;
      await network.pass(500);
    });
    assert.is(a.get('start'), '999');
    assert.ok(growth < MAX_GROWTH, `${growth} bytes`);
  }),
);

slow(test)('the heap stays flat through 100,000 writes to 100 keys', () =>
  withNetwork(async (network) => {
    const nodes = [];
    for (const name of 'abc') nodes.push(await network.start(name, JOIN));
    const growth = await measureGrowth(network, 100_000, async (index) => {
      await nodes[index % 3].put(`key${index % 100}`, `${index}`.padEnd(100));
      if (index % 50 === 49) await network.pass(50);
    });
    for (const node of nodes) assert.is(node.get('key99').trim(), '99999');
    assert.ok(growth < MAX_GROWTH, `${growth} bytes`);
  }),
);

test.run();
