/**
 * Presents a `Choice` (the cheapest combination of settings that meets the user's requirements) as a table and
 * conclusions.
 */

import { type Message, messageKey, msg, setting } from '../../../base/errors/index.ts';
import {
  describeEvidence,
  sumEvidence,
  type Verdict,
} from '../../../simulation/evidence/verdict.ts';
import type { Subject } from '../../../simulation/record/outcome-declaration.ts';
import { OUTCOME, type RunOutcome } from '../../../simulation/record/outcomes.ts';
import {
  type ColumnSpec,
  context,
  createTable,
  type DraftNote,
  explanations,
  findings,
  listNoteTexts,
  type Table,
  warnings,
} from '../../answer/answer.ts';
import {
  capitalized,
  EMPTY_CELL,
  formatApproximateCount,
  formatValue,
  listText,
  numberCell,
  rangeText,
  textCell,
} from '../../answer/format.ts';
import type { Alternative, Candidate, Choice } from '../choice/choice.ts';
import { describeExceeding } from '../choice/deadline.ts';
import { assumesNoOutliers } from '../choice/requirement.ts';
import { nameText, placeText, variableColumn } from '../distinguish/variables.ts';
import { type Estimate, estimateCell, estimateText } from '../estimate.ts';
import { kindOf } from '../kinds/index.ts';
import { isDeliveredShare } from '../pooled.ts';
import { defaultStatistic, explainUnrecorded, isDetection, type Statistic } from '../statistic.ts';
import { objectionSentences } from '../support/texts.ts';
import { findFailures, LONG_EXCLUSION_MS } from './findings/failures.ts';
import { answerWith, type Failure } from './findings/finding.ts';
import { MAX_LISTED } from './findings/leads.ts';
import { describeCases } from './findings/list.ts';
import { describeScope, describeWorstCase, nameAllCases } from './findings/sentences.ts';
import type { AnswerParts } from './rows.ts';
import { listDefinitions } from './trend.ts';

/** If there are more candidates than this, the table shows only the candidates that the answer depends on. */
const MAX_ROWS = 24;

/**
 * Returns the parts of an answer that describe a choice. They say which candidates the runs could not evaluate, which
 * combination is chosen overall, and which is chosen in each case.
 */
export function choiceParts(choice: Choice): AnswerParts {
  return {
    objections: choiceObjections(choice),
    objected: choice.cases.flatMap(({ candidates }) => candidates),
    conclusions: answerWith([
      ...decisions(choice),
      ...warnings('unrecorded', ...unrecordedTexts(choice)),
      ...warnings('proviso', ...provisoTexts(choice)),
    ]),
    tables: [choiceTable(choice)],
    statistics: listStatistics(choice),
    notes: [...context('evidence', ...evidenceTexts(choice)), ...choiceNotes(choice)],
  };
}

function listStatistics({ cost, outcome, requirements }: Choice): Statistic[] {
  return [cost, outcome, ...requirements.map(({ statistic }) => statistic)];
}

function choiceObjections({ cases, ofCandidates, ofCases }: Choice): Message[] {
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
    ...objectionSentences('No verdict', named('undecided')),
    ...objectionSentences('No comparable cost', named('meets')),
  ];
}

/** States what the runs of the combinations that meet the limits have tested, over the cases in which they do. */
function evidenceTexts(choice: Choice): string[] {
  const meeting = choice.cases
    .flatMap(({ candidates }) => candidates)
    .filter(({ verdict, checks }) => verdict === 'meets' && checks[0]?.evidence);
  const readEvidence = ({ checks }: Candidate) =>
    (checks.find(({ evidence }) => evidence!.deliveries > 0) ?? checks[0]).evidence!;
  const byName = Map.groupBy(meeting, (candidate) => formatCandidateName(choice, candidate));
  const byText = Map.groupBy(byName.keys(), (name) =>
    describeEvidence(sumEvidence(byName.get(name)!.map(readEvidence))),
  );
  return [...byText]
    .slice(0, MAX_LISTED)
    .map(
      ([text, names]) =>
        `Evidence for ${names.length > 1 ? 'each of ' : ''}${listText(names)}: ${text}.`,
    );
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
  const provisos = choice.cases
    .flatMap(({ candidates }) => candidates.filter(({ verdict }) => verdict === 'meets'))
    .flatMap((candidate) =>
      candidate.checks.flatMap((check) =>
        (check.provisos ?? []).map((text) => ({
          text,
          key: messageKey(text),
          name: formatCandidateName(choice, candidate),
        })),
      ),
    );
  // Provisos that differ only in their numbers are reported once.
  return [...Map.groupBy(provisos, ({ key }) => key.replace(/\d+/g, '')).values()].map(
    (similar) => {
      const [{ text, key }] = similar;
      const names = new Set(
        similar.filter((proviso) => proviso.key === key).map(({ name }) => name),
      );
      return msg`However, for ${listText([...names])}${choice.cases.length > 1 ? ' in at least one case' : ''}, ${text}.`;
    },
  );
}

function decisions(choice: Choice): DraftNote[] {
  const { cases, overall, ofCases } = choice;
  if (cases.length === 1) return decide(choice, cases[0].candidates, '');
  const { preposition, noun } =
    ofCases.length > 1
      ? { preposition: 'in', noun: `cases of ${listText(ofCases.map(({ label }) => label))}` }
      : describeCases(ofCases, cases.length);
  const isCrossed = cases.every(({ candidates }) =>
    overall.every(({ name }) => candidates.some((candidate) => candidate.name === name)),
  );
  const everywhere = nameAllCases({ count: cases.length, preposition, noun });
  const where = isCrossed ? ` ${everywhere}` : ` ${preposition} all ${noun} that it ran with`;
  const absent = listAbsent(choice);
  return [
    ...(overall.length === 0
      ? findings('choice', `No combination ran${where}.`)
      : decide(choice, overall, where)),
    ...warnings(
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

const scopeOf = ({ cases }: Choice) =>
  describeScope(cases.flatMap(({ candidates }) => candidates.flatMap(({ samples }) => samples)));

function formatCandidateName({ ofCandidates }: Choice, { levels }: Alternative): string {
  return nameText(levels, ofCandidates) || 'this combination';
}

/**
 * Returns the combination that comes closest to meeting the limits. In a tie, returns the combination that needs the
 * fewest runs to reach a verdict.
 */
function findClosest<One extends Alternative>(all: readonly One[]): One | undefined {
  const runs = ({ runsToDecide }: One) => runsToDecide ?? Number.MAX_VALUE;
  return all
    .filter(({ shortfall }) => shortfall !== null)
    .sort((a, b) => a.shortfall! - b.shortfall! || runs(a) - runs(b))[0];
}

/** Returns the undecided combinations. If a combination is chosen, returns only those that cost less. */
function listUndecided<One extends Alternative>(all: readonly One[]): One[] {
  const chosen = all.findIndex(({ isChosen }) => isChosen);
  return (chosen < 0 ? all : all.slice(0, chosen)).filter(
    ({ verdict, objection }) => verdict === 'undecided' && !objection,
  );
}

function limitsText({ requirements }: Pick<Choice, 'requirements'>): string {
  return requirements.map(({ text }) => text).join(' and ');
}

/** States that combinations meet the limits. A limit on a maximum holds only for the runs, with no confidence level. */
function meetsText(choice: Choice, meeting: readonly Alternative[], where: string): string {
  const names = listText(meeting.map((alternative) => formatCandidateName(choice, alternative)));
  const subject = `${names} ${meeting.length === 1 ? 'meets' : 'meet'}`;
  const { maxima = [], tested = [] } = Object.groupBy(choice.requirements, ({ statistic }) =>
    statistic.kind === 'maximum' ? 'maxima' : 'tested',
  );
  // The name of such an outcome suggests a guarantee for each delivery.
  const limits = tested.map(({ text, counterpart, statistic }) =>
    counterpart && statistic.subject === 'delivery time' ? `${text} (as a mean over items)` : text,
  );
  const confident = `With 95 % confidence, ${subject} ${limits.join(' and ')}${where}`;
  if (maxima.length === 0) return confident;
  const at = choice.requirements.indexOf(maxima[0]);
  const runs = choice.cases
    .flatMap(({ candidates }) => candidates)
    .filter(({ name }) => meeting.some((alternative) => alternative.name === name))
    .reduce((sum, { checks }) => sum + checks[at].runs, 0);
  const held = `${limitsText({ requirements: maxima })}${tested.length > 0 ? '' : where} (${describeExceeding(0, runs)} it)`;
  return tested.length > 0
    ? `${confident}, and in these runs also ${held}`
    : `In these runs, ${subject} ${held}`;
}

function decide(
  choice: Choice,
  all: readonly (Alternative | Candidate)[],
  where: string,
): DraftNote[] {
  const { requirements, cost } = choice;
  const chosen = all.find(({ isChosen }) => isChosen);
  if (chosen === undefined) return describeNoChoice(choice, all, where);
  const name = (alternative: Alternative) => formatCandidateName(choice, alternative);
  const { value } = chosen.cost;
  if (value === null && requirements.length === 0)
    return findings('choice', `No combination has a known ${cost.label}${where}.`);
  const amount = () =>
    'checks' in chosen ? bareText(chosen.cost, cost) : formatValue(value!, cost);
  const rivals = all.filter((other) => 'isRival' in other && other.isRival).map(name);
  const isDisputed = (other: Alternative) =>
    other.objection !== undefined || other.cost.value === null;
  const lowest = `the lowest ${all.some((other) => other.verdict === 'meets' && isDisputed(other)) ? 'comparable ' : ''}${cost.label}`;
  const price =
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
  return [
    ...findings(
      'choice',
      requirements.length === 0
        ? msg`Without requirements, ${name(chosen)} has ${lowest}${where && `, on average${where}`}: ${amount()}${scopeOf(choice)}.`
        : msg`${meetsText(choice, [chosen], where)}${price}${scopeOf(choice)}.`,
    ),
    ...describeFailures(choice, chosen),
    ...warnings(
      'undecided',
      open.length > 0 &&
        msg`But ${cheaper}${listText(open.map(name))} ${open.length === 1 ? 'is' : 'are'} undecided; ${effortText(open)}.`,
    ),
    ...warnings(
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
  where: string,
): DraftNote[] {
  if (choice.requirements.length === 0) return findings('choice', `Nothing is chosen${where}.`);
  const meeting = given.filter(({ verdict }) => verdict === 'meets');
  if (meeting.length > 0) {
    return findings(
      'choice',
      msg`${meetsText(choice, meeting, where)}, but nothing is chosen, because the costs are not comparable${scopeOf(choice)}.`,
    );
  }
  const all = given.filter(({ objection }) => !objection);
  if (all.length === 0) return [];
  const open = listUndecided(all);
  const more = open.some(({ runsToDecide }) => runsToDecide !== null)
    ? ': more runs are needed'
    : '';
  const isCertain = open.length === 0 && listAbsent(choice).length === 0;
  const none = msg`No ${all.length < given.length ? 'other ' : ''}combination ${isCertain ? 'meets' : 'is shown to meet'} ${limitsText(choice)}${where}${more}${scopeOf(choice)}.`;
  return [...findings('choice', none), ...warnings('nearest', nearestText(choice, all))];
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
  const [reason] = choice.cases
    .flatMap(({ candidates }) => candidates.filter(({ name }) => name === alternative.name))
    .flatMap(({ checks }) =>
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
function describeFailures(choice: Choice, { name }: Alternative): DraftNote[] {
  const { cases, ofCases, requirements, cost } = choice;
  const sides = cases.flatMap(({ levels, title, candidates }) =>
    candidates
      .filter((candidate) => candidate.name === name)
      .map(({ samples }) => ({ name: title, phrase: placeText(levels, ofCases), samples })),
  );
  const [sample] = sides[0].samples;
  const options = { tolerance: 0, per: 'node and hour', keepsDisputed: true } as const;
  const failures = findFailures(sides, defaultStatistic(kindOf(sample).rankedBy), options);
  const isLimited = (failure: Failure) =>
    requirements.some(({ statistic: { outcome, subject } }) =>
      failure.kind === 'unfinished'
        ? ['converged', 'reached_all'].includes(outcome)
        : [outcome, SAME_EVENTS[outcome]].includes(failure.standings.statistic.outcome) ||
          (subject === failure.standings.statistic.subject && SHARES.includes(subject)),
    );
  return [
    ...failures.flatMap((failure) => {
      const clause = `with the chosen combination, ${describeWorstCase(failure)}`;
      return isLimited(failure)
        ? findings('shortfall', `${capitalized(clause)}.`)
        : warnings(
            'shortfall',
            msg`But ${clause}; to set a limit, add ${setting({ require: suggestLimit(failure) })}.`,
          );
    }),
    ...warnings(
      'shortfall',
      sample.timedKind?.isBroadcast === false &&
        cost.outcome === 'bytes_per_item' &&
        msg`The bytes per item of the chosen combination are counted only until the nodes agree, but real nodes keep sending: consider ${setting({ minimize: 'load_bytes_per_s' })}.`,
    ),
  ];
}

/** A limit on one of these outcomes also covers the outcome that counts the same events. */
const SAME_EVENTS: Readonly<Record<string, string>> = { false_deaths_per_restart: 'false_deaths' };

/** The subjects whose outcomes all measure one share, so that a limit on any of them covers the others. */
const SHARES: readonly Subject[] = ['reach', 'delivery share'];

/** Returns a round limit that would rule out a failure. */
function suggestLimit(failure: Failure): string {
  if (failure.kind === 'unfinished') return 'converged>=0.9';
  const { statistic, ranked } = failure.standings;
  const { value } = ranked.at(-1)!;
  if (statistic.name === 'longest_exclusion_ms') return `${statistic.name}<=${LONG_EXCLUSION_MS}`;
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
function describeEachCase(choice: Choice): DraftNote[] {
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
  const undecidedWarnings = warnings(
    'undecided',
    open > 0 && `More runs may change the choice in ${open} of the ${cases.length} cases.`,
  );
  if (groups.length === 1 && overall.length > 0 && groups[0][0] === nameIn(overall)) {
    return groups[0][0] === 'none'
      ? undecidedWarnings
      : explanations('each-case', 'The same combination is chosen in each individual case.');
  }
  const texts = groups.slice(0, MAX_LISTED).map(([name, groupCases]) => {
    return `${name} ${groupCases.length === 1 ? placeText(groupCases[0].levels, ofCases) : `in ${groupCases.length} cases`}`;
  });
  const rest = groups.slice(MAX_LISTED).flatMap(([, groupCases]) => groupCases).length;
  if (rest > 0) texts.push(`see the table for ${rest} more`);
  return [
    ...findings('each-case', `The choice for each individual case: ${texts.join('; ')}.`),
    ...undecidedWarnings,
  ];
}

function isShortened({ cases, isDetailed }: Choice): boolean {
  return !isDetailed && cases.flatMap(({ candidates }) => candidates).length > MAX_ROWS;
}

/** Returns the table of a choice: the candidates of each case, cheapest first. */
function choiceTable(choice: Choice): Table {
  const { requirements, cost, outcome, ofCases, ofCandidates, cases, overall } = choice;
  const hasOutcome = requirements.every(({ statistic }) => statistic.name !== outcome.name);
  const overallChoiceName = overall.find(({ isChosen }) => isChosen)?.name;
  const shown = (all: readonly Candidate[]) => {
    const named = all.find(({ isChosen }) => isChosen) ?? findClosest(all) ?? all[0];
    const open = listUndecided(all).slice(0, MAX_LISTED);
    return all.filter(
      (candidate) =>
        candidate === named || candidate.name === overallChoiceName || open.includes(candidate),
    );
  };
  const rows = cases.flatMap(({ levels, candidates }) =>
    (isShortened(choice) ? shown(candidates) : candidates).map((candidate) => ({
      ...candidate,
      levels: { ...levels, ...candidate.levels },
    })),
  );
  const values = (
    statistic: Statistic,
    label: string,
    of: (row: Candidate) => Estimate,
  ): ColumnSpec<Candidate> => ({
    id: statistic.name,
    label,
    unit: statistic.unit,
    type: 'number',
    priority: 1,
    definition: listDefinitions(statistic).at(0),
    cell: (row) => estimateCell({ ...of(row), delivered: undefined }, statistic),
  });
  const columns: ColumnSpec<Candidate>[] = [
    ...[...ofCases, ...ofCandidates].map(variableColumn),
    ...shareColumns(choice),
    values(cost, cost.label, (row) => row.cost),
    ...(hasOutcome ? [values(outcome, outcome.label, (row) => row.outcome)] : []),
    ...requirements.map(({ statistic, text }, at) => ({
      ...values(statistic, text, (row) => row.checks[at]),
      id: text,
    })),
    ...(requirements.length === 0 ? [] : [verdictColumn(choice)]),
  ];
  const limits = requirements.map(({ text }) => text);
  return {
    ...createTable(`Combinations by ${cost.label} (95 % CI)`, columns, rows),
    deciding: limits.length === 0 ? [cost.name] : ['verdict', ...limits, cost.name],
  };
}

/** Returns the columns of the delivered shares that show a loss or differ, unless the question has put them there. */
function shareColumns({ cases, outcome, requirements }: Choice): ColumnSpec<Candidate>[] {
  const candidates = cases.flatMap((choiceCase) => choiceCase.candidates);
  const asked = [outcome, ...requirements.map(({ statistic }) => statistic)].map(
    ({ name }) => name,
  );
  const differ = candidates.some(
    ({ delivered, deliveredToSurvivors = delivered }) => deliveredToSurvivors !== delivered,
  );
  const column = (
    { name, heading }: RunOutcome,
    field: 'delivered' | 'deliveredToSurvivors',
  ): ColumnSpec<Candidate> => ({
    id: name,
    label: heading,
    type: 'number',
    priority: 1,
    cell: (row) =>
      row[field] === undefined ? EMPTY_CELL : numberCell(row[field], { dimension: 'share' }),
  });
  return [
    ...(differ || candidates.some(({ delivered = 1 }) => delivered < 1)
      ? [column(OUTCOME.delivered, 'delivered')]
      : []),
    ...(differ ? [column(OUTCOME.delivered_to_survivors, 'deliveredToSurvivors')] : []),
  ].filter(({ id }) => !asked.includes(id));
}

const verdictColumn = ({ cases, ofCandidates }: Choice): ColumnSpec<Candidate> => ({
  id: 'verdict',
  label: 'verdict',
  type: 'text',
  priority: 1,
  cell({ isChosen, verdict, runsToDecide, objection }) {
    // If only the conditions vary, "chosen" would read as a choice among them.
    const hasChoice = cases.length === 1 || ofCandidates.length > 0;
    if (isChosen) return { ...textCell(hasChoice ? 'chosen' : 'meets'), value: 'chosen' };
    if (objection && verdict === 'undecided') return textCell('no verdict');
    const effort =
      runsToDecide === null ? [] : [`needs ${formatApproximateCount(runsToDecide)} runs`];
    return { ...textCell(verdict, effort), value: verdict };
  },
});

/** Returns notes that explain the numbers and verdicts of a choice, and the assumptions behind them. */
function choiceNotes(choice: Choice): DraftNote[] {
  const { requirements, cases } = choice;
  const candidates = cases.flatMap((choiceCase) => choiceCase.candidates);
  const counts = candidates.map(({ cost }) => cost.runs);
  const runs = rangeText(counts);
  const minRuns = Math.min(...new Set(counts));
  const assuming = requirements.filter(assumesNoOutliers);
  const maxima = requirements.filter(({ statistic }) => statistic.kind === 'maximum');
  const hasRates = requirements.some(({ statistic }) => statistic.kind === 'rate');
  const spansLimit = ({ verdict, interval }: Candidate['checks'][number], at: number) =>
    verdict !== 'undecided' &&
    interval !== null &&
    interval.low < requirements[at].limit &&
    requirements[at].limit < interval.high;
  return [
    ...warnings(
      'assumption',
      candidates.some(({ checks }) => checks.some(spansLimit)) &&
        'Verdicts come from one-sided tests, so they can decide a limit that lies inside a two-sided interval.',
      maxima.length > 0 &&
        candidates.some(({ verdict }) => verdict === 'meets') &&
        `A maximum has no confidence interval: the chance that one more run exceeds the maximum of ${minRuns} is up to 1 in ${minRuns + 1}.`,
      assuming.some(({ statistic }) => isDeliveredShare(statistic)) &&
        `Verdicts do not cover rare failures to deliver: if 1 run in ${10 * minRuns} delivered nothing, ${minRuns} run${minRuns === 1 ? '' : 's'} would have a 90 % chance of showing no such failure. To cover such failures, set a limit on ${assuming.some(({ statistic }) => statistic.outcome === 'delivered') ? 'the outcome "converged"' : 'delivered_to_survivors:p1'}.`,
    ),
    ...explanations(
      'assumption',
      assuming.length > 0 &&
        `Verdicts on ${listText(assuming.map(({ text }) => text))} assume no rare outliers far beyond the observed values.`,
    ),
    ...warnings(
      'partial',
      listStatistics(choice).some(isDetection) &&
        candidates.some(({ detected = 1 }) => detected < 1) &&
        'For verdicts and costs, a run that failed to detect a crash counts as infinitely slow.',
    ),
    ...explanations(
      'statistic',
      ...listDefinitions(...listStatistics(choice)),
      `Each value is from ${runs} run${runs === '1' ? '' : 's'}. Where a 95 % confidence interval is shown, it generalizes to further runs on the same graphs.`,
    ),
    ...explanations(
      'verdict',
      requirements.length > maxima.length &&
        `Verdicts${maxima.length > 0 ? ', except those on a maximum,' : ''} are from one-sided tests${candidates.length > 1 ? `, corrected for multiple comparisons (Bonferroni, ${candidates.length} candidates)` : ''}. The probability of accepting any candidate that fails a requirement is at most 5 %.`,
      assuming.length > 0 &&
        `A limit on a quantile over runs, such as ${assuming[0].statistic.outcome}:p90, needs no assumption about rare outliers.`,
      hasRates &&
        'A rate meets a limit if its one-sided Poisson confidence bound meets that limit. The bound is widened if events come in clusters, but runs without events cannot reveal clustering.',
    ),
    ...context(
      'shortened',
      isShortened(choice) &&
        msg`For each case, the table shows the chosen combination (if there is none, the one closest to the limits) and the cheapest undecided combinations; add ${setting({ details: true })} to see all combinations.`,
    ),
  ];
}

/** Explains the numbers and verdicts of a choice, for the caption of its figure. */
export function choiceCaption(choice: Choice): Message[] {
  const notes = choiceNotes(choice);
  return [...choiceObjections(choice), ...listNoteTexts({ notes }, 'explanation', 'warning')];
}
