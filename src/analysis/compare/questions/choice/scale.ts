/** Limits on a mean whose runs are all 0. Such runs give no scale for how far a rare run may lie from them. */
import { formatCount } from '../../../../base/text/index.ts';
import { hasLoss, isDrawn, readFaults } from '../../../../simulation/evidence/faults.ts';
import type { OutcomeDimension } from '../../../../simulation/record/outcome-declaration.ts';
import { TIMED_OUTCOME_LIST } from '../../../../simulation/record/outcomes.ts';
import type { Objection } from '../../data/claim.ts';
import type { Sample } from '../../data/samples.ts';
import { type Statistic, valuesIn } from '../../data/statistic.ts';

/** The dimensions whose unit is a convention, such as a millisecond. In the others, 1 is an event or a whole. */
const ARBITRARY_UNITS: readonly OutcomeDimension[] = ['time', 'bytes', 'byte rate', 'event rate'];

/** Checks whether 1 is a natural step of an outcome, which can stand in for the scale that runs lack. */
export function isCount({ dimension }: Statistic): boolean {
  return !ARBITRARY_UNITS.includes(dimension);
}

/**
 * Objects to a test of a mean whose assumed bound would rest on nothing but the outcome's unit.
 *
 * @param quantile the suffix of the quantile to advise instead, such as `p95`
 */
export function findMissingScale(
  samples: readonly Sample[],
  statistic: Statistic,
  quantile: string,
): Objection | null {
  const values = valuesIn(samples, statistic);
  if (isCount(statistic) || values.some((value) => value !== 0)) return null;
  if (!samples.some(hasChance)) return null;
  return {
    reason: 'not-applicable',
    problem: `${statistic.outcome} is 0 in ${formatCount(values.length, 'run')}, so nothing shows how far a rare run could raise its mean`,
    fix: `limit ${statistic.outcome}:${quantile} instead`,
  };
}

/**
 * Checks whether a further timed run may differ from these. Most draws, such as those of jitter or of partners, show in
 * some outcome of any few runs. Those of faults and of a membership protocol's timers may show only rarely.
 */
function hasChance(sample: Sample): boolean {
  const { runs, timedKind } = sample;
  if (timedKind?.views || hasLoss(sample) || readFaults(sample).some(isDrawn)) return true;
  return TIMED_OUTCOME_LIST.some(({ name }) => runs.some((run) => run[name] !== runs[0][name]));
}
