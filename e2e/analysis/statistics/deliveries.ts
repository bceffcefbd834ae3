/**
 * Measures how often the 95 % intervals of the outcomes of deliveries contain the truth, and how often a limit that is
 * just too tight is met. The truth is the value in 2,000 simulated runs, from which each trial draws its runs. Prints
 * the table of the README beside it: `node e2e/analysis/statistics/deliveries.ts [trials, 300]`. Exits with 1 on a miss.
 */

import { estimate } from '../../../src/analysis/compare/data/estimate.ts';
import { parseStatistic } from '../../../src/analysis/compare/data/parse-statistic.ts';
import { pooledInterval } from '../../../src/analysis/compare/data/pooled.ts';
import type { Sample } from '../../../src/analysis/compare/data/samples.ts';
import { evaluateRequirement } from '../../../src/analysis/compare/questions/choice/evaluate.ts';
import { parseRequirement } from '../../../src/analysis/compare/questions/choice/requirement.ts';
import { seededDraw } from '../../../src/base/statistics/seeded-draw.fixture.ts';
import { assertCanMeet, resample, runNetwork } from './simulate.ts';

const TRIALS = Number(process.argv[2] ?? 300);
const POPULATION = 2000;
const RUNS = [5, 10, 30];
const OUTCOMES = ['delivery_p50_ms', 'delivery_p99_ms', 'delivered_in_time'];
/** Three standard errors below the promised 95 %. */
const MIN_SHARE = 0.95 - 3 * Math.sqrt((0.95 * 0.05) / TRIALS);
const draw = seededDraw(20_261_231);

const FLOOD = { nodes: 20, peers: 4, protocol: 'flood', latency: '10ms..100ms', deadline: '150ms' };
const CASES: [name: string, fields: Record<string, unknown>][] = [
  ['flood with jitter', { ...FLOOD, jitter: '20ms' }],
  ['gossipsub with loss', { ...FLOOD, protocol: 'gossipsub', faults: { loss: 0.1 } }],
  [
    'flood from two slow nodes among 20',
    { ...FLOOD, upload: 'nodes', itemSize: '1kB', nodeTable: 'count,upload\n18,1Gbit\n2,20kbit' },
  ],
  [
    'swim with rare late updates',
    { nodes: 5, protocol: 'swim', parameters: { retransmitMult: 3 }, items: 10, deadline: '400ms' },
  ],
  ['push-pull, one item', { nodes: 20, latency: '50ms', start: 'source', deadline: '700ms' }],
  [
    'a pause of the only publisher in 1 run of 20',
    {
      ...FLOOD,
      source: 0,
      deadline: '10s',
      faults: { pause: { count: 1, from: '0s', until: '60s' } },
    },
  ],
];

/**
 * Returns, for each number of runs, the shares of trials in which the interval contains the truth, and in which a false
 * limit is not met.
 */
function measure(population: Sample, outcome: string): [number, number][] {
  const statistic = parseStatistic(outcome, 'outcome', [population]);
  const truth = estimate([population], statistic).value!;
  assertCanMeet(population, outcome, truth);
  const limit = statistic.lessIsBetter ? `<${truth}` : `>=${Math.min(truth + 1e-6, 1 - 1e-9)}`;
  const requirement = parseRequirement(`${outcome}${limit}`, [population]);
  return RUNS.map((count) => {
    let covered = 0;
    let refused = 0;
    for (let trial = 0; trial < TRIALS; trial++) {
      const samples = [resample(population, count, draw)];
      const { low, high } = pooledInterval(samples, statistic, 0.95);
      if (low <= truth && truth <= high) covered++;
      if (evaluateRequirement(samples, requirement, 0.05).verdict !== 'meets') refused++;
    }
    return [covered / TRIALS, refused / TRIALS];
  });
}

console.log(`| runs of | p50 | p99 | in time | false limits refused |\n${'|---'.repeat(5)}|`);
for (const [name, fields] of CASES) {
  const population = await runNetwork(POPULATION, fields);
  const found = OUTCOMES.map((outcome) => measure(population, outcome));
  const shares = [
    ...found.map((byRuns) => Math.min(...byRuns.map(([covered]) => covered))),
    Math.min(...found.flat().map(([, refused]) => refused)),
  ];
  console.log(
    `| ${name} | ${shares.map((share) => `${(100 * share).toFixed(1)} %`).join(' | ')} |`,
  );
  if (shares.every((share) => share >= MIN_SHARE)) continue;
  console.error(`${name}: a share is below ${MIN_SHARE.toFixed(3)}`);
  process.exitCode = 1;
}
