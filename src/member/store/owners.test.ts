import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { callJson, createStorage, errorOf, LARGEST } from '../../node/cluster.fixture.ts';
import { startMember, startMembers, statusOf, timeUntil } from '../membership/cluster.fixture.ts';
import { type TestNode, withNetwork } from '../network.fixture.ts';

const HOUR = 3_600_000;
const EPHEMERAL = { ephemeral: true };

/** Whether a node stores the value of 5,000 bytes, which it may hide. */
async function holds(node: TestNode): Promise<boolean> {
  const { clock } = (await callJson(node, 'v1.NodeService/InspectNode')).node;
  return clock.entryBytes > 5000;
}

const putLarge = (node: TestNode) => node.put('k', 'x'.repeat(5000), EPHEMERAL);
const shows = (node: TestNode) => node.entries().has('k');

test('an ephemeral entry is gone while its member is cut off, and comes back', () =>
  withNetwork(async (network) => {
    const changes = [];
    const onEntry = (_, value) => changes.push(value);
    const [n0, n1, n2, n3] = await startMembers(network, 4, (index) => (index ? {} : { onEntry }));
    await n3.put('k', 'v', EPHEMERAL);
    await network.pass(100);
    network.isCut = (...ends) => ends.includes('n3');
    await timeUntil(network, () => [n0, n1, n2].some((node) => statusOf(node, 'n3') === 'suspect'));
    assert.ok([n0, n1, n2].every(shows));
    await network.pass(60_000);
    assert.equal([n0, n1, n2, n3].map(shows), [false, false, false, true]);
    network.isCut = () => false;
    await network.pass(30_000);
    assert.ok([n0, n1, n2, n3].every(shows));
    assert.equal(changes, ['v', undefined, 'v']);
  }));

test('it is hidden at once after a kill, and deleted by the next start', () =>
  withNetwork(async (network) => {
    const storage = createStorage();
    const [n0, n1, n2] = await startMembers(network, 3, (index) =>
      index === 2 ? { storage } : {},
    );
    await putLarge(n2);
    await network.pass(100);
    network.kill(n2);
    assert.ok((await timeUntil(network, () => ![n0, n1].some(shows))) < 500);
    assert.ok(await holds(n0));
    const again = await startMember(network, 'n2', { storage });
    assert.is(await timeUntil(network, () => [n0, n1, again].some(shows)), Infinity);
    for (const node of [n0, n1, again]) assert.not(await holds(node));
  }));

test('a start that nobody has missed, and that has no state, ends it too', () =>
  withNetwork(async (network) => {
    const [n0, n1] = await startMembers(network, 2);
    await putLarge(n1);
    await network.pass(100);
    n1.isDead = true;
    const again = await startMember(network, 'n1');
    await network.pass(200);
    assert.not([n0, again].some(shows));
    await again.put('new', 'v', EPHEMERAL);
    await network.pass(5000);
    assert.equal([await holds(n0), n0.get('new')], [false, 'v']);
  }));

test('a member that leaves deletes its entries, but not those that another has taken over', () =>
  withNetwork(async (network) => {
    const [n0, n1, n2] = await startMembers(network, 3);
    await putLarge(n2);
    await n2.put('leader', 'n2', EPHEMERAL);
    await network.pass(100);
    await n1.put('leader', 'n1', EPHEMERAL);
    await network.pass(1);
    void n2.close();
    await network.pass(500);
    for (const node of [n0, n1])
      assert.equal([[...node.entries()], await holds(node)], [[['leader', 'n1']], false]);
  }));

test('a failed member is forgotten after a day, with its entries, and may still return', () =>
  withNetwork(async (network) => {
    const storage = createStorage();
    const slow = (index) => ({ period: '5m', wasReady: true, ...(index === 0 && { storage }) });
    const nodes = await startMembers(network, 3, slow);
    const [n0, n1, n2] = nodes;
    await network.pass(HOUR);
    await putLarge(n2);
    await n2.put('lasting', 'v');
    await network.pass(100);
    network.isCut = (...ends) => ends.includes('n2');
    await network.pass(23 * HOUR);
    assert.equal([statusOf(n0, 'n2'), await holds(n0)], ['failed', true]);
    await network.pass(5 * HOUR);
    await n0.put('later', 'v');
    assert.not.match(storage.load(), '\\u0000n2');
    for (const node of [n0, n1])
      assert.equal([statusOf(node, 'n2'), await holds(node)], [undefined, false]);
    network.isCut = () => false;
    await network.pass(2 * HOUR);
    for (const node of nodes)
      assert.equal(
        [node.members(), ...node.entries().keys()],
        [['n0', 'n1', 'n2'], 'lasting', 'later'],
      );
  }));

test('a node that restarts waits a moment to hear of the owners, and only a moment', () =>
  withNetwork(async (network) => {
    const storage = createStorage();
    const [n0, n1] = await startMembers(network, 2, (index) => (index ? { storage } : {}));
    await n0.put('k', 'v', EPHEMERAL);
    await network.pass(100);
    let node = n1;
    for (const isCut of [false, true]) {
      node.isDead = true;
      network.isCut = () => isCut;
      node = await startMember(network, 'n1', { storage });
      const seen = node.ready().then(() => shows(node));
      await network.pass(2100);
      assert.is(await Promise.race([seen, 'it still waits']), !isCut);
    }
  }));

test('a store that hidden entries fill says so, and a prefix deletes them', () =>
  withNetwork(async (network) => {
    const [n0, n1] = await startMembers(network, 2);
    for (let key = 0; key < 255; key++) await n1.put(`n1/${key}`, LARGEST, EPHEMERAL);
    await timeUntil(network, () => n0.entries().size === 255);
    network.kill(n1);
    await network.pass(500);
    assert.match((await errorOf(n0.put('k', LARGEST))).message, '255 hidden entries');
    await n0.delete({ prefix: 'n1/' });
    await n0.put('k', LARGEST);
  }));

test('a node of a graph refuses it, and advises a TTL', () =>
  withNetwork(async (network) => {
    const a = await network.start('a', { neighbors: ['b'], wasReady: true });
    const { code, message } = await errorOf(a.put('k', 'v', EPHEMERAL));
    assert.equal([code, a.entries().size], ['input', 0]);
    assert.match(message, 'give a ttl instead');
  }));

test.run();
