/** Names whose lookups hang, and names with several addresses. */
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import * as assert from 'uvu/assert';
import { setHosts, setUpMachine, startMuteNameServer } from './machine.ts';
import { startListener, startNode, until } from './nodes.ts';

const DEAD = ['elm', 'fir', 'oak', 'pine', 'teak'];
const WITHOUT_PERIOD = { GOSSIP_PERIOD: undefined, GOSSIP_TOKEN: undefined, PEER_TOKEN: undefined };

/** Starts ash, and waits until the lookups of its dead neighbors hang. Its own name would hang too. */
async function startAmongDead(others: string[] = [], options = {}) {
  const wasAsked = await startMuteNameServer();
  const ash = await startNode('ash', { NEIGHBORS: [...others, ...DEAD].join() }, options);
  await until(() => DEAD.every(wasAsked));
  return ash;
}

/** Starts a node at 127.0.0.1 whose ports drop each SYN until it gets SIGCONT. */
async function startFrozen(name: string, variables: object) {
  writeFileSync('/proc/sys/net/core/somaxconn', '1');
  const node = await startListener(name, variables, { flags: ['--host', '127.0.0.1'] });
  writeFileSync('/proc/sys/net/core/somaxconn', '4096');
  node.child.kill('SIGSTOP');
  await until(() => readFileSync(`/proc/${node.child.pid}/stat`, 'utf8').includes(') T '));
  const { port, peerPort } = node.listening;
  // The queue of a port takes one connection more than its limit.
  for (const filled of [port, port, peerPort, peerPort])
    await once(connect(filled, '127.0.0.1'), 'connect');
  return node;
}

/** Returns the cases of a name with two addresses, for a neighbor at this address or URL. */
function listHandshakeCases(transport: string, address: string) {
  const elm = { ...WITHOUT_PERIOD, NODE_VALUE: '5', GRPC_PORT: '9000', PEER_PORT: '7001' };

  function startCaller() {
    return startNode('ash', { ...WITHOUT_PERIOD, NEIGHBORS: `elm=${address}` });
  }

  return {
    async [`${transport}: a slow handshake succeeds, although the name has more addresses`]() {
      setUpMachine([], ['127.0.0.1 many', '127.0.0.2 many', '::1 many']);
      const ash = await startCaller();
      const frozen = await startFrozen('elm', elm);
      await ash.inspect();
      const called = ash.call('Gossip/Gossip');
      await sleep(700);
      frozen.child.kill('SIGCONT');
      await called;
      assert.is(await ash.metric('gossip_value'), 5);
    },
    async [`${transport}: a name reaches its last address, past a silent and a closed one`]() {
      setUpMachine([], ['127.0.0.1 many', '127.0.0.2 many', '127.0.0.4 many']);
      const ash = await startCaller();
      await startFrozen('elm', elm);
      await startListener('elm', elm, { flags: ['--host', '127.0.0.4'] });
      await ash.call('Gossip/Gossip');
      assert.is(await ash.metric('gossip_value'), 5);
    },
  };
}

export const NAME_CASES = {
  async 'SIGTERM ends a node while its name server hangs'() {
    setUpMachine();
    const ash = await startAmongDead();
    assert.is(await ash.stop(), 143);
    assert.is(ash.logged('"stopped"').length, 1);
  },

  async 'StopApplication ends a node while its name server hangs'() {
    setUpMachine();
    const ash = await startAmongDead();
    await ash.call('Gossip/StopApplication');
    assert.is(await ash.exited, 0);
  },

  async 'SIGTERM ends PID 1 of a container while its name server hangs'() {
    setUpMachine();
    const { child, exited } = await startAmongDead([], { prefix: ['unshare', '--pid', '--fork'] });
    process.kill(Number(readFileSync(`/proc/${child.pid}/task/${child.pid}/children`, 'utf8')));
    assert.is(await exited, 143);
  },

  async 'lookups that hang do not cut a node off from a neighbor in the hosts file'() {
    setUpMachine(['192.0.2.2'], ['192.0.2.2 yew']);
    const ash = await startAmongDead(['yew:7001']);
    await startListener('yew', { PEER_PORT: '7001', PEER_HOST: '192.0.2.2', NODE_VALUE: '3' });
    await ash.untilValue(3);
  },

  async 'beside dead names, a neighbor is found at its new address, and then at its last known one'() {
    setUpMachine([], ['127.0.0.2 live']);
    const ash = await startAmongDead(['yew=live:7001']);
    for (const [hosts, PEER_HOST, value] of [
      [['127.0.0.2 live'], '127.0.0.2', 3],
      [['127.0.0.3 live'], '127.0.0.3', 2],
      [[], '127.0.0.3', 1],
    ]) {
      setHosts(hosts);
      const variables = { PEER_PORT: '7001', PEER_HOST, NODE_VALUE: `${value}` };
      const yew = await startListener('yew', variables);
      await ash.untilValue(value);
      await yew.stop('SIGKILL');
    }
  },

  async 'seeds whose names hang do not hold the other seed'() {
    setUpMachine([], ['127.0.0.1 yew']);
    await startMuteNameServer();
    await startNode('yew', { JOIN: '127.0.0.1:7001', PEER_PORT: '7001', NODE_VALUE: '3' });
    const ash = await startNode('ash', { JOIN: [...DEAD, 'yew:7001'].join() });
    await ash.untilValue(3);
    assert.is(await ash.stop(), 143);
  },

  ...listHandshakeCases('TCP', 'many:7001'),
  ...listHandshakeCases('HTTP', 'http://many:9000'),
};
