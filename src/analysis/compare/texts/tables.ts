import { OUTCOME } from '../../../simulation/record/outcomes.ts';
import { choiceTable } from '../choice/texts.ts';
import type { ComparedGraph, ComparedRow } from '../compared-graph.ts';
import type { SeriesRow } from '../compared-series.ts';
import type { Comparison } from '../comparison.ts';
import type { Sample } from '../samples.ts';
import { hasRumors, outcomeMean, residueOf } from '../summarize.ts';
import { trendTable } from '../trend/texts.ts';
import { byLevels, designIn, levelCell } from '../trend/variables.ts';
import { cutOffCells } from './ends.ts';
import { createNames } from './names.ts';
import { probabilityText, rankText, SAME_RUNS, withInterval } from './numbers.ts';
import { type OutcomeColumn, outcomeColumns } from './outcome-columns.ts';
import { REACHED_ALL, unconvergedText } from './shares.ts';
import type { TextTable } from './text-table.ts';
import { type TimedColumn, timedColumns } from './timed-columns.ts';

interface Column<Row> {
  readonly head: string;
  readonly cell: (row: Row) => string;
  readonly isText?: boolean;
  /** Lowest level of detail that includes the column (default: 3). */
  readonly detail?: Detail;
}

/** Level of detail: 1 has the most important columns, 2 those that fit on a page, 3 all. */
export type Detail = 1 | 2 | 3;

const RANK: Column<SeriesRow | ComparedRow> = {
  head: 'rank',
  cell: ({ ranks }) => rankText(ranks),
  detail: 1,
};
const RUNS: Column<ComparedRow> = { head: 'runs', cell: ({ runs }) => `${runs}` };
const ROUNDS: Column<ComparedRow> = { head: 'rounds (95 % CI)', cell: roundsText, detail: 1 };

/** Returns the tables of a comparison: those of its choice and its trend, and those of its ranking if it shows them. */
export function tablesOf(comparison: Comparison, detail: Detail = 3): TextTable[] {
  const { choice, trend, isRanked, graphs } = comparison;
  const alarms = alarmColumns(comparison);
  const hasNoRivals =
    graphs.length > 1 && graphs.every(({ main, rows }) => main && rows.length === 1);
  return [
    ...(choice === undefined ? [] : [choiceTable(choice)]),
    ...(trend === undefined ? [] : [trendTable(trend, detail === 1)]),
    ...(alarms.length > 0
      ? [jointTable('False alarms per node and hour (95 % CI)', graphs, alarms)]
      : []),
    ...(!isRanked
      ? []
      : hasNoRivals
        ? [jointTable('Under each set of conditions', graphs, rankedColumns(graphs, detail))]
        : rankingTables(comparison, detail)),
  ];
}

/** Returns the columns of false alarms that go with a trend that nobody asked for, since speed is bought with them. */
export function alarmColumns({ trend, choice, isRanked, graphs }: Comparison): TimedColumn[] {
  if (trend === undefined || trend.isAsked || choice !== undefined || isRanked) return [];
  return graphs[0].conditions.isTimed
    ? rankedColumns(graphs, 3).filter(({ name }) => OUTCOME[name].summary?.kind === 'rate')
    : [];
}

/** Returns the rows of all tables in time as one table, in which the settings that differ have columns. */
function jointTable(
  title: string,
  graphs: readonly ComparedGraph[],
  columns: readonly TimedColumn[],
): TextTable {
  const isNetwork = graphs.every(({ conditions }) => conditions.isNetwork);
  const { variables, placed } = designIn(graphs, isNetwork ? 'family' : 'graph');
  const rows = graphs.flatMap((graph) => graph.rows);
  const rowOf = ({ folder, execution, graph }: Sample) =>
    rows.find(
      (row) => row.folder === folder && row.execution === execution && row.graph === graph,
    )!;
  return {
    title,
    head: [...variables.map(({ label }) => label), ...columns.map(({ head }) => head)],
    rows: placed
      .toSorted(byLevels(variables))
      .map(({ sample, levels }) => [
        ...variables.map((one) => levelCell(levels[one.name], one)),
        ...columns.map(({ cell }) => cell(rowOf(sample))),
      ]),
    isNumber: [...variables.map(({ isNumeric }) => isNumeric), ...columns.map(() => true)],
  };
}

/** Returns the tables of the ranking by rounds: first one per series of graphs, then one per graph. */
export function rankingTables(comparison: Comparison, detail: Detail = 3): TextTable[] {
  const { graphs, series, baseline } = comparison;
  const names = createNames(comparison);
  const speedUpHead = `speed-up over ${baseline} (95 % CI)`;
  const { isTimed } = graphs[0].conditions;
  const name = {
    head: isTimed ? 'protocol' : 'algorithm',
    cell: names.rowName,
    isText: true,
    detail: 1,
  } as const;
  const ofGraph: Column<ComparedRow>[] = [
    ...[RANK, name, RUNS, ROUNDS],
    { head: 'SD', cell: ({ deviation }) => deviation?.toFixed(2) ?? '-' },
    { head: 'median', cell: ({ medianRounds }) => `${medianRounds ?? '-'}` },
    { head: speedUpHead, cell: speedUpText, detail: 1 },
    {
      head: 'p',
      cell: ({ contrast }) => probabilityText(contrast?.probability ?? null),
      detail: 2,
    },
    { head: 'wins', cell: winsText },
    { head: 'must know', cell: ({ knows }) => knows ?? 'unknown', isText: true, detail: 1 },
  ];
  const ofSeries: Column<SeriesRow>[] = [
    ...[RANK, name],
    {
      head: speedUpHead,
      cell: ({ isBaseline, ratio, interval }) => (isBaseline ? '1' : withInterval(ratio, interval)),
      detail: 1,
    },
    { head: 'p', cell: ({ probability }) => probabilityText(probability), detail: 2 },
    { head: 'min', cell: ({ range }) => range.low.toFixed(2), detail: 1 },
    { head: 'max', cell: ({ range }) => range.high.toFixed(2), detail: 1 },
    { head: 'graphs differ', cell: differText, isText: true },
  ];
  if (!isTimed)
    ofSeries.push({ head: 'must know', cell: ({ knows }) => knows ?? 'unknown', isText: true });
  return [
    ...series.map((one) => tableOf(names.seriesName(one), one.rows, ofSeries, detail)),
    ...graphs.map((graph, index) => {
      if (isTimed) {
        const [speedUp] = ofGraph.filter(({ head }) => head === speedUpHead);
        const outcomes = rankedColumns([graph], detail).map((one) => ({ ...one, detail }));
        const columns = [RANK, name, RUNS, ...outcomes, speedUp];
        if (graph.main) {
          // Each table has its own baseline, and the name of a sweep's is long.
          columns.pop();
          if (graph.rows.some(({ contrast }) => contrast))
            columns.push({ ...speedUp, head: 'speed-up (95 % CI)' });
        }
        return tableOf(names.graphName(index), graph.rows, columns, detail);
      }
      const { rumor, load, others } = outcomesOf(graph);
      const column = (one: OutcomeColumn) => meanColumn(one, graph);
      const columns: Column<ComparedRow>[] = hasRumors(graph)
        ? [name, RUNS, ...rumor.map(column), { ...ROUNDS, detail: 2 }]
        : [...ofGraph, column(load)];
      if (hasRumors(graph)) columns.splice(3, 0, { ...REACHED_ALL, detail: 1 });
      columns.push(...others.map(column));
      return tableOf(names.graphName(index), graph.rows, columns, detail);
    }),
  ];
}

/** The outcomes that narrow rankings of membership protocols leave out. */
const MEMBERSHIP_DETAILS: Readonly<Record<string, number>> = {
  ...{ duplicates: 3, cross_region_bytes_per_s: 3, first_suspect_ms: 3, one_sided: 3 },
  ...{ first_dead_ms: 2, false_suspicions: 2, view_size: 2, bytes_per_item: 2 },
};

/** Returns the outcomes in the ranking of runs in time. */
export function rankedColumns(graphs: readonly ComparedGraph[], detail: Detail) {
  const rows = graphs.flatMap((graph) => graph.rows);
  const shown = graphs.flatMap(({ main }) => main?.shown ?? []);
  // All nodes get a mean at once, so its quantiles equal the mean time.
  const isAtOnce = rows.every(({ timedKind }) => timedKind?.isMean);
  const columns = timedColumns(
    rows,
    detail === 1 || isAtOnce ? ['mean_ms'] : ['mean_ms', 'p99_ms'],
    detail < 3,
    shown,
  );
  const details: typeof MEMBERSHIP_DETAILS =
    shown.length > 0 ? MEMBERSHIP_DETAILS : { duplicates: 3 };
  return columns.filter(({ name }) => (details[name] ?? 1) <= detail);
}

/** Returns the outcomes in the table of a graph: those of a rumor, the load of the busiest node, and all others. */
export function outcomesOf(graph: ComparedGraph) {
  // A comparison has no columns for when nodes got the value: its rounds say it.
  const { t99, time100, max_load, residue, traffic, t_last, reached, messages, ...further } =
    outcomeColumns(graph.rows);
  const present = (...columns: (OutcomeColumn | undefined)[]) =>
    columns.filter((one) => one !== undefined);
  return {
    rumor: present(residue, traffic, t_last),
    load: max_load!,
    others: present(hasRumors(graph) ? undefined : reached, messages, ...Object.values(further)),
  };
}

/** The outcomes that narrow tables leave out. */
const DETAILS: Readonly<Record<string, Detail>> = { t_last: 2, max_load: 3 };

function meanColumn(
  { outcome, head, text }: OutcomeColumn,
  { conditions }: ComparedGraph,
): Column<ComparedRow> {
  return {
    head: outcome.summary?.kind === 'mean' ? head : `${head} (95 % CI)`,
    cell(row) {
      const { mean, interval } = outcomeMean(row, outcome);
      // Beside rumors, a row whose nodes never lose interest still has a residue and a last round.
      const implied: Record<string, number | null> = {
        residue: residueOf(row),
        t_last: row.meanRounds,
      };
      return text(mean ?? implied[outcome.name] ?? null, interval, conditions.nodes);
    },
    detail: DETAILS[outcome.name] ?? 1,
  };
}

function tableOf<Row>(
  title: string,
  rows: readonly Row[],
  all: readonly Column<Row>[],
  detail: Detail,
): TextTable {
  const columns = all.filter((column) => (column.detail ?? 3) <= detail);
  return {
    title,
    head: columns.map(({ head }) => head),
    rows: rows.map((row) => columns.map(({ cell }) => cell(row))),
    isNumber: columns.map(({ isText }) => !isText),
  };
}

function roundsText(row: ComparedRow): string {
  const { meanRounds, interval } = row;
  if (meanRounds !== null)
    return [withInterval(meanRounds, interval), ...cutOffCells(row)].join(', ');
  return unconvergedText(row);
}

function speedUpText({ isBaseline, contrast, objection }: ComparedRow): string {
  if (isBaseline && !objection) return '1';
  if (contrast === null) return '-';
  return contrast.isSame ? SAME_RUNS : withInterval(contrast.ratio, contrast.interval);
}

function winsText({ contrast }: ComparedRow): string {
  return contrast === null || contrast.isSame
    ? '-'
    : `${(100 * contrast.superiority).toFixed(0)} %`;
}

function differText({ isHeterogeneous }: SeriesRow): string {
  if (isHeterogeneous === null) return '-';
  return isHeterogeneous ? 'yes' : 'no';
}
