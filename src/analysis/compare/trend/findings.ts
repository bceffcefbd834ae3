/** Builds the sentences about a trend: which combination is best, and why some points are hard to compare. */

import { type Message, msg, setting } from '../../../base/errors/index.ts';
import { capitalized, listText } from '../../answer/format.ts';
import { bonferroniLevel, findLeaders } from '../contrast.ts';
import {
  type Design,
  type Levels,
  nameText,
  placeText,
  type Split,
  samplesIn,
  splitBy,
  type Variable,
} from '../distinguish/variables.ts';
import { detectedIn, estimate, estimateText } from '../estimate.ts';
import { durationSentences } from '../kinds/workloads.ts';
import { poolsRuns } from '../pooled.ts';
import type { Sample } from '../samples.ts';
import { differs, minRunsForTest, type TestName } from '../significance.ts';
import {
  explainUnknownReach,
  isDetection,
  parseStatistic,
  type Statistic,
  superlativePhrases,
  valuesIn,
} from '../statistic.ts';
import type { Objection } from '../support/claim.ts';
import { findObjections } from '../support/support.ts';
import { objectionSentences } from '../support/texts.ts';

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
function splitRoles({ variables }: Design, by: Variable | null) {
  const compared = variables.filter(
    (variable) => variable.role === 'compared' && !(variable === by && by.isNumeric),
  );
  return { compared, ofPlaces: variables.filter((variable) => !compared.includes(variable)) };
}

/** Finds the points whose values are not comparable with those of their competitors, and explains why. */
export function disputePoints(
  design: Design,
  statistic: Statistic,
  by: Variable | null,
): { readonly objections: Objections; readonly sentences: Message[] } {
  const { compared, ofPlaces } = splitRoles(design, by);
  const points = splitBy(design.placed, ofPlaces).flatMap((place) => {
    const rivals = splitBy(place.placed, compared);
    return findObjections(rivals.map(samplesIn), statistic).flatMap((objection, index) => {
      const name = nameText({ ...place.levels, ...rivals[index].levels }, [
        ...compared,
        ...ofPlaces,
      ]);
      return objection === null ? [] : { name, objection, samples: samplesIn(rivals[index]) };
    });
  });
  return {
    objections: new Map(
      points.flatMap(({ samples, objection }) =>
        samples.map((sample) => [sample, objection] as const),
      ),
    ),
    sentences: objectionSentences('No conclusion', points),
  };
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
  const supported = { ...design, placed: placed.filter(({ sample }) => !objections.has(sample)) };
  const all = splitBy(placed, ofPlaces);
  const places = all.flatMap(
    (place) => compareInPlace(place, compared, statistic, tests, objections) ?? [],
  );
  if (places.length === 0) return valuesText(supported, statistic, by, null);
  const [is, may] = superlativePhrases(statistic);
  const cases = `${ofPlaces.length > 1 ? 'combinations' : 'values'} of ${listText(ofPlaces.map(({ label }) => label))}`;
  const groups = [
    ...Map.groupBy(places, ({ names, known, count, needed }) =>
      JSON.stringify([names.toSorted(), known === 1, known < count, needed]),
    ).values(),
  ].sort((a, b) => b.length - a.length);
  const value = objections.size > 0 ? 'a comparable value' : 'a value';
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
    const who =
      needed > 0
        ? `${names.length > 1 ? 'each of ' : ''}${listText(names)} ${is} in these runs${needed < Infinity ? `, but a significance test needs at least ${needed} runs` : ''}`
        : names.length === 1
          ? `${names[0]} ${is}`
          : `${listText(names)} may each ${may}: these runs show no significant difference`;
    return `${capitalized(where)}, ${known < count ? `among those that have ${value}, ` : ''}${who}.`;
  });
  const more = groups.slice(MAX_LISTED).flat().length;
  if (more > 0) texts.push(`The table shows the other ${more}.`);
  if (groups.length === 1 && places[0].names.length === 1)
    texts.push(
      ...valuesText(supported, statistic, compared.includes(by!) ? null : by, places[0].leader),
    );
  return texts;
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
    leader: ranked[0].levels,
    names: leaders.map((index) => nameText(ranked[index].levels, compared)),
  };
}

/**
 * States the values at both ends of each plotted line. If `only` is given, describes only the lines with those levels.
 * Returns an empty list if there are too many lines.
 */
function valuesText(
  { variables, placed }: Design,
  statistic: Statistic,
  by: Variable | null,
  only: Levels | null,
): string[] {
  const others = variables.filter((variable) => variable !== by);
  const matching = placed.filter(({ levels }) =>
    Object.entries(only ?? {}).every(([name, level]) => (levels[name] ?? level) === level),
  );
  const lines = splitBy(matching, others);
  if (lines.length === 0 || lines.length > MAX_LISTED) return [];
  const named = others.filter(({ name }) => !(name in (only ?? {})));
  const pointVariables =
    by === null ? [] : [{ ...by, role: by.isNumeric ? 'condition' : by.role } as const];
  const texts = lines.map((line) => {
    const all = splitBy(line.placed, pointVariables);
    // Skip points without a crash, which have no detection time.
    const crashed = all.filter((point) =>
      samplesIn(point).some(({ runs }) => runs.some((run) => run.crashes)),
    );
    const points = isDetection(statistic) && crashed.length > 0 ? crashed : all;
    const ends = points.length > 2 && by!.isNumeric ? [points[0], points.at(-1)!] : points;
    const parts = ends.map((point) => {
      const text = estimateText(estimate(samplesIn(point), statistic), statistic);
      return `${text} ${placeText(point.levels, pointVariables)}`.trim();
    });
    const place = placeText(line.levels, named);
    return `${listText(parts)}${place && parts.length > 1 ? ',' : ''} ${place}`.trim();
  });
  return [
    `The estimate of ${only === null ? 'the' : 'its'} ${statistic.label} is ${texts.join('; ')}.`,
  ];
}

/** Returns caption sentences on what makes the points of a trend hard to compare. */
export function trendCaveats(design: Design, statistic: Statistic, by: Variable | null): Message[] {
  const { variables, placed } = design;
  const samples = placed.map(({ sample }) => sample);
  const texts: Message[] = [];
  const lacking = splitBy(placed, variables).filter(
    (point) => estimate(samplesIn(point), statistic).value === null,
  );
  if (lacking.length > 0) {
    const isFailure = lacking.every(
      (point) => !valuesIn(samplesIn(point), statistic).includes(Number.NaN),
    );
    const why =
      (isFailure && statistic.missing?.reason) ||
      `do not have the outcome "${statistic.outcome}", or ended before it could be measured`;
    const names = lacking.map(({ levels }) => nameText(levels, variables) || 'these settings');
    texts.push(`There is no complete result for ${listText(names)}: some of these runs ${why}.`);
    if (isDetection(statistic) && detectedIn(samples) < 1) {
      texts.push(
        msg`With a longer ${setting('duration')}, more crashes may be detected. If nodes come back or keep crashing, use ${setting({ outcome: 'detected' })} or ${setting({ outcome: 'wrong_views' })} instead.`,
      );
    }
  }
  const reach = valuesIn(samples, parseStatistic('reached_all'));
  if (statistic.outcome === 'reached_all' && reach.includes(Number.NaN))
    texts.push(`${capitalized(explainUnknownReach())}.`);
  if (statistic.lessIsBetter && statistic.outcome !== 'residue' && reach.includes(0)) {
    texts.push(
      `${reach.filter((reachedAll) => reachedAll === 0).length} of ${reach.length} runs ended before all nodes held the final value, so a lower value is not necessarily better.`,
    );
  }
  const runs = samples.flatMap((sample) => sample.runs);
  const missing = runs.filter(({ delivered = 1 }) => delivered < 1).length;
  if (statistic.lessIsBetter && missing > 0 && !poolsRuns(statistic)) {
    texts.push(
      `${missing} of ${runs.length} runs did not deliver everything, so a lower value is not necessarily better.`,
    );
  }
  const runsWithFalseDeaths = runs.filter(({ false_deaths }) => false_deaths).length;
  if (isDetection(statistic) && runsWithFalseDeaths > 0) {
    texts.push(
      msg`${runsWithFalseDeaths} of ${runs.length} runs declared running nodes dead, so faster detection is not necessarily better: see ${setting({ outcome: 'false_deaths' })}.`,
    );
  }
  texts.push(...durationSentences([statistic], samples));
  const graphSetKey = (point: Split) =>
    samplesIn(point)
      .map(({ conditions }) => conditions.sha256)
      .sort()
      .join();
  const graphVariables = variables.filter(({ role }) => role === 'graph');
  const isUneven = splitBy(placed, graphVariables).some(
    (kind) => new Set(splitBy(kind.placed, variables).map(graphSetKey)).size > 1,
  );
  if (isUneven)
    texts.push('Within a graph family, not all points were measured on the same graphs.');
  const startSeed = ({ conditions }: Sample) => conditions.fields['seed of the start'] ?? [];
  if (
    !variables.some(({ name }) => name === 'seed') &&
    new Set(samples.flatMap(startSeed)).size > 1
  ) {
    texts.push(
      `The simulations have different seeds, so their start values differ${by === null ? '' : `, which may look like an effect of ${by.label}`}.`,
    );
  }
  return texts;
}
