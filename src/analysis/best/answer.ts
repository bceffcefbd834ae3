/** Words the result of `gossip best`. */
import { msg, type Spelling, setting } from '../../base/errors/index.ts';
import { mapValues } from '../../base/schema/record.ts';
import { formatCount } from '../../base/text/index.ts';
import { KNOWLEDGE_LEVELS } from '../../strategies/describe-strategy.ts';
import { findFavoredSide } from '../../strategies/favored-side.ts';
import {
  type Answer,
  type Conclusion,
  context,
  createAnswer,
  findings,
  selectColumns,
  type Table,
  warnings,
  withPrecedence,
} from '../answer/answer.ts';
import { formatValue, listText, textCell } from '../answer/format.ts';
import { rankingTables } from '../compare/answers/ranking.ts';
import { MISS_TOLERANCE } from '../compare/data/claim.ts';
import { countStoppedAtLimit } from '../compare/data/ends.ts';
import { buildCompletedSamples, type Sample } from '../compare/data/samples.ts';
import type { ComparedRow } from '../compare/questions/compared-graph.ts';
import { compareByRounds } from '../compare/questions/comparison.ts';
import { withScope } from '../compare/questions/findings/sentences.ts';
import { isDefault, isInPool, nameOf, toParameterSettings } from './candidates.ts';
import { pickRows, type RacePick } from './picks.ts';
import type { BestAnswer, BestRow, Finalist, Race, Search } from './public.ts';
import { PRECISION } from './race.ts';
import { listReservations, listWarnings } from './reservations.ts';

type BestData = Omit<BestAnswer, keyof Answer>;

const COLUMNS = ['algorithm', 'rounds', 'reached', 'max_load', 'speed_up'];
/** The answer warns if the winner multiplies the load of the busiest node by more than this. */
const HEAVY_LOAD = 3;

/**
 * Creates the answer.
 *
 * @param completed a simulation for each finalist, in their order
 */
export function createBestAnswer(
  { finalists: candidates, ...search }: Search,
  completed: readonly Parameters<typeof buildCompletedSamples>[0][],
  spell: Spelling,
): BestAnswer {
  const [{ plan }] = completed;
  const comparison = compareByRounds(completed.flatMap(buildCompletedSamples), {
    baseline: 'default',
  });
  const [compared] = comparison.graphs;
  const { graph } = compared.conditions;
  const finalists = compared.rows.map((row) => {
    const index = completed.findIndex(({ plan }) => plan.folder === row.folder);
    return { ...candidates[index], ...summarize(row) };
  });
  const withSide = (finalist: BestRow, index: number): BestRow => {
    const favor = findFavoredSide(compared.rows[index].parameterValues);
    return favor ? { ...finalist, parameters: { favor, ...finalist.parameters } } : finalist;
  };
  const picked = pickRows(compared, finalists);
  const picks = mapValues(picked, ({ row }) => row) as Record<Race, BestRow>;
  const isAtBound = (race: string) =>
    (1 - PRECISION) * picks[race as Race].rounds < (search.lowerBound ?? 0);
  const unresolved = Object.entries(search.unresolved).map(([race, count]) => [
    race,
    isAtBound(race) ? 0 : count,
  ]);
  const data = {
    graph,
    seed: plan.seed,
    ...picks,
    finalists,
    ...search,
    unresolved: Object.fromEntries(unresolved) as Search['unresolved'],
  };
  const disputed = finalists.filter((_, index) => compared.rows[index].objection);
  // The winner of a race has removed candidates that the table lacks, so no other row can take its place.
  const isDecided = (race: Race) =>
    !disputed.some((row) => row === picks[race] || row.won?.includes(race));
  const isConclusive = isDecided('best');
  const reservations = listReservations(comparison);
  const rivals = finalists.filter((row) => !disputed.includes(row));
  const samples = compared.rows.map(({ sample }) => sample);
  const conclusions = [
    ...(isConclusive ? conclude(data, picked, rivals, samples, isDecided) : withholdWinner(graph)),
    ...reservations.flatMap((reservation) => restrictWinner(reservation, picks.best)),
  ];
  const table = shorten(rankingTables(comparison)[0], finalists.map(withSide), spell);
  const notes = [
    ...reservations,
    ...context(
      'compare',
      disputed.length > 0 && 'For other outcomes, and for limits, use "gossip compare".',
    ),
    ...context(
      'knows',
      isConclusive &&
        picked.best.ties.some((row) => isDefault(picks.best) || row.knows !== picks.best.knows) &&
        'Of rows that tie, the pick is default, or else the one whose nodes must know the least.',
    ),
    ...listWarnings(comparison, plan),
    ...describeSearch(data, isConclusive, plan.spec.runningFor),
  ];
  return { ...createAnswer(conclusions, () => ({ tables: [table], notes }), spell), ...data };
}

function withholdWinner(graph: string): Conclusion[] {
  const text = `On ${graph}, these runs do not show which algorithm is fastest.`;
  return withPrecedence('answer', findings('best', text));
}

/** Places a conclusion of the ranking behind the winner. What is wrong with the winner matters more than with a row that lost. */
function restrictWinner(reservation: Conclusion, best: BestRow): Conclusion[] {
  const { id, about } = reservation;
  if (id === 'timetable') return best.knows === KNOWLEDGE_LEVELS.at(-1) ? [reservation] : [];
  const missesNodes = (best.reached ?? 1) < 1 - MISS_TOLERANCE;
  if (id === 'wrong-mean' || (missesNodes && (id === 'reach' || about === 'reached')))
    return withPrecedence('restriction', [reservation]);
  return withPrecedence('failure', [reservation]);
}

function summarize(row: ComparedRow): Omit<BestRow, keyof Finalist> {
  const { folder, knows, interval, maxLoad, reached, contrast } = row;
  const speedUp = contrast && { ratio: contrast.ratio, interval: contrast.interval };
  return {
    folder,
    knows: knows!,
    rounds: row.lowerBound!,
    interval,
    unfinished: countStoppedAtLimit(row),
    maxLoad,
    reached,
    speedUp: row.isBaseline ? { ratio: 1, interval: null } : speedUp,
  };
}

/** Names each row by its settings, one on each of the cell's `lines`. Only speed-ups keep their intervals. */
function shorten(ranking: Table, finalists: readonly BestRow[], spell: Spelling): Table {
  const { columns, rows } = selectColumns(ranking, ({ id }) => COLUMNS.includes(id));
  return {
    title: '',
    columns: columns.map((column) =>
      column.id === 'rounds' ? { ...column, hint: undefined } : column,
    ),
    rows: rows.map(([, rounds, ...others], index) => {
      const settings = Object.entries(toParameterSettings(finalists[index]));
      const lines = [
        finalists[index].algorithm,
        ...settings.map(([name, value]) => spell({ [name]: value })),
      ];
      return [
        { ...textCell(lines.join(' ')), lines },
        { ...rounds, text: rounds.lines[0] },
        ...others,
      ];
    }),
  };
}

/**
 * Returns a sentence about each pick, the best first.
 *
 * @param rivals the rows without an objection
 */
function conclude(
  data: BestData,
  picked: Readonly<Record<Race, RacePick>>,
  rivals: readonly BestRow[],
  samples: readonly Sample[],
  isDecided: (race: Race) => boolean,
): Conclusion[] {
  const { graph, best, bestKnowingNothing, unresolved } = data;

  /** Says how a pick stands, in words that are true beside the table, in which another row may be ahead. */
  function judge(race: Race): string {
    const row = data[race];
    if (row.unfinished > 0) return 'no finalist finished all its runs';
    const isBehind = rivals.some(
      (rival) =>
        isInPool(race, rival, rival.knows) && rival.unfinished > 0 && rival.rounds < row.rounds,
    );
    const among = isBehind ? ' among those that always finished' : '';
    const { ties } = picked[race];
    if (ties.length > 0)
      return `the pick${among} is ${nameOf(row)}, which ties with ${listText(ties.map(nameOf))}`;
    if (isDefault(row)) return `no candidate beat default${among}`;
    return `${nameOf(row)} is ${unresolved[race] > 0 ? 'the fastest found' : 'fastest'}${among}`;
  }

  function claim(race: Race): string {
    const row = data[race];
    if (row.unfinished > 0) return judge(race);
    const ratio = !isDefault(row) && row.speedUp && `${row.speedUp.ratio.toFixed(2)} times as fast`;
    const numbers =
      race === 'best'
        ? [`${formatValue(row.rounds)} rounds`, ratio && `${ratio} as default`]
        : [ratio];
    return `${[judge(race), numbers.filter(Boolean).join(', ')].filter(Boolean).join(': ')}${doubt(row)}`;
  }

  const describe = (race: Race, opening: string) =>
    data[race] !== best && isDecided(race) && `${opening}, ${claim(race)}.`;
  const clauses = [`On ${graph}, ${claim('best')}`, `On ${graph}, ${judge('best')}${doubt(best)}`];
  if (best.unfinished === 0) clauses.push(`On ${graph}, the pick is ${nameOf(best)}${doubt(best)}`);
  const [text, ...briefs] = withScope(clauses, samples);
  const [first] = findings('best', text);
  return [
    { ...first, briefs, precedence: 'answer' },
    ...withPrecedence(
      'difference',
      findings(
        'best',
        bestKnowingNothing === best &&
          !isDefault(best) &&
          `With ${nameOf(best)}, nodes need no knowledge of the graph.`,
        describe('bestKnowingNothing', 'If nodes know nothing of the graph'),
        describe('bestOriginal', "Of the original's 28 algorithms"),
      ),
    ),
  ];
}

function doubt({ speedUp }: BestRow): string {
  return (speedUp?.interval?.low ?? Infinity) <= 1 ? ', which may be chance' : '';
}

function describeSearch(data: BestData, isConclusive: boolean, runningFor = 0) {
  const { best, finalists, candidates, repetitions, unresolved, lowerBound } = data;
  const runs = candidates.reduce((sum, candidate) => sum + candidate.runs, 0);
  const trials = `${formatCount(runs, 'trial run')} of ${formatCount(candidates.length, 'candidate')}`;
  const cluster =
    runningFor > 0
      ? `in a cluster that has run for ${formatCount(runningFor, 'round')}`
      : 'from a cold start';
  const faster = `${100 * PRECISION} % faster`;
  const open = unresolved.best || unresolved.bestKnowingNothing + unresolved.bestOriginal;
  const load = (best.maxLoad ?? 0) / finalists.find(isDefault)!.maxLoad!;
  return [
    ...warnings(
      'load',
      load > HEAVY_LOAD &&
        `With ${nameOf(best)}, the busiest node has ${load.toFixed(1)} times as many exchanges per round as with default.`,
    ),
    ...context(
      'knows',
      isConclusive &&
        best.knows !== 'nothing' &&
        `With ${nameOf(best)}, each node must know ${best.knows}.`,
    ),
    ...context(
      'bound',
      // Rounding up would overstate the bound.
      lowerBound !== null &&
        `From these starts, no algorithm can average fewer than ${(Math.floor(100 * lowerBound) / 100).toFixed(2)} rounds.`,
    ),
    ...context(
      'trials',
      `${isConclusive && best.unfinished === 0 ? `${trials} found none ${faster} than all of these. ` : ''}The table is from ${repetitions} new runs each, ${cluster}.`,
    ),
    ...warnings(
      'budget',
      open > 0 &&
        msg`The budget ran out while ${formatCount(open, 'candidate')} could still be ${faster} than the fastest found: raise ${setting('effort')}.`,
    ),
  ];
}
