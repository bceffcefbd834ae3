import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { metricsText } from './metrics.ts';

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

test.run();
