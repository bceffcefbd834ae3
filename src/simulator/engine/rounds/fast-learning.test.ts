import { deepStrictEqual } from 'node:assert';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey, sequence } from '../../../base/random/index.ts';
import { complete, randomRegular } from '../../../graph/generators/index.ts';
import { BUILTIN_STRATEGIES } from '../../../strategies/builtin-strategies.gen.ts';
import { BASE, configurations } from '../../model/configuration.fixture.ts';
import type { HostConfiguration } from '../../model/configuration.ts';
import { PLAIN } from '../../model/node/settings.ts';
import { createCodeFromPlan, loadSetup } from '../../model/setup.ts';
import { createHost } from '../host.ts';
import { traceRuns } from './fast.fixture.ts';
import { createFast, type Reused } from './fast.ts';
import { hasSlopes } from './fast-learning.ts';
import { createLearning } from './learning.ts';
import { chooseLoop } from './loops.ts';

const NAMES = [
  'overdue',
  'overdue_reach',
  'overdue_betweenness',
  'timetable',
  'untold',
  'untold_betweenness',
];
/** Number of configurations to try for each strategy; `.ci/run long-fuzz` tries more. */
const CONFIGURATIONS = Number(process.env.GOSSIP_FUZZ ?? 100);
const LOSS = { loss: 0.3, outages: [], partitions: [] };

/** Returns a configuration with push-pull and a strategy. The seed decides on its measures, parameters and ids. */
function withStrategy(
  configuration: HostConfiguration,
  name: string,
  strategy = BUILTIN_STRATEGIES[name],
): Promise<HostConfiguration> {
  const { graph, seed } = configuration;
  const random = sequence(deriveKey([seed % 2 ** 32]));
  const choose = (...options: number[]) => options[Math.floor(random() * options.length)];
  // Few different numbers make many ties. The last has the bit of the last round of a timetable.
  const measure = () => Float64Array.from(graph.neighbors, () => choose(0, 1, 1, 6, 2 ** 31));
  const firstId = choose(0, 5, 2 ** 40);
  const ids = Float64Array.from({ length: graph.nodeCount }, (_, node) => firstId + 3 * node);
  const learning = {
    strategy: { name, file: null, sha256: null },
    parameters: strategy.parameters.patience ? { patience: choose(1e-200, 0.4, 1) } : {},
    measures: Object.fromEntries(strategy.measures.map((name) => [name, measure()])),
    attributes: {},
    numbers: firstId === 0 ? null : ids,
  };
  return loadSetup(
    { ...configuration, weights: null, memory: 'none', behavior: { ...PLAIN.origin, learning } },
    createCodeFromPlan({ protocol: PLAIN, algorithm: { strategy } }),
  );
}

/** All tests share a memory, so that each configuration finds the bytes of another. */
const reused: Reused = {};

async function compare(configuration: HostConfiguration, rounds: number): Promise<void> {
  assert.is(chooseLoop(configuration, 1), 'fast-learning');
  // Without a learner, only the kernel can give the strategy's picks.
  const behavior = { ...configuration.behavior, createLearner: assert.unreachable };
  const kernel = createFast({ ...configuration, behavior }, reused);
  assert.is(kernel.nodes.values.buffer, reused.memory.buffer);
  deepStrictEqual(
    await traceRuns(kernel, rounds),
    await traceRuns(createLearning(configuration), rounds),
  );
}

const supported = fc
  .tuple(configurations, fc.constantFrom(null, null, null, 0, 3, 30))
  .map(([one, runningFor]) =>
    runningFor === null ? one : { ...one, schedule: 'shuffled', runningFor },
  )
  .filter(({ schedule }) => schedule !== 'synchronous')
  .filter(({ aggregate, faults }) => aggregate !== 'mean' || faults === undefined);

for (const name of NAMES) {
  test(`the kernel runs ${name} as its code does`, async () => {
    await fc.assert(
      fc.asyncProperty(supported, async (one) => compare(await withStrategy(one, name), 13)),
      { numRuns: CONFIGURATIONS },
    );
  });
}

test('it does so in many blocks, with slots that it reads ahead', async () => {
  const graph = randomRegular(1100, 60, sequence(deriveKey([1])));
  for (const name of NAMES) {
    const large = { ...BASE, graph, schedule: 'shuffled', runningFor: 2, faults: LOSS };
    await compare(await withStrategy(large, name), 3);
  }
});

test('it does so on dense graphs, where it skips neighbors by estimates of their weights', async () => {
  const dense = fc.record({
    name: fc.constantFrom('untold', 'untold_betweenness'),
    graph: fc.constantFrom(complete(66), randomRegular(80, 67, sequence(deriveKey([2])))),
    seed: fc.nat(),
    aggregate: fc.constantFrom('minimum', 'maximum', 'mean'),
    runningFor: fc.integer({ min: 1, max: 150 }),
    runsPerCluster: fc.constantFrom(1, 8),
    loss: fc.constantFrom(0, 0.3, 0.97),
  });
  await fc.assert(
    fc.asyncProperty(dense, async ({ name, loss, ...drawn }) => {
      const faults = loss === 0 || drawn.aggregate === 'mean' ? undefined : { ...LOSS, loss };
      const running = await withStrategy({ ...BASE, ...drawn, schedule: 'shuffled', faults }, name);
      assert.ok(hasSlopes(running));
      await compare(running, 13);
    }),
    { numRuns: CONFIGURATIONS / 2 },
  );
});

test('a host calls the code of a strategy only if it is custom, or without WebAssembly', async () => {
  async function simulate(strategy, kernel: string) {
    const configuration = await withStrategy({ ...BASE, graph: complete(9) }, 'untold', strategy);
    const { createLearner } = configuration.behavior;
    let hasLearner = false;
    configuration.behavior.createLearner = (graph) => {
      hasLearner = true;
      return createLearner(graph);
    };
    const host = createHost();
    const { GOSSIP_KERNEL = '' } = process.env;
    process.env.GOSSIP_KERNEL = kernel;
    await host.configure(configuration);
    process.env.GOSSIP_KERNEL = GOSSIP_KERNEL;
    await host.reset(1);
    return { hasLearner, round: await host.runRound(1) };
  }
  const { untold } = BUILTIN_STRATEGIES;
  const { hasLearner, round } = await simulate(untold, '');
  assert.not(hasLearner);
  assert.equal(await simulate(untold, 'js'), { hasLearner: true, round });
  assert.equal(await simulate({ ...untold }, ''), { hasLearner: true, round });
});

test('an abort ends the earlier rounds in the kernel', async () => {
  const host = createHost();
  const running = { ...BASE, schedule: 'shuffled', runningFor: 1e6 };
  await host.configure(await withStrategy(running, 'overdue'));
  let pauses = 0;
  const pause = () => (++pauses === 3 ? Promise.reject('aborted') : undefined);
  assert.is(await host.reset(1, pause).catch((reason) => reason), 'aborted');
});

test.run();
