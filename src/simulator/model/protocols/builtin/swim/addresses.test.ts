/** Nodes that return with a new address. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { clusterOf, outage } from '../../../../engine/events/membership.fixture.ts';
import { runTraced } from '../../../../engine/events/run.fixture.ts';
import { range, startNode } from '../single-node.fixture.ts';
import { ALIVE, DEAD, LEFT, SUSPECT } from './members.ts';
import swim from './swim.ts';

const start = (parameters = {}, addresses = {}) =>
  startNode(swim, {
    neighbors: range(1, 3),
    addresses,
    phase: 0,
    parameters: { pushPullInterval: 0, reconnectInterval: 0, ...parameters },
    reply: ({ kind, message }) =>
      kind === 'ping' ? { kind: 'ack', sequence: message.sequence, news: null } : undefined,
  });
const receive = (node, status, incarnation, address = 0) =>
  node.receive(2, {
    kind: 'gossip',
    news: [{ status, member: 1, incarnation, detail: -1, address }],
  });
/** Returns the address at which the node probes member 1, or null if it does not. */
function probedAddress(node) {
  const ping = node.advance(6000).find(({ kind, to }) => kind === 'ping' && to === 1);
  return ping ? (ping.message.to ?? 0) : null;
}

for (const [name, status, wait, parameters, expected] of [
  ['alive', ALIVE, 0, { reclaimTime: 1 }, 0],
  ['suspect', SUSPECT, 2, { reclaimTime: 1 }, 0],
  ['dead', DEAD, 20_000, {}, null],
  ['dead for just the reclaim time', DEAD, 1000, { reclaimTime: 1000 }, null],
  ['dead for longer', DEAD, 1001, { reclaimTime: 1000 }, 1],
  ['purged', DEAD, 35_000, {}, 1],
  ['left', LEFT, 0, {}, 1],
  ['alive under another name', ALIVE, 0, { randomNames: true }, 1],
]) {
  test(`${name}: a new address is ${expected ? 'accepted' : 'a conflict'}, whatever its incarnation`, () => {
    for (const incarnation of [1, 9]) {
      const node = start(parameters);
      receive(node, status, 5);
      node.advance(wait);
      receive(node, ALIVE, incarnation, 1);
      assert.is(probedAddress(node), expected);
    }
  });
}

test('updates about a former name do not affect the new one', () => {
  const node = start({ randomNames: true });
  receive(node, ALIVE, 1, 1);
  receive(node, ALIVE, 9);
  receive(node, DEAD, 9);
  assert.is(probedAddress(node), 1);
});

test('a node receives only at its address, replies to the real one, and pings where it is asked to', () => {
  const node = start({}, { 0: 1, 2: 3 });
  const targets = (fields) =>
    node
      .receive(2, { kind: 'ping', sequence: 1, news: null, ...fields })
      .map(({ message }) => message.to);
  assert.equal(targets({}), []);
  assert.equal(targets({ to: 1 }), [3]);
  assert.equal(targets({ to: 1, kind: 'ping_req', target: 1, targetAddress: 7 }), [7]);
});

test('views that list a former address do not agree, although nobody is suspected yet', () => {
  const run = (hasNewAddress, duration) => {
    const faults = { outages: [outage([1], 1, 0.001, { forgets: true, hasNewAddress })] };
    return runTraced(clusterOf(swim, 5, { faults, duration })).membership;
  };
  assert.equal([run(false, 1.1e6).isWhole, run(true, 1.1e6).isWhole], [true, false]);
  const { agreed, falseDeaths, isWhole } = run(true, 200e6);
  assert.equal([falseDeaths, isWhole], [1, true]);
  assert.ok(agreed > 4000 + 30_000, 'the suspicion has timed out, and the entry is purged');
});

test.run();
