/** Words a pass, with all that keeps readers from taking it for more than it is. */
import { joinMessages, type Message, msg, setting } from '../../../base/errors/index.ts';
import { formatCount } from '../../../base/text/index.ts';
import { isTooMany } from '../../../simulator/evidence/bad-ends.ts';
import { readWorkload } from '../../../simulator/evidence/timeline.ts';
import { OUTCOME } from '../../../simulator/record/outcomes.ts';
import { formatValue, listText, percentText } from '../../answer/format.ts';
import { isShort } from '../data/distinguish/row-names.ts';
import { estimate } from '../data/estimate.ts';
import type { Sample } from '../data/samples.ts';
import { defaultStatistic, lowerBoundsIn, valuesIn } from '../data/statistic.ts';
import { hasTrait } from '../data/traits.ts';
import type { Alternative, Choice, ChoiceCandidate } from '../questions/choice/choice.ts';
import { describeExceeding } from '../questions/choice/deadline.ts';
import { isUpper, isWithinLimit, type Requirement } from '../questions/choice/requirement.ts';
import { formatCandidateName, formatLimits, nameWhere } from './choice-names.ts';
import { listCandidates, needsReach } from './choices.ts';

/**
 * States that combinations meet the limits, at length and then more briefly.
 *
 * @param ending says whether and why one is chosen
 */
export function describePass(
  choice: Choice,
  meeting: readonly Alternative[],
  ending: string,
): Message[] {
  const { requirements } = choice;
  const candidates = listCandidates(choice, meeting);
  const verb = meeting.length === 1 ? 'meets' : 'meet';
  const [subject, briefSubject] = nameSubject(choice, meeting);
  const [, where] = nameWhere(choice);
  const hasMaximum = requirements.some(isMaximum);
  const whole = describeLimitsMet(choice, candidates, `${subject} ${verb}`);
  const basis = hasMaximum ? 'In these runs' : 'With 95 % confidence';
  const limits =
    requirements.length > 1 ? `the ${requirements.length} limits` : formatLimits(requirements);
  const short = `${basis}, ${briefSubject} ${verb} ${limits}${where}`;
  const restrictions = describeRestrictions(choice, candidates);
  const restrict = (clause: string) => msg`${clause}${restrictions}`;
  if (!meeting[0].isChosen) return [whole + ending, short + ending].map(restrict);
  const reach = describeReach(choice, candidates);
  const chosen = hasMaximum ? 'In these runs, the chosen combination' : 'The chosen combination';
  const shortest = reach
    ? `${chosen} reaches ${reach} of the nodes and meets the limits${where}`
    : `${chosen} meets the limits${where}`;
  return [whole + ending, whole, short, shortest].map(restrict);
}

const isMaximum = ({ statistic }: Requirement) => statistic.kind === 'maximum';

/** A limit on a maximum holds only for the runs, with no confidence level. */
function describeLimitsMet(
  choice: Choice,
  candidates: readonly ChoiceCandidate[],
  subjectAndVerb: string,
): string {
  const { requirements } = choice;
  const [where] = nameWhere(choice);
  const maxima = requirements.filter(isMaximum);
  const tested = requirements.filter((requirement) => !isMaximum(requirement)).map(nameTestedLimit);
  const confident = `With 95 % confidence, ${subjectAndVerb} ${tested.join(' and ')}${where}`;
  if (maxima.length === 0) return confident;
  const at = requirements.indexOf(maxima[0]);
  const runs = candidates.reduce((sum, { checks }) => sum + checks[at].runs, 0);
  const count = `(${describeExceeding(0, runs)} it)`;
  if (tested.length === 0)
    return `In these runs, ${subjectAndVerb} ${formatLimits(maxima)}${where} ${count}`;
  return `${confident}, and in these runs also ${formatLimits(maxima)} ${count}`;
}

function nameTestedLimit({ text, counterpart, statistic }: Requirement): string {
  // The name of such an outcome suggests a guarantee for each delivery.
  if (counterpart && statistic.subject === 'delivery time') return `${text} (as a mean over items)`;
  return text;
}

/** Names combinations, at length and briefly, with their reach if the answer needs it. */
export function nameSubject(choice: Choice, some: readonly Alternative[]): string[] {
  const names = some.map((alternative) => formatCandidateName(choice, alternative));
  const whole = listText(names);
  const counted = some[0].isChosen
    ? 'the chosen combination'
    : formatCount(some.length, 'combination');
  const subjects = [whole, isShort(names) ? whole : counted];
  const reach = describeReach(choice, listCandidates(choice, some));
  if (reach === '') return subjects;
  const verb = some.length === 1 ? 'reaches' : 'reach';
  return subjects.map((subject) => `${subject}, which ${verb} ${reach} of the nodes,`);
}

/** Gives the mean reach of candidates. Empty if the answer does not need it. */
function describeReach(choice: Choice, candidates: readonly ChoiceCandidate[]): string {
  if (!needsReach(choice, candidates)) return '';
  const missed = { ...defaultStatistic(OUTCOME.residue), countsLeftOut: true } as const;
  const shares = candidates
    .flatMap(({ samples }) => estimate(samples, missed).value ?? [])
    .map((residue) => 1 - residue);
  const ends = [Math.min(...shares), Math.max(...shares)].map((share) => percentText(share));
  return [...new Set(ends)].join(' to ');
}

/** Returns the clause that restricts the pass of these candidates, such as ", but 45 of 300 runs exceed it". */
function describeRestrictions(
  { requirements }: Choice,
  candidates: readonly ChoiceCandidate[],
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
  candidates: readonly ChoiceCandidate[],
): string | null {
  const [worst] = requirements
    .filter(
      ({ statistic, isExplicitMean }) =>
        statistic.kind === 'mean' && !isExplicitMean && !hasTrait(statistic, 'indicator'),
    )
    .flatMap((requirement) =>
      candidates.map(({ samples }) => {
        // A value that was still growing misses an upper limit only if it has exceeded it, and misses no lower limit.
        const bounds = isUpper(requirement) ? lowerBoundsIn(samples, requirement.statistic) : null;
        const values = bounds ?? valuesIn(samples, requirement.statistic);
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
  candidates: readonly ChoiceCandidate[],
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
