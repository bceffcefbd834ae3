import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { graphFromEdges } from '../../../graph/index.ts';
import { createSteps } from '../../engine/rounds/steps.ts';
import { createNaive } from '../../engine/testing/naive.ts';
import { BASE, configurations } from '../configuration.fixture.ts';
import type { HostConfiguration } from '../configuration.ts';
import { createFaults } from '../faults/faults.ts';
import type { Duration, FaultSettings, Outage, Partition } from '../faults/settings.ts';
import { BUILTIN_PROTOCOLS } from '../protocols/index.ts';
import { spread } from './aggregate.ts';
import type { Interest } from './interest.ts';
import { isOver } from './progress.ts';
import { PLAIN } from './settings.ts';

/** Number of configurations to try; `.ci/run long-fuzz` tries more. */
const CONFIGURATIONS = Number(process.env.GOSSIP_FUZZ ?? 300);
const LIMIT = 150;

const fixed = (rounds: number): Duration => ({ kind: 'fixed', rounds });
/** These nodes are down from a round on, for so many rounds. */
const outage = (nodes: number[], from: number, rounds = Infinity, forgets = false): Outage => ({
  nodes: { kind: 'nodes', nodes },
  first: fixed(from - 1),
  down: fixed(rounds),
  up: fixed(Infinity),
  forgets,
});
const faultsOf = (outages: Outage[], partitions: Partition[] = []): FaultSettings => ({
  loss: 0,
  outages,
  partitions,
});

/** Executes a run until it is over, or up to the limit. */
async function simulate(configuration: HostConfiguration) {
  const steps = createSteps({ ...configuration, endsCutOff: true });
  await steps.reset(1, null);
  for (let round = 1; ; round++) {
    const progress = steps.runRound(round);
    if (isOver(progress) || round === LIMIT) return { ...progress, round, values: steps.values };
  }
}

/** Executes the naive implementation without the rule, and returns the state after each round, from 0. */
function runOn({ endsCutOff: _, ...configuration }: HostConfiguration) {
  const naive = createNaive(configuration);
  return Array.from({ length: LIMIT + 1 }, (_, round) => ({
    converged: round === 0 ? naive.reset(1) && false : naive.runRound(round).converged,
    values: Float64Array.from(naive.nodes, ({ value }) => value),
  }));
}

test('running on after a cut-off changes no value, and a mean by no more than the tolerance', async () => {
  const crashes = fc.record({ count: fc.nat(5), round: fc.integer({ min: 1, max: 4 }) });
  let cutOff = 0;
  await fc.assert(
    fc.asyncProperty(configurations, crashes, async (given, { count, round: at }) => {
      const { loss, outages, partitions } = given.faults ?? faultsOf([]);
      const crash = { ...outage([], at), nodes: { kind: 'random', count } } as const;
      const configuration = {
        ...given,
        faults: { loss, outages: [...outages, crash], partitions },
      };
      const ended = await simulate(configuration);
      if (ended.cutOff === undefined) return;
      cutOff++;
      const rounds = runOn(configuration);
      assert.equal(rounds[ended.round].values, ended.values);
      // Flow updating repairs lost messages later, which can move values again, as it can after they have converged.
      const repairs = given.behavior?.origin.protocol.name === 'flow-updating' && given.faults;
      if (repairs) return;
      const most = given.aggregate === 'mean' ? given.tolerance * spread(rounds[0].values) : 0;
      for (const { values } of rounds.slice(ended.round)) {
        assert.ok(
          values.every((value, node) => Math.abs(value - ended.values[node]) <= most * 1.001),
        );
      }
    }),
    { seed: 1, numRuns: CONFIGURATIONS },
  );
  assert.ok(cutOff > CONFIGURATIONS / 5, `${cutOff} runs were cut off`);
});

test('a run is cut off in the round of its last change, and only if it would never converge', async () => {
  let cutOff = 0;
  await fc.assert(
    fc.asyncProperty(configurations, fc.nat(5), async ({ rates: _, ...given }, count) => {
      // Plans refuse interest together with until.
      if (given.behavior?.interest && given.until) return;
      if (given.aggregate === 'mean' || given.graph.nodeCount === 1) return;
      const configuration: HostConfiguration = {
        ...given,
        // Weights of 0 could keep neighbors apart.
        weights: null,
        memory: 'none',
        behavior: { ...(given.behavior ?? PLAIN), createLearner: null },
        faults: faultsOf([{ ...outage([], 1), nodes: { kind: 'random', count } }]),
      };
      const ended = await simulate(configuration);
      const rounds = runOn(configuration);
      const converged = rounds.findIndex((round) => round.converged);
      if (converged > 0) return assert.equal([ended.converged, ended.round], [true, converged]);
      cutOff++;
      assert.ok(ended.cutOff);
      const last = rounds.findIndex(({ values }) => `${values}` === `${rounds[LIMIT].values}`);
      // Nodes go on to spread a rumor until they lose interest.
      if (configuration.behavior!.interest) assert.ok(ended.round >= last);
      else assert.is(ended.round, Math.max(1, last));
    }),
    { seed: 2, numRuns: CONFIGURATIONS },
  );
  assert.ok(cutOff > CONFIGURATIONS / 10, `${cutOff} runs were cut off`);
});

/** The path 0 - 1 - 2 - 3 - 4, whose nodes start with their numbers. */
const PATH: HostConfiguration = {
  ...BASE,
  graph: graphFromEdges(5, Uint32Array.of(0, 1, 2, 3), Uint32Array.of(1, 2, 3, 4)),
  start: { kind: 'numbers' },
};
const MIDDLE = outage([2], 1);

/** Returns how a run on the path ends: its round, and whether it converged or how many nodes were cut off. */
async function endOf(outages: Outage[], settings: Partial<HostConfiguration> = {}) {
  const { round, converged, cutOff } = await simulate({
    ...PATH,
    faults: faultsOf(outages),
    ...settings,
  });
  return [round, cutOff ?? converged];
}

test('a crash in the middle of a path ends the run when both halves agree', async () => {
  assert.equal(await endOf([MIDDLE]), [1, 3]);
  assert.equal(await endOf([MIDDLE], { aggregate: 'mean' }), [1, 3]);
  assert.equal(await endOf([MIDDLE], { until: { kind: 'rounds', rounds: 20 } }), [20, true]);
  assert.equal(await endOf([outage([0, 1, 2, 3, 4], 1)]), [1, 5]);
});

test('a rule that counts crashed nodes ends the run when it can no longer be met', async () => {
  const last = [outage([4], 1)];
  const [round] = await endOf(last);
  const all = { kind: 'agreement', among: 'all', rounds: 1 } as const;
  assert.equal(await endOf(last, { until: all }), [round, 1]);
  assert.equal(await endOf(last, { until: { kind: 'coverage', share: 0.9 } }), [round, 1]);
  assert.equal(await endOf(last, { until: { kind: 'coverage', share: 0.8 } }), [round, true]);
  assert.equal(await endOf(last, { until: { ...all, among: 'up', rounds: 4 } }), [
    +round + 3,
    true,
  ]);
});

test('faults that heal end no run, and a crash waits for them', async () => {
  const [round, converged] = await endOf([outage([2], 1, 30)]);
  assert.ok(+round > 30 && converged === true);
  assert.equal(
    await endOf([MIDDLE, outage([4], 1, 30)], { until: { kind: 'coverage', share: 1 } }),
    [31, 3],
  );
  const partition = {
    nodes: { kind: 'nodes', nodes: [4] },
    from: 1,
    until: 20,
    isOneWay: false,
  } as const;
  assert.equal(await endOf([], { faults: faultsOf([MIDDLE], [partition]) }), [20, 3]);
  // The node forgets its value in round 42, and hears it again in that round.
  assert.equal(await endOf([MIDDLE, outage([4], 40, 2, true)]), [42, 3]);
});

test('a node is gone exactly if it never comes back', () => {
  const random = { kind: 'exponential', mean: 3 } as const;
  const all = outage([0, 1, 2, 3, 4], 1);
  const outages = [
    { ...all, first: random, down: random, up: random },
    { ...outage([1, 3], 1), first: random },
  ];
  const faults = createFaults({ ...PATH, faults: faultsOf(outages) })!;
  faults.begin(1);
  const rounds = Array.from({ length: LIMIT }, (_, round) => faults.ofRound(round + 1));
  const gone = (round: number) => [0, 1, 2, 3, 4].filter(rounds[round].isGone);
  for (const round of rounds.keys()) {
    assert.ok(gone(round).every((node) => rounds.slice(round).every((one) => one.isDown(node))));
  }
  assert.equal(gone(LIMIT - 1), [1, 3]);
});

test('a rumor is cut off only at nodes that can never lose interest', async () => {
  const start = { kind: 'source', source: { node: 0 } } as const;
  const end = (name: 'push' | 'pull', after: Interest['after']) => {
    const interest = { after, by: 'counter', k: 7 } as const;
    const behavior = { ...PLAIN, protocol: BUILTIN_PROTOCOLS[name], interest };
    return endOf([outage([1], 1)], { start, behavior });
  };
  assert.equal(await end('push', 'feedback'), [1, 2]);
  assert.equal(await end('pull', 'blind'), [1, 2]);
  assert.equal(await end('push', 'blind'), [7, true]);
});

test('with a custom protocol, a run is cut off only if no two nodes can meet', async () => {
  const protocol = { name: 'own', file: 'own.ts', sha256: 'a'.repeat(64) };
  const behavior = { ...PLAIN, origin: { ...PLAIN.origin, protocol } };
  assert.equal(await endOf([MIDDLE], { behavior }), [LIMIT, false]);
  assert.equal(await endOf([outage([1, 3], 1)], { behavior }), [1, 4]);
});

test.run();
