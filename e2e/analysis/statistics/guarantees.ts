/**
 * Checks the intervals of shares of runs and of quantiles, and the guarantee of --require, by simulation:
 * `node e2e/analysis/statistics/guarantees.ts [trials, 2000]`. Each trial draws its runs from many runs on the karate club, whose
 * statistics are therefore the true values. Exits with 1 if less than 94 % of the trials are right.
 */

import { bonferroniLevel } from '../../../src/analysis/compare/data/contrast.ts';
import { estimate } from '../../../src/analysis/compare/data/estimate.ts';
import { parseStatistic } from '../../../src/analysis/compare/data/parse-statistic.ts';
import { valuesIn } from '../../../src/analysis/compare/data/statistic.ts';
import type { Sample } from '../../../src/analysis/compare/index.ts';
import { computeChoice } from '../../../src/analysis/compare/questions/choice/choice.ts';
import { evaluateRequirement } from '../../../src/analysis/compare/questions/choice/evaluate.ts';
import { parseRequirement } from '../../../src/analysis/compare/questions/choice/requirement.ts';
import { deriveKey, Purpose, sequence } from '../../../src/base/random/index.ts';
import { mean, meanInterval } from '../../../src/base/statistics/index.ts';
import { assertCanMeet, resample, runSample } from './simulate.ts';

const TRIALS = Number(process.argv[2] ?? 2000);
const MIN = 0.94;
/** Number of combinations in a choice among many. */
const MANY = 20;

const draw = sequence(deriveKey([Purpose.bootstrap, 2]));
let failed = false;

const drawn = (pool: Sample, runs: number): Sample => resample(pool, runs, draw);

function shareOf(isRight: () => boolean): number {
  return Array.from({ length: TRIALS }, isRight).filter(Boolean).length / TRIALS;
}

const percent = (share: number) => `${(100 * share).toFixed(1)} %`;

/** Prints the share of right trials for each number of runs. With `isPromised`, it must be at least 94 %. */
function check(
  what: string,
  counts: number[],
  isRight: (runs: number) => boolean,
  isPromised = true,
) {
  const shares = counts.map((runs) => shareOf(() => isRight(runs)));
  const holds = Math.min(...shares) >= MIN;
  failed ||= isPromised && !holds;
  const texts = shares.map((share, at) => `${percent(share)} with ${counts[at]}`);
  console.log(
    `${isPromised ? (holds ? 'ok   ' : 'WRONG') : '     '} ${what}: ${texts.join(', ')} runs`,
  );
}

/** Returns the true value of a statistic. A quantile is the lowest value that this share of the runs does not exceed. */
function truthOf(pool: Sample, name: string): number {
  const statistic = parseStatistic(name);
  const values = valuesIn([pool], statistic).sort((a, b) => a - b);
  const { probability } = statistic;
  return probability === null ? mean(values) : values[Math.ceil(probability * values.length) - 1];
}

const simulate = (fields: object) =>
  runSample(5000, { start: 'source', schedule: 'synchronous', ...fields });
const rumor = (by: string, k: number) =>
  simulate({ protocol: 'push', interest: { after: 'blind', by, k } });
const skewed = await simulate({ protocol: 'push', faults: { loss: 0.3 } });
const alike = await simulate({ fanOut: 4 });
const dying = await rumor('coin', 20);
const rare = await rumor('counter', 50);
// Runs that do not wait for their crashed nodes get no verdict.
const long = await simulate({
  faults: { crash: { rate: 0.0002, recover: 100 } },
  until: { among: 'all' },
});

/** Returns runs of which this share reaches all nodes. */
function withShare(share: number): Sample {
  const [all, some] = [true, false].map(
    (is) => rare.runs.find((run) => (run.residue === 0) === is)!,
  );
  return {
    ...rare,
    runs: Array.from({ length: 1000 }, (_, at) => (at < 1000 * share ? all : some)),
  };
}

function checkInterval(what: string, pool: Sample, name: string, counts: number[]): void {
  const statistic = parseStatistic(name);
  const truth = truthOf(pool, name);
  check(what, counts, (runs) => {
    const { interval } = estimate([drawn(pool, runs)], statistic);
    return interval !== null && interval.low <= truth && truth <= interval.high;
  });
}

console.log(`${TRIALS} trials each. Coverage of 95 % intervals:`);
for (const share of [0.5, 0.9, 0.973, 0.995])
  checkInterval(`share of runs ${share}`, withShare(share), 'reached_all', [10, 30, 200]);
checkInterval('median rounds', skewed, 'rounds:median', [10, 30, 200]);
checkInterval('median messages', skewed, 'messages:median', [10, 30, 200]);
checkInterval('90 % quantile of messages', skewed, 'messages:p90', [50, 200]);

/** Returns the requirement that the pool fails by a hair. */
function barelyFailed(pool: Sample, name: string): string {
  const truth = truthOf(pool, name);
  return parseStatistic(name).lessIsBetter
    ? `${name}<=${truth - 1e-9}`
    : `${name}>=${truth + 1e-9}`;
}

function checkGuarantee(
  what: string,
  pool: Sample,
  name: string,
  counts: number[],
  isPromised = true,
) {
  const requirement = parseRequirement(barelyFailed(pool, name));
  const truth = truthOf(pool, name);
  assertCanMeet(pool, name, truth);
  const title = `${what} (${name} ${Number(truth.toPrecision(3))})`;
  for (const combinations of [1, MANY]) {
    const never = (isAccepted: (sample: Sample) => boolean) => (runs: number) =>
      !Array.from({ length: combinations }, () => drawn(pool, runs)).some(isAccepted);
    const level = bonferroniLevel(combinations);
    const meets = (sample: Sample) =>
      evaluateRequirement([sample], requirement, level).verdict === 'meets';
    check(`${title}, 1 of ${combinations}`, counts, never(meets), isPromised);
    if (requirement.statistic.kind !== 'mean' || combinations === 1) continue;
    const byStudent = (sample: Sample) =>
      meanInterval(valuesIn([sample], requirement.statistic), 1 - 2 * level)!.high <=
      requirement.limit;
    check("  Student's t would have", [30], never(byStudent), false);
  }
}

console.log('Trials in which --require accepts none of some combinations that all fail by a hair:');
checkGuarantee('share', withShare(0.9), 'reached_all', [30, 60]);
checkGuarantee('quantile', skewed, 'messages:p90', [30, 60]);
checkGuarantee('push with loss', skewed, 'rounds', [10, 30, 100]);
checkGuarantee('runs nearly alike', alike, 'rounds', [10, 30]);
checkGuarantee('runs nearly alike', alike, 'messages', [30]);
checkGuarantee('rumor that may die out', dying, 'residue', [10, 30]);
checkGuarantee('rumor that rarely misses', rare, 'residue', [30]);
checkGuarantee('rare long crashes', long, 'rounds', [30, 100]);
console.log('The same if 1 % of the runs took 20 times as long, against the assumption for means:');
const stretched = skewed.runs.map((run, at) => ({
  ...run,
  num_rounds: run.num_rounds * (at % 100 ? 1 : 20),
}));
checkGuarantee('outliers', { ...skewed, runs: stretched }, 'rounds', [30], false);

console.log(
  'Trials in which a whole choice names none of 5 combinations that each fail one of two requirements:',
);
const nearly = withShare(0.9);
const require = [barelyFailed(nearly, 'reached_all'), 'rounds:median<=10000'];
check('share', [44], (runs) => {
  const samples = [1, 2, 3, 4, 5].map((fanOut) => ({
    ...drawn(nearly, runs),
    settings: { ...nearly.settings, fan_out: fanOut },
  }));
  return !computeChoice(samples, { require })!.cases[0].candidates.some(({ isChosen }) => isChosen);
});
process.exitCode = failed ? 1 : 0;
