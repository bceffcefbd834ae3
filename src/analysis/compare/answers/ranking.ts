/**
 * Presents a ranking as tables and conclusions: one table for each set of conditions, and one for each series of
 * graphs.
 */
import { MIN_VALUES_FOR_INTERVAL } from '../../../base/statistics/index.ts';
import {
  type ColumnSpec,
  type Conclusion,
  context,
  createTable,
  type DraftNote,
  explanations,
  findings,
  type Table,
  warnings,
  withPrecedence,
} from '../../answer/answer.ts';
import {
  EMPTY_CELL,
  formatApproximateCount,
  formatValue,
  listText,
  numberCell,
  PLAIN,
  rankText,
  SAME_RUNS,
  textCell,
} from '../../answer/format.ts';
import { combinationKey, isEpidemicRow } from '../data/combination.ts';
import { kindOf } from '../data/kinds/index.ts';
import type { Statistic } from '../data/statistic.ts';
import {
  type ComparedGraph,
  type ComparedRow,
  rankedStatistic,
} from '../questions/compared-graph.ts';
import {
  type ComparedSeries,
  DIFFERENCE_LEVEL,
  type SeriesRow,
} from '../questions/compared-series.ts';
import type { Comparison } from '../questions/comparison.ts';
import { MAX_LISTED } from '../questions/findings/leads.ts';
import { objectionNotes } from '../questions/findings/texts.ts';
import { createNames, type Names } from '../questions/names.ts';
import { hasRumors } from '../questions/summarize.ts';
import type { RankedRow } from './presentation.ts';
import { probabilityCell } from './rounds.ts';
import { presentationOf, RUNS_COLUMN } from './rows.ts';
import { concludeRanking } from './tables.ts';

/** If there are more tables than this and some form a series of graphs, single rows and slowdowns get no sentence. */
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

/** The baseline's cell in a column of ratios. Its ratio to itself is always 1. */
export const BASELINE_CELL = textCell('1', [], 1);

/** Returns the tables of a ranking: first one per series of graphs, then one per graph. */
export function rankingTables(comparison: Comparison, names = createNames(comparison)): Table[] {
  const { graphs, series, baseline } = comparison;
  const [first] = graphs[0].rows;
  const presentation = presentationOf(first);
  const { rowSubject } = kindOf(first);
  const name: ColumnSpec<ComparedRow | SeriesRow> = {
    id: rowSubject,
    label: graphs.every(({ rows }) => rows.every(isEpidemicRow)) ? 'protocol' : rowSubject,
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
      ...presentation.needsColumns,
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
      ...presentation.columns(rows),
      ...(rows.some(({ contrast }) => contrast !== null) ? [ratios] : []),
      // If nodes can lose interest in a rumor, rows are not ranked by rounds.
      ...(hasRumors(graph)
        ? []
        : [...presentation.rankingColumns, ...presentation.needsColumns]
      ).filter(({ cell }) => rows.some((row) => cell(row).value !== null)),
    ];
    return createTable(names.graphName(index), columns, rows);
  }

  return [...series.map(createSeriesTable), ...graphs.map(createGraphTable)];
}

/** Returns warnings that name the rows excluded from the rankings, with the reasons. */
export function rankingObjections(
  comparison: Pick<Comparison, 'graphs'>,
  names = createNames(comparison),
): DraftNote[] {
  return objectionNotes(
    'No conclusion',
    namedRows(comparison, names, ({ objection }) => objection),
  );
}

/** Returns the rows of all tables that pass `isWanted`, with names that are unique across tables. */
export function namedRows(
  { graphs }: Pick<Comparison, 'graphs'>,
  { nameRow, graphName }: Names,
  isWanted: (row: ComparedRow) => unknown,
) {
  return graphs.flatMap((graph, index) =>
    graph.rows.filter(isWanted).map((row) => ({
      name: `${nameRow(row).name}${graphs.length > 1 ? ` on ${graphName(index)}` : ''}`,
      objection: row.objection,
    })),
  );
}

/** Returns the conclusions of a ranking: its findings, and what they leave out. */
export function rankingConclusions(comparison: Comparison, names: Names): Conclusion[] {
  const { graphs, series, trend } = comparison;
  const found = concludeRanking(comparison, names);
  const isFew = graphs.length <= MAX_DESCRIBED_TABLES || series.length === 0;
  const isMerged = graphs.length > 1 && graphs.every(({ rows }) => rows.length === 1);
  const described = (isFew && !isMerged ? graphs : []).flatMap((graph, index) => {
    const [row, ...others] = rowsIn(graph);
    if (others.length > 0 || row.objection) return [];
    const isAlone = graphs.length === 1;
    return presentationOf(row).describeRow(
      row,
      names.graphName(index),
      names.rowName(row),
      isAlone,
    );
  });
  const details = [
    ...findings(
      'series',
      series.some(({ rows: [first] }) => !first.isBaseline && first.isHeterogeneous) &&
        'The speed-up depends on the graph.',
    ),
    ...(isFew && !trend ? slowdownConclusions(comparison, names) : []),
  ];
  const first = found.length === 0 ? described : [...found, ...withPrecedence('detail', described)];
  return [...first, ...withPrecedence('detail', details)];
}

function slowdownConclusions(
  { graphs, slowdowns = [] }: Comparison,
  { rowName }: Names,
): DraftNote[] {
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

/** Returns notes on the limitations of the ranks and speed-ups in a ranking. */
export function rankingNotes(comparison: Comparison, names: Names): DraftNote[] {
  const { graphs, series, baseline } = comparison;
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
  const needed = graphs.flatMap(({ runsForDifference }) => runsForDifference ?? []);
  const isEnough = graphs.every(({ rows, runsForDifference }) =>
    rows.every(({ runs }) => runs >= (runsForDifference ?? 0)),
  );
  return [
    ...notesPerTable,
    // With many leaders, the number of runs is the next thing that a reader needs.
    ...(graphs.some(({ fastest }) => fastest.length > MAX_LISTED) ? context : explanations)(
      'power',
      needed.length > 0 &&
        (isEnough
          ? 'These runs are enough to detect a difference of 5 % among the leaders.'
          : `Detecting a difference of 5 % among the leaders takes ${formatApproximateCount(Math.max(...needed))} runs per row.`),
    ),
    ...warnings(
      'series',
      ...series.map((over) => describeLeftOut(comparison, over, names)),
      series.length > 0 &&
        `Intervals for results across graphs need at least ${MIN_VALUES_FOR_INTERVAL} graphs, and assume that the graphs are a random sample.`,
    ),
  ];
}

/** Returns a row for each combination that ran on some graph of a series, but is not part of the series. */
export function listLeftOut({ graphs }: Comparison, series: ComparedSeries): ComparedRow[] {
  const included = new Set(series.rows.map(combinationKey));
  const rows = series.graphs.flatMap((index) => graphs[index].rows);
  return [...Map.groupBy(rows, combinationKey)].flatMap(([key, [row]]) =>
    included.has(key) ? [] : row,
  );
}

/** Returns a sentence that names the rows that a series leaves out, or false if it has all. */
export function describeLeftOut(
  comparison: Comparison,
  series: ComparedSeries,
  { rowName, seriesName }: Names,
): string | false {
  const names = listLeftOut(comparison, series).map((row) =>
    rowName({ ...row, folder: undefined }),
  );
  return (
    names.length > 0 &&
    `The comparison over ${seriesName(series)} leaves out what lacks a speed-up on at least one of them: ${names.join(', ')}.`
  );
}
