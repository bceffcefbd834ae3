/** Limits that the runs on one component of a graph cannot decide for the whole graph. */
import { msg, setting } from '../../../../base/errors/index.ts';
import { OUTCOME, OUTCOMES } from '../../../../simulator/record/outcomes.ts';
import type { Objection } from '../../data/claim.ts';
import { countInWholeGraph, endsWithAll, findSimulatedShare } from '../../data/left-out.ts';
import type { Sample } from '../../data/samples.ts';
import { findSource, statisticName } from '../../data/statistic.ts';
import { hasTrait, type StatisticOutcome } from '../../data/traits.ts';
import { type Judgment, testRequirement } from './hypothesis-tests.ts';
import { isUpper, type Requirement } from './requirement.ts';

const SIMULATE_ALL = msg`simulate all nodes with ${setting({ connect: 'none' })}`;

/** Objects to a limit on the error of a mean, which lacks the values of the nodes that were left out. */
export function checkMeanError(
  samples: readonly Sample[],
  { statistic }: Requirement,
): Objection | null {
  const isPartial = samples.some((sample) => findSimulatedShare(sample, statistic) < 1);
  if (!isPartial || !hasTrait(statistic, 'measures error')) return null;
  const problem = `${statistic.outcome} covers only the mean of the simulated component`;
  return { reason: 'incomplete', problem, fix: SIMULATE_ALL };
}

/**
 * A share of the whole graph is a larger share of the component, whose moment lies between two that the runs have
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
    fix: SIMULATE_ALL,
  };
}
