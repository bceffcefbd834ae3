/** Neighbors that have another name, come and go, or stop. */
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import * as assert from 'uvu/assert';
import { setUpMachine } from './machine.ts';
import { startListener, startNode, until, untilAllAnswer } from './nodes.ts';

/** Starts a balancer with one dead backend: every second connection closes without an answer. */
async function startFlakyProxy(port: number, target: number): Promise<void> {
  let count = 0;
  const proxy = createServer((caller) => {
    caller.on('error', () => {});
    if (count++ % 2 === 0) return void caller.once('data', () => caller.end());
    const callee = connect(target, '127.0.0.1').on('error', () => {});
    caller.pipe(callee);
    // Each call needs a new connection.
    callee.once('data', (reply) => {
      caller.end(`${reply}`.replace('\n', '\r\n'));
      callee.destroy();
    });
  });
  await once(proxy.listen(port, '127.0.0.1'), 'listening');
}

export const NEIGHBOR_CASES = {
  async "a node takes nothing from another node at a named neighbor's address"() {
    setUpMachine();
    const alone = { JOIN: '127.0.0.1:7001', PEER_PORT: '7001' };
    const moss = await startNode('moss', { ...alone, NODE_VALUE: '-7' });
    assert.equal(await moss.call('v1.EntryService/Put', { key: 'foreign', value: 'x' }), {});
    const ash = await startNode('ash', { NEIGHBORS: 'elm=127.0.0.1:7001' });
    await until(() => ash.logged('answered instead').length > 0);
    await until(async () => (await ash.metric('gossip_exchanges_total', 'unreachable')) > 5);
    assert.equal([await ash.metric('gossip_value'), await ash.metric('gossip_entries')], [50, 0]);
  },

  async 'a neighbor that is given only by its address may answer with any name'() {
    setUpMachine(['192.0.2.1', '192.0.2.2'], ['192.0.2.1 web-0.web', '192.0.2.2 web-1.web']);
    const nodes = await Promise.all([
      startNode('web-0', { NEIGHBORS: 'web-1.web', PEER_HOST: '192.0.2.1' }),
      startNode('web-1', { NEIGHBORS: 'web-0.web', PEER_HOST: '192.0.2.2', NODE_VALUE: '5' }),
    ]);
    for (const node of nodes) {
      await node.untilValue(5);
      await untilAllAnswer(node);
      assert.is(await node.metric('gossip_silent_neighbors'), 0);
      // A neighbor that called before its name was known counts twice, until its next answer.
      await until(async () => (await node.metric('gossip_members')) === 2);
      await untilAllAnswer(node);
      assert.is(await node.metric('gossip_members'), 2);
    }
  },

  async 'a neighbor that fails every second call does not fill the log'() {
    setUpMachine();
    await startListener('elm', { PEER_PORT: '7002' });
    await startFlakyProxy(7001, 7002);
    const startedAt = Date.now();
    const ash = await startNode('ash', { NEIGHBORS: 'elm=127.0.0.1:7001' });
    await until(async () => (await ash.metric('gossip_exchanges_total', 'initiated')) >= 25);
    const seconds = Math.ceil((Date.now() - startedAt) / 1000);
    // Each of the two messages may come once a second.
    assert.ok(ash.logged('a neighbor').length <= 2 * seconds);
    assert.ok(ash.logged('a neighbor does not answer').length > 0);
  },

  async 'a node passes on the news that it got just before SIGTERM'() {
    setUpMachine();
    const elm = await startListener('elm', { PEER_PORT: '7001' });
    const ash = await startListener('ash', { NEIGHBORS: 'elm=127.0.0.1:7001' });
    await ash.offer(-5);
    assert.is(await ash.stop(), 143);
    await elm.untilValue(-5);
  },
};
