/** Finds and words what a choice shows: which combination is chosen or comes closest, and what restricts that. */

import { type Message, messageKey, msg, setting } from '../../../../base/errors/index.ts';
import { formatCount } from '../../../../base/text/index.ts';
import type { Verdict } from '../../../../simulation/evidence/verdict.ts';
import type { Subject } from '../../../../simulation/record/outcome-declaration.ts';
import {
  type DraftNote,
  explanations,
  findings,
  warnings,
  withBriefs,
} from '../../../answer/answer.ts';
import {
  capitalized,
  formatApproximateCount,
  formatValue,
  listText,
} from '../../../answer/format.ts';
import type { Alternative, Candidate, Choice } from '../../choice/choice.ts';
import { describeExceeding } from '../../choice/deadline.ts';
import { findAccepted, listProvisos } from '../../choice/requirement.ts';
import { isShort } from '../../distinguish/row-names.ts';
import { nameText, placeText, withoutDerived } from '../../distinguish/variables.ts';
import { type Estimate, estimateText } from '../../estimate.ts';
import { kindOf } from '../../kinds/index.ts';
import { defaultStatistic, explainUnrecorded, type Statistic } from '../../statistic.ts';
import { objectionNotes } from '../../support/texts.ts';
import { hasTrait } from '../../support/traits.ts';
import { findFailures, LONG_EXCLUSION_MS } from './failures.ts';
import { type Conclusion, type Failure, weigh } from './finding.ts';
import { MAX_LISTED } from './leads.ts';
import { describeCases } from './list.ts';
import { describeReach, describeRestrictions } from './passes.ts';
import { describeWorstCase, nameAllCases, withScope } from './sentences.ts';

/** Names the conditions of a statement, such as " on both graphs", at length and briefly. Empty if there is one case. */
type Where = readonly [whole: string, brief: string];

/** Returns the conclusions of a choice, the answer first. */
export function concludeChoice(choice: Choice): Conclusion[] {
  return [
    ...decisions(choice),
    ...caveats('unrecorded', ...unrecordedTexts(choice)),
    ...caveats('proviso', ...provisoTexts(choice)),
  ];
}

const caveats = (...note: Parameters<typeof warnings>) => weigh('caveat', warnings(...note));
const answer = (wordings: readonly Message[]) =>
  weigh('answer', withBriefs(findings('choice', ...wordings)));

/** Returns the warnings about the candidates that the runs could not evaluate. */
export function choiceObjections({ cases, ofCandidates, ofCases }: Choice): DraftNote[] {
  const named = (wanted: Verdict) =>
    cases.flatMap(({ levels, candidates }) =>
      candidates
        .filter(({ verdict }) => verdict === wanted)
        .map(({ levels: candidateLevels, objection }) => ({
          name: nameText({ ...levels, ...candidateLevels }, [...ofCandidates, ...ofCases]),
          objection,
        })),
    );
  return [
    ...objectionNotes('No verdict', named('undecided')),
    ...objectionNotes('No comparable cost', named('meets')),
  ];
}

/** Names the candidates whose runs did not record the cost or a limited outcome. */
function unrecordedTexts(choice: Choice): Message[] {
  const candidates = choice.cases.flatMap((each) => each.candidates);
  return [choice.cost, ...choice.requirements.map(({ statistic }) => statistic)].flatMap(
    (statistic) => {
      const lacking = candidates.filter(({ samples }) => explainUnrecorded(samples, statistic));
      const why = lacking.length > 0 && explainUnrecorded(lacking[0].samples, statistic);
      const names = new Set(lacking.map((candidate) => formatCandidateName(choice, candidate)));
      return why
        ? [msg`But ${statistic.outcome} is unknown for ${listText([...names])}, since ${why}.`]
        : [];
    },
  );
}

function provisoTexts(choice: Choice): Message[] {
  const { cases, requirements } = choice;
  const accepts = findAccepted(requirements);
  const provisos = cases
    .flatMap(({ candidates }) => candidates.filter(({ verdict }) => verdict === 'meets'))
    .flatMap((candidate) =>
      requirements
        .flatMap((requirement) => listProvisos(candidate.samples, requirement, accepts))
        .map((proviso) => ({ ...proviso, name: formatCandidateName(choice, candidate) })),
    );
  return Array.from(Map.groupBy(provisos, ({ topic }) => topic).values(), (similar) => {
    const [{ text }] = similar;
    const same = similar.filter((proviso) => messageKey(proviso.text) === messageKey(text));
    const names = listText([...new Set(same.map(({ name }) => name))]);
    return msg`However, for ${names}${cases.length > 1 ? ' in at least one case' : ''}, ${text}.`;
  });
}

function decisions(choice: Choice): Conclusion[] {
  const { cases, overall } = choice;
  if (cases.length === 1) return decide(choice, cases[0].candidates, ['', '']);
  const ofCases = withoutDerived(choice.ofCases);
  const { preposition, noun } =
    ofCases.length > 1
      ? { preposition: 'in', noun: `cases of ${listText(ofCases.map(({ label }) => label))}` }
      : describeCases(ofCases, cases.length);
  const isCrossed = cases.every(({ candidates }) =>
    overall.every(({ name }) => candidates.some((candidate) => candidate.name === name)),
  );
  const everywhere = nameAllCases({ count: cases.length, preposition, noun });
  const where: Where = isCrossed
    ? [` ${everywhere}`, ' in all cases']
    : [` ${preposition} all ${noun} that it ran with`, ' in all its cases'];
  const absent = listAbsent(choice);
  return [
    ...(overall.length === 0
      ? answer([`No combination ran${where[0]}.`])
      : decide(choice, overall, where)),
    ...caveats(
      'missing',
      overall.length > 0 &&
        absent.length > 0 &&
        `Since ${listText(absent)} did not run ${everywhere}, ${absent.length === 1 ? 'it' : 'they'} cannot qualify.`,
    ),
    ...describeEachCase(choice),
  ];
}

/** Returns the names of the combinations that did not run in all cases. */
function listAbsent(choice: Choice): string[] {
  const { cases, overall } = choice;
  const all = cases.length > 1 ? cases.flatMap(({ candidates }) => candidates) : [];
  const absent = all.filter(({ name }) => !overall.some((other) => other.name === name));
  return [...new Set(absent.map((candidate) => formatCandidateName(choice, candidate)))];
}

/** Returns the candidates of some combinations in all cases. */
function listCandidates({ cases }: Choice, some: readonly Alternative[]): Candidate[] {
  const all = cases.flatMap(({ candidates }) => candidates);
  return all.filter(({ name }) => some.some((alternative) => alternative.name === name));
}

const samplesIn = ({ cases }: Choice) =>
  cases.flatMap(({ candidates }) => candidates.flatMap(({ samples }) => samples));

/** Returns the name of a combination in sentences. */
export function formatCandidateName({ ofCandidates }: Choice, { levels }: Alternative): string {
  return nameText(levels, ofCandidates) || 'this combination';
}

/**
 * Returns the combination that comes closest to meeting the limits. In a tie, returns the combination that needs the
 * fewest runs to reach a verdict.
 */
export function findClosest<One extends Alternative>(all: readonly One[]): One | undefined {
  const runs = ({ runsToDecide }: One) => runsToDecide ?? Number.MAX_VALUE;
  return all
    .filter(({ shortfall }) => shortfall !== null)
    .sort((a, b) => a.shortfall! - b.shortfall! || runs(a) - runs(b))[0];
}

/** Returns the undecided combinations. If a combination is chosen, returns only those that cost less. */
export function listUndecided<One extends Alternative>(all: readonly One[]): One[] {
  const chosen = all.findIndex(({ isChosen }) => isChosen);
  return (chosen < 0 ? all : all.slice(0, chosen)).filter(
    ({ verdict, objection }) => verdict === 'undecided' && !objection,
  );
}

function limitsText({ requirements }: Pick<Choice, 'requirements'>): string {
  return requirements.map(({ text }) => text).join(' and ');
}

/** Names combinations, at length and briefly, with their reach if their rumor can die out and no limit covers that. */
function nameSubject(choice: Choice, some: readonly Alternative[]): string[] {
  const reach = describeReach(choice, listCandidates(choice, some));
  const names = some.map((alternative) => formatCandidateName(choice, alternative));
  const counted = some[0].isChosen
    ? 'the chosen combination'
    : formatCount(some.length, 'combination');
  const clause = reach && `, which reach${some.length === 1 ? 'es' : ''} ${reach} of the nodes,`;
  return [listText(names), isShort(names) ? listText(names) : counted].map((name) => name + clause);
}

/**
 * States that combinations meet the limits, at length and briefly. A limit on a maximum holds only for the runs, with no
 * confidence level.
 */
function listPassTexts(
  choice: Choice,
  meeting: readonly Alternative[],
  where: Where,
  end: string,
): Message[] {
  const { requirements } = choice;
  const candidates = listCandidates(choice, meeting);
  const [subject, brief] = nameSubject(choice, meeting).map(
    (name) => `${name} ${meeting.length === 1 ? 'meets' : 'meet'}`,
  );
  const { maxima = [], tested = [] } = Object.groupBy(requirements, ({ statistic }) =>
    statistic.kind === 'maximum' ? 'maxima' : 'tested',
  );
  // The name of such an outcome suggests a guarantee for each delivery.
  const limits = tested.map(({ text, counterpart, statistic }) =>
    counterpart && statistic.subject === 'delivery time' ? `${text} (as a mean over items)` : text,
  );
  const confident = `With 95 % confidence, ${subject} ${limits.join(' and ')}${where[0]}`;
  const reach = describeReach(choice, candidates);
  const at = requirements.indexOf(maxima[0]);
  const runs = candidates.reduce((sum, { checks }) => sum + (checks[at]?.runs ?? 0), 0);
  const held = `${limitsText({ requirements: maxima })}${tested.length > 0 ? '' : where[0]} (${describeExceeding(0, runs)} it)`;
  const mixed = maxima.length > 0 ? `${confident}, and in these runs also ${held}` : confident;
  const whole = tested.length > 0 ? mixed : `In these runs, ${subject} ${held}`;
  const lead = maxima.length > 0 ? 'In these runs' : 'With 95 % confidence';
  const short = `${lead}, ${brief} ${requirements.length > 1 ? `the ${requirements.length} limits` : limitsText(choice)}${where[1]}`;
  const shortest = `${maxima.length > 0 ? 'In these runs, the' : 'The'} chosen combination${reach && ` reaches ${reach} of the nodes and`} meets the limits${where[1]}`;
  const restrictions = describeRestrictions(choice, candidates);
  const clauses = [
    whole + end,
    ...(meeting[0].isChosen ? [whole, short, shortest] : [short + end]),
  ];
  return withScope(
    clauses.map((clause) => msg`${clause}${restrictions}`),
    samplesIn(choice),
  );
}

function decide(
  choice: Choice,
  all: readonly (Alternative | Candidate)[],
  where: Where,
): Conclusion[] {
  const { requirements, cost } = choice;
  const chosen = all.find(({ isChosen }) => isChosen);
  if (requirements.length === 0 && (chosen ?? all[0]).cost.value === null)
    return answer([`No combination has a known ${cost.label}${where[0]}.`]);
  if (chosen === undefined) return describeNoChoice(choice, all, where);
  const name = (alternative: Alternative) => formatCandidateName(choice, alternative);
  const { value } = chosen.cost;
  const amount = () =>
    'checks' in chosen ? bareText(chosen.cost, cost) : formatValue(value!, cost);
  const rivals = all.filter((other) => 'isRival' in other && other.isRival).map(name);
  const isDisputed = (other: Alternative) =>
    other.objection !== undefined || other.cost.value === null;
  const lowest = `the lowest ${all.some((other) => other.verdict === 'meets' && isDisputed(other)) ? 'comparable ' : ''}${cost.label}`;
  const reason =
    value === null
      ? ', at an unknown cost'
      : all.length === 1
        ? ''
        : `, with ${lowest} of those shown to qualify`;
  const open = listUndecided(all);
  const cheaper = open.some((other) => other.cost.value === null)
    ? ''
    : cost.dimension === 'time'
      ? 'the faster '
      : 'the cheaper ';
  const describeLowest = (subject: string, at: number) =>
    `Without requirements, ${subject} has ${lowest}${where[at] && `, on average${where[at]}`}: ${amount()}`;
  return [
    ...answer(
      requirements.length === 0
        ? withScope(nameSubject(choice, [chosen]).map(describeLowest), samplesIn(choice))
        : listPassTexts(choice, [chosen], where, reason),
    ),
    ...describeFailures(choice, chosen),
    ...caveats(
      'undecided',
      open.length > 0 &&
        msg`But ${cheaper}${listText(open.map(name))} ${open.length === 1 ? 'is' : 'are'} undecided; ${effortText(open)}.`,
    ),
    ...caveats(
      'rivals',
      rivals.length > 0 &&
        `The cost of ${listText(rivals)} is not significantly higher than that of the chosen combination.`,
    ),
  ];
}

/**
 * States that no combination qualifies. Also names a combination that may qualify with more runs or, if there is none,
 * the combination that comes closest to the limits.
 */
function describeNoChoice(
  choice: Choice,
  given: readonly Alternative[],
  where: Where,
): Conclusion[] {
  if (choice.requirements.length === 0) return answer([`Nothing is chosen${where[0]}.`]);
  const meeting = given.filter(({ verdict }) => verdict === 'meets');
  const unchosen = '; nothing is chosen, because the costs are not comparable';
  if (meeting.length > 0) return answer(listPassTexts(choice, meeting, where, unchosen));
  const all = given.filter(({ objection }) => !objection);
  if (all.length === 0) return [];
  const open = listUndecided(all);
  const more = open.some(({ runsToDecide }) => runsToDecide !== null)
    ? ': more runs are needed'
    : '';
  const isCertain = open.length === 0 && listAbsent(choice).length === 0;
  const none = `No ${all.length < given.length ? 'other ' : ''}combination ${isCertain ? 'meets' : 'is shown to meet'}`;
  const clauses = [
    `${none} ${limitsText(choice)}${where[0]}${more}`,
    `${none} the limits${where[1]}`,
  ];
  return [
    ...answer(withScope(clauses, samplesIn(choice))),
    ...caveats('nearest', nearestText(choice, all)),
  ];
}

function nearestText(choice: Choice, all: readonly Alternative[]): Message {
  const isAlone = choice.ofCandidates.length === 0;
  const promising = listUndecided(all).find(({ shortfall }) => shortfall === 0);
  if (promising !== undefined) {
    const which = isAlone
      ? 'the'
      : `${formatCandidateName(choice, promising)} is the cheapest combination whose`;
    return msg`So far, ${which} estimates meet the limits; ${effortText([promising])}.`;
  }
  const nearest = findClosest(all);
  if (nearest === undefined) return describeUnknown(choice, all[0]);
  const which = isAlone
    ? 'The runs have'
    : `The closest is ${formatCandidateName(choice, nearest)}, with`;
  const effort = nearest.verdict === 'undecided' ? msg`; ${effortText([nearest])}` : '';
  return msg`${which} ${missedText(choice, nearest)}${effort}.`;
}

/** Says why a combination has no value to hold against a limit. */
function describeUnknown(choice: Choice, alternative: Alternative): string {
  const [reason] = listCandidates(choice, [alternative]).flatMap(({ checks }) =>
    checks.flatMap(({ unfinished, runs }, at) => {
      const { missing, name } = choice.requirements[at].statistic;
      return unfinished > 0 && missing
        ? `${unfinished} of ${runs} runs ${missing.reason}, so ${name} is unknown.`
        : [];
    }),
  );
  if (reason === undefined) return 'The table shows which values are unknown.';
  const isAlone = choice.ofCandidates.length === 0;
  return isAlone ? reason : `With ${formatCandidateName(choice, alternative)}, ${reason}`;
}

/** Says what went wrong in the runs of the chosen combination. It is a warning unless a limit accepts it. */
function describeFailures(choice: Choice, chosen: Alternative): Conclusion[] {
  const { cases, ofCases, requirements, cost } = choice;
  const arms = cases.flatMap(({ levels, title, candidates }) =>
    candidates
      .filter(({ name }) => name === chosen.name)
      .map(({ samples }) => ({ name: title, phrase: placeText(levels, ofCases), samples })),
  );
  const [sample] = arms[0].samples;
  const options = { tolerance: 0, per: 'node and hour', keepsDisputed: true } as const;
  const failures = findFailures(arms, defaultStatistic(kindOf(sample).rankedBy), options);
  const isLimited = (failure: Failure) =>
    requirements.some(({ statistic }) => {
      if (failure.kind === 'unfinished') return statistic.kind === 'share';
      const failed = failure.standings.statistic;
      return (
        statistic.outcome === failed.outcome ||
        [statistic, failed].every((named) => hasTrait(named, 'false deaths')) ||
        (statistic.subject === failed.subject && SHARES.includes(failed.subject))
      );
    }) ||
    (failure.kind !== 'unfinished' &&
      failure.standings.statistic.subject === 'reach' &&
      cost.subject === 'reach');
  const isSaid = (failure: Failure) =>
    failure.kind === 'range' &&
    failure.standings.statistic.subject === 'reach' &&
    describeReach(choice, listCandidates(choice, [chosen])) !== '';
  return [
    ...failures.flatMap((failure) => {
      const clause = `with the chosen combination, ${describeWorstCase(failure)}`;
      return isLimited(failure)
        ? weigh('detail', findings('shortfall', !isSaid(failure) && `${capitalized(clause)}.`))
        : caveats(
            'shortfall',
            msg`But ${clause}; to set a limit, add ${setting({ require: suggestLimit(failure) })}.`,
          );
    }),
    ...caveats(
      'shortfall',
      sample.timedKind?.isBroadcast === false &&
        hasTrait(cost, 'includes upkeep') &&
        msg`The bytes per item of the chosen combination are counted only until the nodes agree, but real nodes keep sending: consider ${setting({ minimize: 'load_bytes_per_s' })}.`,
    ),
  ];
}

/** The subjects whose outcomes all measure one share, so that a limit on any of them covers the others. */
const SHARES: readonly Subject[] = ['reach', 'delivery share'];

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

/** Formats an estimate without its delivered share, for use where another sentence or column shows that share. */
function bareText(estimate: Estimate, statistic: Statistic): string {
  return estimateText({ ...estimate, delivered: undefined }, statistic);
}

/** States how many runs are needed to reach a verdict on the undecided combinations. */
function effortText(open: readonly Alternative[]): Message {
  const counts = open.flatMap(({ runsToDecide }) => runsToDecide ?? []);
  if (counts.length === 0)
    return 'the estimates are unknown or too close to a limit, so more runs may not give a verdict';
  const which = counts.length < open.length ? ` ${counts.length} of them` : '';
  const maxRuns = Math.max(...counts);
  const effort = `${formatApproximateCount(maxRuns)} repetitions may give a verdict${which && ` on${which}`}`;
  const { exposure } = open.find(({ runsToDecide }) => runsToDecide === maxRuns)!;
  if (exposure === undefined) return effort;
  const { nodeHours, nodeHoursToDecide, duration } = exposure;
  const longer =
    duration !== null && open.every((alternative) => alternative.exposure)
      ? msg`; alternatively, keep the current repetitions and use ${setting({ duration: roundDuration(duration) })}`
      : '';
  const observedHours = Number(nodeHours.toPrecision(3)).toLocaleString('en-US', {
    maximumFractionDigits: 9,
  });
  return msg`${observedHours} ${observedHours === '1' ? 'node-hour was' : 'node-hours were'} observed, but ${formatApproximateCount(nodeHoursToDecide)} are needed: ${effort}${longer}`;
}

/** Rounds a duration in milliseconds up to whole minutes, or to whole hours if it exceeds two hours. */
function roundDuration(duration: number): string {
  const minutes = Math.ceil(duration / 60_000);
  return minutes > 120 ? `${Math.ceil(minutes / 60)}h` : `${minutes}min`;
}

/**
 * Lists a combination's estimates that miss their limits. The estimates come from the case in which the combination is
 * furthest from meeting a limit.
 */
function missedText({ cases, requirements, ofCases }: Choice, nearest: Alternative): string {
  const isWorst = (candidate: Candidate) =>
    candidate.name === nearest.name && candidate.shortfall === nearest.shortfall;
  const { levels, candidates } = cases.find((choiceCase) => choiceCase.candidates.some(isWorst))!;
  const { checks } = candidates.find(isWorst)!;
  const texts = requirements.flatMap(({ statistic }, at) => {
    const { isPromising, exceeding, runs } = checks[at];
    if (isPromising && nearest.shortfall! > 0) return [];
    const count = exceeding ? ` (${describeExceeding(exceeding, runs)} the limit)` : '';
    return `${statistic.name} ${estimateText(checks[at], statistic)}${count}`;
  });
  return `${listText(texts)} ${placeText(levels, ofCases)}`.trim();
}

/** States which combination is chosen in each case. */
function describeEachCase(choice: Choice): Conclusion[] {
  const { cases, overall, ofCases } = choice;
  if (choice.ofCandidates.length === 0) return [];
  if (cases.every(({ candidates }) => candidates.every(({ objection }) => objection))) return [];
  const nameIn = (all: readonly Alternative[]) => {
    const chosen = all.find(({ isChosen }) => isChosen);
    const isGuess = choice.requirements.length === 0 && chosen?.cost.value === null;
    return chosen === undefined || isGuess ? 'none' : formatCandidateName(choice, chosen);
  };
  const groups = [...Map.groupBy(cases, ({ candidates }) => nameIn(candidates))].sort(
    (a, b) => b[1].length - a[1].length,
  );
  const open = cases.filter(({ candidates }) => listUndecided(candidates).length > 0).length;
  const undecidedWarnings = caveats(
    'undecided',
    open > 0 && `More runs may change the choice in ${open} of the ${cases.length} cases.`,
  );
  if (groups.length === 1 && overall.length > 0 && groups[0][0] === nameIn(overall)) {
    return groups[0][0] === 'none'
      ? undecidedWarnings
      : weigh(
          'detail',
          explanations('each-case', 'The same combination is chosen in each individual case.'),
        );
  }
  const texts = groups.slice(0, MAX_LISTED).map(([name, groupCases]) => {
    return `${name} ${groupCases.length === 1 ? placeText(groupCases[0].levels, ofCases) : `in ${groupCases.length} cases`}`;
  });
  const rest = groups.slice(MAX_LISTED).flatMap(([, groupCases]) => groupCases).length;
  if (rest > 0) texts.push(`see the table for ${rest} more`);
  return [
    ...weigh(
      'detail',
      findings('each-case', `The choice for each individual case: ${texts.join('; ')}.`),
    ),
    ...undecidedWarnings,
  ];
}
