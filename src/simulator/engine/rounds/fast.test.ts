import { deepStrictEqual } from 'node:assert';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey, sequence } from '../../../base/random/index.ts';
import { randomRegular } from '../../../graph/generators/index.ts';
import {
  BASE,
  configurations,
  MEMORIES,
  randomWeights,
} from '../../model/configuration.fixture.ts';
import { PLAIN } from '../../model/node/settings.ts';
import { traceRuns } from './fast.fixture.ts';
import { createFast, type Reused } from './fast.ts';
import { createGeneral } from './general.ts';
import { chooseLoop } from './loops.ts';

test('nothing that an earlier configuration leaves in the memory changes a run', async () => {
  const reused: Reused = {};
  createFast(BASE, reused);
  const { memory } = reused;
  const supported = configurations.filter((one) => chooseLoop(one, 1) === 'fast');
  // As numbers, these bytes are NaN, negative and huge. Null keeps those of the last configuration.
  const stale = fc.constantFrom(null, 0xff, 0xc0, 0x7f);
  await fc.assert(
    fc.asyncProperty(supported, stale, async (configuration, byte) => {
      if (byte !== null) new Uint8Array(memory.buffer).fill(byte);
      const engine = createFast(configuration, reused);
      assert.is(engine.nodes.values.buffer, memory.buffer);
      deepStrictEqual(await traceRuns(engine, 4), await traceRuns(createGeneral(configuration), 4));
    }),
    { numRuns: 200 },
  );
});

test('picks that are drawn ahead are those of the general loop, in many blocks', async () => {
  // With this many slots, the kernel also reads ahead.
  const graph = randomRegular(1100, 60, sequence(deriveKey([1])));
  const reused: Reused = {};
  for (const memory of MEMORIES) {
    for (const fanOut of [1, 2, 3, 4, 5]) {
      const configuration = {
        ...BASE,
        graph,
        memory,
        schedule: 'shuffled',
        weights: fanOut === 4 ? randomWeights(graph, 1) : null,
        behavior: { ...PLAIN, fanOut },
      };
      deepStrictEqual(
        await traceRuns(createFast(configuration, reused), 2),
        await traceRuns(createGeneral(configuration), 2),
      );
    }
  }
});

test.run();
