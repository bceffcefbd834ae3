/** Words findings. Each gets a clause, which becomes a sentence at the end, so that no text is edited afterward. */
import { type Message, msg, offer } from '../../../../base/errors/index.ts';
import { formatCount } from '../../../../base/text/index.ts';
import { OUTCOME } from '../../../../simulator/record/outcomes.ts';
import type { Conclusion } from '../../../answer/answer.ts';
import {
  capitalized,
  formatApproximateCount,
  formatValue,
  joinWithOr,
  listText,
  PLAIN,
} from '../../../answer/format.ts';
import { countWords } from '../../../answer/headline.ts';
import type { NoteId } from '../../../answer/note-id.ts';
import { identifyRows, isShort, nameRows } from '../../data/distinguish/row-names.ts';
import { estimate } from '../../data/estimate.ts';
import { type DescribedSample, findDraw, hasOneDraw, type Sample } from '../../data/samples.ts';
import { defaultStatistic, type Statistic } from '../../data/statistic.ts';
import { hasTrait } from '../../data/traits.ts';
import {
  type Cases,
  FAILURE_PRECEDENCES,
  type Failure,
  type Finding,
  type Lead,
  type TradeOff,
  type Traffic,
  type Unfinished,
} from './finding.ts';
import { listLeaders, MAX_LISTED } from './leads.ts';
import {
  type Arm,
  type Entry,
  estimateRepetitions,
  findMainFactor,
  isComplete,
  isSignificant,
  LARGE_EFFECT_RATIO,
  ratioOf,
  type SpeedUp,
  type Standings,
  samplesOf,
  spreadOf,
} from './standings.ts';

/** A range of up to this many words keeps the names of its rows, even if no other sentence fits beside it. */
const MAX_RANGE_WORDS = 30;

/**
 * Words findings, one sentence each. A failure or a cost is a warning, which is printed even if the headline is full.
 *
 * @param samples the runs whose start limits an answer about them
 */
export function wordFindings(all: readonly Finding[], samples: readonly Sample[]): Conclusion[] {
  return all.map((finding) => {
    const { kind, precedence } = finding;
    const isWarning =
      FAILURE_PRECEDENCES.includes(precedence) ||
      precedence === 'cost' ||
      kind === 'trade-off' ||
      kind === 'starts';
    const statistic = statisticOf(finding);
    const cost = 'cost' in finding && finding.cost && `${describeTraffic(finding.cost)}; `;
    const whole = describeFinding(finding);
    const withCost = cost ? [cost + whole, cost + describeWorstCase(finding as Failure)] : [];
    const clauses = [...withCost, whole, ...abridgeFinding(finding, whole)];
    const own = new Set(listStandings(finding).flatMap(({ arms }) => samplesOf(arms)));
    const scoped = precedence === 'answer' ? samples.filter((sample) => own.has(sample)) : [];
    const [text, ...briefs] = withScope(clauses.map(capitalized), scoped);
    return {
      id: NOTE_IDS[kind] ?? (isWarning ? statistic!.subject : 'range'),
      level: isWarning ? 'warning' : 'finding',
      text,
      briefs,
      about: statistic?.name,
      precedence,
    };
  });
}

const NOTE_IDS: Partial<Record<Finding['kind'], NoteId>> = {
  lead: 'leader',
  traffic: 'bytes',
  'trade-off': 'knowledge',
  lossless: 'delivery',
  starts: 'trend',
};

const listStandings = (finding: Finding) =>
  'standings' in finding ? [finding.standings].flat() : [];

/** Returns the statistic that a finding is about. */
function statisticOf(finding: Finding): Statistic | undefined {
  return 'statistic' in finding ? finding.statistic : listStandings(finding).at(0)?.statistic;
}

/**
 * Ends the wordings of an answer. If its runs share one random start or graph, each says so in a long and a short way.
 * Another draw can have another winner, however small the p-value is.
 */
export function withScope(
  clauses: readonly Message[],
  samples: readonly DescribedSample[],
): Message[] {
  const drawn = samples.filter(hasOneDraw);
  if (drawn.length === 0) return clauses.map((clause) => msg`${clause}.`);
  const varies = (read: (sample: DescribedSample) => unknown) => new Set(drawn.map(read)).size > 1;
  const hasNetworks = drawn.every(({ conditions }) => conditions.isNetwork);
  const units = [
    ...(varies(({ conditions }) => conditions.sha256) ? [hasNetworks ? 'network' : 'graph'] : []),
    ...(varies(({ seed }) => seed) ? ['seed'] : []),
  ];
  const draws = listText([...new Set(drawn.map((sample) => findDraw(sample)!))]);
  const draw = `one random ${draws}${units.length > 0 ? ` per ${listText(units)}` : ''}`;
  const partly = drawn.length < samples.length ? 'partly ' : '';
  const advice = drawn.every(canRedraw) ? offer` (${{ redraw: 'run' }} tries many)` : '';
  return clauses.flatMap((clause) => [
    msg`${clause}; this rests ${partly}on ${draw}${advice}.`,
    msg`${clause}, ${partly}from ${draw}.`,
  ]);
}

/** A live broadcast keeps its graph, and so does one whose strategy computes weights for it. */
function canRedraw({ timedKind, algorithm }: DescribedSample): boolean {
  return !timedKind?.isBroadcast || (!timedKind.isLive && algorithm === 'default');
}

/** Returns shorter clauses than `whole` for a finding, which count what they have no room to name. */
function abridgeFinding(finding: Finding, whole: string): string[] {
  if (finding.kind === 'range' && countWords([whole]) > MAX_RANGE_WORDS)
    return [within(finding.standings.place, summarizeRange(finding.standings))];
  if (finding.kind === 'effect') return [`near the best row, ${finding.label} matters most`];
  if (finding.kind !== 'lead') return [];
  const { standings, cases } = finding;
  const bare = describeLead(finding, { hasSpeedUp: false });
  const counted = nameCases(standings, { ...cases, preposition: 'in', noun: 'cases' }, 0);
  return [
    within(nameCases(standings, cases), bare),
    ...[2, 1].map((maxNames) =>
      within(counted, describeLead(finding, { hasTie: false, hasSpeedUp: false, maxNames })),
    ),
  ];
}

/** Returns a finding as a clause. It starts with a word of its own, because names must keep their case. */
function describeFinding(finding: Finding | Failure): string {
  switch (finding.kind) {
    case 'lead':
      return within(nameCases(finding.standings, finding.cases), describeLead(finding));
    case 'range':
      return within(finding.standings.place, describeRange(finding.standings));
    case 'unfinished':
      return describeUnfinished(finding);
    case 'restarts': {
      const [left, crashed] = [finding.standings, finding.crashes].map(nameWorst);
      return `some peer took ${left.text} of the restarts for a failure ${left.phrase}, and all peers took ${state(crashed)}`;
    }
    case 'traffic':
      return describeTraffic(finding);
    case 'trade-off':
      return describeTradeOff(finding);
    case 'effect': {
      const { standings, label } = finding;
      return `near the best row, ${label} matters most: ${standings.statistic.dimension === 'rounds' ? 'the rounds are ' : ''}${state(nameBest(standings))}, but ${state(nameWorst(standings))}`;
    }
    case 'replicates': {
      const { standings, noun } = finding;
      return `over ${standings.ranked.length} ${noun}, the ${nameStatistic(standings)} is ${formatEnds(standings.ranked)}`;
    }
    case 'starts':
      return 'the rows have different seeds and so different starts or graphs, which alone can make one faster';
    case 'lossless':
      return 'all deliver 100 %';
    case 'unknown':
      return `no row has a comparable value for the ${finding.statistic.noun}`;
  }
}

/** Like `describeFinding`, but leaves out how the other arms fared. */
export function describeWorstCase(failure: Failure): string {
  if (failure.kind !== 'range') return describeFinding(failure);
  return `the ${nameStatistic(failure.standings)} is ${state(nameWorst(failure.standings))}`;
}

const within = (place: string, clause: string) => (place ? `${place}, ${clause}` : clause);
const isMeanDelay = (statistic: Statistic) =>
  hasTrait(statistic, 'speed') && statistic.kind === 'mean' && statistic.dimension === 'time';
const state = ({ text, phrase }: Pick<Entry, 'text' | 'phrase'>) => `${text} ${phrase}`.trim();
const nameBest = (standings: Standings) => nameEquals(standings.ranked[0], standings);
const nameWorst = (standings: Standings) => nameEquals(standings.ranked.at(-1)!, standings);
const joinEnds = (texts: readonly string[]) => [...new Set([texts[0], texts.at(-1)])].join(' to ');

/** Returns an entry's value with a phrase for all arms that have it. */
function nameEquals(entry: Entry, { ranked, arms }: Standings) {
  const equals = ranked.filter(({ amount }) => amount === entry.amount);
  const text = equals.every((other) => other.text === entry.text) ? entry.text : entry.amount;
  const isNamed = identifyRows(equals, arms) !== null;
  return { value: entry.value, text, phrase: nameRows(equals, arms), equals, isNamed };
}

/** Formats the lowest and the highest value. */
function formatEnds(entries: readonly Pick<Entry, 'value' | 'text'>[]): string {
  return joinEnds(entries.toSorted((a, b) => a.value - b.value).map(({ text }) => text));
}

function nameStatistic({ statistic: { noun, kind }, per }: Standings): string {
  return kind === 'rate' ? `${noun} per ${per}` : noun;
}

/** Names all cases together, such as "on both graphs". */
export function nameAllCases({ count, preposition, noun }: Cases): string {
  return `${preposition} ${count === 2 ? 'both' : `all ${count}`} ${noun}`;
}

/** Names some of the cases: all together, one by one, or by their number. */
function nameCases(
  some: readonly { readonly place: string }[],
  cases: Cases,
  maxListed = MAX_LISTED,
): string {
  const { count, preposition, noun } = cases;
  const places = some.map(({ place }) => place);
  if (count > 1 && some.length === count) return nameAllCases(cases);
  if (count === 1 || (some.length <= maxListed && isShort(places))) return places.join(' and ');
  return `${preposition} ${some.length} of ${count} ${noun}`;
}

/** @param options what to leave out. `hasTie` says that a tie has no significant difference, which "may" implies. */
function describeLead(
  lead: Lead,
  { hasTie = true, hasSpeedUp = true, maxNames = MAX_LISTED } = {},
): string {
  const { names, standings } = lead;
  const [{ statistic, ranked }] = standings;
  const neededRuns = Math.max(...new Set(standings.map((one) => one.neededRuns)));
  const noun = nameStatistic(standings[0]);
  const facts = describeLeaders(lead, hasSpeedUp);
  if (standings.every((one) => one.ranked.length === 1))
    return `only ${names[0]} has a comparable ${noun}${facts}`;
  const among = standings.every(isComplete) ? '' : 'among the rows with a comparable value, ';
  const isSpeed = statistic.dimension === 'rounds' || isMeanDelay(statistic);
  const best = `the ${statistic.lessIsBetter ? 'lowest' : 'highest'} ${noun}`;
  const is = isSpeed ? 'is fastest' : `has ${best}`;
  const isListed = names.length === 1 || (names.length <= maxNames && isShort(names));
  const others = formatCount(names.length - 1, 'other row');
  const who = isListed ? listText(names) : `${names[0]} and ${others}`;
  const each = `${among}${names.length > 1 ? 'each of ' : ''}${who} ${is}`;
  if (standings.some(({ leaders }) => leaders.length > names.length)) {
    const rival = isListed ? joinWithOr(names) : `${names[0]} or ${others}`;
    if (isSpeed) return `${among}no row is significantly faster than ${rival}${facts}`;
    const better = statistic.lessIsBetter ? 'lower' : 'higher';
    return `${among}no row has a significantly ${better} ${noun} than ${rival}${facts}`;
  }
  if (neededRuns === Infinity) return `${each} in these runs${facts}`;
  if (neededRuns > 0)
    return `${each} in these runs${facts}, but a significance test needs at least ${neededRuns} runs`;
  if (names.length === 1 && standings.some(hasAlikeRivals)) return `${each} in these runs${facts}`;
  if (names.length === 1)
    return `${each}${facts}${lead.isTieElsewhere ? ', with no significant difference elsewhere' : ''}`;
  const tie = names.length === ranked.length && hasTie ? ', with no significant difference' : '';
  return `${among}${who} may each ${isSpeed ? 'be the fastest' : `have ${best}`}${facts}${tie}`;
}

/** Whether the best arm and a slower one each took the same rounds in all runs, which may be copies of one run. */
function hasAlikeRivals({ statistic, ranked: [best, ...others] }: Standings): boolean {
  const isAlike = ({ samples }: Entry) => estimate(samples, statistic).isAlike;
  return (
    statistic.dimension === 'rounds' &&
    isAlike(best) &&
    others.some((other) => other.value !== best.value && isAlike(other))
  );
}

/** Gives the values of the leaders after a colon and, if the baseline is behind them, the speed-up of the first. */
function describeLeaders(lead: Lead, hasSpeedUp: boolean): string {
  const { names, standings } = lead;
  const [{ statistic }] = standings;
  const leaders = listLeaders(lead);
  const ends = formatEnds(leaders);
  const before = isMeanDelay(statistic) ? 'a mean time of ' : '';
  const values = ends && `${before}${ends}${statistic.dimension === 'rounds' ? ' rounds' : ''}`;
  const speedUps = leaders.flatMap(({ name, speedUp }) => (name === names[0] && speedUp) || []);
  const isAhead = standings.some((one) => !one.leaders.some(({ isBaseline }) => isBaseline));
  const speedUp =
    hasSpeedUp &&
    speedUps.length === standings.length &&
    isAhead &&
    `${names.length > 1 ? `${values && 'and '}the first is ` : ''}${describeSpeedUps(speedUps)}`;
  const facts = [values, speedUp].filter(Boolean).join(', ');
  return facts && `: ${facts}`;
}

function describeSpeedUps(all: readonly SpeedUp[]): string {
  const [{ baseline, ratio, interval, range }] = all;
  const formatRatios = (ratios: readonly number[]) =>
    formatEnds(ratios.map((value) => ({ value, text: formatValue(value) })));
  if (all.length > 1)
    return `${formatRatios(all.map((speedUp) => speedUp.ratio))} times as fast as ${baseline}`;
  const single = range
    ? ` on average, and ${formatRatios([range.low, range.high])} on single graphs`
    : '';
  return `${formatValue(ratio, PLAIN, interval)} times as fast as ${baseline}${single}`;
}

function describeRange(standings: Standings): string {
  const { statistic, per, arms, ranked, leaders, neededRuns } = standings;
  const best = nameBest(standings);
  const worst = nameWorst(standings);
  if (hasTrait(statistic, 'false deaths') && statistic.kind === 'rate' && best.value === 0) {
    const none = `${best.phrase || 'in these runs'}, no running node was declared dead`;
    if (worst.value === 0) return none;
    if (isSignificant(standings))
      return `${none}, but ${worst.phrase}, ${worst.text} ${worst.value === 1 ? 'was' : 'were'} per ${per}`;
  }
  const noun = `the ${nameStatistic(standings)}`;
  if (best.equals.length === ranked.length) return `${noun} is ${state(best)}`;
  if (!best.isNamed && !worst.isNamed) return summarizeRange(standings);

  const isPair = ranked.length === 2;
  const subject = isComplete(standings) || isPair ? noun : `where it is comparable, ${noun}`;
  const ends = isPair
    ? `is ${state(best)} and ${state(worst)}`
    : `ranges from ${state(best)} to ${state(worst)}`;
  if (ranked.some(({ isLowerBound }) => isLowerBound)) return `${subject} ${ends}`;
  if (neededRuns > 0)
    return `in these ${statistic.kind === 'maximum' ? '' : 'few '}runs, ${subject} ${ends}`;
  if (!isSignificant(standings)) return `${subject} ${ends}, ${describeInsignificance(standings)}`;
  if (best.equals.length > 1) return `${subject} is ${state(best)}, but ${state(worst)}`;
  const byName = new Map(ranked.map((entry) => [entry.name, entry]));
  const steps = arms.flatMap(({ name }) => byName.get(name) ?? []);
  const direction = findDirection(steps);
  if (direction) {
    const [first, last] = steps[0] === ranked[0] ? [best, worst] : [worst, best];
    return `${subject} ${direction} from ${state(first)} to ${state(last)}`;
  }
  if (isPair) return `${subject} ${ends}`;
  const [good, bad] = statistic.lessIsBetter === false ? ['high', 'low'] : ['low', 'high'];
  const lead = `${subject} is ${good}est ${best.phrase}, at ${best.text}`;
  if (leaders.length === 1) return `${lead}, and ${bad}est ${worst.phrase}, at ${worst.text}`;
  return `${lead}, but not significantly ${good}er than ${nameRows(leaders.slice(1), arms)}`;
}

/** Gives a range without naming its rows. If they differ significantly, names the setting that matters most. */
function summarizeRange(standings: Standings): string {
  const where = isComplete(standings) ? 'in these runs' : 'where it is comparable';
  const ends = formatEnds([nameBest(standings), nameWorst(standings)]);
  const range = `${where}, the ${nameStatistic(standings)} is ${ends}`;
  const factor = isSignificant(standings) && findMainFactor(standings);
  if (factor) return `${range}, and ${factor.label} matters most`;
  const isTie =
    standings.ranked.length > 1 && standings.neededRuns === 0 && !isSignificant(standings);
  return isTie ? `${range}, with no significant difference` : range;
}

/** A great gap that the test cannot confirm must not read as a tie. */
function describeInsignificance(standings: Standings): string {
  if (spreadOf(standings) < LARGE_EFFECT_RATIO) return 'with no significant difference';
  const repetitions = estimateRepetitions(standings);
  return `which may be chance: ${repetitions === null ? 'only many more' : formatApproximateCount(repetitions)} repetitions would decide it`;
}

/** Returns the direction in which the value moves from step to step, or null if there is no single one. */
function findDirection(steps: readonly Entry[]): 'rises' | 'falls' | null {
  const [variable, ...others] = steps[0].position?.variables ?? [];
  if (!variable?.isNumeric || others.length > 0) return null;
  const changes = steps.slice(1).map(({ value }, index) => value - steps[index].value);
  if (changes.every((change) => change >= 0)) return 'rises';
  return changes.every((change) => change <= 0) ? 'falls' : null;
}

function describeUnfinished({ statistic, lacking, arms }: Unfinished): string {
  const [worst] = lacking;
  const { reason } = statistic.missing!;
  const runs = `${worst.unfinished} of ${formatCount(worst.runs, 'run')}`;
  const equals = lacking.filter(
    (arm) => arm.unfinished === worst.unfinished && arm.runs === worst.runs,
  );
  const where = nameRows(equals, arms);
  if (equals.length === lacking.length) return within(where, `${runs} ${reason}`);
  return `in ${lacking.length} cases, runs ${reason}: at worst ${runs}, ${where}`;
}

function describeTraffic({ statistic, pairs, cases, isLossless }: Traffic): string {
  const [{ costly, cheap }] = pairs;
  const ratios = pairs.map((pair) => ratioOf(pair.costly, pair.cheap));
  const factor = formatEnds(
    ratios.map((value) => ({ value, text: `${Number(value.toPrecision(2))}` })),
  );
  const sent = statistic.dimension === 'messages' ? 'messages' : 'bytes';
  const clause = within(
    pairs.length < cases.count ? nameCases(pairs, cases) : '',
    `nodes send ${factor} times as many ${sent} ${costly.phrase} as ${cheap.phrase}`,
  );
  return isLossless ? `all deliver 100 %, but ${clause}` : clause;
}

function describeTradeOff({ leaders, baselines, local }: TradeOff): string {
  const names = [...new Set(leaders.map(({ name }) => name))];
  const [knows, ...others] = new Set(leaders.map(({ samples }) => samples[0].knows));
  const against = baselines.length > 0 ? ` (${formatLoad(baselines)} ${baselines[0].phrase})` : '';
  const load = formatLoad(leaders);
  const facts = [
    load && `the busiest node has ${load} exchanges per round${against}`,
    knows &&
      others.length === 0 &&
      (knows === 'nothing'
        ? 'nodes need no knowledge of the graph'
        : `each node must know ${knows}`),
  ].filter(Boolean);
  const costs =
    facts.length > 0 &&
    `${names.length === 1 ? leaders[0].phrase : 'with the leaders'}, ${facts.join(', and ')}`;
  // The alternative lacks the whole graph, which is less to do without if the leaders need even more.
  const isOnlyGraph = knows === 'the whole graph' && others.length === 0;
  const alternative =
    local &&
    `without ${isOnlyGraph ? 'that knowledge' : 'knowledge of the whole graph'}, ${within(local.cases.count > 1 ? nameCases(local.standings, local.cases) : '', describeLead(local, { hasTie: false }))}`;
  return [costs, alternative].filter(Boolean).join('; ');
}

function formatLoad(arms: readonly Arm[]): string {
  const statistic = { ...defaultStatistic(OUTCOME.max_load), decimals: 1 };
  const loads = arms.flatMap(({ samples }) => estimate(samples, statistic).value ?? []);
  return formatEnds(loads.map((value) => ({ value, text: formatValue(value, statistic) })));
}
