/** Evaluates a requirement: the result of its test, or an objection with advice if the runs cannot show it. */

import { distinctMessages, msg, setting } from '../../../../base/errors/index.ts';
import { surroundingEdges } from '../../../../base/statistics/index.ts';
import { formatCount } from '../../../../base/text/index.ts';
import { describeBadEnd, listBadEnds } from '../../../../simulator/evidence/bad-ends.ts';
import { countEvidence } from '../../../../simulator/evidence/evidence.ts';
import { sumEvidence } from '../../../../simulator/evidence/verdict.ts';
import type { Trait } from '../../../../simulator/record/outcome-declaration.ts';
import { hasOutcome, OUTCOME, type OutcomeName } from '../../../../simulator/record/outcomes.ts';
import { settingAmount } from '../../../answer/format.ts';
import type { Accepted, Objection } from '../../data/claim.ts';
import { estimate, estimateText } from '../../data/estimate.ts';
import { RUN_AGAIN } from '../../data/missing-outcomes.ts';
import { isVacuous, observe } from '../../data/observe.ts';
import { isDeliveryTime, readResolution, withDeadline } from '../../data/pooled.ts';
import type { Sample } from '../../data/samples.ts';
import { defaultStatistic, type Statistic, valuesIn } from '../../data/statistic.ts';
import { countLeftBehind } from '../../data/support/holdings.ts';
import { findProvisos, type Proviso } from '../../data/support/scope.ts';
import { hasTrait } from '../../data/traits.ts';
import { findObjection } from '../findings/support.ts';
import { describeExceeding } from './deadline.ts';
import { type Judgment, testRequirement } from './hypothesis-tests.ts';
import { assumesNoOutliers, isUpper, type Requirement } from './requirement.ts';
import { findMissingScale } from './scale.ts';
import { checkMeanError, checkMilestone } from './whole-graph.ts';

/**
 * Tests a requirement on the runs of the given samples. The verdicts `meets` and `fails` each come from a one-sided
 * test.
 *
 * @param level the significance level of each of the two tests
 * @param accepts see `findAccepted`
 */
export function evaluateRequirement(
  samples: readonly Sample[],
  requirement: Requirement,
  level: number,
  accepts: Accepted = findAccepted([requirement]),
): Judgment {
  const judgment = testRequirement(samples, requirement, level);
  const { isPromising } = judgment;
  const { statistic, limit } = requirement;
  const side = isPromising === isUpper(requirement) ? { below: limit } : { above: limit };
  // A value that is unknown shows no failure either, so look for the evidence that it lacks.
  const isPass = isPromising || valuesIn(samples, statistic).every(Number.isNaN);
  const claim = { ...statistic, ...side, accepts, isPass };
  const found = findObjection(samples, claim);
  // If the runs suit the question but a mean is biased, the counterpart's number says more than a reason does.
  const isBiased = isPromising && (found === null || MEANS_ONLY.includes(found.reason));
  const objection =
    (isBiased ? checkCounterpart(samples, requirement, level, accepts) : null) ??
    found ??
    judgment.objection ??
    checkScale(samples, requirement) ??
    checkVacuousRuns(samples, requirement, level, judgment) ??
    checkResolution(samples, requirement, level, judgment) ??
    checkMeanError(samples, requirement) ??
    checkMilestone(samples, requirement, level, judgment);
  if (objection) return { verdict: 'undecided', isPromising, runsToDecide: null, objection };
  const isCatchUp = statistic.subject === 'holdings' && statistic.dimension === 'time';
  if (judgment.verdict === 'fails' && isCatchUp) {
    const leftBehind = samples.reduce((sum, sample) => sum + countLeftBehind(sample, limit), 0);
    return { ...judgment, leftBehind };
  }
  if (judgment.verdict !== 'meets') return judgment;
  const observations = samples.map((sample) => observe(sample, claim));
  const provisos = distinctMessages(
    listProvisos(samples, requirement, accepts).map(({ text }) => text),
  );
  return {
    ...judgment,
    ...(samples[0].timedKind && { evidence: sumEvidence(observations.map(countEvidence)) }),
    ...(provisos.length > 0 && { provisos }),
  };
}

/** Returns the caveats for a requirement that the samples meet. */
export function listProvisos(
  samples: readonly Sample[],
  { statistic, counterpart }: Requirement,
  accepts: Accepted,
): Proviso[] {
  const observations = samples.map((sample) => observe(sample, { ...statistic, accepts }));
  const all = { ...observations[0], runs: observations.flatMap(({ runs }) => runs) };
  const isMean = statistic.kind === 'mean' && counterpart === undefined;
  return [
    ...listBadEnds(all).map((end) => ({ topic: end, text: describeBadEnd(all, end) })),
    ...samples.flatMap((sample) => findProvisos(sample, statistic, isMean)),
  ];
}

/** Returns the shortcomings that these requirements accept, because they say how much of them is acceptable. */
export function findAccepted(requirements: readonly Requirement[]): Accepted {
  const limited = requirements
    .filter((requirement) => isUpper(requirement) === requirement.statistic.lessIsBetter)
    .map(({ statistic }) => statistic);
  const hasLimitOn = (trait: Trait) => limited.some((statistic) => hasTrait(statistic, trait));
  const limitsReach = requirements.some(({ statistic }) => statistic.subject === 'reach');
  return {
    misses:
      limitsReach ||
      hasLimitOn('measures misses') ||
      limited.some(({ subject }) => subject === 'delivery share'),
    split: hasLimitOn('measures split'),
    wrongValue: limitsReach || hasLimitOn('measures error'),
    forgetting: hasLimitOn('measures forgetting'),
  };
}

/** Objects if the test of a mean has to assume a bound, and the runs give no scale for it. */
function checkScale(samples: readonly Sample[], requirement: Requirement): Objection | null {
  const { statistic } = requirement;
  if (statistic.kind !== 'mean' || !assumesNoOutliers(requirement)) return null;
  return findMissingScale(samples, statistic, isUpper(requirement) ? 'p95' : 'p5');
}

/** Objects if a limit is met only thanks to runs that count as complete because no delivery was expected. */
function checkVacuousRuns(
  samples: readonly Sample[],
  requirement: Requirement,
  level: number,
  { verdict }: Judgment,
): Objection | null {
  if (verdict !== 'meets' || !hasTrait(requirement.statistic, 'vacuous')) return null;
  const vacuous = samples.flatMap(({ runs }) => runs.filter(isVacuous)).length;
  const others = samples.map((sample) => ({
    ...sample,
    runs: sample.runs.filter((run) => !isVacuous(run)),
  }));
  if (vacuous === 0 || testRequirement(others, requirement, level).verdict === 'meets') return null;
  return {
    reason: 'nothing-owed',
    problem: `nothing was owed in ${formatCount(vacuous, 'run')}, and the others alone do not show that the limit is met`,
    fix: 'let a node other than the source stay up in every run',
  };
}

/** Objects if a verdict would not hold with every delivery time off by the resolution of sparse reads. */
function checkResolution(
  samples: readonly Sample[],
  requirement: Requirement,
  level: number,
  { verdict, isPromising }: Judgment,
): Objection | null {
  const resolution = Math.max(...samples.map(readResolution));
  if (resolution === 0) return null;
  const { statistic, limit } = requirement;
  const isBelow = isPromising === isUpper(requirement);
  let worst: Judgment;
  if (isDeliveryTime(statistic)) {
    const moved = { ...requirement, limit: isBelow ? limit - resolution : limit + resolution };
    worst = testRequirement(samples, moved, level);
  } else if (hasTrait(statistic, 'deadline') && isBelow) {
    // The share counts only what was surely in time, so its upper bound has a deadline that is two resolutions later.
    const [, later] = surroundingEdges(Number(samples[0].settings.deadline_ms) + 2 * resolution);
    worst = testRequirement(withDeadline(samples, later), requirement, level);
  } else return null;
  if (worst.verdict === verdict && worst.isPromising === isPromising) return null;
  return {
    reason: 'sparse-reads',
    problem: `delivery times are known to within ${settingAmount(resolution, 'ms')}, which is too coarse for this limit`,
    fix: msg`lower ${setting('readInterval')}, or read after every event with ${setting({ readInterval: '0ms' })}`,
  };
}

const MEANS_ONLY: readonly Objection['reason'][] = ['incomplete', 'diluted'];

/** Objects if a mean meets a limit, but the outcome that its name suggests does not, or was not recorded. */
function checkCounterpart(
  samples: readonly Sample[],
  requirement: Requirement,
  level: number,
  accepts: Accepted,
): Objection | null {
  const { statistic: mean, counterpart, ...limit } = requirement;
  const isRate = mean.subject === 'traffic rate';
  // Without items to publish, a run has no idle tail, so both rates are the same.
  const isSame = ({ timedKind }: Sample) => !timedKind!.isBroadcast || timedKind!.isWithoutItems;
  if (counterpart === undefined || (isRate && samples.every(isSame))) return null;
  const valueText = (statistic: Statistic) =>
    estimateText(
      {
        ...estimate(samples, statistic),
        interval: null,
        isAlike: false,
        ...(statistic === mean && { delivered: undefined }),
      },
      statistic,
    );
  const lead = `${mean.name} is ${valueText(mean)}, but that is a mean over ${isRate ? 'the whole run' : 'items'}`;
  const orMean = `or limit the mean with ${mean.name}:mean`;
  if (!samples.every((sample) => hasOutcome(sample, counterpart))) {
    const problem = `${lead}, and these runs did not record ${counterpart}`;
    return { reason: 'averaged', problem, fix: msg`${RUN_AGAIN}, ${orMean}` };
  }
  const statistic = defaultStatistic(OUTCOME[counterpart as OutcomeName]);
  if (isRate && valuesIn(samples, statistic).every(Number.isNaN)) {
    const problem = `${lead}, in which all items are published at once`;
    return { reason: 'averaged', problem, fix: `limit bytes_per_item instead, ${orMean}` };
  }
  const judgment = evaluateRequirement(samples, { ...limit, statistic }, level, {
    ...accepts,
    misses: true,
  });
  if (judgment.isPromising) return judgment.objection ?? null;
  const { exceeding } = judgment;
  const runs = valuesIn(samples, statistic).length;
  const count = exceeding ? `, and ${describeExceeding(exceeding, runs)} the limit` : '';
  return {
    reason: 'averaged',
    problem: `${lead}: ${counterpart} is ${valueText(statistic)}${count}`,
    fix: `limit ${counterpart} instead, ${orMean}`,
  };
}
