/** Works out who wins: how the sides that ran under the same conditions stand on one statistic. */
import {
  type Interval,
  MIN_VALUES_FOR_INTERVAL,
  separateMeans,
} from '../../../../base/statistics/index.ts';
import { hasRollout, isSteady } from '../../../../simulation/evidence/faults.ts';
import { hasOutcome } from '../../../../simulation/record/outcomes.ts';
import { bonferroniLevel, differenceProbability } from '../../contrast.ts';
import {
  type Design,
  type Levels,
  nameText,
  samplesIn,
  splitBy,
  type Variable,
  withText,
} from '../../distinguish/variables.ts';
import { type Estimate, estimate, estimateText, eventsIn } from '../../estimate.ts';
import type { Sample } from '../../samples.ts';
import { differs, minRunsForTest, type TestName } from '../../significance.ts';
import type { Statistic } from '../../statistic.ts';
import { findObjections } from '../../support/support.ts';

/** How many times as fast as the baseline a side is. */
export interface SpeedUp {
  readonly baseline: string;
  readonly ratio: number;
  readonly interval: Interval | null;
  /** For a side that covers several graphs, the lowest and the highest ratio on a single one. */
  readonly range?: Interval;
}

/** One of the things that are compared. */
export interface Side {
  /** The subject of a sentence, such as "flood". Empty if nothing varies. */
  readonly name: string;
  /** The phrase that follows the side's value, such as "with flood". Empty if nothing varies. */
  readonly phrase: string;
  readonly samples: readonly Sample[];
  /** Where the side lies in a sweep. Sides are in ascending order of their levels. */
  readonly position?: { readonly levels: Levels; readonly variables: readonly Variable[] };
  readonly isBaseline?: boolean;
  readonly speedUp?: SpeedUp;
}

/** A side with its value of the statistic. */
export interface Entry extends Side {
  readonly value: number;
  /** The value as sentences give it. Empty if only the speed-up has a meaning. */
  readonly text: string;
}

/** What false alarms are counted by. */
export type AlarmUnit = 'node and hour' | 'rollout' | 'run';

/** How sides stand on a statistic. */
export interface Standings {
  /** The conditions that the sides share, such as "on karate". Empty if they need no name. */
  readonly place: string;
  readonly statistic: Statistic;
  readonly per: AlarmUnit;
  readonly sides: readonly Side[];
  /** The sides that have a comparable value, from best to worst. There is at least one. */
  readonly ranked: readonly Entry[];
  /** The entries that no other beats. Without a test, these are the entries that have the best value. */
  readonly leaders: readonly Entry[];
  /** The number of runs that a test needs, or 0 if there are enough. */
  readonly neededRuns: number;
  /** Tests whether an entry differs from a worse one, at a level that is corrected for `cases` such standings. */
  beats(entry: Entry, worse: Entry, cases?: number): boolean;
}

/** Values differ greatly if one is at least this multiple of the other. */
export const GREAT_RATIO = 1.5;
/** With more entries, each is tested only against the best, because a large sweep cannot afford all pairs. */
const MAX_PAIRED_ENTRIES = 30;

/** Checks whether all sides have a comparable value. */
export const isComplete = ({ ranked, sides }: Standings): boolean => ranked.length === sides.length;

/** Checks whether a test finds some side worse than the best. */
export const isSignificant = ({ ranked, leaders, neededRuns }: Standings): boolean =>
  neededRuns === 0 && leaders.length < ranked.length;

/** Returns the larger of two values divided by the smaller. */
export const ratioOf = (entry: Entry, other: Entry): number =>
  Math.max(entry.value, other.value) / Math.min(entry.value, other.value);

/** Returns the ratio of the two extreme values. */
export const spreadOf = ({ ranked }: Standings): number => ratioOf(ranked[0], ranked.at(-1)!);

/** Returns the samples of all sides. */
export const samplesOf = (sides: readonly Side[]): Sample[] =>
  sides.flatMap(({ samples }) => samples);

/** Returns a side for each combination of the variables. */
export function listSides({ placed, variables }: Pick<Design, 'placed' | 'variables'>): Side[] {
  // Runs are paired by position, so all sides must list their graphs and seeds in the same order.
  const key = ({ conditions, seed }: Sample) => `${conditions.sha256} ${seed}`;
  return splitBy(placed, variables).map((split) => ({
    name: nameText(split.levels, variables),
    phrase: withText(split.levels, variables),
    samples: samplesIn(split).sort((a, b) => key(a).localeCompare(key(b), 'en')),
    position: { levels: split.levels, variables },
  }));
}

/** Returns what to count false alarms by. A transient fault causes the same number however long a run lasts. */
export function chooseAlarmUnit(samples: readonly Pick<Sample, 'faultSpec'>[]): AlarmUnit {
  if (samples.every(isSteady)) return 'node and hour';
  return samples.every(hasRollout) ? 'rollout' : 'run';
}

/** The options of `rankSides`. */
export interface RankOptions {
  readonly place?: string;
  /** Default: the unit that suits the faults. */
  readonly per?: AlarmUnit;
  /** Receives the names of the tests that were applied. */
  readonly tests?: Set<TestName>;
  /** Whether to keep values that support no comparison. They can still show that something went wrong. */
  readonly keepsDisputed?: boolean;
}

/** Ranks sides by a statistic. Returns null if no side has a value that supports a conclusion. */
export function rankSides(
  sides: readonly Side[],
  statistic: Statistic,
  { place = '', per = chooseAlarmUnit(samplesOf(sides)), tests, keepsDisputed }: RankOptions = {},
): Standings | null {
  const isCounted = statistic.kind === 'rate' && per !== 'node and hour';
  const candidates = sides.map(({ samples }) => samples);
  const objections = keepsDisputed ? [] : findObjections(candidates, statistic);
  const entries = sides.flatMap((side, index) => {
    const estimated = estimate(side.samples, statistic);
    const reason = objections[index]?.reason;
    // A long run dilutes a rate, but not a count.
    const isDisputed = reason !== undefined && !(isCounted && reason === 'diluted');
    const isBound = estimated.isLowerBound && !keepsDisputed;
    if (estimated.value === null || isBound || isDisputed) return [];
    const value = isCounted ? estimated.events! / estimated.runs : estimated.value;
    return { ...side, value, text: briefText({ ...estimated, value }, statistic) };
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
    test(entry.samples, worse.samples, statistic, level / cases, tests);
  return withLeaders({ place, statistic, per, sides, ranked, neededRuns, beats });
}

/** Like `rankSides`, but also returns null if no run has recorded the outcome. */
export function rankRecorded(...[sides, statistic, options]: Parameters<typeof rankSides>) {
  const name = statistic.outcome as keyof Sample['runs'][number];
  const isRecorded = (sample: Sample) =>
    hasOutcome(sample, name) && sample.runs[0][name] !== undefined;
  return samplesOf(sides).some(isRecorded) ? rankSides(sides, statistic, options) : null;
}

/** Completes standings with their leaders. */
export function withLeaders(standings: Omit<Standings, 'leaders'>): Standings {
  const { ranked, neededRuns, beats } = standings;
  const challengers = ranked.length > MAX_PAIRED_ENTRIES ? 1 : ranked.length;
  const isUnbeaten = (entry: Entry, index: number) =>
    neededRuns > 0
      ? entry.value === ranked[0].value
      : !ranked.slice(0, Math.min(index, challengers)).some((better) => beats(better, entry));
  return { ...standings, leaders: ranked.filter(isUnbeaten) };
}

const countRuns = ({ samples }: Side): number =>
  samples.reduce((sum, { runs }) => sum + runs.length, 0);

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

/** Formats an estimate without its interval, but with remarks such as "97 % delivered". */
export function briefText(estimated: Estimate, statistic: Statistic): string {
  const dimension = statistic.outcome === 'residue' ? 'share' : statistic.dimension;
  const delivered = statistic.subject === 'alarms' ? undefined : estimated.delivered;
  const bare = { interval: null, isAlike: false };
  const partial = estimated.partial && { ...estimated.partial, ...bare };
  return estimateText({ ...estimated, ...bare, partial, delivered }, { ...statistic, dimension });
}

/** Like `differs`, for the number of events per run (Welch's t-test). */
function countsDiffer(...[first, other, statistic, level]: Parameters<typeof differs>): boolean {
  const count = (samples: readonly Sample[]) =>
    eventsIn(samples, statistic).map(({ events }) => events);
  return differenceProbability(separateMeans(count(first), count(other))) < level;
}
