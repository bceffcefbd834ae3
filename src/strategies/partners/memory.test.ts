import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { complete } from '../../graph/generators/index.ts';
import { createHost } from '../../simulator/engine/host.ts';
import { createChoice } from './choice.ts';
import { clearMemory, forget, remember } from './memory.ts';

const START = Float64Array.of(1, 2, 4, 8);

/** Returns the memory of a single node with four neighbors. */
function createMemory(memory, priorPartnerFactor, weights = START) {
  const row = { offsets: Uint32Array.of(0, 4), neighbors: Uint32Array.of(1, 2, 3, 4) };
  const settings = { memory, priorPartnerFactor, weights };
  return createChoice(row, settings, () => new Uint32Array(4)).memory;
}

test('plain memory lowers a weight at the first contact, and never forgets', () => {
  const memory = createMemory('plain', 0.5);
  remember(memory, 0, 1);
  remember(memory, 0, 1);
  remember(memory, 0, 3);
  assert.equal([...memory.weights], [1, 1, 4, 4]);
  forget(memory, 0, 4);
  assert.equal([...memory.weights], [1, 1, 4, 4]);
});

test('complex memory lowers a weight at each contact, and resets all weights of a node', () => {
  const memory = createMemory('complex', 0.5);
  remember(memory, 0, 1);
  remember(memory, 0, 1);
  remember(memory, 0, 3);
  assert.equal([...memory.weights], [1, 0.5, 4, 4]);
  forget(memory, 0, 2);
  assert.equal([...memory.weights], [1, 2, 4, 4]);
  remember(memory, 0, 1);
  assert.is(memory.weights[1], 1);
});

test('complex memory keeps the exact ratios of its weights, however long nothing changes', () => {
  for (const unit of [1, 2 ** -300, 2 ** 600]) {
    const start = Float64Array.of(unit, 0, 3 * unit, 8 * unit);
    for (const factor of [0.5, 2 ** -100]) {
      const memory = createMemory('complex', factor, start);
      for (let contact = 0; contact < 20_000; contact++) remember(memory, 0, contact % 4);
      const [first] = memory.weights;
      assert.equal(
        [...memory.weights].map((weight) => weight / first),
        [1, 0, 3, 8],
      );
      assert.ok(first <= unit * 2 ** -64, 'rejection sampling must still reject it');
    }
  }
});

test('every run begins with unchanged start weights and no contacts', () => {
  for (const kind of ['plain', 'complex'] as const) {
    const memory = createMemory(kind, 0);
    for (let run = 0; run < 2; run++) {
      remember(memory, 0, 0);
      assert.is(memory.weights[0], 0);
      clearMemory(memory);
      assert.equal([...memory.weights], [1, 2, 4, 8]);
    }
    assert.equal([...START], [1, 2, 4, 8]);
  }
});

test('with factor 0, nodes pick new neighbors first, so all have a similar number of contacts', async () => {
  const graph = complete(100);
  for (const memory of ['none', 'plain', 'complex'] as const) {
    const host = createHost();
    await host.configure({
      graph,
      graphWords: [],
      seed: 1,
      aggregate: 'minimum',
      schedule: 'ascending',
      // All values are equal and never change, so complex memory forgets nothing.
      start: { kind: 'values', values: new Float64Array(100) },
      redraw: 'graph',
      tolerance: 0,
      weights: null,
      memory,
      priorPartnerFactor: 0,
    });
    await host.reset(1);
    // 4,900 exchanges; there are 4,950 pairs. Of 200 seeds, the least difference without memory was 25, the greatest
    // with it 15.
    for (let round = 1; round <= 49; round++) await host.runRound(round);
    const participations = await host.participations();
    const difference = Math.max(...participations) - Math.min(...participations);
    assert.is(difference < 20, memory !== 'none', `${memory}: ${difference}`);
    await host.stop();
  }
});

test.run();
