import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { complete, ring } from '../../../graph/generators/index.ts';
import { createLearnerFactory } from '../../../strategies/learner.ts';
import { BASE, runningClusters } from '../../model/configuration.fixture.ts';
import { createFaults } from '../../model/faults/faults.ts';
import { PLAIN } from '../../model/node/settings.ts';
import { executeRun } from '../../run/executors/execute-run.ts';
import { createHost } from '../host.ts';
import { createSteps } from './steps.ts';

const RUNNING = {
  ...BASE,
  graph: complete(10),
  schedule: 'shuffled',
  runningFor: 5,
  start: { kind: 'source', source: 'random' },
};

const forever = { kind: 'fixed', rounds: Infinity };
const deadSinceLong = (nodes) => ({
  loss: 0,
  outages: [{ nodes, first: { kind: 'fixed', rounds: 0 }, down: forever, up: forever }],
  partitions: [],
});

async function listOrders(configuration, repetition) {
  const steps = createSteps(configuration);
  await steps.reset(repetition, null);
  return [1, 2, 3].map((round) => {
    steps.runRound(round);
    return `${steps.exchanges().initiators}`;
  });
}

test('nodes keep one random order in a run, also after 0 rounds', async () => {
  for (const runningFor of [0, 5]) {
    const orders = await listOrders({ ...RUNNING, runningFor }, 1);
    assert.is(new Set(orders).size, 1);
    assert.is.not((await listOrders({ ...RUNNING, runningFor }, 2))[0], orders[0]);
  }
  assert.is(new Set(await listOrders({ ...RUNNING, runningFor: undefined }, 1)).size, 3);
});

test('a strategy counts the earlier rounds, in which the dead never answer', async () => {
  const seen = [];
  const strategy = {
    learning: {
      numbers: { told: 0, node: 0, neighbor: 0 },
      begin: ({ node }) => node.number === 0 && seen.push([node.round, node.value]),
    },
    weigh({ node }, _, out) {
      out.set([1, 0]);
      if (node.number === 0) seen.push([node.round, node.value, node.unanswered[0]]);
    },
  };
  const origin = { parameters: {}, measures: {}, attributes: {}, numbers: null };
  const steps = createSteps({
    ...RUNNING,
    graph: ring(4),
    runningFor: 2,
    start: { kind: 'source', source: { node: 0 } },
    faults: deadSinceLong({ kind: 'nodes', nodes: [1] }),
    behavior: { ...PLAIN, createLearner: createLearnerFactory(strategy, origin) },
  });
  await steps.reset(1, null);
  assert.equal([...steps.values], [0, 1, 1, 1]);
  assert.equal([...steps.participations], [0, 0, 0, 0]);
  assert.is(steps.runRound(1).exchanges, 3);
  assert.equal(seen, [
    [0, 2],
    [1, 1, 0],
    [2, 1, 1],
    [3, 0, 2],
  ]);
});

test('random sources are nodes that are up, as long as there are enough', async () => {
  for (const redraw of ['graph', 'run']) {
    for (const [down, count, expected] of [
      [7, 1, 0],
      [7, 3, 0],
      [7, 4, 1],
      [10, 2, 2],
    ]) {
      const faults = deadSinceLong({ kind: 'random', count: down });
      const configuration = { ...RUNNING, redraw, faults, start: { ...RUNNING.start, count } };
      const steps = createSteps(configuration);
      const drawn = createFaults(configuration);
      for (let repetition = 1; repetition <= 20; repetition++) {
        await steps.reset(repetition, null);
        drawn.begin(repetition);
        const sources = [...steps.values.keys()].filter((node) => steps.values[node] === 0);
        assert.is(sources.length, count);
        assert.is(sources.filter(drawn.ofRound(1).isDown).length, expected);
      }
    }
  }
});

async function listResults(configuration, repetitions) {
  const host = createHost();
  await host.configure(configuration);
  const all = [];
  for (const repetition of repetitions) {
    const settings = { maxRounds: 4, aggregate: configuration.aggregate };
    const result = await executeRun(host, settings, repetition, new AbortController().signal);
    all.push(structuredClone(result));
  }
  return all;
}

test('a run in a shared cluster does not depend on the runs before it', () =>
  fc.assert(
    fc.asyncProperty(runningClusters, async (own) => {
      const faults = own.faults && { ...own.faults, outages: [], partitions: [] };
      const shared = { ...own, faults, runsPerCluster: 4 };
      const together = await listResults(shared, [1, 2, 3, 5, 4]);
      for (const [index, repetition] of [1, 2, 3, 5, 4].entries())
        assert.equal(await listResults(shared, [repetition]), [together[index]]);
      assert.equal(await listResults({ ...own, faults }, [5]), [together[3]]);
    }),
    { seed: 1, numRuns: 100 },
  ));

test('an abort ends the earlier rounds', async () => {
  const host = createHost();
  await host.configure({ ...RUNNING, graph: ring(100_000), memory: 'plain', runningFor: 1e6 });
  const settings = { maxRounds: 1, aggregate: 'minimum' };
  const ended = await executeRun(host, settings, 1, AbortSignal.timeout(10)).catch((e) => e);
  assert.is(ended.name, 'TimeoutError');
});

test.run();
