import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createHost } from '../../engine/host.ts';
import { complete } from '../../graph/generators/index.ts';
import { clearMemory, createMemory, forget, remember } from './memory.ts';

const START = Float64Array.of(1, 2, 4, 8);
const REVERSE = Uint32Array.of(2, 3, 0, 1);

test('plain memory lowers a weight at the first contact, and never forgets', () => {
  const memory = createMemory('plain', START, REVERSE, 0.5);
  remember(memory, 1);
  remember(memory, 1);
  remember(memory, 3);
  assert.equal([...memory.weights], [1, 1, 4, 4]);
  forget(memory, 0, 4);
  assert.equal([...memory.weights], [1, 1, 4, 4]);
});

test('complex memory lowers a weight at each contact, and resets all weights of a node', () => {
  const memory = createMemory('complex', START, REVERSE, 0.5);
  remember(memory, 1);
  remember(memory, 1);
  remember(memory, 3);
  assert.equal([...memory.weights], [1, 0.5, 4, 4]);
  forget(memory, 0, 2);
  assert.equal([...memory.weights], [1, 2, 4, 4]);
  remember(memory, 1);
  assert.is(memory.weights[1], 1);
});

test('every run begins with unchanged start weights and no contacts', () => {
  for (const kind of ['plain', 'complex'] as const) {
    const memory = createMemory(kind, START, REVERSE, 0);
    for (let run = 0; run < 2; run++) {
      remember(memory, 0);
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
