import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { complete, ring, star } from '../../graph/generators/index.ts';
import { graphFromEdges } from '../../graph/index.ts';
import { BASE, randomWeights } from '../model/configuration.fixture.ts';
import type { HostConfiguration } from '../model/configuration.ts';
import { AGGREGATES } from '../model/node/aggregate.ts';
import { ZERO_COUNTS } from '../model/node/counters.ts';
import { SCHEDULES } from '../model/schedule/schedule.ts';
import { hostConformance } from './host.conformance.ts';
import { createHost } from './host.ts';
import { chiSquareZ, LIMIT } from './testing/chi-square.ts';

async function hostOf(configuration: Partial<HostConfiguration>) {
  const host = createHost();
  await host.configure({ ...BASE, ...configuration });
  return host;
}

test('two nodes, by hand', async () => {
  const start = { kind: 'values', values: Float64Array.of(6, 0) } as const;
  const graph = graphFromEdges(2, Uint32Array.of(0), Uint32Array.of(1));
  const ends = { minimum: [0, 0], maximum: [6, 6], mean: [3, 3] };
  const sent = { ...ZERO_COUNTS, messages: 4, arrivals: [] };
  for (const aggregate of AGGREGATES) {
    for (const schedule of SCHEDULES) {
      // The number of turns is random.
      if (schedule === 'asynchronous') continue;
      const host = await hostOf({ graph, start, aggregate, schedule });
      assert.equal(await host.reset(1), {
        converged: false,
        holding: aggregate === 'mean' ? 0 : 1,
      });
      const simulated = await host.runRound(1);
      assert.equal([...(await host.participations())], [2, 2]);
      if (schedule !== 'synchronous') {
        // One message of the first exchange carries the final value, and both of the second.
        const rumors = aggregate === 'mean' ? 0 : 3;
        assert.equal(simulated, {
          ...sent,
          exchanges: 2,
          useful: 1,
          rumors,
          converged: true,
          holding: 2,
        });
        assert.equal([...(await host.values())], ends[aggregate]);
      } else if (aggregate !== 'mean') {
        assert.equal(simulated, {
          ...sent,
          exchanges: 2,
          useful: 2,
          rumors: 2,
          converged: true,
          holding: 2,
        });
      } else {
        // Both pick each other: two exchanges that each move the values by 1 / 3 of their difference.
        assert.equal(simulated, { ...sent, exchanges: 2, useful: 2, converged: false, holding: 0 });
        assert.equal([...(await host.values())], [2, 4]);
      }
    }
  }
});

test('start values are drawn once per graph or once per run', async () => {
  for (const start of [{ kind: 'random' }, { kind: 'source', source: 'random' }] as const) {
    for (const redraw of ['graph', 'run'] as const) {
      const host = await hostOf({ graph: ring(50), start, redraw });
      const starts = [];
      for (const repetition of [1, 2, 1]) {
        await host.reset(repetition);
        starts.push([...(await host.values())]);
      }
      assert.equal(starts[2], starts[0]);
      (redraw === 'graph' ? assert.equal : assert.not.equal)(starts[1], starts[0]);
    }
  }
});

test('draws depend on seed, graph, repetition and round, but not on weights', async () => {
  const graph = complete(60);
  const start = { kind: 'numbers' } as const;
  const after = async (configuration: Partial<HostConfiguration>, repetition = 1, round = 1) => {
    const host = await hostOf({ graph, start, ...configuration });
    await host.reset(repetition);
    await host.runRound(round);
    return (await host.participations()).join();
  };
  for (const schedule of SCHEDULES) {
    const traces = [
      await after({ schedule }),
      await after({ schedule, seed: 43 }),
      await after({ schedule, seed: 42 + 2 ** 32 }),
      await after({ schedule, graphWords: [11, 23] }),
      await after({ schedule, graphWords: [12, 22] }),
      await after({ schedule }, 2),
      await after({ schedule }, 1, 2),
    ];
    assert.is(new Set(traces).size, traces.length, schedule);
    assert.is(await after({ schedule, aggregate: 'mean' }), traces[0], 'paired');
  }
});

test('partners are picked in proportion to the weights over nodes and rounds: chi-square', async () => {
  // The center of a star initiates once per round. All exchanges of a leaf beyond its own turn are picks of the center.
  const graph = star(41);
  const weights = randomWeights(graph, 9).fill(1, 40);
  for (const own of [null, weights]) {
    const host = await hostOf({ graph, weights: own, start: { kind: 'numbers' } });
    const rounds = 20_000;
    await host.reset(1);
    for (let round = 1; round <= rounds; round++) await host.runRound(round);
    const picked = (await host.participations()).slice(1).map((count) => count - rounds);
    const z = chiSquareZ(picked, own?.subarray(0, 40));
    assert.ok(Math.abs(z) < LIMIT, `z = ${z}`);
  }
});

test('mean converges when the values are close, even if their mean is rounded', async () => {
  const close: [number[], number][] = [
    [new Array(10).fill(0.1), 0.01], // adds up to 0.9999999999999999
    [new Array(10).fill(0.1), 0],
    [[7], 0],
  ];
  for (const [values, tolerance] of close) {
    const graph = complete(values.length);
    const start = { kind: 'values', values: Float64Array.from(values) } as const;
    const host = await hostOf({ graph, start, tolerance, aggregate: 'mean' });
    const all = { converged: true, holding: values.length };
    assert.equal(await host.reset(1), all);
    const { converged, holding } = await host.runRound(1);
    assert.equal({ converged, holding }, all);
  }
});

hostConformance('in this process', async () => ({ host: createHost(), cleanup: async () => {} }));

test.run();
