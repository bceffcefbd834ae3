/**
 * node e2e/analysis/statistics/until.ts [STUDIES [AT_LEAST]]: measures how often the final interval of a study with `until`
 * contains the true speed-up (4,000 studies that start with 30 runs).
 *
 * Executes many pairs of runs on the karate club once, which gives their true ratio. Each study draws some of these pairs,
 * and more until its interval is narrow enough. Exits with 1 if fewer than 93 % of the 95 % intervals contain the true
 * value. With fewer than 4,000 studies, three standard errors are tolerated.
 */

import type { Comparison } from '../../../src/analysis/compare/index.ts';
import { computeAccuracy, nextRepetitions } from '../../../src/apps/cli/study/repetitions.ts';
import { deriveKey, sequence } from '../../../src/base/random/index.ts';
import { mean, pairedMeans, ratioInterval } from '../../../src/base/statistics/index.ts';
import { createMeasurer, simulateRows } from '../../../src/simulator/index.ts';
import { simulationSpec } from '../../../src/simulator/model/settings.ts';
import { planOn } from '../../../src/simulator/plan/index.ts';
import { openStrategies } from '../../../src/simulator/plugins/index.ts';
import { readResources } from '../../../src/simulator/requests/index.ts';

const POPULATION = 40_000;
const CONFIDENCE = 0.95;
const MIN = 0.93;
const [studies = 4000, atLeast = 30] = process.argv.slice(2).map(Number);
const allowed = MIN - (studies < 4000 ? 3 * Math.sqrt((MIN * (1 - MIN)) / studies) : 0);

const quiet = { jobs: 1, notice: () => {} };
const measurer = createMeasurer({ ...quiet, exact: true, sample: null });
const { graphs } = await readResources(['examples/karate.yaml']);

const slow = await roundsOf('default');
for (const algorithm of ['betweenness_weighted', 'default_complex_memory']) {
  const fast = await roundsOf(algorithm);
  for (const ratioCI of [0.1, 0.05, 0.02]) {
    const { share, runs } = simulate(slow, fast, ratioCI);
    if (share < allowed) process.exitCode = 1;
    console.log(
      `${algorithm} to ±${100 * ratioCI} %: ${(100 * share).toFixed(1)} % of ${studies} intervals contain the true value, after ${Math.round(runs)} runs`,
    );
  }
}

/** Returns the rounds of all runs of an algorithm. */
async function roundsOf(algorithm: string): Promise<Float64Array> {
  const spec = simulationSpec.parse({
    graphSelector: { matchLabels: {} },
    algorithm,
    repetitions: POPULATION,
  });
  const plan = await planOn({ name: 'until', spec, place: 'here' }, graphs, openStrategies(), 1);
  const all = { first: 1, end: POPULATION + 1 };
  const [{ rows }] = await simulateRows([plan], all, { ...quiet, measurer });
  return Float64Array.from(rows, (row) => row.num_rounds);
}

/** Returns the coverage of the intervals, and the average number of runs. */
function simulate(slow: Float64Array, fast: Float64Array, ratioCI: number) {
  const truth = mean(slow) / mean(fast);
  const until = { ratioCI, confidence: CONFIDENCE, atLeast, atMost: 5000 };
  const draw = sequence(deriveKey([17, atLeast, 1000 * ratioCI]));
  let right = 0;
  let runs = 0;
  for (let study = 0; study < studies; study++) {
    const pairs: number[] = [];
    const of = (rounds: Float64Array) => pairs.map((pair) => rounds[pair]);
    let means = pairedMeans([], []);
    for (let next: number | null = atLeast; next !== null; ) {
      while (pairs.length < next) pairs.push(Math.floor(draw() * POPULATION));
      means = pairedMeans(of(slow), of(fast));
      // These are the only fields of a comparison that are used.
      const comparison = { graphs: [{ rows: [{ contrast: { means } }], comparisons: 1 }] };
      const known = computeAccuracy(comparison as unknown as Comparison, CONFIDENCE);
      next = nextRepetitions(next, known, until);
    }
    // Identical runs have no interval, only a ratio.
    const ratio = means.numerator / means.denominator;
    const { low, high } = ratioInterval(means, 1 - CONFIDENCE) ?? { low: ratio, high: ratio };
    if (low <= truth && truth <= high) right++;
    runs += pairs.length;
  }
  return { share: right / studies, runs: runs / studies };
}
