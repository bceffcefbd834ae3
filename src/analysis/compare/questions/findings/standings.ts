/** Works out who wins: how the arms that ran under the same conditions stand on one statistic. */
import {
  type Interval,
  MIN_VALUES_FOR_INTERVAL,
  mean,
  separateMeans,
} from '../../../../base/statistics/index.ts';
import { hasRollout, isSteady } from '../../../../simulator/evidence/faults.ts';
import { hasOutcome } from '../../../../simulator/record/outcomes.ts';
import { bonferroniLevel, differenceProbability } from '../../data/contrast.ts';
import { type NamedRow, nameRow } from '../../data/distinguish/row-names.ts';
import { type Estimate, estimate, estimateCell, eventsIn } from '../../data/estimate.ts';
import type { Sample } from '../../data/samples.ts';
import { differs, minRunsForTest, type TestName } from '../../data/significance.ts';
import type { Statistic } from '../../data/statistic.ts';
import { hasTrait } from '../../data/traits.ts';
import {
  type Design,
  samplesIn,
  splitBy,
  type Variable,
  withoutDerived,
} from '../../data/variables.ts';
import { findObjections } from './support.ts';

/** How many times as fast as the baseline an arm is. */
export interface SpeedUp {
  readonly baseline: string;
  readonly ratio: number;
  readonly interval: Interval | null;
  /** For an arm that covers several graphs, the lowest and the highest ratio on a single one. */
  readonly range?: Interval;
}

/** An arm of the experiment: one of the things that are compared. In a sweep, arms are in ascending order of their levels. */
export interface Arm extends NamedRow {
  readonly samples: readonly Sample[];
  readonly isBaseline?: boolean;
  readonly speedUp?: SpeedUp;
}

/** An arm with its value of the statistic. */
export interface Entry extends Arm {
  readonly value: number;
  /** The value as sentences give it. Empty if only the speed-up has a meaning. */
  readonly text: string;
  /** The text without remarks, such as "97 % delivered". */
  readonly amount: string;
  readonly isLowerBound?: boolean;
}

/** What false alarms are counted by. */
export type AlarmUnit = 'node and hour' | 'rollout' | 'run';

/** How arms stand on a statistic. */
export interface Standings {
  /** The conditions that the arms share, such as "on karate". Empty if they need no name. */
  readonly place: string;
  readonly statistic: Statistic;
  readonly per: AlarmUnit;
  readonly arms: readonly Arm[];
  /** The arms that have a comparable value, from best to worst. There is at least one. */
  readonly ranked: readonly Entry[];
  /** The entries that no other beats. Without a test, these are the entries that have the best value. */
  readonly leaders: readonly Entry[];
  /** The number of runs that a test needs, or 0 if there are enough. */
  readonly neededRuns: number;
  /** Tests whether an entry differs from a worse one, at a level that is corrected for `cases` such standings. */
  beats(entry: Entry, worse: Entry, cases?: number): boolean;
}

/** Values differ greatly if one is at least this multiple of the other. */
export const LARGE_EFFECT_RATIO = 1.5;
/** With more entries, each is tested only against the best, because a large sweep cannot afford all pairs. */
const MAX_PAIRED_ENTRIES = 30;

/** Checks whether all arms have a comparable value. */
export const isComplete = ({ ranked, arms }: Standings): boolean => ranked.length === arms.length;

/** Checks whether a test finds some arm worse than the best. */
export const isSignificant = ({ ranked, leaders, neededRuns }: Standings): boolean =>
  neededRuns === 0 && leaders.length < ranked.length;

/** Returns the larger of two values divided by the smaller. */
export const ratioOf = (entry: Entry, other: Entry): number =>
  Math.max(entry.value, other.value) / Math.min(entry.value, other.value);

/** Returns the ratio of the two extreme values. */
export const spreadOf = ({ ranked }: Standings): number => ratioOf(ranked[0], ranked.at(-1)!);

/** Returns the samples of all arms. */
export const samplesOf = (arms: readonly Arm[]): Sample[] => arms.flatMap(({ samples }) => samples);

/** Returns an arm for each combination of the variables. */
export function listArms({ placed, variables }: Pick<Design, 'placed' | 'variables'>): Arm[] {
  // Runs are paired by position, so all arms must list their graphs and seeds in the same order.
  const key = ({ conditions, seed }: Sample) => `${conditions.sha256} ${seed}`;
  return splitBy(placed, variables).map((split) => ({
    ...nameRow(split.levels, variables),
    samples: samplesIn(split).sort((a, b) => key(a).localeCompare(key(b), 'en')),
  }));
}

/** Returns what to count false alarms by. A transient fault causes the same number however long a run lasts. */
export function chooseAlarmUnit(samples: readonly Pick<Sample, 'faultSpec'>[]): AlarmUnit {
  if (samples.every(isSteady)) return 'node and hour';
  return samples.every(hasRollout) ? 'rollout' : 'run';
}

/** The options of `rankArms`. */
export interface RankOptions {
  readonly place?: string;
  /** Default: the unit that suits the faults. */
  readonly per?: AlarmUnit;
  /** Receives the names of the tests that were applied. */
  readonly tests?: Set<TestName>;
  /** Whether to keep values that support no comparison. They can still show that something went wrong. */
  readonly keepsDisputed?: boolean;
}

/** Ranks arms by a statistic. Returns null if no arm has a value that supports a conclusion. */
export function rankArms(
  arms: readonly Arm[],
  statistic: Statistic,
  { place = '', per = chooseAlarmUnit(samplesOf(arms)), tests, keepsDisputed }: RankOptions = {},
): Standings | null {
  const isCounted = statistic.kind === 'rate' && per !== 'node and hour';
  const candidates = arms.map(({ samples }) => samples);
  const objections = keepsDisputed ? [] : findObjections(candidates, statistic);
  const entries = arms.flatMap((arm, index) => {
    const estimated = estimate(arm.samples, statistic);
    const reason = objections[index]?.reason;
    // A long run dilutes a rate, but not a count.
    const isDisputed = reason !== undefined && !(isCounted && reason === 'diluted');
    // A value that was still growing has no objection if it loses in any case.
    const { isLowerBound } = estimated;
    const isBound = isLowerBound && !keepsDisputed && !hasTrait(statistic, 'cumulative');
    if (estimated.value === null || isBound || isDisputed) return [];
    const value = isCounted ? estimated.events! / estimated.runs : estimated.value;
    return { ...arm, value, isLowerBound, ...describeValue({ ...estimated, value }, statistic) };
  });
  if (entries.length === 0) return null;
  const sign = statistic.lessIsBetter === false ? -1 : 1;
  const ranked = entries.sort((a, b) => sign * (a.value - b.value));
  const level = bonferroniLevel(ranked.length - 1);
  const minRuns = isCounted
    ? MIN_VALUES_FOR_INTERVAL
    : minRunsForTest(statistic, level, samplesOf(ranked));
  const neededRuns = ranked.every((entry) => countRuns(entry) >= minRuns) ? 0 : minRuns;
  const test = isCounted ? countsDiffer : differs;
  const beats = (entry: Entry, worse: Entry, cases = 1) =>
    !entry.isLowerBound && test(entry.samples, worse.samples, statistic, level / cases, tests);
  return withLeaders({ place, statistic, per, arms, ranked, neededRuns, beats });
}

/** Like `rankArms`, but also returns null if no run has recorded the outcome. */
export function rankRecorded(...[arms, statistic, options]: Parameters<typeof rankArms>) {
  const name = statistic.outcome as keyof Sample['runs'][number];
  const isRecorded = (sample: Sample) =>
    hasOutcome(sample, name) && sample.runs[0][name] !== undefined;
  return samplesOf(arms).some(isRecorded) ? rankArms(arms, statistic, options) : null;
}

/** Completes standings with their leaders. */
export function withLeaders(standings: Omit<Standings, 'leaders'>): Standings {
  const { ranked, neededRuns, beats } = standings;
  const maxCompared = ranked.length > MAX_PAIRED_ENTRIES ? 1 : ranked.length;
  const isUndominated = (entry: Entry, index: number) =>
    neededRuns > 0
      ? entry.value === ranked[0].value
      : !ranked.slice(0, Math.min(index, maxCompared)).some((better) => beats(better, entry));
  return { ...standings, leaders: ranked.filter(isUndominated) };
}

const countRuns = ({ samples }: Arm): number =>
  samples.reduce((sum, { runs }) => sum + runs.length, 0);

/** Returns the variable with the largest main effect: the gap between the mean values of its levels. */
export function findMainFactor({ ranked }: Standings): Variable | undefined {
  function measureEffect({ name }: Variable): number {
    const groups = Map.groupBy(ranked, ({ position }) => position?.levels[name]);
    const means = Array.from(groups.values(), (group) => mean(group.map(({ value }) => value)));
    return Math.max(...means) - Math.min(...means);
  }
  const variables = withoutDerived(ranked[0].position?.variables ?? []);
  if (variables.length < 2) return undefined;
  return variables.filter(measureEffect).sort((a, b) => measureEffect(b) - measureEffect(a))[0];
}

const MULTIPLES = [2, 3, 4, 6, 8, 12, 16, 24, 32];

/**
 * Returns the number of repetitions after which the best entry would beat the worst, if further runs were like these.
 * Returns null if that takes far more.
 */
export function estimateRepetitions({ ranked, beats }: Standings): number | null {
  const repeat = (entry: Entry, times: number): Entry => ({
    ...entry,
    samples: entry.samples.map((sample) => ({
      ...sample,
      runs: Array.from({ length: times }, () => sample.runs).flat(),
    })),
  });
  const best = ranked[0];
  const worst = ranked.at(-1)!;
  const multiple = MULTIPLES.find((times) => beats(repeat(best, times), repeat(worst, times)));
  const repetitions = Math.max(...samplesOf([best, worst]).map(({ runs }) => runs.length));
  return multiple === undefined ? null : multiple * repetitions;
}

/** Formats an estimate without its interval. */
export function describeValue(
  estimated: Estimate,
  statistic: Statistic,
): Pick<Entry, 'text' | 'amount'> {
  const dimension = hasTrait(statistic, 'missed share') ? 'share' : statistic.dimension;
  const delivered = statistic.subject === 'alarms' ? undefined : estimated.delivered;
  const bare = { interval: null, isAlike: false };
  const partial = estimated.partial && { ...estimated.partial, ...bare };
  const { text, lines } = estimateCell(
    { ...estimated, ...bare, partial, delivered },
    { ...statistic, dimension },
  );
  return { text, amount: lines[0] };
}

/** Like `differs`, for the number of events per run (Welch's t-test). */
function countsDiffer(...[first, other, statistic, level]: Parameters<typeof differs>): boolean {
  const count = (samples: readonly Sample[]) =>
    eventsIn(samples, statistic).map(({ events }) => events);
  return differenceProbability(separateMeans(count(first), count(other))) < level;
}
