/**
 * The rule of gossip is implemented twice, once simply and once in fast loops, and four executors use it. They must produce
 * the same, draw by draw, and agree with an oracle that shares no code with them.
 */
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey, sequence } from '../../../base/random/index.ts';
import { slow } from '../../../base/slow.fixture.ts';
import { complete, randomRegular, star } from '../../../graph/generators/index.ts';
import type { Graph } from '../../../graph/index.ts';
import { createHost } from '../../engine/host.ts';
import { chooseLoop } from '../../engine/index.ts';
import type { ShardRound } from '../../engine/rounds/shards/shard.ts';
import { createSteps } from '../../engine/rounds/steps.ts';
import { createHosts } from '../../engine/testing/hosts.ts';
import { createNaive } from '../../engine/testing/naive.ts';
import {
  BASE,
  configurations,
  epidemics,
  isForShards,
  learners,
  MEMORIES,
  randomWeights,
  runningClusters,
} from '../configuration.fixture.ts';
import type { HostConfiguration } from '../configuration.ts';
import { BUILTIN_PROTOCOLS } from '../protocols/index.ts';
import { SCHEDULES } from '../schedule/schedule.ts';
import { AGGREGATES } from './aggregate.ts';
import { PLAIN } from './settings.ts';

/** Number of configurations to try; `.ci/run long-fuzz` tries more. */
const CONFIGURATIONS = Number(process.env.GOSSIP_FUZZ ?? 100);
/** Number of rounds that shards execute per call. */
const AT_ONCE = 3;

/** Executes the same configuration in every way and compares all results after every round. */
async function compare(
  configuration: HostConfiguration,
  { rounds, repetitions, hosts }: { rounds: number; repetitions: number[]; hosts: number },
  ofHost = configuration,
): Promise<void> {
  const { nodeCount } = configuration.graph;
  const draw = sequence(deriveKey([configuration.seed % 2 ** 32]));
  const naive = createNaive(configuration);
  const host = createHost();
  await host.configure(ofHost);
  const steps = createSteps(configuration);
  const shards = isForShards(configuration)
    ? createHosts(configuration, Math.min(hosts, nodeCount), draw)
    : null;
  const now = () => ({
    values: Float64Array.from(naive.nodes, ({ value }) => value),
    participations: Uint32Array.from(naive.nodes, ({ participations }) => participations),
  });
  for (const repetition of repetitions) {
    const begun = naive.reset(repetition);
    assert.equal(await host.reset(repetition), begun);
    assert.equal(await steps.reset(repetition, null), begun);
    assert.equal(await host.values(), now().values);
    shards?.reset(repetition);
    let parts: ShardRound[][] = [];
    for (let round = 1; round <= rounds; round++) {
      const where = `round ${round} of run ${repetition}`;
      const simulated = naive.runRound(round);
      const { values, participations } = now();
      assert.equal(await host.runRound(round), simulated, where);
      assert.equal(await host.values(), values, where);
      assert.equal(await host.participations(), participations, where);
      assert.equal(steps.runRound(round), simulated, where);
      assert.equal(steps.values, values, where);
      assert.equal(steps.participations, participations, where);
      const { initiators, partners } = steps.exchanges();
      assert.equal(
        Array.from(initiators, (initiator, turn) => [initiator, partners[turn]]),
        naive.picks,
        where,
      );
      if (shards === null) continue;
      if (parts.length === 0) {
        parts = await shards.runRounds(round, Math.min(rounds, round + AT_ONCE - 1));
      }
      const part = parts.shift()!;
      for (const count of ['exchanges', 'useful', 'messages', 'rumors', 'lost'] as const) {
        const sum = part.reduce((all, one) => all + one[count], 0);
        assert.is(sum, simulated[count], `${where}: ${count}`);
      }
      if (configuration.behavior?.interest) {
        assert.is(
          part.every(({ isStuck }) => isStuck),
          naive.isStuck(),
          where,
        );
      }
      if ('active' in simulated)
        assert.is(
          part.reduce((all, { spreading }) => all + spreading, 0),
          simulated.active,
          where,
        );
      const arrivals = part.flatMap((one) => one.arrivals).sort((a, b) => a - b);
      assert.equal(arrivals, simulated.arrivals, where);
      assert.equal(
        part.flatMap((one) => [...one.values]),
        [...values],
        where,
      );
      assert.equal(
        part.flatMap((one) => [...one.participations]),
        [...participations],
        where,
      );
      if (parts.length > 0) continue;
      for (const [turn, [initiator, partner]] of naive.picks.entries()) {
        const last = shards.initiated(initiator)!;
        assert.is(last.round, round);
        // With schedule random, a node may have several turns.
        if (configuration.behavior !== undefined) continue;
        if (last.turn === turn) assert.is(last.other, partner, where);
        else assert.is(naive.picks[last.turn][0], initiator, where);
      }
    }
  }
}

test('the configurations include every optional setting, and its absence', () => {
  const sample = fc.sample(configurations, { seed: 1, numRuns: 100 });
  for (const setting of ['rates', 'behavior', 'faults', 'until', 'endsCutOff'] as const) {
    const { length } = sample.filter((configuration) => setting in configuration);
    assert.ok(length >= 20 && length <= 80, `${length} of 100 have ${setting}`);
  }
});

test('all implementations run the same for every configuration', async () => {
  await fc.assert(
    fc.asyncProperty(configurations, fc.integer({ min: 1, max: 6 }), (configuration, hosts) =>
      compare(configuration, { rounds: 5, repetitions: [1, 7], hosts }),
    ),
    { seed: 1, numRuns: CONFIGURATIONS },
  );
});

test('all implementations run the same epidemics', async () => {
  await fc.assert(
    fc.asyncProperty(epidemics, fc.integer({ min: 1, max: 6 }), (configuration, hosts) => {
      assert.is(chooseLoop(configuration, 1), 'epidemic');
      return compare(configuration, { rounds: 8, repetitions: [1, 7], hosts });
    }),
    { seed: 1, numRuns: CONFIGURATIONS },
  );
});

test('all implementations run the same with strategies that learn', async () => {
  const covered = new Set();
  await fc.assert(
    fc.asyncProperty(learners, fc.integer({ min: 1, max: 6 }), (configuration, hosts) => {
      const { behavior, graph, faults } = configuration;
      const rule = behavior.createLearner(graph).ranks ? 'highest' : 'drawn';
      covered.add(`${chooseLoop(configuration, 1)} ${rule} ${faults !== undefined}`);
      return compare(configuration, { rounds: 6, repetitions: [1, 7], hosts });
    }),
    { seed: 1, numRuns: CONFIGURATIONS },
  );
  assert.is(covered.size, 8, 'two loops and two rules, with and without faults');
});

test('all loops run the same in a running cluster', async () => {
  const covered = new Set();
  await fc.assert(
    fc.asyncProperty(runningClusters, (configuration) => {
      const { runningFor, memory, behavior, faults } = configuration;
      if (runningFor > 0 && (memory !== 'none' || behavior?.createLearner))
        covered.add(`${chooseLoop(configuration, 1000)} ${faults?.outages.length > 0}`);
      return compare(configuration, { rounds: 5, repetitions: [1, 7], hosts: 1 });
    }),
    { seed: 1, numRuns: 4 * CONFIGURATIONS },
  );
  assert.is(covered.size, 6, 'three loops, with and without outages');
});

const LARGE: [string, Graph, { rounds: number; hosts: number }][] = [
  ['a star', star(150), { rounds: 3, hosts: 3 }],
  ['a complete graph', complete(90), { rounds: 3, hosts: 2 }],
  // More nodes than the number of turns that are prepared at a time.
  ['a regular graph', randomRegular(2100, 4, sequence(deriveKey([5]))), { rounds: 2, hosts: 2 }],
];

for (const [name, graph, { rounds, hosts }] of LARGE) {
  slow(test)(`all implementations play the same on ${name}`, async () => {
    for (const [row, schedule] of SCHEDULES.entries()) {
      for (const [column, memory] of MEMORIES.entries()) {
        for (const [layer, weights] of [null, randomWeights(graph, 1)].entries()) {
          // Covers all pairs; the test above covers all triples on small graphs.
          const aggregate = AGGREGATES[(row + column + layer) % AGGREGATES.length];
          const configuration = { ...BASE, graph, schedule, memory, weights, aggregate };
          await compare(configuration, { rounds, repetitions: [1], hosts });
        }
      }
    }
  });
}

test('nodes that agree on another value than the mean do not hold the mean', async () => {
  const fields = { fanOut: 1, interest: null, beta: null, gamma: null };
  for (const name of ['push', 'pull'] as const) {
    const origin = { protocol: { name, file: null, sha256: null }, ...fields };
    const behavior = { origin, protocol: BUILTIN_PROTOCOLS[name], ...fields, createLearner: null };
    await compare(
      { ...BASE, aggregate: 'mean', behavior },
      { rounds: 20, repetitions: [1, 2], hosts: 2 },
    );
  }
});

/** Returns the same settings, with a copy of the protocol that does not count as built in. */
function asCustom(configuration) {
  const { behavior = PLAIN } = configuration;
  return { ...configuration, behavior: { ...behavior, protocol: { ...behavior.protocol } } };
}

test('the fast loop runs a custom protocol as the other loops do', async () => {
  const plain = configurations.map((drawn) => ({ ...drawn, memory: 'none' }));
  const fast = plain.filter((one) => chooseLoop(asCustom(one), 1) === 'fast');
  await fc.assert(
    fc.asyncProperty(fast, (one) =>
      compare(one, { rounds: 5, repetitions: [1, 7], hosts: 1 }, asCustom(one)),
    ),
    { seed: 2, numRuns: CONFIGURATIONS / 2 },
  );
});

test('partners, faults and interest carry over from one block of turns to the next', async () => {
  const graph = randomRegular(1100, 6, sequence(deriveKey([8])));
  const faults = { loss: 0.3, outages: [], partitions: [] };
  const coin = { after: 'feedback', by: 'coin', k: 2 };
  for (const [index, schedule] of SCHEDULES.entries()) {
    const fields = { fanOut: 3, interest: index % 2 === 0 ? null : coin, beta: null, gamma: null };
    const origin = { protocol: { name: 'push', file: null, sha256: null }, ...fields };
    const behavior = { origin, protocol: BUILTIN_PROTOCOLS.push, ...fields, createLearner: null };
    const weights = index < 2 ? randomWeights(graph, 1) : null;
    const configuration = { ...BASE, graph, schedule, weights, faults, behavior };
    for (const one of [configuration, asCustom(configuration)]) {
      await compare(configuration, { rounds: 3, repetitions: [1], hosts: 1 }, one);
    }
  }
});

test('all implementations lose the same messages', async () => {
  const faults = { loss: 0.3, outages: [], partitions: [] };
  const small = randomRegular(60, 4, sequence(deriveKey([6])));
  for (const [index, schedule] of SCHEDULES.entries()) {
    const aggregate = index % 2 === 0 ? 'minimum' : 'maximum';
    for (const weights of [null, randomWeights(small, 1)]) {
      const configuration = {
        ...BASE,
        graph: small,
        schedule,
        weights,
        aggregate,
        faults,
      } as const;
      await compare(configuration, { rounds: 6, repetitions: [1, 2], hosts: 2 });
    }
  }
  // More nodes than the number of turns that are prepared at a time.
  const graph = randomRegular(2100, 4, sequence(deriveKey([6])));
  await compare({ ...BASE, graph, faults }, { rounds: 2, repetitions: [1], hosts: 2 });
});

test('hosts continue when simulated faults lose requests whose partners depend on earlier exchanges', async () => {
  const faults = { loss: 0.3, outages: [], partitions: [] };
  const graph = randomRegular(20, 4, sequence(deriveKey([7])));
  for (const schedule of SCHEDULES) {
    const configuration = { ...BASE, graph, schedule, memory: 'complex', faults } as const;
    await compare(
      { ...configuration, aggregate: 'minimum' },
      { rounds: 6, repetitions: [1], hosts: 3 },
    );
  }
});

test.run();
