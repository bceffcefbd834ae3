/** Words the result of `gossip best`. */
import { msg, type Spelling, setting } from '../../base/errors/index.ts';
import { formatCount } from '../../base/text/index.ts';
import { isIncludedInAll } from '../../model/strategies/algorithms.ts';
import type { Knowledge } from '../../model/strategies/describe-strategy.ts';
import {
  type Answer,
  context,
  createAnswer,
  type DraftNote,
  findings,
  selectColumns,
  type Table,
  warnings,
} from '../answer/answer.ts';
import { formatValue, textCell } from '../answer/format.ts';
import { rankingObjections, rankingTables, rowsIn } from '../compare/answers/ranking.ts';
import { ROUNDS_WORDING, warnOfDisconnection } from '../compare/answers/rounds.ts';
import { type ComparedRow, rankedStatistic } from '../compare/compared-graph.ts';
import { type Comparison, compareByRounds } from '../compare/comparison.ts';
import { createNames } from '../compare/distinguish/names.ts';
import { countStoppedAtLimit } from '../compare/ends.ts';
import { buildCompletedSamples } from '../compare/samples.ts';
import { isDefault, nameOf, rateKnowledge, toParameterSettings } from './candidates.ts';
import type { BestAnswer, BestRow, Finalist, Race, Search } from './public.ts';
import { PRECISION, pickLeader, TIE } from './race.ts';
import { describeRunningCluster } from './running-sentence.ts';

type BestData = Omit<BestAnswer, keyof Answer>;

const COLUMNS = ['algorithm', 'rounds', 'max_load', 'speed_up'];
/** The answer warns if the winner multiplies the load of the busiest node by more than this. */
const HEAVY_LOAD = 3;

/** The rows among which each race's pick is the best. */
const POOLS: Readonly<Record<Race, (row: BestRow) => boolean>> = {
  best: () => true,
  bestKnowingNothing: ({ knows }) => knows === 'nothing',
  bestOriginal: ({ algorithm }) => isIncludedInAll(algorithm, false),
};

/**
 * Creates the answer. The new runs decide among the finalists, so that the answer agrees with its table.
 *
 * @param completed a simulation for each finalist, in their order
 */
export function createBestAnswer(
  { finalists: candidates, ...search }: Search,
  completed: readonly Parameters<typeof buildCompletedSamples>[0][],
  spell: Spelling,
): BestAnswer {
  const comparison = compareByRounds(completed.flatMap(buildCompletedSamples), {
    baseline: 'default',
  });
  const [
    {
      rows,
      conditions: { graph },
    },
  ] = comparison.graphs;
  const finalists = rows.map((row) => {
    const index = completed.findIndex(({ plan }) => plan.folder === row.folder);
    return { ...candidates[index], ...summarize(row) };
  });
  const { unfinished } = finalists.find(isDefault)!;
  const standings = finalists
    .filter((row) => row.unfinished <= unfinished)
    .map((row) => ({ row, mean: row.rounds, level: rateKnowledge(row, row.knows as Knowledge) }))
    .sort((a, b) => a.mean - b.mean);
  function pick(race: Race): BestRow {
    const pool = standings.filter(({ row }) => POOLS[race](row));
    const finished = pool.filter(({ row }) => row.unfinished === 0);
    return pickLeader(finished.length > 0 ? finished : pool).row;
  }
  const picks = {
    best: pick('best'),
    bestKnowingNothing: pick('bestKnowingNothing'),
    bestOriginal: pick('bestOriginal'),
  };
  const isAtBound = (race: string) =>
    (1 - PRECISION) * picks[race as Race].rounds < (search.lowerBound ?? 0);
  const unresolved = Object.entries(search.unresolved).map(([race, count]) => [
    race,
    isAtBound(race) ? 0 : count,
  ]);
  const data = {
    graph,
    seed: completed[0].plan.seed,
    ...picks,
    finalists,
    ...search,
    unresolved: Object.fromEntries(unresolved) as Search['unresolved'],
  };
  const objections = rankingObjections(comparison);
  const running =
    objections.length > 0
      ? []
      : describeRunningCluster(picks.best, finalists, completed[0].plan.spec.start);
  // A wrong result comes first, and then a gain that does not last.
  const restrictions = [
    ...warnOfDisconnection(rowsIn(comparison.graphs[0])),
    ...running.filter(({ isEssential }) => isEssential),
  ];
  const conclusions =
    objections.length > 0
      ? findings('best', `On ${graph}, these runs do not show which algorithm is fastest.`)
      : conclude(data).toSpliced(1, 0, ...restrictions);
  const table = shorten(rankingTables(comparison)[0], finalists, spell);
  const notes = [
    ...objections,
    ...context(
      'compare',
      objections.length > 0 && 'For other outcomes, and for limits, use "gossip compare".',
    ),
    ...listWarnings(comparison, completed[0].plan.spec.runningFor),
    ...running.filter(({ isEssential }) => !isEssential),
    ...describeSearch(data, objections.length === 0),
  ];
  return { ...createAnswer(conclusions, [table], notes, spell), ...data };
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

/** Returns a sentence about each pick. The first two are the headline. */
function conclude(data: BestData): DraftNote[] {
  const { graph, best, bestKnowingNothing, bestOriginal, finalists, unresolved } = data;

  function claim(race: Race): string {
    const row = data[race];
    if (row.unfinished > 0) return 'no finalist finished all its runs.';
    const lower = finalists.filter((rival) => POOLS[race](rival) && rival.rounds < row.rounds);
    const margin = lower.some(({ unfinished }) => unfinished === 0)
      ? `${isDefault(row) ? ' by more than' : ', to within'} ${100 * TIE} %`
      : '';
    const among = lower.some(({ unfinished }) => unfinished > 0)
      ? ' among those that always finished'
      : '';
    const verdict = isDefault(row)
      ? `no candidate beat default${among}`
      : `${nameOf(row)} is ${unresolved[race] > 0 ? 'the fastest found' : 'fastest'}${among}`;
    const doubt = (row.speedUp?.interval?.low ?? Infinity) <= 1 ? ', which may be chance' : '';
    const ratio = !isDefault(row) && row.speedUp && `${row.speedUp.ratio.toFixed(2)} times as fast`;
    const numbers =
      race === 'best'
        ? [`${formatValue(row.rounds)} rounds`, ratio && `${ratio} as default`]
        : [ratio];
    return `${[verdict + margin, numbers.filter(Boolean).join(', ')].filter(Boolean).join(': ')}${doubt}.`;
  }

  return findings(
    'best',
    `On ${graph}, ${claim('best')}`,
    bestKnowingNothing === best
      ? !isDefault(best) && 'Its nodes need no knowledge of the graph.'
      : `If nodes know nothing of the graph, ${claim('bestKnowingNothing')}`,
    bestOriginal !== best && `Of the original's 28 algorithms, ${claim('bestOriginal')}`,
  );
}

/** Returns the warnings of the ranking, except the one about random start values, which are the default here. */
function listWarnings(comparison: Comparison, runningFor?: number) {
  const [table] = comparison.graphs;
  // Candidates with state have raced after these rounds, even if none of them is in the table.
  const rows = rowsIn(table).map((row) => ({ ...row, earlierRounds: runningFor || undefined }));
  const { caveats, notes, tableNotes } = ROUNDS_WORDING;
  return [
    ...warnings('parts', ...createNames(comparison).connections),
    ...caveats(rows),
    ...notes(rows, [rankedStatistic(table)]),
    ...tableNotes(rows, []),
  ].filter(({ level, id }) => level === 'warning' && id !== 'random-start');
}

function describeSearch(data: BestData, isConclusive: boolean) {
  const { best, finalists, candidates, repetitions, unresolved, lowerBound } = data;
  const runs = candidates.reduce((sum, candidate) => sum + candidate.runs, 0);
  const trials = `${formatCount(runs, 'trial run')} of ${formatCount(candidates.length, 'candidate')}`;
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
      `${isConclusive ? `${trials} found none ${faster} than all of these. ` : ''}The table is from ${repetitions} new runs each.`,
    ),
    ...warnings(
      'budget',
      open > 0 &&
        msg`The budget ran out while ${formatCount(open, 'candidate')} could still be ${faster} than the fastest found: raise ${setting('effort')}.`,
    ),
  ];
}
