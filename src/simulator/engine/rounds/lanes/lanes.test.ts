import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../../base/slow.fixture.ts';
import { complete, generate, ring, star } from '../../../../graph/generators/index.ts';
import { BASE, configurations, randomWeights } from '../../../model/configuration.fixture.ts';
import type { HostConfiguration } from '../../../model/configuration.ts';
import { createHost } from '../../host.ts';
import { chooseLoop } from '../loops.ts';
import { createLanes, type Lanes } from './lanes.ts';
import { loadRoundsKernel } from './layout.ts';

const kernel = loadRoundsKernel()!;
/** Number of configurations to try; `.ci/run long-fuzz` tries more. */
const CONFIGURATIONS = Number(process.env.GOSSIP_FUZZ ?? 100);
/** Number of rounds of a run. Its lane is then idle for one round. */
const ROUNDS = 5;

/** Executes repetitions in every number of lanes, and checks every round against a host. */
async function check(configuration: HostConfiguration): Promise<void> {
  let count = 0;
  for (const wanted of [1, 16, 32] as const) {
    const lanes = createLanes(kernel, configuration, wanted)!;
    if (lanes.count > count) await checkLanes(lanes, configuration);
    count = lanes.count;
  }
}

/** Executes the first rounds of a run on a host, and returns what lanes must find in each. */
async function runRounds(host, count: number) {
  const rounds = [];
  for (let round = 1; round <= count; round++) {
    const { exchanges, useful, holding } = await host.runRound(round);
    const values = (await host.values()).slice();
    const busiest = (await host.participations()).reduce((a, b) => Math.max(a, b), 0);
    rounds.push({ counts: [exchanges, useful, holding], values, busiest });
  }
  return rounds;
}

async function checkLanes(lanes: Lanes, configuration: HostConfiguration): Promise<void> {
  const host = createHost();
  await host.configure(configuration);
  const roundsByLane = [];
  let next = 1;
  for (let time = 0; time < ROUNDS + 3; time++) {
    // Lanes begin at different times: in the upper half, all four of a vector of draws together.
    const roundOf = (lane: number) =>
      (time + 1 - ((2 * lane < lanes.count ? lane : lane >> 2) % 3)) % (ROUNDS + 1);
    const running = [...Array(lanes.count).keys()].filter((lane) => roundOf(lane) > 0);
    for (const lane of running.filter((one) => roundOf(one) === 1)) {
      const { holding } = await host.reset(next);
      assert.is(lanes.begin(lane, next++), holding);
      roundsByLane[lane] = await runRounds(host, Math.min(ROUNDS, ROUNDS + 3 - time));
    }
    const rounds = lanes.runRound();
    const busiest = lanes.busiest(running);
    for (const [index, lane] of running.entries()) {
      const expected = roundsByLane[lane].shift();
      assert.equal([lanes.exchanges, rounds.useful[lane], rounds.holding[lane]], expected.counts);
      assert.equal(lanes.valuesOf(lane), expected.values);
      assert.is(busiest[index], expected.busiest);
      if (roundOf(lane) === ROUNDS || time === ROUNDS + 2) lanes.end(lane);
    }
  }
}

test('lanes execute the same rounds as a host', async () => {
  const forLanes = configurations.map((configuration) => {
    const { behavior: _, faults: __, until: ___, ...plain } = configuration;
    const { aggregate, schedule } = plain;
    return {
      ...plain,
      memory: schedule === 'synchronous' ? ('none' as const) : plain.memory,
      aggregate: aggregate === 'mean' ? ('maximum' as const) : aggregate,
      schedule: schedule === 'synchronous' ? schedule : ('ascending' as const),
    };
  });
  await fc.assert(
    fc.asyncProperty(forLanes, async (configuration) => {
      assert.is(chooseLoop(configuration, 1000), 'lanes');
      await check(configuration);
    }),
    { seed: 1, numRuns: CONFIGURATIONS },
  );
});

slow(test)('nodes of a high degree receive more exchanges than a counter holds', async () => {
  for (const graph of [star(700), complete(300)]) {
    for (const weights of [null, randomWeights(graph, 1)]) {
      for (const schedule of ['ascending', 'synchronous'] as const) {
        for (const kind of ['random', 'numbers'] as const) {
          await check({ ...BASE, graph, weights, schedule, start: { kind } });
        }
      }
    }
  }
});

test('nodes with memory pick the same partners at any degree and with any weights', async () => {
  const scales = [0, Number.MIN_VALUE, 1, Number.MAX_VALUE];
  for (const graph of [star(700), complete(5), complete(64), complete(65)]) {
    const scaled = scales.map((scale) =>
      randomWeights(graph, 1).map((w) => scale * Math.min(1, w)),
    );
    for (const weights of [null, ...scaled]) {
      for (const memory of ['plain', 'complex'] as const) {
        for (const priorPartnerFactor of [0, 1e-120, 0.3]) {
          await check({ ...BASE, graph, weights, memory, priorPartnerFactor });
        }
      }
    }
  }
});

test('picks near the border between two neighbors are exact', async () => {
  // Several blocks and all small degrees. About one pick in a hundred is near a border.
  const parameters = { nodeCount: 2500, probability: 0.004 };
  const { graph } = generate({ family: 'erdos-renyi', parameters, seed: 1, connect: 'none' });
  for (const weights of [null, randomWeights(graph, 1)]) {
    for (const kind of ['random', 'numbers'] as const)
      await check({ ...BASE, graph, weights, start: { kind } });
  }
});

test('runs more nodes and values than 16 bits can count', async () => {
  const large = { ...BASE, graph: ring(70_001), start: { kind: 'numbers' } } as const;
  await check(large);
  await check({ ...large, memory: 'complex', priorPartnerFactor: 0.3 });
});

test('runs any start values, or leaves them to the host', async () => {
  const from = (...values: number[]): HostConfiguration => ({
    ...BASE,
    start: { kind: 'values', values: Float64Array.from(values) },
  });
  for (const values of [
    [0.1, 1.1, 2.1],
    [-1, 1, 0],
    [5, 5, 5],
    [1e300, -1e300, 7],
    [2 ** 53, 2 ** 53 + 2, 2 ** 53],
  ]) {
    await check(from(...values));
  }
  assert.is(createLanes(kernel, from(0, -0, 1), 16), null);
});

test('lanes take other weights, and nothing else', async () => {
  for (const graph of [ring(40), complete(70)]) {
    for (const memory of ['none', 'complex'] as const) {
      const first = { ...BASE, graph, memory, weights: randomWeights(graph, 1) };
      const second = { ...first, weights: randomWeights(graph, 2) };
      const lanes = createLanes(kernel, first, 16)!;
      await checkLanes(lanes, first);
      assert.ok(lanes.reweigh(second));
      const others: Partial<HostConfiguration>[] = [
        { weights: null },
        { seed: first.seed + 1 },
        { priorPartnerFactor: 0.123 },
        { graph: star(graph.nodeCount) },
      ];
      for (const other of others) assert.not.ok(lanes.reweigh({ ...first, ...other }));
      await checkLanes(lanes, second);
    }
  }
});

test.run();
