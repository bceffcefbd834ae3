import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createStorage } from '../../node/cluster.fixture.ts';
import { withNetwork } from '../network.fixture.ts';
import { startMember, startMembers, statusOf, timeUntil } from './cluster.fixture.ts';

const listFailures = (nodes) =>
  nodes.flatMap(({ changes }) => changes.filter((change) => change.endsWith('failed')));
const allSee = (nodes, members, status) => () =>
  nodes.every((node) => members.every(({ name }) => statusOf(node, name) === status));

function silence(network, nodes) {
  const names = nodes.map(({ name }) => name);
  network.isCut = (from, to) => names.includes(from) !== names.includes(to);
}

function assertBetween(time, minimum, maximum) {
  assert.ok(time >= minimum && time <= maximum, `after ${time} ms`);
}

for (const size of [2, 3, 8]) {
  test(`of ${size} members, all know at once of a closed port, and of the restart`, () =>
    withNetwork(async (network) => {
      const nodes = await startMembers(network, size);
      const victim = nodes.pop();
      network.kill(victim);
      assertBetween(await timeUntil(network, allSee(nodes, [victim], 'failed')), 0, 150);
      assert.not(nodes[0].members().includes(victim.name));
      await startMember(network, victim.name);
      assertBetween(await timeUntil(network, allSee(nodes, [victim], 'alive')), 0, 150);
      for (const { changes } of nodes)
        assert.equal(changes, [`${victim.name} failed`, `${victim.name} alive`]);
    }));

  for (const period of [1000, 200]) {
    test(`of ${size} members, all know of silence after five periods of ${period} ms`, () =>
      withNetwork(async (network) => {
        const nodes = await startMembers(network, size, () => ({ period: `${period}ms` }));
        const victim = nodes.pop();
        silence(network, [victim]);
        assertBetween(
          await timeUntil(network, allSee(nodes, [victim], 'failed')),
          3.9 * period,
          5 * period + 50,
        );
        assert.ok(nodes.some(({ changes }) => changes[0] === `${victim.name} suspect`));
      }));
  }

  test(`of ${size} members, none fails for a pause of three periods`, () =>
    withNetwork(async (network) => {
      const nodes = await startMembers(network, size);
      for (let round = 0; round < 24; round++) {
        nodes[round % size].pausedUntil = network.now() + 3000;
        await network.pass(5130);
      }
      assert.equal(listFailures(nodes), []);
    }));

  test(`of ${size} members, none fails if no call reaches one, or if none of its calls arrives`, () =>
    withNetwork(async (network) => {
      const nodes = await startMembers(network, size);
      for (const isCut of [(_, to) => to === 'n1', (from) => from === 'n1', () => false]) {
        network.isCut = isCut;
        await network.pass(30_000);
      }
      assert.equal(listFailures(nodes), []);
    }));

  test(`of ${size} members, one that was paused or cut off blames nobody else, and returns`, () =>
    withNetwork(async (network) => {
      const [victim, ...others] = (await startMembers(network, size)).reverse();
      victim.pausedUntil = network.now() + 20_000;
      await network.pass(20_000);
      assertBetween(await timeUntil(network, allSee(others, [victim], 'alive')), 0, 1500);
      assert.equal(listFailures([victim]), []);
      silence(network, [victim]);
      await network.pass(40_000);
      assert.equal(victim.members(), [victim.name]);
      silence(network, []);
      await network.pass(3000);
      for (const node of [victim, ...others]) assert.is(node.members().length, size);
      assert.equal([...new Set(listFailures(others))], [`${victim.name} failed`]);
    }));
}

for (const [size, survivors] of [
  [3, 1],
  [4, 2],
  [5, 2],
  [8, 2],
  [8, 1],
]) {
  test(`${survivors} of ${size} members know soon that the ports of all others are closed`, () =>
    withNetwork(async (network) => {
      const nodes = await startMembers(network, size);
      const victims = nodes.splice(survivors);
      victims.forEach(network.kill);
      assertBetween(await timeUntil(network, allSee(nodes, victims, 'failed')), 0, 1500);
    }));
}

test('between two members, a firewall that refuses one of them causes only one verdict', () =>
  withNetwork(async (network) => {
    const nodes = await startMembers(network, 2);
    network.isRejected = (from) => from === 'n0';
    await network.pass(30_000);
    assert.equal([listFailures(nodes), nodes[0].members()], [['n1 failed'], ['n0', 'n1']]);
  }));

test('a member leaves in order, although it stops before any answer arrives', () =>
  withNetwork(async (network) => {
    const nodes = await startMembers(network, 3);
    const leaver = nodes.pop();
    for (const node of nodes) node.pausedUntil = network.now() + 400;
    void leaver.close().then(() => network.kill(leaver));
    await network.pass(10_000);
    for (const { changes } of nodes) assert.equal(changes, ['n2 left']);
  }));

test('closed ports need no turn', () =>
  withNetwork(async (network) => {
    const idle = { period: '1h', wasReady: true };
    const nodes = [];
    for (const name of ['n0', 'n1', 'n2']) {
      nodes.push(await startMember(network, name, idle));
      await network.pass(200);
    }
    for (let round = 0; round < 2; round++) {
      network.kill(nodes.pop());
      await network.pass(200);
      assert.ok(allSee(nodes, [{ name: 'n2' }], 'failed')());
      nodes.push(await startMember(network, 'n2', idle));
      await network.pass(200);
    }
  }));

test('a member that has missed a verdict applies it once nobody has refuted it', () =>
  withNetwork(async (network) => {
    const nodes = await startMembers(network, 8, (index) => ({ zone: `z${index}` }));
    // The zones give the order of the ring, so n5 neither observes n1 nor comes to.
    network.isCut = (from, to) => from === 'n0' && to === 'n5';
    network.kill(nodes[1]);
    await network.pass(800);
    network.isCut = () => false;
    assertBetween(
      await timeUntil(network, allSee([nodes[5]], [nodes[1]], 'failed')),
      14_000,
      18_000,
    );
  }));

test('none fails if 5 % of the messages are lost', () =>
  withNetwork(async (network) => {
    const nodes = await startMembers(network, 8);
    network.loss = 0.05;
    await network.pass(200_000);
    assert.equal(listFailures(nodes), []);
  }));

test('none fails if the period is shorter than a round trip', () =>
  withNetwork(async (network) => {
    network.delay = () => 150;
    const nodes = await startMembers(network, 3, () => ({ period: '50ms' }));
    await network.pass(5000);
    assert.equal([listFailures(nodes), nodes[0].members().length], [[], 3]);
  }));

test('a port is not closed while a witness reaches it', () =>
  withNetwork(async (network) => {
    const nodes = await startMembers(network, 5);
    network.isRejected = (from, to) => to === 'n1' && from !== 'n4';
    await network.pass(30_000);
    assert.equal(listFailures(nodes), []);
  }));

test('a row of silent members takes one period more', () =>
  withNetwork(async (network) => {
    const nodes = await startMembers(network, 12, (index) => ({ zone: index < 8 ? 'a' : 'b' }));
    const victims = nodes.splice(8);
    silence(network, victims);
    assertBetween(await timeUntil(network, allSee(nodes, victims, 'failed')), 4000, 8000);
  }));

test('a minority does not spread its verdicts when a partition heals', async () => {
  for (const duration of [7000, 12_000, 17_000, 60_000]) {
    await withNetwork(async (network) => {
      const nodes = await startMembers(network, 12);
      const minority = nodes.slice(9);
      const majority = nodes.slice(0, 9);
      silence(network, minority);
      await network.pass(duration);
      if (duration === 60_000)
        for (const node of minority) assert.is(node.members().join(), 'n10,n11,n9');
      silence(network, []);
      await network.pass(30_000);
      assert.ok(allSee(nodes, nodes, 'alive')());
      const blamed = majority.flatMap(({ changes }) =>
        changes.filter((change) => /^n[0-8] failed/.test(change)),
      );
      assert.equal(blamed, [], `${duration} ms`);
    }, duration);
  }
});

for (const size of [2, 4]) {
  test(`of ${size} members, no replay keeps a dead one alive, or brings it back`, () =>
    withNetwork(async (network) => {
      const nodes = await startMembers(network, size);
      // This leaves reports to replay.
      network.isCut = (_, to) => to === 'n1';
      await network.pass(10_000);
      const recorded = network.sent.splice(0);
      nodes.splice(1, 1)[0].isDead = true;
      for (let step = 0; step < 24; step++) {
        for (const request of recorded) {
          network.deliver(request);
          await network.pass(0);
        }
        await network.pass(500);
        if (step >= 11) assert.ok(allSee(nodes, [{ name: 'n1' }], 'failed')(), `step ${step}`);
      }
    }));
}

test('a rolling restart shows only left and alive', () =>
  withNetwork(async (network) => {
    const options = { join: ['n0', 'n1'] };
    const nodes = await startMembers(network, 5, () => options);
    const starts = [...nodes];
    for (const node of nodes) {
      await network.pass(700);
      void node.close().then(() => network.kill(node));
      await network.pass(3000);
      starts.push(await startMember(network, node.name, options));
    }
    await network.pass(6000);
    const statuses = starts.flatMap(({ changes }) => changes.map((change) => change.split(' ')[1]));
    assert.equal([...new Set(statuses)].sort(), ['alive', 'left']);
  }));

test('after a restart from saved state, a node lists only the members that it has heard of', () =>
  withNetwork(async (network) => {
    const storages = [0, 1, 2, 3].map(() => createStorage());
    const nodes = await startMembers(network, 4, (index) => ({ storage: storages[index] }));
    void nodes[3].close();
    await network.pass(1000);
    for (const node of nodes) node.isDead = true;
    const first = await startMember(network, 'n0', { storage: storages[0] });
    await network.pass(30_000);
    assert.equal([first.changes, first.listMembers().length], [[], 1]);
    const second = await startMember(network, 'n1', { storage: storages[1] });
    const empty = await startMember(network, 'n4');
    await network.pass(20_000);
    for (const node of [first, second, empty]) {
      assert.not(node.changes.includes('n2 alive'), node.name);
      assert.is(
        node
          .listMembers()
          .map(({ status }) => status)
          .join(),
        'alive,alive,failed,left,alive',
      );
    }
  }));

test('a restarted node takes the word of one that kept running', () =>
  withNetwork(async (network) => {
    const storage = createStorage();
    const nodes = await startMembers(network, 12, (index) => (index === 5 ? { storage } : {}));
    nodes[5].isDead = true;
    const again = await startMember(network, 'n5', { storage });
    assertBetween(await timeUntil(network, () => again.members().length === 12), 0, 100);
  }));

test.run();
