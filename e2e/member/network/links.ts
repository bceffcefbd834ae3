/** A link on which one value takes longer than the deadline of an exchange. */
import { execFileSync } from 'node:child_process';
import * as assert from 'uvu/assert';
import { ip, setUpMachine } from './machine.ts';
import { startListener, startNode, until } from './nodes.ts';

const VALUE = 'x'.repeat(65_536);

/** Slows down the packets from and to port 7000, and no others. */
function throttle(): void {
  ip('link set lo mtu 1500');
  for (const command of [
    'qdisc add dev lo root handle 1: htb',
    'class add dev lo parent 1: classid 1:1 htb rate 96kbit',
    // In a long queue, a second call would get no byte through until the value has arrived.
    'qdisc add dev lo parent 1:1 tbf rate 96kbit burst 3000 latency 400ms',
    'filter add dev lo parent 1: u32 match ip sport 7000 0xffff flowid 1:1',
    'filter add dev lo parent 1: u32 match ip dport 7000 0xffff flowid 1:1',
  ])
    execFileSync('tc', command.split(' '));
}

export const LINK_CASES = {
  async 'a call that makes progress is not abandoned, in either direction'() {
    setUpMachine();
    throttle();
    const elm = await startListener('elm', { NEIGHBORS: undefined, JOIN: '127.0.0.1:7000' });
    await until(
      async () => !(await elm.call('v1.EntryService/Put', { key: 'pulled', value: VALUE })).code,
    );
    const ash = await startNode('ash', { NEIGHBORS: 'elm=127.0.0.1:7000', PEER_PORT: '7001' });
    await until(async () => (await ash.metric('gossip_entries')) === 1);
    await until(
      async () => !(await ash.call('v1.EntryService/Put', { key: 'pushed', value: VALUE })).code,
    );
    await until(async () => (await elm.metric('gossip_entries')) === 2);
    assert.is(await ash.metric('gossip_exchanges_total', 'lost'), 0);
  },
};
