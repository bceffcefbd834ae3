/** Finds the cheapest combination of settings that is statistically shown to meet the user's requirements. */

import { inputError, msg, setting } from '../../../../base/errors/index.ts';
import { mean } from '../../../../base/statistics/index.ts';
import type { Verdict } from '../../../../simulator/evidence/verdict.ts';
import { canDieOut } from '../../../../simulator/model/setting-values.ts';
import type { Objection } from '../../data/claim.ts';
import { bonferroniLevel } from '../../data/contrast.ts';
import { distinguish, withoutContained } from '../../data/distinguish/distinguish.ts';
import { settingSentences } from '../../data/distinguish/settings.ts';
import { type Estimate, estimate } from '../../data/estimate.ts';
import { kindOf, reachOutcome } from '../../data/kinds/index.ts';
import type { CandidateFacts } from '../../data/kinds/kind.ts';
import { durationSentences } from '../../data/kinds/workloads.ts';
import { checkOutcome } from '../../data/missing-outcomes.ts';
import { parseStatistic, questionError } from '../../data/parse-statistic.ts';
import { poolsRuns } from '../../data/pooled.ts';
import type { Sample } from '../../data/samples.ts';
import { differs } from '../../data/significance.ts';
import { isDetection, type Kinds, type Statistic, valuesIn } from '../../data/statistic.ts';
import { hasTrait } from '../../data/traits.ts';
import {
  type Levels,
  levelsText,
  pick,
  type Split,
  samplesIn,
  splitBy,
  type Variable,
  withoutReplicates,
} from '../../data/variables.ts';
import { findMissingGraphs, findObjections } from '../findings/support.ts';
import { evaluateRequirement, findAccepted } from './evaluate.ts';
import type { Exposure, Judgment } from './hypothesis-tests.ts';
import { isUpper, parseRequirement, type Requirement } from './requirement.ts';

/** The user's criteria for choosing a combination. Setting either field requests a choice. */
export interface ChoiceRequest {
  /** Requirements such as "rounds<=20". */
  readonly require?: readonly string[];
  /**
   * The outcome to minimize, called the cost. The default is traffic: messages in round-based runs and bytes in timed
   * runs. If all requirements already limit traffic, the default is instead the outcome that runs are ranked by, such
   * as rounds.
   */
  readonly minimize?: string;
}

/**
 * The result of choosing the cheapest combination of settings that meets the requirements, separately for each
 * `ChoiceCase`. The probability that any candidate wrongly gets the verdict `meets` is at most 5 %.
 */
export interface Choice {
  readonly requirements: readonly Requirement[];
  readonly cost: Statistic;
  /**
   * The outcome that is plotted against the cost to form the Pareto frontier. It comes from the request's `outcome`, or else from
   * the first requirement.
   */
  readonly outcome: Statistic;
  /**
   * `ofCases` lists the variables that define a case (graphs, faults, conditions). `ofCandidates` lists the variables
   * whose values are being chosen.
   */
  readonly ofCases: readonly Variable[];
  readonly ofCandidates: readonly Variable[];
  readonly cases: readonly ChoiceCase[];
  /** The combinations that ran in all cases, ordered by cost; empty if there is only one case. */
  readonly overall: readonly Alternative[];
  /** Whether the table shows all candidates, even if there are many. */
  readonly isDetailed: boolean;
  /** Sentences that describe the graphs and the settings that do not vary. */
  readonly setting: readonly string[];
}

/** The choice on one family of graphs, under one set of faults and conditions. */
export interface ChoiceCase {
  /** Empty if there is only one case. */
  readonly title: string;
  readonly levels: Levels;
  /** Ordered by cost. Candidates with an unknown cost come last. */
  readonly candidates: readonly ChoiceCandidate[];
}

/** A combination of the compared settings, evaluated in one case or across all cases. */
export interface Alternative {
  /** The name is the same in all cases. Empty if no compared setting varies. */
  readonly name: string;
  readonly levels: Levels;
  /** For a combination evaluated across all cases, this is the mean of its per-case costs. */
  readonly cost: Pick<Estimate, 'value'>;
  readonly verdict: Verdict;
  /**
   * If the verdict is `undecided`, this says why the runs cannot give a verdict. If the verdict is `meets`, this says
   * why the cost is not comparable. Absent if there is no such problem.
   */
  readonly objection?: Objection;
  /** Whether this is the cheapest combination that meets the requirements and has no objection. */
  readonly isChosen: boolean;
  /**
   * The number of repetitions needed to resolve an undecided verdict, assuming that further runs give similar results.
   * Null if that number is unknown or over a million.
   */
  readonly runsToDecide: number | null;
  /**
   * The node-hours observed so far and the node-hours needed for a verdict. Set only if all undecided requirements are
   * limits on rates.
   */
  readonly exposure?: Exposure;
  /**
   * The largest amount by which an estimate misses its limit, as a fraction of that limit. 0 if no limit is missed, and
   * null if unknown.
   */
  readonly shortfall: number | null;
}

/** A combination evaluated in one case. */
export interface ChoiceCandidate extends Alternative, CandidateFacts {
  /**
   * Like all estimates of a candidate, this has a 95 % interval that is not corrected for multiple comparisons.
   * Verdicts use stricter tests.
   */
  readonly cost: Estimate;
  readonly outcome: Estimate;
  /** One entry per requirement. */
  readonly checks: readonly (Estimate & Judgment)[];
  /**
   * Whether the candidate is Pareto-optimal: no other candidate has estimates that are at least as good in both cost
   * and outcome, and better in one of them.
   */
  readonly isOnFrontier: boolean;
  /** Whether this candidate also meets the requirements and does not cost significantly more than the chosen one. */
  readonly isRival: boolean;
  /** Number of runs that ended before all nodes held the final value. */
  readonly incomplete: number;
  /** Omitted from the JSON output. */
  readonly samples: readonly Sample[];
}

const MAX_REQUIREMENTS = 16;

/**
 * Parses the requirements and the cost of a request. Returns null if the request does not ask for a choice.
 *
 * @param speed the outcome that the runs are ranked by, if the runs are already known
 * @throws GossipError `input` if a requirement or the cost is invalid
 */
export function parseCriteria(
  { require = [], minimize }: ChoiceRequest,
  kinds: Kinds = [],
  speed = kindOf(kinds[0]).typicalOutcomes(kinds)[0],
): Pick<Choice, 'requirements' | 'cost'> | null {
  if (require.length === 0 && minimize === undefined) return null;
  if (require.length > MAX_REQUIREMENTS)
    throw inputError(msg`${setting('require')}: give at most ${MAX_REQUIREMENTS} requirements`);
  const requirements = require.map((text) => parseRequirement(text, kinds));
  const [, traffic] = kindOf(kinds[0]).typicalOutcomes(kinds);
  const limitsTraffic = requirements.every(({ statistic }) =>
    ['messages', 'bytes', 'byte rate'].includes(statistic.dimension),
  );
  const cost = parseStatistic(minimize ?? (limitsTraffic ? speed : traffic), 'minimize', kinds);
  if (cost.lessIsBetter !== false) return { requirements, cost };
  // A large outbreak is good for a rumor, and bad for a disease.
  if (hasTrait(cost, 'outbreak size'))
    return { requirements, cost: { ...cost, lessIsBetter: true } };
  throw questionError(
    'minimize',
    minimize!,
    msg`higher values of this outcome are better, so it is not a cost; instead, minimize the outcome ${[...new Set([traffic, speed])].join(' or ')}${cost.subject === 'reach' ? ' (or final_size, to contain an epidemic)' : ''}, or use ${setting({ require: `${cost.name}>=0.99` })}`,
  );
}

/**
 * Chooses the best combination among the samples. Returns null if the request does not ask for a choice.
 *
 * @throws GossipError `input` if the request is invalid, or if the runs lack an outcome that it names
 */
export function computeChoice(
  samples: readonly Sample[],
  request: ChoiceRequest & { readonly outcome?: string; readonly details?: boolean },
): Choice | null {
  const kind = kindOf(samples[0]);
  const speed = kind.speedOf(samples);
  const criteria = parseCriteria(request, samples, speed);
  if (criteria === null) return null;
  const { requirements, cost } = criteria;
  const required = requirements.map(({ statistic }) => statistic);
  for (const statistic of required) checkOutcome(samples, statistic, 'require');
  checkOutcome(samples, cost, 'minimize');
  const [, traffic] = kind.typicalOutcomes(samples);
  const defaultOutcome = samples.some(({ settings }) => canDieOut(settings))
    ? reachOutcome(samples)
    : speed;
  const outcome = [
    ...(request.outcome === undefined ? [] : [parseStatistic(request.outcome, 'outcome', samples)]),
    ...required,
    // The outcome must differ from the cost. Idle clusters are ranked by traffic, so `defaultOutcome` and `traffic` can
    // both equal the cost. `datagrams_per_s` is the fallback for that case.
    ...[defaultOutcome, traffic, 'datagrams_per_s'].map((name) => parseStatistic(name)),
  ].find(({ name }) => name !== cost.name)!;
  if (request.outcome !== undefined) checkOutcome(samples, outcome, 'outcome');
  const design = distinguish(withoutContained(samples));
  const ofCandidates = design.variables.filter(({ role }) => role === 'compared');
  const ofCases = design.variables.filter(({ role }) => role !== 'compared');
  const splits = splitBy(design.placed, ofCases).map(({ levels, placed }) => ({
    levels,
    parts: splitBy(placed, ofCandidates),
  }));
  // Apply the Bonferroni correction for the number of candidates only. The number of requirements needs no correction,
  // because a candidate is accepted only if it passes the tests of all requirements (an intersection-union test).
  const level = bonferroniLevel(splits.reduce((sum, { parts }) => sum + parts.length, 0));
  const question = { requirements, cost, outcome, ofCandidates };
  const cases = splits.map(({ levels, parts }) => ({
    title: levelsText(levels, ofCases),
    levels,
    candidates: evaluateCandidates(parts, question, level),
  }));
  return {
    ...question,
    ofCases,
    cases,
    overall: cases.length > 1 ? combineCases(cases, withoutReplicates(design), cost) : [],
    isDetailed: request.details === true,
    setting: [
      ...settingSentences(design),
      ...durationSentences([cost, outcome, ...required], samples),
    ],
  };
}

/** Returns `meets` if some combination meets the requirements in all cases, and `fails` if each fails in some case. */
export function judgeChoice({ cases, overall }: Choice): Verdict {
  const alternatives = cases.length > 1 ? overall : cases[0].candidates;
  if (alternatives.some(({ verdict }) => verdict === 'meets')) return 'meets';
  const combinations = Map.groupBy(
    cases.flatMap(({ candidates }) => candidates),
    ({ name }) => name,
  );
  const fails = (perCase: readonly ChoiceCandidate[]) =>
    perCase.some(({ verdict }) => verdict === 'fails');
  return [...combinations.values()].every(fails) ? 'fails' : 'undecided';
}

function evaluateCandidates(
  parts: readonly Split[],
  question: Pick<Choice, 'requirements' | 'cost' | 'outcome' | 'ofCandidates'>,
  level: number,
): ChoiceCandidate[] {
  const { requirements, cost, outcome, ofCandidates } = question;
  // Without requirements, the user wants the cheapest candidate, regardless of how much it delivers.
  const accepts = requirements.length === 0 ? { misses: true } : findAccepted(requirements);
  const missingGraphs = findMissingGraphs(parts.map(samplesIn));
  const tested = parts.map((part, index) => {
    const samples = samplesIn(part);
    const checks = requirements.map((requirement) => ({
      ...estimate(samples, requirement.statistic),
      ...evaluateRequirement(samples, requirement, level, accepts),
    }));
    const objection = missingGraphs[index];
    const gaps: Judgment[] = objection
      ? [{ verdict: 'undecided', runsToDecide: null, isPromising: false, objection }]
      : [];
    const { runsToDecide: runs, ...judgment } = combineJudgment([...gaps, ...checks]);
    return {
      name: levelsText(part.levels, ofCandidates),
      levels: part.levels,
      samples,
      cost: estimate(samples, cost),
      outcome: estimate(samples, outcome),
      checks,
      ...judgment,
      runsToDecide: runs && Math.ceil(runs / samples.length),
      shortfall: largest(checks.map((check, at) => computeShortfall(check, requirements[at]))),
      incomplete: valuesIn(samples, parseStatistic('reached_all')).filter(
        (reachedAll) => reachedAll === 0,
      ).length,
      ...kindOf(samples[0]).describeCandidate(samples),
    };
  });
  const meeting = tested.filter(({ verdict }) => verdict === 'meets');
  const objections = findObjections(
    meeting.map(({ samples }) => samples),
    { ...cost, accepts },
  );
  const all = withChosen(
    cost,
    tested.map((candidate) => {
      const objection = objections[meeting.indexOf(candidate)];
      return objection ? { ...candidate, objection } : candidate;
    }),
  );
  const chosen = all.find(({ isChosen }) => isChosen);
  const sign = outcome.lessIsBetter === false ? -1 : 1;
  const points = all.map((candidate) => [
    candidate.objection || candidate.cost.isLowerBound ? NaN : (candidate.cost.value ?? NaN),
    sign * (candidate.outcome.value ?? NaN),
  ]);
  return all.map((candidate, index) => {
    const [x, y] = points[index];
    return {
      ...candidate,
      isOnFrontier:
        !Number.isNaN(x + y) && !points.some(([a, b]) => a <= x && b <= y && (a < x || b < y)),
      isRival:
        candidate.verdict === 'meets' &&
        chosen !== undefined &&
        !candidate.objection &&
        !candidate.isChosen &&
        candidate.cost.value !== null &&
        !differs(candidate.samples, chosen.samples, cost, bonferroniLevel(all.length - 1)),
    };
  });
}

function computeShortfall(
  { value, isPromising, verdict }: Estimate & Judgment,
  requirement: Requirement,
): number | null {
  if (isPromising) return 0;
  // A quantile that is not reached misses its limit by more than any that is.
  if (value === null)
    return verdict === 'fails' && poolsRuns(requirement.statistic) ? Number.MAX_VALUE : null;
  const { limit } = requirement;
  return Math.max(0, isUpper(requirement) ? value - limit : limit - value) / (Math.abs(limit) || 1);
}

/** Returns the maximum of 0 and the given numbers, or null if any of them is unknown. */
function largest(numbers: readonly (number | null)[]): number | null {
  return numbers.includes(null) ? null : Math.max(0, ...(numbers as number[]));
}

/** Combines the judgments on several requirements into one verdict. If any requirement fails, the result is `fails`. */
function combineJudgment(parts: readonly Judgment[]): Omit<Judgment, 'isPromising'> {
  if (parts.some(({ verdict }) => verdict === 'fails'))
    return { verdict: 'fails', runsToDecide: null };
  const undecided = parts.filter(({ verdict }) => verdict === 'undecided');
  const objection = (undecided.length > 0 ? undecided : parts).find(
    (part) => part.objection,
  )?.objection;
  if (undecided.length === 0)
    return { verdict: 'meets', runsToDecide: null, ...(objection && { objection }) };
  if (objection) return { verdict: 'undecided', runsToDecide: null, objection };
  const failing = undecided.flatMap((judgment) =>
    judgment.isPromising ? [] : (judgment.runsToDecide ?? []),
  );
  const runsToDecide =
    failing.length > 0
      ? Math.min(...failing)
      : largest(undecided.map((judgment) => judgment.runsToDecide));
  // Longer runs help to decide only limits on rates, so report `exposure` only if no other requirement is undecided.
  const exposure =
    undecided.every((judgment) => judgment.exposure) &&
    undecided.find((judgment) => judgment.runsToDecide === runsToDecide)?.exposure;
  return { verdict: 'undecided', runsToDecide, ...(exposure && { exposure }) };
}

/**
 * Sorts combinations by cost and marks the cheapest one that meets the requirements as chosen. Marks none if an
 * objection makes it uncertain which combination is really the cheapest.
 */
function withChosen<One extends Pick<Alternative, 'cost' | 'verdict' | 'objection'>>(
  statistic: Statistic,
  all: readonly One[],
) {
  const costOf = ({ cost }: One) => cost.value ?? Number.MAX_VALUE;
  const sorted = all.toSorted((a, b) => costOf(a) - costOf(b));
  const contenders = sorted.filter(
    ({ verdict, objection }) => verdict === 'meets' && objection?.reason !== 'incomplete',
  );
  // Idle time at the end of a run makes the bytes per item look too high, so an affected candidate may really be the
  // cheapest. All other objections mean that a cost may look too low.
  const isInflated =
    hasTrait(statistic, 'includes upkeep') &&
    contenders.some(({ objection }) => objection?.reason === 'idle');
  // Costs that were all still growing have no order.
  const isUnordered =
    contenders.length > 1 && contenders[0].cost.value === null && hasTrait(statistic, 'cumulative');
  const chosen = isInflated || isUnordered || contenders[0]?.objection ? undefined : contenders[0];
  return sorted.map((alternative) => ({ ...alternative, isChosen: alternative === chosen }));
}

/** @param required the variables for whose values a combination must have run. Each command may have drawn its own seed. */
function combineCases(
  cases: readonly ChoiceCase[],
  required: readonly Variable[],
  statistic: Statistic,
): Alternative[] {
  const countConditions = (some: readonly ChoiceCase[]) =>
    new Set(some.map(({ levels }) => JSON.stringify(pick(levels, required)))).size;
  const isEverywhere = (perCase: readonly ChoiceCandidate[]) =>
    countConditions(
      cases.filter(({ candidates }) => perCase.some((one) => candidates.includes(one))),
    ) === countConditions(cases);
  const hasNoCost = ({ cost, detected }: ChoiceCandidate) =>
    isDetection(statistic) &&
    detected !== undefined &&
    cost.value === null &&
    cost.unfinished === 0;
  const byCombination = Map.groupBy(
    cases.flatMap(({ candidates }) => candidates),
    ({ levels }) => JSON.stringify(levels),
  );
  return withChosen(
    statistic,
    [...byCombination.values()].filter(isEverywhere).map((perCase) => {
      // A case without a crash has no detection time and favors no combination, so exclude it from the mean.
      const costs = perCase
        .filter((candidate) => !hasNoCost(candidate))
        .map(({ cost }) => cost.value ?? NaN);
      const value = mean(costs);
      return {
        name: perCase[0].name,
        levels: perCase[0].levels,
        cost: { value: Number.isNaN(value) ? null : value },
        ...combineJudgment(
          perCase.map((candidate) => ({
            ...candidate,
            isPromising: candidate.checks.every((of) => of.isPromising),
          })),
        ),
        shortfall: largest(perCase.map(({ shortfall }) => shortfall)),
      };
    }),
  );
}
