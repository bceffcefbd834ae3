/** Limits on the moment at which a share of a graph is reached, if only one of its components was simulated. */
import { msg, setting } from '../../../../base/errors/index.ts';
import { OUTCOME, OUTCOMES } from '../../../../simulator/record/outcomes.ts';
import type { Objection } from '../../data/claim.ts';
import { countInWholeGraph, endsWithAll, findSimulatedShare } from '../../data/left-out.ts';
import type { Sample } from '../../data/samples.ts';
import { findSource, statisticName } from '../../data/statistic.ts';
import type { StatisticOutcome } from '../../data/traits.ts';
import { type Judgment, testRequirement } from './hypothesis-tests.ts';
import { isUpper, type Requirement } from './requirement.ts';

/**
 * That share of the whole graph is a larger share of the component, whose moment lies between two that the runs have
 * recorded. Objects to a verdict that the moment is early, unless it also holds for the later of the two.
 */
export function checkMilestone(
  samples: readonly Sample[],
  requirement: Requirement,
  level: number,
  { verdict, isPromising }: Judgment,
): Objection | null {
  const { statistic } = requirement;
  const { milestone, type } = findSource(statistic);
  const partial = samples.filter((sample) => findSimulatedShare(sample, statistic) < 1);
  if (milestone === undefined || partial.length === 0) return null;
  if (isPromising !== isUpper(requirement)) return null;
  const covers = (share: number): boolean =>
    partial.every(
      (sample) =>
        Math.ceil(share * sample.conditions.nodes!) >= countInWholeGraph(sample, milestone),
    );
  const later =
    OUTCOMES.find((outcome) => outcome.type === type && covers(outcome.milestone ?? 0)) ??
    (samples.every((sample) => endsWithAll(sample.runs[0], sample)) ? OUTCOME.num_rounds : null);
  if (later !== null) {
    const outcome = statisticName(later) as StatisticOutcome;
    const bound = {
      ...requirement,
      statistic: { ...statistic, outcome, countsLeftOut: undefined },
    };
    const judgment = testRequirement(samples, bound, level);
    if (judgment.verdict === verdict && judgment.isPromising === isPromising) return null;
  }
  return {
    reason: 'incomplete',
    problem: `${statistic.outcome} covers only the simulated component, and comes later in the whole graph`,
    fix: msg`simulate all nodes with ${setting({ connect: 'none' })}`,
  };
}
