import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createMemoryTransport } from '../../transport/memory.ts';
import { callJson as call } from '../cluster.fixture.ts';
import { createService, WEB_PLATFORM } from '../service.ts';

const VERSION_1 = readFileSync('testing/data/saved-nodes/version-1.json', 'utf8');
const OPTIONS = {
  name: 'a',
  neighbors: ['b', 'c', 'd'],
  algorithm: 'default_complex_memory',
  parameters: { priorPartnerFactor: [0.1, 0.5] },
  repetitions: 2,
  // The neighbors b and c have fixed values, and d is down.
  transport: {
    listen: async () => ({ async close() {} }),
    exchange: async (name) =>
      name === 'd'
        ? { kind: 'unreachable', reason: 'down' }
        : { kind: 'reply', message: { name, value: name === 'b' ? 20 : 10 } },
  },
  log() {},
};

const createStorage = (text) => ({
  text,
  load() {
    return this.text;
  },
  async save(state) {
    await sleep(1);
    this.text = state;
  },
});
const start = (storage, more) => createService({ ...OPTIONS, storage, ...more }, WEB_PLATFORM);

const inspect = async (node) => (await call(node, 'v1.NodeService/InspectNode')).node;

/** Omits what only the web UI uses, which is not saved. */
async function inspectSaved(node) {
  const { lastPartner, lastPick, startedAtMs, neighbors, ...saved } = await inspect(node);
  return { ...saved, neighbors: neighbors.map(({ problem, failedAtMs, ...kept }) => kept) };
}

test('a node that is replaced after every call acts like one that keeps running', async () => {
  const exchange = fc.record({ name: fc.constantFrom('b', 'x'), value: fc.nat(100) });
  const simulation = fc.record(
    {
      runnerId: fc.constant('r'),
      seed: fc.nat(),
      skippedRuns: fc.nat(5),
      index: fc.nat(5),
      value: fc.nat(100),
    },
    { requiredKeys: ['runnerId'] },
  );
  const step = fc.oneof(
    { arbitrary: fc.constant(['Gossip/Gossip']), weight: 5 },
    fc.constant(['Gossip/Reset']),
    exchange.map((message) => ['v1.NeighborService/Exchange', message]),
    simulation.map((message) => ['v1.NodeService/ConfigureNode', message]),
  );
  const property = fc.asyncProperty(fc.array(step, { minLength: 10 }), async (steps) => {
    const seeded = { seed: 1, index: 0 };
    const storage = createStorage();
    const running = await start(undefined, seeded);
    for (const step of steps) {
      assert.equal(await call(await start(storage, seeded), ...step), await call(running, ...step));
      assert.equal(await inspectSaved(await start(storage, seeded)), await inspectSaved(running));
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 10 });
});

test('continues from version 1, also with other addresses and tokens', async () => {
  const storage = createStorage(VERSION_1);
  const node = await start(storage, { neighbors: ['b:1', 'c', 'd'], peerToken: 'SECRET' });
  const { history, execution, repetition, runnerId, problem, neighbors } = await inspect(node);
  assert.equal([execution, repetition, runnerId], [2, 2, 'r']);
  assert.equal(history, [94, 20, 20, 10, 10]);
  assert.equal(
    neighbors.map(({ weight }) => weight),
    [1, 0.25, 1],
  );
  assert.is(problem, 'a got no answer from d: down');
  await call(node, 'Gossip/Reset');
  assert.is((await inspect(node)).value, history[0], 'it keeps the seed that it drew');
  assert.not.match(storage.text, 'SECRET');
});

test('continues from version 1 with the start value of its runner', async () => {
  const text = readFileSync('testing/data/saved-nodes/version-1-value.json', 'utf8');
  const node = await start(createStorage(text));
  assert.equal((await inspect(node)).history, [77, 20]);
  await call(node, 'Gossip/Reset');
  assert.equal((await inspect(node)).history, [77]);
});

test('continues from version 1 with what its strategy has learned', async () => {
  const text = readFileSync('testing/data/saved-nodes/version-1-learned.json', 'utf8');
  const learning = { algorithm: 'overdue', parameters: {}, numbers: [2, 1, 3, 4] };
  const { neighbors, turns } = await inspect(await start(createStorage(text), learning));
  assert.is(turns, 4);
  assert.equal(
    neighbors.map(({ strategyWeight }) => +strategyWeight.toFixed(3)),
    [1, 1, 2],
  );
  const saved = JSON.parse(text);
  saved.node.learned.lastMet.pop();
  const damaged = start(createStorage(JSON.stringify(saved)), learning);
  assert.match(await damaged.catch(String), 'does not hold');
});

test('continues from version 1 with the neighbors that untold has told', async () => {
  const text = readFileSync('testing/data/saved-nodes/version-1-untold.json', 'utf8');
  const untold = {
    algorithm: 'untold',
    parameters: {},
    numbers: [2, 1, 3, 4],
    seed: 1,
    index: 0,
    value: 50,
  };
  const running = await start(createStorage(), untold);
  for (let turn = 0; turn < 4; turn++) await call(running, 'Gossip/Gossip');
  const restored = await start(createStorage(text), untold);
  const weighIn = async (node) => (await inspect(node)).neighbors.map((to) => to.strategyWeight);
  for (let turn = 0; turn < 6; turn++) {
    assert.equal(await weighIn(restored), await weighIn(running));
    for (const node of [running, restored]) await call(node, 'Gossip/Gossip');
  }
  assert.is((await inspect(restored)).turns, 10);
});

const LOWEST_SEEN = {
  algorithm: 'lowest_seen',
  parameters: {},
  numbers: [2, 1, 3, 4],
  seed: 1,
  index: 0,
  value: 50,
  strategies: {
    lowest_seen: {
      summary: 'prefers neighbors that it has not met since its value last fell',
      parameters: {},
      measures: [],
      learning: {
        numbers: { told: 0, node: 2, neighbor: 1 },
        begin({ node }) {
          node.kept.set([-Infinity, NaN]);
          node.keptForNeighbors.fill(Infinity);
        },
        hear({ node }, _, k) {
          node.keptForNeighbors[k] = Math.min(node.keptForNeighbors[k], node.value);
        },
      },
      weigh({ degree, node: { kept, keptForNeighbors } }, _, out) {
        const isIntact = kept[0] === -Infinity && Number.isNaN(kept[1]);
        for (let k = 0; k < degree; k++)
          out[k] = isIntact && keptForNeighbors[k] === Infinity ? 10 : 1;
      },
    },
  },
};

test('saves and restores learned numbers that JSON lacks', async () => {
  const storage = createStorage();
  const first = await start(storage, LOWEST_SEEN);
  await call(first, 'v1.NeighborService/Exchange', { name: 'b', value: 20 });
  await first.close();
  const fixture = readFileSync('testing/data/saved-nodes/version-1-not-finite.json', 'utf8');
  for (const text of [storage.text, fixture]) {
    const { neighbors } = await inspect(await start(createStorage(text), LOWEST_SEEN));
    assert.equal(
      neighbors.map(({ weight }) => weight),
      [1, 10, 10],
    );
  }
});

test('names the strategy whose numbers an older release saved as null', async () => {
  const text = readFileSync('testing/data/saved-nodes/version-1-null.json', 'utf8');
  const storage = createStorage(text);
  assert.match(await start(storage, LOWEST_SEEN).catch(String), /strategy lowest_seen .* as null/);
  assert.is(storage.text, text);
  const restarted = await start(storage, { ...LOWEST_SEEN, value: 7 });
  assert.is((await inspect(restarted)).value, 7, 'other settings do not need those numbers');
});

test('starts over with other settings, and says which', async () => {
  const logged = [];
  const log = (_, { changed }) => logged.push(changed);
  const node = await start(createStorage(VERSION_1), { value: 5, neighbors: ['b'], log });
  const { history, runnerId } = await inspect(node);
  assert.equal([history, runnerId, logged], [[5], '', [['neighbors', 'value']]]);
});

test('refuses a state that it cannot use, and leaves it in the storage', async () => {
  const saved = JSON.parse(VERSION_1);
  const changing = (changes) => JSON.stringify({ ...saved, ...changes });
  for (const [text, message] of [
    [changing({ version: 6 }), 'version 6, but'],
    [changing({ name: 'b' }), 'its own storage'],
    [changing({ node: { ...saved.node, execution: 3 } }), 'does not hold'],
    [changing({ node: { ...saved.node, changes: [] } }), 'does not hold'],
    [VERSION_1.slice(0, 99), 'does not hold'],
    ['', 'does not hold'],
  ]) {
    const storage = createStorage(text);
    assert.match(await start(storage).catch(String), message);
    assert.is(storage.text, text);
  }
});

test('calls fail while the storage does, and reads do not write', async () => {
  let attempts = 0;
  const save = () => ++attempts <= 2 && Promise.reject(new Error('full'));
  const node = await start({ load() {}, save });
  const codes = [];
  for (const method of ['Reset', 'History', 'History', 'History'])
    codes.push((await call(node, `Gossip/${method}`)).code);
  assert.equal([codes, attempts], [['unavailable', 'unavailable', undefined, undefined], 3]);
});

test('saves the exchanges that another transport delivers', async () => {
  const storage = createStorage();
  const transport = createMemoryTransport();
  const node = await start(storage, { transport, value: 9 });
  for (const value of [8, 9, 7]) await transport.exchange('a', { name: 'b', value });
  await node.close();
  assert.equal((await inspect(await start(storage, { value: 9 }))).history, [9, 8, 8, 7]);
});

test.run();
