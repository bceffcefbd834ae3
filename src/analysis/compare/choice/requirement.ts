/** What `--require` says, and whether some runs show that it is met. */
import { inputError, quoted } from '../../../base/errors/index.ts';
import { binomialTail, boundedMeanTest, mean } from '../../../base/statistics/index.ts';
import { OUTCOME } from '../../../simulation/record/outcomes.ts';
import type { Sample } from '../samples.ts';
import { UNSEEN_NODE } from '../summarize.ts';
import { boundsOf, type Statistic, statisticOf, valuesIn } from '../trend/statistic.ts';

/** A limit for the true value of a statistic. */
export interface Requirement {
  readonly statistic: Statistic;
  readonly relation: '<=' | '<' | '>=' | '>';
  readonly limit: number;
  /** As users write it: "rounds<=20". */
  readonly text: string;
}

/** What runs show about requirements. */
export type Verdict = 'meets' | 'undecided' | 'fails';

/** What runs show about one requirement. */
export interface Evidence {
  readonly verdict: Verdict;
  /** Whether the runs are on the right side of the limit, significantly or not. */
  readonly isPromising: boolean;
  /** If undecided: the number of runs that would decide if they were like these; null: over a million, or unknown. */
  readonly runsToDecide: number | null;
}

/** With fewer runs, their range says too little about how far further runs may stray. */
const FEWEST_FOR_MEAN = 10;
const MOST_RUNS = 1_000_000;

/**
 * Parses a requirement such as "rounds:p99<=20".
 *
 * @throws GossipError `input` if the text is not of this form, or if no runs could show that it is met
 */
export function requirementOf(given: string): Requirement {
  const refuse = (why: string) => inputError(`--require ${quoted(given)}: ${why}`);
  const [, name, sign, number] = /^([^<>=]+)([<>]=?)([^<>=]+)$/.exec(given.trim()) ?? [];
  if (name === undefined) {
    throw refuse(
      "write one outcome, <= or >=, and a limit, in quotes for the shell: 'rounds<=20' or 'reached_all>=0.99'",
    );
  }
  const statistic = statisticOf(name.trim(), '--require');
  const [relation, limit] = [sign as Requirement['relation'], Number(number)];
  const { min, max } = boundsOf(statistic);
  if (!Number.isFinite(limit) || limit < min || limit > max) {
    const range = max === 1 ? ' from 0 to 1, such as 0.99' : min === 0 ? ' of at least 0' : '';
    throw refuse(`the limit must be a number${range}`);
  }
  const requirement = { statistic, relation, limit, text: `${statistic.name}${relation}${limit}` };
  const [best, worst] = isUpper(requirement) ? [min, max] : [max, min];
  if (limit === worst && relation.endsWith('='))
    throw refuse(`all runs meet this; use ${isUpper(requirement) ? '>=' : '<='}, or another limit`);
  if (limit === best && (statistic.kind !== 'quantile' || !relation.endsWith('='))) {
    throw refuse(
      "no number of runs can show this, since the next run may differ; leave some room, as in 'reached_all>=0.99'",
    );
  }
  return requirement;
}

/** Checks whether a requirement sets an upper limit. */
export function isUpper({ relation }: Requirement): boolean {
  return relation.startsWith('<');
}

/** Checks whether a requirement is tested under an assumption on how far runs stray. All other tests are exact. */
export function isAssuming({ statistic }: Requirement): boolean {
  return statistic.kind === 'mean' && boundsOf(statistic).max === Infinity;
}

/**
 * Tests a requirement on the runs of some samples, with a one-sided test for each verdict.
 *
 * @param level the probability with which each of the verdicts `meets` and `fails` may be wrong
 */
export function evidenceOf(
  samples: readonly Sample[],
  requirement: Requirement,
  level: number,
): Evidence {
  const values = valuesIn(samples, requirement.statistic);
  const isMean = requirement.statistic.kind === 'mean';
  const isEndless = isMean && values.includes(Infinity);
  if (isEndless || values.some(Number.isNaN) || isTooFine(samples, requirement)) {
    const verdict = isEndless && isUpper(requirement) ? 'fails' : 'undecided';
    return { verdict, isPromising: false, runsToDecide: null };
  }
  const { isPromising, probability } = isMean
    ? meanTest(values, requirement, samples)
    : countTest(values, requirement);
  if (probability(values.length) <= level)
    return { verdict: isPromising ? 'meets' : 'fails', isPromising, runsToDecide: null };
  let [low, high] = [values.length, MOST_RUNS + 1];
  while (high - low > 1) {
    const middle = Math.min(2 * low, Math.floor((low + high) / 2));
    if (probability(middle) <= level) high = middle;
    else low = middle;
  }
  return { verdict: 'undecided', isPromising, runsToDecide: high > MOST_RUNS ? null : high };
}

/** Checks whether a limit on a share of nodes depends on single nodes that rounded rows do not show. */
function isTooFine(samples: readonly Sample[], { statistic, limit }: Requirement): boolean {
  return (
    statistic.unit === OUTCOME.reached.unit &&
    Math.min(limit, 1 - limit) < 1 / UNSEEN_NODE &&
    samples.some(({ conditions }) => (conditions.nodes ?? 0) >= UNSEEN_NODE)
  );
}

interface Test {
  readonly isPromising: boolean;
  /** Returns the p-value for the side of the limit that the runs are on, with this number of such runs. */
  probability(runs: number): number;
}

/** Shares and quantiles say that some share of the runs is good: the binomial test decides this exactly. */
function countTest(values: readonly number[], requirement: Requirement): Test {
  const { statistic, relation, limit } = requirement;
  const upper = isUpper(requirement);
  const isWithin = (value: number) =>
    value === limit ? relation.endsWith('=') : value < limit === upper;
  const [isGood, needed] =
    statistic.probability === null
      ? [(value: number) => value === (upper ? 0 : 1), upper ? 1 - limit : limit]
      : [isWithin, upper ? statistic.probability : 1 - statistic.probability];
  const good = values.filter(isGood).length;
  const isPromising = good / values.length >= needed;
  const [hits, share] = isPromising ? [good, needed] : [values.length - good, 1 - needed];
  return {
    isPromising,
    probability: (runs) => binomialTail(Math.floor((hits * runs) / values.length), runs, share),
  };
}

/**
 * No test of a mean is valid without a bound on the values. Shares of nodes have one. For other
 * outcomes, it is taken to lie beyond the runs and the limit by the range of the runs, or by what the rounds add that
 * a run may have to wait.
 */
function meanTest(
  values: readonly number[],
  requirement: Requirement,
  samples: readonly Sample[],
): Test {
  const center = mean(values);
  const isPromising =
    center === requirement.limit || center < requirement.limit === isUpper(requirement);
  const sign = isPromising === isUpper(requirement) ? 1 : -1;
  const signed = values.map((value) => sign * value).sort((a, b) => a - b);
  const limit = sign * requirement.limit;
  const { min, max } = boundsOf(requirement.statistic);
  const bound = sign === 1 ? max : -min;
  if (!isAssuming(requirement))
    return { isPromising, probability: boundedMeanTest(signed, limit, bound) };
  const rounds = mean(samples.flatMap(({ runs }) => runs.map((run) => run.num_rounds!)));
  const wait = sign === 1 ? Math.max(...samples.map(longestWait)) : 1;
  const [least, most] = [signed[0], signed.at(-1)!];
  const reach = Math.max(most - least, (wait * Math.abs(center)) / Math.max(1, rounds)) || 1;
  const test = boundedMeanTest(signed, limit, Math.min(bound, Math.max(most, limit) + reach));
  return { isPromising, probability: (runs) => (runs < FEWEST_FOR_MEAN ? 1 : test(runs)) };
}

/** Returns the rounds for which a fault may hold up a rare run, at least 1. Of random lengths, it takes 3 times the mean. */
function longestWait({ settings }: Sample): number {
  const of = (name: string) => Number(settings[name] ?? 0);
  return Math.max(
    1,
    ...['crash_recover', 'churn_pause_mean'].map((name) => 3 * of(name)),
    ...['pause', 'partition'].map((fault) => of(`${fault}_until`) - of(`${fault}_from`)),
  );
}
