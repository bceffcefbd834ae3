/** Words the findings of a choice, with one whole template for each case. */
import { type Message, msg, setting } from '../../../base/errors/index.ts';
import {
  type Conclusion,
  explanations,
  findings,
  warnings,
  withBriefs,
  withPrecedence,
} from '../../answer/answer.ts';
import { capitalized, formatApproximateCount, formatValue, listText } from '../../answer/format.ts';
import type { NoteId } from '../../answer/note-id.ts';
import { estimateText } from '../data/estimate.ts';
import { hasTrait } from '../data/traits.ts';
import { placeText } from '../data/variables.ts';
import type { Alternative, Choice, ChoiceCandidate } from '../questions/choice/choice.ts';
import { describeExceeding } from '../questions/choice/deadline.ts';
import { LONG_EXCLUSION_MS } from '../questions/findings/failures.ts';
import type { Failure } from '../questions/findings/finding.ts';
import { MAX_LISTED } from '../questions/findings/leads.ts';
import { describeWorstCase, withScope } from '../questions/findings/sentences.ts';
import { formatCandidateName, formatLimits, nameEveryCase, nameWhere } from './choice-names.ts';
import { type CasesOfChoice, type ChoiceFinding, listCandidates } from './choices.ts';
import { describePass, nameSubject } from './passes.ts';

type FindingOf<Kind> = Extract<ChoiceFinding, { kind: Kind }>;

const answer = (...wordings: Message[]) =>
  withPrecedence('answer', withBriefs(findings('choice', ...wordings)));
const caveat = (id: NoteId, text: Message) => withPrecedence('caveat', warnings(id, text));
const detail = (id: NoteId, text: Message) => withPrecedence('detail', findings(id, text));

/** Returns the conclusion that states a finding. */
export function wordChoiceFinding(choice: Choice, finding: ChoiceFinding): Conclusion[] {
  const { cases, cost } = choice;
  const [where] = nameWhere(choice);
  const samples = cases.flatMap(({ candidates }) => candidates).flatMap((each) => each.samples);
  const scopedAnswer = (clauses: readonly Message[]) => answer(...withScope(clauses, samples));
  switch (finding.kind) {
    case 'nothing ran':
      return answer(`No combination ran${where}.`);
    case 'no cost':
      return answer(`No combination has a known ${cost.label}${where}.`);
    case 'nothing chosen':
      return answer(`Nothing is chosen${where}.`);
    case 'cheapest':
      return scopedAnswer(describeCheapest(choice, finding));
    case 'chosen':
      return scopedAnswer(describePass(choice, [finding.chosen], justifyChoice(choice, finding)));
    case 'unchosen': {
      const ending = '; nothing is chosen, because the costs are not comparable';
      return scopedAnswer(describePass(choice, finding.meeting, ending));
    }
    case 'no pass':
      return scopedAnswer(describeNoPass(choice, finding));
    case 'promising':
      return caveat('nearest', describePromising(choice, finding.alternative));
    case 'closest':
      return caveat('nearest', describeClosest(choice, finding.alternative));
    case 'unknown':
      return caveat('nearest', describeUnknown(choice, finding.alternative));
    case 'failure':
      return caveat(
        'shortfall',
        msg`But with the chosen combination, ${describeWorstCase(finding.failure)}; to set a limit, add ${setting({ require: suggestLimit(finding.failure) })}.`,
      );
    case 'accepted failure':
      return detail(
        'shortfall',
        `With the chosen combination, ${describeWorstCase(finding.failure)}.`,
      );
    case 'upkeep':
      return caveat(
        'shortfall',
        msg`The bytes per item of the chosen combination are counted only until the nodes agree, but real nodes keep sending: consider ${setting({ minimize: 'load_bytes_per_s' })}.`,
      );
    case 'undecided':
      return caveat('undecided', describeUndecided(choice, finding.alternatives));
    case 'rivals':
      return caveat(
        'rivals',
        `The cost of ${listText(listNames(choice, finding.alternatives))} is not significantly higher than that of the chosen combination.`,
      );
    case 'absent':
      return caveat('missing', describeAbsent(choice, finding.alternatives));
    case 'unrecorded':
      return caveat(
        'unrecorded',
        msg`But ${finding.statistic.outcome} is unknown for ${listText(listNames(choice, finding.alternatives))}, since ${finding.reason}.`,
      );
    case 'proviso':
      return caveat('proviso', describeProviso(choice, finding));
    case 'same choice':
      return withPrecedence(
        'detail',
        explanations('each-case', 'The same combination is chosen in each individual case.'),
      );
    case 'each case':
      return detail('each-case', describeEachCase(choice, finding.groups));
    case 'undecided cases':
      return caveat(
        'undecided',
        `More runs may change the choice in ${finding.count} of the ${cases.length} cases.`,
      );
  }
}

function listNames(choice: Choice, alternatives: readonly Alternative[]): string[] {
  return [...new Set(alternatives.map((alternative) => formatCandidateName(choice, alternative)))];
}

function nameLowestCost({ cost }: Choice, isDisputed: boolean): string {
  if (isDisputed) return `the lowest comparable ${cost.label}`;
  return `the lowest ${cost.label}`;
}

function describeCheapest(choice: Choice, { chosen, isDisputed }: FindingOf<'cheapest'>): string[] {
  const { cases, cost } = choice;
  const lowest = nameLowestCost(choice, isDisputed);
  const where = nameWhere(choice);
  return nameSubject(choice, [chosen]).map((subject, at) => {
    if (cases.length > 1)
      return `Without requirements, ${subject} has ${lowest}, on average${where[at]}: ${formatValue(chosen.cost.value!, cost)}`;
    // Another sentence gives the delivered share.
    const amount = estimateText(
      { ...(chosen as ChoiceCandidate).cost, delivered: undefined },
      cost,
    );
    return `Without requirements, ${subject} has ${lowest}: ${amount}`;
  });
}

/** Returns the end of a pass, which says why that combination is the chosen one. */
function justifyChoice(choice: Choice, finding: FindingOf<'chosen'>): string {
  if (finding.chosen.cost.value === null) return ', at an unknown cost';
  if (finding.isAlone) return '';
  return `, with ${nameLowestCost(choice, finding.isDisputed)} of those shown to qualify`;
}

function describeNoPass(choice: Choice, finding: FindingOf<'no pass'>): string[] {
  const [where, briefly] = nameWhere(choice);
  const subject = finding.hasObjections ? 'No other combination' : 'No combination';
  const limits = formatLimits(choice.requirements);
  if (finding.isCertain)
    return [`${subject} meets ${limits}${where}`, `${subject} meets the limits${briefly}`];
  const brief = `${subject} is shown to meet the limits${briefly}`;
  if (finding.needsRuns)
    return [`${subject} is shown to meet ${limits}${where}: more runs are needed`, brief];
  return [`${subject} is shown to meet ${limits}${where}`, brief];
}

function describePromising(choice: Choice, promising: Alternative): Message {
  const effort = describeEffort([promising]);
  if (choice.ofCandidates.length === 0)
    return msg`So far, the estimates meet the limits; ${effort}.`;
  return msg`So far, ${formatCandidateName(choice, promising)} is the cheapest combination whose estimates meet the limits; ${effort}.`;
}

function describeClosest(choice: Choice, closest: Alternative): Message {
  const missed = describeMissedLimits(choice, closest);
  const clause =
    choice.ofCandidates.length === 0
      ? `The runs have ${missed}`
      : `The closest is ${formatCandidateName(choice, closest)}, with ${missed}`;
  if (closest.verdict !== 'undecided') return `${clause}.`;
  return msg`${clause}; ${describeEffort([closest])}.`;
}

/** Lists a combination's estimates that miss their limits, in the case in which it is furthest from meeting one. */
function describeMissedLimits(choice: Choice, closest: Alternative): string {
  const { cases, requirements, ofCases } = choice;
  const isWorst = ({ name, shortfall }: ChoiceCandidate) =>
    name === closest.name && shortfall === closest.shortfall;
  const { levels, candidates } = cases.find((choiceCase) => choiceCase.candidates.some(isWorst))!;
  const { checks } = candidates.find(isWorst)!;
  const texts = requirements.flatMap(({ statistic }, at) => {
    const { isPromising, exceeding, runs } = checks[at];
    if (isPromising && closest.shortfall! > 0) return [];
    const text = `${statistic.name} ${estimateText(checks[at], statistic)}`;
    if (!exceeding) return text;
    return `${text} (${describeExceeding(exceeding, runs)} the limit)`;
  });
  return `${listText(texts)} ${placeText(levels, ofCases)}`.trim();
}

/** Says why a combination has no value to hold against a limit. */
function describeUnknown(choice: Choice, alternative: Alternative): string {
  const [reason] = listCandidates(choice, [alternative]).flatMap(({ checks }) =>
    checks.flatMap(({ unfinished, leftBehind = unfinished, runs }, at) => {
      const { statistic } = choice.requirements[at];
      const { missing, name } = statistic;
      if (leftBehind === 0 || !missing) return [];
      const count = leftBehind < unfinished ? `at least ${leftBehind}` : unfinished;
      const state = hasTrait(statistic, 'cumulative') ? 'only a lower bound' : 'unknown';
      return `${count} of ${runs} runs ${missing.reason}, so ${name} is ${state}.`;
    }),
  );
  if (reason === undefined) return 'The table shows which values are unknown.';
  if (choice.ofCandidates.length === 0) return capitalized(reason);
  return `With ${formatCandidateName(choice, alternative)}, ${reason}`;
}

/** Returns a round limit that would rule out a failure. */
function suggestLimit(failure: Failure): string {
  if (failure.kind === 'unfinished') return 'converged>=0.9';
  const { statistic, ranked } = failure.standings;
  const { value } = ranked.at(-1)!;
  if (statistic.dimension === 'time') return `${statistic.name}<=${LONG_EXCLUSION_MS}`;
  if (statistic.lessIsBetter)
    return `${statistic.name}<${Number(`1e${Math.floor(Math.log10(value)) - 1}`)}`;
  return `${statistic.name}>=${[0.9, 0.999].find((limit) => limit > Number(value.toFixed(3))) ?? 0.99999}`;
}

function describeUndecided(choice: Choice, open: readonly Alternative[]): Message {
  const verb = open.length === 1 ? 'is' : 'are';
  const clause = msg`${listText(listNames(choice, open))} ${verb} undecided; ${describeEffort(open)}`;
  if (open.some(({ cost }) => cost.value === null)) return msg`But ${clause}.`;
  if (choice.cost.dimension === 'time') return msg`But the faster ${clause}.`;
  return msg`But the cheaper ${clause}.`;
}

/** States how many runs are needed to reach a verdict on the undecided combinations. */
function describeEffort(open: readonly Alternative[]): Message {
  const counts = open.flatMap(({ runsToDecide }) => runsToDecide ?? []);
  if (counts.length === 0)
    return 'the estimates are unknown or too close to a limit, so more runs may not give a verdict';
  const maxRuns = Math.max(...counts);
  let effort = `${formatApproximateCount(maxRuns)} repetitions may give a verdict`;
  if (counts.length < open.length) effort += ` on ${counts.length} of them`;
  const { exposure } = open.find(({ runsToDecide }) => runsToDecide === maxRuns)!;
  if (exposure === undefined) return effort;
  const { nodeHours, nodeHoursToDecide, duration } = exposure;
  const hours = Number(nodeHours.toPrecision(3)).toLocaleString('en-US', {
    maximumFractionDigits: 9,
  });
  const observed = hours === '1' ? '1 node-hour was' : `${hours} node-hours were`;
  const clause = `${observed} observed, but ${formatApproximateCount(nodeHoursToDecide)} are needed: ${effort}`;
  if (duration === null || !open.every((alternative) => alternative.exposure)) return clause;
  return msg`${clause}; alternatively, keep the current repetitions and use ${setting({ duration: roundDuration(duration) })}`;
}

/** Rounds a duration in milliseconds up to whole minutes, or to whole hours if it exceeds two hours. */
function roundDuration(duration: number): string {
  const minutes = Math.ceil(duration / 60_000);
  if (minutes > 120) return `${Math.ceil(minutes / 60)}h`;
  return `${minutes}min`;
}

function describeAbsent(choice: Choice, absent: readonly Alternative[]): string {
  const names = listNames(choice, absent);
  const everywhere = nameEveryCase(choice);
  if (names.length === 1) return `Since ${names[0]} did not run ${everywhere}, it cannot qualify.`;
  return `Since ${listText(names)} did not run ${everywhere}, they cannot qualify.`;
}

function describeProviso(choice: Choice, { alternatives, text }: FindingOf<'proviso'>): Message {
  const names = listText(listNames(choice, alternatives));
  if (choice.cases.length === 1) return msg`However, for ${names}, ${text}.`;
  return msg`However, for ${names} in at least one case, ${text}.`;
}

function describeEachCase(choice: Choice, groups: readonly CasesOfChoice[]): string {
  const texts = groups.slice(0, MAX_LISTED).map(({ chosen, cases }) => {
    const name = chosen ? formatCandidateName(choice, chosen) : 'none';
    if (cases.length > 1) return `${name} in ${cases.length} cases`;
    return `${name} ${placeText(cases[0].levels, choice.ofCases)}`;
  });
  const rest = groups.slice(MAX_LISTED).flatMap(({ cases }) => cases).length;
  if (rest > 0) texts.push(`see the table for ${rest} more`);
  return `The choice for each individual case: ${texts.join('; ')}.`;
}
