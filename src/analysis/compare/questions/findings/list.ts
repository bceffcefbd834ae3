/** Builds the list of findings behind the answers of `gossip run`, of rankings and of trends. */
import {
  hasOutcome,
  OUTCOME,
  type OutcomeName,
  preferredOutcome,
} from '../../../../simulator/record/outcomes.ts';
import { listText } from '../../../answer/format.ts';
import { byPrecedence } from '../../../answer/precedence.ts';
import { defaultOutcome } from '../../data/kinds/index.ts';
import { isAboutRollouts } from '../../data/kinds/main-outcomes.ts';
import { parseStatistic } from '../../data/parse-statistic.ts';
import { hasOneDraw, type Sample } from '../../data/samples.ts';
import { defaultStatistic, type Statistic } from '../../data/statistic.ts';
import {
  type Design,
  nameText,
  placeText,
  splitBy,
  splitRoles,
  type Variable,
  withoutDerived,
  withoutReplicates,
} from '../../data/variables.ts';
import { findCosts, findTradeOff } from './costs.ts';
import { findFailures } from './failures.ts';
import type { Cases, Finding } from './finding.ts';
import { findLeads, MAX_LISTED } from './leads.ts';
import {
  type Arm,
  type Entry,
  isComplete,
  isSignificant,
  listArms,
  type RankOptions,
  rankArms,
  type Standings,
  samplesOf,
} from './standings.ts';

/** The arms that compete, and how they stand. */
export interface RankedArms {
  readonly statistic: Statistic;
  /** All rows, under whatever conditions. */
  readonly rows: readonly Arm[];
  /** The standings under each set of conditions that has a comparable value. */
  readonly standings: readonly Standings[];
  readonly cases: Cases;
}

/**
 * Completes the findings on the statistic in question with the failures and the costs.
 *
 * @param main these findings, of which the first is the answer
 */
export function completeFindings(main: readonly Finding[], contest: RankedArms): Finding[] {
  const { statistic, rows, standings, cases } = contest;
  const isDecided = standings.some(isSignificant);
  const worst = isDecided ? standings[0].ranked.at(-1) : undefined;
  const [severest, ...others] = findFailures(rows, statistic, { worst });
  const isDecisive =
    severest?.precedence === 'failure' &&
    ((severest.isUnequal && !isDecided) || standings.length === 0 || !standings.every(isComplete));
  const costs = findCosts(standings, cases);
  const [cost] = costs;
  const isShared =
    severest?.precedence === 'failure' && cost?.kind === 'traffic' && cost.isSteadyState;
  const failure: Finding[] = severest
    ? [
        {
          ...severest,
          precedence: isDecisive ? 'decisive' : severest.precedence,
          ...(isShared && { cost }),
        },
      ]
    : [];
  const found: Finding[] = [
    ...(main.at(0)?.precedence === 'answer'
      ? []
      : [{ kind: 'unknown', precedence: 'no answer', statistic } as const]),
    ...main,
    ...failure,
    ...others.map((other) => ({ ...other, precedence: 'detail' }) as const),
    ...(isShared ? [] : costs),
  ];
  return found.sort(byPrecedence);
}

/** Returns the leads, followed by what the leaders ask of the nodes. */
export function findLeadsAndTradeOff(standings: readonly Standings[], cases: Cases): Finding[] {
  const leads = findLeads(standings, cases);
  return leads.length === 0 ? [] : [...leads, ...findTradeOff(leads[0], standings)];
}

/** What is asked about the rows of a design. */
export interface DesignQuestion extends Pick<RankOptions, 'per' | 'tests'> {
  /** Default: the statistic that suits the protocols and the faults. */
  readonly statistic?: Statistic;
  /** The horizontal axis of a trend, and whether the user named it. */
  readonly axis?: { readonly by: Variable | null; readonly isNamed: boolean };
  /** Says how a row compares with the baseline. */
  relate?(sample: Sample): Pick<Arm, 'isBaseline' | 'speedUp'>;
}

/** Returns the findings about the rows of a design. */
export function listFindings(given: Design, question: DesignQuestion = {}): Finding[] {
  const { axis, per, relate } = question;
  const { statistic = chooseStatistic(given.placed.map(({ sample }) => sample)) } = question;
  const [replicate] = given.variables;
  if (replicate && given.variables.every(({ isReplicate }) => isReplicate))
    return describeReplicates(listArms(given), statistic, `${replicate.label}s`);

  // Replicates are pooled. So are many graphs, because a difference that none of them shows can be clear over all.
  const graph = axis ? undefined : findManyGraphs(given);
  const variables = withoutDerived(withoutReplicates(given)).filter(
    (variable) => variable !== graph,
  );
  const design = { ...given, variables };
  const pooled = graph && nameGraphs(design.placed);
  const { compared, ofPlaces } = splitRoles(design, axis?.by ?? null);
  const withBaseline = (arm: Arm) =>
    arm.samples.length === 1 ? { ...arm, ...relate?.(arm.samples[0]) } : arm;
  const places = splitBy(design.placed, ofPlaces).map(({ levels, placed }) => ({
    place: [pooled, placeText(levels, ofPlaces)].filter(Boolean).join(', ') || nameGraphs(placed),
    arms: listArms({ placed, variables: compared }).map(withBaseline),
  }));
  const comparable = places.filter(
    ({ arms }) => arms.length > 1 && statistic.lessIsBetter !== null && !haveDifferentStarts(arms),
  );
  // The steps of a single setting are described, whereas algorithms and combinations are ranked.
  const isRanked =
    comparable.length > 0 && (variables.length > 1 || variables[0].name === 'algorithm');
  const rows = listArms(design);
  const tests = comparable.length > 0 ? question.tests : undefined;
  const standings = (isRanked ? comparable : [{ place: pooled, arms: rows }]).flatMap(
    ({ place, arms }) => rankArms(arms, statistic, { place, per, tests }) ?? [],
  );
  const cases = describeCases(ofPlaces, isRanked ? places.length : 1);
  const main: Finding[] = isRanked
    ? findLeadsAndTradeOff(standings, cases)
    : standings.map((one) => ({ kind: 'range', precedence: 'answer', standings: one }));
  const effects = main.length === 0 ? [] : findEffect(design, main[0], question);
  const found = main.toSpliced(1, 0, ...effects);
  if (haveDifferentStarts(rows) && !variables.some(({ isReplicate }) => isReplicate))
    found.push({ kind: 'starts', precedence: 'restriction' });
  return completeFindings(found, { statistic, rows, standings, cases });
}

function haveDifferentStarts(arms: readonly Arm[]): boolean {
  const drawn = samplesOf(arms).filter(hasOneDraw);
  return drawn.some(({ seed }) => seed !== drawn[0].seed);
}

/** Returns the statistic that answers the question behind these samples, if the user named none. */
function chooseStatistic(samples: readonly Sample[]): Statistic {
  if (samples.every((sample) => hasOutcome(sample, 'delivered_in_time')))
    return defaultStatistic(OUTCOME.delivered_in_time);
  if (isAboutRollouts(samples)) return defaultStatistic(OUTCOME.false_deaths);
  return parseStatistic(preferredOutcome(samples, defaultOutcome(samples) as OutcomeName));
}

function describeReplicates(rows: Arm[], statistic: Statistic, noun: string): Finding[] {
  const standings = rankArms(rows, statistic);
  const main: Finding[] = standings
    ? [{ kind: 'replicates', precedence: 'answer', noun, standings }]
    : [];
  const pooled = { name: '', phrase: '', samples: samplesOf(rows) };
  const cases = describeCases([], 1);
  return completeFindings(main, { statistic, rows: [pooled], standings: [], cases });
}

function nameGraphs(placed: Design['placed']): string {
  const names = new Set(placed.map(({ sample }) => sample.conditions.graph));
  return names.size === 1 ? `on ${[...names][0]}` : `over all ${names.size} graphs`;
}

/** Returns the variable of the graphs, if choices are compared on too many of them to list. */
function findManyGraphs({ variables }: Design): Variable | undefined {
  if (!variables.some(({ role }) => role === 'compared')) return undefined;
  return variables.find(({ name, levels }) => name === 'graph' && levels.length > MAX_LISTED);
}

/** Describes the cases that these variables tell apart. */
export function describeCases(given: readonly Variable[], count: number): Cases {
  const variables = withoutDerived(given);
  const [first, ...others] = variables;
  if (others.length === 0 && first?.name === 'graph')
    return { count, preposition: 'on', noun: 'graphs' };
  if (others.length === 0 && first?.name === 'seed')
    return { count, preposition: 'with', noun: 'seeds' };
  if (others.length === 0 && first?.isNetworkSize)
    return { count, preposition: 'at', noun: 'sizes' };
  const labels = listText(variables.map(({ label }) => label));
  const noun = `${others.length > 0 ? 'combinations' : 'values'} of ${labels}`;
  return { count, preposition: 'for', noun };
}

/**
 * Changes one setting of the best row at a time. With one choice and one condition, returns how the winner depends on
 * the condition. With more settings, returns the one that matters most.
 */
function findEffect(design: Design, answer: Finding, { axis, per }: DesignQuestion): Finding[] {
  const { placed, variables } = design;
  if (variables.length < 2 || !('standings' in answer)) return [];
  const all = [answer.standings].flat();
  const [{ statistic }] = all;
  if (statistic.lessIsBetter === null) return [];
  const isBetter = (entry: Entry, other: Entry) =>
    entry.value < other.value === statistic.lessIsBetter;
  const best = all.map(({ ranked }) => ranked[0]).reduce((a, b) => (isBetter(b, a) ? b : a));
  const { levels: anchor } = placed.find(({ sample }) => best.samples.includes(sample))!;

  function vary(variable: Variable): Standings | null {
    const held = variables.filter((other) => other !== variable && other.name in anchor);
    const near = placed.filter(({ levels }) =>
      held.every(({ name }) => (levels[name] ?? anchor[name]) === anchor[name]),
    );
    const arms = listArms({
      placed: near,
      variables: variables.filter((other) => !held.includes(other)),
    });
    const place = `with ${nameText(anchor, held)}`;
    return arms.length > 1 ? rankArms(arms, statistic, { place, per }) : null;
  }

  const { compared, ofPlaces } = splitRoles(design, axis?.by ?? null);
  if (ofPlaces.length > 0 && compared.length > 0 && (variables.length === 2 || axis?.isNamed)) {
    const hasOneWinner =
      answer.kind === 'lead' && answer.names.length === 1 && all.length === answer.cases.count;
    const condition = axis?.by ?? ofPlaces[0];
    const standings = hasOneWinner && !condition.isReplicate && vary(condition);
    return standings ? [{ kind: 'range', precedence: 'description', standings }] : [];
  }
  // Neither a graph's name nor a seed is a setting.
  const varied = variables
    .filter(({ role, isNumeric, isReplicate }) => !isReplicate && (role !== 'graph' || isNumeric))
    .map((variable) => ({ variable, standings: vary(variable) }));
  // If the rows that change one of its settings were left out, that setting may matter more than all others.
  if (varied.some(({ variable, standings }) => variable.name in anchor && standings === null))
    return [];
  const [greatest] = varied
    .flatMap(({ variable: { label }, standings }) =>
      standings && isSignificant(standings) ? { label, standings } : [],
    )
    .sort((a, b) => gapOf(b.standings) - gapOf(a.standings));
  return greatest ? [{ kind: 'effect', precedence: 'difference', ...greatest }] : [];
}

const gapOf = ({ ranked }: Standings) => Math.abs(ranked[0].value - ranked.at(-1)!.value);
