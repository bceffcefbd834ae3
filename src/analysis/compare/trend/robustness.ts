/** Measures how a fault changes a statistic, as a ratio to the same configuration without the fault. */

import { sameRatioProbability } from '../../../base/statistics/index.ts';
import { formatValue, listText, PLAIN } from '../../answer/format.ts';
import { leadersOf, levelOf } from '../contrast.ts';
import {
  type Design,
  endsOf,
  type Levels,
  levelsText,
  levelText,
  nameText,
  pick,
  placeText,
  splitBy,
  type Variable,
} from '../distinguish/variables.ts';
import { type Ratio, ratiosOf } from '../significance.ts';
import { type Statistic, statisticOf } from '../statistic.ts';
import type { Objection } from '../support/claim.ts';
import { findObjections } from '../support/support.ts';
import { objectionSentences } from '../support/texts.ts';
import { FEW } from './findings.ts';

/** The value of a statistic with a fault, divided by its value without the fault. */
export interface Degradation extends Ratio {
  /**
   * The name of the fault's variable. Its highest level is compared with its lowest level, which usually means no
   * fault.
   */
  readonly fault: string;
  /** The name of the statistic. */
  readonly statistic: string;
  /** The levels of all other variables. */
  readonly levels: Levels;
}

/** A ratio that the runs do not support. */
export interface WithheldRatio extends Pick<Degradation, 'fault' | 'levels'> {
  readonly objection: Objection;
}

/** For each fault that varies, returns the ratios, and sentences that say which combination degrades least. */
export function robustnessOf(
  design: Design,
  asked: Statistic,
  ofPanels: readonly Variable[],
): {
  readonly degradations: Degradation[];
  readonly withheld: WithheldRatio[];
  readonly sentences: string[];
}[] {
  // Use `reached` instead of `residue`: without faults the residue is often 0, and the ratio would be undefined.
  const statistic = asked.name === 'residue' ? statisticOf('reached') : asked;
  return design.variables.flatMap((fault) => {
    if (fault.fault === undefined || statistic.lessIsBetter === null) return [];
    const { degradations, withheld } = degradationsOf(design, statistic, fault);
    const among = withheld.length > 0 ? ', among those that have a ratio' : '';
    // Objections with other reasons apply to individual points, and the trend has already reported them.
    const unequal = withheld
      .filter(({ objection }) => ['incomplete', 'idle', 'diluted'].includes(objection.reason))
      .map(({ levels, objection }) => ({ name: nameText(levels, design.variables), objection }));
    const sentences = [
      ...(degradations.length > 0
        ? [describe(design, statistic, fault, degradations, ofPanels, among)]
        : []),
      ...objectionSentences(
        `With ${levelText(fault, endsOf(fault)[1])}, there is no ratio`,
        unequal,
      ),
    ];
    return { degradations, withheld, sentences };
  });
}

function degradationsOf(
  { variables, placed }: Design,
  statistic: Statistic,
  fault: Variable,
): { degradations: Degradation[]; withheld: WithheldRatio[] } {
  const withheld: WithheldRatio[] = [];
  const others = variables.filter((one) => one !== fault);
  const pairs = splitBy(placed, others).flatMap(({ levels, placed: line }) => {
    const [control, faulty] = endsOf(fault).map((level) =>
      line.flatMap((one) => (one.levels[fault.name] === level ? one.sample : [])),
    );
    if (control.length === 0 || faulty.length === 0) return [];
    const objection = findObjections([faulty, control], statistic).find(Boolean);
    if (!objection) return { levels, pair: [faulty, control] };
    withheld.push({ fault: fault.name, levels, objection });
    return [];
  });
  const ratios = ratiosOf(
    pairs.map(({ pair }) => pair),
    statistic,
  );
  const degradations = pairs.flatMap(({ levels }, index) => {
    const ratio = ratios[index];
    return ratio === null ? [] : { fault: fault.name, statistic: statistic.name, levels, ...ratio };
  });
  return { degradations, withheld };
}

function groupBy(some: readonly Degradation[], variables: readonly Variable[]): Degradation[][] {
  return [...Map.groupBy(some, ({ levels }) => JSON.stringify(pick(levels, variables))).values()];
}

/**
 * States which combinations degrade least. As in the figure, combinations compete separately on each graph and within
 * each panel of a compared variable.
 */
function describe(
  { variables }: Design,
  { label, lessIsBetter }: Statistic,
  fault: Variable,
  degradations: readonly Degradation[],
  ofPanels: readonly Variable[],
  among: string,
): string {
  const compared = variables.filter(({ role }) => role === 'compared');
  const ofPlaces = variables.filter((one) => one.role !== 'compared' && one !== fault);
  const panels = ofPanels.filter(({ role }) => role === 'compared');
  const isSplit =
    panels.length < compared.length && groupBy(degradations, panels).length <= FEW + 1;
  const strata = isSplit ? panels : [];
  const competing = compared.filter((one) => !strata.includes(one));
  const sentences = groupBy(degradations, strata).flatMap((stratum) => {
    const at = strata.length === 0 ? '' : ` at ${levelsText(stratum[0].levels, strata)}`;
    const places = groupBy(stratum, ofPlaces).map((some) => {
      const leaders = leastOf(some, lessIsBetter!);
      const names = leaders.map(({ levels }) => nameText(levels, competing));
      return { leaders, names, isAlone: some.length === 1 };
    });
    const groups = [
      ...Map.groupBy(places, ({ names, isAlone }) => `${isAlone}${names.toSorted()}`).values(),
    ];
    return groups
      .sort((a, b) => b.length - a.length)
      .slice(0, FEW)
      .map((group) => {
        const [{ names, isAlone }] = group;
        const ratios = group.flatMap(({ leaders }) => leaders);
        const placeOf = ({ levels }: Degradation) => ` ${placeText(levels, ofPlaces)}`.trimEnd();
        const [low, high] = [Math.min, Math.max].map((end) =>
          end(...ratios.map(({ ratio }) => ratio)).toFixed(2),
        );
        const where =
          group.length === places.length
            ? ''
            : group.length === 1
              ? placeOf(ratios[0])
              : ` in ${group.length} of ${places.length} cases`;
        const factors =
          names.length === 1 && group.length <= FEW
            ? listText(
                ratios.map((one) => formatValue(one.ratio, PLAIN, one.interval) + placeOf(one)),
              )
            : `${low === high ? low : `${low} to ${high}`}${where}`;
        if (isAlone) return `the ratio${names[0] && ` of ${names[0]}`}${at} is ${factors}`;
        return names.length === 1
          ? `${names[0]} degrades least${at}, with a ratio of ${factors}`
          : `${listText(names)} may each degrade least${at}, with ratios of ${factors}`;
      });
  });
  const [lowest, highest] = endsOf(fault);
  const control =
    lowest === 0 || lowest === 'no' ? `without ${fault.fault}` : `with ${levelText(fault, lowest)}`;
  const faulty = levelText(fault, highest);
  const scope = degradations.some(({ means }) => means === null) ? ', in these runs' : '';
  return `With ${faulty}${scope}${among}, relative to the ${label} ${control}, ${sentences.join('; ')}.`;
}

/**
 * Returns the degradations that no other degradation beats significantly. Ratios that cannot be tested are compared by
 * their point estimates.
 */
function leastOf(some: readonly Degradation[], lessIsBetter: boolean): Degradation[] {
  const ranked = some.toSorted((a, b) => (lessIsBetter ? 1 : -1) * (a.ratio - b.ratio));
  const leaders = leadersOf([...ranked.keys()], (one, other) => {
    const [a, b] = [ranked[one], ranked[other]];
    if (a.means === null || b.means === null) return a.ratio !== b.ratio;
    return (sameRatioProbability([a.means, b.means]) ?? 1) < levelOf(some.length - 1);
  });
  return leaders.map((index) => ranked[index]);
}
