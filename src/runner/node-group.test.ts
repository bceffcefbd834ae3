import { setImmediate } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createNodeGroup } from './node-group.ts';

test('nodes that report their exchanges overlap their turns, and get no other call', async () => {
  const values = { a: 4, b: 3, c: 2, d: 1 };
  const start = Object.entries(values).map(([name, value]) => ({ name, value }));
  const begun = [];
  const nodes = ['ab', 'ba', 'cd', 'db'].map(([name, partner]) => ({
    client: {
      nextPartner: () => partner,
      async gossip() {
        begun.push(name);
        await setImmediate();
        const value = Math.min(values[name], values[partner]);
        Object.assign(values, { [name]: value, [partner]: value });
        return { exchange: { partner, value, partnerValue: value } };
      },
    },
  }));
  const group = createNodeGroup(nodes, start, assert.unreachable);
  await group.reset(1);
  await group.runRound(1);
  assert.equal(begun, ['a', 'c', 'b', 'd']);
  assert.equal([...(await group.values())], [3, 1, 1, 1]);
});

test('asks only the nodes for their history whose state shows a part of it', async () => {
  const asked = [];
  const states = [
    { name: 'a', value: 1, history: [1, 1, 1], participations: 2 },
    { name: 'b', value: 1, history: [1], participations: 2 },
  ];
  const nodes = states.map(({ name }, index) => ({
    client: {
      nextPartner: () => '',
      gossip: async () => ({
        exchange: { partner: states[1 - index].name, value: 1, partnerValue: 1 },
      }),
      async history() {
        asked.push(name);
        return { valueEntries: [{ value: 1 }, { value: 1 }, { value: 1 }] };
      },
    },
  }));
  const group = createNodeGroup(nodes, states, async () => {
    asked.push('states');
    return states;
  });
  await group.reset(1);
  await group.runRound(1);
  assert.equal([...(await group.participations())], [2, 2]);
  assert.equal(asked, ['states', 'b', 'states']);
});

test.run();
