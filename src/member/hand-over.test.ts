import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { type Network, withNetwork } from './network.fixture.ts';

const IDLE = { period: 'manual', wasReady: true };

/** Starts a, b and c without timers. Only a has the entry `last`. */
async function startWithUntoldEntry(network: Network) {
  const a = await network.start('a', { neighbors: ['b', 'c'], ...IDLE });
  const b = await network.start('b', { neighbors: ['a'], ...IDLE });
  const c = await network.start('c', { neighbors: ['a'], ...IDLE });
  network.isCut = () => true;
  await a.put('last', 'words');
  await network.pass(6000);
  network.isCut = () => false;
  a.lines.length = 0;
  return { a, b, c };
}

test('a stopping node refuses writes, and waits for a neighbor that stays', () =>
  withNetwork(async (network) => {
    const { a, b, c } = await startWithUntoldEntry(network);
    network.route = (name) => (name === 'c' ? 'nowhere' : name);
    let isClosed = false;
    void b.close();
    void a.close().then(() => (isClosed = true));
    for (const write of [a.put('late', ''), a.delete('last')])
      assert.match(await write.catch(String), 'the node a is closed');
    await network.pass(2000);
    assert.not(isClosed);
    network.route = (name) => name;
    await network.pass(500);
    assert.equal([isClosed, [...c.entries()]], [true, [['last', 'words']]]);
    assert.not.match(a.lines.join(), 'last writes');
  }));

test('at its deadline, it logs what remains', () =>
  withNetwork(async (network) => {
    const { a } = await startWithUntoldEntry(network);
    network.isCut = () => true;
    const closed = a.close();
    await network.pass(4999);
    assert.equal(a.lines, []);
    await network.pass(1);
    await closed;
    assert.equal(a.lines, [
      'no neighbor that stays has confirmed the last writes {"node":"a","entries":1}',
    ]);
  }));

test('nodes that all stop do not wait for their deadlines', () =>
  withNetwork(async (network) => {
    const nodes = Object.values(await startWithUntoldEntry(network));
    let closed = 0;
    for (const node of nodes) void node.close().then(() => closed++);
    await network.pass(500);
    assert.is(closed, 3);
  }));

test('a replayed leave does not make it give up on a neighbor', () =>
  withNetwork(async (network) => {
    const options = { neighbors: ['a'], ...IDLE };
    const a = await network.start('a', { neighbors: ['b'], ...IDLE });
    void (await network.start('b', options)).close();
    await network.pass(500);
    const [leave] = network.sent;
    const b = await network.start('b', options);
    for (const node of [b, a]) {
      void node.gossip();
      await network.pass(100);
    }
    network.route = () => 'nowhere';
    await a.put('last', 'words');
    void a.close();
    network.deliver(leave);
    await network.pass(500);
    network.route = (name) => name;
    await network.pass(500);
    assert.is(b.get('last'), 'words');
  }));

for (const [problem, save] of [
  ['fails', () => Promise.reject(new Error('full'))],
  ['hangs', () => new Promise(() => {})],
]) {
  test(`a neighbor whose save ${problem} has not taken the entries over`, () =>
    withNetwork(async (network) => {
      const a = await network.start('a', { neighbors: ['b'], ...IDLE });
      const storage = { load() {}, save };
      const b = await network.start('b', { neighbors: ['a'], storage, ...IDLE });
      await a.put('last', 'words');
      void a.close();
      await network.pass(5001);
      assert.is(b.get('last'), 'words');
      assert.match(a.lines.join(), 'no neighbor that stays has confirmed the last writes');
    }));
}

test('it does not wait for a save that has only its leave', () =>
  withNetwork(async (network) => {
    const storage = { load() {}, save() {} };
    const a = await network.start('a', { join: ['b'], wasReady: true });
    await network.start('b', { join: ['b'], storage, wasReady: true });
    await a.put('saved', 'v');
    await network.pass(3000);
    storage.save = () => new Promise(() => {});
    let isClosed = false;
    void a.close().then(() => (isClosed = true));
    await network.pass(100);
    assert.ok(isClosed);
  }));

test('it waits for the save of a neighbor that keeps writing', () =>
  withNetwork(async (network) => {
    let saved = '';
    async function save(text) {
      await new Promise((resolve) => setTimeout(resolve, 700));
      saved = text;
    }
    const a = await network.start('a', { neighbors: ['b'], ...IDLE });
    const b = await network.start('b', { neighbors: ['a'], storage: { load() {}, save }, ...IDLE });
    await a.put('last', 'words');
    const savedAtClose = a.close().then(() => saved);
    for (let count = 0; count < 100; count++) {
      void b.put('busy', `${count}`);
      await network.pass(50);
    }
    assert.match(await savedAtClose, 'words');
    assert.not.match(a.lines.join(), 'last writes');
  }));

test.run();
