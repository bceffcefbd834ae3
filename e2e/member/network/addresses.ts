/** Where nodes listen, and what happens when that changes. */
import { once } from 'node:events';
import { connect } from 'node:net';
import * as assert from 'uvu/assert';
import { addMachine, ip, setHosts, setUpMachine } from './machine.ts';
import { startNode, until, untilAllAnswer } from './nodes.ts';

/** Starts ash and elm, each with the host at which it calls the other, and waits until both have had an answer. */
async function startPair(elmHost: string, ashHost: string, shared = {}) {
  const nodes = await Promise.all([
    startNode('ash', { ...shared, NEIGHBORS: `elm=${elmHost}:7001` }),
    startNode('elm', { ...shared, NEIGHBORS: `ash=${ashHost}:7000`, PEER_PORT: '7001' }),
  ]);
  await Promise.all(nodes.map(untilAllAnswer));
  return nodes;
}

export const ADDRESS_CASES = {
  async 'a node whose own name resolves to loopback answers on both families, and logs where'() {
    setUpMachine(['192.0.2.1', '2001:db8::2'], ['127.0.1.1 ash elm']);
    const [{ listening }] = await startPair('[2001:db8::2]', '192.0.2.1');
    assert.equal([listening.host, listening.peerHost], ['::', '::']);
  },

  async 'neighbors at [::1] need no settings, and their nodes stay on loopback'() {
    setUpMachine(['192.0.2.1', '2001:db8::2']);
    const [{ listening }] = await startPair('[::1]', '[::1]', { PEER_TOKEN: undefined });
    assert.equal([listening.host, listening.peerHost], ['127.0.0.1', '127.0.0.1']);
    for (const host of ['192.0.2.1', '2001:db8::2']) {
      const [error] = await once(connect(7000, host), 'error');
      assert.is(error.code, 'ECONNREFUSED');
    }
  },

  async 'neighbors may mix [::1] and localhost'() {
    setUpMachine();
    await startPair('[::1]', 'localhost', { PEER_TOKEN: undefined });
  },

  async 'neighbors with URLs at [::1] need no settings'() {
    setUpMachine();
    const start = (name: string, GRPC_PORT: string, NEIGHBORS: string) =>
      startNode(name, { GRPC_PORT, NEIGHBORS, PEER_PORT: undefined }, { host: '[::1]' });
    const nodes = await Promise.all([
      start('ash', '8100', 'elm=http://[::1]:8101'),
      start('elm', '8101', 'ash=http://[::1]:8100'),
    ]);
    await Promise.all(nodes.map(untilAllAnswer));
  },

  async 'PEER_HOST and --host may have brackets'() {
    setUpMachine();
    const nodes = await Promise.all([
      startNode('ash', { NEIGHBORS: 'elm=[::1]:7001', PEER_HOST: '[::]' }),
      startNode(
        'elm',
        { NEIGHBORS: 'ash=[::1]:7000', PEER_PORT: '7001' },
        { flags: ['--host', '[::1]'], host: '[::1]' },
      ),
    ]);
    await Promise.all(nodes.map(untilAllAnswer));
    assert.equal(
      nodes.map(({ listening }) => listening.peerHost),
      ['::', '::1'],
    );
  },

  async 'a node answers at its new address, to which its name has followed'() {
    setUpMachine(['192.0.2.1', '192.0.2.2'], ['192.0.2.1 ash', '192.0.2.2 elm']);
    const nodes = await startPair('elm', 'ash');
    ip('address del 192.0.2.2/32 dev lo');
    ip('address add 192.0.2.3 dev lo');
    setHosts(['192.0.2.1 ash', '192.0.2.3 elm']);
    await Promise.all(nodes.map(untilAllAnswer));
  },

  async 'a member advertises its new address'() {
    setUpMachine();
    const prefix = await addMachine('192.0.2.2');
    const variables = { JOIN: '192.0.2.1' };
    const [ash] = await Promise.all([
      startNode('ash', variables),
      startNode('elm', variables, { prefix }),
    ]);
    await untilAllAnswer(ash);
    ip('address del 192.0.2.2/24 dev far', prefix);
    ip('address add 192.0.2.3/24 dev far', prefix);
    await untilAllAnswer(ash);
  },

  async 'a seed that was first called over a bridge advertises an address that a later member reaches'() {
    setUpMachine();
    const container = await addMachine('198.51.100.2');
    const machine = await addMachine('192.0.2.2');
    ip('route add default via 198.51.100.1', container);
    const ash = await startNode('ash', { JOIN: '127.0.0.1', PEER_HOST: '0.0.0.0' });
    const untilAshIsAt = (node: typeof ash, host: string) =>
      until(async () => {
        const { members = [] } = await node.call('v1.MemberService/List');
        const { address, status } = members.find(({ name }) => name === 'ash') ?? {};
        return address === `${host}:7000` && status === 'alive';
      });
    const start = (name: string, JOIN: string, prefix: string[]) =>
      startNode(name, { JOIN }, { prefix, host: JOIN.replace(/1$/, '2') });

    const box = await start('box', '198.51.100.1', container);
    await untilAshIsAt(box, '198.51.100.1');
    const elm = await start('elm', '192.0.2.1', machine);
    for (const node of [elm, box]) await untilAshIsAt(node, '192.0.2.1');
    await until(async () => {
      const { neighbors = [] } = await elm.inspect();
      return neighbors.some(({ name, answeredAtMs }) => name === 'ash' && answeredAtMs);
    });
  },
};
