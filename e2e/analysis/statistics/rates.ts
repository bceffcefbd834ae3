/**
 * Measures how often the 95 % interval of a rate contains the true rate, for events that come alone and in clusters, and
 * prints the table of the README beside it: `node e2e/analysis/statistics/rates.ts [trials, 2000]`. Exits with 1 if it is too rare.
 */
import { meanInterval, rateInterval } from '../../../src/base/statistics/index.ts';
import { seededDraw } from '../../../src/base/statistics/seeded-draw.fixture.ts';

const TRIALS = Number(process.argv[2] ?? 2000);
const RUNS = [1, 2, 5, 30];
const draw = seededDraw(20_260_101);

/** Counts the arrivals of a Poisson process. */
function poisson(mean: number): number {
  const gap = () => -Math.log(draw());
  let count = 0;
  for (let left = mean - gap(); left > 0; left -= gap()) count++;
  return count;
}

/** Draws the events of a Poisson number of clusters, whose sizes are geometric with this mean. */
function eventsOf(clusters: number, size: number): number {
  let events = 0;
  for (let left = poisson(clusters); left > 0; left--)
    events += size === 1 ? 1 : Math.ceil(Math.log(draw()) / Math.log(1 - 1 / size));
  return events;
}

/** Returns the shares of trials in which our interval, Poisson's and Student's contain the truth. */
function coverage(runs: number, clusters: number, size: number): number[] {
  const truth = (clusters * size) / runs;
  const hits = [0, 0, 0];
  for (let trial = 0; trial < TRIALS; trial++) {
    const counts = Array.from({ length: runs }, () => eventsOf(clusters / runs, size));
    const all = counts.reduce((sum, count) => sum + count);
    // Runs that are all alike leave the exact Poisson interval.
    const even = { events: all / 2, exposure: runs / 2 };
    [
      rateInterval(counts.map((events) => ({ events, exposure: 1 }))),
      rateInterval([even, even]),
      meanInterval(counts),
    ].forEach((one, at) => {
      if (one && one.low <= truth && truth <= one.high) hits[at]++;
    });
  }
  return hits.map((count) => count / TRIALS);
}

/** The expected clusters in all runs, their mean size, and the least coverage. The last is against the assumption. */
const CASES = [
  [1, 1, 0.95],
  [5, 1, 0.95],
  [100, 1, 0.95],
  [50, 2, 0.93],
  [5, 10, 0.91],
  [20, 10, 0.93],
  [100, 10, 0.93],
  [1, 10, 0],
];

console.log(
  `| events in all runs | ${RUNS.map((runs) => `${runs} run${runs > 1 ? 's' : ''}`).join(' | ')} | Poisson alone | Student's t |\n${'|---'.repeat(RUNS.length + 3)}|`,
);
for (const [clusters, size, least] of CASES) {
  const found = RUNS.map((runs) => coverage(runs, clusters, size));
  const shares = [...found.map(([ours]) => ours), ...found.at(-1)!.slice(1)];
  const what = size === 1 ? 'alone' : `cluster${clusters > 1 ? 's' : ''} of ${size}`;
  console.log(
    `| ${clusters} ${what} | ${shares.map((share) => `${(100 * share).toFixed(1)} %`).join(' | ')} |`,
  );
  if (found.every(([ours]) => ours >= least)) continue;
  console.error(`${clusters} ${what}: the coverage is below ${least}`);
  process.exitCode = 1;
}
