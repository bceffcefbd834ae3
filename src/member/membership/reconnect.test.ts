/** What former members cost. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { TOKEN, withNetwork } from '../network.fixture.ts';
import { MEMBER_PREFIX } from '../store/write.ts';
import { createSeal } from '../wire/seal.ts';
import { startMember, startMembers, statusOf, timeUntil } from './cluster.fixture.ts';

const DAY = 86_400_000;

/** Gives n1 records of further members, each from an origin of its own. */
async function plant(network, count, format, seq = 1) {
  const stamp = network.runAs({ skew: 0 }, Date.now) * 1000;
  const writes = Array.from({ length: count }, (_, index) => {
    const name = `old${index}`;
    return { key: MEMBER_PREFIX + name, value: format(name), stamp, origin: index + 1, seq };
  });
  network.deliver({ to: 'n1', message: createSeal('planter', [TOKEN]).seal({ writes }) });
  await network.pass(0);
}

/** Returns the milliseconds in which a partition heals without a seed. */
function timeHealing(crashedNames, seed) {
  return withNetwork(async (network) => {
    const [retired, ...nodes] = await startMembers(network, 5);
    await plant(network, crashedNames, (name) => `?${name}`);
    void retired.close();
    await network.pass(20_000);
    network.isCut = (from, to) => from < 'n3' !== to < 'n3';
    await network.pass(100_000 + 1000 * seed);
    network.isCut = () => false;
    return timeUntil(network, () => nodes.every((node) => node.members().length === 4));
  }, seed);
}

test('after 400 crashed names, a partition heals as fast as after none', async () => {
  for (const crashedNames of [0, 400]) {
    for (const seed of [1, 2, 3]) {
      const time = await timeHealing(crashedNames, seed);
      assert.ok(time <= 10_000, `${time} ms after ${crashedNames} names`);
    }
  }
});

test('after a day, former members are not listed, and only the last 16 addresses are called', () =>
  withNetwork(async (network) => {
    const [first, second] = await startMembers(network, 2);
    await plant(network, 40, (name) => (name === 'old0' ? undefined : `?${name}`));
    await network.pass(5000);
    assert.equal([statusOf(first, 'old0'), statusOf(first, 'old1')], ['left', 'failed']);
    for (const node of [first, second]) node.skew = DAY;
    await network.pass(2000);
    assert.equal(
      first.listMembers().map(({ name }) => name),
      ['n0', 'n1'],
    );
    assert.ok(first.changes.includes('old1 removed'));
    await network.pass(200_000);
    network.sent.length = 0;
    await network.pass(200_000);
    const called = network.sent
      .filter(({ from, to }) => from === 'n0' && to.startsWith('old'))
      .map(({ to }) => to);
    assert.equal(
      [...new Set(called)].sort(),
      Array.from({ length: 16 }, (_, index) => `old${24 + index}`),
    );
    assert.ok(called.length < 100, `${called.length} calls`);
    const joiner = await startMember(network, 'n2', { skew: DAY });
    await network.pass(3000);
    assert.is(joiner.listMembers().length, 3);
  }));

test('of more than 2,048 former members, the list keeps the latest', () =>
  withNetwork(async (network) => {
    const [, node] = await startMembers(network, 2);
    await plant(network, 2050, () => undefined);
    assert.equal(
      [node.listMembers().length, statusOf(node, 'old1'), statusOf(node, 'old2')],
      [2050, undefined, 'left'],
    );
  }));

test('after 300 retired names, the repair of one key takes about as many bytes as the key', () =>
  withNetwork(async (network) => {
    const [first, second] = await startMembers(network, 2);
    await plant(network, 300, () => undefined);
    await network.pass(20_000);
    network.isLost = () => true;
    await first.put('key', 'value');
    await network.pass(0);
    const sizes = [];
    network.isLost = ({ sealed }) => void sizes.push(sealed.length);
    assert.ok((await timeUntil(network, () => second.get('key'))) < 2000);
    await network.pass(100);
    const bytes = sizes.reduce((sum, size) => sum + size);
    assert.ok(bytes < 1500, `${bytes} bytes`);
  }));

test('a cluster admits 2,048 members, and a further one once there is room', () =>
  withNetwork(async (network) => {
    const idle = { period: '1h', wasReady: true, join: ['n1'] };
    const seed = await startMember(network, 'n1', idle);
    await plant(network, 2047, (name) => name);
    const late = await startMember(network, 'n2', { join: ['n1'] });
    await network.pass(2000);
    assert.is(seed.members().length, 2048);
    assert.match(late.lines.join(), 'the cluster already has 2048 members');
    await plant(network, 1, () => undefined, 2);
    await network.pass(5000);
    assert.is(statusOf(seed, 'n2'), 'alive');
  }));

test.run();
