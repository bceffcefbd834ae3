/** Finds what went wrong in runs, so that a good time or a low cost cannot hide it. */
import {
  endsAtRandom,
  hasEndingFault,
  hasRecoveries,
} from '../../../../simulator/evidence/faults.ts';
import { OUTCOME, type OutcomeName } from '../../../../simulator/record/outcomes.ts';
import { byPrecedence, type Precedence } from '../../../answer/precedence.ts';
import { MISS_TOLERANCE } from '../../data/claim.ts';
import { estimate } from '../../data/estimate.ts';
import { isAboutRollouts } from '../../data/kinds/main-outcomes.ts';
import { defaultStatistic, type Statistic, valuesIn } from '../../data/statistic.ts';
import { hasTrait } from '../../data/traits.ts';
import type { Failure, Unfinished } from './finding.ts';
import {
  type Arm,
  isSignificant,
  LARGE_EFFECT_RATIO,
  type RankOptions,
  rankRecorded,
  type Standings,
  samplesOf,
  spreadOf,
} from './standings.ts';

/** Peers take a moment to hear that a node is back. An exclusion counts as a failure if it lasts longer than this. */
export const LONG_EXCLUSION_MS = 10_000;

/** A failure, and whether it sets some arms apart from the others. */
export type FoundFailure = Failure & {
  readonly precedence: Precedence;
  readonly isUnequal: boolean;
};

/** The options of `findFailures`. */
interface FailureOptions extends RankOptions {
  /** See `Statistic`. */
  readonly countsLeftOut?: true;
  /** The share of the deliveries that may be missing (default: as many as still let rows be ranked). */
  readonly tolerance?: number;
  /** The arm that the answer already names as the worst. */
  readonly worst?: Arm;
}

/**
 * Returns the failures of arms, the severest first.
 *
 * @param statistic what the answer is about. It counts as a failure only where runs ended without a value.
 */
export function findFailures(
  arms: readonly Arm[],
  statistic: Statistic,
  { tolerance = MISS_TOLERANCE, worst, ...options }: FailureOptions = {},
): FoundFailure[] {
  const samples = samplesOf(arms);
  function rank(name: OutcomeName, changes?: Partial<Statistic>) {
    const other = { ...defaultStatistic(OUTCOME[name]), ...changes };
    // A lower bound is enough to show a failure.
    const keepsDisputed = options.keepsDisputed || hasTrait(other, 'cumulative');
    return name === statistic.name
      ? null
      : rankRecorded(
          arms,
          { ...other, countsLeftOut: options.countsLeftOut },
          { ...options, keepsDisputed },
        );
  }
  const excused =
    1 - Math.max(...samples.map(({ settings }) => Number(settings.until_coverage ?? 1)));
  const isMean = samples.every(({ settings }) => settings.aggregate === 'mean');
  // The share of the crashes or leaves that became known says more than the number of runs that missed one.
  const hasShare = ['detection', 'leaves'].includes(statistic.subject);
  const isRollout = isAboutRollouts(samples);
  const isAboutReach = statistic.subject === 'reach';
  return [
    ...(hasShare ? [] : findUnfinished(arms, statistic, true)),
    ...toFailure(rank('delivered'), tolerance),
    ...(isAboutReach
      ? []
      : toFailure(rank('residue') ?? rank('reached', isMean ? RIGHT_MEAN : {}), excused)),
    ...toFailure(rank('largest_part')),
    ...toFailure(rank('false_deaths')),
    ...(isRollout
      ? findNoticedRestarts(rank('mistaken_leaves'), rank('detected', NOTICED_RESTARTS), worst)
      : [...toFailure(rank('mistaken_leaves')), ...toFailure(rank('detected'))]),
    ...(samples.some(hasRecoveries)
      ? toFailure(rank('longest_exclusion_ms'), LONG_EXCLUSION_MS)
      : []),
    ...(statistic.subject === 'agreement' ? [] : findDisagreement(arms)),
    // In a rollout, a node may well be back before all know that it left.
    ...(isRollout ? [] : toFailure(rank('leaves_known'))),
  ].sort((a, b) => byPrecedence(a, b) || Number(b.isUnequal) - Number(a.isUnequal));
}

const RIGHT_MEAN = { noun: 'share of nodes that end with the right mean' };
const NOTICED_RESTARTS = {
  noun: 'share of restarts that all peers took for a failure',
  lessIsBetter: true,
};

/** The outcome must be one that is within `tolerance` of 0 or 100 % if nothing goes wrong. */
function toFailure(standings: Standings | null, tolerance = 0): FoundFailure[] {
  if (standings === null) return [];
  const { statistic, ranked } = standings;
  const fails = (value: number) => (statistic.lessIsBetter ? value : 1 - value) > tolerance;
  const worst = ranked.at(-1)!;
  if (!fails(worst.value)) return [];
  const values = valuesIn(worst.samples, statistic);
  const isRare = 2 * values.filter(fails).length < values.length;
  const mayBeChance = isRare && !isSignificant(standings) && !fails(ranked[0].value);
  const isUnequal = isSignificant(standings) || spreadOf(standings) >= LARGE_EFFECT_RATIO;
  return [{ kind: 'range', standings, precedence: mayBeChance ? 'doubt' : 'failure', isUnequal }];
}

function findUnfinished(
  arms: readonly Arm[],
  statistic: Statistic,
  isAlwaysUnequal = false,
): (Unfinished & FoundFailure)[] {
  const lacking = arms
    .map((arm) => ({ ...arm, ...estimate(arm.samples, statistic) }))
    .filter(({ unfinished, value }) => unfinished > 0 && value === null)
    .sort((a, b) => b.unfinished / b.runs - a.unfinished / a.runs);
  if (lacking.length === 0 || statistic.missing === undefined) return [];
  const isUnequal = isAlwaysUnequal || lacking.length < arms.length;
  return [{ kind: 'unfinished', statistic, lacking, arms, precedence: 'failure', isUnequal }];
}

/** Finds runs whose views did not agree again, although their faults had ended. */
function findDisagreement(arms: readonly Arm[]): FoundFailure[] {
  const ending = arms.filter(({ samples }) =>
    samples.every((sample) => hasEndingFault(sample) && !endsAtRandom(sample)),
  );
  const found = findUnfinished(ending, defaultStatistic(OUTCOME.agreed_ms));
  return found.map((failure) => ({ ...failure, arms }));
}

/** Finds the restarts that peers took for failures: mistaken leaves and, in rollouts without leaves, detected crashes. */
function findNoticedRestarts(
  leaves: Standings | null,
  crashes: Standings | null,
  worst?: Arm,
): FoundFailure[] {
  if (crashes && leaves?.ranked.at(-1)?.value)
    return [
      { kind: 'restarts', standings: leaves, crashes, precedence: 'failure', isUnequal: true },
    ];
  const isNews = worst === undefined || crashes?.ranked.at(-1)?.name !== worst.name;
  return [...toFailure(leaves), ...toFailure(isNews ? crashes : null)];
}
