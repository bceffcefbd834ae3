import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { ring } from '../../graph/generators/index.ts';
import { simulationSpec } from '../../model/settings.ts';
import { planSimulation } from '../../simulation/plan/plan.ts';
import { openStrategies } from '../../simulation/plugins/index.ts';
import type { FinishedSimulation } from '../../simulation/run/run.ts';
import type { RunRow } from '../../simulation/storage/index.ts';
import { baselineOf } from './default-baseline.ts';
import { report } from './report.ts';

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
  seed = 1,
  sizes: readonly number[] = [],
): Promise<FinishedSimulation> {
  const graphs = rounds.map((_, graph) => source(`g${graph}`, sizes[graph]));
  const spec = simulationSpec.parse({
    graphSelector: { matchLabels: {} },
    algorithm,
    repetitions: rounds[0].length,
    maxRounds: 100,
  });
  const simulation = { name: `sim-${algorithm}`, spec, place: 'the test' };
  const plan = await planSimulation(simulation, graphs, openStrategies(), seed);
  const rows = rounds.flatMap((runs, graph) =>
    runs.map(
      (num_rounds, run): RunRow => ({
        ...{
          simulation: plan.name,
          graph: `g${graph}`,
          algorithm,
          execution: 1,
          run: run + 1,
          seed,
        },
        ...{ factor: null, prior_partner_factor: null, weighting_param_a: null },
        num_rounds: num_rounds || 100,
        converged: num_rounds > 0,
        value: num_rounds > 0 ? 0 : null,
        ...{ exchanges: 6, useful: 2, t50: 1, t90: 2, t99: num_rounds || null, max_load: run + 1 },
      }),
    ),
  );
  return { plan, rows };
}

function near(actual: number, expected: number): void {
  assert.ok(Math.abs(actual - expected) < 1e-6, `${actual} is not ${expected}`);
}

test('mean, interval, t99 and load of one graph agree with a calculation by hand', async () => {
  const [row, ...none] = report([await finished('default', [[4, 5, 6, 7, 8]])]);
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
  const rows = report([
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
  const { ratio, interval } = report(both)[1].speedUp!;
  near(ratio, 43 / 27);
  assert.ok(interval!.low > 4 / 5 && interval!.low < ratio);
  assert.ok(interval!.high > ratio && interval!.high < 8 / 3);
});

test('the baseline is the given algorithm, or else default, or else the first', async () => {
  const default_ = await finished('default', [[4, 4]]);
  const memory = await finished('default_memory', [[2, 2]]);
  const complex = await finished('default_complex_memory', [[1, 1]]);
  const ratios = (...args: Parameters<typeof report>) =>
    report(...args).map(({ isBaseline, speedUp }) => (isBaseline ? 'baseline' : speedUp!.ratio));
  assert.equal(ratios([memory, default_, complex]), [2, 'baseline', 4]);
  assert.equal(ratios([memory, complex]), ['baseline', 2]);
  assert.equal(ratios([memory, default_, complex], 'default_complex_memory'), [
    0.5,
    0.25,
    'baseline',
  ]);
  assert.throws(
    () => baselineOf([memory.plan, default_.plan], 'weighted'),
    /--baseline weighted: .* choose one of default_memory, default$/,
  );
});

test('runs with another seed or schedule than the baseline have no speed-up', async () => {
  const memory = await finished('default_memory', [[1, 2]]);
  const [row] = report([memory]);
  assert.equal([row.isBaseline, row.speedUp!.ratio], [true, 1]);
  assert.is(report([await finished('default', [[1, 2]], 2), memory])[1].speedUp, null);
  const { plan, rows } = await finished('default', [[1, 2]]);
  const shuffled = { plan: { ...plan, spec: { ...plan.spec, schedule: 'shuffled' } }, rows };
  assert.is(report([shuffled, memory])[1].speedUp, null);
});

test('fewer than 5 runs have a mean but no interval', async () => {
  const rows = report([
    await finished('default', [[4, 5, 6, 7]]),
    await finished('default_memory', [[2, 2, 2, 2]]),
  ]);
  assert.equal([rows[0].meanRounds, rows[0].interval], [5.5, null]);
  assert.equal(rows[1].speedUp, { ratio: 2.75, interval: null });
});

test('if a run did not converge, there is a median and a lower bound but no mean', async () => {
  const default_ = await finished('default', [[4, 0, 6, 7, 8]]);
  const [row, other] = report([default_, await finished('default_memory', [[2, 2, 2, 2, 2]])]);
  assert.equal([row.meanRounds, row.interval, row.t99, row.speedUp], [null, null, null, null]);
  assert.equal([row.converged, row.medianRounds, row.lowerBound], [4, 7, 25]);
  assert.is(other.meanRounds, 2);
  assert.is(other.speedUp, null);
  const [worse] = report([await finished('default', [[4, 0, 0]])]);
  assert.equal([worse.medianRounds, worse.lowerBound], [null, 68]);
});

test('each graph has a row, and a last row has the interval over all graphs', async () => {
  const rows = report([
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

test('the row over graphs of different sizes has ranges but no means', async () => {
  const simulation = await finished(
    'default',
    [
      [2, 4],
      [10, 12],
      [5, 6],
    ],
    1,
    [3, 40, 9],
  );
  const all = report([simulation]).at(-1)!;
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
    const rows = report([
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

test.run();
