/**
 * Checks that intervals, tests and estimated numbers of runs have the properties in docs/project/validation.md, on runs of the
 * karate club whose true means are known from many more runs: `node e2e/analysis/statistics/coverage.ts [runs of each algorithm,
 * 120000]`. Exits with 1 if one does not.
 */
import { deriveKey, Purpose, sequence } from '../../../src/base/random/index.ts';
import {
  mean,
  meanInterval,
  pairedMeans,
  quantile,
  ratioInterval,
  ratioProbability,
  runsNeeded,
  separateMeans,
  studentQuantile,
} from '../../../src/base/statistics/index.ts';
import { runRounds } from './simulate.ts';

const RUNS = Number(process.argv[2] ?? 120_000);
/** Number of runs per study. */
const SIZE = 30;
const STUDIES = Math.min(4000, Math.floor(RUNS / SIZE));
const FAMILIES = Math.min(2000, STUDIES);
const TRIALS = 200;
const COMPARISONS = 27;
const OTHERS = [
  'default_memory',
  'default_complex_memory',
  'community_based',
  'weighted_factor',
  'betweenness_weighted',
  'eigenvector_weighted',
  'hub_score_weighted',
  'community_probabilities',
  'hub_score_weighted_memory',
  'weighted_factor_complex_memory',
];

const draw = sequence(deriveKey([Purpose.bootstrap, 1]));
let failed = false;

/** Prints a percentage, and whether it is within bounds. With few studies, three standard errors are tolerated. */
function check(what: string, found: number, of: number, least: number, most: number): void {
  const share = found / of;
  const error = STUDIES === 4000 || least === 0.85 ? 0 : 3 * Math.sqrt((most * (1 - most)) / of);
  const isRight = share >= least - error && share <= most + error;
  failed ||= !isRight;
  const bounds = `${100 * least} to ${100 * most} %`;
  console.log(`${isRight ? 'ok   ' : 'WRONG'} ${what}: ${(100 * share).toFixed(2)} % (${bounds})`);
}

function holds(interval: { low: number; high: number } | null, truth: number): boolean {
  return interval !== null && interval.low <= truth && truth <= interval.high;
}

const slow = await runRounds('default', RUNS);
const others = new Map<string, Float64Array>();
for (const algorithm of OTHERS) others.set(algorithm, await runRounds(algorithm, RUNS));
const fast = others.get('default_complex_memory')!;
const truth = mean(slow) / mean(fast);
const cut = (rounds: Float64Array, study: number) =>
  rounds.subarray(study * SIZE, (study + 1) * SIZE);

const covered = { mean: 0, paired: 0, separate: 0 };
for (let study = 0; study < STUDIES; study++) {
  const above = cut(slow, study);
  const below = cut(fast, study);
  const elsewhere = cut(fast, (study + 1) % STUDIES);
  if (holds(meanInterval(above), mean(slow))) covered.mean++;
  if (holds(ratioInterval(pairedMeans(above, below), 0.05), truth)) covered.paired++;
  if (holds(ratioInterval(separateMeans(above, elsewhere), 0.05), truth)) covered.separate++;
}
console.log(`${STUDIES} studies of ${SIZE} runs, coverage of 95 % intervals:`);
check('mean rounds', covered.mean, STUDIES, 0.94, 0.96);
check('ratio over pairs', covered.paired, STUDIES, 0.94, 0.96);
check('ratio without pairs', covered.separate, STUDIES, 0.94, 0.96);

// Compares the algorithm with itself under other seeds, so every significant difference is a false positive.
let itself: number[] = [];
for (const seed of [2, 3, 4, 5])
  itself = [...itself, ...(await runRounds('default', RUNS / 4, { seed, start: 'numbers' }))];
const some = (rounds: ArrayLike<number>, count: number) =>
  Float64Array.from({ length: count }, () => rounds[Math.floor(draw() * rounds.length)]);
const least: number[] = [];
for (let family = 0; family < FAMILIES; family++) {
  const baseline = some(itself, SIZE);
  const probabilities = Array.from(
    { length: COMPARISONS },
    () => ratioProbability(separateMeans(baseline, some(itself, SIZE))) ?? 1,
  );
  least.push(Math.min(...probabilities));
}
const level = 0.05 / COMPARISONS;
console.log(`${FAMILIES} families of ${COMPARISONS} comparisons of default with itself:`);
check('false positives', least.filter((p) => p < level).length, FAMILIES, 0, 0.06);
const [exact, adjusted] = [quantile(least, 0.05), level].map((p) =>
  studentQuantile(1 - p / 2, 2 * SIZE - 2),
);
console.log(
  `      max-t intervals would be ${(100 * (1 - exact / adjusted)).toFixed(1)} % narrower`,
);

// Looks for a true difference of 3 % with the number of runs that is estimated from 30 runs.
for (const comparisons of [1, COMPARISONS]) {
  const planted = fast.map((rounds) => (rounds * truth) / 1.03);
  const study = (runs: number) => {
    const places = some(
      slow.map((_, place) => place),
      runs,
    );
    const pick = (rounds: Float64Array) => places.map((place) => rounds[place]);
    return pairedMeans(pick(slow), pick(planted));
  };
  let found = 0;
  const promised: number[] = [];
  for (let trial = 0; trial < TRIALS; trial++) {
    const runs = runsNeeded(study(SIZE), 0.03, 0.05 / comparisons)!;
    promised.push(runs);
    const means = study(runs);
    const isFound = ratioProbability(means)! < 0.05 / comparisons;
    if (isFound && means.numerator > means.denominator) found++;
  }
  const runs = quantile(promised, 0.5);
  check(`3 % found among ${comparisons}, median ${runs} runs`, found, TRIALS, 0.85, 1);
}

console.log('Variance of the difference to default, paired / not paired:');
for (const [algorithm, rounds] of others) {
  const ratio = mean(slow) / mean(rounds);
  const { variances } = pairedMeans(slow, rounds);
  const separate = variances[0] + ratio ** 2 * variances[1];
  const share = (separate - 2 * ratio * variances[2]) / separate;
  console.log(`      ${algorithm}: ${share.toFixed(2)}`);
}
process.exitCode = failed ? 1 : 0;
