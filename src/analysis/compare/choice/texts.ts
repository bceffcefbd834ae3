/** A choice in words and as a table. */

import { objectionSentences } from '../support/texts.ts';
import { percentText } from '../texts/amounts.ts';
import { listText } from '../texts/names.ts';
import { aboutRuns } from '../texts/numbers.ts';
import type { TextTable } from '../texts/text-table.ts';
import { type Estimate, isDetection, type Statistic, statisticOf } from '../trend/statistic.ts';
import { levelCell } from '../trend/variables.ts';
import {
  cautionsOf,
  definitionsOf,
  estimateText,
  FEW,
  nameText,
  placeText,
} from '../trend/words.ts';
import type { Alternative, Candidate, Choice } from './choice.ts';
import { isAssuming, type Verdict } from './requirement.ts';

/** With more candidates, the table has only those that the answer rests on. */
const MOST_ROWS = 24;

/** Returns the answer of a choice in paragraphs: what the runs did not test, the choice for all cases, and that for each. */
export function choiceAnswer(choice: Choice): string[] {
  return [...choiceObjections(choice), ...decisionTexts(choice), ...provisoTexts(choice)].filter(
    (text) => text !== '',
  );
}

function choiceObjections({ cases, ofCandidates, ofCases }: Choice): string[] {
  const named = (wanted: Verdict) =>
    cases.flatMap(({ levels, candidates }) =>
      candidates
        .filter(({ verdict }) => verdict === wanted)
        .map(({ levels: own, objection }) => ({
          name: nameText({ ...levels, ...own }, [...ofCandidates, ...ofCases]),
          objection,
        })),
    );
  return [
    ...objectionSentences('No verdict', named('undecided')),
    ...objectionSentences('No comparable cost', named('meets')),
  ];
}

function provisoTexts(choice: Choice): string[] {
  const provisos = choice.cases
    .flatMap(({ candidates }) => candidates.filter(({ verdict }) => verdict === 'meets'))
    .flatMap((candidate) =>
      candidate.checks.flatMap((check) =>
        (check.provisos ?? []).map((text) => ({ text, name: nameOf(choice, candidate) })),
      ),
    );
  // Those that differ only in their numbers are said once.
  return [...Map.groupBy(provisos, ({ text }) => text.replace(/\d+/g, '')).values()].map(
    (similar) => {
      const [{ text }] = similar;
      const names = new Set(
        similar.filter((proviso) => proviso.text === text).map(({ name }) => name),
      );
      return `But for ${listText([...names])}${choice.cases.length > 1 ? ' in at least one case' : ''}, ${text}.`;
    },
  );
}

function decisionTexts(choice: Choice): string[] {
  const { cases, overall, ofCases } = choice;
  if (cases.length === 1) return [decisionText(choice, cases[0].candidates, '')];
  const kinds = `${ofCases.length > 1 ? 'cases' : 'values'} of ${listText(ofCases.map(({ label }) => label))}`;
  const all = ` in ${cases.length === 2 ? 'both' : `all ${cases.length}`} ${kinds}`;
  return [
    overall.length === 0 ? `No combination ran${all}.` : decisionText(choice, overall, all),
    eachCaseText(choice),
  ];
}

function nameOf({ ofCandidates }: Choice, { levels }: Alternative): string {
  return nameText(levels, ofCandidates) || 'this combination';
}

/** Returns the combination that misses the limits least; of several, the one that the fewest runs would decide. */
function nearestOf<One extends Alternative>(all: readonly One[]): One | undefined {
  const runs = ({ runsToDecide }: One) => runsToDecide ?? Number.MAX_VALUE;
  return all
    .filter(({ shortfall }) => shortfall !== null)
    .sort((a, b) => a.shortfall! - b.shortfall! || runs(a) - runs(b))[0];
}

/** Returns the undecided combinations that cost less than the chosen one, or all if none is chosen. */
function openOf<One extends Alternative>(all: readonly One[]): One[] {
  const chosen = all.findIndex(({ isChosen }) => isChosen);
  return (chosen < 0 ? all : all.slice(0, chosen)).filter(
    ({ verdict, objection }) => verdict === 'undecided' && !objection,
  );
}

function limitsText({ requirements }: Choice): string {
  return requirements.map(({ text }) => text).join(' and ');
}

function decisionText(
  choice: Choice,
  all: readonly (Alternative | Candidate)[],
  where: string,
): string {
  const { requirements, cost } = choice;
  const chosen = all.find(({ isChosen }) => isChosen);
  if (chosen === undefined) return noneText(choice, all, where);
  const name = (one: Alternative) => nameOf(choice, one);
  const { value } = chosen.cost;
  if (value === null && requirements.length === 0)
    return `No combination has a known ${cost.label}${where}.`;
  const amount =
    'checks' in chosen
      ? bareText(chosen.cost, cost)
      : `${estimateText({ value, interval: null, runs: 0, unfinished: 0, isAlike: false }, cost)} on average`;
  const rivals = all.filter((one) => 'isRival' in one && one.isRival).map(name);
  const isDisputed = ({ objection }: Alternative) => objection !== undefined;
  const comparable = all.some((other) => other.verdict === 'meets' && isDisputed(other))
    ? 'comparable '
    : '';
  const cheaper = all.slice(0, all.indexOf(chosen));
  const open = openOf(all);
  const lead = open.some((one) => one.cost.value === null) ? 'Undecided' : 'Cheaper, but undecided';
  return [
    requirements.length === 0
      ? `Without requirements, ${name(chosen)} has the lowest ${comparable}${cost.label}${where.replace(' in ', ' over ')}: ${amount}.`
      : `With 95 % confidence, ${name(chosen)} meets ${limitsText(choice)}${where}.`,
    requirements.length > 0 &&
      (value === null
        ? 'Its cost is unknown.'
        : `${all.length === 1 ? 'Its' : 'Of those shown to, it has the lowest'} ${comparable}${cost.label}: ${amount}.`),
    rivals.length > 0 && `The cost of ${listText(rivals)} is not significantly higher.`,
    open.length > 0 && `${lead}: ${listText(open.map(name))}; ${effortText(open)}.`,
    open.length === 0 &&
      cheaper.length > 0 &&
      !cheaper.some(isDisputed) &&
      'All cheaper ones fail.',
    incompleteText(choice, chosen),
    ...timedTexts(choice, chosen),
    ...membershipTexts(choice, chosen),
  ]
    .filter(Boolean)
    .join(' ');
}

/** States that no combination qualifies, and which one may with more runs, or else comes nearest. */
function noneText(choice: Choice, given: readonly Alternative[], where: string): string {
  if (choice.requirements.length === 0) return `Nothing is chosen${where}.`;
  const meeting = given
    .filter(({ verdict }) => verdict === 'meets')
    .map((candidate) => nameOf(choice, candidate));
  if (meeting.length > 0) {
    return `With 95 % confidence, ${listText(meeting)} ${meeting.length === 1 ? 'meets' : 'meet'} ${limitsText(choice)}${where}, but nothing is chosen without comparable costs.`;
  }
  const all = given.filter(({ objection }) => !objection);
  if (all.length === 0) return '';
  const open = openOf(all);
  const more = open.some(({ runsToDecide }) => runsToDecide !== null)
    ? ': more runs are needed'
    : '';
  const none = `No ${all.length < given.length ? 'other ' : ''}combination ${open.length === 0 ? 'meets' : 'is shown to meet'} ${limitsText(choice)}${where}${more}.`;
  const isAlone = given.length === 1;
  const hope = open.find(({ shortfall }) => shortfall === 0);
  if (hope !== undefined) {
    const which = isAlone ? 'the' : `${nameOf(choice, hope)} is the cheapest whose`;
    return `${none} So far, ${which} estimates meet the limits; ${effortText([hope])}.`;
  }
  const nearest = nearestOf(all);
  if (nearest === undefined) return `${none} The table says which values are unknown.`;
  const which = isAlone ? 'The runs have' : `Nearest is ${nameOf(choice, nearest)}, with`;
  const effort = nearest.verdict === 'undecided' ? `; ${effortText([nearest])}` : '';
  return `${none} ${which} ${missedText(choice, nearest)}${effort}.`;
}

/** Warns if a combination may be cheap or fast only because it does not reach all nodes, and no requirement limits this. */
function incompleteText({ cases, requirements }: Choice, { name }: Alternative): string {
  if (requirements.some(({ statistic }) => /^(reached|residue)/.test(statistic.outcome))) return '';
  const own = cases.flatMap(({ candidates }) => candidates.filter((one) => one.name === name));
  const incomplete = own.reduce((sum, one) => sum + one.incomplete, 0);
  return incomplete === 0
    ? ''
    : `${incomplete} of its runs ended before all nodes held the final value; --require 'reached>=0.9' would limit this.`;
}

/** States what a combination in time leaves undelivered, and what its bytes leave out. */
function timedTexts({ cases, requirements, cost }: Choice, { name }: Alternative): string[] {
  const own = cases.flatMap(({ candidates }) => candidates.filter((one) => one.name === name));
  const least = Math.min(...own.map(({ delivered = 1 }) => delivered));
  const isLimited = requirements.some(({ statistic }) =>
    /^((newest_)?delivered|converged)$/.test(statistic.outcome),
  );
  const share = `${percentText(least)}${own.length > 1 ? ' in its worst case' : ''}`;
  return [
    least < 1 &&
      (isLimited
        ? `It delivered ${share}.`
        : `But it delivered only ${share}; --require 'delivered>=${least < 0.999 ? 0.999 : 0.99999}' would limit this.`),
    own[0].isExchange === true &&
      cost.outcome === 'bytes_per_item' &&
      'Its bytes per item end when the nodes agree, but real nodes go on sending: see --minimize bytes_per_s.',
  ].filter((text) => text !== false);
}

/** States which crashes a combination missed and which nodes it wrongly declared dead, unless requirements limit that. */
function membershipTexts({ cases, requirements, cost }: Choice, { name }: Alternative): string[] {
  const own = cases.flatMap(({ candidates }) => candidates.filter((one) => one.name === name));
  const limited = requirements.map(({ statistic }) => statistic.outcome);
  const where = own.length > 1 ? ' in its worst case' : '';
  const least = Math.min(...own.map(({ detected = 1 }) => detected));
  const [deaths] = own
    .flatMap(({ falseDeaths }) => (falseDeaths?.value ? falseDeaths : []))
    .sort((a, b) => b.value! - a.value!);
  return [
    least < 1 &&
      `${limited.includes('detected') ? 'It detected' : 'But it detected only'} ${percentText(least)} of the crashes${where}.`,
    deaths !== undefined &&
      ![cost.outcome, ...limited].some((outcome) => outcome.endsWith('_deaths')) &&
      `But it declared nodes dead that were up, at a rate of ${bareText(deaths, statisticOf('false_deaths'))} per node and hour${where}; --require 'false_deaths<${10 ** Math.floor(Math.log10(deaths.value!) - 1)}' would limit this.`,
  ].filter((text) => text !== false);
}

/** Returns an estimate without the share delivered, where another sentence or column has it. */
function bareText(estimate: Estimate, statistic: Statistic): string {
  return estimateText({ ...estimate, delivered: undefined }, statistic);
}

/** States how many runs would decide about undecided combinations. */
function effortText(open: readonly Alternative[]): string {
  const counts = open.flatMap(({ runsToDecide }) => runsToDecide ?? []);
  if (counts.length === 0)
    return 'the estimates are on a limit or unknown, so more runs may not decide';
  const which = counts.length < open.length ? ` ${counts.length} of them` : '';
  const most = Math.max(...counts);
  const effort = `${aboutRuns(most)} repetitions would decide${which}, if their runs are like these`;
  const { exposure } = open.find(({ runsToDecide }) => runsToDecide === most)!;
  if (exposure === undefined) return effort;
  const { nodeHours, nodeHoursToDecide, duration } = exposure;
  const longer =
    duration !== null && open.every((one) => one.exposure)
      ? `, and so would as many as now with --duration ${roundDuration(duration)}`
      : '';
  const had = Number(nodeHours.toPrecision(3)).toLocaleString('en-US', {
    maximumFractionDigits: 9,
  });
  return `${had} node-hours are too few to tell, since that takes ${aboutRuns(nodeHoursToDecide)}: ${effort}${longer}`;
}

/** Rounds milliseconds up to whole minutes, or from two hours on to hours. */
function roundDuration(duration: number): string {
  const minutes = Math.ceil(duration / 60_000);
  return minutes > 120 ? `${Math.ceil(minutes / 60)}h` : `${minutes}min`;
}

/** States the estimates of a combination that miss a limit, in the case where they miss it most. */
function missedText({ cases, requirements, ofCases }: Choice, nearest: Alternative): string {
  const isWorst = (one: Candidate) =>
    one.name === nearest.name && one.shortfall === nearest.shortfall;
  const { levels, candidates } = cases.find((one) => one.candidates.some(isWorst))!;
  const { checks } = candidates.find(isWorst)!;
  const texts = requirements.flatMap(({ statistic }, at) =>
    checks[at].isPromising && nearest.shortfall! > 0
      ? []
      : `${statistic.name} ${estimateText(checks[at], statistic)}`,
  );
  return `${listText(texts)} ${placeText(levels, ofCases)}`.trim();
}

/** States what is chosen in each case; empty if the answer for all cases says it. */
function eachCaseText(choice: Choice): string {
  const { cases, overall, ofCases } = choice;
  if (cases.every(({ candidates }) => candidates.every(({ objection }) => objection))) return '';
  const nameIn = (all: readonly Alternative[]) => {
    const chosen = all.find(({ isChosen }) => isChosen);
    const isGuess = choice.requirements.length === 0 && chosen?.cost.value === null;
    return chosen === undefined || isGuess ? 'none' : nameOf(choice, chosen);
  };
  const groups = [...Map.groupBy(cases, ({ candidates }) => nameIn(candidates))].sort(
    (a, b) => b[1].length - a[1].length,
  );
  const open = cases.filter(({ candidates }) => openOf(candidates).length > 0).length;
  const doubt =
    open === 0 ? '' : ` More runs may change the choice in ${open} of the ${cases.length} cases.`;
  if (groups.length === 1 && overall.length > 0 && groups[0][0] === nameIn(overall))
    return groups[0][0] === 'none'
      ? `Nor is any chosen in a single case.${doubt}`
      : 'It is also the choice in each single case.';
  const texts = groups.slice(0, FEW).map(([name, some]) => {
    return `${name} ${some.length === 1 ? placeText(some[0].levels, ofCases) : `in ${some.length} cases`}`;
  });
  const rest = groups.slice(FEW).flatMap(([, some]) => some).length;
  if (rest > 0) texts.push(`see the table for ${rest} more`);
  return `The choice for each case alone: ${texts.join('; ')}.${doubt}`;
}

function isShortened({ cases, isDetailed }: Choice): boolean {
  return !isDetailed && cases.flatMap(({ candidates }) => candidates).length > MOST_ROWS;
}

/** Returns the table of a choice: the candidates of each case, from the cheapest. */
export function choiceTable(choice: Choice): TextTable {
  const { requirements, cost, outcome, ofCases, ofCandidates, cases, overall } = choice;
  const hasOutcome = requirements.every(({ statistic }) => statistic.name !== outcome.name);
  const variables = [...ofCases, ...ofCandidates];
  const hasDelivered =
    [outcome, ...requirements.map(({ statistic }) => statistic)].every(
      ({ name }) => name !== 'delivered',
    ) && cases.some(({ candidates }) => candidates.some(({ delivered = 1 }) => delivered < 1));
  const everywhere = overall.find(({ isChosen }) => isChosen)?.name;
  const shown = (all: readonly Candidate[]) => {
    const named = all.find(({ isChosen }) => isChosen) ?? nearestOf(all) ?? all[0];
    const open = openOf(all).slice(0, FEW);
    return all.filter((one) => one === named || one.name === everywhere || open.includes(one));
  };
  const rows = cases.flatMap(({ levels, candidates }) =>
    (isShortened(choice) ? shown(candidates) : candidates).map((one) => [
      ...variables.map((of) => levelCell({ ...levels, ...one.levels }[of.name], of)),
      ...(hasDelivered ? [one.delivered === undefined ? '-' : percentText(one.delivered)] : []),
      bareText(one.cost, cost),
      ...(hasOutcome ? [bareText(one.outcome, outcome)] : []),
      ...requirements.map(({ statistic }, at) => bareText(one.checks[at], statistic)),
      ...(requirements.length === 0 ? [] : [verdictText(one)]),
    ]),
  );
  const head = [
    ...variables.map(({ label }) => label),
    ...[
      ...(hasDelivered ? ['delivered'] : []),
      cost.label,
      ...(hasOutcome ? [outcome.label] : []),
      ...requirements.map(({ text }) => text),
    ],
    ...(requirements.length === 0 ? [] : ['verdict']),
  ];
  return {
    ...{ title: `Combinations by ${cost.label} (95 % CI)`, head, rows },
    isNumber: head.map((text, column) => variables[column]?.isNumeric ?? text !== 'verdict'),
  };
}

function verdictText({ isChosen, verdict, runsToDecide, objection }: Candidate): string {
  if (isChosen) return 'chosen';
  if (objection && verdict === 'undecided') return 'no verdict';
  return runsToDecide === null ? verdict : `${verdict} (${aboutRuns(runsToDecide)})`;
}

/**
 * Says what the numbers and verdicts of a choice are. Its table and its figure both need this.
 *
 * @param explains false: without definitions and methods
 */
export function choiceCaption(choice: Choice, isOfFigure = false, explains = true): string[] {
  const { requirements, cost, cases } = choice;
  const candidates = cases.flatMap((one) => one.candidates);
  const statistics = [cost, choice.outcome, ...requirements.map(({ statistic }) => statistic)];
  const runs = [...new Set(candidates.map((one) => one.cost.runs))].sort((a, b) => a - b);
  const assuming = requirements.filter(isAssuming).map(({ text }) => text);
  const isUndecided = !isOfFigure && candidates.some(({ runsToDecide }) => runsToDecide !== null);
  return [
    ...(isOfFigure ? choiceObjections(choice) : []),
    ...(explains ? definitionsOf : cautionsOf)(...statistics),
    `Each value is from ${runs.length > 1 ? `${runs[0]} to ` : ''}${runs.at(-1)} run${runs.at(-1) === 1 ? '' : 's'}. ${explains ? 'Its 95 % confidence interval, if it has one, is' : 'Intervals are'} for further runs on the same graphs.`,
    !explains && isUndecided && 'After "undecided": the repetitions that would decide.',
    explains &&
      requirements.length > 0 &&
      `${isOfFigure ? 'Verdicts are' : 'verdict:'} from one-sided tests${candidates.length > 1 ? `, adjusted for all ${candidates.length} candidates (Bonferroni)` : ''}. The probability of accepting any that fails a requirement is at most 5 %.${isUndecided ? ' In parentheses: the repetitions that would decide.' : ''}`,
    !isOfFigure &&
      isShortened(choice) &&
      'The table has the choice of each case, or else the nearest, and the cheapest undecided ones; --details shows all.',
    !explains &&
      assuming.length > 0 &&
      `Verdicts on ${listText(assuming)} assume that no rare runs lie far beyond those seen.`,
    explains &&
      assuming.length > 0 &&
      `For ${listText(assuming)}, this assumes that no rare runs lie far beyond those seen. A limit on a quantile${candidates[0].isExchange === undefined ? '' : ` over runs, such as ${candidates[0].delivered === undefined ? 'all_dead_ms' : 'max_ms'}:p90,`} needs no assumption.`,
    requirements.some(({ statistic }) => statistic.kind === 'rate') &&
      (explains
        ? 'A rate meets a limit if its one-sided Poisson bound does. That is widened if events come in clusters, but runs without events cannot show whether they do.'
        : 'Runs without false alarms cannot show whether these come in bursts.'),
    statistics.some(isDetection) &&
      candidates.some(({ detected = 1 }) => detected < 1) &&
      'A run that missed a crash counts as infinitely slow.',
    requirements.some((one) => isAssuming(one) && one.statistic.outcome === 'delivered') &&
      `${explains ? 'The 5 %' : 'Verdicts'} do not cover rare failures to deliver: if 1 run in ${10 * runs[0]} delivered nothing, ${runs[0]} run${runs[0] === 1 ? '' : 's'} would miss it 9 times in 10. A limit on converged covers them.`,
  ].filter((text) => text !== false);
}
