import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { metricsText } from './metrics.ts';
import { createRegistry } from './prometheus.ts';

test('reads metrics once for simultaneous requests, and again for later ones', async () => {
  let reads = 0;
  const text = metricsText([
    { name: 'gossip_reads', type: 'gauge', help: 'how often this was read', read: () => ++reads },
  ]);
  const all = await Promise.all(Array.from({ length: 100 }, text));
  assert.is(new Set(all).size, 1);
  assert.match(all[0], /^gossip_reads 1$/m);
  assert.match(await text(), /^gossip_reads 2$/m);
});

test('the nodes of a process share its standard metrics, so that none leaves a timer behind', async () => {
  const [first, second] = ['a', 'b'].map((node) => createRegistry([], { node }));
  const name = 'nodejs_eventloop_lag_p99_seconds';
  assert.ok(first.getSingleMetric(name));
  assert.is(first.getSingleMetric(name), second.getSingleMetric(name));
  assert.match(await first.metrics(), `${name}{node="a"}`);
  assert.match(await second.metrics(), `${name}{node="b"}`);
  assert.not.match(await second.metrics(), 'node="a"');
});

test.run();
