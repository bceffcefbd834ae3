import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { withNetwork } from '../member/network.fixture.ts';

const full = () => Promise.reject(new Error('disk full'));

test('a flapping neighbor takes a line a second, and the last one is true', () =>
  withNetwork(async (network) => {
    const a = await network.start('a', { neighbors: ['b'], period: '100ms' });
    await network.start('b', { neighbors: ['a'], period: 'manual' });
    let calls = 0;
    for (const [route, last] of [
      ['b', 'answers again'],
      ['nowhere', 'does not answer'],
    ]) {
      a.lines.length = 0;
      network.route = () => (calls++ % 2 ? 'b' : 'nowhere');
      await network.pass(20_000);
      assert.ok(a.lines.length >= 2 && a.lines.length <= 22, `${a.lines.length}`);
      network.route = () => route;
      await network.pass(3000);
      assert.match(a.lines.at(-1), last);
    }
  }));

test('each of many neighbors that fail at once is logged', () =>
  withNetwork(async (network) => {
    const a = await network.start('a', { neighbors: [...'bcdefghi'], period: '10ms' });
    await network.pass(1000);
    assert.is(a.lines.length, 8);
  }));

test('a save that fails in each turn takes a line a second, which counts the others', () =>
  withNetwork(async (network) => {
    const storage = { load() {}, save: full };
    const a = await network.start('a', { neighbors: ['b'], period: '50ms', storage });
    await network.start('b', { neighbors: ['a'], period: 'manual' });
    await network.pass(10_000);
    assert.ok(a.lines.length <= 13, `${a.lines.length}`);
    assert.match(a.lines.at(-1), /could not save .*disk full.*"omitted":\d\d/);
  }));

for (const [kind, log] of [
  ['throws', () => assert.unreachable()],
  ['rejects', full],
]) {
  test(`a log that ${kind} does not break the node`, () =>
    withNetwork(async (network) => {
      const storage = { load() {}, save: full };
      const a = await network.start('a', { neighbors: ['b', 'c'], value: 9, storage, log });
      await network.start('b', { neighbors: ['a'], value: 3 });
      await network.pass(10_000);
      assert.is(a.value(), 3);
    }));
}

test.run();
