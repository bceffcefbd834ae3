import { capitalized, listText, uncapitalized } from '../../answer/format.ts';
import { bonferroniLevel, findLeaders } from '../contrast.ts';
import {
  type Design,
  nameText,
  placeText,
  type Split,
  samplesIn,
  splitBy,
  type Variable,
} from '../distinguish/variables.ts';
import { estimate } from '../estimate.ts';
import type { Sample } from '../samples.ts';
import { differs, minRunsForTest, type TestName } from '../significance.ts';
import { type Statistic, superlativePhrases } from '../statistic.ts';
import type { Objection } from '../support/claim.ts';
import { briefText, describeUnfinished, findDifference, listSides } from './difference.ts';

/** The maximum number of cases, or of distinct sets of winners, that a sentence lists individually. */
export const MAX_LISTED = 3;

/** Maps each sample to the objection against the trend point that the sample belongs to. */
export type Objections = ReadonlyMap<Sample, Objection>;

/**
 * Splits the variables into two lists. `compared` distinguishes the competing combinations, and `ofPlaces`
 * distinguishes the cases in which they compete. A categorical `by` variable, such as the protocol, can be in
 * `compared`. A numeric `by` variable is never in `compared`, because the question is then how the outcome changes with
 * that variable, not which value is best.
 */
export function splitRoles({ variables }: Design, by: Variable | null) {
  const compared = variables.filter(
    (variable) => variable.role === 'compared' && !(variable === by && by.isNumeric),
  );
  return { compared, ofPlaces: variables.filter((variable) => !compared.includes(variable)) };
}

/**
 * States which combinations of the compared variables are best. They are ranked separately in each "place", that is,
 * for each set of values of the remaining variables. Returns an empty list if the result cannot be summarized briefly.
 *
 * @param tests receives the names of the tests that were applied
 */
export function leadSentences(
  design: Design,
  statistic: Statistic,
  by: Variable | null,
  tests: Set<TestName>,
  objections: Objections,
): string[] {
  const { placed } = design;
  const { compared, ofPlaces } = splitRoles(design, by);
  const all = splitBy(placed, ofPlaces);
  const places = all.flatMap(
    (place) => compareInPlace(place, compared, statistic, tests, objections) ?? [],
  );
  if (places.length === 0) return describeValues(design, statistic);
  const [is, may] = superlativePhrases(statistic);
  const varied = listText(ofPlaces.map(({ label }) => label));
  const cases =
    varied === 'graph'
      ? 'graphs'
      : `${ofPlaces.length > 1 ? 'combinations' : 'values'} of ${varied}`;
  const groups = [
    ...Map.groupBy(places, ({ names, known, count, needed }) =>
      JSON.stringify([names.toSorted(), known === 1, known < count, needed]),
    ).values(),
  ].sort((a, b) => b.length - a.length);
  const value = objections.size > 0 ? 'a comparable value' : 'a value';
  const hasUnit = statistic.kind === 'rate' || statistic.dimension === 'rounds';
  const unit = hasUnit ? ` ${statistic.unit}` : '';
  const texts = groups.slice(0, MAX_LISTED).map((group) => {
    const [{ names, known, count, needed }] = group;
    const [groupSize, total] = [group.length, all.length];
    const where =
      total === 1
        ? `of ${count} combinations`
        : groupSize === total
          ? `for ${total === 2 ? 'both' : `all ${total}`} ${cases}`
          : groupSize > MAX_LISTED
            ? `for ${groupSize} of ${total} ${cases}`
            : group
                .map(({ levels }) => placeText(levels, ofPlaces))
                .join(ofPlaces.length > 1 ? '; and ' : ' and ');
    if (known === 1) return `${capitalized(where)}, only ${names[0]} has ${value}.`;
    const sorted = group.map(({ best }) => best).sort((a, b) => a.value! - b.value!);
    const ends = new Set([sorted[0], sorted.at(-1)!].map((best) => briefText(best, statistic)));
    const range = `${[...ends].join(' to ')}${unit}`;
    const who =
      needed > 0
        ? `${names.length > 1 ? 'each of ' : ''}${listText(names)} ${is} in these runs, at ${range}${needed < Infinity ? `, but a significance test needs at least ${needed} runs` : ''}`
        : names.length === 1
          ? `${names[0]} ${is}${total === 1 || groups.length > 1 ? `: ${range}` : ''}`
          : `${listText(names)} may each ${may}, at about ${range}: these runs show no significant difference`;
    return `${capitalized(where)}, ${known < count ? `among those that have ${value}, ` : ''}${who}.`;
  });
  const more = groups.slice(MAX_LISTED).flat().length;
  if (more > 0) texts.push(`The table shows the other ${more}.`);
  const [{ names, best }] = places;
  if (groups.length > 1 || names.length > 1 || all.length === 1) return texts;
  const leading = placed.filter(({ levels }) =>
    Object.entries(best.levels).every(([name, level]) => (levels[name] ?? level) === level),
  );
  const values = describeValues({ placed: leading, variables: ofPlaces }, statistic);
  return [...texts, ...values.slice(-1).map((text) => `With ${names[0]}, ${uncapitalized(text)}`)];
}

function describeValues(
  design: Pick<Design, 'placed' | 'variables'>,
  statistic: Statistic,
): string[] {
  const sides = listSides(design);
  const difference = findDifference(sides, statistic);
  const unfinished = !difference?.isComplete && describeUnfinished(sides, statistic);
  return [unfinished, difference?.sentence].flatMap((text) => text || []);
}

/**
 * Compares the combinations that share the same graph and conditions (one "place"). Returns the combinations that no
 * other beats significantly, or null if there is nothing to compare.
 */
function compareInPlace(
  { levels, placed }: Split,
  compared: readonly Variable[],
  statistic: Statistic,
  tests: Set<TestName>,
  objections: Objections,
) {
  const all = splitBy(placed, compared);
  const ranked = all
    .filter((candidate) => !objections.has(candidate.placed[0].sample))
    .map((candidate) => ({ ...candidate, ...estimate(samplesIn(candidate), statistic) }))
    .filter(({ value }) => value !== null)
    .sort((a, b) => (statistic.lessIsBetter ? 1 : -1) * (a.value! - b.value!));
  if (all.length < 2 || ranked.length === 0 || statistic.lessIsBetter === null) return null;
  const level = bonferroniLevel(ranked.length - 1);
  const minRuns = minRunsForTest(statistic, level, ranked.flatMap(samplesIn));
  const isTested = ranked.every(({ runs }) => runs >= minRuns);
  const leaders = findLeaders([...ranked.keys()], (first, other) =>
    isTested
      ? differs(samplesIn(ranked[first]), samplesIn(ranked[other]), statistic, level, tests)
      : ranked[first].value !== ranked[other].value,
  );
  return {
    levels,
    count: all.length,
    known: ranked.length,
    needed: isTested ? 0 : minRuns,
    best: ranked[0],
    names: leaders.map((index) => nameText(ranked[index].levels, compared)),
  };
}
