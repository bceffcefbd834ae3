/**
 * Presents a ranking as tables and conclusions: one table for each set of conditions, and one for each series of
 * graphs.
 */
import type { Message } from '../../../base/errors/index.ts';
import { MIN_VALUES_FOR_INTERVAL } from '../../../base/statistics/index.ts';
import { OUTCOME } from '../../../simulation/record/outcomes.ts';
import {
  about,
  type ColumnSpec,
  createTable,
  explanations,
  findings,
  type Note,
  type Table,
  warnings,
} from '../../answer/answer.ts';
import {
  EMPTY_CELL,
  formatApproximateCount,
  formatValue,
  listText,
  numberCell,
  PLAIN,
  percentText,
  rankText,
  SAME_RUNS,
  textCell,
  uncapitalized,
} from '../../answer/format.ts';
import type { ComparedGraph, ComparedRow } from '../compared-graph.ts';
import { type ComparedSeries, DIFFERENCE_LEVEL, type SeriesRow } from '../compared-series.ts';
import type { Comparison } from '../comparison.ts';
import { createNames, type Names } from '../distinguish/names.ts';
import { kindOf } from '../kinds/index.ts';
import {
  defaultStatistic,
  type Statistic,
  statisticName,
  superlativePhrases,
} from '../statistic.ts';
import { deliveredShare, hasRumors } from '../summarize.ts';
import { objectionSentences } from '../support/texts.ts';
import { probabilityCell, reachText } from './rounds.ts';
import { RUNS_COLUMN, wordingOf } from './rows.ts';
import type { RankedRow } from './wording.ts';

/** If there are more tables than this and some form a series of graphs, the conclusions describe only the series. */
const MAX_DESCRIBED_TABLES = 3;
/**
 * If there are more slowdowns (ratios of rounds with and without faults) than this, they appear only in the JSON
 * output.
 */
const MAX_SLOWDOWNS = 6;

/** Returns the rows of a table, each with the table's conditions attached. */
export function rowsIn({ rows, conditions }: ComparedGraph): RankedRow[] {
  return rows.map((row) => ({ ...row, conditions }));
}

/** Returns the statistic that a table is ranked by. */
export function rankedStatistic({ rankedBy }: ComparedGraph): Statistic {
  return defaultStatistic(OUTCOME[rankedBy]);
}

/** The baseline's cell in a column of ratios. Its ratio to itself is always 1. */
export const BASELINE_CELL = textCell('1', [], 1);

/** Returns the tables of a ranking: first one per series of graphs, then one per graph. */
export function rankingTables(comparison: Comparison, names = createNames(comparison)): Table[] {
  const { graphs, series, baseline } = comparison;
  const [first] = graphs[0].rows;
  const wording = wordingOf(first);
  const { rowSubject } = kindOf(first);
  const name: ColumnSpec<ComparedRow | SeriesRow> = {
    id: rowSubject,
    label: rowSubject,
    type: 'name',
    priority: 1,
    cell: names.rowCell,
  };
  const rank = (by: Statistic): ColumnSpec<ComparedRow | SeriesRow> => ({
    id: 'rank',
    label: 'rank',
    type: 'number',
    priority: 1,
    definition: `rank: the range that contains the true rank by ${by.label} with 95 % confidence; 1 is the best.`,
    cell: ({ ranks }) => textCell(rankText(ranks), [], ranks?.first ?? null),
  });
  const speedUp = (by: Statistic) =>
    ({
      id: 'speed_up',
      label: 'speed-up',
      hint: '95 % CI',
      type: 'number',
      priority: 1,
      definition: `speed-up: ${by.label} of ${baseline} divided by the row's value. Intervals are corrected for multiple comparisons (Bonferroni).`,
    }) as const;

  function createSeriesTable(over: ComparedSeries): Table {
    const by = rankedStatistic(graphs[over.graphs[0]]);
    const end = (id: 'min' | 'max', side: 'low' | 'high'): ColumnSpec<SeriesRow> => ({
      id,
      label: id,
      type: 'number',
      priority: 1,
      definition:
        'In a table for several graphs, the speed-up is the geometric mean of the per-graph speed-ups; min and max are the lowest and highest of them.',
      cell: ({ range }) => numberCell(range[side]),
    });
    const columns: ColumnSpec<SeriesRow>[] = [
      rank(by),
      name,
      {
        ...speedUp(by),
        cell: ({ isBaseline, ratio, interval }) =>
          isBaseline ? BASELINE_CELL : numberCell(ratio, PLAIN, interval),
      },
      {
        id: 'p_adjusted',
        label: 'p',
        type: 'number',
        priority: 2,
        cell: (row) => probabilityCell(row.probability),
      },
      end('min', 'low'),
      end('max', 'high'),
      {
        id: 'graphs_differ',
        label: 'graphs differ',
        type: 'text',
        priority: 4,
        definition: `graphs differ: whether speed-ups differ significantly between graphs (Welch's analysis of variance, ${100 * DIFFERENCE_LEVEL} % level).`,
        cell: ({ isHeterogeneous }) =>
          isHeterogeneous === null ? EMPTY_CELL : textCell(isHeterogeneous ? 'yes' : 'no'),
      },
      ...wording.needsColumns,
    ];
    return createTable(names.seriesName(over), columns, over.rows);
  }

  function createGraphTable(graph: ComparedGraph, index: number): Table {
    const rows = rowsIn(graph);
    const by = rankedStatistic(graph);
    const ratios: ColumnSpec<RankedRow> = {
      ...speedUp(by),
      cell({ isBaseline, contrast, objection }) {
        if (isBaseline && !objection) return BASELINE_CELL;
        if (contrast === null) return EMPTY_CELL;
        return contrast.isSame
          ? textCell(SAME_RUNS, [], 1)
          : numberCell(contrast.ratio, PLAIN, contrast.interval);
      },
    };
    const columns: ColumnSpec<RankedRow>[] = [
      ...(rows.some(({ ranks }) => ranks !== null) ? [rank(by)] : []),
      name,
      ...(new Set(graphs.flatMap((table) => table.rows.map(({ runs }) => runs))).size > 1
        ? [RUNS_COLUMN]
        : []),
      ...wording.columns(rows),
      ...(rows.some(({ contrast }) => contrast !== null) ? [ratios] : []),
      // If nodes can lose interest in a rumor, rows are not ranked by rounds.
      ...(hasRumors(graph) ? [] : [...wording.rankingColumns, ...wording.needsColumns]).filter(
        ({ cell }) => rows.some((row) => cell(row).value !== null),
      ),
    ];
    return createTable(names.graphName(index), columns, rows);
  }

  return [...series.map(createSeriesTable), ...graphs.map(createGraphTable)];
}

/** Returns sentences that name the rows excluded from the rankings, with the reasons. */
export function rankingObjections(
  comparison: Pick<Comparison, 'graphs'>,
  names = createNames(comparison),
): Message[] {
  return objectionSentences(
    'No conclusion',
    namedRows(comparison, names, ({ objection }) => objection),
  );
}

/** Returns the rows of all tables that pass `isWanted`, with names that are unique across tables. */
export function namedRows(
  { graphs }: Pick<Comparison, 'graphs'>,
  { rowName, graphName }: Names,
  isWanted: (row: ComparedRow) => unknown,
) {
  return graphs.flatMap((graph, index) =>
    graph.rows.filter(isWanted).map((row) => ({
      name: `${rowName(row)}${graphs.length > 1 ? ` on ${graphName(index)}` : ''}`,
      objection: row.objection,
    })),
  );
}

/**
 * Returns the conclusions of a ranking. Conclusions about each series of graphs come first. Conclusions about
 * individual tables follow if there are only a few tables.
 */
export function rankingConclusions(comparison: Comparison, names: Names): Note[] {
  const { graphs, series, trend } = comparison;
  const isInTrend = trendNamesLeaders(comparison);
  const over = series.flatMap((graphSeries) =>
    seriesConclusions(graphSeries, comparison, names, isInTrend),
  );
  const common = series.length === 0 && !isInTrend ? findCommonLeader(graphs, names) : null;
  const isStated = isInTrend || common?.isEverywhere === true;
  const isFew = graphs.length <= MAX_DESCRIBED_TABLES || series.length === 0;
  const isMerged = graphs.length > 1 && graphs.every(({ rows }) => rows.length === 1);
  const tables =
    isFew && !isMerged
      ? graphs.flatMap((_, index) => tableConclusions(comparison, index, names, isStated) ?? [])
      : [];
  const slowdowns = isFew && !trend ? slowdownConclusions(comparison, names) : [];
  return [
    ...over,
    ...findings('leader', common?.text),
    ...tables.flatMap(({ leads }) => leads),
    ...mergeRemarks(tables, graphs.length),
    ...slowdowns,
  ];
}

/** Checks whether the findings of the trend already say which row of each table is the best. */
function trendNamesLeaders({ graphs, trend }: Comparison): boolean {
  if (trend === undefined || trend.findings.length === 0) return false;
  const { by, statistic } = trend;
  // A trend does not rank the values on a numeric axis, but a table that has them as rows does.
  if (by?.role === 'compared' && by.isNumeric) return false;
  return graphs.every((table) => rankedStatistic(table).name === statistic.name);
}

/** The conclusions about one table. */
interface TableConclusions {
  readonly place: string;
  /** Sentences that name the table. */
  readonly leads: readonly Note[];
  /** Sentences that do not name the table. */
  readonly remarks: readonly Note[];
}

/** Returns the remarks about all tables. Each is made once, and names the tables for which it holds. */
function mergeRemarks(tables: readonly TableConclusions[], tableCount: number): Note[] {
  if (tableCount === 1) return tables.flatMap(({ remarks }) => remarks);
  const all = tables.flatMap(({ place, remarks }) => remarks.map((note) => ({ note, place })));
  return [...Map.groupBy(all, ({ note }) => note.text).values()].map((same) => {
    const [{ note }] = same;
    const where =
      same.length === tableCount
        ? 'In each table'
        : `On ${same.map(({ place }) => place).join(' and on ')}`;
    return { ...note, text: `${where}, ${uncapitalized(note.text)}` };
  });
}

function slowdownConclusions({ graphs, slowdowns = [] }: Comparison, { rowName }: Names): Note[] {
  if (slowdowns.length === 0 || slowdowns.length > MAX_SLOWDOWNS) return [];
  // Name the graphs after the fault-free tables only. A name lists the settings in which tables differ, so it would
  // otherwise include "loss 0", which is confusing in a sentence about runs with loss.
  const controls = graphs.filter(({ conditions }) => conditions.fields.faults === undefined);
  const { graphName } = createNames({ graphs: controls });
  return findings(
    'slowdown',
    ...slowdowns.map(
      (row) =>
        `On ${graphName(controls.indexOf(graphs[row.graph]))}, ${rowName({ ...row, graph: undefined })} takes ${formatValue(row.ratio, PLAIN, row.interval)} times as many rounds with ${row.faults} as without faults.`,
    ),
  );
}

/**
 * Names the row that is the sole winner in the largest number of tables. Applies only if there are more than two
 * tables, because the headline then has no room for a sentence about each table.
 */
function findCommonLeader(graphs: readonly ComparedGraph[], { rowName }: Names) {
  const leaders = graphs.flatMap(({ rows, fastest, rankedBy }) =>
    rows.length > 1 && fastest.length === 1 && rankedBy === graphs[0].rankedBy
      ? rowName(rows[fastest[0]])
      : [],
  );
  const [wins = []] = [...Map.groupBy(leaders, (name) => name).values()].sort(
    (a, b) => b.length - a.length,
  );
  if (graphs.length <= 2 || wins.length <= 1) return null;
  const isEverywhere = wins.length === graphs.length;
  const share = isEverywhere ? 'all' : `${wins.length} of the`;
  const [is] = superlativePhrases(rankedStatistic(graphs[0]));
  return {
    isEverywhere,
    text: `In ${share} ${graphs.length} tables, ${wins[0]} ${is} among the ranked rows.`,
  };
}

/**
 * Returns the conclusions about one table, or null if there is an objection to each of its rows.
 *
 * @param isStated whether another sentence names the best rows. They are then named again only to add a caveat.
 */
function tableConclusions(
  { graphs, baseline }: Comparison,
  index: number,
  names: Names,
  isStated: boolean,
): TableConclusions | null {
  const whole = graphs[index];
  // Rows with an objection come last, so removing them does not change the indices of the other rows.
  const rows = rowsIn(whole).filter(({ objection }) => !objection);
  if (rows.length === 0) return null;
  const table = { ...whole, rows };
  const wording = wordingOf(rows[0]);
  const isPart = rows.length > 1 && rows.length < whole.rows.length;
  const place = `${names.graphName(index)}${isPart ? ', among the remaining rows' : ''}`;
  const isAlone = graphs.length === 1 && whole.rows.length === 1;
  if (rows.length === 1) {
    const leads = wording.describeRow(rows[0], place, names.rowName(rows[0]), isAlone);
    return { place, leads, remarks: [] };
  }
  if (hasRumors(table)) {
    const [lead, ...remarks] = reachConclusions(rows, place, names);
    return { place, leads: about('residue', [lead]), remarks };
  }

  const by = rankedStatistic(table);
  const rankedEstimate = ({ estimates }: ComparedRow) =>
    estimates[statisticName({ name: table.rankedBy })];
  // Runs that failed to detect some crashes still have a detection time and a rank. The sentence then says what share
  // of the crashes they detected.
  const meanIn = (row: ComparedRow) => {
    const { value = null, partial } = rankedEstimate(row) ?? {};
    const isWhole = by.missing?.policy !== 'censored' && partial?.runs === row.runs;
    return partial === undefined ? value : isWhole ? partial.value : null;
  };
  if (meanIn(rows[0]) === null) {
    const text = `On ${place}, nothing is ranked: in each row, some runs ${by.missing?.reason ?? 'have no value'}.`;
    return { place, leads: findings('leader', text), remarks: wording.tradeOffs(table, [], names) };
  }
  const { fastest, runsForDifference } = table;
  const leaders = fastest.length === 0 ? [rows[0]] : fastest.map((at) => rows[at]);
  const [first] = leaders;
  const runs = Math.min(...leaders.map((row) => row.runs));
  const isAmong = rows.some((row) =>
    fastest.length > 0 ? row.ranks === null : meanIn(row) === null,
  );
  const among = `among the rows with ${fastest.length > 0 ? `at least ${MIN_VALUES_FOR_INTERVAL} runs and a value in each run` : 'a value in each run'}, `;
  const ends = [...new Set([first, leaders.at(-1)!].map((row) => formatValue(meanIn(row)!, by)))];
  const per = by.kind === 'rate' ? ` ${by.unit}` : '';
  const [is, may] = superlativePhrases(by);
  const value =
    by.dimension === 'rounds'
      ? `${ends.join(' to ')} rounds`
      : `${by.name === 'mean_ms' ? 'a mean time of ' : ''}${ends.join(' to ')}${per}`;
  const ratio = first.contrast && formatValue(first.contrast.ratio, PLAIN, first.contrast.interval);
  const verdict =
    leaders.length === rows.length && is === 'is fastest'
      ? `${listText(leaders.map(names.rowName))} do not differ significantly in speed over ${runs} runs: ${value}`
      : leaders.length > 1
        ? `${listText(leaders.map(names.rowName))} may each ${may}: ${value}, with no significant difference in ${runs} runs`
        : fastest.length === 0
          ? `${names.rowName(first)} ${is} in these runs, which are too few for a significance test: ${value}`
          : `${names.rowName(first)} ${is}: ${value}${ratio ? `, ${ratio} times as fast as ${baseline}` : ''}`;
  const caveat = wording.qualify(leaders, by, names);
  const leads = findings(
    'leader',
    (!isStated || caveat !== '') && `On ${place}, ${isAmong ? among : ''}${verdict}${caveat}.`,
  );
  const remarks = [
    // A finding would seem to cover the rows that were left out.
    ...wording
      .tradeOffs(table, leaders, names)
      .filter(({ level }) => !isPart || level === 'warning'),
    ...explanations(
      'power',
      runsForDifference !== null &&
        (runsForDifference <= runs
          ? 'These runs are enough to detect a difference of 5 %.'
          : `Detecting a difference of 5 % takes ${formatApproximateCount(runsForDifference)} runs per row.`),
    ),
  ];
  return { place, leads: about(by.name, leads), remarks };
}

/** States which row reaches the most nodes, and which row sends the fewest messages. */
function reachConclusions(rows: readonly RankedRow[], place: string, { rowName }: Names): Note[] {
  const [first] = rows;
  const cheapest = rows.reduce((best, row) =>
    (row.messages ?? Infinity) < (best.messages ?? Infinity) ? row : best,
  );
  return findings(
    'reach',
    `On ${place}, ${rowName(first)} reaches ${reachText(first)}.`,
    cheapest === first
      ? 'No other row reaches more nodes or sends fewer messages.'
      : `The fewest messages are sent by ${rowName(cheapest)}: it reaches ${reachText(cheapest)}.`,
  );
}

function seriesConclusions(
  series: ComparedSeries,
  comparison: Comparison,
  names: Names,
  isStated: boolean,
): Note[] {
  const {
    rows: [first],
    graphs,
  } = series;
  const name = names.rowName(first);
  const tables = graphs.map((index) => comparison.graphs[index]);
  const minDelivered = Math.min(
    1,
    ...tables.flatMap(({ rows }) => rows.filter((row) => row.name === name).map(deliveredShare)),
  );
  const rivals = (first.ranks?.last ?? 1) - 1;
  const range = `${formatValue(first.range.low)} to ${formatValue(first.range.high)} times as fast as ${comparison.baseline}`;
  const further =
    graphs.length < MIN_VALUES_FOR_INTERVAL
      ? `; ${graphs.length} graphs are too few to generalize to other graphs`
      : first.interval &&
        `; the estimated speed-up on similar graphs is ${formatValue(first.ratio, PLAIN, first.interval)}`;
  const lead = [
    `Over ${names.seriesName(series)}, ${name} ${superlativePhrases(rankedStatistic(tables[0]))[0]}`,
    rivals > 0 &&
      ` (${rivals} ${rivals === 1 ? 'other is' : 'others are'} not significantly slower)`,
    !first.isBaseline && `: ${range}${further ?? ''}`,
    minDelivered < 1 && `, but on one graph, it delivered only ${percentText(minDelivered)}`,
  ];
  return findings(
    'series',
    (!isStated || minDelivered < 1) && `${lead.filter(Boolean).join('')}.`,
    !first.isBaseline && first.isHeterogeneous && 'The speed-up depends on the graph.',
  );
}

/** Returns notes on the limitations of the ranks and speed-ups in a ranking. */
export function rankingNotes({ graphs, series, baseline }: Comparison, names: Names): Note[] {
  const notesPerTable = graphs.flatMap(({ rows }, index) => {
    const place = names.graphName(index);
    const about = (predicate: (row: ComparedRow) => unknown, text: string) => {
      const matching = rows.filter(predicate);
      return matching.length > 0 && `${place}: ${listText(matching.map(names.rowName))}: ${text}`;
    };
    const isAlone = rows.length === 1 || hasRumors({ rows });
    return [
      ...warnings(
        'unranked',
        !isAlone &&
          about(
            ({ estimates }) => estimates.rounds?.unfinished,
            'some runs did not converge, so there is no speed-up and no rank.',
          ),
        about(
          ({ contrast }) => contrast?.means && !contrast.isSame && contrast.probability === null,
          'no confidence interval and no p-value, because the runs vary too little or too much.',
        ),
        !isAlone &&
          !rows.some(({ isBaseline }) => isBaseline) &&
          `${place}: there are no speed-ups, because ${baseline} has no runs under these conditions.`,
      ),
      ...explanations(
        'pairs',
        about(
          ({ contrast }) => contrast?.means && contrast.pairs === null,
          `runs are compared with those of ${baseline} by Welch's t-test instead of a paired test, since fewer than ${MIN_VALUES_FOR_INTERVAL} pairs of runs are known to use the same random numbers.`,
        ),
        about(({ contrast }) => contrast?.isSame, `runs are identical to those of ${baseline}.`),
      ),
    ];
  });
  return [
    ...notesPerTable,
    ...warnings(
      'series',
      series.length > 0 &&
        `Intervals for results across graphs need at least ${MIN_VALUES_FOR_INTERVAL} graphs, and assume that the graphs are a random sample.`,
    ),
  ];
}
