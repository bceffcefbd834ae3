import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createMemoryTransport } from '../transport/memory.ts';
import { createMember } from './index.ts';

test('members share and save entries without a node, a strategy or a payload', async () => {
  const transport = createMemoryTransport();
  const saved = {};
  function create(name, other) {
    const choice = { pick: () => other, miss() {}, setNeighbors() {} };
    const medium = { save: (text) => (saved[name] = text) };
    const storage = { medium, readOwner: () => ({}) };
    const neighbors = [{ name: other, address: null }];
    const settings = { name, neighbors, seeds: [], nameOption: String, log() {} };
    return createMember({ transport, choice, storage }, settings);
  }
  const a = create('a', 'b');
  const b = create('b', 'a');
  await transport.listen('a', a.answer);
  // Its broadcast cannot arrive, so only anti-entropy can bring it.
  a.entries.put('color', 'blue');
  await b.takeTurn();
  await b.saver.save();
  assert.is(b.entries.find('color').write.value, 'blue');
  assert.match(saved.b, '["color","blue",');
  assert.equal([b.failures.size, b.lastPartner()], [0, 'a']);
});

test.run();
