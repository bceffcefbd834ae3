import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { complete, generate, ring, star } from '../../graph/generators/index.ts';
import { BASE, configurations, randomWeights } from '../configuration.fixture.ts';
import type { HostConfiguration } from '../configuration.ts';
import { createHost } from '../host.ts';
import { loadRoundsKernel } from './kernel.ts';
import { createLanes, isForLanes, type Lanes } from './lanes.ts';

const kernel = loadRoundsKernel()!;
/** Number of configurations to try; .ci/long tries more. */
const CONFIGURATIONS = Number(process.env.GOSSIP_FUZZ ?? 100);
/** Lanes that have played this many rounds get the next repetition. */
const ROUNDS = 5;

/** Plays repetitions in several lanes and in one, and checks every round against a host. */
async function check(configuration: HostConfiguration): Promise<void> {
  for (const isWide of [true, false]) {
    await checkLanes(createLanes(kernel, configuration, isWide)!, configuration);
  }
}

async function checkLanes(lanes: Lanes, configuration: HostConfiguration): Promise<void> {
  const repetitions = lanes.count + 1;
  const hosts = Array.from({ length: lanes.count }, createHost);
  await Promise.all(hosts.map((host) => host.configure(configuration)));
  const isBegun = hosts.map(() => false);
  let next = 1;
  // Lanes begin at different times.
  for (let time = 0; next <= repetitions; time++) {
    for (const [lane, host] of hosts.entries()) {
      if ((time + lane) % ROUNDS !== 0) continue;
      isBegun[lane] = true;
      const { holding } = await host.reset(next);
      assert.is(lanes.begin(lane, next++), holding);
    }
    const rounds = lanes.play();
    const busiest = lanes.busiest();
    for (const [lane, host] of hosts.entries()) {
      if (!isBegun[lane]) continue;
      const round = 1 + ((time + lane) % ROUNDS);
      const { exchanges, useful, holding } = await host.play(round);
      assert.equal({ exchanges: lanes.exchanges, ...rounds[lane] }, { exchanges, useful, holding });
      assert.equal(lanes.valuesOf(lane), await host.values());
      assert.is(busiest[lane], Math.max(0, ...(await host.participations())));
    }
  }
}

test('lanes play the same rounds as a host', async () => {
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
      assert.ok(isForLanes(configuration));
      await check(configuration);
    }),
    { seed: 1, numRuns: CONFIGURATIONS },
  );
});

test('nodes of a high degree receive more exchanges than a counter holds', async () => {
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
        for (const priorPartnerFactor of [0, 0.3]) {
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

test('plays more nodes and values than 16 bits can count', async () => {
  const large = { ...BASE, graph: ring(70_001), start: { kind: 'numbers' } } as const;
  await check(large);
  await check({ ...large, memory: 'complex', priorPartnerFactor: 0.3 });
});

test('plays any start values, or leaves them to the host', async () => {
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
  assert.is(createLanes(kernel, from(0, -0, 1), true), null);
});

test('rejects simulations with other exchanges, or other rules for the end of runs', () => {
  assert.ok(isForLanes(BASE));
  assert.not.ok(isForLanes({ ...BASE, aggregate: 'mean' }));
  assert.not.ok(isForLanes({ ...BASE, schedule: 'random' }));
  assert.not.ok(isForLanes({ ...BASE, memory: 'complex', schedule: 'synchronous' }));
  assert.not.ok(isForLanes({ ...BASE, until: { kind: 'rounds', rounds: 3 } }));
  assert.not.ok(isForLanes({ ...BASE, faults: { loss: 0.1, outages: [], partitions: [] } }));
});

test.run();
