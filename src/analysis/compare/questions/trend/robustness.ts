/** Measures how a fault changes a statistic, as a ratio to the same configuration without the fault. */

import type { Message } from '../../../../base/errors/index.ts';
import { sameRatioProbability } from '../../../../base/statistics/index.ts';
import { formatValue, listText, PLAIN } from '../../../answer/format.ts';
import type { Objection } from '../../data/claim.ts';
import { bonferroniLevel, findLeaders } from '../../data/contrast.ts';
import { parseStatistic } from '../../data/parse-statistic.ts';
import { computeRatios, type Ratio } from '../../data/significance.ts';
import type { Statistic } from '../../data/statistic.ts';
import { hasTrait } from '../../data/traits.ts';
import {
  type Design,
  extremeLevels,
  type Levels,
  levelsText,
  levelText,
  nameText,
  pick,
  placeText,
  splitBy,
  type Variable,
} from '../../data/variables.ts';
import { MAX_LISTED } from '../findings/leads.ts';
import { findObjections } from '../findings/support.ts';
import { objectionSentences } from '../findings/texts.ts';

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

/** A ratio that is not reported because there is an objection to the runs behind it. */
export interface WithheldRatio extends Pick<Degradation, 'fault' | 'levels'> {
  readonly objection: Objection;
}

/**
 * Returns one entry for each fault variable. The entry holds the ratios of the statistic with and without the fault,
 * and sentences that say which combination degrades least.
 */
export function analyzeRobustness(
  design: Design,
  requested: Statistic,
  ofPanels: readonly Variable[],
): {
  readonly degradations: Degradation[];
  readonly withheld: WithheldRatio[];
  readonly sentences: Message[];
}[] {
  // Use `reached` instead of `residue`: without faults the residue is often 0, and the ratio would be undefined.
  const isMissed = hasTrait(requested, 'missed share') && requested.kind === 'mean';
  const statistic = isMissed ? parseStatistic('reached') : requested;
  return design.variables.flatMap((fault) => {
    if (fault.fault === undefined || statistic.lessIsBetter === null) return [];
    const { degradations, withheld } = computeDegradations(design, statistic, fault);
    const among = withheld.length > 0 ? ', among those that have a ratio' : '';
    // Report only the objections that arise from comparing two points. The trend has already reported the objections to
    // individual points.
    const unequal = withheld
      .filter(({ objection }) => ['incomplete', 'idle', 'diluted'].includes(objection.reason))
      .map(({ levels, objection }) => ({ name: nameText(levels, design.variables), objection }));
    const sentences = [
      ...(degradations.length > 0
        ? [describeDegradations(design, statistic, fault, degradations, ofPanels, among)]
        : []),
      ...objectionSentences(
        `With ${levelText(fault, extremeLevels(fault)[1])}, there is no ratio`,
        unequal,
      ),
    ];
    return { degradations, withheld, sentences };
  });
}

function computeDegradations(
  { variables, placed }: Design,
  statistic: Statistic,
  fault: Variable,
): { degradations: Degradation[]; withheld: WithheldRatio[] } {
  const withheld: WithheldRatio[] = [];
  const others = variables.filter((variable) => variable !== fault);
  const pairs = splitBy(placed, others).flatMap(({ levels, placed: line }) => {
    const [control, faulty] = extremeLevels(fault).map((level) =>
      line.flatMap((entry) => (entry.levels[fault.name] === level ? entry.sample : [])),
    );
    if (control.length === 0 || faulty.length === 0) return [];
    const objection = findObjections([faulty, control], statistic).find(Boolean);
    if (!objection) return { levels, pair: [faulty, control] };
    withheld.push({ fault: fault.name, levels, objection });
    return [];
  });
  const ratios = computeRatios(
    pairs.map(({ pair }) => pair),
    statistic,
  );
  const degradations = pairs.flatMap(({ levels }, index) => {
    const ratio = ratios[index];
    return ratio === null ? [] : { fault: fault.name, statistic: statistic.name, levels, ...ratio };
  });
  return { degradations, withheld };
}

function groupBy(subset: readonly Degradation[], variables: readonly Variable[]): Degradation[][] {
  return [...Map.groupBy(subset, ({ levels }) => JSON.stringify(pick(levels, variables))).values()];
}

/**
 * States which combinations degrade least. They are ranked separately on each graph. If the figure has a panel for each
 * value of a compared variable, they are also ranked separately within each panel.
 */
function describeDegradations(
  { variables }: Design,
  { label, lessIsBetter }: Statistic,
  fault: Variable,
  degradations: readonly Degradation[],
  ofPanels: readonly Variable[],
  among: string,
): string {
  const compared = variables.filter(({ role }) => role === 'compared');
  const placeVariables = variables.filter(
    (variable) => variable.role !== 'compared' && variable !== fault,
  );
  const panels = ofPanels.filter(({ role }) => role === 'compared');
  const isSplit =
    panels.length < compared.length && groupBy(degradations, panels).length <= MAX_LISTED + 1;
  const strata = isSplit ? panels : [];
  const competing = compared.filter((variable) => !strata.includes(variable));
  const sentences = groupBy(degradations, strata).flatMap((stratum) => {
    const at = strata.length === 0 ? '' : ` at ${levelsText(stratum[0].levels, strata)}`;
    const places = groupBy(stratum, placeVariables).map((subset) => {
      const leaders = findLeastDegraded(subset, lessIsBetter!);
      const isBest = ({ ratio }: Degradation) => ratio === leaders[0].ratio;
      const best = leaders.filter(isBest);
      const rivals = leaders.filter((entry) => !isBest(entry));
      return { best, rivals, isAlone: subset.length === 1 };
    });
    const namesOf = (entries: readonly Degradation[]) =>
      entries.map(({ levels }) => nameText(levels, competing)).sort();
    const groups = Map.groupBy(places, ({ best, rivals, isAlone }) =>
      JSON.stringify([isAlone, namesOf(best), namesOf(rivals)]),
    );
    return [...groups.values()]
      .sort((a, b) => b.length - a.length)
      .slice(0, MAX_LISTED)
      .map((group) => {
        const [{ best, rivals, isAlone }] = group;
        const name = listText(namesOf(best));
        const ratios = group.map((place) => place.best[0]);
        const formatRatio = ({ ratio, interval, levels }: Degradation) =>
          `${formatValue(ratio, PLAIN, best.length > 1 ? null : interval)} ${placeText(levels, placeVariables)}`.trimEnd();
        const where =
          group.length === places.length ? '' : ` in ${group.length} of ${places.length} cases`;
        const factors =
          group.length <= MAX_LISTED
            ? listText(ratios.map(formatRatio))
            : `${formatRatioRange(ratios)}${where}`;
        if (isAlone) return `the ratio${name && ` of ${name}`}${at} is ${factors}`;
        if (best.length === 1 && rivals.length === 0)
          return `${name} degrades least${at}, with a ratio of ${factors}`;
        // A rival is often a row whose runs vary widely. It can have the worst ratio, so it must not read as a winner.
        const doubt =
          rivals.length === 0
            ? ''
            : `, but the difference from ${listText(namesOf(rivals))} (${formatRatioRange(group.flatMap((place) => place.rivals))}) is not significant`;
        return `${name} ${best.length > 1 ? 'share' : 'has'} the best ratio${at}, ${factors}${doubt}`;
      });
  });
  const [lowest, highest] = extremeLevels(fault);
  const control =
    lowest === 0 || lowest === 'no' ? `without ${fault.fault}` : `with ${levelText(fault, lowest)}`;
  const faulty = levelText(fault, highest);
  const scope = degradations.some(({ means }) => means === null) ? ', in these runs' : '';
  return `With ${faulty}${scope}${among}, relative to the ${label} ${control}, ${sentences.join('; ')}.`;
}

function formatRatioRange(degradations: readonly Degradation[]): string {
  const ratios = degradations.map(({ ratio }) => ratio);
  const ends = [Math.min(...ratios), Math.max(...ratios)].map((ratio) => ratio.toFixed(2));
  return [...new Set(ends)].join(' to ');
}

/**
 * Returns the entries with the least degradation, meaning that no other entry has a significantly better ratio. Ratios
 * that cannot be tested are compared by their point estimates.
 */
function findLeastDegraded(subset: readonly Degradation[], lessIsBetter: boolean): Degradation[] {
  const ranked = subset.toSorted((a, b) => (lessIsBetter ? 1 : -1) * (a.ratio - b.ratio));
  const leaders = findLeaders([...ranked.keys()], (first, other) => {
    const a = ranked[first];
    const b = ranked[other];
    if (a.means === null || b.means === null) return a.ratio !== b.ratio;
    return (sameRatioProbability([a.means, b.means]) ?? 1) < bonferroniLevel(subset.length - 1);
  });
  return leaders.map((index) => ranked[index]);
}
