/** Says in one sentence how a statistic differs between the things that the user varied. */

import { MIN_VALUES_FOR_INTERVAL, separateMeans } from '../../../base/statistics/index.ts';
import { formatCount } from '../../../base/text/index.ts';
import { hasRollout, isSteady } from '../../../simulation/evidence/faults.ts';
import { hasOutcome, OUTCOME, type OutcomeName } from '../../../simulation/record/outcomes.ts';
import { capitalized, listText } from '../../answer/format.ts';
import { bonferroniLevel, differenceProbability } from '../contrast.ts';
import {
  type Design,
  type Levels,
  levelText,
  samplesIn,
  splitBy,
  type Variable,
  withText,
} from '../distinguish/variables.ts';
import { type Estimate, estimate, estimateText, eventsIn } from '../estimate.ts';
import type { Sample } from '../samples.ts';
import { differs, minRunsForTest } from '../significance.ts';
import { defaultStatistic, type Statistic } from '../statistic.ts';
import { findObjections } from '../support/support.ts';

/** One of the things that a sentence compares. */
export interface Side {
  /** The phrase that follows the side's value, such as "with flood". Empty if nothing varies. */
  readonly name: string;
  readonly samples: readonly Sample[];
  /** Where the side lies in a sweep. Sides are in ascending order of their levels. */
  readonly position?: { readonly levels: Levels; readonly variables: readonly Variable[] };
}

/** A side with its value of a statistic. */
interface MeasuredSide extends Side {
  readonly value: number;
  readonly text: string;
}

/** How a statistic differs between sides. */
export interface Difference {
  readonly statistic: Statistic;
  readonly best: MeasuredSide;
  readonly worst: MeasuredSide;
  /** Whether all sides have a comparable value. */
  readonly isComplete: boolean;
  /** Whether there are enough runs for a test. */
  readonly isTested: boolean;
  /** Whether a test finds some side worse than the best. */
  readonly isSignificant: boolean;
  readonly sentence: string;
}

/** Values differ greatly if one is at least this multiple of the other. */
export const GREAT_RATIO = 1.5;

/** Returns the larger of the two extreme values divided by the smaller. */
export function ratioOf({ best, worst }: Pick<Difference, 'best' | 'worst'>): number {
  return Math.max(best.value, worst.value) / Math.min(best.value, worst.value);
}

/** Returns the samples of all sides. */
export function samplesOf(sides: readonly Side[]): Sample[] {
  return sides.flatMap(({ samples }) => samples);
}

/** Returns a side for each combination of the variables. */
export function listSides({ placed, variables }: Pick<Design, 'placed' | 'variables'>): Side[] {
  return splitBy(placed, variables).map((split) => ({
    name: withText(split.levels, variables),
    samples: samplesIn(split),
    position: { levels: split.levels, variables },
  }));
}

type AlarmUnit = 'node and hour' | 'rollout' | 'run';

/** Returns what to count false alarms by. A transient fault causes the same number however long a run lasts. */
export function chooseAlarmUnit(samples: readonly Pick<Sample, 'settings'>[]): AlarmUnit {
  if (samples.every(isSteady)) return 'node and hour';
  return samples.every(hasRollout) ? 'rollout' : 'run';
}

/**
 * Compares the best side with each other one, so the work is linear. Returns null if no side has a value that supports
 * a conclusion.
 *
 * @param per what a rate is counted by
 */
export function findDifference(
  sides: readonly Side[],
  statistic: Statistic,
  per: AlarmUnit = 'node and hour',
): Difference | null {
  const isCounted = statistic.kind === 'rate' && per !== 'node and hour';
  const measured = measureSides(sides, statistic, isCounted);
  if (measured.length === 0) return null;
  const sign = statistic.lessIsBetter === false ? -1 : 1;
  const [best, ...others] = measured.toSorted((a, b) => sign * (a.value - b.value));
  const worst = others.at(-1) ?? best;
  const level = bonferroniLevel(others.length);
  const minRuns = isCounted
    ? MIN_VALUES_FOR_INTERVAL
    : minRunsForTest(statistic, level, samplesOf(measured));
  const isTested = measured.every(
    ({ samples }) => samples.flatMap(({ runs }) => runs).length >= minRuns,
  );
  const isWorse = isCounted ? countsDiffer : differs;
  const rivals = others.filter(
    (other) => !isTested || !isWorse(best.samples, other.samples, statistic, level),
  );
  const found = {
    statistic,
    best,
    worst,
    isComplete: measured.length === sides.length,
    isTested,
    isSignificant: rivals.length < others.length,
  };
  const text = describe({ ...found, sides, measured, rivals }, per);
  return { ...found, sentence: `${capitalized(text.trim())}.` };
}

/** Like `findDifference`, but counts false alarms in the unit that suits the faults. */
export function compareOn(sides: readonly Side[], statistic: Statistic): Difference | null {
  return findDifference(sides, statistic, chooseAlarmUnit(samplesOf(sides)));
}

/** Like `compareOn`, for an outcome. Returns null if no run has the outcome. */
export function compareOutcome(
  sides: readonly Side[],
  name: OutcomeName,
  statistic = defaultStatistic(OUTCOME[name]),
): Difference | null {
  const isMeasured = (sample: Sample) =>
    hasOutcome(sample, name) && sample.runs[0][name] !== undefined;
  return samplesOf(sides).some(isMeasured) ? compareOn(sides, statistic) : null;
}

/** What the sentence about a difference is made of. */
interface Tested extends Omit<Difference, 'sentence'> {
  readonly sides: readonly Side[];
  readonly measured: readonly MeasuredSide[];
  /** The sides that are not significantly worse than the best. */
  readonly rivals: readonly MeasuredSide[];
}

function describe(tested: Tested, per: AlarmUnit): string {
  const { statistic, sides, measured, best, worst, rivals, isSignificant } = tested;
  const equals = measured.filter(({ value, text }) => value === best.value && text === best.text);
  const where = nameSides(equals, sides);
  if (statistic.name === 'false_deaths' && best.value === 0) {
    const none = `${where || 'in these runs'}, no running node was declared dead`;
    if (worst.value === 0) return none;
    if (isSignificant)
      return `${none}; ${worst.name}, ${worst.text} ${worst.text === '1' ? 'was' : 'were'} per ${per}`;
  }
  const noun = `the ${nameStatistic(statistic, per)}`;
  if (measured.every(({ text }) => text === best.text))
    return `${noun} is ${best.text} ${nameSides(measured, sides)}`;

  const isPair = measured.length === 2;
  const subject = tested.isComplete || isPair ? noun : `where it is comparable, ${noun}`;
  const state = ({ text, name }: MeasuredSide) => `${text} ${name}`;
  const ends = isPair
    ? `is ${state(best)} and ${state(worst)}`
    : `ranges from ${best.text} ${where} to ${state(worst)}`;
  if (!tested.isTested)
    return `in these ${statistic.kind === 'maximum' ? '' : 'few '}runs, ${subject} ${ends}`;
  if (!isSignificant) {
    // A great gap that the test cannot confirm must not read as a tie.
    const isOpen = ratioOf(tested) >= GREAT_RATIO;
    return `${subject} ${ends}, ${isOpen ? 'but it takes more runs to rule out chance' : 'with no significant difference'}`;
  }
  if (equals.length > 1) return `${subject} is ${best.text} ${where}, but ${state(worst)}`;
  const direction = findDirection(measured);
  if (direction)
    return `${subject} ${direction} from ${state(measured[0])} to ${state(measured.at(-1)!)}`;
  if (isPair) return `${subject} ${ends}`;
  const [good, bad] = statistic.lessIsBetter === false ? ['high', 'low'] : ['low', 'high'];
  const lead = `${subject} is ${good}est ${best.name}, at ${best.text}`;
  if (rivals.length === 0) return `${lead}, and ${bad}est ${worst.name}, at ${worst.text}`;
  return `${lead}, but not significantly ${good}er than ${nameSides(rivals, sides)}`;
}

/** Names some of the sides: one by one if they are few, and else by a threshold or by their number. */
function nameSides(some: readonly Side[], all: readonly Side[]): string {
  const names = some.map(({ name }) => name);
  if (some.length <= 2) return listText(names);
  if (some.length === all.length) return `in all ${all.length} cases`;
  const named = new Set(names);
  const others = all.filter(({ name }) => !named.has(name));
  for (const variable of all[0].position?.variables.filter(({ isNumeric }) => isNumeric) ?? []) {
    const levelOf = ({ position }: Side) => Number(position!.levels[variable.name]);
    const limit = Math.min(...others.map(levelOf));
    const below = some.map(levelOf).filter((level) => level < limit);
    if (2 * below.length > some.length) return `up to ${levelText(variable, Math.max(...below))}`;
  }
  return `in ${some.length} of ${all.length} cases`;
}

/** Names the side with the most runs that ended without a value. */
export function describeUnfinished(sides: readonly Side[], statistic: Statistic): string | null {
  const [worst, ...others] = sides
    .map(({ name, samples }) => ({ name, ...estimate(samples, statistic) }))
    .filter(({ unfinished }) => unfinished > 0)
    .sort((a, b) => b.unfinished / b.runs - a.unfinished / a.runs);
  if (worst === undefined || statistic.missing === undefined) return null;
  const { reason } = statistic.missing;
  const runs = `${worst.unfinished} of ${formatCount(worst.runs, 'run')}`;
  if (others.length === 0)
    return capitalized(`${worst.name && `${worst.name}, `}${runs} ${reason}.`);
  return `In ${others.length + 1} cases, runs ${reason}: at worst ${runs}, ${worst.name}.`;
}

/** Formats an estimate without its interval, but with remarks such as "97 % delivered". */
export function briefText(estimated: Estimate, statistic: Statistic): string {
  const dimension = statistic.outcome === 'residue' ? 'share' : statistic.dimension;
  return estimateText(
    { ...estimated, interval: null, isAlike: false },
    { ...statistic, dimension },
  );
}

function measureSides(
  sides: readonly Side[],
  statistic: Statistic,
  isCounted: boolean,
): MeasuredSide[] {
  const objections = findObjections(
    sides.map(({ samples }) => samples),
    statistic,
  );
  return sides.flatMap((side, index) => {
    const estimated = estimate(side.samples, statistic);
    const reason = objections[index]?.reason;
    // A long run dilutes a rate, but not a count.
    const isDisputed = reason !== undefined && !(isCounted && reason === 'diluted');
    if (estimated.value === null || estimated.isLowerBound || isDisputed) return [];
    const value = isCounted ? estimated.events! / estimated.runs : estimated.value;
    const delivered = statistic.subject === 'alarms' ? undefined : estimated.delivered;
    return { ...side, value, text: briefText({ ...estimated, value, delivered }, statistic) };
  });
}

/** Like `differs`, for the number of events per run (Welch's t-test). */
function countsDiffer(
  first: readonly Sample[],
  other: readonly Sample[],
  statistic: Statistic,
  level: number,
): boolean {
  const count = (samples: readonly Sample[]) =>
    eventsIn(samples, statistic).map(({ events }) => events);
  return differenceProbability(separateMeans(count(first), count(other))) < level;
}

/** Returns the direction in which the value moves from step to step, or null if there is no single one. */
function findDirection(sides: readonly MeasuredSide[]): 'rises' | 'falls' | null {
  const [variable, ...others] = sides[0].position?.variables ?? [];
  if (!variable?.isNumeric || others.length > 0) return null;
  const changes = sides.slice(1).map(({ value }, index) => value - sides[index].value);
  if (changes.every((change) => change >= 0)) return 'rises';
  return changes.every((change) => change <= 0) ? 'falls' : null;
}

/** Turns the label of an axis into the singular subject of a sentence. */
function nameStatistic({ label, kind }: Statistic, per: AlarmUnit): string {
  if (kind === 'rate') return `${label.replace(/^rate/, 'number')} per ${per}`;
  return label
    .replace('until dead for all', 'until all know of a crash')
    .replace(/^mean residue$/, 'mean share of nodes never reached')
    .replace(
      /^(\S+) (?=rounds|messages|bytes|duplicates|hops|datagrams|neighbors)/,
      '$1 number of ',
    );
}
