/** Finds what a pass must say about itself, because readers would otherwise take it for more than it is. */
import { joinMessages, type Message, msg, setting } from '../../../../base/errors/index.ts';
import { canDieOut } from '../../../../model/setting-values.ts';
import { isTooMany } from '../../../../simulation/evidence/bad-ends.ts';
import { readWorkload } from '../../../../simulation/evidence/timeline.ts';
import { OUTCOME } from '../../../../simulation/record/outcomes.ts';
import { formatValue, percentText } from '../../../answer/format.ts';
import type { Candidate, Choice } from '../../choice/choice.ts';
import { isUpper, isWithinLimit, type Requirement } from '../../choice/requirement.ts';
import { estimate } from '../../estimate.ts';
import type { Sample } from '../../samples.ts';
import { defaultStatistic, valuesIn } from '../../statistic.ts';
import { hasTrait } from '../../support/traits.ts';

/** Gives the mean reach of candidates whose rumor can die out. Empty if there are none, or the question is about it. */
export function describeReach(
  { requirements, cost }: Choice,
  candidates: readonly Candidate[],
): string {
  const asked = [cost, ...requirements.map(({ statistic }) => statistic)];
  const canDie = candidates.some(({ samples }) => canDieOut(samples[0].settings));
  if (
    !canDie ||
    asked.some(({ subject, lessIsBetter }) => subject === 'reach' && lessIsBetter !== null)
  )
    return '';
  const shares = candidates
    .flatMap(({ samples }) => estimate(samples, defaultStatistic(OUTCOME.residue)).value ?? [])
    .map((residue) => 1 - residue);
  const ends = [Math.min(...shares), Math.max(...shares)].map((share) => percentText(share));
  return [...new Set(ends)].join(' to ');
}

/** Returns the clause that restricts the pass of these candidates, such as ", but 45 of 300 runs exceed it". */
export function describeRestrictions(
  { requirements }: Choice,
  candidates: readonly Candidate[],
): Message {
  const clauses = [
    describeBurst(requirements, candidates),
    describeMisses(requirements, candidates),
  ].filter((clause) => clause !== null);
  return clauses.length === 0 ? '' : msg`, but ${joinMessages(clauses, ', and ')}`;
}

/** A limit on a mean allows single runs to miss it. Counts those of the limit and the case that have most. */
function describeMisses(
  requirements: readonly Requirement[],
  candidates: readonly Candidate[],
): string | null {
  const [worst] = requirements
    .filter(
      ({ statistic, isExplicitMean }) =>
        statistic.kind === 'mean' && !isExplicitMean && !hasTrait(statistic, 'indicator'),
    )
    .flatMap((requirement) =>
      candidates.map(({ samples }) => {
        // A value that was still growing is infinite here, so it misses no lower limit.
        const values = valuesIn(samples, requirement.statistic);
        const misses = values.filter((value) => !isWithinLimit(value, requirement)).length;
        return { requirement, misses, runs: values.length };
      }),
    )
    .sort((a, b) => b.misses / b.runs - a.misses / a.runs);
  if (worst === undefined || !isTooMany(worst.misses, worst.runs)) return null;
  const { requirement, misses, runs } = worst;
  const [verb, quantile] = isUpper(requirement) ? ['exceed', 'p95'] : ['miss', 'p5'];
  const count = `${candidates.length > 1 ? 'up to ' : ''}${misses} of ${runs} runs`;
  const ending = misses > 1 ? '' : isUpper(requirement) ? 's' : 'es';
  return `only on average: ${count} ${verb}${ending} ${requirements.length > 1 ? 'a limit' : 'it'} (see ${requirement.statistic.outcome}:${quantile})`;
}

/** Items that are all published within the limit cannot show whether the nodes keep up with their rate. */
function describeBurst(
  requirements: readonly Requirement[],
  candidates: readonly Candidate[],
): Message | null {
  function readAllowedMs(requirement: Requirement, { settings }: Sample): number {
    const { statistic, limit } = requirement;
    if (hasTrait(statistic, 'deadline'))
      return isUpper(requirement) ? 0 : Number(settings.deadline_ms);
    return statistic.subject === 'delivery time' && isUpper(requirement) ? limit : 0;
  }
  const spans = candidates
    .flatMap(({ samples }) => samples)
    .flatMap((sample) => {
      const { items, interval, lastItem } = readWorkload(sample);
      const isBurst = requirements.some(
        (requirement) => items * interval < readAllowedMs(requirement, sample),
      );
      return isBurst && lastItem > 0 ? lastItem : [];
    });
  if (spans.length === 0) return null;
  return msg`only for a burst of ${formatValue(Math.max(...spans), { dimension: 'time' })} (raise ${setting('items')})`;
}
