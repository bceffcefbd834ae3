import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { ratioInterval, separateMeans } from '../../../base/statistics/index.ts';
import { ring } from '../../../graph/generators/index.ts';
import { createManifest } from '../../../simulator/manifests/create-manifest.ts';
import { simulationSpec } from '../../../simulator/model/settings.ts';
import { planOne } from '../../../simulator/plan/plan.fixture.ts';
import { openStrategies } from '../../../simulator/plugins/index.ts';
import type { RunRow } from '../../../simulator/results/index.ts';
import type { CompletedSimulation } from '../../../simulator/run/run.ts';
import { buildCompletedSamples } from '../data/samples.ts';
import { compare } from './comparison.ts';
import { resolveBaseline } from './groups.ts';
import { estimateNetworkSize, summaryRows } from './summary-rows.ts';

const source = (name: string, nodes = 3) => ({
  name,
  labels: {},
  graph: ring(nodes),
  graphType: 'undefined',
  valueList: null,
  properties: {},
  adjacencyText: null,
  file: `${name}.txt`,
  warnings: [],
});

/**
 * Returns a simulation whose runs took these rounds on each graph; 0 means that a run stopped at 100 rounds without
 * converging. `sizes` are the numbers of nodes of the graphs.
 */
async function finished(
  algorithm: string,
  rounds: readonly (readonly number[])[],
  { seed = 1, sizes = [] as readonly number[], spec: given = {}, more = {} } = {},
): Promise<CompletedSimulation> {
  const graphs = rounds.map((_, graph) => source(`g${graph}`, sizes[graph]));
  const spec = simulationSpec.parse({
    graphSelector: { matchLabels: {} },
    algorithm,
    repetitions: rounds[0].length,
    maxRounds: 100,
    ...given,
  });
  const simulation = { name: `sim-${algorithm}`, spec, place: 'the test' };
  const plan = await planOne(simulation, graphs, openStrategies(), seed);
  const rows = rounds.flatMap((runs, graph) =>
    runs.map(
      (num_rounds, run): RunRow => ({
        simulation: plan.name,
        graph: `g${graph}`,
        algorithm,
        execution: 1,
        run: run + 1,
        seed,
        factor: null,
        prior_partner_factor: null,
        weighting_param_a: null,
        num_rounds: num_rounds || 100,
        converged: num_rounds > 0,
        value: num_rounds > 0 ? 0 : null,
        exchanges: 6,
        useful: 2,
        t50: 1,
        t90: 2,
        t99: num_rounds || null,
        max_load: run + 1,
        ...more,
      }),
    ),
  );
  const measured = graphs.map(() => ({}));
  return { plan, rows, manifest: createManifest(plan, measured, 'none', '2026-01-01-00-00-00') };
}

function near(actual: number, expected: number): void {
  assert.ok(Math.abs(actual - expected) < 1e-6, `${actual} is not ${expected}`);
}

test('mean, interval, t99 and load of one graph agree with a calculation by hand', async () => {
  const [row, ...none] = summaryRows([await finished('default', [[4, 5, 6, 7, 8]])]);
  assert.is(none.length, 0);
  assert.equal([row.graph, row.population, row.runs, row.converged], ['g0', 'runs', 5, 5]);
  assert.equal([row.meanRounds, row.medianRounds, row.lowerBound, row.t99], [6, 6, 6, 6]);
  assert.is(row.maxLoad, 3);
  // t of 4 degrees of freedom is 2.776445; the standard error is sqrt(2.5 / 5).
  near(row.interval!.low, 6 - 2.776445105 * Math.sqrt(0.5));
  near(row.interval!.high, 6 + 2.776445105 * Math.sqrt(0.5));
});

test('the speed-up is the ratio of means over pairs, without an interval for identical runs', async () => {
  const half = [[2, 3, 4, 5, 6]];
  const rows = summaryRows([
    await finished(
      'default',
      half.map((runs) => runs.map((n) => 2 * n)),
    ),
    await finished('default_memory', half),
  ]);
  assert.ok(rows[0].isBaseline);
  assert.equal(rows[0].speedUp, { ratio: 1, interval: null });
  assert.not.ok(rows[1].isBaseline);
  const { ratio, interval } = rows[1].speedUp!;
  assert.is(ratio, 2);
  near(interval!.low, 2);
  near(interval!.high, 2);
});

test('the interval of a speed-up contains its ratio', async () => {
  const both = [
    await finished('default', [[9, 4, 7, 8, 6, 9]]),
    await finished('default_memory', [[4, 5, 6, 3, 5, 4]]),
  ];
  const { ratio, interval } = summaryRows(both)[1].speedUp!;
  near(ratio, 43 / 27);
  assert.ok(interval!.low > 4 / 5 && interval!.low < ratio);
  assert.ok(interval!.high > ratio && interval!.high < 8 / 3);
});

test('the baseline is the given algorithm, or else default, or else the first', async () => {
  const default_ = await finished('default', [[4, 4]]);
  const memory = await finished('default_memory', [[2, 2]]);
  const complex = await finished('default_complex_memory', [[1, 1]]);
  const ratios = (...args: Parameters<typeof summaryRows>) =>
    summaryRows(...args).map(({ isBaseline, speedUp }) =>
      isBaseline ? 'baseline' : speedUp!.ratio,
    );
  assert.equal(ratios([memory, default_, complex]), [2, 'baseline', 4]);
  assert.equal(ratios([memory, complex]), ['baseline', 2]);
  assert.equal(ratios([memory, default_, complex], 'default_complex_memory'), [
    0.5,
    0.25,
    'baseline',
  ]);
  assert.throws(
    () => resolveBaseline([memory.plan, default_.plan], 'weighted'),
    /\{ baseline: 'weighted' \}: .* choose one of default_memory, default$/,
  );
});

test('runs with another schedule than the baseline have no speed-up', async () => {
  const memory = await finished('default_memory', [[1, 2]]);
  const [row] = summaryRows([memory]);
  assert.equal([row.isBaseline, row.speedUp!.ratio], [true, 1]);
  const shuffled = await finished('default', [[1, 2]], { spec: { schedule: 'shuffled' } });
  assert.is(summaryRows([shuffled, memory])[1].speedUp, null);
});

test('fewer than 5 runs have a mean but no interval', async () => {
  const rows = summaryRows([
    await finished('default', [[4, 5, 6, 7]]),
    await finished('default_memory', [[2, 2, 2, 2]]),
  ]);
  assert.equal([rows[0].meanRounds, rows[0].interval], [5.5, null]);
  assert.equal(rows[1].speedUp, { ratio: 2.75, interval: null });
});

test('if a run did not converge, there is a median and a lower bound but no mean', async () => {
  const default_ = await finished('default', [[4, 0, 6, 7, 8]]);
  const [row, other] = summaryRows([default_, await finished('default_memory', [[2, 2, 2, 2, 2]])]);
  assert.equal([row.meanRounds, row.interval, row.t99, row.speedUp], [null, null, null, null]);
  assert.equal([row.converged, row.medianRounds, row.lowerBound], [4, 7, 25]);
  assert.is(other.meanRounds, 2);
  assert.is(other.speedUp, null);
  const [worse] = summaryRows([await finished('default', [[4, 0, 0]])]);
  assert.equal([worse.medianRounds, worse.lowerBound], [null, 68]);
});

test('each graph has a row, and a last row has the interval over all graphs', async () => {
  const rows = summaryRows([
    await finished('default', [
      [1, 3],
      [3, 5],
      [5, 7],
      [7, 9],
      [9, 11],
    ]),
  ]);
  assert.equal(
    rows.map((row) => row.graph),
    ['g0', 'g1', 'g2', 'g3', 'g4', 'all 5 graphs'],
  );
  const all = rows[5];
  assert.equal([all.population, all.runs, all.meanRounds], ['graphs', 10, 6]);
  // Means 2, 4, 6, 8, 10 of the graphs: variance 10.
  near(all.interval!.high, 6 + 2.776445105 * Math.sqrt(10 / 5));
});

test('rows follow the graphs of the plan, in whatever order runs were read', async () => {
  const simulated = await finished('default', [
    [1, 3],
    [4, 5],
  ]);
  assert.equal(
    summaryRows([{ ...simulated, rows: simulated.rows.toReversed() }]),
    summaryRows([simulated]),
  );
});

test('the row over graphs of different sizes has ranges but no means', async () => {
  const simulation = await finished(
    'default',
    [
      [2, 4],
      [10, 12],
      [5, 6],
    ],
    { sizes: [3, 40, 9] },
  );
  const all = summaryRows([simulation]).at(-1)!;
  assert.equal(
    [
      all.nodes,
      all.meanRounds,
      all.interval,
      all.medianRounds,
      all.lowerBound,
      all.t99,
      all.maxLoad,
    ],
    [null, null, null, null, null, null, null],
  );
  const { meanRounds, t99, speedUp } = all.ranges!;
  assert.equal(meanRounds, { low: 3, high: 11 });
  assert.equal(t99, { low: 3, high: 11 });
  assert.equal(speedUp, { low: 1, high: 1 });
});

test('speed-ups have a mean and an interval over 5 graphs, and only a range over fewer', async () => {
  const speedUpOver = async (factors: readonly number[]) => {
    const slow = factors.map((factor) => [6, 8, 7].map((rounds) => rounds * factor));
    const rows = summaryRows([
      await finished('default', slow),
      await finished(
        'default_memory',
        factors.map(() => [6, 8, 7]),
      ),
    ]);
    return rows.at(-1)!;
  };
  const { speedUp } = await speedUpOver([1, 2, 4, 8, 16]);
  near(speedUp!.ratio, 4);
  // Logarithms 0, 1, 2, 3, 4 to base 2: variance 2.5.
  near(Math.log2(speedUp!.interval!.high), 2 + 2.776445105 * Math.sqrt(2.5 / 5));
  const few = await speedUpOver([1, 2, 4]);
  assert.equal([few.speedUp, few.ranges!.speedUp], [null, { low: 1, high: 4 }]);
});

/** Returns the speed-ups of `gossip run` on each graph, after checking that `gossip compare` has the same. */
function speedUps(...simulations: CompletedSimulation[]) {
  const rows = summaryRows(simulations).filter(({ population }) => population === 'runs');
  const samples = simulations.flatMap(buildCompletedSamples);
  const { graphs } = compare(samples);
  return rows.map(({ isBaseline, speedUp }, index) => {
    const { folder, conditions } = samples[index];
    const compared = graphs
      .filter((graph) => graph.conditions.graph === conditions.graph)
      .flatMap((graph) => graph.rows)
      .find((row) => row.folder === folder)!;
    assert.is(isBaseline, compared.isBaseline);
    if (isBaseline) return 'baseline';
    assert.equal(
      [speedUp?.ratio, speedUp?.interval],
      [compared.contrast?.ratio, compared.contrast?.interval],
    );
    return speedUp?.ratio ?? null;
  });
}

const SLOW = [[8, 12, 10, 9, 11]];
const FAST = [[4, 6, 5, 6, 4]];
const MEMORY = 'default_memory';

test('runs with other faults or another end have a baseline of their own, or none', async () => {
  const plain = await finished('default', SLOW);
  for (const spec of [{ faults: { loss: 0.3 } }, { until: { coverage: 0.5 } }]) {
    const memory = await finished(MEMORY, FAST, { spec });
    assert.equal(speedUps(plain, memory), ['baseline', null]);
    const own = await finished('default', [[18, 22, 20, 19, 21]], { spec });
    assert.equal(speedUps(plain, own, memory), ['baseline', 'baseline', 4]);
  }
});

test('rumors in which nodes lose interest have a baseline of their own, and no speed-up', async () => {
  const tired = { spec: { start: 'source', interest: { k: 1 } }, more: { residue: 0.5 } };
  const all = [
    await finished('default', SLOW, tired),
    await finished(MEMORY, FAST, tired),
    await finished('default', SLOW, { spec: { start: 'source' } }),
    await finished(MEMORY, FAST, { spec: { start: 'source' } }),
  ];
  assert.equal(speedUps(...all), ['baseline', null, 'baseline', 2]);
});

test('a setting without effect does not keep runs apart', async () => {
  const memory = await finished(MEMORY, FAST, { spec: { tolerance: 0.1 } });
  assert.equal(speedUps(await finished('default', SLOW), memory), ['baseline', 2]);
});

test('the baseline is the plain exchange, wherever it stands', async () => {
  const push = await finished('default', SLOW, { spec: { protocol: 'push' } });
  assert.equal(speedUps(push, await finished('default', FAST)), [0.5, 'baseline']);
});

test('runs with another seed are compared as independent samples, unless the seed draws their start', async () => {
  const both = async (spec: object) => [
    await finished('default', SLOW, { spec }),
    await finished(MEMORY, FAST, { spec, seed: 2 }),
  ];
  assert.equal(speedUps(...(await both({ start: 'random' }))), ['baseline', null]);
  const redrawn = await both({ start: 'random', redraw: 'run' });
  assert.equal(speedUps(...redrawn), ['baseline', 2]);
  const { interval, isPaired } = summaryRows(redrawn)[1].speedUp!;
  assert.is(isPaired, false);
  assert.equal(interval, ratioInterval(separateMeans(SLOW[0], FAST[0]), 0.05));
});

test('with fewer than 5 pairs, the speed-up is that of all runs', async () => {
  const few = await finished('default', [[9, 11]]);
  assert.equal(speedUps(few, await finished(MEMORY, [[2, 2, 7, 7, 7]])), ['baseline', 2]);
});

test('a run that did not converge leaves no speed-up, also if the baseline has no such repetition', async () => {
  const memory = await finished(MEMORY, [[...FAST[0], 0]]);
  assert.equal(speedUps(await finished('default', SLOW), memory), ['baseline', null]);
});

test('the interval over graphs counts an algorithm once, whatever its seeds', async () => {
  const spec = { start: 'numbers' };
  const slow = [1, 2, 4, 8, 16].map((factor) => [6 * factor]);
  const fast = slow.map(() => [6]);
  const all = [
    await finished('default', slow, { spec }),
    await finished(MEMORY, fast, { spec }),
    await finished('default', slow, { spec, seed: 2 }),
    await finished(MEMORY, fast, { spec, seed: 2 }),
  ];
  const { interval } = summaryRows(all).at(-1)!.speedUp!;
  // One comparison. Logarithms 0, 1, 2, 3, 4 to base 2: variance 2.5.
  near(Math.log2(interval!.high), 2 + 2.776445105 * Math.sqrt(2.5 / 5));
  assert.equal(interval, compare(all.flatMap(buildCompletedSamples)).series[0].rows[0].interval);
});

test('the size is the sources divided by the mean, with the limits of single nodes', () => {
  assert.equal(estimateNetworkSize([{ value: 0.2 }, { value: 0.2 }], 2, 0.05), {
    size: 10,
    low: 8,
    high: 2 / (0.2 - 0.05),
  });
});

test('the size has no upper limit if single nodes can end at 0', () => {
  assert.is(estimateNetworkSize([{ value: 0.001 }], 1, 0.001)!.high, null);
});

test('there is no size if a run did not converge or ended at 0', () => {
  assert.is(estimateNetworkSize([{ value: 0.1 }, { value: null }], 1, 0.001), null);
  assert.is(estimateNetworkSize([{ value: 0 }], 1, 0.001), null);
});

test.run();
