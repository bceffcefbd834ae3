import { test } from 'uvu';
import * as assert from 'uvu/assert';
import overdue from '../../../strategies/builtin/overdue.ts';
import { createExecutor } from '../../index.ts';
import { BASE } from '../../model/configuration.fixture.ts';
import { PLAIN } from '../../model/node/settings.ts';
import { PUSH_PULL } from '../../model/protocols/index.ts';
import { chooseLoop } from './loops.ts';

const LOSS = { loss: 0.1, outages: [], partitions: [] };
const CUSTOM = { ...PLAIN, protocol: { ...PUSH_PULL } };
const LEARNS = { ...PLAIN, createLearner: () => null };
const RULE = { ...LEARNS, rule: { name: 'overdue' } };
const SPLIT = { nodes: { kind: 'random', count: 1 }, from: 1, until: 2, isOneWay: false };

test('chooses the fastest loop that supports all settings', () => {
  const cases = [
    ['lanes', {}],
    ['lanes', { memory: 'complex', aggregate: 'maximum' }],
    ['lanes', { schedule: 'synchronous' }],
    ['fast', { schedule: 'synchronous', memory: 'complex' }],
    ['fast', { aggregate: 'mean' }],
    ['fast', { schedule: 'random' }],
    ['fast', { until: { kind: 'rounds', rounds: 3 } }],
    ['fast', { faults: LOSS }],
    ['fast', { faults: LOSS, aggregate: 'mean', memory: 'plain', schedule: 'synchronous' }],
    ['fast', { faults: { ...LOSS, partitions: [SPLIT] } }],
    ['fast', { behavior: PLAIN }],
    ['fast', { behavior: CUSTOM, faults: LOSS }],
    ['fast', { behavior: CUSTOM, aggregate: 'mean' }],
    ['fast-learning', { behavior: RULE, faults: { ...LOSS, partitions: [SPLIT] } }],
    ['fast-learning', { behavior: RULE, aggregate: 'mean', schedule: 'shuffled', runningFor: 3 }],
    ['learning', { behavior: { ...RULE, origin: { ...PLAIN.origin, fanOut: 2 } } }],
    ['learning', { behavior: RULE, faults: { ...LOSS, partitions: [SPLIT, SPLIT] } }],
    ['general', { behavior: RULE, schedule: 'synchronous' }],
    ['general', { behavior: RULE, faults: LOSS, aggregate: 'mean' }],
    ['general', { behavior: { ...RULE, protocol: CUSTOM.protocol } }],
    ['learning', { behavior: LEARNS }],
    ['learning', { behavior: { ...PLAIN.origin, learning: {} } }],
    ['learning', { behavior: LEARNS, aggregate: 'mean', schedule: 'shuffled' }],
    ['learning', { behavior: LEARNS, faults: { ...LOSS, partitions: [SPLIT, SPLIT] } }],
    ['general', { behavior: LEARNS, memory: 'plain' }],
    ['general', { behavior: LEARNS, schedule: 'synchronous' }],
    ['general', { behavior: LEARNS, faults: LOSS, aggregate: 'mean' }],
    ['general', { behavior: { ...LEARNS, protocol: CUSTOM.protocol } }],
    ['general', { faults: { ...LOSS, partitions: [SPLIT, SPLIT] } }],
    ['general', { behavior: CUSTOM, faults: LOSS, aggregate: 'mean' }],
    ['general', { behavior: CUSTOM, memory: 'plain' }],
    ['general', { behavior: CUSTOM, schedule: 'synchronous' }],
  ];
  for (const [loop, settings] of cases) {
    assert.is(chooseLoop({ ...BASE, ...settings }, 1000), loop, JSON.stringify(settings));
  }
  assert.is(chooseLoop(BASE, 1), 'fast');
  const planned = { ...BASE, behavior: PLAIN.origin };
  assert.is(chooseLoop(planned, 1, overdue), 'fast-learning');
  assert.is(chooseLoop(planned, 1, { ...overdue }), 'learning');
});

test('a new setting, value or fault gets the general loop', () => {
  for (const added of [{ skip: 0.5 }, { schedule: 'zigzag' }, { faults: { ...LOSS, delay: 2 } }]) {
    assert.is(chooseLoop({ ...BASE, ...added }, 1000), 'general');
  }
});

test('a setting that no fast loop declares runs in the general loop', async () => {
  // Only the general loop calls the protocol.
  const { hear } = PUSH_PULL;
  let calls = 0;
  PUSH_PULL.hear = (...received) => {
    calls++;
    hear(...received);
  };
  async function simulate(host) {
    const rounds = [];
    const run = { maxRounds: 100, aggregate: host.aggregate };
    const repetitions = Array.from({ length: 500 }, (_, index) => index + 1);
    await createExecutor().executeAll({ host, run }, repetitions, async (repetition, result) => {
      rounds[repetition] = result.rounds;
    });
    return rounds;
  }
  try {
    const plain = await simulate(BASE);
    assert.is(calls, 0);
    assert.equal(await simulate({ ...BASE, skip: 0.5 }), plain);
    assert.ok(calls > 0);
    assert.ok(plain.some((rounds) => rounds > 0));
  } finally {
    PUSH_PULL.hear = hear;
  }
});

test('with a large fan-out, the fast loop loses the same messages as the general one', async () => {
  async function simulate(host) {
    const runs = [];
    const run = { maxRounds: 100, aggregate: host.aggregate };
    await createExecutor().executeAll({ host, run }, [1, 2, 3], async (repetition, result) => {
      runs[repetition - 1] = result.counts;
    });
    return runs;
  }
  for (const schedule of ['ascending', 'synchronous', 'random']) {
    for (const fanOut of [5, 1000]) {
      const faults = { ...LOSS, loss: 0.6 };
      const host = { ...BASE, schedule, faults, behavior: { ...PLAIN, fanOut } };
      assert.is(chooseLoop(host, 3), 'fast');
      const runs = await simulate(host);
      assert.ok(runs.every(({ lost }) => lost > 0));
      assert.equal(runs, await simulate({ ...host, skip: 0.5 }));
    }
  }
});

test.run();
