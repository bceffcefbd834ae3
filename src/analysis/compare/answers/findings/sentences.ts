/** Words findings. Each gets a clause, which becomes a sentence at the end, so that no text is edited afterward. */
import { type Message, msg, setting } from '../../../../base/errors/index.ts';
import { formatCount } from '../../../../base/text/index.ts';
import { OUTCOME } from '../../../../simulation/record/outcomes.ts';
import {
  capitalized,
  formatApproximateCount,
  formatValue,
  listText,
  PLAIN,
} from '../../../answer/format.ts';
import { levelText } from '../../distinguish/variables.ts';
import { estimate } from '../../estimate.ts';
import { type DescribedSample, hasOneRandomStart, type Sample } from '../../samples.ts';
import { defaultStatistic, type Statistic } from '../../statistic.ts';
import {
  type Cases,
  type Conclusion,
  FAILURE_WEIGHTS,
  type Failure,
  type Finding,
  type Lead,
  type Price,
  type Traffic,
  type Unfinished,
} from './finding.ts';
import { listLeaders, MAX_LISTED } from './leads.ts';
import {
  type Entry,
  estimateRepetitions,
  GREAT_RATIO,
  isComplete,
  isSignificant,
  ratioOf,
  type Side,
  type SpeedUp,
  type Standings,
  spreadOf,
} from './standings.ts';

/** A list of names or places that has more words than this is counted instead. */
const MAX_LIST_WORDS = 14;

/**
 * Words findings, one sentence each. A failure or a cost is a warning, which is printed even if the headline is full.
 *
 * @param samples the runs behind the answer, unless it generalizes beyond their start
 */
export function wordFindings(all: readonly Finding[], samples: readonly Sample[]): Conclusion[] {
  return all.map((finding) => {
    const { kind, weight } = finding;
    const isWarning =
      FAILURE_WEIGHTS.includes(weight) ||
      weight === 'cost' ||
      kind === 'price' ||
      kind === 'starts';
    const scope = weight === 'answer' && kind !== 'unknown' ? describeScope(samples) : '';
    const statistic = statisticOf(finding);
    const cost = 'cost' in finding && finding.cost ? `${describeTraffic(finding.cost)}; ` : '';
    return {
      id: NOTE_IDS[kind] ?? (isWarning ? statistic!.subject : 'range'),
      level: isWarning ? 'warning' : 'finding',
      text: msg`${capitalized(cost + describeFinding(finding))}${scope}.`,
      about: statistic?.name,
      weight,
    };
  });
}

const NOTE_IDS: Partial<Record<Finding['kind'], string>> = {
  lead: 'leader',
  traffic: 'bytes',
  price: 'knowledge',
  intact: 'delivery',
  starts: 'trend',
};

/** Returns the statistic that a finding is about. */
function statisticOf(finding: Finding): Statistic | undefined {
  if ('statistic' in finding) return finding.statistic;
  return 'standings' in finding ? [finding.standings].flat()[0].statistic : undefined;
}

/**
 * Returns the clause that ends an answer if runs share one random draw of their start values or sources. Another draw
 * can have another winner, however small the p-value is.
 */
export function describeScope(samples: readonly DescribedSample[]): Message {
  const drawn = samples.filter(hasOneRandomStart);
  if (drawn.length === 0) return '';
  const varies = (read: (sample: DescribedSample) => unknown) => new Set(drawn.map(read)).size > 1;
  const units = [
    ...(varies(({ conditions }) => conditions.sha256) ? ['graph'] : []),
    ...(varies(({ seed }) => seed) ? ['seed'] : []),
  ];
  const per = units.length > 0 ? ` per ${listText(units)}` : '';
  return msg`; this rests on one random start${per} (${setting({ redraw: 'run' })} tries many)`;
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
      const [left, crashed] = [finding.standings, finding.crashes].map(worstOf);
      return `some peer took ${left.text} of the restarts for a failure ${left.phrase}, and all peers took ${state(crashed)}`;
    }
    case 'traffic':
      return describeTraffic(finding);
    case 'price':
      return describePrice(finding);
    case 'effect': {
      const { standings, label } = finding;
      return `near the best row, ${label} matters most: ${standings.statistic.dimension === 'rounds' ? 'the rounds are ' : ''}${state(standings.ranked[0])}, but ${state(worstOf(standings))}`;
    }
    case 'replicates': {
      const { standings, noun } = finding;
      return `over ${standings.ranked.length} ${noun}, the ${nameStatistic(standings)} is ${formatEnds(standings.ranked)}`;
    }
    case 'starts':
      return 'the rows have different seeds and so different starts, which alone can make one faster';
    case 'intact':
      return 'all deliver 100 %';
    case 'unknown':
      return `no row has a comparable value for the ${finding.statistic.noun}`;
  }
}

/** Like `describeFinding`, but leaves out how the other sides fared. */
export function describeWorstCase(failure: Failure): string {
  if (failure.kind !== 'range') return describeFinding(failure);
  return `the ${nameStatistic(failure.standings)} is ${state(worstOf(failure.standings))}`;
}

const within = (place: string, clause: string) => (place ? `${place}, ${clause}` : clause);
const worstOf = ({ ranked }: Standings) => ranked.at(-1)!;
const state = ({ text, phrase }: Entry) => `${text} ${phrase}`.trim();
const isShort = (texts: readonly string[]) => texts.join(' ').split(' ').length <= MAX_LIST_WORDS;
const joinEnds = (texts: readonly string[]) => [...new Set([texts[0], texts.at(-1)])].join(' to ');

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
function nameCases(some: readonly { readonly place: string }[], cases: Cases): string {
  const { count, preposition, noun } = cases;
  const places = some.map(({ place }) => place);
  if (count > 1 && some.length === count) return nameAllCases(cases);
  if (some.length === 1 || (some.length <= MAX_LISTED && isShort(places)))
    return places.join(' and ');
  return `${preposition} ${some.length} of ${count} ${noun}`;
}

/** @param isBrief whether to leave out that a tie has no significant difference */
function describeLead(lead: Lead, isBrief = false): string {
  const { names, standings, cases } = lead;
  const [{ statistic, ranked }] = standings;
  const neededRuns = Math.max(...new Set(standings.map((one) => one.neededRuns)));
  const noun = nameStatistic(standings[0]);
  const facts = describeLeaders(lead);
  if (standings.every((one) => one.ranked.length === 1))
    return `only ${names[0]} has a comparable ${noun}${facts}`;
  const among = standings.every(isComplete) ? '' : 'among the rows with a comparable value, ';
  const isSpeed = statistic.dimension === 'rounds' || statistic.name === 'mean_ms';
  const best = `the ${statistic.lessIsBetter ? 'lowest' : 'highest'} ${noun}`;
  const is = isSpeed ? 'is fastest' : `has ${best}`;
  const who =
    names.length <= MAX_LISTED && isShort(names)
      ? listText(names)
      : `${names[0]} and ${formatCount(names.length - 1, 'other row')}`;
  const each = `${among}${names.length > 1 ? 'each of ' : ''}${who} ${is}`;
  if (standings.some(({ leaders }) => leaders.length > names.length)) {
    const won = standings.filter(({ leaders }) => leaders.length === 1);
    const alone = won.length > 0 ? `, and it leads alone ${nameCases(won, cases)}` : '';
    return `${each} or is not significantly behind${facts}${alone}`;
  }
  if (neededRuns === Infinity) return `${each} in these runs${facts}`;
  if (neededRuns > 0)
    return `${each} in these runs${facts}, but a significance test needs at least ${neededRuns} runs`;
  const isUntested = standings.some(hasAlikeRivals);
  if (names.length === 1 && isUntested) return `${each} in these runs${facts}`;
  if (names.length === 1)
    return `${each}${facts}${lead.isTieElsewhere ? ', with no significant difference elsewhere' : ''}`;
  const doubt = isUntested
    ? 'but runs that are all alike allow no test'
    : 'with no significant difference';
  const tie = names.length === ranked.length && !isBrief ? `, ${doubt}` : '';
  return `${among}${who} may each ${isSpeed ? 'be the fastest' : `have ${best}`}${facts}${tie}`;
}

/** Whether the best side and a slower one each took the same rounds in all runs, which may be copies of one run. */
function hasAlikeRivals({ statistic, ranked: [best, ...others] }: Standings): boolean {
  const isAlike = ({ samples }: Entry) => estimate(samples, statistic).isAlike;
  return (
    statistic.dimension === 'rounds' &&
    isAlike(best) &&
    others.some((other) => other.value !== best.value && isAlike(other))
  );
}

/** Gives the values of the leaders after a colon and, if the baseline is behind them, the speed-up of the first. */
function describeLeaders(lead: Lead): string {
  const { names, standings } = lead;
  const [{ statistic }] = standings;
  const leaders = listLeaders(lead);
  const ends = formatEnds(leaders);
  const before = statistic.name === 'mean_ms' ? 'a mean time of ' : '';
  const values = ends && `${before}${ends}${statistic.dimension === 'rounds' ? ' rounds' : ''}`;
  const speedUps = leaders.flatMap(({ name, speedUp }) => (name === names[0] && speedUp) || []);
  const isAhead = standings.some((one) => !one.leaders.some(({ isBaseline }) => isBaseline));
  const speedUp =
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
  const { statistic, per, sides, ranked, leaders, neededRuns } = standings;
  const [best] = ranked;
  const worst = worstOf(standings);
  const equals = ranked.filter(({ value, text }) => value === best.value && text === best.text);
  const where = nameSides(equals, sides);
  if (statistic.name === 'false_deaths' && best.value === 0) {
    const none = `${where || 'in these runs'}, no running node was declared dead`;
    if (worst.value === 0) return none;
    if (isSignificant(standings))
      return `${none}, but ${worst.phrase}, ${worst.text} ${worst.value === 1 ? 'was' : 'were'} per ${per}`;
  }
  const noun = `the ${nameStatistic(standings)}`;
  if (ranked.every(({ text }) => text === best.text))
    return `${noun} is ${best.text} ${nameSides(ranked, sides)}`.trim();

  const isPair = ranked.length === 2;
  const subject = isComplete(standings) || isPair ? noun : `where it is comparable, ${noun}`;
  const ends = isPair
    ? `is ${state(best)} and ${state(worst)}`
    : `ranges from ${best.text} ${equals.length > 1 ? `(${where})` : where} to ${state(worst)}`;
  if (neededRuns > 0)
    return `in these ${statistic.kind === 'maximum' ? '' : 'few '}runs, ${subject} ${ends}`;
  if (!isSignificant(standings)) return `${subject} ${ends}, ${describeDoubt(standings)}`;
  if (equals.length > 1) return `${subject} is ${best.text} ${where}, but ${state(worst)}`;
  const byName = new Map(ranked.map((entry) => [entry.name, entry]));
  const steps = sides.flatMap(({ name }) => byName.get(name) ?? []);
  const direction = findDirection(steps);
  if (direction)
    return `${subject} ${direction} from ${state(steps[0])} to ${state(steps.at(-1)!)}`;
  if (isPair) return `${subject} ${ends}`;
  const [good, bad] = statistic.lessIsBetter === false ? ['high', 'low'] : ['low', 'high'];
  const lead = `${subject} is ${good}est ${best.phrase}, at ${best.text}`;
  if (leaders.length === 1) return `${lead}, and ${bad}est ${worst.phrase}, at ${worst.text}`;
  return `${lead}, but not significantly ${good}er than ${nameSides(leaders.slice(1), sides)}`;
}

/** A great gap that the test cannot confirm must not read as a tie. */
function describeDoubt(standings: Standings): string {
  if (spreadOf(standings) < GREAT_RATIO) return 'with no significant difference';
  const repetitions = estimateRepetitions(standings);
  return `which may be chance: ${repetitions === null ? 'only many more' : formatApproximateCount(repetitions)} repetitions would decide it`;
}

/** Names some of the sides: one by one if they are few, and else by a threshold or by their number. */
function nameSides(some: readonly Side[], all: readonly Side[]): string {
  const phrases = some.map(({ phrase }) => phrase);
  if (some.length === 1 || (some.length === 2 && isShort(phrases))) return listText(phrases);
  if (some.length === all.length)
    return all.length === 2 ? 'in both cases' : `in all ${all.length} cases`;
  const named = new Set(phrases);
  const others = all.filter(({ phrase }) => !named.has(phrase));
  for (const variable of all[0].position?.variables.filter(({ isNumeric }) => isNumeric) ?? []) {
    const levelOf = ({ position }: Side) => Number(position!.levels[variable.name]);
    const limit = Math.min(...others.map(levelOf));
    const below = some.map(levelOf).filter((level) => level < limit);
    if (2 * below.length > some.length) return `up to ${levelText(variable, Math.max(...below))}`;
  }
  return `in ${some.length} of ${all.length} cases`;
}

/** Returns the direction in which the value moves from step to step, or null if there is no single one. */
function findDirection(steps: readonly Entry[]): 'rises' | 'falls' | null {
  const [variable, ...others] = steps[0].position?.variables ?? [];
  if (!variable?.isNumeric || others.length > 0) return null;
  const changes = steps.slice(1).map(({ value }, index) => value - steps[index].value);
  if (changes.every((change) => change >= 0)) return 'rises';
  return changes.every((change) => change <= 0) ? 'falls' : null;
}

function describeUnfinished({ statistic, sides: [worst, ...others] }: Unfinished): string {
  const { reason } = statistic.missing!;
  const runs = `${worst.unfinished} of ${formatCount(worst.runs, 'run')}`;
  if (others.length === 0) return within(worst.phrase, `${runs} ${reason}`);
  return `in ${others.length + 1} cases, runs ${reason}: at worst ${runs}, ${worst.phrase}`;
}

function describeTraffic({ statistic, pairs, cases, isIntact }: Traffic): string {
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
  return isIntact ? `all deliver 100 %, but ${clause}` : clause;
}

function describePrice({ leaders, baselines, local }: Price): string {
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
  const price =
    facts.length > 0 &&
    `${names.length === 1 ? leaders[0].phrase : 'with the leaders'}, ${facts.join(', and ')}`;
  // The alternative lacks the whole graph, which is less to do without if the leaders need even more.
  const isOnlyGraph = knows === 'the whole graph' && others.length === 0;
  const alternative =
    local &&
    `without ${isOnlyGraph ? 'that knowledge' : 'knowledge of the whole graph'}, ${within(local.cases.count > 1 ? nameCases(local.standings, local.cases) : '', describeLead(local, true))}`;
  return [price, alternative].filter(Boolean).join('; ');
}

function formatLoad(sides: readonly Side[]): string {
  const statistic = { ...defaultStatistic(OUTCOME.max_load), decimals: 1 };
  const loads = sides.flatMap(({ samples }) => estimate(samples, statistic).value ?? []);
  return formatEnds(loads.map((value) => ({ value, text: formatValue(value, statistic) })));
}
