/** What a trend says: which combination is best, and which suffers least from a fault. */
import {
  type Interval,
  ratioInterval,
  sameRatioProbability,
  type TwoMeans,
} from '../../../base/statistics/index.ts';
import { leadersOf, levelOf } from '../contrast.ts';
import type { Sample } from '../samples.ts';
import { listText } from '../texts/names.ts';
import { withInterval } from '../texts/numbers.ts';
import { differs, estimateOf, meansIn, type Statistic, statisticOf } from './statistic.ts';
import { estimateText } from './texts.ts';
import {
  type Design,
  type Levels,
  levelsText,
  levelText,
  pick,
  type Split,
  samplesIn,
  splitBy,
  type Variable,
} from './variables.ts';

/** How a statistic changes with a fault. */
export interface Degradation {
  /** The variable of the fault. Its highest level is compared with its lowest, which is usually no fault. */
  readonly fault: string;
  /** The name of the statistic. */
  readonly statistic: string;
  /** The levels of all other variables. */
  readonly levels: Levels;
  /** The statistic with the fault / the statistic without it. */
  readonly ratio: number;
  /** 95 % confidence interval, adjusted for all ratios of this fault; null unless it is a ratio of means. */
  readonly interval: Interval | null;
}

/** Sentences list at most this many places or leaders. */
const FEW = 3;

/**
 * Returns the findings of a design. Combinations of the compared variables compete in each place, which is a combination
 * of all other variables and `by`.
 */
export function findingsOf(
  design: Design,
  statistic: Statistic,
  by: Variable | null,
  ofPanels: readonly Variable[],
): { findings: string[]; degradations: Degradation[]; problems: string[] } {
  const faults = design.variables.filter(({ fault }) => fault !== undefined);
  // The residue without faults is often 0, to which there is no ratio.
  const measure = statistic.name === 'residue' ? statisticOf('reached') : statistic;
  const changes = faults.map((fault) => changesOf(design, measure, fault));
  return {
    findings: [
      leadText(design, statistic, by),
      ...faults.map((fault, at) => robustnessText(design, measure, fault, changes[at], ofPanels)),
    ].filter((text) => text !== ''),
    degradations: changes.flat().map(({ means: _, ...degradation }) => degradation),
    problems: problemsOf(design, statistic, by),
  };
}

/** Returns "on ba with loss 0.1", with a blank in front; empty without levels. */
function placeText(levels: Levels, variables: readonly Variable[]): string {
  const [graph, other] = [true, false].map((isGraph) =>
    levelsText(
      levels,
      variables.filter(({ role }) => (role === 'graph') === isGraph),
    ),
  );
  return `${graph && ` on ${graph}`}${other && ` with ${other}`}`;
}

function leadText(design: Design, statistic: Statistic, by: Variable | null): string {
  const { variables, placed } = design;
  const compared = variables.filter((one) => one.role === 'compared' && one !== by);
  const ofPlaces = variables.filter((one) => !compared.includes(one));
  const { lessIsBetter, label, unit } = statistic;
  if (compared.length === 0 || lessIsBetter === null)
    return valuesText(design, statistic, by, null);
  const places = splitBy(placed, ofPlaces).flatMap((place) => {
    const all = splitBy(place.placed, compared);
    const ranked = all
      .map((one) => ({ ...one, value: estimateOf(samplesIn(one), statistic).value }))
      .filter(({ value }) => value !== null)
      .sort((a, b) => (lessIsBetter ? 1 : -1) * (a.value! - b.value!));
    if (ranked.length < 2) return [];
    const level = levelOf(ranked.length - 1);
    const leaders = leadersOf([...ranked.keys()], (one, other) =>
      differs(samplesIn(ranked[one]), samplesIn(ranked[other]), statistic, level),
    ).map((index) => ranked[index]);
    const names = leaders.map(({ levels }) => nameText(levels, compared));
    return [{ ...place, leaders, names, isPart: ranked.length < all.length }];
  });
  if (places.length === 0) return valuesText(design, statistic, by, null);
  const best = `the ${lessIsBetter ? 'lowest' : 'highest'} ${label}`;
  const [is, may] =
    unit === 'rounds' ? ['is fastest', 'be the fastest'] : [`has ${best}`, `have ${best}`];
  const groups = [...Map.groupBy(places, ({ names }) => names.toSorted().join('\n')).values()].sort(
    (a, b) => b.length - a.length,
  );
  const total = splitBy(placed, ofPlaces).length;
  const cases = `${ofPlaces.length > 1 ? 'combinations' : 'values'} of ${listText(ofPlaces.map(({ label }) => label))}`;
  const texts = groups.slice(0, FEW).map((group) => {
    const [{ names }] = group;
    const where =
      group.length === total && total > 1
        ? ` in ${total === 2 ? 'both' : `all ${total}`} ${cases}`
        : group.length <= FEW
          ? listText(group.map(({ levels }) => placeText(levels, ofPlaces))).replaceAll('  ', ' ')
          : ` in ${group.length} of ${total} ${cases}`;
    return names.length === 1
      ? `${names[0]} ${is}${where}`
      : `${listText(names)} may each ${may}${where}, without a significant difference`;
  });
  if (groups.length > FEW) texts.push(`others lead in ${groups.slice(FEW).flat().length} more`);
  const among = places.some(({ isPart }) => isPart)
    ? `Among combinations with a known ${label.replace(/^mean rounds$/, 'mean')}`
    : 'In these runs';
  const isClear = groups.length === 1 && places[0].leaders.length === 1;
  const values = isClear ? valuesText(design, statistic, by, places[0].leaders[0].levels) : '';
  return `${among}, ${texts.join('; ')}. ${values}`.trim();
}

/** Returns "push with fan-out 2": commas separate the names in a list. */
function nameText(levels: Levels, variables: readonly Variable[]): string {
  const [first, ...rest] = variables.flatMap((one) =>
    one.name in levels ? levelText(one, levels[one.name]) : [],
  );
  return rest.length === 0 ? first : `${first} (${rest.join(', ')})`;
}

/** States the values at both ends of the lines of one combination, or of all lines; empty if they are many. */
function valuesText(
  { variables, placed }: Design,
  statistic: Statistic,
  by: Variable | null,
  only: Levels | null,
): string {
  const others = variables.filter((one) => one !== by);
  const own = placed.filter(({ levels }) =>
    Object.entries(only ?? {}).every(([name, level]) => (levels[name] ?? level) === level),
  );
  const lines = splitBy(own, others);
  if (lines.length > FEW) return '';
  const named = others.filter(({ name }) => !(name in (only ?? {})));
  const texts = lines.map((line) => {
    const points = splitBy(line.placed, by === null ? [] : [by]);
    const ends = points.length <= 2 || !by!.isNumeric ? points : [points[0], points.at(-1)!];
    const parts = ends.map(
      (point) =>
        `${estimateText(estimateOf(samplesIn(point), statistic), statistic)}${by === null ? '' : placeText(point.levels, [{ ...by, role: 'condition' }])}`,
    );
    return `${placeText(line.levels, named)}: ${listText(parts)}`;
  });
  const { label } = statistic;
  const subject = only === null ? label[0].toUpperCase() + label.slice(1) : `Its ${label}`;
  return `${subject}${texts.join(';')}.`;
}

type Change = Degradation & { readonly means: TwoMeans | null };

/** Returns the two levels of a fault that are compared. */
function endsOf({ levels, isNumeric }: Variable) {
  return isNumeric ? [levels[0], levels.at(-1)!] : ['no', 'yes'];
}

function changesOf({ variables, placed }: Design, statistic: Statistic, fault: Variable): Change[] {
  const others = variables.filter((one) => one !== fault);
  const pairs = splitBy(placed, others).flatMap(({ levels, placed: line }) => {
    const [control, faulty] = endsOf(fault).map((level) =>
      line.flatMap((one) => (one.levels[fault.name] === level ? one.sample : [])),
    );
    if (control.length === 0 || faulty.length === 0) return [];
    const [below, above] = [control, faulty].map((some) => estimateOf(some, statistic).value);
    if (above === null || below === null || !(below > 0)) return [];
    return [{ levels, ratio: above / below, means: meansIn(faulty, control, statistic) }];
  });
  return pairs.map((pair) => ({
    ...{ fault: fault.name, statistic: statistic.name, ...pair },
    interval: pair.means && ratioInterval(pair.means, levelOf(pairs.length)),
  }));
}

/** States which combination degrades least, for each panel of a compared variable. */
function robustnessText(
  { variables }: Design,
  { label, lessIsBetter }: Statistic,
  fault: Variable,
  changes: readonly Change[],
  ofPanels: readonly Variable[],
): string {
  if (changes.length === 0 || lessIsBetter === null) return '';
  const compared = variables.filter(({ role }) => role === 'compared');
  const ofPlaces = variables.filter((one) => one.role !== 'compared' && one !== fault);
  const groupBy = (some: readonly Change[], by: readonly Variable[]) => [
    ...Map.groupBy(some, ({ levels }) => JSON.stringify(pick(levels, by))).values(),
  ];
  const panels = ofPanels.filter(({ role }) => role === 'compared');
  const isSplit = panels.length < compared.length && groupBy(changes, panels).length <= FEW + 1;
  const strata = isSplit ? panels : [];
  const competing = compared.filter((one) => !strata.includes(one));
  const [lowest, highest] = endsOf(fault);
  const control =
    lowest === 0 || lowest === 'no' ? `without ${fault.fault}` : `with ${levelText(fault, lowest)}`;
  const sentences = groupBy(changes, strata).flatMap((stratum) => {
    const at = strata.length === 0 ? '' : ` at ${levelsText(stratum[0].levels, strata)}`;
    const places = groupBy(stratum, ofPlaces).map((some) => {
      const [least, ...others] = some.toSorted(
        (a, b) => (lessIsBetter ? 1 : -1) * (a.ratio - b.ratio),
      );
      const isClear = others.every(({ means }) => {
        const probability = means && least.means && sameRatioProbability([means, least.means]);
        return probability !== null && probability < levelOf(others.length);
      });
      const name = nameText(least.levels, competing) ?? '';
      return { ...least, name, isClear, isAlone: others.length === 0 };
    });
    const winners = [...Map.groupBy(places, ({ name }) => name).values()];
    return winners
      .sort((a, b) => b.length - a.length)
      .slice(0, FEW)
      .map((won) => {
        const ratios = won.map(({ ratio }) => ratio);
        const factors =
          won.length <= FEW
            ? listText(
                won.map(
                  (one) => withInterval(one.ratio, one.interval) + placeText(one.levels, ofPlaces),
                ),
              )
            : `${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)} in ${won.length} of ${places.length} cases`;
        const { name, isAlone } = won[0];
        if (isAlone) return `the ratio${name && ` of ${name}`}${at} is ${factors}`;
        const unclear = won.filter(({ isClear }) => !isClear);
        const where =
          unclear.length === won.length
            ? ''
            : unclear.length === 1
              ? placeText(unclear[0].levels, ofPlaces)
              : ` in ${unclear.length} cases`;
        const doubt = unclear.length === 0 ? '' : `, but its lead is not significant${where}`;
        return `${name} degrades least${at}, with ${factors}${doubt}`;
      });
  });
  return `By the ratio of ${label} with ${levelText(fault, highest)} to ${label} ${control}, ${sentences.join('; ')}.`;
}

/** Returns what makes points hard to compare. */
function problemsOf(design: Design, statistic: Statistic, by: Variable | null): string[] {
  const { variables, placed } = design;
  const samples = placed.map(({ sample }) => sample);
  const texts: string[] = [];
  const lacking = splitBy(placed, variables).filter(
    (point) => estimateOf(samplesIn(point), statistic).value === null,
  );
  if (lacking.length > 0) {
    const names = lacking.map(({ levels }) => `(${levelsText(levels, variables)})`);
    texts.push(
      `The figure has no point for ${listText(names)}: some of these runs do not have the outcome ${statistic.outcome}, or did not get that far.`,
    );
  }
  const { value: reach, runs } = estimateOf(samples, statisticOf('reached_all'));
  if (statistic.unit === 'rounds' && reach! < 1) {
    texts.push(
      `${Math.round((1 - reach!) * runs)} of ${runs} runs ended before all nodes held the final value, so fewer rounds need not be better: see --outcome reached.`,
    );
  }
  const graphsOf = (point: Split) =>
    samplesIn(point)
      .map(({ conditions }) => conditions.sha256)
      .sort()
      .join();
  const ofGraphs = variables.filter(({ role }) => role === 'graph');
  const isUneven = splitBy(placed, ofGraphs).some(
    (kind) => new Set(splitBy(kind.placed, variables).map(graphsOf)).size > 1,
  );
  if (isUneven) texts.push('Not all points of a family are from the same graphs.');
  const startOf = ({ conditions }: Sample) => conditions.fields['seed of the start'] ?? [];
  if (
    !variables.some(({ name }) => name === 'seed') &&
    new Set(samples.flatMap(startOf)).size > 1
  ) {
    texts.push(
      `The simulations have different seeds, so their runs start differently${by === null ? '' : `, which may look like an effect of ${by.label}`}. Give all the same --seed.`,
    );
  }
  return texts;
}
