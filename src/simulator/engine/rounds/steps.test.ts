import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { complete, star } from '../../../graph/generators/index.ts';
import {
  BASE,
  configurations,
  epidemics,
  isForShards,
  MEMORIES,
  randomWeights,
} from '../../model/configuration.fixture.ts';
import type { HostConfiguration } from '../../model/configuration.ts';
import { createFaults } from '../../model/faults/faults.ts';
import { computeRunStart } from '../../model/node/progress.ts';
import { SCHEDULES } from '../../model/schedule/schedule.ts';
import { createHost } from '../host.ts';
import { runsOf } from '../theory.fixture.ts';
import { createShards } from './shards/shards.ts';
import { createSteps, type RoundExchanges } from './steps.ts';

const nameOf = (node: number) => `node ${node}`;

/** Repeats the recorded exchanges one after the other and compares the values before and after each. */
function followExchanges(seen: RoundExchanges, values: number[], after: Float64Array): void {
  seen.initiators.forEach((initiator, turn) => {
    const partner = seen.partners[turn];
    assert.is(seen.initiatorsBefore[turn], values[initiator]);
    assert.is(seen.partnersBefore[turn], values[partner]);
    const fate = seen.fates[turn] ?? 'delivered';
    if (fate !== 'delivered') assert.is(seen.initiatorsAfter[turn], values[initiator]);
    if (fate === 'request lost') assert.is(seen.partnersAfter[turn], values[partner]);
    values[initiator] = seen.initiatorsAfter[turn];
    values[partner] = seen.partnersAfter[turn];
  });
  assert.equal(values, [...after]);
}

/** Compares the recorded exchanges with the values of the nodes. */
async function compareExchanges(configuration: HostConfiguration, rounds: number): Promise<void> {
  const steps = createSteps(configuration);
  await steps.reset(1, 0);
  assert.is(steps.exchanges().initiators.length, 0);
  const start = [...steps.values];
  const faults = createFaults(configuration);
  faults?.begin(1);
  for (let round = 1; round <= rounds; round++) {
    const now = faults?.ofRound(round);
    const before = start.map((value, node) =>
      now?.isRestarted(node) ? value : steps.values[node],
    );
    const { exchanges } = steps.runRound(round);
    const seen = steps.exchanges();
    assert.is(seen.initiators.length, exchanges);
    assert.is(seen.fates.length, configuration.faults === undefined ? 0 : exchanges);
    if (configuration.schedule !== 'synchronous') {
      followExchanges(seen, before, steps.values);
      continue;
    }
    seen.initiators.forEach((initiator, turn) => {
      const partner = seen.partners[turn];
      assert.is(seen.initiatorsBefore[turn], before[initiator]);
      assert.is(seen.partnersBefore[turn], before[partner]);
      assert.is(seen.initiatorsAfter[turn], steps.values[initiator]);
      assert.is(seen.partnersAfter[turn], steps.values[partner]);
    });
  }
}

/** Compares the weights and the last pick of every node with those of hosts. */
async function compareExplanations(configuration: HostConfiguration, rounds: number) {
  const { graph } = configuration;
  const ranges = [{ first: 0, end: graph.nodeCount }];
  const link = {
    exchange: () => assert.unreachable('all nodes are copied into one place'),
    announce: (_: unknown, __: unknown, onAnnounced: () => void) => queueMicrotask(onAnnounced),
  };
  const shards = createShards({ ...configuration, ranges }, link);
  shards.reset(1, computeRunStart(configuration, 1).values);
  const steps = Array.from({ length: graph.nodeCount }, (_, node) => {
    const own = createSteps(configuration);
    own.reset(1, node);
    return own;
  });
  for (let round = 0; round <= rounds; round++) {
    if (round > 0) await shards.runRounds(round, round);
    for (const [node, own] of steps.entries()) {
      if (round > 0) own.runRound(round);
      assert.equal(own.weightsOf(node), shards.weightsOf(node), `weights of node ${node}`);
      const expected = round === 0 ? null : shards.explain(node, nameOf);
      assert.equal(own.explain(nameOf), expected, `node ${node} in round ${round}`);
    }
  }
}

test('records each exchange for every configuration', async () => {
  await fc.assert(
    fc.asyncProperty(configurations, (configuration) => compareExchanges(configuration, 6)),
    { seed: 1, numRuns: 500 },
  );
});

test('useful counts the exchanges in which a node hears a better value than it had', async () => {
  const seen = new Set<string>();
  const property = fc.asyncProperty(configurations, async (configuration) => {
    const { aggregate, schedule, behavior } = configuration;
    // Which nodes tell a rumor is not recorded.
    fc.pre(!behavior?.interest);
    const protocol = behavior?.origin.protocol.name ?? 'push-pull';
    const isBetter = (received: number, own: number) =>
      ({ minimum: received < own, maximum: received > own, mean: received !== own })[aggregate];
    const host = createHost();
    const steps = createSteps(configuration);
    await host.configure(configuration);
    await host.reset(1);
    await steps.reset(1, null);
    for (let round = 1; round <= 3; round++) {
      steps.runRound(round);
      const { initiatorsBefore, partnersBefore, fates } = steps.exchanges();
      const counted = initiatorsBefore.filter((initiator, turn) => {
        const partner = partnersBefore[turn];
        const fate = fates[turn] ?? 'delivered';
        const isReceiver = protocol !== 'pull' && fate !== 'request lost';
        const isAnswered = !['push', 'push-sum'].includes(protocol) && fate === 'delivered';
        return (
          (isReceiver && isBetter(initiator, partner)) ||
          (isAnswered && isBetter(partner, initiator))
        );
      });
      const { useful } = await host.runRound(round);
      // Push-sum compares a sum with a product, so rounding decides between values that are nearly equal.
      const close = initiatorsBefore.filter(
        (own, turn) => protocol === 'push-sum' && Math.abs(own - partnersBefore[turn]) < 1e-9,
      );
      assert.ok(
        Math.abs(useful - counted.length) <= close.length,
        `${useful}, not ${counted.length}`,
      );
    }
    seen.add(`${protocol} ${schedule}`);
  });
  await fc.assert(property, { seed: 3, numRuns: runsOf(500, 1500) });
  // Flow updating has no synchronous rounds.
  assert.is(seen.size, 5 * SCHEDULES.length - 1);
});

test('in a synchronous round, more exchanges can be useful than nodes change', async () => {
  const host = createHost();
  const values = Float64Array.of(1, 0, 0, 0, 0);
  const start = { kind: 'values', values } as const;
  await host.configure({ ...BASE, graph: star(5), schedule: 'synchronous', start });
  await host.reset(1);
  // Each leaf tells the center, which also asks one of them.
  assert.is((await host.runRound(1)).useful, 5);
});

test('explains a pick like hosts do for every configuration', async () => {
  await fc.assert(
    fc.asyncProperty(configurations.filter(isForShards), (configuration) =>
      compareExplanations(configuration, 4),
    ),
    { seed: 2, numRuns: 300 },
  );
});

test('explains a contact of an epidemic like hosts do', async () => {
  await fc.assert(
    fc.asyncProperty(epidemics, (configuration) => compareExplanations(configuration, 4)),
    { seed: 2, numRuns: 50 },
  );
});

for (const [name, graph] of [
  ['a star', star(80)],
  ['a complete graph', complete(70)],
] as const) {
  slow(test)(`records and explains the same on ${name}, with large degrees`, async () => {
    for (const schedule of SCHEDULES) {
      for (const memory of MEMORIES) {
        for (const weights of [null, randomWeights(graph, 1)]) {
          const configuration = { ...BASE, graph, schedule, memory, weights };
          await compareExchanges({ ...configuration, aggregate: 'mean' }, 3);
          await compareExplanations(configuration, 2);
        }
      }
    }
  });
}

test('explains no pick if none was recorded', async () => {
  const steps = createSteps(BASE);
  await steps.reset(1, null);
  steps.runRound(1);
  assert.is(steps.explain(nameOf), null);
  await steps.reset(1, 1);
  assert.is(steps.explain(nameOf), null);
  steps.runRound(1);
  assert.is(steps.explain(nameOf)?.exchange.round, 1);
  await steps.reset(1, 1);
  assert.is(steps.explain(nameOf), null);
});

test.run();
