/** That a repair finds each difference, and what it sends for that. */
import { readFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../base/slow.fixture.ts';
import { createJournal, createStorage } from '../../node/cluster.fixture.ts';
import { MAX_SEALED_BYTES } from '../../transport/transport.ts';
import { timeUntil } from '../membership/cluster.fixture.ts';
import { type Network, type TestNode, type TestOptions, withNetwork } from '../network.fixture.ts';

const HOUR = 3_600_000;

function start(network: Network, name: string, options: TestOptions = {}) {
  return network.start(name, { neighbors: [name === 'a' ? 'b' : 'a'], wasReady: true, ...options });
}

async function fill(node: TestNode, count: number, step = 1, value = 'v'): Promise<void> {
  for (let begin = 0; begin < count; begin += 5000) {
    const length = Math.min(count - begin, 5000) / step;
    await node.write({
      puts: Array.from({ length }, (_, index) => ({ key: `${begin + index * step}`, value })),
    });
  }
}

/** Returns the characters of all requests and replies until something holds, and for two more seconds. */
async function countBytes(network: Network, holds: () => boolean): Promise<number> {
  let bytes = 0;
  network.isCut = () => false;
  network.isLost = ({ sealed }) => {
    bytes += sealed.length;
    return false;
  };
  assert.ok((await timeUntil(network, holds)) < Infinity);
  await network.pass(2000);
  return bytes;
}

for (const [count, declare] of [
  [5000, test],
  [100_000, slow(test)],
] as const) {
  declare(`a missed write among ${count} costs little, also after overwrites and a restart`, () =>
    withNetwork(async (network) => {
      const storage = createJournal();
      const a = await start(network, 'a');
      let b = await start(network, 'b', { storage });
      await Promise.all([a.put('twice', '1'), a.put('twice', '2')]);
      await fill(a, count);
      await fill(a, count, 2, 'overwritten');
      await network.pass(20_000);
      const costs = [];

      b.isDead = true;
      await a.put('1', 'missed');
      await network.pass(6000);
      b = await start(network, 'b', { storage });
      costs.push(await countBytes(network, () => b.get('1') === 'missed'));

      b.isDead = true;
      await a.delete('3');
      await network.pass(1.1 * HOUR);
      b = await start(network, 'b', { storage });
      costs.push(await countBytes(network, () => b.get('3') === undefined));

      assert.is(b.entries().size, count);
      assert.ok(Math.max(...costs) < 20_000, costs.join());
    }),
  );
}

test('the writes after a lost broadcast are not sent again', () =>
  withNetwork(async (network) => {
    const options = { join: ['a'], neighbors: undefined, period: '1m' };
    const a = await start(network, 'a', options);
    const b = await start(network, 'b', options);
    const c = await start(network, 'c', options);
    await network.pass(130_000);
    network.isCut = (_, to) => to === 'b';
    await a.put('missed', 'v');
    await network.pass(6000);
    network.isCut = () => false;
    await fill(a, 5000);
    await network.pass(1000);
    assert.equal([b.entries().size, c.entries().size], [5000, 5001]);
    const bytes = await countBytes(network, () => b.get('missed') === 'v');
    assert.ok(bytes < 20_000, `${bytes}`);
  }));

test('a page of small writes with all their fields fits a message', () =>
  withNetwork(async (network) => {
    const name = 'n'.repeat(63);
    const a = await network.start(name, { join: [name], wasReady: true });
    const toPut = (_, key) => ({ key: `${key}`, value: '', ttl: '1h', ephemeral: true });
    for (let pass = 0; pass < 2; pass++)
      await a.write({ puts: Array.from({ length: 10_000 }, toPut) });
    network.isLost = ({ sealed }) => sealed.length > MAX_SEALED_BYTES;
    const b = await network.start('b', { join: [name] });
    await network.pass(2000);
    assert.is(b.entries().size, 10_000);
  }));

const OLD_STATE = JSON.parse(readFileSync('testing/data/saved-nodes/version-2.json', 'utf8'));
/** Each edit of a text without checksums, and the keys that both nodes must have afterward. */
const EDITS: [string, string, string, string[]][] = [
  ['a changed value', '"1000"', '"9000"', ['limit', 'other']],
  ['a changed key', '"limit"', '"limiT"', ['limiT', 'limit', 'other']],
  ['a changed stamp', '"1000",5', '"1000",4', ['limit', 'other']],
  ['a removed write', '["limit","1000",5,7,1],', '', ['limit', 'other']],
];
for (const [edit, before, after, keys] of EDITS) {
  test(`nodes agree again after ${edit} in an old state`, () =>
    withNetwork(async (network) => {
      const writes = [
        ['limit', '1000', 5, 7, 1],
        ['other', 'x', 6, 7, 2],
      ];
      const toText = (name) =>
        JSON.stringify({ ...OLD_STATE, name, entries: { writes, heads: [[7, 2]] } });
      const a = await start(network, 'a', { storage: createStorage(toText('a')) });
      const b = await start(network, 'b', {
        storage: createStorage(toText('b').replace(before, after)),
      });
      await network.pass(5000);
      assert.equal([[...a.entries().keys()], [...a.entries()]], [keys, [...b.entries()]]);
      assert.is(/was damaged/.test([a.lines, b.lines].join()), after !== '');
    }));
}

for (const kbit of [16, 128]) {
  test(`pages fit a link of ${kbit} kbit/s whose calls have a fixed deadline`, () =>
    withNetwork(async (network) => {
      const a = await network.start('a', { join: ['a'], wasReady: true });
      await fill(a, 100, 1, 'x'.repeat(1000));
      let freeAt = 0;
      network.isLost = ({ sealed }) => {
        freeAt = Math.max(freeAt, network.now()) + (8 * sealed.length) / kbit;
        return false;
      };
      network.delay = () => 10 + Math.max(freeAt - network.now(), 0);
      const b = await network.start('b', { join: ['a'] });
      const linkTime = (8 * 100_000) / kbit;
      await network.pass(kbit === 128 ? 2 * linkTime : 4 * linkTime);
      assert.is(b.entries().size, 100);
    }));
}

test.run();
