// node e2e/node/node-memory.ts: checks that a million exchanges in one run leave two node services' memory flat, on Linux.
import assert from 'node:assert/strict';
import { complete } from '../../src/graph/generators/index.ts';
import { findNodeServices } from '../../src/node/find.ts';
import { startNodeGraph } from '../../testing/node-graph.ts';
import { figuresOf } from '../../testing/process-figures.ts';

const EXCHANGES = 1_000_000;
const SAMPLES = 10;
/** Below the 8 bytes for each exchange that an array of values would take, in MB. */
const MAX_GROWTH = 4;

const { nodes, kill } = await startNodeGraph(
  complete(2),
  [[process.execPath, 'bin/gossip.js']],
  {},
);
const addresses = nodes.map(({ port }) => `127.0.0.1:${port}`);
const clients = (await findNodeServices(addresses, { token: '' })).map(({ client }) => client);
for (const client of clients) client.openStream();

const samples = [];
for (let sample = 1; sample <= SAMPLES; sample++) {
  let left = EXCHANGES / SAMPLES;
  await Promise.all(
    Array.from({ length: 16 }, async (_, caller) => {
      while (left-- > 0) await clients[caller % 2].gossip({});
    }),
  );
  samples.push(Math.max(...nodes.map(({ pid }) => figuresOf(pid).own / 1e6)));
  console.log(
    `${(sample * EXCHANGES) / SAMPLES} exchanges: ${samples.at(-1).toFixed(1)} MB of private memory`,
  );
}
// Garbage comes and goes, so compare the lowest samples. During the first, the heap is still warming up.
assert.ok(Math.min(...samples.slice(-3)) - Math.min(...samples.slice(1, 3)) < MAX_GROWTH);
const { valueEntries } = await clients[0].history({});
assert.equal(valueEntries.length, EXCHANGES + 1);
assert.deepEqual([valueEntries[0].value, valueEntries.at(-1).value], [100, 99]);
for (const client of clients) client.close();
kill();
