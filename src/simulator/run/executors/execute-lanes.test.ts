import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  edgeList,
  filesBelow,
  gossipWith,
  inFolder,
  timeless,
} from '../../../apps/cli/command.fixture.ts';
import { deriveKey, sequence } from '../../../base/random/index.ts';
import { generate, randomRegular } from '../../../graph/generators/index.ts';
import { shareGraph } from '../../../graph/graph.ts';
import { chooseLoop } from '../../engine/index.ts';
import { BASE } from '../../model/configuration.fixture.ts';
import type { RecordedRun } from '../../record/history.ts';
import { createExecutor } from './executor.ts';
import { type RecordingSetup, recordRounds } from './recording-executor.ts';
import { createThreadExecutor } from './thread-executor.ts';

/** Number of simulations to try; `.ci/run long-fuzz` tries more. */
const SIMULATIONS = Number(process.env.GOSSIP_FUZZ ?? 12);

/** Families with the parameters of their graphs of about n nodes. */
const FAMILIES: Readonly<Record<string, (n: number) => Readonly<Record<string, number>>>> = {
  'barabasi-albert': (n) => ({ nodeCount: Math.max(4, n), newEdges: 2 }),
  complete: (n) => ({ nodeCount: Math.min(n, 200) }),
  'erdos-renyi': (n) => ({ nodeCount: n, probability: Math.min(1, 6 / n) }),
  'random-regular': (n) => ({ nodeCount: 2 * Math.max(5, n >> 1), degree: 8 }),
  ring: (n) => ({ nodeCount: Math.max(3, Math.min(n, 300)) }),
  star: (n) => ({ nodeCount: n }),
};

const simulations = fc.record({
  family: fc.constantFrom(...Object.keys(FAMILIES)),
  nodes: fc.oneof(fc.integer({ min: 2, max: 60 }), fc.integer({ min: 2, max: 5000 })),
  seed: fc.nat(),
  algorithm: fc.constantFrom(
    'default',
    'community_probabilities',
    'weighted_factor',
    'default_memory',
    'community_probabilities_complex_memory',
  ),
  schedule: fc.constantFrom('ascending', 'synchronous', 'random'),
  aggregate: fc.constantFrom('minimum', 'maximum'),
  start: fc.constantFrom('random', 'numbers', 'source'),
  redraw: fc.constantFrom('graph', 'run'),
  repetitions: fc.integer({ min: 1, max: 200 }),
  maxRounds: fc.constantFrom(3, 1000),
  history: fc.constantFrom('none', 'none', 'rounds', 'changes'),
});

test('results in lanes have the same bytes as those of the loops in JavaScript', async () => {
  await fc.assert(
    fc.asyncProperty(simulations, async ({ family, nodes, seed, history, ...flags }) => {
      const parameters = FAMILIES[family](nodes);
      const { graph } = generate({ family, parameters, seed, connect: 'none' });
      // Long runs take much time in JavaScript, and long histories to write.
      const most = Math.max(20, (history === 'none' ? 50_000 : 4000) / graph.nodeCount);
      const repetitions = Math.min(Math.ceil(most), flags.repetitions);
      const all = { ...flags, repetitions, seed, history, maxRounds: undefined };
      await inFolder({ 'graph.edgelist': edgeList(graph) }, async (folder) => {
        const results = async (kernel: string) => {
          const to = `${folder}/${kernel}`;
          const { code, stderr } = await gossipWith(
            { GOSSIP_KERNEL: kernel },
            'run',
            `${folder}/graph.edgelist`,
            '--results',
            to,
            '--name',
            'same',
            '--max-rounds',
            `${flags.maxRounds}`,
            '--jobs',
            '1',
            ...Object.entries(all).flatMap(([name, value]) =>
              value === undefined ? [] : [`--${name}`, `${value}`],
            ),
          );
          assert.is(code, 0, stderr);
          return timeless(filesBelow(to));
        };
        const expected = await results('js');
        assert.ok(Object.keys(expected).length > 1);
        assert.equal(await results('wasm'), expected);
      });
    }),
    { seed: 1, numRuns: SIMULATIONS, includeErrorInReport: true },
  );
});

/** Lanes count the messages with the final value only if it is a rumor. */
const asInLanes = (result, { start }) =>
  start.kind === 'source' ? result : { ...result, counts: { ...result.counts, rumors: 0 } };

test('a worker thread executes the same runs in lanes, with every kind of start value', async () => {
  const here = recordRounds(createExecutor());
  const there = createThreadExecutor();
  const repetitions = Array.from({ length: 40 }, (_, i) => 3 + i);
  for (const kind of ['random', 'numbers'] as const) {
    const setup: RecordingSetup = {
      host: {
        graph: shareGraph(randomRegular(300, 4, sequence(deriveKey([1])))),
        graphWords: [1, 2],
        seed: 5,
        weights: null,
        memory: 'none',
        priorPartnerFactor: 1,
        aggregate: 'maximum',
        schedule: 'ascending',
        start: { kind },
        redraw: 'run',
        tolerance: 0,
      },
      run: { maxRounds: 1000, history: 'changes', aggregate: 'maximum', numbers: null },
    };
    const expected = new Map<number, RecordedRun>();
    for (const run of repetitions)
      expected.set(run, asInLanes(await here.execute(setup, run), setup.host));
    for (const executor of [here, there]) {
      const found = new Map<number, RecordedRun>();
      await executor.executeAll(
        setup,
        repetitions,
        async (run, recorded) => void found.set(run, recorded),
      );
      assert.equal(new Map([...found].sort(([a], [b]) => a - b)), expected);
    }
  }
  await Promise.all([here.close(), there.close()]);
});

test('lanes count the messages with a rumor as a host does, also at hubs', async () => {
  const parameters = { nodeCount: 600, newEdges: 3 };
  const { graph } = generate({ family: 'barabasi-albert', parameters, seed: 1, connect: 'none' });
  const start = { kind: 'source', source: 'random' };
  for (const changes of [
    {},
    { schedule: 'synchronous', aggregate: 'maximum' },
    { memory: 'plain' },
  ]) {
    const host = { ...BASE, graph, start, redraw: 'run', ...changes };
    const setup = { host, run: { maxRounds: 1000, aggregate: host.aggregate } };
    const alone = createExecutor();
    // These take 1, 16 and 32 lanes.
    for (const length of [2, 20, 50]) {
      assert.is(chooseLoop(host, length), 'lanes');
      const repetitions = Array.from({ length }, (_, index) => index + 1);
      await createExecutor().executeAll(setup, repetitions, async (repetition, { counts }) => {
        assert.ok(counts.rumors >= 599 && counts.rumors < counts.messages);
        assert.equal(counts, (await alone.execute(setup, repetition)).counts);
      });
    }
  }
});

test('lanes cut runs off in the same round as a host', async () => {
  const parameters = { nodeCount: 120, probability: 0.012 };
  const { graph } = generate({ family: 'erdos-renyi', parameters, seed: 1, connect: 'none' });
  const repetitions = Array.from({ length: 40 }, (_, index) => index + 1);
  for (const [start, redraw] of [
    [{ kind: 'random' }, 'graph'],
    [{ kind: 'random' }, 'run'],
    [{ kind: 'source', source: 'random' }, 'run'],
  ] as const) {
    const host = { ...BASE, graph, start, redraw, endsCutOff: true } as const;
    assert.is(chooseLoop(host, repetitions.length), 'lanes');
    const setup = { host, run: { maxRounds: 1000, aggregate: host.aggregate } };
    const together = createExecutor();
    const alone = createExecutor();
    await together.executeAll!(setup, repetitions, async (repetition, result) => {
      assert.ok(result.cutOff > 0 && result.rounds < 100);
      assert.equal(result, asInLanes(await alone.execute(setup, repetition), host));
    });
  }
});

test.run();
